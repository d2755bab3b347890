package dev.jangada.volumes.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Interruption;
import dev.jangada.concurrent.Watched;
import dev.jangada.filetree.DatabaseFile;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.capture.Amendment;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.filetree.capture.PreviousCapture;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.Flush;
import dev.jangada.filetree.remote.Pause;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.exec.BackupHooks;
import dev.jangada.volumes.mount.MountMessage;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.mount.VolumePath;
import dev.jangada.volumes.mover.Mover;
import dev.jangada.volumes.mover.VolumeLocation;
import dev.jangada.volumes.plan.PlanMessage;
import dev.jangada.volumes.plan.PlanWarning;
import dev.jangada.volumes.plan.VolumePlan.Copy;
import dev.jangada.volumes.plan.VolumePlanner;
import dev.jangada.volumes.store.Membership;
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
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and stores the data of one PVC, in the steps that {@link PodCopy} chooses. Each throws a {@link Problem} if it fails. */
final class VolumeCopy implements AutoCloseable {

    /** Why a mount went away. The volume is then looked for again, usually in the Pod that has replaced the old one. */
    private static final Set<Message> MOUNT_LOST =
            Set.of(VolumeBackupMessage.POD_STOPPED, MountMessage.HELPER_YIELDED, MountMessage.HELPER_ENDED);

    /** In a drain: the evicted Pod, a helper Pod that comes before its successor, and that successor. */
    private static final int MAX_MOUNTS = 3;

    /** Why a volume can no longer be read at all. */
    private static final Set<Message> VOLUME_LOST =
            Set.of(VolumeBackupMessage.CLAIM_DELETED, PlanMessage.CLAIM_BEING_RESTORED, PlanMessage.BLOCK_IN_USE);

    private static final Pattern SOCKET_NAME = Pattern.compile(".*(\\.sock(et)?|\\.s\\.PGSQL\\.\\d+)");

    private final RunContext run;
    private final Copy planned;
    private final JsonNode claim;
    private final ClaimMounts mounts;
    private final ExcludedPaths excluded;
    private final Optional<VolumeBackup> previous;
    private final Set<LocalizedMessage> warnings = Collections.synchronizedSet(new LinkedHashSet<>());
    private @Nullable Taken snapshot;
    private @Nullable Mount files;
    private @Nullable VolumeWriter writer;
    private @Nullable Reading reading;

    /**
     * What was stored.
     *
     * @param gap which files are missing from it, if some could not be read or are on another file system
     */
    record Result(Stored stored, Optional<Remark> gap) {}

    /** The state of a volume when reading began. */
    record Start(Instant time, List<ObjectNode> users, VolumeMethod method, boolean withHooks) {

        Start at(Instant other) {
            return new Start(other, users, method, withHooks);
        }
    }

    /**
     * The data that would be stored now.
     *
     * @param began when its last complete pass began
     */
    record Reading(CapturedTree tree, VolumePath path, Start start, Instant began) {

        boolean isSnapshot() {
            return start.method() == VolumeMethod.SNAPSHOT;
        }
    }

    /** A snapshot that has yet to be read. */
    private record Taken(SnapshotClone csi, Start start) {}

    VolumeCopy(RunContext run, Copy planned) {
        this.run = run;
        this.planned = planned;
        this.claim = planned.claim().tree();
        this.mounts = new ClaimMounts(run, claim, planned.volume().tree());
        this.excluded = ExcludedPaths.of(planned.excludedPaths());
        this.previous = run.catalog().previous(planned.name());
        warnings.addAll(planned.warnings());
    }

    Copy planned() {
        return planned;
    }

    /** The warnings so far. A post hook that failed matters even if the volume has failed too. */
    List<LocalizedMessage> warnings() {
        return List.copyOf(warnings);
    }

    void warn(LocalizedMessage warning) {
        warnings.add(warning);
    }

    /** Whether it has a snapshot that has yet to be read. Otherwise it has a {@link #reading}. */
    boolean hasSnapshot() {
        return snapshot != null;
    }

    Reading reading() {
        return Objects.requireNonNull(reading);
    }

    Start start() {
        return snapshot == null ? reading().start() : snapshot.start();
    }

    /** Returns to an earlier reading, or takes an amended one. */
    void use(Reading other) {
        reading = other;
    }

    /** Takes the snapshot if one is planned, or else reads the files. A failed pre hook is a gap, and no reason to copy the files. */
    void begin() {
        requireClaim();
        if (planned.snapshotClass().isEmpty() || !takeSnapshot()) {
            readFiles();
        }
    }

