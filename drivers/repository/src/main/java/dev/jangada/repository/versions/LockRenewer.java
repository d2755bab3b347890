package dev.jangada.repository.versions;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileHistory;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.FileVersion;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.LockPeriod;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Versions;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.IndexDocument;
import dev.jangada.repository.format.MalformedException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Locks all files of a repository for at least the period. Locks are set by version ID, so an original keeps its protection if others
 * overwrite or delete the file. It takes no repository lock, and so works beside a prune.
 */
final class LockRenewer {

    /** A file is dated when its upload began, and is listed when that has ended. */
    private static final Duration MAX_UPLOAD_TIME = Duration.ofHours(1);
    /** Younger recent files are about to be folded and deleted, and the lock of their upload is enough. */
    private static final Duration FOLDED_WITHIN = Duration.ofHours(6);

    private final Instant now;
    private final Instant needed;
    private final Instant wanted;
    /** Files that have not changed since then need no request. */
    private final Instant since;

    private final AtomicReference<Instant> earliest;
    private final LongAdder files = new LongAdder();
    private final LongAdder renewed = new LongAdder();
    private final LongAdder hidden = new LongAdder();
    private final LongAdder unconverted = new LongAdder();

    /**
     * Prepares a renewal.
     *
     * @param now the server's time
     * @param last the last renewal. If its locks last long enough, only newer files are checked; otherwise all locks are extended together
     */
    LockRenewer(LockPeriod period, Instant now, Optional<Renewal> last) {
        this.now = now;
        this.wanted = now.plus(period.length()).truncatedTo(ChronoUnit.SECONDS);
        Instant least = now.plus(period.protectFor());
        Optional<Renewal> valid = last.filter(one -> one.hidden() == 0
                && !one.until().isBefore(least)
                && !one.checkedAt().isAfter(now));
        // Locks that are not nearly new are extended too, or some would be due in every run.
        this.needed = valid.isPresent()
                ? least
                : least.plus(Duration.between(least, wanted).multipliedBy(9).dividedBy(10));
        this.since = valid.map(one -> one.checkedAt().minus(MAX_UPLOAD_TIME)).orElse(Instant.EPOCH);
        this.earliest = new AtomicReference<>(valid.map(Renewal::until).orElse(Instant.MAX));
    }

    /**
     * Locks the files of the outer or the nested repository.
     *
     * @param documents reads its index files
     */
    void lockAll(Backend bucket, EncryptedFiles documents, boolean locksDeleted) {
        Map<Id, FileHistory> deletedPacks = new ConcurrentHashMap<>();
        for (FileKind kind : List.of(
                FileKind.CONFIG, FileKind.KEY, FileKind.PACK, FileKind.INDEX, FileKind.SNAPSHOT, FileKind.RECENT)) {
            lockAll(bucket, kind, documents, locksDeleted, file -> {
                if (kind == FileKind.PACK) {
                    deletedPacks.put(Id.parse(file.handle().name()), file);
                }
            });
        }
        // A prune deletes a pack after the index files that list it, so the index is read after the packs were listed.
        Workers.forEach(
                indexed(deletedPacks, documents), bucket.connections(), file -> lock(bucket, file, documents.key()));
    }

    /**
     * Locks the files of one kind.
     *
     * @param deleted receives the files that were deleted since the last renewal
     */
    void lockAll(
            Backend bucket,
            FileKind kind,
            EncryptedFiles documents,
            boolean locksDeleted,
            Consumer<FileHistory> deleted) {
        Duration delay = kind == FileKind.RECENT ? FOLDED_WITHIN : Duration.ZERO;
        var expected = new HashSet<String>();
        if (kind == FileKind.CONFIG) {
            expected.add(Handle.CONFIG.name());
        } else {
            bucket.list(kind, (name, _) -> expected.add(name));
        }
        forEach(bucket, kind, expected, file -> {
            Instant changed = file.latest().stored();
            boolean isNew = !changed.plus(delay).isBefore(since);
            if (file.deleted().isPresent()) {
                if (isNew) {
                    deleted.accept(file);
                }
                if (locksDeleted && kind != FileKind.RECENT) {
                    lockDeleted(bucket, file, documents.key());
                }
            } else if (!isNew) {
                files.increment();
            } else if (delay.isZero() || changed.plus(delay).isBefore(now)) {
                lock(bucket, file, documents.key());
            }
        });
    }

