package dev.jangada.cli.recover;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.status.DiagnosisJson;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.recover.OwnRecovery;
import dev.jangada.operations.recover.Proposal;
import dev.jangada.operations.recover.Recover;
import dev.jangada.operations.recover.RecoverRequest;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada recover plan}: diagnoses the cluster, and shows the repair or recovery that {@code recover run} would do. */
@Command(name = "plan")
final class RecoverPlanCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private PlanOptions options = new PlanOptions();

    @Mixin
    private HostAccessOptions access = new HostAccessOptions();

    @Mixin
    private OutputOption output = new OutputOption();

    RecoverPlanCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Cluster cluster = access.applyTo(options.backups().cluster(jangada));
        try (var recover = new Recover(cluster)) {
            Terminal terminal = jangada.terminal();
            RecoverRequest request = options.request();
            Proposal proposal = recover.preview(
                    request,
                    output.isJson() ? new PlanningProgress(terminal, _ -> {}) : new PlanningProgress(terminal));
            if (output.isJson()) {
                ObjectNode document = proposal.toJson();
                proposal.diagnosis().ifPresent(diagnosis -> DiagnosisJson.addTo(document, diagnosis));
                proposal.recovery().flatMap(recover::data).ifPresent(data -> document.set("data", data.toJson()));
                JsonOutput.print(terminal, document);
            } else {
                new PlanText(terminal).print(proposal, recover);
                if (proposal.isExecutable()) {
                    terminal.hint(RecoverMessage.NEXT_RUN, options.runCommand(jangada, access));
                }
            }
            return (proposal.isRefused() ? ExitCode.REFUSED : ExitCode.DONE).code();
        } catch (Problem problem) {
            if (!OwnRecovery.isNeeded(problem)) {
                throw problem;
            }
            var own = new OwnRecoveryRun(jangada, cluster, options.request());
            return output.isJson() ? own.previewJson() : own.preview(options.runCommand(jangada, access));
        }
    }
}
