package dev.jangada.recovery.step;

import dev.jangada.hosts.procedure.Step;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.MemberConnection;
import dev.jangada.recovery.plan.PlannedMember;
import dev.jangada.recovery.proof.Leases;
import dev.jangada.recovery.service.StartupWatch;
import java.util.List;
import java.util.Optional;

/** Waits until controllers and nodes renew their leases: only that shows that the control plane works, because everything else is stored. */
record AwaitLeases(StepContext context) implements Step {

    @Override
    public void run() {
        PlannedMember first = context.plan().members().getFirst();
        long start = context.data(first.host()).start().revision();
        List<List<StartupWatch>> apiServers = context.controlPlaneNodes().stream()
                .map(host -> StartupWatch.ofStaticPod(context.scripts(host), "kube-apiserver"))
                .toList();
        try (MemberConnection member = context.connect(first)) {
            context.evidence()
                    .add(new Leases(member)
                            .awaitRenewed(
                                    start,
                                    context.plan().gone(),
                                    context.controlPlaneNodes().stream()
                                            .map(host -> context.scripts(host).root())
                                            .toList(),
                                    context.waiting().unless(() -> failureOfAll(apiServers))));
        }
    }

    /** One API server is enough for the leases; the checks report the others. */
    private static Optional<Problem> failureOfAll(List<List<StartupWatch>> apiServers) {
        List<Optional<Problem>> failures =
                apiServers.stream().map(StartupWatch::firstFailure).toList();
        return failures.isEmpty() || failures.contains(Optional.<Problem>empty())
                ? Optional.empty()
                : failures.getFirst();
    }
}
