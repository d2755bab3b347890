package dev.jangada.repository.versions;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.FileVersion;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.Versions;
import dev.jangada.repository.chunk.Polynomial;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.RepositoryConfig;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Everything that a bucket has a version of, as one read-only repository for each master key. It only reads the bucket. */
public final class BucketHistory {

    /**
     * What was not rescued, in snapshot files of both repositories.
     *
     * @param lost no version matches the name
     * @param foreign none of the master keys opens them
     * @param late they arrived after the chosen time
     * @param removed they had been deleted before the chosen time
     */
    public record LeftOut(int lost, int foreign, int late, int removed) {}

    private final Backend outer;
    private final Backend inner;
    private final Optional<Instant> before;
    private final SnapshotVersions outerSnapshots;
    private final SnapshotVersions innerSnapshots;
    private final Backend own;
    private final SnapshotVersions ownSnapshots;

    /**
     * Reads the snapshot files.
     *
     * @param before with it, only the snapshots and recent files that existed at that time by the server's clock are used
     */
    public BucketHistory(Backend bucket, Optional<Instant> before) {
        this.outer = bucket;
        this.inner = bucket.nested(Handle.NESTED_DIRECTORY);
        this.before = before;
        this.outerSnapshots = SnapshotVersions.load(outer, before);
        this.innerSnapshots = SnapshotVersions.load(inner, before);
        this.own = bucket.nested(Handle.OWN_KEY_DIRECTORY);
        this.ownSnapshots = SnapshotVersions.load(own, before);
    }

    /**
     * Returns a storage with all key files that a bucket has had.
     *
     * @throws Problem if it is not a bucket, or has none
     */
    public static Backend keys(Backend bucket) {
        Versions versions = bucket.versions()
                .orElseThrow(() -> new Problem(ExitCode.USAGE, VersionsMessage.RESCUE_NO_BUCKET, bucket.location()));
        List<Originals.Loaded> keys = versions.files(FileKind.KEY)
                .flatMap(file -> new Originals(versions).byHash(file).stream())
                .toList();
        if (keys.isEmpty()) {
            throw new Problem(ExitCode.FAILED, VersionsMessage.RESCUE_NO_KEYS, bucket.location());
        }
        return new ChosenVersions(
                bucket,
                kind -> kind == FileKind.KEY ? ChosenVersions.Files.of(keys) : ChosenVersions.Files.NONE,
                Map.of());
    }

    /** Returns the config of a master key. A lost one is made up, because it only says how new files are split. */
    public RepositoryConfig config(EncryptionKey key) {
        Versions versions = outer.versions().orElseThrow();
        Optional<Originals.Loaded> stored =
                versions.files(FileKind.CONFIG).findFirst().flatMap(file -> new Originals(versions).byKey(file, key));
        try {
            if (stored.isPresent()) {
                return RepositoryConfig.decrypt(stored.get().bytes(), key);
            }
        } catch (MalformedException anotherKindOfFile) {
            // Handled as a lost one.
        }
        return new RepositoryConfig(
                RepositoryConfig.VERSION, Id.of(key.fingerprint()).toString(), Polynomial.random(new SecureRandom()));
    }

    /** When the snapshots of a master key in the outer repository were deleted, for those that were. */
    public Map<Id, Instant> deletions(EncryptionKey key) {
        var times = new HashMap<Id, Instant>();
        outerSnapshots
                .of(key)
                .forEach(file -> file.deleted()
                        .ifPresent(time -> times.put(
                                Id.parse(file.original().version().handle().name()), time)));
        return times;
    }

    /** Counts the snapshot files that the storages of some master keys lack. */
    public LeftOut leftOut(Collection<EncryptionKey> keys) {
        List<SnapshotVersions> all = List.of(outerSnapshots, innerSnapshots, ownSnapshots);
        int opened = keys.stream()
                .mapToInt(key -> outerSnapshots.of(key).size()
                        + innerSnapshots.of(key).size()
                        + ownSnapshots.of(key.volumeKey()).size())
                .sum();
        return new LeftOut(
                all.stream().mapToInt(SnapshotVersions::lost).sum(),
                all.stream().mapToInt(part -> part.files().size()).sum() - opened,
                all.stream().mapToInt(SnapshotVersions::late).sum(),
                all.stream().mapToInt(SnapshotVersions::removed).sum());
    }

