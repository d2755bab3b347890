package dev.jangada.recovery.step;

import dev.jangada.hosts.procedure.HostScripts;
import dev.jangada.hosts.procedure.Step;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.MemberConnection;
import dev.jangada.recovery.plan.PlannedMember;
import dev.jangada.recovery.proof.ClusterChecks;
import dev.jangada.recovery.proof.WorkingKubeconfig;
import dev.jangada.recovery.proof.WorkloadChecks;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Checks the cluster as its users see it. The results go to the report. */
record CheckCluster(StepContext context) implements Step {

    @Override
    public void run() {
        PlannedMember first = context.plan().members().getFirst();
        try (MemberConnection etcd = context.connect(first)) {
            OptionalLong start = context.plan().isNewCluster()
                    ? OptionalLong.of(context.data(first).start().revision())
                    : OptionalLong.empty();
            var checks = new ClusterChecks(
                    etcd,
                    start,
                    start.isPresent() ? Optional.of(workloads(start.getAsLong(), first)) : Optional.empty(),
                    Stream.concat(
                                    context.plan().gone().stream(),
                                    context.evidence().renewal().stream()
                                            .flatMap(renewal -> renewal.missing().stream()))
                            .toList(),
                    new WorkingKubeconfig(kubeconfigs(), context.folder().resolve("admin.conf")),
                    context.waiting());
            context.evidence().add(checks.run(context.controlPlaneNodes(), context::scripts));
        }
    }

    private WorkloadChecks workloads(long start, PlannedMember member) {
        return new WorkloadChecks(
                start,
                context.scripts(member.host()).root(),
                HostScripts.directory(context.plan().id()) + "/pods.json");
    }

    private List<KubeconfigContext> kubeconfigs() {
        try {
            return context.kubeconfigs().get();
        } catch (Problem notTrusted) {
            // The report then names a new kubeconfig.
            return List.of();
        }
    }
}