    /** Keeps what is left of a deleted file, without counting it. */
    private void lockDeleted(Backend bucket, FileHistory file, EncryptionKey key) {
        Versions versions = bucket.versions().orElseThrow();
        try {
            new Originals(versions).of(file, key).ifPresent(original -> lock(versions, original, bucket.location()));
        } catch (MissingFileException expiredMeanwhile) {
            return;
        }
    }

    /** Locks some files that exist. */
    void lock(Backend bucket, FileKind kind, Set<Id> ids, EncryptionKey key) {
        forEach(bucket, kind, ids.stream().map(Id::toString).collect(Collectors.toSet()), file -> {
            if (ids.contains(Id.parse(file.handle().name()))) {
                lock(bucket, file, key);
            }
        });
    }

    /** A file that the listing of versions omits would stay without a lock, and be reported as locked. */
    private static void forEach(Backend bucket, FileKind kind, Set<String> expected, Consumer<FileHistory> work) {
        Versions versions = bucket.versions().orElseThrow();
        Set<String> left = Collections.synchronizedSet(new HashSet<>(expected));
        versions.forEach(kind, bucket.connections(), file -> {
            left.remove(file.handle().name());
            work.accept(file);
        });
        if (!left.isEmpty()) {
            versions.forEach(kind, bucket.connections(), file -> {
                if (left.remove(file.handle().name())) {
                    work.accept(file);
                }
            });
        }
        for (String name : left) {
            Handle omitted = kind == FileKind.CONFIG ? Handle.CONFIG : Handle.of(kind, name);
            try {
                var _ = bucket.size(omitted);
            } catch (MissingFileException staleListing) {
                continue;
            }
            throw new Problem(ExitCode.FAILED, VersionsMessage.LOCK_NOT_CONFIRMED, bucket.location(), omitted);
        }
    }

    private static Collection<FileHistory> indexed(Map<Id, FileHistory> packs, EncryptedFiles documents) {
        Map<Id, FileHistory> found = new HashMap<>();
        for (Id index : packs.isEmpty() ? List.<Id>of() : documents.list(FileKind.INDEX)) {
            try {
                IndexDocument.read(
                        documents.read(FileKind.INDEX, index),
                        (pack, _) -> Optional.ofNullable(packs.get(pack)).ifPresent(file -> found.put(pack, file)));
            } catch (MalformedException | MissingFileException reportedByChecks) {
                // A rescue needs no index.
            }
        }
        return found.values();
    }

    private void lock(Backend bucket, FileHistory file, EncryptionKey key) {
        Versions versions = bucket.versions().orElseThrow();
        Optional<FileVersion> original = new Originals(versions).of(file, key);
        if (file.hasHiddenContent() && !isIntact(versions, file, original)) {
            hidden.increment();
        }
        try {
            if (original.isPresent()) {
                Instant until = lock(versions, original.get(), bucket.location());
                earliest.accumulateAndGet(until, BinaryOperator.minBy(Comparator.naturalOrder()));
                files.increment();
                // The status asks for the lock of the newest version of a snapshot, which a mirror may have uploaded
                // again.
                if (file.handle().kind() == FileKind.SNAPSHOT
                        && !original.get().equals(file.latest())
                        && isIntact(versions, file, original)) {
                    var _ = lock(versions, file.latest(), bucket.location());
                }
            }
        } catch (MissingFileException e) {
            throw new Problem(e, ExitCode.FAILED, VersionsMessage.LOCK_NOT_CONFIRMED, bucket.location(), file.handle());
        }
    }

