package dev.jangada.operations.repository.catalog;

import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.KnownDamage;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.record.RecordOfSnapshots;
import dev.jangada.repository.record.SnapshotLosses;
import dev.jangada.volumes.store.VolumeBackup;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Compares both parts of a repository with their records of the snapshots that must exist. */
public record RecordedSnapshots(Repository repository) {

    /** The losses of both parts. */
    public VanishedSnapshots vanished() {
        return vanished(repository.record().losses(), new OpenDamage(volumeLosses()));
    }

    private VanishedSnapshots vanished(SnapshotLosses outer, OpenDamage volumes) {
        return VanishedSnapshots.of(repository.location(), outer, volumes);
    }

    /**
     * What has vanished, and what to do; empty if nothing has.
     *
     * @param volumes has the {@link #volumeLosses}, which were just determined
     * @param command writes a command that leads to the repository
     */
    public Optional<Problem> problem(OpenDamage volumes, Function<String[], String> command) {
        return vanished(repository.record().losses(), volumes).problem(command);
    }

    /** What has vanished from both parts, and what to do; empty if nothing has. */
    public Optional<Problem> problem(Function<String[], String> command) {
        return vanished().problem(command);
    }

    /** What to do if the record of the outer repository is lost; empty if it is not. */
    public Optional<Problem> lostRecord(Function<String[], String> command) {
        SnapshotLosses losses = repository.record().losses();
        return losses.isRecordLost() ? describe(losses, SnapshotLosses.NONE).problem(command) : Optional.empty();
    }

    /** The losses of the volume data, with one entry for each volume, as the damage log has them. */
    public Set<KnownDamage.Loss> volumeLosses() {
        return named(repository
                .nestedRepository()
                .record()
                .map(RecordOfSnapshots::losses)
                .orElse(SnapshotLosses.NONE));
    }

    private static Set<KnownDamage.Loss> named(SnapshotLosses losses) {
        var named = new HashSet<KnownDamage.Loss>();
        losses.vanished().forEach((id, snapshot) -> named.add(loss(LossKind.VANISHED_VOLUME, name(id, snapshot))));
        losses.rewritten()
                .forEach((id, rewrite) -> named.add(loss(LossKind.REWRITTEN_VOLUME, name(id, rewrite.original()))));
        if (losses.isRecordLost()) {
            named.add(loss(LossKind.VANISHED_VOLUME, ""));
        }
        return named;
    }

    private static KnownDamage.Loss loss(LossKind kind, String volume) {
        return kind.loss(volume, "", volume);
    }

    private static String name(Id id, Snapshot snapshot) {
        try {
            return VolumeBackup.of(id, snapshot)
                    .map(volume -> volume.name().toString())
                    .orElseGet(id::brief);
        } catch (Problem tagsChangedWithRestic) {
            return id.brief();
        }
    }

    /** Describes given losses of the outer repository and of the volume data. */
    public VanishedSnapshots describe(SnapshotLosses outer, SnapshotLosses volumes) {
        return vanished(outer, new OpenDamage(named(volumes)));
    }
}
