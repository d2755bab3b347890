package dev.jangada.volumes.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Interruption;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.volumes.exec.BackupHooks;
import dev.jangada.volumes.exec.Database;
import dev.jangada.volumes.mount.MountMessage;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.mount.VolumePath;
import dev.jangada.volumes.plan.PlanMessage;
import dev.jangada.volumes.plan.VolumePlan.Copy;
import dev.jangada.volumes.plan.VolumePlanner;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.PodConstraints;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeRun.Stored;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.store.VolumeWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Backs up the data of one PVC. */
final class VolumeCopy {
    /** Why a mount went away. The volume is then looked for once more, usually in the Pod that has replaced the old one. */
    private static final Set<Message> MOUNT_LOST =
            Set.of(VolumeBackupMessage.POD_STOPPED, MountMessage.HELPER_YIELDED, MountMessage.HELPER_ENDED);

    /** Why a volume can no longer be read at all. */
    private static final Set<Message> VOLUME_LOST =
            Set.of(VolumeBackupMessage.CLAIM_DELETED, PlanMessage.CLAIM_BEING_RESTORED, PlanMessage.BLOCK_IN_USE);

    private static final Pattern SOCKET_NAME = Pattern.compile(".*(\\.sock(et)?|\\.s\\.PGSQL\\.\\d+)");

    private final RunContext run;
    private final Copy planned;
    private final JsonNode claim;
    private final ClaimMounts mounts;
    private final NodeTurns turns;
    private final boolean hasDump;
    private final ExcludedPaths excluded;
    private final Optional<VolumeBackup> previous;
    private final Set<LocalizedMessage> warnings = Collections.synchronizedSet(new LinkedHashSet<>());

    /**
     * What was stored.
     *
     * @param gap which files are missing from it, if some could not be read or are on another file system
     */
    record Result(Stored stored, Optional<Remark> gap) {}

    /** The state of a volume when reading began. */
    private record Start(Instant time, List<ObjectNode> users, VolumeMethod method, boolean withHooks) {}

    /** @param hasDump whether this run has stored a dump of the application that uses the PVC */
    VolumeCopy(RunContext run, Copy planned, NodeTurns turns, boolean hasDump) {
        this.run = run;
        this.planned = planned;
        this.claim = planned.claim().tree();
        this.mounts = new ClaimMounts(run, claim, planned.volume().tree());
        this.turns = turns;
        this.hasDump = hasDump;
        this.excluded = ExcludedPaths.of(planned.excludedPaths());
        this.previous = run.catalog().previous(planned.name());
        warnings.addAll(planned.warnings());
    }

    /**
     * Stores the volume.
     *
     * @throws Problem if no backup of it was stored
     */
    Result run() {
        requireClaim();
        return planned.snapshotClass().flatMap(this::fromSnapshot).orElseGet(this::fromFilesWithRetry);
    }

    /** The warnings so far. A post hook that failed matters even if the volume has failed too. */
    List<LocalizedMessage> warnings() {
        return List.copyOf(warnings);
    }

    /** Empty if the snapshot could not be taken or mounted. A failed pre hook or read is a gap, and no reason to copy the files. */
    private Optional<Result> fromSnapshot(String snapshotClass) {
        List<ObjectNode> users = mounts.users(planned.users());
        JsonNode volume = planned.volume().tree();
        boolean needsSnapshot = planned.source().isBlock() && !users.isEmpty();
        if (!needsSnapshot && run.snapshotTimeouts().isHanging(volume)) {
            warnings.add(LocalizedMessage.of(
                    VolumeBackupMessage.SNAPSHOT_SKIPPED,
                    planned.source().driver().orElseThrow()));
            return Optional.empty();
        }
        try (BackupHooks.Running hooks = beginHooks(users);
                var clone = new SnapshotClone(run, claim)) {
            var start = new Start(run.clock().instant(), users, VolumeMethod.SNAPSHOT, hooks.withHooks());
            Mount mount;
            try {
                try (hooks) {
                    clone.take(snapshotClass);
                }
                requireClaim();
                mount = clone.mount(users);
                run.snapshotTimeouts().succeeded(volume);
            } catch (Problem problem) {
                run.snapshotTimeouts()
                        .failed(
                                volume,
                                Duration.between(start.time(), run.clock().instant()));
                if (VOLUME_LOST.contains(problem.message()) || needsSnapshot) {
                    throw problem;
                }
                warnings.add(LocalizedMessage.of(VolumeBackupMessage.COPIED_WITHOUT_SNAPSHOT, problem));
                return Optional.empty();
            }
            try (mount;
                    var _ = turns.take(mount.path());
                    VolumeWriter writer = run.writers().write(run.origin(), previous)) {
                return Optional.of(store(writer, read(writer, mount, mount.check()), mount.path(), start));
            }
        }
    }

    private Result fromFilesWithRetry() {
        try {
            return fromFiles();
        } catch (Problem problem) {
            if (!MOUNT_LOST.contains(problem.message())) {
                throw problem;
            }
            requireClaim();
            return fromFiles();
        }
    }

