package dev.jangada.operations.repository;

import dev.jangada.backup.Backups;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.operations.Cluster;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.check.AffectedSnapshot;
import dev.jangada.repository.check.CheckReport;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.VolumeBackup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A step that ends damage which a check has found.
 *
 * @param ids what the step removes
 * @param otherCluster the cluster that those belong to, unless it is that of the settings
 */
public record DamageRemedy(Step step, List<String> ids, Optional<String> otherCluster) {

    /** What the user does. */
    public enum Step {
        REPAIR_RECORD,
        REPAIR_SNAPSHOTS,
        REPAIR_STATUS,
        REPAIR_VOLUME_KEYS,
        REMOVE_KEY,
        PRUNE_HEALED,
        FETCH_FROM_COPIES,
        UPDATE_COPY,
        BACK_UP,
        BACK_UP_VOLUMES,
        FORGET,
        FORGET_LAST,
        PRUNE_RECORDS,
        AWAIT_EXPIRY
    }

    /**
     * The steps for one of the two repositories, those that lose nothing first. A damaged index has its own {@link CheckReport#remedy remedy}.
     *
     * @param cluster its repository is the checked one
     */
    public static List<DamageRemedy> of(
            Cluster cluster, Repository repository, CheckRepository.Result result, CheckRepository.Part part) {
        CheckReport report = part.report();
        if (report.isHealed()) {
            return List.of(of(Step.PRUNE_HEALED));
        }
        if (report.hasDamagedRecordFile()) {
            return List.of(of(Step.REPAIR_RECORD));
        }
        if (report.hasDamagedSnapshotFile()) {
            return List.of(of(Step.REPAIR_SNAPSHOTS));
        }
        var steps = new ArrayList<DamageRemedy>();
        if (!report.damagedFiles(FileKind.STATUS).isEmpty()) {
            steps.add(of(Step.REPAIR_STATUS));
        }
        boolean isOuter = part.equals(result.outer());
        List<String> keys = report.damagedFiles(FileKind.KEY);
        if (isOuter) {
            keys.forEach(key -> steps.add(
                    new DamageRemedy(Step.REMOVE_KEY, List.of(Id.parse(key).brief()), Optional.empty())));
        } else if (!keys.isEmpty()) {
            steps.add(of(Step.REPAIR_VOLUME_KEYS));
        }
        if (report.affected().isEmpty() && report.damagedFiles(FileKind.RECENT).isEmpty()) {
            return steps;
        }
        boolean isCopy = cluster.repository().copy().isPresent();
        if (isCopy || !cluster.repository().copies().isEmpty()) {
            steps.add(of(isCopy ? Step.UPDATE_COPY : Step.FETCH_FROM_COPIES));
        }
        Set<Id> affected = report.affected().stream().map(AffectedSnapshot::id).collect(Collectors.toSet());
        List<Stored> stored = isOuter ? backups(repository) : volumeBackups(result);
        // Data of the last run may still be in the cluster. Until it is stored again, no removal is advised.
        if (ofLastRun(stored, cluster.name()).noneMatch(affected::contains)) {
            steps.addAll(removals(stored, affected, cluster.name()));
        } else if (!isCopy) {
            steps.add(of(isOuter ? Step.BACK_UP : Step.BACK_UP_VOLUMES));
        }
        // A prune may refuse while a backup is damaged.
        if (isOuter
                && has(result.open(), LossKind.AUDIT_RECORD, LossKind.VOLUME_RUN)
                && !has(result.open(), LossKind.BACKUP)) {
            steps.add(of(Step.PRUNE_RECORDS));
        }
        if (has(result.open(), isOuter ? LossKind.CHANGES : LossKind.WAL)) {
            steps.add(of(Step.AWAIT_EXPIRY));
        }
        return steps.isEmpty() ? List.of(of(Step.BACK_UP)) : steps;
    }

    private static Stream<Id> ofLastRun(List<Stored> stored, Optional<String> cluster) {
        List<Stored> own = stored.stream().filter(one -> one.isOf(cluster)).toList();
        return own.stream().filter(one -> one.run().equals(own.getLast().run())).map(Stored::id);
    }

    /** The last backup of a cluster or volume comes only after the others, and alone. A command removes backups of one cluster. */
    private static List<DamageRemedy> removals(List<Stored> stored, Set<Id> affected, Optional<String> own) {
        var newest = new HashMap<List<String>, Stored>();
        stored.forEach(one -> newest.put(List.of(one.cluster(), one.volume()), one));
        List<Stored> damaged =
                stored.stream().filter(one -> affected.contains(one.id())).toList();
        Set<Stored> last = Set.copyOf(newest.values());
        List<Stored> older = damaged.stream().filter(one -> !last.contains(one)).toList();
        List<Stored> leaving = older.isEmpty() ? damaged.stream().limit(1).toList() : older;
        if (leaving.isEmpty()) {
            return List.of();
        }
        Stored first = leaving.getFirst();
        return List.of(new DamageRemedy(
                older.isEmpty() ? Step.FORGET_LAST : Step.FORGET,
                leaving.stream()
                        .filter(one -> one.cluster().equals(first.cluster()))
                        .map(one -> one.id().brief())
                        .toList(),
                first.isOf(own) ? Optional.empty() : Optional.of(first.cluster())));
    }

    private static DamageRemedy of(Step step) {
        return new DamageRemedy(step, List.of(), Optional.empty());
    }

    private static boolean has(OpenDamage damage, LossKind... kinds) {
        return !damage.only(List.of(kinds)::contains).losses().isEmpty();
    }

    /**
     * A backup or a volume backup.
     *
     * @param volume empty for a backup
     * @param run equal for those that one run has stored
     */
    private record Stored(Id id, String cluster, String volume, Object run) {
        boolean isOf(Optional<String> name) {
            return name.map(cluster::equals).orElse(true);
        }
    }

    private static List<Stored> backups(Repository repository) {
        return new Backups(repository)
                .list(Optional.empty()).stream()
                        .map(backup -> new Stored(backup.id(), backup.cluster(), "", backup.id()))
                        .toList();
    }

    /** What a restore has saved for its undo comes first, because it does not replace a backup. */
    private static List<Stored> volumeBackups(CheckRepository.Result result) {
        return result.volumeBackups().all().stream()
                .sorted(Comparator.comparing((VolumeBackup volume) -> !volume.isUndoCopy())
                        .thenComparing(VolumeBackup::time))
                .map(volume -> new Stored(
                        volume.id(), volume.origin().cluster(), volume.name().toString(), volume.origin()))
                .toList();
    }
}