    private boolean takeSnapshot() {
        List<ObjectNode> users = mounts.users(planned.users());
        if (!needsSnapshot(users)
                && run.snapshotTimeouts().isHanging(planned.volume().tree())) {
            warnings.add(LocalizedMessage.of(
                    VolumeBackupWarning.SNAPSHOT_SKIPPED,
                    planned.source().driver().orElseThrow()));
            return false;
        }
        try (BackupHooks.Running hooks = beginHooks(users)) {
            var start = new Start(run.clock().instant(), users, VolumeMethod.SNAPSHOT, hooks.withHooks());
            snapshot = new Taken(new SnapshotClone(run, claim), start);
            try (hooks) {
                flush(users);
                snapshot.csi().take(planned.snapshotClass().orElseThrow());
            } catch (Problem problem) {
                giveUpSnapshot(start, problem);
            }
        }
        return hasSnapshot();
    }

    /** Where the kubelet mounts a CSI volume for its Pods, as a regular expression. */
    String mountPoints() {
        return "/volumes/kubernetes.io~csi/" + planned.volume().name() + "/mount$";
    }

    /** A node that cannot be reached does not prevent the snapshot, which another node can read. */
    private void flush(List<ObjectNode> users) {
        List<String> nodes = users.stream()
                .filter(pod -> Pods.isRunning(pod) && Pods.mayWrite(pod, VolumeApi.name(claim)))
                .map(Pods::node)
                .distinct()
                .toList();
        // Several nodes do not write to one disk.
        if (nodes.size() == 1 && !planned.source().isBlock()) {
            try {
                Flush.run(run.hosts().connect(nodes.getFirst()).root(), mountPoints());
            } catch (Problem problem) {
                var _ = PodCopy.unlessInterrupted(problem);
            }
        }
    }

    /** Prepares another snapshot. It is taken by {@link SnapshotClone#take}, and counts after {@link #replaceSnapshot}. */
    SnapshotClone newSnapshot() {
        return new SnapshotClone(run, claim);
    }

    void replaceSnapshot(SnapshotClone taken, Instant time) {
        Start start = start();
        dropSnapshot();
        snapshot = new Taken(taken, start.at(time));
    }

    /** Takes another snapshot, or reads what has changed. Its copy then begins now. */
    void renew() {
        Instant now = run.clock().instant();
        if (hasSnapshot()) {
            SnapshotClone another = newSnapshot();
            try {
                flush(mounts.users(planned.users()));
                another.take(planned.snapshotClass().orElseThrow());
            } catch (RuntimeException e) {
                another.close();
                throw e;
            }
            replaceSnapshot(another, now);
        } else {
            readFiles();
            reading = new Reading(
                    reading().tree(),
                    reading().path(),
                    start().at(now),
                    reading().began());
        }
    }

    /** Frees its buffers and its mount. A helper Pod gives way to the application only during reads, and any other Pod can be replaced. */
    void rest() {
        releaseFiles();
        Optional.ofNullable(writer).ifPresent(open -> open.snapshot().flush());
    }

    /** Whether a failure means that no data of this volume may be stored. */
    static boolean isLost(Problem problem) {
        return VOLUME_LOST.contains(problem.message());
    }

    private boolean needsSnapshot(List<ObjectNode> users) {
        return planned.source().isBlock() && !users.isEmpty();
    }

    private void giveUpSnapshot(Start start, Problem problem) {
        run.snapshotTimeouts()
                .failed(
                        planned.volume().tree(),
                        Duration.between(start.time(), run.clock().instant()));
        dropSnapshot();
        if (VOLUME_LOST.contains(problem.message()) || needsSnapshot(start.users())) {
            throw problem;
        }
        warnings.add(LocalizedMessage.of(VolumeBackupWarning.COPIED_WITHOUT_SNAPSHOT, problem));
    }

    private void dropSnapshot() {
        Taken taken = snapshot;
        snapshot = null;
        if (taken != null) {
            taken.csi().close();
        }
    }

    /** Reads the snapshot, or the files if it cannot be mounted. */
    void readSnapshot() {
        Taken taken = Objects.requireNonNull(snapshot);
        Mount mount;
        try {
            requireClaim();
            mount = taken.csi().mount(taken.start().users());
            run.snapshotTimeouts().succeeded(planned.volume().tree());
        } catch (Problem problem) {
            giveUpSnapshot(taken.start(), problem);
            readFiles();
            return;
        }
        try (mount;
                var _ = run.limits().toRead(mount.path())) {
            reading = new Reading(
                    read(mount, mount.check(), Optional.empty()),
                    mount.path(),
                    taken.start(),
                    taken.start().time());
        } finally {
            dropSnapshot();
        }
    }