    /**
     * Returns the files of a master key, without locks and status documents. If there are volume backups from before and after a migration, there are
     * two storages that differ only in those, with the newer ones first.
     *
     * @param onPack called from any thread for each pack whose header was read
     */
    public List<Backend> storages(EncryptionKey key, RepositoryConfig config, Runnable onPack) {
        var nested = new ArrayList<Map<String, Backend>>();
        if (!ownSnapshots.of(key.volumeKey()).isEmpty()) {
            nested.add(Map.of(Handle.OWN_KEY_DIRECTORY, chosen(own, ownSnapshots, key.volumeKey(), config, onPack)));
        }
        if (nested.isEmpty() || !innerSnapshots.of(key).isEmpty()) {
            nested.add(Map.of(Handle.NESTED_DIRECTORY, chosen(inner, innerSnapshots, key, config, onPack)));
        }
        ChosenVersions files = chosen(outer, outerSnapshots, key, config, onPack);
        return nested.stream().map(files::with).toList();
    }

    private ChosenVersions chosen(
            Backend part, SnapshotVersions snapshots, EncryptionKey key, RepositoryConfig config, Runnable onPack) {
        return new ChosenVersions(part, new Choice(part, snapshots, key, config.encrypt(key), onPack)::of, Map.of());
    }

    /** Chooses the files of one of the directories. */
    private final class Choice {

        private final Backend bucket;
        private final SnapshotVersions snapshots;
        private final EncryptionKey key;
        private final byte[] config;
        private final Runnable onPack;
        private @Nullable RebuiltIndex index;

        Choice(Backend bucket, SnapshotVersions snapshots, EncryptionKey key, byte[] config, Runnable onPack) {
            this.bucket = bucket;
            this.snapshots = snapshots;
            this.key = key;
            this.config = config;
            this.onPack = onPack;
        }

        ChosenVersions.Files of(FileKind kind) {
            return switch (kind) {
                case CONFIG -> new ChosenVersions.Files(Map.of(), Map.of(Handle.CONFIG.name(), config));
                case SNAPSHOT ->
                    ChosenVersions.Files.of(snapshots.of(key).stream()
                            .map(SnapshotVersions.Entry::original)
                            .toList());
                case INDEX -> new ChosenVersions.Files(Map.of(), index().files());
                case PACK -> new ChosenVersions.Files(index().packs(), Map.of());
                case RECENT -> new ChosenVersions.Files(recent(), Map.of());
                case KEY, LOCK, STATUS, RECORD, VOLUME_RECORD -> ChosenVersions.Files.NONE;
            };
        }

        private RebuiltIndex index() {
            if (index == null) {
                index = new RebuiltIndex(bucket, key, onPack);
            }
            return index;
        }

        /** The damage log is about the files that were the latest. */
        private Map<String, FileVersion> recent() {
            Versions versions = bucket.versions().orElseThrow();
            boolean hasOneKey = snapshots.of(key).size() == snapshots.files().size();
            var files = new ConcurrentHashMap<String, FileVersion>();
            var originals = new Originals(versions);
            versions.forEach(FileKind.RECENT, bucket.connections(), file -> {
                if (!DamageLog.isOwn(file.handle().name())
                        && !SnapshotVersions.wasDeleted(file, before)
                        && !SnapshotVersions.isLate(file.contents().getFirst(), before)) {
                    (hasOneKey
                                    ? originals.of(file, key)
                                    : originals.byKey(file, key).map(Originals.Loaded::version))
                            .filter(version -> !SnapshotVersions.isLate(version, before))
                            .ifPresent(version -> files.put(version.handle().name(), version));
                }
            });
            return files;
        }
    }
}
