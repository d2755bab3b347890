package dev.jangada.operations.move;

import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.concurrent.Interruption;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.BackupVolumes;
import dev.jangada.operations.move.progress.MovePhase;
import dev.jangada.operations.move.progress.Moves;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.operations.retention.inuse.SourcesInUse;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.restore.PlanHeader.ClusterIdentity;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreSummary;
import dev.jangada.restore.data.Application;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.restore.readiness.ReadinessCheck;
import dev.jangada.volumes.restore.LaterWrites;
import dev.jangada.volumes.store.VolumeName;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves the workloads and data of some namespaces. The same request continues a move wherever it was interrupted. At most one side runs at
 * any time, and the source keeps its data.
 */
public final class Move implements AutoCloseable {

    /**
     * How long a move waits.
     *
     * @param volumes until the next volume is provisioned and mounted
     * @param pods until all started workloads are ready
     */
    public record Timeouts(Duration volumes, Duration pods) {}

    private final JournalFolders moves;
    private final Deque<Runnable> cleanup = new ArrayDeque<>();
    private Sides sides;
    private @Nullable Repository repository;
    private @Nullable MoveBackup newest;
    private Set<ObjectKey> omitted = Set.of();
    private boolean isForced;

    private Move(JournalFolders moves, Sides sides) {
        this.moves = moves;
        this.sides = sides;
    }

    /**
     * Finds the move that a request continues, and keeps other processes from running it. Contacts no cluster.
     *
     * @param source selects the namespaces of the request
     * @param clusters finds another cluster by its name
     * @throws Problem if the request is not valid, or contradicts an unfinished move
     */
    public static Move open(Cluster source, MoveRequest asked, Function<String, Cluster> clusters) {
        var _ = source.backups().requireClusterName();
        if (asked.namespaces().isEmpty()
                || asked.namespaces().stream()
                        .anyMatch(name -> !Glob.of(name).isLiteral() || Sanitizer.SYSTEM_NAMESPACES.contains(name))) {
            throw new Problem(ExitCode.USAGE, MoveMessage.MOVE_WHICH_NAMESPACES);
        }
        JournalFolders moves = Moves.folders(source);
        Optional<MoveJournal> earlier =
                MoveJournal.newest(moves, asked.namespaces()).filter(journal -> isContinued(journal, asked, source));
        MoveRequest request =
                earlier.map(journal -> asked.continuing(journal.request())).orElse(asked);
        request.requireValid();
        var move = new Move(
                moves, new Sides(request, source, request.target().map(clusters).orElse(source), Optional.empty()));
        earlier.ifPresent(journal -> move.lock(journal.folder()));
        return move;
    }

    /** Until the switch, a move to another cluster can get other mappings. Volumes that move within one have their classes already. */
    private static boolean isContinued(MoveJournal journal, MoveRequest asked, Cluster source) {
        MoveRequest earlier = journal.request();
        MovePhase phase = journal.phase();
        MoveRequest next = asked.continuing(earlier);
        if (phase == MovePhase.RETURNED && earlier.target().isEmpty()) {
            return asked.namespaces().equals(earlier.namespaces())
                    && asked.target().isEmpty()
                    && !asked.hasChanges();
        }
        boolean mayChange = phase.isSourceRunning()
                && earlier.target().isPresent()
                && (phase != MovePhase.RETURNED || asked.target().isPresent());
        if (next.equals(earlier)
                || (mayChange
                        && next.namespaces().equals(earlier.namespaces())
                        && next.target().equals(earlier.target()))) {
            return true;
        }
        if (phase == MovePhase.MOVED || phase == MovePhase.RETURNED) {
            return false;
        }
        var other = new Sides(earlier, source, source, Optional.empty());
        throw new Problem(
                ExitCode.REFUSED,
                MoveMessage.MOVE_UNFINISHED,
                earlier.names(),
                other.command("--switch"),
                other.command("--back"));
    }

    /** The journal is read under the lock, because the process that had it may have gone on. */
    private void lock(JournalFolder folder) {
        FileChannel lock = folder.lock();
        cleanup.push(() -> {
            try {
                lock.close();
            } catch (IOException e) {
                throw JournalFolder.cannotWrite(folder.path(), e);
            }
        });
        sides = sides.with(Optional.of(new MoveJournal(folder)));
    }

    /** The request, with what the user has not repeated. */
    public MoveRequest request() {
        return sides.request();
    }

