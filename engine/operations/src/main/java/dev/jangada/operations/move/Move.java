package dev.jangada.operations.move;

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
import dev.jangada.operations.restore.SharedRestores;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.data.Application;
import dev.jangada.restore.shared.SharedJournals;
import dev.jangada.restore.shared.SharedMessage;
import dev.jangada.volumes.restore.LaterWrites;
import dev.jangada.volumes.store.VolumeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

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

    /**
     * What the user has decided about going back.
     *
     * @param discards whether the source starts without what the application has written since the switch
     * @param isTargetDown whether the other cluster runs nothing if it cannot be reached. Only data that is saved already goes back then
     * @param isForced whether the user insists
     */
    public record Return(boolean discards, boolean isTargetDown, boolean isForced) {}

    private final MoveState state;
    private Set<ObjectKey> omitted = Set.of();
    private boolean isForced;

    private Move(MoveState state) {
        this.state = state;
    }

    /**
     * Finds the move that a request continues, and keeps other processes from running it. It may have begun on another machine.
     *
     * @param source selects the namespaces of the request
     * @param clusters finds another cluster by its name
     * @throws Problem if the request is not valid, or contradicts an unfinished move, or if another machine is running the move
     */
    public static Move open(Cluster source, MoveRequest asked, Function<String, Cluster> clusters) {
        var _ = source.backups().requireClusterName();
        if (asked.namespaces().isEmpty()
                || asked.namespaces().stream()
                        .anyMatch(name -> !Glob.of(name).isLiteral() || Sanitizer.SYSTEM_NAMESPACES.contains(name))) {
            throw new Problem(ExitCode.USAGE, MoveMessage.MOVE_WHICH_NAMESPACES);
        }
        fetch(source, asked.namespaces());
        JournalFolders moves = Moves.folders(source);
        Optional<MoveJournal> earlier =
                MoveJournal.newest(moves, asked.namespaces()).filter(journal -> isContinued(journal, asked, source));
        MoveRequest request =
                earlier.map(journal -> asked.continuing(journal.request())).orElse(asked);
        request.requireValid();
        var state = new MoveState(
                moves, new Sides(request, source, request.target().map(clusters).orElse(source), Optional.empty()));
        earlier.ifPresent(journal -> state.lock(journal.folder()));
        return new Move(state);
    }

    /** A failure here would hide mistakes in the request. Before a move changes anything, it checks again that it is up to date. */
    private static void fetch(Cluster source, List<String> namespaces) {
        try (LiveSource live = source.sources().openLive(SourceName.Live.CURRENT)) {
            SharedJournals shared = Moves.shared(source, live, source::repositoryKey);
            namespaces.forEach(
                    namespace -> shared.takeOver(namespace, _ -> true, new SharedRestores(source)::reportWait));
        } catch (Problem problem) {
            if (Interruption.caused(problem) || problem.is(SharedMessage.JOURNAL_BUSY)) {
                throw problem;
            }
            source.notices().announce(problem);
        }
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

    private Sides sides() {
        return state.sides();
    }

    /** The request, with what the user has not repeated. */
    public MoveRequest request() {
        return sides().request();
    }

    public String sourceName() {
        return sides().sourceName();
    }

    /** The name of the source if only volumes move. */
    public String targetName() {
        return sides().targetName();
    }

    /** Empty if it has not begun. */
    public Optional<MovePhase> phase() {
        return sides().journal().map(MoveJournal::phase);
    }

    /** When it last entered a phase. */
    public Optional<Instant> time(MovePhase phase) {
        return sides().journal().flatMap(journal -> journal.time(phase));
    }

    /** The time from stopping the source until the target was ready; empty unless the application has moved. */
    public Optional<Duration> downtime() {
        return sides().journal().flatMap(MoveJournal::downtime);
    }

    /** The command line that continues this move, with more options. */
    public String command(String... more) {
        return sides().command(more);
    }

    /** The command line that imports the stored images of the source on the side that runs. */
    public String importCommand() {
        Stream<String> target =
                request().target().filter(_ -> mayTargetRun()).stream().flatMap(name -> Stream.of("--to", name));
        return sides().source()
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
        if (sides().isOneCluster() && phase().equals(Optional.of(MovePhase.RETURNED))) {
            // The undo has ended that move.
            state.leave();
        }
        var _ = state.repository();
        var scratch = new JournalFolders(sides().source().workFolder().resolve("move-plans"));
        JournalFolder folder = scratch.create();
        state.onClose(() -> scratch.remove(folder));
        MovePlan plan = new MovePlanner(sides(), isForced).plan(new RestoreFolder(folder), switches);
        omitted = plan.omitted();
        return plan;
    }

    /**
     * Copies objects and data while the source runs. After the first time, it copies only what has changed.
     *
     * @throws Problem if the copy is not complete
     */
    public void prepare(Timeouts timeouts, MoveListener listener) {
        new GoingForward(new MoveRun(state, timeouts, listener), omitted, isForced).prepare();
    }

    /**
     * Brings the copy up to date, stops the source, copies the last changes, and starts the target.
     *
     * @throws Problem if it fails. Before the target is started, the move then goes back
     */
    public ReadinessResult switchOver(Timeouts timeouts, MoveListener listener) {
        return new GoingForward(new MoveRun(state, timeouts, listener), omitted, isForced).switchOver();
    }

    /**
     * Backs up the clusters once the application is ready in its place, unless that is done.
     *
     * @param isTargetDown whether the other cluster is omitted
     * @return why one of them has no such backup
     */
    public List<Problem> backUpClusters(boolean isTargetDown, MoveListener listener) {
        return sides().journal().isEmpty() ? List.of() : new FinalBackups(state, listener).create(isTargetDown);
    }

    /** Whether a PVC may have got its new volume, which going back then retains. */
    public boolean hasBegunSwap() {
        return state.steps().hasBegunSwap();
    }

    /** Whether going back stops a target that may have taken writes. */
    public boolean mayTargetRun() {
        return sides().journal().filter(MoveJournal::mayTargetRun).isPresent();
    }

    /** Whether going back can still take the newer data along. It cannot once it has begun without, or has written it. */
    public boolean canCarryData() {
        return mayTargetRun()
                && (state.journal().phase() != MovePhase.RETURNING
                        || state.journal().carries());
    }

    /** Whether it does. */
    public boolean carriesData(Return way) {
        return canCarryData()
                && !way.discards()
                && (!way.isTargetDown()
                        || sides().isOneCluster()
                        || state.journal().carried().isPresent());
    }

    /**
     * What the target has written to each of its volumes since the switch.
     *
     * @throws Problem if it cannot be reached
     */
    public List<LaterWrites> laterWrites() {
        try (LiveSource live = sides().openTarget()) {
            List<LaterWrites> seen = new BackupVolumes(sides().target()).writesAfter(state.journal());
            Set<ObjectKey> moved = sides().writtenBackups(live, state.journal()).keySet();
            return sides().application(live).pvcs().stream()
                    .filter(pvc -> !sides().isOneCluster() || moved.contains(pvc.key()))
                    .map(VolumeName::of)
                    .map(name -> seen.stream()
                            .filter(writes -> writes.name().equals(name))
                            .findFirst()
                            .orElse(new LaterWrites(name, Optional.empty())))
                    .toList();
        } catch (Problem problem) {
            if (sides().isOneCluster() || Interruption.caused(problem)) {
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
     * Stops the target, and starts the source. Before a switch, it only ends the move.
     *
     * @throws Problem if the target cannot be stopped, its data not carried, or the source not started
     */
    public ReadinessResult goBack(Return way, Timeouts timeouts, MoveListener listener) {
        return new GoingBack(new MoveRun(state, timeouts, listener), way).run();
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
        if (sides().isOneCluster() || time(MovePhase.STARTING).isEmpty()) {
            return Optional.empty();
        }
        try (LiveSource source = sides().openSource();
                LiveSource target = sides().openTarget()) {
            Optional<KubeObject> inSource = sides().application(source).running();
            Optional<KubeObject> inTarget = sides().application(target).running();
            return (mayTargetRun() ? inSource : inTarget)
                    .map(object -> new Restarted(object.key(), inSource.isEmpty() || inTarget.isEmpty()));
        }
    }

    /** The cluster that a finished move has stopped. */
    public String stoppedSide() {
        return mayTargetRun() ? sourceName() : targetName();
    }

    /** @throws Problem if the {@link #stoppedSide} cannot be stopped */
    public void stopAgain(Timeouts timeouts, MoveListener listener) {
        state.share();
        try (LiveSource source = sides().openSource();
                LiveSource target = sides().openTarget()) {
            Application stopped = sides().application(mayTargetRun() ? source : target);
            new MoveRun(state, timeouts, listener).stop(stopped, stoppedSide());
            stopped.leaveAddressesTo(sides().application(mayTargetRun() ? target : source));
        }
    }

    @Override
    public void close() {
        state.close();
    }
}
