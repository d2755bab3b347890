package dev.jangada.volumes.store;

import dev.jangada.backup.format.NumberTag;
import dev.jangada.backup.holds.BackupJudge;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.holds.HoldReason;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The open holds of one cluster's volumes. The last backup of each volume stores its holds. Run records repeat them, so that the status needs
 * no list of volume backups, and store which ones the user has accepted, because a deleted PVC gets no further backup.
 */
public final class VolumeHolds {

    private static final String ACCEPTED_PREFIX = "jangada-accepted=";

    private final Map<VolumeName, List<VolumeBackup>> histories;
    private final Set<String> accepted;

    /**
     * Makes no request.
     *
     * @param volumes oldest first
     */
    public VolumeHolds(List<VolumeBackup> volumes, List<VolumeRuns.Entry> runs) {
        this.histories = volumes.stream()
                .filter(volume -> !volume.isUndoCopy())
                .collect(Collectors.groupingBy(VolumeBackup::name));
        this.accepted = runs.stream()
                .flatMap(run -> run.tags().stream())
                .filter(tag -> tag.startsWith(ACCEPTED_PREFIX))
                .collect(Collectors.toSet());
    }

    /** The holds as the last run has recorded them. */
    public static List<Hold> recorded(List<VolumeRuns.Entry> runs) {
        return VolumeRuns.lastWritten(runs).map(last -> Hold.among(last.tags())).orElse(List.of());
    }

    /** The holds of all volumes, by name. Those that have expired since the last backup of their volume are included. */
    public List<Hold> all() {
        return histories.keySet().stream()
                .sorted()
                .flatMap(name -> of(name).stream())
                .toList();
    }

    /** The holds of one volume. */
    public List<Hold> of(VolumeName name) {
        return lastWritten(name).stream()
                .flatMap(last ->
                        last.sequence() > 0 ? last.lineage().holds().stream() : unjudged(history(name)).stream())
                .filter(hold -> !accepted.contains(acceptedTag(hold)))
                .toList();
    }

    /** The backup that stores the holds of a volume, so it must stay. */
    public Optional<VolumeBackup> lastWritten(VolumeName name) {
        return history(name).stream().max(VolumeBackup.WRITING_ORDER);
    }

    /** The backup that a hold names, if it exists. */
    public Optional<VolumeBackup> copy(Hold hold) {
        return VolumeName.parse(hold.subject()).stream()
                .flatMap(name -> history(name).stream())
                .filter(volume -> hold.copy()
                        .filter(copy -> copy.time().equals(volume.summary().finished()))
                        .isPresent())
                .findFirst();
    }

    /** The backups from before the one that a hold names, newest first. */
    public Stream<VolumeBackup> before(Hold hold) {
        Instant held = hold.copy().map(Hold.Copy::time).orElse(Instant.MIN);
        return VolumeName.parse(hold.subject()).stream()
                .flatMap(name -> history(name).reversed().stream())
                .filter(volume -> volume.summary().finished().isBefore(held));
    }

    private List<VolumeBackup> history(VolumeName name) {
        return histories.getOrDefault(name, List.of());
    }

    static Hold.Copy copyOf(VolumeBackup volume) {
        return Hold.Copy.at(volume.summary().finished(), volume.summary().bytes());
    }

    /** Backups of a version without holds show a loss only by their sizes. */
    private static Optional<Hold> unjudged(List<VolumeBackup> oldestFirst) {
        VolumeBackup good = oldestFirst.getFirst();
        Instant lost = null;
        for (VolumeBackup next : oldestFirst) {
            int factor = lost == null ? BackupJudge.LOSS_FACTOR : BackupJudge.RETURN_FACTOR;
            if (next.summary().bytes() * factor >= good.summary().bytes()) {
                good = next;
                lost = null;
            } else if (lost == null) {
                lost = next.time();
            }
        }
        return lost == null
                ? Optional.empty()
                : Optional.of(new Hold(good.name().toString(), HoldReason.SHRUNK, lost, Optional.of(copyOf(good))));
    }

    private static String acceptedTag(Hold hold) {
        return ACCEPTED_PREFIX + hold.copy().map(copy -> copy.time().toString()).orElse("") + ";" + hold.subject();
    }

    /**
     * The tags of a new run record: those of the last one, with what the run has found and the user has accepted.
     *
     * @param runs the earlier runs of the cluster
     */
    static List<String> tags(List<VolumeRuns.Entry> runs, VolumeRun run, List<Hold> accepting) {
        List<String> before =
                VolumeRuns.lastWritten(runs).map(VolumeRuns.Entry::tags).orElse(List.of());
        Set<String> stored = run.stored().stream()
                .map(volume -> volume.summary().name().toString())
                .collect(Collectors.toSet());
        var tags = new LinkedHashSet<>(List.of(NumberTag.SEQUENCE.of(NumberTag.sequence(before) + 1)));
        // A new backup of a volume no longer has the holds that were accepted.
        before.stream()
                .filter(tag -> tag.startsWith(ACCEPTED_PREFIX) && !stored.contains(tag.substring(tag.indexOf(';') + 1)))
                .forEach(tags::add);
        accepting.forEach(hold -> tags.add(acceptedTag(hold)));
        Stream.concat(
                        Hold.among(before).stream()
                                .filter(hold -> !stored.contains(hold.subject()) && !hold.hasExpired(run.started())),
                        run.stored().stream().flatMap(volume -> volume.holds().stream()))
                .filter(hold -> !tags.contains(acceptedTag(hold)))
                .map(Hold::tag)
                .toList()
                .forEach(tags::add);
        return List.copyOf(tags);
    }
}
