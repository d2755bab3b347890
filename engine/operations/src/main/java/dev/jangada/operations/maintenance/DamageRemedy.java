package dev.jangada.operations.maintenance;

import dev.jangada.backup.Backups;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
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

/**
 * A step that ends damage which a check has found.
 *
 * @param ids what the step removes
 */
public record DamageRemedy(Step step, List<String> ids) {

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
        PRUNE_RECORDS,
        AWAIT_EXPIRY
    }

    /**
     * The steps for one of the two repositories, those that lose nothing first. A damaged index has its own {@link CheckReport#remedy remedy}.
     *
     * @param isCopy whether the checked repository is a copy
     * @param hasCopies whether it has copies
     */
    public static List<DamageRemedy> of(
            Repository repository,
            CheckRepository.Result result,
            CheckRepository.Part part,
            boolean isCopy,
            boolean hasCopies) {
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
                    new DamageRemedy(Step.REMOVE_KEY, List.of(Id.parse(key).brief()))));
        } else if (!keys.isEmpty()) {
            steps.add(of(Step.REPAIR_VOLUME_KEYS));
        }
        if (report.affected().isEmpty() && report.damagedFiles(FileKind.RECENT).isEmpty()) {
            return steps;
        }
        if (isCopy || hasCopies) {
            steps.add(of(isCopy ? Step.UPDATE_COPY : Step.FETCH_FROM_COPIES));
        }
        Set<Id> affected = report.affected().stream().map(AffectedSnapshot::id).collect(Collectors.toSet());
        List<Stored> stored = isOuter ? backups(repository) : volumeBackups(result);
        var newest = new HashMap<String, Id>();
        stored.forEach(one -> newest.put(one.series(), one.id()));
        List<String> older = stored.stream()
                .map(Stored::id)
                .filter(id -> affected.contains(id) && !newest.containsValue(id))
                .map(Id::brief)
                .toList();
        // Only data that the newest backup needs can still be in the cluster. Until it is stored again, no removal is
        // advised.
        if (newest.values().stream().anyMatch(affected::contains)) {
            if (!isCopy) {
                steps.add(of(isOuter ? Step.BACK_UP : Step.BACK_UP_VOLUMES));
            }
        } else if (!older.isEmpty()) {
            steps.add(new DamageRemedy(Step.FORGET, older));
        }
        // A prune may refuse while a backup is damaged.
        if (isOuter
                && has(result.open(), LossKind.AUDIT_RECORD, LossKind.VOLUME_RUN)
                && !has(result.open(), LossKind.BACKUP)) {
            steps.add(of(Step.PRUNE_RECORDS));
        }
        if (isOuter && has(result.open(), LossKind.CHANGES)) {
            steps.add(of(Step.AWAIT_EXPIRY));
        }
        return steps.isEmpty() ? List.of(of(Step.BACK_UP)) : steps;
    }

    private static DamageRemedy of(Step step) {
        return new DamageRemedy(step, List.of());
    }

    private static boolean has(OpenDamage damage, LossKind... kinds) {
        return !damage.only(List.of(kinds)::contains).losses().isEmpty();
    }

    /** @param series its cluster, or its volume */
    private record Stored(Id id, String series) {}

    private static List<Stored> backups(Repository repository) {
        return new Backups(repository)
                .list(Optional.empty()).stream()
                        .map(backup -> new Stored(backup.id(), backup.cluster()))
                        .toList();
    }

    private static List<Stored> volumeBackups(CheckRepository.Result result) {
        return result.volumeBackups().all().stream()
                .sorted(Comparator.comparing(VolumeBackup::time))
                .map(volume -> new Stored(volume.id(), volume.origin().cluster() + "/" + volume.name()))
                .toList();
    }
}
