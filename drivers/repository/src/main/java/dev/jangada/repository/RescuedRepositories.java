package dev.jangada.repository;

import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.RetryingBackend;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.versions.BucketHistory;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a passphrase opens of the old and current versions in a bucket. There are several repositories if somebody has created a new one
 * over the first. They are read-only, and their indexes are rebuilt when they are first needed.
 */
public final class RescuedRepositories implements AutoCloseable {

    /**
     * The files of one master key.
     *
     * @param beforeMigration the same, with the volume backups from before they got a key of their own; empty if there was no migration
     * @param deleted when each snapshot was deleted from the bucket, for those that were
     */
    public record Part(Repository repository, Optional<Repository> beforeMigration, Map<Id, Instant> deleted) {}

    private final Backend bucket;
    private final List<Part> parts;
    private final BucketHistory.LeftOut leftOut;

    private RescuedRepositories(Backend bucket, List<Part> parts, BucketHistory.LeftOut leftOut) {
        this.bucket = bucket;
        this.parts = parts;
        this.leftOut = leftOut;
    }

    /**
     * Opens the repositories.
     *
     * @param backend closed with the result, or if it cannot be opened
     * @param before with it, they have what the bucket had at that time, by the server's clock
     * @param onPack called from any thread for each pack that is added to an index
     * @throws Problem if it is not a bucket, has no version of a key file, or the passphrase opens none
     */
    public static RescuedRepositories open(
            Backend backend, char[] passphrase, RepositoryOptions options, Optional<Instant> before, Runnable onPack) {
        var bucket = new RetryingBackend(backend, options.retryPolicy());
        try {
            Backend keys = BucketHistory.keys(bucket);
            var history = new BucketHistory(bucket, before);
            var unlocked = new LinkedHashMap<Id, UnlockedRepository>();
            new KeySearch(keys, passphrase, KeySearch.DEFAULT_WORK)
                    .findAllKeys(history::config)
                    .forEach(one -> unlocked.putIfAbsent(Id.of(one.key().fingerprint()), one));
            return new RescuedRepositories(
                    bucket,
                    unlocked.values().stream()
                            .map(one -> {
                                List<Repository> views =
                                        history.storages(one.key(), one.configuration(), onPack).stream()
                                                .map(storage -> Repository.unrecorded(storage, one, options))
                                                .toList();
                                return new Part(
                                        views.getFirst(),
                                        views.stream().skip(1).findFirst(),
                                        history.deletions(one.key()));
                            })
                            .toList(),
                    history.leftOut(unlocked.values().stream()
                            .map(UnlockedRepository::key)
                            .toList()));
        } catch (RuntimeException e) {
            bucket.close();
            throw e;
        }
    }

    /** The repositories, in the order in which they were created. */
    public List<Part> parts() {
        return parts;
    }

    public BucketHistory.LeftOut leftOut() {
        return leftOut;
    }

    @Override
    public void close() {
        bucket.close();
    }
}
