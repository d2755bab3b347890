package dev.jangada.cli.recover;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.hosts.procedure.ProcedureProgress;
import dev.jangada.hosts.procedure.ProcedureProgress.Phase;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.recover.Recover;
import dev.jangada.operations.recover.procedure.Procedures;
import dev.jangada.problem.ExitCode;
import dev.jangada.repair.procedure.RepairPlan;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada recover status}: how far the newest procedure of the cluster has come, whichever workstation runs it. */
@Command(name = "status")
final class RecoverStatusCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private HostAccessOptions access = new HostAccessOptions();

    @Mixin
    private OutputOption output = new OutputOption();

    RecoverStatusCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        ProcedureProgress<ProcedurePlan> recovery =
                Recover.status(access.applyTo(jangada.globals().cluster()));
        Phase phase = recovery.phase();
        String step = recovery.lastStep().orElse("");
        if (output.isJson()) {
            ObjectNode document = Json.object()
                    .put("id", recovery.plan().id())
                    .put(
                            "procedure",
                            recovery.plan() instanceof RepairPlan repair
                                    ? repair.kind().code()
                                    : "recovery")
                    .put("state", phase.state().code())
                    .put("lastStep", step)
                    .put("journal", recovery.journal())
                    .put("runBy", recovery.who());
            recovery.plan().target().cluster().ifPresent(name -> document.put("cluster", name));
            recovery.lastActivity().ifPresent(time -> document.put("lastActivity", time.toString()));
            JsonOutput.print(jangada.terminal(), document);
        } else {
            RecoverMessage sentence = switch (phase) {
                case RUNNING -> RecoverMessage.STATE_RUNNING;
                case ABORTING -> RecoverMessage.STATE_ABORTING;
                case STOPPED -> RecoverMessage.STATE_UNFINISHED;
                case DONE -> RecoverMessage.STATE_DONE;
                case ABORTED -> RecoverMessage.STATE_ABORTED;
            };
            Terminal terminal = jangada.terminal();
            terminal.say(
                    sentence,
                    terminal.text(Procedures.title(recovery.plan())),
                    step,
                    recovery.journal(),
                    recovery.who(),
                    recovery.lastActivity().map(TimeFormat::text).orElse("?"));
        }
        return (phase.isUnfinished() ? ExitCode.INCOMPLETE : ExitCode.DONE).code();
    }
}