    /** With server-side encryption, the same content has another ETag each time. */
    private static boolean isIntact(Versions versions, FileHistory file, Optional<FileVersion> original) {
        return file.deleted().isEmpty()
                && original.filter(version -> version.etag()
                                        .equals(file.latest().etag())
                                || (version.size() == file.latest().size()
                                        && Id.of(versions.load(version)).equals(Id.of(versions.load(file.latest())))))
                        .isPresent();
    }

    /** Returns the end of the lock as the server reports it afterwards. */
    private Instant lock(Versions versions, FileVersion version, String location) {
        Optional<Versions.Lock> lock = versions.lockOf(version);
        if (lock.filter(this::isEnough).isEmpty()) {
            if (lock.filter(old -> old.until().isAfter(wanted)).isPresent()) {
                // Converting it would make a lock of any length final.
                throw new Problem(
                        ExitCode.FAILED,
                        VersionsMessage.LOCK_IS_GOVERNANCE,
                        location,
                        version.handle(),
                        lock.get().until());
            }
            Optional<Versions.Lock> governance =
                    lock.filter(old -> !old.isCompliance() && old.until().isAfter(now));
            try {
                if (governance.isPresent()) {
                    convert(versions, version);
                } else {
                    versions.lock(version, wanted);
                }
                renewed.increment();
            } catch (Problem refusal) {
                // Another run may just have set a later date.
                if (versions.lockOf(version).filter(this::isEnough).isEmpty()) {
                    Instant until =
                            extendGovernance(versions, version, governance.orElseThrow(() -> refusal), location);
                    unconverted.increment();
                    return until;
                }
            }
            lock = versions.lockOf(version);
        }
        return lock.filter(this::isEnough)
                .orElseThrow(() ->
                        new Problem(ExitCode.FAILED, VersionsMessage.LOCK_NOT_CONFIRMED, location, version.handle()))
                .until();
    }

    /** MinIO and Ceph convert a lock only with the bypass. Other servers need none, and may refuse a user who asks for it without the permission. */
    private void convert(Versions versions, FileVersion version) {
        try {
            versions.replaceGovernanceLock(version, new Versions.Lock(wanted, true));
        } catch (Problem mayNotBypass) {
            versions.lock(version, wanted);
        }
    }

    /** A governance lock that cannot be converted still protects against users who may not bypass it. Returns its end. */
    private Instant extendGovernance(Versions versions, FileVersion version, Versions.Lock old, String location) {
        if (!old.until().isBefore(needed)) {
            return old.until();
        }
        versions.replaceGovernanceLock(version, new Versions.Lock(wanted, false));
        return versions.lockOf(version)
                .map(Versions.Lock::until)
                .filter(until -> !until.isBefore(needed))
                .orElseThrow(() ->
                        new Problem(ExitCode.FAILED, VersionsMessage.LOCK_NOT_CONFIRMED, location, version.handle()));
    }

    /**
     * Reports the governance locks that could only be extended. It is called last, so that they keep no other file from being locked.
     *
     * @throws Problem if there are any
     */
    void requireCompliance(String location) {
        if (unconverted.sum() > 0) {
            throw new Problem(
                    ExitCode.INCOMPLETE,
                    VersionsMessage.LOCK_STAYS_GOVERNANCE,
                    location,
                    unconverted.sum(),
                    Objects.requireNonNull(earliest.get()));
        }
    }

    private boolean isEnough(Versions.Lock lock) {
        return lock.isCompliance() && !lock.until().isBefore(needed);
    }

    /** Empty if no file was found. */
    Optional<Renewal> result() {
        return files.sum() == 0
                ? Optional.empty()
                : Optional.of(new Renewal(
                        now, Objects.requireNonNull(earliest.get()), files.sum(), renewed.sum(), hidden.sum()));
    }
}
