package dev.jangada.cli.restore;

import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.DurationText;
import dev.jangada.cli.common.FailureReport;
import dev.jangada.cli.common.Jangada;
import dev.jangada.concurrent.Interruption;
import dev.jangada.operations.move.Move;
import dev.jangada.operations.move.MoveRequest;
import dev.jangada.operations.move.progress.MovePhase;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code jangada move}: moves an application to another cluster, or its volumes to another StorageClass or node. */
@Command(name = "move")
public final class MoveCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Option(names = "--to", paramLabel = "CLUSTER", descriptionKey = "move.to")
    @Nullable
    private String target;

    @Option(names = "--switch", descriptionKey = "move.switch")
    private boolean switches;

    @Option(names = "--back", descriptionKey = "move.back")
    private boolean goesBack;

    @Option(names = "--discard-changes", descriptionKey = "move.discard-changes")
    private boolean discards;

    @Option(names = "--target-is-down", descriptionKey = "move.target-is-down")
    private boolean isTargetDown;

    @Option(
            names = {"--force", "--allow-partial"},
            descriptionKey = "restore.insist")
    private boolean isForced;

    @Option(
            names = "--wait-for-volumes",
            paramLabel = "TIME",
            converter = DurationText.OrSeconds.class,
            descriptionKey = "restore.wait-for-volumes")
    private Duration waitForVolumes = ApplyOptions.VOLUME_TIMEOUT;

    @Option(
            names = "--wait-for-pods",
            paramLabel = "TIME",
            converter = DurationText.OrSeconds.class,
            descriptionKey = "move.wait-for-pods")
    private Duration waitForPods = Duration.ofMinutes(10);

    @Mixin
    private ChangeOptions changes = new ChangeOptions();

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Mixin
    private RestoreOutput.Options output = new RestoreOutput.Options();

    @Mixin
    private BackupAccessOptions repository = new BackupAccessOptions();

    /** The command of one process. */
    public MoveCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        if (switches && goesBack) {
            throw new Problem(ExitCode.USAGE, RestoreCommandMessage.MOVE_SWITCH_OR_BACK);
        }
        if ((isTargetDown || discards) && !goesBack) {
            throw new Problem(
                    ExitCode.USAGE,
                    CommandMessage.RESTORE_OPTION_NEEDS,
                    discards ? "--discard-changes" : "--target-is-down",
                    "--back");
        }
        var request = new MoveRequest(
                jangada.globals().namespaces(), Optional.ofNullable(target), changes.mappings(), changes.rules());
        try (Move move = Move.open(repository.cluster(jangada), request, jangada.globals()::otherCluster)) {
            var view = new MoveView(
                    jangada.terminal(),
                    move,
                    output,
                    Stream.concat(Stream.of("--force").filter(_ -> isForced), ApplyOptions.longerWait(waitForVolumes))
                            .toList());
            try {
                boolean isDone = goesBack ? goBack(move, view) : goOn(move, view);
                return (isDone ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
            } catch (CancellationException | Problem e) {
                if (!view.hasBegun()) {
                    throw e;
                }
                int code = FailureReport.print(
                        jangada.terminal(), e, jangada.globals().verbose());
                view.afterFailure();
                return code;
            } finally {
                view.finish();
            }
        }
    }

    private boolean goOn(Move move, MoveView view) {
        Optional<MovePhase> phase = move.phase();
        if (phase.filter(found -> !found.isSourceRunning()).isPresent()) {
            if (switches && !dryRun.isOn() && phase.get() != MovePhase.MOVED) {
                return end(move, view, move.switchOver(timeouts(), view));
            }
            if (phase.get() == MovePhase.MOVED) {
                return confirmEnd(move, view, switches);
            }
            view.state();
            return false;
        }
        view.plan(move.plan(isForced, switches), switches, typedRequest());
        if (dryRun.isOn()) {
            jangada.terminal().hint(CommandMessage.DRY_RUN);
            return true;
        }
        Confirmation.require(
                jangada,
                switches ? RestoreCommandMessage.MOVE_ASK_SWITCH : RestoreCommandMessage.MOVE_ASK_COPY,
                move.sourceName());
        if (switches) {
            return end(move, view, move.switchOver(timeouts(), view));
        }
        move.prepare(timeouts(), view);
        view.state();
        return true;
    }

    private boolean goBack(Move move, MoveView view) {
        if (move.phase().filter(phase -> phase != MovePhase.RETURNED).isEmpty()) {
            return confirmEnd(move, view, /* mayStop= */ true);
        }
        var way = new Move.Return(discards, isTargetDown, isForced);
        view.planBack(move.canCarryData() && !isTargetDown ? move.laterWrites() : List.of(), way);
        if (dryRun.isOn()) {
            jangada.terminal().hint(CommandMessage.DRY_RUN);
            return true;
        }
        Confirmation.require(jangada, RestoreCommandMessage.MOVE_ASK_BACK);
        return end(move, view, move.goBack(way, timeouts(), view));
    }

    private boolean end(Move move, MoveView view, ReadinessResult readiness) {
        boolean isBackedUp = backUp(move, view);
        return view.result(readiness) && isBackedUp;
    }

    private boolean backUp(Move move, MoveView view) {
        List<Problem> failures = move.backUpClusters(isTargetDown, view);
        failures.forEach(jangada.terminal()::warn);
        return failures.isEmpty();
    }

    /** GitOps may have started the stopped side again, or a lost cluster may be back. */
    private boolean confirmEnd(Move move, MoveView view, boolean mayStop) {
        Optional<Move.Restarted> restarted;
        try {
            restarted = move.restarted();
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            jangada.terminal().note(MoveEndWarning.MOVE_NOT_CHECKED, problem);
            if (isTargetDown && !dryRun.isOn()) {
                var _ = backUp(move, view);
            }
            return false;
        }
        if (restarted.isPresent()) {
            String object = restarted.get().object().toString();
            if (restarted.get().isOnlySide()) {
                jangada.terminal()
                        .note(
                                MoveEndWarning.MOVE_RUNS_ON_WRONG_SIDE,
                                object,
                                move.stoppedSide(),
                                goesBack ? move.command("--switch") : move.command("--back", "--discard-changes"));
                return false;
            }
            jangada.terminal()
                    .note(
                            MoveEndWarning.MOVE_RUNS_TWICE,
                            object,
                            move.stoppedSide(),
                            move.command(goesBack ? "--back" : "--switch"));
            if (!mayStop || dryRun.isOn()) {
                return false;
            }
            Confirmation.require(jangada, RestoreCommandMessage.MOVE_ASK_STOP, move.stoppedSide());
            move.stopAgain(timeouts(), view);
        }
        boolean isBackedUp = !mayStop || dryRun.isOn() || backUp(move, view);
        view.state();
        return isBackedUp;
    }

    /** The options that a move remembers only once it has begun. */
    private Stream<String> typedRequest() {
        return Stream.concat(
                        Stream.of(spec.findOption("--to")),
                        Objects.requireNonNull(spec.mixins().get("changes")).options().stream())
                .flatMap(option -> option.originalStringValues().stream()
                        .flatMap(value -> Stream.of(option.longestName(), value)));
    }

    private Move.Timeouts timeouts() {
        return new Move.Timeouts(waitForVolumes, waitForPods);
    }
}
