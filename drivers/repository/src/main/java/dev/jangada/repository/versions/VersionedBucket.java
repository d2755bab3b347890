package dev.jangada.repository.versions;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileHistory;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.FileVersion;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.LockPeriod;
import dev.jangada.repository.backend.Versions;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The object locks and old versions of an open repository in a bucket. */
public final class VersionedBucket {

    private final Backend bucket;
    private final Versions versions;
    private final EncryptedFiles documents;
    private final Optional<LockPeriod> period;

    /**
     * Makes no request.
     *
     * @param bucket the storage without a cache
     * @param period how long files are locked; empty if they are not
     */
    public VersionedBucket(Backend bucket, EncryptedFiles documents, Optional<LockPeriod> period) {
        this.bucket = bucket;
        this.versions = bucket.versions().orElseThrow();
        this.documents = documents;
        this.period = period;
    }

    /**
     * Checks that files can be locked in a storage.
     *
     * @throws Problem if it is not a bucket with object lock
     */
    public static void requireObjectLock(Backend storage) {
        Versions versions = storage.versions()
                .orElseThrow(() -> new Problem(ExitCode.USAGE, VersionsMessage.LOCK_NEEDS_BUCKET, storage.location()));
        if (!versions.canLock()) {
            String endpoint = storage.location().replaceFirst("^s3:(\\w+://[^/]+).*", "$1");
            throw new Problem(
                    ExitCode.REFUSED,
                    VersionsMessage.NO_OBJECT_LOCK,
                    storage.location(),
                    " --endpoint-url " + endpoint);
        }
    }

    /** Says what nobody can undo after the first upload or renewal. */
    public static Problem consequence(String location, Duration protectFor) {
        return new Problem(
                ExitCode.DONE,
                VersionsMessage.LOCK_CONSEQUENCE,
                location,
                new LockPeriod(protectFor).length().toDays());
    }

    /** The server's time. */
    public Instant now() {
        return bucket.now();
    }

    /** Whether deleting a file frees no space, because the bucket keeps its version. */
    public boolean keepsVersions() {
        try {
            return versions.areKept();
        } catch (Problem hasNoSuchRequest) {
            return false;
        }
    }

    /**
     * Sets and extends the locks of all files, and reads them back.
     *
     * @param nested the directories of the volume repository
     * @param last the result of the last renewal, which saves requests
     * @param locksDeleted whether deleted files are locked too, because they may be all that is left of vanished snapshots
     * @throws Problem if a file cannot be locked
     */
    public Renewal renew(List<VersionedBucket> nested, Optional<Renewal> last, boolean locksDeleted) {
        var renewer = new LockRenewer(period.orElseThrow(), now(), last.filter(one -> isConfirmed(one.until())));
        Stream.concat(Stream.of(this), nested.stream())
                .forEach(part -> renewer.lockAll(part.bucket, part.documents, locksDeleted));
        Stream.of(FileKind.RECORD, FileKind.VOLUME_RECORD)
                .forEach(kind -> renewer.lockAll(bucket, kind, documents, locksDeleted, _ -> {}));
        renewer.requireCompliance(bucket.location());
        return renewer.result()
                .orElseThrow(() -> new Problem(
                        ExitCode.FAILED, VersionsMessage.LOCK_NOT_CONFIRMED, bucket.location(), Handle.CONFIG));
    }

    /** Whether the server has the config file locked until a time. A repository that was moved to another bucket has lost its locks. */
    public boolean isConfirmed(Instant until) {
        return versions.files(FileKind.CONFIG)
                .findFirst()
                .flatMap(file -> new Originals(versions).of(file, documents.key()))
                .filter(config -> isLocked(config, until))
                .isPresent();
    }

    /** Counts those of some snapshots that arrived after a renewal, and that the server has not locked until its date. */
    public long unlockedSince(Renewal renewal, Set<Id> snapshots) {
        return versions.files(FileKind.SNAPSHOT)
                .filter(file -> file.deleted().isEmpty()
                        && snapshots.contains(Id.parse(file.handle().name())))
                .map(FileHistory::latest)
                .filter(version -> !version.stored().isBefore(renewal.checkedAt()))
                // The lock of an upload can begin a few minutes early.
                .filter(version -> !isLocked(version, renewal.until().minus(Duration.ofHours(1))))
                .count();
    }

    private boolean isLocked(FileVersion version, Instant until) {
        return versions.lockOf(version)
                .filter(lock -> lock.isCompliance() && !lock.until().isBefore(until))
                .isPresent();
    }

    /**
     * Makes sure that new packs are locked, before a prune deletes those that they replace. Does nothing where the old ones cannot be locked either.
     *
     * @throws Problem if they cannot be locked
     */
    public void lockPacks(Set<Id> packs) {
        if (period.isPresent() && !packs.isEmpty() && versions.canLock()) {
            var renewer = new LockRenewer(period.get(), now(), Optional.empty());
            renewer.lock(bucket, FileKind.PACK, packs, documents.key());
            renewer.requireCompliance(bucket.location());
        }
    }

    /**
     * Deletes the expired versions of deleted files, and measures the rest. Call it only if a prune has just found all needed data.
     *
     * @param mayDelete false if they are only measured
     */
    public OldVersionSpace expire(boolean mayDelete) {
        return new VersionExpiry(bucket, period, mayDelete).run();
    }
}
