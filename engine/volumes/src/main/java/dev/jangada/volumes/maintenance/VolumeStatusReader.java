package dev.jangada.volumes.maintenance;

import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.status.VolumeStatus;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.volumes.database.DatabaseWarning;
import dev.jangada.volumes.images.ImageMessage;
import dev.jangada.volumes.pause.PauseWarning;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the state of a cluster's volume backups from the records of their runs. Makes no request if there are none.
 *
 * @param maxAge the maximum age of the newest run; empty if no volume backups are scheduled
 */
public record VolumeStatusReader(String cluster, Optional<AgeLimit> maxAge, IntervalLimits intervalLimits)
        implements VolumeStatus.Reader {

    /** Long enough for three weekly runs. */
    private static final Duration GROWTH_PERIOD = Duration.ofDays(15);

    private static final int MIN_GROWTH_RUNS = 3;

    /** Twice the usual time between two prunes, which free space again. */
    private static final int WARNING_DAYS = 14;

    /** Says when a volume has missed its interval. */
    @FunctionalInterface
    public interface IntervalLimits {
        /** Empty if the settings no longer promise that interval. */
        Optional<AgeLimit> of(VolumeRun.Interval interval);
    }

    @Override
    public Optional<VolumeStatus> of(
            Repository repository,
            Map<Id, Snapshot> snapshots,
            TrustedTime time,
            Optional<EvidenceEntry> verification) {
        List<VolumeRuns.Entry> runs = VolumeRuns.list(snapshots, Optional.of(cluster));
        List<VolumeRuns.Entry> entries = runs.stream()
                .filter(entry -> !time.isMisdated(entry.id(), entry.time()) && !entry.isAcceptance())
                .sorted(VolumeRuns.WRITING_ORDER)
                .toList();
        if (entries.isEmpty() && maxAge.isEmpty()) {
            return Optional.empty();
        }
        Optional<VolumeStatus.Run> newest = Optional.empty();
        Optional<LocalizedMessage> failure = Optional.empty();
        Optional<LocalizedMessage> fallback = Optional.empty();
        Optional<VolumeStatus.Images> images = Optional.empty();
        var gaps = new TreeMap<String, LocalizedMessage>();
        var stored = new HashSet<String>();
        var unprotected = new TreeMap<String, Optional<LocalizedMessage>>();
        var apart = new TreeMap<String, LocalizedMessage>();
        VolumeRuns store = new VolumeStore(repository).runs();
        var current = new CurrentRuns(entry -> Optional.of(store.read(entry)));
        // A later run of some volumes resolves the gaps that it has stored, and adds its own.
        try {
            for (Map.Entry<VolumeRuns.Entry, VolumeRun> each :
                    current.read(entries).entrySet()) {
                VolumeRuns.Entry entry = each.getKey();
                VolumeRun run = each.getValue();
                run.stored()
                        .forEach(volume -> gaps.remove(volume.summary().name().toString()));
                run.gaps()
                        .forEach(gap ->
                                gaps.put(gap.name().toString(), gap.reason().localized()));
                run.stored().stream()
                        .map(VolumeRun.Stored::summary)
                        .filter(volume -> volume.method().readsPvc())
                        .forEach(volume -> stored.add(volume.name().toString()));
                run.stored().forEach(volume -> noteProtection(volume, unprotected));
                noteInstants(run, apart);
                if (entry.isFull()) {
                    images = run.images().map(VolumeStatusReader::images);
                }
                if (run.pvcs() > 0) {
                    fallback = run.fallback().map(Remark::localized);
                }
                if (entry.isFull() && entry.withoutImages() == 0 && entry.gaps() > 0) {
                    // A run in which every volume failed does not make the data any newer.
                    newest = entries.reversed().stream()
                            .filter(earlier -> earlier.isFull() && earlier.withoutImages() > 0)
                            .findFirst()
                            .map(earlier -> new VolumeStatus.Run(
                                    earlier.time(),
                                    earlier.withoutImages(),
                                    0,
                                    earlier.bytes(),
                                    run.notCovered().size()));
                } else if (entry.isFull()) {
                    newest = Optional.of(new VolumeStatus.Run(
                            run.started(),
                            run.pvcs(),
                            run.dumps(),
                            run.bytes(),
                            run.notCovered().size()));
                } else if (!entry.isLimited()) {
                    failure = run.failure().map(Remark::localized);
                }
            }
        } catch (Problem unreadable) {
            failure = Optional.of(unreadable.localized());
        }
        Optional<Instant> attempted = entries.reversed().stream().findFirst().map(VolumeRuns.Entry::time);
        var intervals = new ArrayList<VolumeStatus.Interval>();
        for (VolumeRun.Interval interval : current.intervals()) {
            interval.newest().ifPresent(_ -> stored.add(interval.name().toString()));
            intervalLimits
                    .of(interval)
                    .ifPresent(limit -> intervals.add(new VolumeStatus.Interval(
                            interval.name().toString(),
                            interval.every(),
                            interval.newest(),
                            limit.of(interval.newest().orElse(time.now())))));
        }
        stored.removeAll(gaps.keySet());
        stored.removeAll(unprotected.keySet());
        Instant started = newest.map(VolumeStatus.Run::started).orElse(time.now());
        return Optional.of(new VolumeStatus(
                maxAge.map(limit -> limit.of(started)),
                newest,
                failure,
                gaps,
                unprotected,
                apart,
                fallback,
                attempted,
                verification,
                stored,
                use(runs, entries, snapshots),
                images,
                intervals,
                filling(repository, entries, time.now())));
    }

    /** The largest run does not count, because a first backup is not repeated. */
    private static Optional<VolumeStatus.Filling> filling(
            Repository repository, List<VolumeRuns.Entry> runs, Instant now) {
        List<VolumeRuns.Entry> recent = runs.stream()
                .filter(run -> run.addedBytes() > 0 && run.time().isAfter(now.minus(GROWTH_PERIOD)))
                .toList();
        if (recent.size() < MIN_GROWTH_RUNS) {
            return Optional.empty();
        }
        LongSummaryStatistics added =
                recent.stream().mapToLong(VolumeRuns.Entry::addedBytes).summaryStatistics();
        double days =
                Duration.between(recent.getFirst().time(), recent.getLast().time())
                                .toHours()
                        / 24.0;
        long daily = (long) ((added.getSum() - added.getMax()) / Math.max(1, days));
        return repository.nestedRepository().freeBytes().stream()
                .filter(free -> free < daily * (double) WARNING_DAYS)
                .mapToObj(free -> new VolumeStatus.Filling(free, daily))
                .findFirst();
    }

    private static VolumeStatus.Images images(VolumeRun.Stored stored) {
        return new VolumeStatus.Images(
                stored.summary().started(),
                stored.summary().files(),
                stored.images().orElseThrow().wanted(),
                stored.warnings().stream()
                        .filter(warning -> warning.code().equals(ImageMessage.IMAGES_NOT_STORED.code())
                                || (stored.summary().files() == 0
                                        && warning.code().equals(ImageMessage.PATTERNS_MATCH_NO_IMAGE.code())))
                        .findFirst()
                        .map(Remark::localized));
    }

    private static void noteInstants(VolumeRun run, Map<String, LocalizedMessage> apart) {
        run.stored().forEach(volume -> apart.remove(volume.summary().name().namespace()));

        run.stored()
                .forEach(volume -> volume.warnings().stream()
                        .filter(warning -> warning.code().equals(PauseWarning.NO_COMMON_INSTANT.code()))
                        .forEach(warning -> apart.put(volume.summary().name().namespace(), warning.localized())));
    }

    private static void noteProtection(VolumeRun.Stored volume, Map<String, Optional<LocalizedMessage>> unprotected) {
        String name = volume.summary().name().toString();
        unprotected.remove(name);
        if (volume.summary().isUnprotected()) {
            unprotected.put(
                    name,
                    volume.warnings().stream()
                            .filter(warning -> warning.code().equals(PauseWarning.NOT_PAUSED.code())
                                    || warning.code().equals(DatabaseWarning.DATABASE_MISPLACED.code())
                                    || warning.code().equals(DatabaseWarning.DATABASE_PARTLY_EXCLUDED.code()))
                            .findFirst()
                            .map(Remark::localized));
        }
    }

    /** @param attempts the runs that have tried volumes, oldest first */
    private VolumeStatus.Use use(
            List<VolumeRuns.Entry> runs, List<VolumeRuns.Entry> attempts, Map<Id, Snapshot> snapshots) {
        if (maxAge.isPresent()) {
            return VolumeStatus.Use.SCHEDULED;
        }
        if (VolumeRuns.areFailuresAccepted(runs)) {
            return VolumeStatus.Use.ACCEPTED;
        }
        VolumeRuns.Entry last = attempts.getLast();
        // The records of 1.0.0 do not say. There, the next backup without volumes shows that they are off.
        boolean isManual = last.isManual()
                .orElseGet(() -> snapshots.entrySet().stream()
                        .flatMap(entry -> Backup.of(entry.getKey(), entry.getValue()).stream())
                        .noneMatch(backup -> backup.cluster().equals(cluster)
                                && backup.time().isAfter(last.time())));
        return isManual ? VolumeStatus.Use.MANUAL : VolumeStatus.Use.OFF;
    }
}