    public String sourceName() {
        return sides.sourceName();
    }

    /** The name of the source if only volumes move. */
    public String targetName() {
        return sides.targetName();
    }

    /** Empty if it has not begun. */
    public Optional<MovePhase> phase() {
        return sides.journal().map(MoveJournal::phase);
    }

    /** When it last entered a phase. */
    public Optional<Instant> time(MovePhase phase) {
        return sides.journal().flatMap(journal -> journal.time(phase));
    }

    /** The time from stopping the source until the target was ready; empty unless the application has moved. */
    public Optional<Duration> downtime() {
        return phase().filter(MovePhase.MOVED::equals)
                .flatMap(this::time)
                .map(ready -> Duration.between(time(MovePhase.SWITCHING).orElseThrow(), ready));
    }

    /** The command line that continues this move, with more options. */
    public String command(String... more) {
        return sides.command(more);
    }

    /** The command line that imports the stored images of the source on the side that runs. */
    public String importCommand() {
        Stream<String> target =
                request().target().filter(_ -> mayTargetRun()).stream().flatMap(name -> Stream.of("--to", name));
        return sides.source()
                .hints()
                .command(Stream.concat(
                                Stream.of(
                                        "jangada",
                                        "images",
                                        "import",
                                        "-n",
                                        request().names()),
                                target)
                        .toArray(String[]::new));
    }

    /**
     * Says what the move would do, while the source runs. It must precede {@link #prepare} and {@link #switchOver} then.
     *
     * @param isForced whether the user insists
     * @throws Problem if a cluster or the repository cannot be read
     */
    public MovePlan plan(boolean isForced, boolean switches) {
        this.isForced = isForced;
        if (sides.isOneCluster() && phase().equals(Optional.of(MovePhase.RETURNED))) {
            // The undo has ended that move.
            sides = sides.with(Optional.empty());
        }
        var _ = repository();
        var scratch = new JournalFolders(sides.source().workFolder().resolve("move-plans"));
        JournalFolder folder = scratch.create();
        cleanup.push(() -> scratch.remove(folder));
        MovePlan plan = new MovePlanner(sides, isForced).plan(new RestoreFolder(folder), switches);
        omitted = plan.omitted();
        return plan;
    }

    /**
     * Copies objects and data while the source runs. After the first time, it copies only what has changed.
     *
     * @throws Problem if the copy is not complete
     */
    public void prepare(Timeouts timeouts, MoveListener listener) {
        if (sides.journal().isEmpty()) {
            lock(moves.create());
        } else if (journal().hasTargetWritten()) {
            saveTarget(listener);
        }
        try (LiveSource source = sides.openSource();
                LiveSource target = sides.openTarget()) {
            journal().begin(request(), omitted, ClusterIdentity.of(source), ClusterIdentity.of(target));
        }
        enter(MovePhase.COPYING);
        destination(timeouts, listener).copy(() -> backUp(listener), /* isLast= */ false);
        enter(MovePhase.PREPARED);
        // Only now is no earlier copy left to be resumed.
        Optional.ofNullable(newest)
                .ifPresent(copied -> new SourcesInUse(sides.source())
                        .endAllBut(repository(), operation(), use -> use.isOf(copied.backup())));
    }

    /** After going back, the target has the only copy of what it wrote. */
    private void saveTarget(MoveListener listener) {
        try (LiveSource live = sides.openTarget();
                Repository own = sides.target().repository().open()) {
            List<ObjectKey> pvcs =
                    List.copyOf(sides.writtenBackups(live, journal()).keySet());
            MoveBackup saved = listener.step(
                    LocalizedMessage.of(MoveMessage.STEP_SAVE, targetName()),
                    () -> MoveBackup.create(sides.target(), own, pvcs, listener.backup()));
            sides.target()
                    .notices()
                    .announce(new Problem(
                            ExitCode.DONE,
                            MoveMessage.MOVE_WRITES_SAVED,
                            targetName(),
                            saved.source().toString()));
        } catch (Problem failure) {
            if (Interruption.caused(failure)) {
                throw failure;
            }
            if (!isForced) {
                throw new Problem(
                        failure,
                        ExitCode.REFUSED,
                        MoveWarning.MOVE_WRITES_NOT_SAVED,
                        targetName(),
                        failure,
                        command("--force"));
            }
            sides.target().notices().warn(failure);
        }
    }

