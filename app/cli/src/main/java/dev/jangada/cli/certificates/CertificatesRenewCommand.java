package dev.jangada.cli.certificates;

import dev.jangada.cli.access.ClusterNameOption;
import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.recover.RepairRun;
import dev.jangada.operations.recover.Recover;
import dev.jangada.operations.recover.certificates.Certificates;
import dev.jangada.problem.ExitCode;
import dev.jangada.repair.certificates.RenewalRequest;
import dev.jangada.repair.procedure.RepairPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada certificates renew}: shows the plan of a renewal, asks, and runs it. */
@Command(name = "renew")
final class CertificatesRenewCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Option(names = "--host", paramLabel = "NAME", descriptionKey = "certificates.renew.host")
    private List<String> hosts = new ArrayList<>();

    @Option(names = "--ca", descriptionKey = "certificates.renew.ca")
    private boolean extendsAuthorities;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Mixin
    private HostAccessOptions access = new HostAccessOptions();

    @Mixin
    private RepositoryAccessOptions repository = new RepositoryAccessOptions();

    @Mixin
    private ClusterNameOption cluster = new ClusterNameOption();

    CertificatesRenewCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        try (var recover = new Recover(access.applyTo(cluster.applyTo(repository.cluster(jangada))))) {
            RepairPlan plan = Certificates.planRenewal(recover, new RenewalRequest(false, extendsAuthorities, hosts));
            if (plan.steps().isEmpty() && plan.obstacles().isEmpty()) {
                jangada.terminal().say(CertificatesMessage.NOTHING_TO_RENEW);
                plan.warnings()
                        .forEach(warning -> jangada.terminal()
                                .paragraph("* " + jangada.terminal().text(warning)));
                return (plan.warnings().isEmpty() ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
            }
            return dryRun.isOn()
                    ? RepairRun.show(jangada.terminal(), plan)
                    : RepairRun.maintain(jangada, recover, access, plan);
        }
    }
}
