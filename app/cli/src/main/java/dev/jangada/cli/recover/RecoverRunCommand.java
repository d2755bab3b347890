package dev.jangada.cli.recover;

import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.recover.OwnRecovery;
import dev.jangada.operations.recover.Recover;
import dev.jangada.problem.Problem;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada recover run}: shows the plan, asks, and executes it. */
@Command(name = "run")
final class RecoverRunCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private PlanOptions options = new PlanOptions();

    @Mixin
    private HostAccessOptions access = new HostAccessOptions();

    @Option(names = "--rehearsal", descriptionKey = "recover.rehearse")
    private boolean isRehearsal;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    RecoverRunCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        Cluster cluster = access.applyTo(options.backups().cluster(jangada));
        try (var recover = new Recover(cluster)) {
            var run = new RecoverFlow(jangada, recover, access, options.backups());
            if (dryRun.isOn()) {
                return run.preview(options.request());
            }
            return isRehearsal ? run.recoveries().rehearse(options.request()) : run.start(options.request());
        } catch (Problem problem) {
            if (!OwnRecovery.isNeeded(problem) || isRehearsal) {
                throw problem;
            }
            var own = new OwnRecoveryRun(jangada, cluster, options.request());
            return dryRun.isOn() ? own.preview(options.runCommand(jangada, access)) : own.export();
        }
    }
}