    /**
     * Brings the copy up to date, stops the source, copies the last changes, and starts the target.
     *
     * @throws Problem if it fails. Before the target is started, the move then goes back
     */
    public ReadinessResult switchOver(Timeouts timeouts, MoveListener listener) {
        if (time(MovePhase.PREPARED).isEmpty()) {
            // The first copy can take hours, whose changes must not be left for the downtime.
            prepare(timeouts, listener);
        }
        if (journal().phase().isSourceRunning()) {
            prepare(timeouts, listener);
        }
        if (journal().phase() == MovePhase.RETURNING) {
            throw new Problem(ExitCode.REFUSED, MoveMessage.MOVE_IS_RETURNING, command("--back"));
        }
        Optional<RestoreSummary> swap = steps().last(Steps.Kind.SWAP).map(RestoreSummary::of);
        if (!mayTargetRun() && swap.filter(RestoreSummary::complete).isPresent()) {
            enter(MovePhase.STARTING);
        }
        if (!mayTargetRun()) {
            if (swap.isPresent()) {
                // A started workload may have written to old and to new volumes, so only the user can choose.
                sides.requireTargetStopped();
            }
            try {
                stopAndCopy(timeouts, listener);
            } catch (Problem failure) {
                if (Interruption.caused(failure)) {
                    throw failure;
                }
                throw afterGoingBack(failure, timeouts, listener);
            }
        }
        ReadinessResult result = listener.step(LocalizedMessage.of(MoveMessage.STEP_START, targetName()), () -> {
            if (sides.isOneCluster()) {
                new MovedTemplates(sides, journal()).forward();
            }
            try (LiveSource source = sides.openSource();
                    LiveSource target = sides.openTarget()) {
                Application stopped = sides.application(source);
                if (!sides.isOneCluster()) {
                    Sides.requireNone(stopped.running(), sourceName());
                    sides.application(target).continueFrom(stopped);
                    stopped.leaveAddressesTo(sides.application(target));
                }
                // A copied Job may have finished in the source since. One of the target's own would block its CronJob.
                var copier = new ObjectCopier(request(), sides.key(), steps().begun(Steps.Kind.OBJECTS));
                Stream<KubeObject> own =
                        sides.application(target).stopped().stream().filter(copier::isMadeByCopy);
                return start(
                        target, Stream.concat(stopped.stopped().stream(), own).toList(), timeouts);
            }
        });
        if (result.isReady()) {
            // Only a copy that is interrupted is ever undone.
            steps().begun(Steps.Kind.OBJECTS).forEach(RestoreFolder::expireSecrets);
            enter(MovePhase.MOVED);
        }
        return result;
    }

    private void stopAndCopy(Timeouts timeouts, MoveListener listener) {
        if (journal().phase() != MovePhase.SWITCHING) {
            enter(MovePhase.SWITCHING);
        }
        try (LiveSource live = sides.openSource()) {
            Application source = sides.application(live);
            stop(source, sourceName(), listener);
            destination(timeouts, listener)
                    .copy(
                            () -> {
                                MoveBackup last = backUp(listener);
                                last.requireUnchanged();
                                Sides.requireNone(source.running(), sourceName());
                                return last;
                            },
                            /* isLast= */ true);
            if (!sides.isOneCluster()) {
                Sides.requireNone(source.running(), sourceName());
                journal()
                        .leave(Stream.concat(source.stopped().stream(), source.pvcs().stream())
                                .filter(object -> !object.kind().equals("Job"))
                                .map(KubeObject::key));
            }
        }
        enter(MovePhase.STARTING);
    }

    private Problem afterGoingBack(Problem failure, Timeouts timeouts, MoveListener listener) {
        try {
            boolean isReady =
                    goBack(/* isTargetDown= */ false, timeouts, listener).isReady();
            return new Problem(
                    failure, ExitCode.FAILED, MoveMessage.MOVE_WENT_BACK, failure, sourceName(), isReady ? 1 : 0);
        } catch (Problem second) {
            return Interruption.caused(second)
                    ? second
                    : new Problem(failure, ExitCode.FAILED, MoveMessage.MOVE_STAYS_STOPPED, failure, second);
        }
    }

    /** Whether a PVC may have got its new volume, which going back then retains. */
    public boolean hasBegunSwap() {
        return steps().last(Steps.Kind.SWAP).isPresent();
    }

