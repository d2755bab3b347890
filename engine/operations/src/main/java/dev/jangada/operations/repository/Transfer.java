package dev.jangada.operations.repository;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeLogCopy;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.protection.CopyLag;
import dev.jangada.backup.retention.Retention;
import dev.jangada.operations.repository.catalog.DataKind;
import dev.jangada.operations.repository.catalog.ExpiredData;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.repository.catalog.RestorePoint;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.copy.CopiedSnapshot;
import dev.jangada.repository.copy.CopyResult;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.maintenance.VolumeNeeds;
import dev.jangada.volumes.restore.StoredPostgres;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.wal.WalCopy;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Transfers each kind of data of one copy, and collects what could not be. */
final class Transfer {
    private final RepositoryCatalog catalog;
    private final Repository source;
    private final Repository target;
    private final Optional<String> whose;
    private final List<Backup> wanted;
    private final boolean isAll;
    private final ExpiredData expired;
    private final CopyBackups.Listener listener;
    private final List<CopiedSnapshot> backups = new ArrayList<>();
    private final List<CopiedSnapshot> volumes = new ArrayList<>();
    private final Map<String, Point> changes = new TreeMap<>();
    private final List<Problem> lost = new ArrayList<>();
    private final List<Problem> skipped = new ArrayList<>();
    private final List<Problem> warnings = new ArrayList<>();
    private @Nullable VolumeNeeds needsOfNew;

    /**
     * @param isAll whether everything of the clusters is copied, which includes all that their backups and moments need
     * @param expired what is left out, unless it was pinned since, or a backup that is new to the target needs it
     */
    Transfer(
            RepositoryCatalog catalog,
            Repository target,
            Optional<String> whose,
            List<Backup> wanted,
            boolean isAll,
            ExpiredData expired,
            CopyBackups.Listener listener) {
        this.catalog = catalog;
        this.source = catalog.repository();
        this.target = target;
        this.whose = whose;
        Instant now = source.clock().instant();
        var evidence = new EvidenceIndex(catalog.auditRecords(whose), TrustedTime.at(now));
        this.wanted = wanted.stream()
                .filter(backup ->
                        !expired.has(backup) || evidence.pin(backup, now).isPresent())
                .toList();
        this.expired = expired;
        this.isAll = isAll;
        this.listener = listener;
    }

    void copy(DataKind kind) {
        Runnable step = switch (kind) {
            case VOLUME_BACKUPS -> this::volumes;
            case VOLUME_RUNS -> this::runs;
            case BACKUPS -> this::backups;
            case AUDIT_RECORDS -> this::auditRecords;
            case WAL -> this::wal;
            case CHANGE_LOG ->
                () -> catalog.recordedClusters().stream()
                        .filter(name -> isAll && whose.map(name::equals).orElse(true))
                        .forEach(name -> unlessDamaged(() -> changes(name)));
        };
        unlessDamaged(step);
    }

    /** A damaged index of the volume repository, for example, must not keep the other kinds from being copied. */
    private void unlessDamaged(Runnable step) {
        try {
            step.run();
        } catch (Problem problem) {
            if (problem.exitCode() != ExitCode.CORRUPT) {
                throw problem;
            }
            if (lost.stream()
                    .noneMatch(known -> known.localized()
                            .toString()
                            .equals(problem.localized().toString()))) {
                lost.add(problem);
            }
        }
    }

    private List<RestorePoint> named() {
        return wanted.stream().map(catalog::point).toList();
    }

    /** A backup can restore the volume data of an earlier one. */
    private VolumeNeeds needsOfNewBackups() {
        if (needsOfNew == null) {
            Set<Id> there = expired.isEmpty()
                    ? Set.of()
                    : new Backups(target)
                            .list(whose).stream().map(Backup::original).collect(Collectors.toSet());
            needsOfNew = catalog.needs(wanted.stream()
                    .filter(backup -> !expired.isEmpty() && !there.contains(backup.original()))
                    .map(catalog::point)
                    .toList());
        }
        return needsOfNew;
    }

    /** Undo copies stay behind, because they belong to a restore on one machine. */
    private void volumes() {
        VolumeCatalog all = catalog.volumes(whose);
        skipped.addAll(all.damaged());
        List<VolumeBackup> needed = isAll
                ? all.all().stream()
                        .filter(volume -> !volume.isUndoCopy())
                        .filter(volume -> !expired.has(volume)
                                || needsOfNewBackups().volumes().contains(volume))
                        .toList()
                : catalog.needs(named()).volumes();
        if (!needed.isEmpty()) {
            volumes.addAll(copy(
                    source.nested().orElseThrow(),
                    target.nestedRepository().createLike(source),
                    needed.stream().map(VolumeBackup::id).toList(),
                    listener::volume,
                    (id, problem) -> lost.add(new Problem(
                            problem,
                            ExitCode.CORRUPT,
                            UpkeepMessage.VOLUME_NOT_COPIED,
                            id.brief(),
                            all.byId(id).orElseThrow().name().toString(),
                            problem))));
        }
        // An unreadable snapshot document is reported already.
        if (all.damaged().isEmpty()) {
            catalog.missing(isAll ? catalog.points(whose) : named())
                    .problem(source.location())
                    .ifPresent(lost::add);
        }
    }