    private Result fromFiles() {
        try (Mount mount = mounts.open(mounts.users(planned.users()));
                var _ = turns.take(mount.path());
                VolumeWriter writer = run.writers().write(run.origin(), previous)) {
            mount.path().host().mover().prepare();
            // Mounting and waiting for the node can take long.
            List<ObjectNode> users = mounts.users(planned.users());
            Start start;
            CapturedTree tree;
            try (BackupHooks.Running hooks = beginHooks(users)) {
                start = new Start(run.clock().instant(), users, VolumeMethod.FILES, hooks.withHooks());
                tree = read(writer, mount, () -> {
                    requireClaim();
                    mount.check().run();
                    if (mount.path().isBlock()) {
                        VolumePlanner.requireUnusedIfBlock(planned.source(), mounts.users());
                    }
                });
            }
            return store(writer, tree, mount.path(), start);
        }
    }

    private BackupHooks.Running beginHooks(List<ObjectNode> users) {
        return run.hooks().begin(users.stream().map(KubeObject::of).toList(), warnings::add);
    }

    /** What is left of a deleted PVC, or of one that a restore is overwriting, must not become the newest backup. */
    private void requireClaim() {
        VolumePlanner.requireNotBeingRestored(KubeObject.of(run.api()
                .refresh(VolumeApi.PVC, claim)
                .orElseThrow(() -> new Problem(ExitCode.FAILED, VolumeBackupMessage.CLAIM_DELETED))));
    }

    /** @param check throws if the data may no longer be that of the PVC; also decides after the read, and explains a failed one */
    private CapturedTree read(VolumeWriter writer, Mount mount, Runnable check) {
        Runnable tolerant = () -> {
            try {
                check.run();
            } catch (Problem problem) {
                // Hours of reading are not given up because the API server restarts.
                if (MOUNT_LOST.contains(problem.message()) || VOLUME_LOST.contains(problem.message())) {
                    throw problem;
                }
            }
        };
        VolumePath path = mount.path();
        CapturedTree tree = Watched.run(
                () -> {
                    try {
                        return writer.capture(
                                path.host().mover(),
                                path.location(planned.source(), excluded),
                                run.transferOf(planned.name()));
                    } catch (Problem problem) {
                        if (!Interruption.caused(problem)) {
                            tolerant.run();
                        }
                        throw problem;
                    }
                },
                tolerant);
        check.run();
        return tree;
    }

    private Result store(VolumeWriter writer, CapturedTree tree, VolumePath path, Start start) {
        Optional<Database> database = tree.databaseFiles().stream()
                .flatMap(file -> Database.of(file).stream())
                .findFirst();
        Consistency consistency = consistency(tree, database.isPresent(), start);
        if (consistency == Consistency.LIVE && !hasDump) {
            database.ifPresent(found -> warnings.add(found.copiedLive(
                    planned.claim(), start.users().stream().map(KubeObject::of).toList())));
        }
        warnAboutFiles(tree, path);
        Optional<LocalizedMessage> missing =
                VolumeRemarks.missing(tree, path.host().node());
        // Only the record has these, for the plans of restores.
        // Earlier releases have no other way to learn of excluded paths.
        List<Remark> notes = Stream.concat(missing.stream(), VolumeRemarks.excluded(excluded).stream())
                .map(Remark::of)
                .toList();
        List<Remark> others = warnings().stream().map(Remark::of).toList();

        writer.root().entry(tree.node());
        Stored stored = writer.finish(new VolumeRecord(
                new VolumeSummary(
                        planned.name(),
                        start.method(),
                        consistency,
                        start.withHooks(),
                        start.time(),
                        run.clock().instant(),
                        tree.files(),
                        tree.bytes()),
                Optional.of(planned.claim()),
                Optional.of(planned.volume()),
                path.host().node(),
                start.users().stream().findFirst().map(KubeObject::of).map(PodConstraints::of),
                tree.changed().count(),
                tree.fingerprint(),
                List.of(),
                Stream.concat(others.stream(), notes.stream()).toList(),
                excluded,
                path.diskMountPoint()));
        return new Result(stored.withWarnings(others), missing.map(Remark::of));
    }

    private void warnAboutFiles(CapturedTree tree, VolumePath path) {
        previous.map(backup -> backup.summary().files())
                .filter(before -> before > 0 && tree.files() == 0)
                .ifPresent(before -> warnings.add(LocalizedMessage.of(
                        VolumeBackupMessage.NOW_EMPTY,
                        before,
                        path.path(),
                        path.host().node())));
        tree.skipped().examples().stream()
                .filter(SOCKET_NAME.asMatchPredicate().negate())
                .findFirst()
                .ifPresent(example -> warnings.add(LocalizedMessage.of(
                        VolumeBackupMessage.ENTRIES_SKIPPED, tree.skipped().count(), example)));
        if (planned.source().nodePath().isPresent() && !path.isMountPoint()) {
            path.wholeSystemDirectory()
                    .ifPresent(directory ->
                            warnings.add(LocalizedMessage.of(VolumeBackupMessage.NOT_RESTORABLE_IN_PLACE, directory)));
        }
    }

    private Consistency consistency(CapturedTree tree, boolean hasDatabase, Start start) {
        if (start.method() == VolumeMethod.SNAPSHOT) {
            return Consistency.SNAPSHOT;
        }
        // A database can write through mapped memory, which leaves the times of its files unchanged.
        boolean mayHideChanges = hasDatabase
                && (start.users().stream().anyMatch(pod -> !Pods.node(pod).isEmpty())
                        || mounts.users().stream().anyMatch(Pods::isRunning));
        return tree.changed().isEmpty() && !mayHideChanges ? Consistency.UNCHANGED : Consistency.LIVE;
    }
}
