package dev.jangada.repair.webhooks;

import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.proof.ApiServer;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Detector;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.diagnosis.Probe;
import dev.jangada.repair.diagnosis.Remedy;
import java.util.List;
import java.util.stream.Stream;

/** Finds the webhooks and APIServices that block the cluster. A log line about a dead backend is only the reason to look for a proof. */
public final class DeadBackends implements Detector {
    static final String WEBHOOK = "webhook-blocks";
    static final String API_SERVICE = "apiservice-blocks";

    /** Looks for the proofs with the API server of a node. */
    record Trial(String node) implements Probe<List<Blockade>> {
        @Override
        public List<Blockade> read(Observation observation, HostConnections hosts) {
            Kubectl kubectl = ApiServer.of(hosts.get(node).asRoot())::kubectl;
            List<String> fatalErrors = observation.hosts().stream()
                    .flatMap(host -> host.lastError(Component.CONTROLLER_MANAGER).stream())
                    .toList();
            // Webhooks first: one of them may also block the deletion of an APIService.
            return Stream.concat(WebhookTrial.run(kubectl).stream(), ApiServiceTrial.run(kubectl, fatalErrors).stream())
                    .toList();
        }
    }

    @Override
    public List<Cause> detect(Observation observation, Diagnosis earlier) {
        boolean isSuspect = observation.hosts().stream()
                .flatMap(host -> host.facts().staticPods().pods().stream())
                .anyMatch(StaticPod::reportsDeadBackend);
        if (!isSuspect) {
            return List.of();
        }
        List<ObservedHost> usable = observation.hosts(HostRole.CONTROL_PLANE).stream()
                .filter(host -> observation.hasQuorum()
                        && host.isRunning(Component.API_SERVER)
                        && (host.etcd().isEmpty() || host.isEtcdHealthy()))
                .filter(host -> !earlier.explains(host.name(), Component.API_SERVER))
                .toList();
        if (usable.isEmpty()) {
            // Another cause is repaired first, and the diagnosis that follows tries again.
            if (earlier.causes().isEmpty()) {
                observation.notChecked(new Problem(ExitCode.FAILED, WebhookMessage.NO_API_SERVER));
            }
            return List.of();
        }
        String node = usable.getFirst().name();
        return observation.get(new Trial(node)).orElse(List.of()).stream()
                .map(blockade -> cause(observation, node, blockade))
                .toList();
    }

    /** The host of the cause is the node on which it was proven, and through which it is repaired. */
    private static Cause cause(Observation observation, String node, Blockade blockade) {
        Extension extension = blockade.extension();
        boolean isWebhook = extension.isWebhook();
        Cause cause = Cause.of(
                        isWebhook ? WEBHOOK : API_SERVICE,
                        List.of(node),
                        (isWebhook ? WebhookMessage.WEBHOOK_BLOCKS : WebhookMessage.API_SERVICE_BLOCKS)
                                .of(extension.title(), extension.backend(), blockade.isOutage() ? 1 : 0),
                        new Remedy.Repair(
                                SuspendExtensions.CODE,
                                (isWebhook ? WebhookMessage.WEBHOOK_REMEDY : WebhookMessage.API_SERVICE_REMEDY)
                                        .of(extension.object())))
                .withEvidence(List.of(blockade.evidence()));
        if (blockade.isOutage()) {
            cause = cause.stopping(
                    observation.hosts(HostRole.CONTROL_PLANE), Component.CONTROLLER_MANAGER, Component.SCHEDULER);
        }
        return cause;
    }
}
