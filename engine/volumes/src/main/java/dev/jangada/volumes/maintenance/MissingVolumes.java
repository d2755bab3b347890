package dev.jangada.volumes.maintenance;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.VolumeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The volume backups that a restore should use according to the run records, and that no longer exist. This is damage: the records are in
 * the outer repository, retention keeps what backups and moments need, and {@link VolumeForgetter} takes what a user removes out of the record.
 *
 * @param count how many volume backups are missing
 * @param names their volumes, as far as the records can be read
 * @param backups the IDs of the backups that need them; for recorded moments, the backup that they begin with
 */
public record MissingVolumes(long count, List<String> names, List<Id> backups) {

    /** Adds up the losses of backups, by their IDs. A volume backup that several of them need counts once. */
    public static MissingVolumes of(Map<Id, List<VolumeHistory.Loss>> losses) {
        List<VolumeHistory.Loss> all =
                losses.values().stream().flatMap(List::stream).distinct().toList();
        return new MissingVolumes(
                all.size(),
                all.stream()
                        .flatMap(loss -> loss.name().stream())
                        .map(VolumeName::toString)
                        .distinct()
                        .sorted()
                        .toList(),
                losses.entrySet().stream()
                        .filter(entry -> !entry.getValue().isEmpty())
                        .map(Map.Entry::getKey)
                        .toList());
    }

    /** Whether nothing is missing. */
    public boolean isEmpty() {
        return count == 0;
    }

    /** What is missing, and what to do; empty if nothing is. */
    public Optional<Problem> problem(String location) {
        return count == 0
                ? Optional.empty()
                : Optional.of(new Problem(
                        ExitCode.CORRUPT,
                        MaintenanceMessage.VOLUME_BACKUPS_MISSING,
                        location,
                        count,
                        names.size(),
                        NameList.of(names),
                        NameList.of(backups.stream().map(Id::brief).toList())));
    }
}
