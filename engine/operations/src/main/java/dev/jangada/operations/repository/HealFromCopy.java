package dev.jangada.operations.repository;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeLogHealing;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.repository.catalog.RestorePoint;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.check.AffectedSnapshot;
import dev.jangada.repository.check.CheckFinding;
import dev.jangada.repository.check.CheckReport;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.copy.CopiedSnapshot;
import dev.jangada.repository.copy.CopyResult;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.record.RecordOfSnapshots;
import dev.jangada.volumes.maintenance.VolumeHistory;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts back into a repository what a check has found damaged or missing, as far as a copy has it. It never brings back a removed backup. */
final class HealFromCopy {
    private final Repository repository;
    private final Repository copy;
    private final RetentionPolicy rules;
    private final Consumer<Problem> warn;
    private long bytes;
    private int files;

    HealFromCopy(Repository repository, Repository copy, RetentionPolicy rules, Consumer<Problem> warn) {
        this.rules = rules;
        this.repository = repository;
        this.copy = copy;
        this.warn = warn;
    }

    /** The outer repository comes first, because its records say which volume backups are missing. */
    RepairRepository.Healed run(String name, CheckRepository.Result found) {
        var fromRecord = new HealFromRecord(repository, warn);
        Set<Id> trees = vanishedTrees(repository.record());
        if (!trees.isEmpty()) {
            bytes += repository.healFrom(copy, trees);
            fromRecord.putBackVanished();
        }
        part(repository, copy, found.outer().report());
        recentFiles(found.outer().report());
        // Blobs that the two logs share have just been healed.
        Set<Id> damaged = found.outer().report().affected().isEmpty()
                ? Set.of()
                : repository.check(PackSelection.none()).affected().stream()
                        .map(AffectedSnapshot::id)
                        .collect(Collectors.toSet());
        boolean hasChanges = false;
        for (String cluster : ChangeLog.clusters(repository)) {
            hasChanges |= ChangeLogHealing.run(repository, copy, cluster, damaged, keepChangesSince(cluster), warn);
        }
        copy.nested().ifPresent(volumes -> {
            Set<Id> vanished = repository
                    .nestedRepository()
                    .record()
                    .map(HealFromCopy::vanishedTrees)
                    .orElse(Set.of());
            if (!vanished.isEmpty()) {
                bytes += repository.nestedRepository().createLike(copy).healFrom(volumes, vanished);
            }
            fromRecord.putBackVanished();
            found.volumes().ifPresent(part -> part(repository.nested().orElseThrow(), volumes, part.report()));
            missingVolumes(volumes);
        });
        return new RepairRepository.Healed(name, bytes, files + fromRecord.files(), hasChanges);
    }

    private static Set<Id> vanishedTrees(RecordOfSnapshots record) {
        return record.losses().vanished().values().stream().map(Snapshot::tree).collect(Collectors.toSet());
    }

    private Instant keepChangesSince(String cluster) {
        var backups = new Backups(repository);
        List<Backup> all = backups.list(Optional.of(cluster));
        return Backup.latest(backups.time(all).correctlyDated(all))
                .flatMap(newest ->
                        rules.changes().map(age -> age.before(newest.time().atZone(ZoneOffset.UTC))))
                .orElse(Instant.MIN);
    }

    private void part(Repository damaged, Repository intact, CheckReport report) {
        Set<Id> unreadable = ConcurrentHashMap.newKeySet();
        Map<Id, Snapshot> snapshots = damaged.snapshots().all((id, _) -> unreadable.add(id));
        List<Id> trees = report.affected().stream()
                .flatMap(affected -> Stream.ofNullable(snapshots.get(affected.id())))
                .map(Snapshot::tree)
                .toList();
        if (!trees.isEmpty()) {
            bytes += damaged.healFrom(intact, trees);
        }
        if (!unreadable.isEmpty()) {
            var originals = new HashMap<Id, Id>();
            intact.snapshots()
                    .all((_, _) -> {})
                    .forEach((id, snapshot) -> snapshot.original()
                            .filter(unreadable::contains)
                            .ifPresent(original -> originals.put(id, original)));
            List<Id> replaced = copyBack(intact, damaged, originals.keySet()).stream()
                    .map(back -> Objects.requireNonNull(originals.get(back.source())))
                    .toList();
            if (!replaced.isEmpty()) {
                damaged.forget(replaced).ifPresent(warn);
            }
        }
    }

