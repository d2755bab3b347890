package dev.jangada.cli.restore;

import dev.jangada.backup.create.CreateProgress;
import dev.jangada.cli.backup.CreateProgressLine;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.volumes.backup.VolumeRunView;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.move.Move;
import dev.jangada.operations.move.MoveListener;
import dev.jangada.operations.move.MovePlan;
import dev.jangada.operations.move.progress.MovePhase;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.restore.RestoreListener;
import dev.jangada.restore.RestoreReport;
import dev.jangada.volumes.backup.VolumeListener;
import dev.jangada.volumes.restore.LaterWrites;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Shows the steps and the state of a move, and its plans as text or JSON. */
final class MoveView implements MoveListener {

    private final Terminal terminal;
    private final Move move;
    private final RestoreOutput.Options options;
    private final List<String> kept;
    private final MoveJson json = new MoveJson();
    private Progress progress;
    private boolean hasBegun;

    /** @param kept the options that the move does not remember, and that its next command needs too */
    MoveView(Terminal terminal, Move move, RestoreOutput.Options options, List<String> kept) {
        this.kept = kept;
        this.terminal = terminal;
        this.move = move;
        this.options = options;
        this.progress = Progress.none(terminal);
    }

    /** @throws Problem if the plan has obstacles */
    void plan(MovePlan plan, boolean switches, Stream<String> typed) {
        json.addPlan(plan);
        if (!options.isJson()) {
            new MovePlanText(terminal, move, options.showsAll()).print(plan, switches);
        }
        if (!plan.obstacles().isEmpty() && plan.canInsist()) {
            Stream<String> more = switches ? Stream.of("--switch", "--force") : Stream.of("--force");
            throw new Problem(
                    ExitCode.REFUSED,
                    RestoreCommandMessage.MOVE_HELD_BACK,
                    plan.obstacles().size(),
                    command(Stream.concat(typed, more).toArray(String[]::new)));
        }
        if (!plan.obstacles().isEmpty()) {
            throw new Problem(
                    ExitCode.REFUSED,
                    RestoreCommandMessage.MOVE_REFUSED,
                    plan.obstacles().size());
        }
    }

    void planBack(List<LaterWrites> writes, Move.Return way) {
        json.addWrites(writes);
        if (!options.isJson()) {
            new MovePlanText(terminal, move, options.showsAll()).printBack(writes, way);
        }
    }

    /** Prints the result of a switch or of going back, and returns whether the workloads are ready. */
    boolean result(ReadinessResult readiness) {
        json.addReadiness(readiness);
        if (!options.isJson()) {
            ConsequenceText.lines(terminal, readiness, options.showsAll()).forEach(terminal::paragraph);
            readiness.unpulled(move.importCommand()).map(terminal::text).ifPresent(terminal::paragraph);
        }
        state();
        return readiness.isReady();
    }

    /** Says where the application runs, and what can follow. */
    void state() {
        if (!options.isJson()) {
            stateLines().forEach(line -> terminal.paragraph(terminal.text(line)));
        }
    }

    /** Whether a step has begun, so that a failure may have left something behind. */
    boolean hasBegun() {
        return hasBegun;
    }

    /** The {@link #state}, on standard error. */
    void afterFailure() {
        stateLines()
                .forEach(line -> terminal.note(line.message(), line.arguments().toArray()));
    }

    private List<LocalizedMessage> stateLines() {
        var goOn = LocalizedMessage.of(RestoreCommandMessage.MOVE_NEXT_CONTINUE, command("--switch"));
        var back = LocalizedMessage.of(RestoreCommandMessage.MOVE_NEXT_BACK, move.command("--back"));
        return switch (move.phase().orElse(MovePhase.RETURNED)) {
            case COPYING ->
                List.of(
                        is(RestoreCommandMessage.MOVE_IS_COPYING),
                        LocalizedMessage.of(RestoreCommandMessage.MOVE_NEXT_CONTINUE, command()));
            case PREPARED ->
                List.of(
                        is(RestoreCommandMessage.MOVE_IS_PREPARED),
                        LocalizedMessage.of(RestoreCommandMessage.MOVE_NEXT_SWITCH, command("--switch")));
            case SWITCHING -> List.of(is(RestoreCommandMessage.MOVE_IS_SWITCHING), goOn, back);
            case STARTING -> List.of(is(RestoreCommandMessage.MOVE_IS_STARTING), goOn, back);
            case MOVED -> List.of(is(RestoreCommandMessage.MOVE_IS_MOVED), back);
            case RETURNING -> List.of(is(RestoreCommandMessage.MOVE_IS_RETURNING), back);
            case RETURNED -> List.of(is(RestoreCommandMessage.MOVE_IS_RETURNED));
        };
    }

    private String command(String... more) {
        return move.command(Stream.concat(Stream.of(more), kept.stream()).toArray(String[]::new));
    }

    private LocalizedMessage is(RestoreCommandMessage state) {
        return LocalizedMessage.of(
                state,
                move.sourceName(),
                move.targetName(),
                MovePlanText.isOneCluster(move),
                move.downtime().orElse(Duration.ZERO));
    }

    /** Prints the JSON document, even after a failure. */
    void finish() throws IOException {
        if (options.isJson()) {
            JsonOutput.print(terminal, json.of(move));
        }
    }

    @Override
    public <T> T step(LocalizedMessage title, Supplier<T> work) {
        hasBegun = true;
        String text = terminal.text(title);
        if (terminal.errIsTerminal()) {
            // The progress needs a line of its own.
            terminal.progress(text);
        } else {
            terminal.stepBegins(text);
        }
        try (Progress line = Progress.start(terminal)) {
            progress = line;
            T result = work.get();
            if (!terminal.errIsTerminal()) {
                terminal.stepEnds(text, line.elapsed());
            }
            return result;
        }
    }

    @Override
    public CreateBackup.Listener backup() {
        return new CreateBackup.Listener() {
            @Override
            public CreateProgress backupStarts() {
                return new CreateProgressLine(terminal, progress);
            }

            @Override
            public VolumeListener volumesStart() {
                return new VolumeRunView(terminal, progress);
            }
        };
    }

    @Override
    public RestoreListener restore() {
        return new RestoreProgressLine(terminal, progress);
    }

    @Override
    public void failed(List<RestoreReport.Failure> failures) {
        progress.close();
        json.addFailures(failures);
        if (!options.isJson()) {
            RestoreText.failures(terminal, failures, options.showsAll()).forEach(terminal::paragraph);
            terminal.flush();
        }
    }
}