    /** Reads the files; after an earlier reading, only what has changed since. */
    void readFiles() {
        for (int attempt = 1; ; attempt++) {
            try {
                readFilesOnce();
                return;
            } catch (Problem problem) {
                if (!MOUNT_LOST.contains(problem.message()) || attempt == MAX_MOUNTS) {
                    throw problem;
                }
                Optional.ofNullable(files)
                        .ifPresent(lost ->
                                run.hosts().noteLostPod(lost.path().host().node()));
                requireClaim();
                releaseFiles();
            }
        }
    }

    private void readFilesOnce() {
        Mount mount = files();
        try (var _ = run.limits().toRead(mount.path())) {
            // Both take time, for which no hook should stop the application.
            var _ = writer();
            mount.path().host().mover().prepare();
            if (!mount.path().isBlock() && run.stalled().has(planned.volume().tree())) {
                mount.check().run();
                var _ = openFiles();
            }
            // On a shared file system, all nodes have the same files.
            warnings.removeIf(warning -> warning.message() == PlanWarning.PATH_ON_SEVERAL_NODES
                    && !mount.path().isBlock()
                    && !openFiles().isLocal());
            // Mounting and waiting for the node can take long.
            List<ObjectNode> users = mounts.users(planned.users());
            try (BackupHooks.Running hooks = beginHooks(users)) {
                Instant began = run.clock().instant();
                Instant first = reading == null ? began : reading.start().time();
                var start = new Start(first, users, VolumeMethod.FILES, hooks.withHooks());
                reading =
                        new Reading(read(mount, () -> checkFiles(mount), Optional.empty()), mount.path(), start, began);
            }
        }
    }

    /** Returns an amended version of the current reading, without using it yet. */
    Reading amended(Amendment amendment) {
        Mount mount = files();
        try (var _ = run.limits().toRead(mount.path())) {
            CapturedTree tree = read(mount, () -> checkFiles(mount), Optional.of(amendment));
            Reading first = reading();
            CapturedTree merged = first.tree()
                    .withTreeOf(tree, path -> amendment instanceof Amendment.Paused && wasListed(tree, path));
            return new Reading(merged, first.path(), first.start(), first.began());
        }
    }

    /**
     * Whether a pause has listed the directory of a path. A journal that is created again and again can seem unreadable before, because it
     * keeps its inode number.
     */
    private boolean wasListed(CapturedTree paused, String path) {
        writer().snapshot().flush();
        PreviousCapture stored = writer().asPrevious(paused);
        return stored.tree()
                .find(path.substring(0, path.lastIndexOf('/') + 1))
                .filter(directory -> !directory.attributes().changed().isBefore(stored.settledBefore()))
                .isPresent();
    }

    /** The databases of the current reading. The journal of a busy SQLite database comes and goes, so its pattern is enough. */
    List<DatabaseFile> databaseFiles() {
        CapturedTree tree = reading().tree();
        Stream<DatabaseFile> journals = tree.changedDatabases().stream()
                .filter(file -> file.kind() == DatabaseKind.SQLITE)
                .flatMap(file -> Stream.of("-wal", "-journal").map(file.prefix()::concat))
                .filter(path -> excluded.covers(TreePath.of(path)))
                .map(path -> new DatabaseFile(DatabaseKind.SQLITE, path, true));
        return Stream.concat(tree.databaseFiles().stream(), journals).toList();
    }

    /** Whether the current reading has a path. */
    boolean has(String path) {
        writer().snapshot().flush();
        return writer().asPrevious(reading().tree()).tree().find(path).isPresent();
    }

    /** The files that were read, as a pause stages them. */
    Pause.Directory forPause() {
        CapturedTree tree = reading().tree();
        return new Pause.Directory(openFiles(), writer().asPrevious(tree).settledBefore(), tree.youngBytes());
    }

    /** Whether the volume in use has a file that was written lately. If that cannot be seen, it counts as changing. */
    boolean isChanging() {
        if (!hasSnapshot()) {
            return reading().tree().youngBytes() > 0
                    || !reading().tree().changed().isEmpty();
        }
        return canSeeChanges()
                ? hasChangedSince(start().time(), false)
                : !start().users().isEmpty();
    }

    /** False only if nothing in the volume has changed since shortly before a time. */
    boolean isWrittenSince(Instant time) {
        try {
            return (!hasSnapshot() && isChanging()) || !canSeeChanges() || hasChangedSince(time, true);
        } finally {
            releaseFiles();
        }
    }

    private boolean canSeeChanges() {
        return !planned.source().isBlock() && start().users().stream().anyMatch(Pods::isRunning);
    }

