package dev.jangada.backup.verify;

import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.KnownDamage;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.record.SnapshotLosses;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a repository has lost without Jangada removing it, in the terms of its users. It concerns every cluster in the repository, because
 * nothing is deleted there until the loss is healed or accepted.
 *
 * @param outer the losses among the backups, changes and records
 * @param volumes the names of the volumes that have lost backups, sorted
 * @param rewrittenVolumes the names of those whose backups restic has rewritten, sorted
 * @param isVolumeRecordLost whether the record of the volume backups is missing or damaged
 */
public record VanishedSnapshots(
        String location,
        SnapshotLosses outer,
        List<String> volumes,
        List<String> rewrittenVolumes,
        boolean isVolumeRecordLost) {

    public static final VanishedSnapshots NONE =
            new VanishedSnapshots("", SnapshotLosses.NONE, List.of(), List.of(), false);

    private static final Comparator<LostBackup> NEWEST_FIRST =
            Comparator.comparing((LostBackup lost) -> lost.backup().time()).reversed();

    /** @param volumes has the losses of the volume data, as {@link LossKind#VANISHED_VOLUME} and {@link LossKind#REWRITTEN_VOLUME} */
    public static VanishedSnapshots of(String location, SnapshotLosses outer, OpenDamage volumes) {
        List<String> names = names(volumes, LossKind.VANISHED_VOLUME);
        return new VanishedSnapshots(
                location,
                outer,
                names.stream().filter(name -> !name.isEmpty()).toList(),
                names(volumes, LossKind.REWRITTEN_VOLUME),
                names.contains(""));
    }

    private static List<String> names(OpenDamage damage, LossKind kind) {
        return damage.only(kind::equals).losses().stream()
                .map(KnownDamage.Loss::name)
                .sorted()
                .toList();
    }

    /** The losses outside the volume data, if listing the snapshots of an open repository has come across any. */
    public static VanishedSnapshots noticedIn(Repository repository) {
        return new VanishedSnapshots(
                repository.location(), repository.record().lossesIfMissed(), List.of(), List.of(), false);
    }

    public boolean isEmpty() {
        return !hasVanished() && !hasRewritten() && !isRecordLost();
    }

    /** Whether snapshots are gone that no other has replaced. */
    public boolean hasVanished() {
        return !outer.vanished().isEmpty() || !volumes.isEmpty();
    }

    /** Whether restic has rewritten snapshots. */
    public boolean hasRewritten() {
        return !outer.rewritten().isEmpty() || !rewrittenVolumes.isEmpty();
    }

    /** Whether the vanished snapshots stayed behind in another repository. */
    public boolean isAfterMove() {
        return outer.cause() == SnapshotLosses.Cause.MOVE;
    }

    /** Whether it is unknown what else has vanished. */
    public boolean isRecordLost() {
        return outer.isRecordLost() || isVolumeRecordLost;
    }

    /** The vanished backups, newest first. */
    public List<LostBackup> backups() {
        EvidenceIndex evidence = evidence();
        return backupsAmong(outer.vanished())
                .map(backup -> lost(backup, evidence, Optional.empty()))
                .sorted(NEWEST_FIRST)
                .toList();
    }

    /** The backups that restic has rewritten, newest first. */
    public List<LostBackup> rewritten() {
        EvidenceIndex evidence = evidence();
        return outer.rewritten().entrySet().stream()
                .flatMap(entry -> Backup.of(entry.getKey(), entry.getValue().original()).stream()
                        .map(backup -> lost(
                                backup, evidence, Optional.of(entry.getValue().successor()))))
                .sorted(NEWEST_FIRST)
                .toList();
    }

    /** The backups that exist, but whose pin has vanished, newest first. */
    public List<LostBackup> pins() {
        EvidenceIndex evidence = evidence();
        return backupsAmong(outer.remaining())
                .filter(backup -> evidence.pinRecord(backup)
                        .filter(last -> last.kind() == Evidence.Kind.PIN
                                && outer.vanished().containsKey(last.id()))
                        .isPresent())
                .map(backup -> lost(backup, evidence, Optional.empty()))
                .sorted(NEWEST_FIRST)
                .toList();
    }

    private static Stream<Backup> backupsAmong(Map<Id, Snapshot> snapshots) {
        return snapshots.entrySet().stream().flatMap(entry -> Backup.of(entry.getKey(), entry.getValue()).stream());
    }

    private static LostBackup lost(Backup backup, EvidenceIndex evidence, Optional<Id> successor) {
        return new LostBackup(backup, evidence.pin(backup, Instant.MIN), successor);
    }

    /** The audit records, with those that have vanished. */
    public EvidenceIndex evidence() {
        return new EvidenceIndex(
                EvidenceStore.list(outer.togetherWith(outer.remaining()), Optional.empty()),
                TrustedTime.at(Instant.EPOCH));
    }

    /** Names what is gone; empty if that is nothing, or is unknown. */
    public Optional<LocalizedMessage> list() {
        return all(Stream.of(
                part(VerifyMessage.LOST_BACKUPS, backups()),
                part(VerifyMessage.VANISHED_PINS, pins()),
                part(VerifyMessage.REWRITTEN_BACKUPS, rewritten()),
                listOthers()));
    }

    /** As {@link #list}, without the backups and pins. */
    public Optional<LocalizedMessage> listOthers() {
        long runs = outer.vanished().values().stream()
                .filter(snapshot -> snapshot.tags().contains(Repository.VOLUME_RUN_TAG))
                .count();
        List<LostBackup> backups = backups();
        // The pin of a vanished backup is named with it.
        long pins = pins().size()
                + EvidenceStore.list(outer.vanished(), Optional.empty()).stream()
                        .filter(entry -> entry.kind() == Evidence.Kind.PIN && isAboutAny(entry, backups))
                        .count();
        return all(Stream.of(
                part(VerifyMessage.VANISHED_VOLUMES, volumes.size(), volumes),
                part(VerifyMessage.REWRITTEN_VOLUMES, rewrittenVolumes.size(), rewrittenVolumes),
                part(VerifyMessage.VANISHED_RUNS, runs, List.of()),
                part(VerifyMessage.VANISHED_OTHERS, outer.vanished().size() - backups.size() - pins - runs, List.of()),
                part(
                        VerifyMessage.REWRITTEN_OTHERS,
                        outer.rewritten().size() - rewritten().size(),
                        List.of())));
    }

    private static boolean isAboutAny(EvidenceEntry entry, List<LostBackup> backups) {
        return backups.stream().map(LostBackup::backup).anyMatch(entry.about()::isSameBackup);
    }

    private static Optional<LocalizedMessage> all(Stream<Optional<LocalizedMessage>> parts) {
        return parts.flatMap(Optional::stream)
                .reduce((one, other) -> LocalizedMessage.of(VerifyMessage.LOSS_AND, one, other));
    }

    private static Optional<LocalizedMessage> part(Message message, long count, List<String> names) {
        return count <= 0 ? Optional.empty() : Optional.of(LocalizedMessage.of(message, count, NameList.of(names)));
    }

    /** Pinned and tagged backups come first, because only a few are named. */
    private static Optional<LocalizedMessage> part(Message message, List<LostBackup> backups) {
        return backups.stream()
                .sorted(Comparator.comparing((LostBackup lost) -> lost.pin().isEmpty())
                        .thenComparing(lost -> lost.backup().tags().isEmpty()))
                .limit(OpenDamage.MAX_NAMED)
                .map(LostBackup::name)
                .reduce((one, other) -> LocalizedMessage.of(VerifyMessage.NAME_AND, one, other))
                .map(names -> backups.size() > OpenDamage.MAX_NAMED
                        ? LocalizedMessage.of(VerifyMessage.NAME_AND, names, "…")
                        : names)
                .map(names -> LocalizedMessage.of(message, backups.size(), names));
    }

    /**
     * What is gone, and what to do; empty if nothing is.
     *
     * @param command writes a command that leads to this repository
     */
    public Optional<Problem> problem(Function<String[], String> command) {
        if (isEmpty()) {
            return Optional.empty();
        }
        String repair = command.apply(new String[] {"jangada", "repository", "repair"});
        String accept = command.apply(new String[] {"jangada", "repository", "repair", "--accept-losses"});
        LocalizedMessage text;
        if (isAfterMove()) {
            Optional<String> former = outer.formerLocation().filter(other -> !other.equals(location));
            text = LocalizedMessage.of(
                    former.isPresent() ? VerifyMessage.REPOSITORY_MOVED : VerifyMessage.REPOSITORY_REPLACED,
                    location,
                    list().orElseThrow(),
                    command.apply(
                            new String[] {"jangada", "backup", "copy", "-r", former.orElse("URL"), "--to", location}),
                    accept,
                    former.orElse(""));
        } else if (hasVanished()) {
            text = LocalizedMessage.of(
                    VerifyMessage.SNAPSHOTS_VANISHED, location, list().orElseThrow(), repair, accept, clones(command));
        } else if (isRecordLost()) {
            text = LocalizedMessage.of(
                    VerifyMessage.RECORD_LOST,
                    location,
                    command.apply(new String[] {"jangada", "backup", "list", "--all-clusters"}),
                    accept,
                    clones(command));
        } else {
            text = LocalizedMessage.of(
                    VerifyMessage.SNAPSHOTS_REWRITTEN, location, list().orElseThrow(), repair, accept);
        }
        return Optional.of(new Problem(null, ExitCode.CORRUPT, text));
    }

    /** Cloned disks at one mount point look like a rollback at every swap, so accepting the loss would not end the alarms. */
    private LocalizedMessage clones(Function<String[], String> command) {
        return LocalizedMessage.of(
                VerifyMessage.CLONED_DISKS,
                outer.cause() == SnapshotLosses.Cause.ROLLBACK && RepositoryLocation.isDirectory(location) ? 1 : 0,
                command.apply(new String[] {"jangada", "repository", "init"}));
    }
}
