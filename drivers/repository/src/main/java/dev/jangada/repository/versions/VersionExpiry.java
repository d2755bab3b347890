package dev.jangada.repository.versions;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileHistory;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.FileVersion;
import dev.jangada.repository.backend.LockPeriod;
import dev.jangada.repository.backend.Versions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Deletes the versions of files that were deleted longer ago than a lock lasts, so that a rescue has at least that long. It never deletes
 * a version of a file that exists, which may be the original of an overwritten one.
 */
final class VersionExpiry {

    /** Lock files are never rescued. */
    private static final Duration UNPROTECTED_FOR = Duration.ofHours(1);
    /** Snapshots go before their data, so that a rescue finds no backup that is half gone. */
    private static final List<FileKind> ORDER = List.of(
            FileKind.SNAPSHOT,
            FileKind.INDEX,
            FileKind.PACK,
            FileKind.KEY,
            FileKind.RECENT,
            FileKind.RECORD,
            FileKind.VOLUME_RECORD,
            FileKind.LOCK,
            FileKind.STATUS);

    private final Backend bucket;
    private final Versions versions;
    private final Optional<LockPeriod> period;
    private final boolean mayDelete;
    private final Instant now;
    private final LongAdder freed = new LongAdder();
    private final LongAdder remaining = new LongAdder();
    private final Map<FileKind, Problem> refusals = new ConcurrentHashMap<>();

    /** @param period without one, the versions are only counted: they are the user's own safety net */
    VersionExpiry(Backend bucket, Optional<LockPeriod> period, boolean mayDelete) {
        this.mayDelete = mayDelete;
        this.bucket = bucket;
        this.versions = bucket.versions().orElseThrow();
        this.period = period;
        this.now = bucket.now();
    }

    OldVersionSpace run() {
        try {
            for (FileKind kind : ORDER) {
                try (var workers = new Workers(bucket.connections())) {
                    versions.files(kind).forEach(file -> workers.run(() -> expire(file)));
                    workers.await();
                }
            }
        } catch (Problem e) {
            return withLifecycleRule(OptionalLong.empty(), Optional.of(e));
        }
        OptionalLong bytes = OptionalLong.of(remaining.sum());
        return period.isPresent() && refusals.isEmpty()
                ? new OldVersionSpace(freed.sum(), bytes, period.map(LockPeriod::length), Optional.empty())
                : withLifecycleRule(
                        bytes,
                        ORDER.stream()
                                .map(refusals::get)
                                .filter(Objects::nonNull)
                                .findFirst());
    }

    private OldVersionSpace withLifecycleRule(OptionalLong bytes, Optional<Problem> failure) {
        Optional<Duration> rule = Optional.empty();
        Optional<Problem> unknown = failure;
        try {
            rule = versions.expiry();
        } catch (Problem e) {
            unknown = failure.or(() -> Optional.of(e));
        }
        Problem warning = unknown.map(why -> new Problem(why, ExitCode.DONE, VersionsMessage.OLD_VERSIONS_UNKNOWN, why))
                .orElseGet(() -> new Problem(ExitCode.DONE, VersionsMessage.OLD_VERSIONS_STAY, bucket.location()));
        return new OldVersionSpace(
                freed.sum(), bytes, rule, rule.isPresent() ? Optional.empty() : Optional.of(warning));
    }

    /** The oldest first, and no further after a refusal: without its marker, a deleted file would exist again. */
    private void expire(FileHistory file) {
        boolean goesOn = isExpired(file);
        for (FileVersion version : file.all()) {
            if (version.isMarker() || !version.isLatest()) {
                goesOn = goesOn && delete(version);
                (goesOn ? freed : remaining).add(version.size());
            }
        }
    }

    private boolean isExpired(FileHistory file) {
        FileKind kind = file.handle().kind();
        if (period.isEmpty() || !mayDelete) {
            return false;
        }
        // Each check of the permission to delete adds a marker to a name that no file has.
        if (kind == FileKind.STATUS || file.contents().isEmpty()) {
            return true;
        }
        Duration kept = kind == FileKind.LOCK ? UNPROTECTED_FOR : period.get().onUpload(kind);
        return file.deleted().filter(time -> time.plus(kept).isBefore(now)).isPresent();
    }

    private boolean delete(FileVersion version) {
        if (refusals.containsKey(version.handle().kind())) {
            return false;
        }
        try {
            versions.delete(version);
            return true;
        } catch (Problem refusal) {
            if (version.isMarker()
                    || versions.lockOf(version)
                            .filter(lock -> lock.until().isAfter(now))
                            .isEmpty()) {
                refusals.put(version.handle().kind(), refusal);
            }
            return false;
        }
    }
}