    private void runs() {
        List<VolumeRuns.Entry> needed = isAll
                ? catalog.runs(whose).stream()
                        .filter(run ->
                                !expired.has(run) || needsOfNewBackups().runs().contains(run))
                        .toList()
                : catalog.needs(named()).runs();
        copy(
                source,
                target,
                needed.stream().map(VolumeRuns.Entry::id).toList(),
                _ -> {},
                reportTo(lost, UpkeepMessage.RUN_NOT_COPIED));
    }

    private void backups() {
        if (isAll) {
            skipped.addAll(catalog.damaged());
        }
        backups.addAll(copy(
                source,
                target,
                wanted.stream().map(Backup::id).toList(),
                listener::backup,
                reportTo(lost, UpkeepMessage.COPY_DAMAGED)));
    }

    private void auditRecords() {
        List<Id> records = catalog.auditRecords(whose).stream()
                .filter(entry ->
                        isTrueOfCopy(entry) && (isAll || wanted.stream().anyMatch(entry.about()::isSameBackup)))
                .filter(entry -> !hasExpired(entry))
                .map(EvidenceEntry::id)
                .toList();
        copy(source, target, records, _ -> {}, reportTo(skipped, UpkeepMessage.AUDIT_RECORD_NOT_COPIED));
    }

    /** The target keeps the records about a removed backup for a time, so it needs them until then. */
    private boolean hasExpired(EvidenceEntry entry) {
        return expired.has(entry.about())
                && entry.begun()
                        .isBefore(Retention.DEFAULT_EVIDENCE_KEPT.before(
                                source.clock().instant().atZone(ZoneOffset.UTC)));
    }

    /** What was found out about the files of the source says nothing about those of the target. */
    private static boolean isTrueOfCopy(EvidenceEntry entry) {
        return switch (entry.kind()) {
            case RESTORE, REHEARSAL, DRILL, CHANGES, PIN, UNPIN, USE -> true;
            case VERIFY -> entry.good();
            case VOLUMES, COPY, DAMAGE -> false;
        };
    }

    private void wal() {
        List<String> clusters = catalog.volumes(whose).all().stream()
                .filter(volume -> isAll && StoredPostgres.mayBeIn(volume))
                .map(volume -> volume.origin().cluster())
                .distinct()
                .toList();
        for (String cluster : clusters) {
            skipped.addAll(WalCopy.run(
                    source,
                    target,
                    cluster,
                    ids -> copy(
                            source.nested().orElseThrow(),
                            target.nestedRepository().createLike(source),
                            ids,
                            _ -> {},
                            reportTo(skipped, UpkeepMessage.WAL_NOT_COPIED))));
        }
    }

    private void changes(String cluster) {
        ChangeLogCopy.copy(
                        source,
                        target,
                        cluster,
                        problem -> (problem.exitCode() == ExitCode.CORRUPT || problem.exitCode() == ExitCode.INCOMPLETE
                                        ? skipped
                                        : warnings)
                                .add(problem))
                .ifPresent(end -> changes.put(cluster, end));
    }

    private static BiConsumer<Id, Problem> reportTo(List<Problem> problems, Message message) {
        return (id, problem) -> problems.add(new Problem(problem, ExitCode.CORRUPT, message, id.brief(), problem));
    }

    private List<CopiedSnapshot> copy(
            Repository from,
            Repository to,
            List<Id> ids,
            Consumer<CopiedSnapshot> each,
            BiConsumer<Id, Problem> damaged) {
        if (ids.isEmpty()) {
            return List.of();
        }
        CopyResult result = from.copyTo(to, ids, each, damaged);
        result.lockProblem().ifPresent(warnings::add);
        return result.snapshots();
    }

    CopyBackups.Result result() {
        List<String> clusters = catalog.backups(Optional.empty()).stream()
                .map(Backup::cluster)
                .distinct()
                .sorted()
                .toList();
        return new CopyBackups.Result(
                whose,
                clusters,
                backups,
                volumes,
                changes,
                wanted.stream().map(Backup::cluster).distinct().collect(Collectors.toMap(name -> name, this::lag)),
                lost,
                skipped,
                warnings);
    }

    /** Data with a date in the future would hide that nothing newer arrives. */
    private CopyLag lag(String cluster) {
        TrustedTime time = new Backups(source).time(wanted);
        Set<Id> copied = Stream.concat(backups.stream(), volumes.stream())
                .map(CopiedSnapshot::source)
                .collect(Collectors.toSet());
        Optional<Backup> backup = Backup.latest(time.correctlyDated(wanted).stream()
                .filter(one -> one.cluster().equals(cluster) && copied.contains(one.id()))
                .toList());
        Optional<Instant> volume = volumes.isEmpty()
                ? Optional.empty()
                : catalog.volumes(Optional.of(cluster)).all().stream()
                        .filter(one -> copied.contains(one.id()))
                        .map(VolumeBackup::time)
                        .filter(date -> !time.isAhead(date))
                        .max(Comparator.naturalOrder());
        return new CopyLag(
                backup.map(Backup::time),
                volume,
                Optional.ofNullable(changes.get(cluster)).map(Point::time).filter(end -> !time.isAhead(end)));
    }
}
