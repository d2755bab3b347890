package dev.jangada.backup.verify;

import dev.jangada.backup.format.Backup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.KnownDamage;
import dev.jangada.repository.record.SnapshotLosses;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a repository has lost without Jangada removing it, in the terms of its users. It concerns every cluster in the repository, because
 * nothing is deleted there until the loss is healed or accepted.
 *
 * @param outer the losses among the backups, changes and records
 * @param volumes the names of the volumes that have lost backups, sorted
 * @param isVolumeRecordLost whether the record of the volume backups is missing or damaged
 */
public record VanishedSnapshots(
        String location, SnapshotLosses outer, List<String> volumes, boolean isVolumeRecordLost) {

    public static final VanishedSnapshots NONE = new VanishedSnapshots("", SnapshotLosses.NONE, List.of(), false);

    /** @param volumes has the losses of the volume data, as {@link LossKind#VANISHED_VOLUME} */
    public static VanishedSnapshots of(String location, SnapshotLosses outer, OpenDamage volumes) {
        List<String> names = volumes.only(LossKind.VANISHED_VOLUME::equals).losses().stream()
                .map(KnownDamage.Loss::name)
                .sorted()
                .toList();
        return new VanishedSnapshots(
                location, outer, names.stream().filter(name -> !name.isEmpty()).toList(), names.contains(""));
    }

    /** The losses outside the volume data, if listing the snapshots of an open repository has come across any. */
    public static VanishedSnapshots noticedIn(Repository repository) {
        return new VanishedSnapshots(repository.location(), repository.record().lossesIfMissed(), List.of(), false);
    }

    public boolean isEmpty() {
        return outer.isEmpty() && volumes.isEmpty() && !isVolumeRecordLost;
    }

    /** Whether it is unknown what else has vanished. */
    public boolean isRecordLost() {
        return outer.isRecordLost() || isVolumeRecordLost;
    }

    /** The vanished backups, newest first. */
    public List<Backup> backups() {
        return outer.vanished().entrySet().stream()
                .flatMap(entry -> Backup.of(entry.getKey(), entry.getValue()).stream())
                .sorted(Comparator.comparing(Backup::time).reversed())
                .toList();
    }

    /** Names what has vanished; empty if that is nothing, or is unknown. */
    public Optional<LocalizedMessage> list() {
        List<String> backups =
                backups().stream().map(backup -> backup.id().brief()).toList();
        int others = outer.vanished().size() - backups.size();
        return Stream.of(
                        part(VerifyMessage.LOST_BACKUPS, backups.size(), backups),
                        part(VerifyMessage.VANISHED_VOLUMES, volumes.size(), volumes),
                        part(VerifyMessage.VANISHED_OTHERS, others, List.of()))
                .flatMap(Optional::stream)
                .reduce((one, other) -> LocalizedMessage.of(VerifyMessage.LOSS_AND, one, other));
    }

    private static Optional<LocalizedMessage> part(Message message, int count, List<String> names) {
        return count == 0 ? Optional.empty() : Optional.of(LocalizedMessage.of(message, count, OpenDamage.some(names)));
    }

    /**
     * What has vanished, and what to do; empty if nothing has.
     *
     * @param command writes a command that leads to this repository
     */
    public Optional<Problem> problem(Function<String[], String> command) {
        if (isEmpty()) {
            return Optional.empty();
        }
        String accept = command.apply(new String[] {"jangada", "repository", "repair", "--accept-losses"});
        return Optional.of(list().map(list -> new Problem(
                        ExitCode.CORRUPT,
                        VerifyMessage.SNAPSHOTS_VANISHED,
                        location,
                        list,
                        command.apply(new String[] {"jangada", "repository", "repair"}),
                        accept))
                .orElseGet(() -> new Problem(
                        ExitCode.CORRUPT,
                        VerifyMessage.RECORD_LOST,
                        location,
                        command.apply(new String[] {"jangada", "backup", "list", "--all-clusters"}),
                        accept)));
    }
}