    /** Whether going back stops a target that may have taken writes. */
    public boolean mayTargetRun() {
        return sides.journal().filter(MoveJournal::mayTargetRun).isPresent();
    }

    /**
     * What the target has written to each of its volumes since the switch.
     *
     * @throws Problem if it cannot be reached
     */
    public List<LaterWrites> laterWrites() {
        try (LiveSource live = sides.openTarget()) {
            List<LaterWrites> seen = new BackupVolumes(sides.target()).writesAfter(journal());
            Set<ObjectKey> moved = sides.writtenBackups(live, journal()).keySet();
            return sides.application(live).pvcs().stream()
                    .filter(pvc -> !sides.isOneCluster() || moved.contains(pvc.key()))
                    .map(VolumeName::of)
                    .map(name -> seen.stream()
                            .filter(writes -> writes.name().equals(name))
                            .findFirst()
                            .orElse(new LaterWrites(name, Optional.empty())))
                    .toList();
        } catch (Problem problem) {
            if (sides.isOneCluster() || Interruption.caused(problem)) {
                throw problem;
            }
            throw new Problem(
                    problem,
                    ExitCode.FAILED,
                    MoveMessage.MOVE_TARGET_UNKNOWN,
                    problem,
                    targetName(),
                    command("--back", "--target-is-down"));
        }
    }

    /**
     * Stops the target, and starts the source on the data that it had at the switch. Before a switch, it only ends the move.
     *
     * @param isTargetDown whether the user confirms that another cluster runs nothing if it cannot be reached
     * @throws Problem if the target cannot be stopped, or the source not started
     */
    public ReadinessResult goBack(boolean isTargetDown, Timeouts timeouts, MoveListener listener) {
        boolean hasStoppedSource = !journal().phase().isSourceRunning();
        boolean mustStopTarget = sides.isOneCluster() ? hasBegunSwap() && hasStoppedSource : mayTargetRun();
        if (mayTargetRun() && journal().phase() != MovePhase.RETURNING) {
            destination(timeouts, listener).requireSource();
        }
        if (hasStoppedSource) {
            enter(MovePhase.RETURNING);
        }
        if (mustStopTarget && isTargetDown && !sides.isOneCluster()) {
            sides.stopTargetIfItAnswers();
        } else if (mustStopTarget) {
            try (LiveSource source = sides.openSource();
                    LiveSource target = sides.openTarget()) {
                stop(sides.application(target), targetName(), listener);
                if (!sides.isOneCluster()) {
                    sides.application(target).withdrawAddresses();
                    sides.application(source).skipRunsOf(sides.application(target));
                }
            }
        }
        if (!mustStopTarget && !sides.isOneCluster()) {
            stopCopy(hasStoppedSource, listener);
        }
        destination(timeouts, listener).revert();
        ReadinessResult result = new ReadinessResult.NothingToCheck();
        if (hasStoppedSource) {
            result = listener.step(LocalizedMessage.of(MoveMessage.STEP_START, sourceName()), () -> {
                try (LiveSource source = sides.openSource()) {
                    return start(source, sides.application(source).stopped(), timeouts);
                }
            });
        }
        enter(MovePhase.RETURNED);
        return result;
    }

    /** A controller in the target may have started the copy before any switch. Ending such a move needs no target that answers. */
    private void stopCopy(boolean startsSource, MoveListener listener) {
        var copier = new ObjectCopier(request(), sides.key(), steps().begun(Steps.Kind.OBJECTS));
        boolean runs;
        try (LiveSource target = sides.openTarget()) {
            runs = sides.application(target).workloads().stream()
                    .anyMatch(workload -> copier.owns(workload.key()) && VolumeUsers.isActive(workload));
        } catch (Problem down) {
            if (Interruption.caused(down)) {
                throw down;
            }
            return;
        }
        if (runs) {
            try (LiveSource source = sides.openSource();
                    LiveSource target = sides.openTarget()) {
                if (startsSource || sides.application(source).running().isPresent()) {
                    stop(sides.application(target), targetName(), listener);
                }
            }
        }
    }

    /**
     * Something that runs on the side that a finished move has stopped.
     *
     * @param isOnlySide whether nothing runs on the other side, so that stopping it would take the application down
     */
    public record Restarted(ObjectKey object, boolean isOnlySide) {}