    private void recentFiles(CheckReport report) {
        String directory = FileKind.RECENT.directory() + "/";
        for (CheckFinding finding : report.findings()) {
            if (finding instanceof CheckFinding.DamagedFile file && file.path().startsWith(directory)) {
                recentFile(file.path().substring(directory.length()));
            }
        }
    }

    private void recentFile(String name) {
        try {
            copy.recent().read(name).ifPresent(content -> {
                repository.recent().save(name, repository.recent().encrypt(content));
                files++;
            });
        } catch (MalformedException damagedThereToo) {
            return;
        }
    }

    private void missingVolumes(Repository volumes) {
        var catalog = RepositoryCatalog.of(repository);
        Map<Id, Origin> origins = catalog.runs(Optional.empty()).stream()
                .collect(Collectors.toMap(VolumeRuns.Entry::id, VolumeRuns.Entry::origin));
        List<RestorePoint> lacking = DamageRecorder.points(catalog).stream()
                .filter(point -> !point.losses().isEmpty())
                .toList();
        var inCopy = new HashMap<String, VolumeCatalog>();
        var there = new LinkedHashSet<Id>();
        for (RestorePoint point : lacking) {
            VolumeCatalog intact = inCopy.computeIfAbsent(
                    point.backup().cluster(), cluster -> new VolumeStore(copy).catalog(Optional.of(cluster)));
            for (VolumeHistory.Loss loss : point.losses()) {
                Origin lost = Objects.requireNonNull(origins.get(loss.run()));
                loss.name()
                        .ifPresent(name -> supply(intact, point, name, lost).forEach(volume -> there.add(volume.id())));
            }
        }
        if (!there.isEmpty()) {
            Repository healed = repository.nestedRepository().createLike(copy);
            long added = copyBack(volumes, healed, there).stream()
                    .filter(back -> !back.existed())
                    .count();
            removeReplaced(healed, added);
        }
    }

    /** A snapshot that was migrated, or came from a copy, is not named by its original ID. So its damaged file is known only by what was missing. */
    private void removeReplaced(Repository volumes, long added) {
        Set<Id> unreadable = ConcurrentHashMap.newKeySet();
        var _ = volumes.snapshots().all((id, _) -> unreadable.add(id));
        if (!unreadable.isEmpty() && unreadable.size() <= added) {
            volumes.forget(unreadable).ifPresent(warn);
        }
    }

    /** Moments that were just put back can need a run that has expired with them. Their loss then names an older run. */
    private static List<VolumeBackup> supply(VolumeCatalog intact, RestorePoint point, VolumeName name, Origin lost) {
        List<VolumeBackup> same = intact.history(name).stream()
                .filter(volume -> volume.origin().backup().equals(lost.backup()))
                .toList();
        return !same.isEmpty() || point.window().isEmpty()
                ? same
                : intact
                        .find(name, point.first())
                        .filter(later ->
                                lost.backupTime().filter(later.time()::isAfter).isPresent())
                        .stream()
                        .toList();
    }

    private List<CopiedSnapshot> copyBack(Repository from, Repository to, Collection<Id> snapshots) {
        CopyResult result = from.copyTo(to, snapshots, _ -> {}, (_, damage) -> warn.accept(damage));
        result.lockProblem().ifPresent(warn);
        for (CopiedSnapshot back : result.snapshots()) {
            bytes += back.storedBytes();
            files += back.existed() ? 0 : 1;
        }
        return result.snapshots();
    }
}