    /** @param isStrict whether deletions count too, and the clock of a storage server is not trusted */
    private boolean hasChangedSince(Instant time, boolean isStrict) {
        Instant began = run.clock().instant();
        try {
            RemoteDirectory directory = openFiles();
            Duration age = Duration.between(time, run.clock().instant());
            return (isStrict && !directory.isLocal())
                    || directory.hasChangedSince(
                            directory
                                    .checkedAt()
                                    .minus(age)
                                    .minus(run.transfer().settleTime()),
                            isStrict);
        } catch (Problem unknown) {
            run.stalled()
                    .failed(
                            planned.volume().tree(),
                            Duration.between(began, run.clock().instant()));
            return true;
        }
    }

    private RemoteDirectory openFiles() {
        Transfer transfer = run.stalled().has(planned.volume().tree())
                ? run.transfer().withStallTimeout(StalledStorage.RESPONSE_TIMEOUT)
                : run.transfer();
        VolumePath path = files().path();
        return RemoteDirectory.open(
                path.location(planned.source(), excluded).directory(path.host().root()), transfer);
    }

    private Mount files() {
        if (files == null) {
            files = mounts.open(mounts.users(planned.users()));
        }
        return files;
    }

    private void releaseFiles() {
        Mount mount = files;
        files = null;
        if (mount != null) {
            mount.close();
        }
    }

    private VolumeWriter writer() {
        if (writer == null) {
            writer = run.writers().write(run.origin(), previous);
        }
        return writer;
    }

    private void checkFiles(Mount mount) {
        requireClaim();
        mount.check().run();
        if (mount.path().isBlock()) {
            VolumePlanner.requireUnusedIfBlock(planned.source(), mounts.users());
        }
    }

    /** The Pods that use the PVC now. */
    List<ObjectNode> users() {
        return mounts.users();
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
    private CapturedTree read(Mount mount, Runnable check, Optional<Amendment> amendment) {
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
        Mover mover = mount.path().host().mover();
        VolumeLocation location = mount.path().location(planned.source(), excluded);
        Transfer transfer = run.transferOf(planned.name());
        VolumeWriter into = writer();
        Optional<CapturedTree> earlier = Optional.ofNullable(reading).map(Reading::tree);
        CapturedTree tree = Watched.by(tolerant).get(() -> {
            try {
                return earlier.map(first -> into.captureAgain(mover, location, transfer, first, amendment))
                        .orElseGet(() -> into.capture(mover, location, transfer));
            } catch (Problem problem) {
                if (!Interruption.caused(problem)) {
                    tolerant.run();
                }
                throw problem;
            }
        });
        check.run();
        return tree;
    }

    /**
     * Stores the current reading.
     *
     * @param pause how long its Pod was frozen
     */
    Result store(Verdict verdict, Duration pause, Membership membership) {
        CapturedTree tree = reading().tree();
        VolumePath path = reading().path();
        Start start = reading().start();
        warnAboutFiles(tree, path);
        Optional<LocalizedMessage> missing =
                VolumeRemarks.missing(tree, path.host().node());
        // Only the record has these, for the plans of restores.
        List<Remark> notes = Stream.concat(missing.stream(), VolumeRemarks.excluded(excluded).stream())
                .map(Remark::of)
                .toList();
        List<Remark> others = warnings().stream().map(Remark::of).toList();

        writer().root().entry(tree.node());
        Stored stored = writer().finish(new VolumeRecord(
                new VolumeSummary(
                        planned.name(),
                        start.method(),
                        verdict.consistency(),
                        start.withHooks(),
                        start.time(),
                        run.clock().instant(),
                        tree.files(),
                        tree.bytes(),
                        pause,
                        verdict.database().map(Database::product),
                        verdict.isUnprotected(),
                        membership),
                Optional.of(planned.claim()),
                Optional.of(planned.volume()),
                path.host().node(),
                start.users().stream()
                        .min(Comparator.comparing(pod -> !Pods.mayWrite(pod, VolumeApi.name(claim))))
                        .map(KubeObject::of)
                        .map(PodConstraints::of),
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
                        VolumeBackupWarning.NOW_EMPTY,
                        before,
                        path.path(),
                        path.host().node())));
        tree.skipped().examples().stream()
                .filter(SOCKET_NAME.asMatchPredicate().negate())
                .findFirst()
                .ifPresent(example -> warnings.add(LocalizedMessage.of(
                        VolumeBackupWarning.ENTRIES_SKIPPED, tree.skipped().count(), example)));
        if (planned.source().nodePath().isPresent() && !path.isMountPoint()) {
            path.wholeSystemDirectory()
                    .ifPresent(directory ->
                            warnings.add(LocalizedMessage.of(VolumeBackupWarning.NOT_RESTORABLE_IN_PLACE, directory)));
        }
    }

    /** Deletes the temporary objects. Data that was not stored is reused by the next backup. */
    @Override
    public void close() {
        try {
            Optional.ofNullable(writer).ifPresent(VolumeWriter::close);
        } finally {
            releaseFiles();
            dropSnapshot();
        }
    }
}