    /**
     * Looks at the {@link #stoppedSide}.
     *
     * @throws Problem if a cluster cannot be read
     */
    public Optional<Restarted> restarted() {
        if (sides.isOneCluster() || time(MovePhase.STARTING).isEmpty()) {
            return Optional.empty();
        }
        try (LiveSource source = sides.openSource();
                LiveSource target = sides.openTarget()) {
            Optional<KubeObject> inSource = sides.application(source).running();
            Optional<KubeObject> inTarget = sides.application(target).running();
            return (mayTargetRun() ? inSource : inTarget)
                    .map(object -> new Restarted(object.key(), inSource.isEmpty() || inTarget.isEmpty()));
        }
    }

    /** The cluster that a finished move has stopped. */
    public String stoppedSide() {
        return mayTargetRun() ? sourceName() : targetName();
    }

    /** @throws Problem if the {@link #stoppedSide} cannot be stopped */
    public void stopAgain(MoveListener listener) {
        try (LiveSource source = sides.openSource();
                LiveSource target = sides.openTarget()) {
            Application stopped = sides.application(mayTargetRun() ? source : target);
            stop(stopped, stoppedSide(), listener);
            stopped.leaveAddressesTo(sides.application(mayTargetRun() ? target : source));
        }
    }

    private static void stop(Application application, String cluster, MoveListener listener) {
        Sides.requireNone(
                listener.step(LocalizedMessage.of(MoveMessage.STEP_STOP, cluster), () -> {
                    application.stop();
                    return application.awaitStopped();
                }),
                cluster);
    }

    /** All workloads are checked, because an interrupted run may have started some. */
    private ReadinessResult start(LiveSource cluster, List<KubeObject> workloads, Timeouts timeouts) {
        Application application = sides.application(cluster);
        application.start(workloads.stream().map(KubeObject::key).toList());
        // A workload that the target lacks is not ready; a Job is not checked.
        var check = new ReadinessCheck(Stream.concat(workloads.stream(), application.workloads().stream())
                .map(KubeObject::key)
                .toList());
        return ReadinessResult.await(check, cluster, timeouts.pods(), () -> {});
    }

    private MoveBackup backUp(MoveListener listener) {
        return listener.step(
                LocalizedMessage.of(MoveMessage.STEP_BACK_UP, request().names()), () -> {
                    try (LiveSource live = sides.openSource()) {
                        List<ObjectKey> pvcs = sides.pvcs(live).stream()
                                .map(KubeObject::key)
                                .filter(pvc -> !journal().isOmitted(pvc))
                                .toList();
                        MoveBackup made = MoveBackup.create(sides.source(), repository(), pvcs, listener.backup());
                        keep(made);
                        return made;
                    }
                });
    }

    /** While the source runs, a move may be left at that. Once it is stopped, only the end of the move frees the backup. */
    private void keep(MoveBackup made) {
        newest = made;
        var uses = new SourcesInUse(sides.source());
        var source = new SourcesInUse.Source(made.backup());
        if (journal().phase().isSourceRunning()) {
            uses.keepForNow(repository(), operation(), source);
        } else {
            uses.keep(repository(), operation(), source);
        }
    }

    private SourceUse.Operation operation() {
        return new SourceUse.Operation(SourceUse.Type.MOVE, journal().folder().id());
    }

    private Destination destination(Timeouts timeouts, MoveListener listener) {
        var restores = new StepRestores(
                journal(), sides.source(), sides.target(), this::repository, timeouts.volumes(), listener);
        return sides.isOneCluster() ? new OtherVolumes(sides, restores) : new OtherCluster(sides, restores);
    }

    /** Going back needs none. */
    private Repository repository() {
        if (repository == null) {
            repository = sides.source().repository().open();
            cleanup.push(repository::close);
        }
        return repository;
    }

    private Steps steps() {
        return new Steps(journal().folder());
    }

    private MoveJournal journal() {
        return sides.journal().orElseThrow();
    }

    private void enter(MovePhase phase) {
        journal().enter(phase, sides.source().clock().instant());
        if (phase == MovePhase.MOVED || phase == MovePhase.RETURNED) {
            var uses = new SourcesInUse(sides.source());
            if (repository == null) {
                uses.end(operation());
            } else {
                uses.end(repository, operation());
            }
        }
    }

    @Override
    public void close() {
        cleanup.forEach(Runnable::run);
    }
}
