package dev.jangada.volumes.mount;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.hosts.CommandResult;
import dev.jangada.kube.cluster.storage.HelperPods;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.Collection;

/** A Pod that does nothing, so that the kubelet mounts PVCs on a node. Closing it deletes the Pod. */
public final class HelperPod implements AutoCloseable {
    /** Enough to provision and attach a volume on common storage. */
    public static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    private final VolumeApi api;
    private final HelperPodSpec spec;
    private final TemporaryObjects temporary;
    private ObjectNode pod;

    private HelperPod(TemporaryObjects temporary, HelperPodSpec spec, ObjectNode pod) {
        this.api = temporary.api();
        this.spec = spec;
        this.pod = pod;
        this.temporary = temporary;
    }

    /**
     * Creates the Pod as a temporary object, without waiting for it.
     *
     * @throws Problem if the API server refuses it
     */
    public static HelperPod create(TemporaryObjects temporary, NodeHosts hosts, HelperPodSpec spec) {
        ObjectNode manifest = spec.manifest(hosts, hosts.draining(temporary.api()));
        return new HelperPod(temporary, spec, HelperPods.create(manifest, pod -> temporary.create(VolumeApi.POD, pod)));
    }

    /** The Pod as it was last seen. After {@link #awaitMounted}, it has its node. */
    public ObjectNode pod() {
        return pod;
    }

    /**
     * Waits until the kubelet has mounted the PVCs.
     *
     * @throws Problem with the reason that Kubernetes reports, if the Pod fails, is deleted, or does not start in time; or as {@link #check}
     */
    public void awaitMounted(Duration timeout) {
        Backoff.Pauses pauses =
                TemporaryObjects.POLLING_BACKOFF.withLimit(timeout).start();
        while (true) {
            pod = api.refresh(VolumeApi.POD, pod).orElseThrow(this::ended);
            if (HelperPods.hasMounted(pod)) {
                return;
            }
            if (Pods.isFinished(pod) || pauses.isOver()) {
                throw new Problem(
                        ExitCode.FAILED,
                        MountMessage.HELPER_NOT_STARTED,
                        VolumeApi.fullName(pod),
                        reason(api, spec.claims(), pod));
            }
            // After a drain, the application may return to the node that this Pod avoids.
            requireNoCompetingPod();
            pauses.sleep();
        }
    }

    /** The most specific reason why a Pod has not started: a PVC that is not provisioned also keeps the Pod from being scheduled. */
    public static String reason(VolumeApi api, Collection<? extends JsonNode> claims, JsonNode pod) {
        return claims.stream()
                .flatMap(claim -> api.get(VolumeApi.PVC, VolumeApi.namespace(claim), VolumeApi.name(claim)).stream())
                .filter(claim -> !claim.at("/status/phase").asText().equals("Bound"))
                .flatMap(claim -> api.lastWarning(claim).stream())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .map(CommandResult::printable)
                .orElseGet(() -> Pods.reason(api, pod));
    }

    /**
     * Checks that the PVCs are still mounted, and that this Pod is in nobody's way. Call it every few seconds during the work.
     *
     * @throws Problem if the Pod has ended, or if another Pod needs a PVC that only one node or Pod can use; close this Pod then
     */
    public void check() {
        pod = api.refresh(VolumeApi.POD, pod)
                .filter(now -> !Pods.isFinished(now) && !VolumeApi.isTerminating(now))
                .orElseThrow(this::ended);
        requireNoCompetingPod();
    }

    private void requireNoCompetingPod() {
        for (JsonNode claim : spec.claims()) {
            if (isShared(claim)) {
                continue;
            }
            for (ObjectNode other : Pods.using(api, VolumeApi.namespace(claim), VolumeApi.name(claim))) {
                boolean isElsewhere =
                        !Pods.node(other).isEmpty() && !Pods.node(other).equals(Pods.node(pod));
                if (isElsewhere || hasMode(claim, "ReadWriteOncePod")) {
                    throw new Problem(
                            ExitCode.FAILED,
                            MountMessage.HELPER_YIELDED,
                            VolumeApi.fullName(other),
                            VolumeApi.name(claim));
                }
            }
        }
    }

    /** Whether Pods on several nodes can use a PVC at the same time. */
    public static boolean isShared(JsonNode claim) {
        return hasMode(claim, "ReadWriteMany") || hasMode(claim, "ReadOnlyMany");
    }

    private static boolean hasMode(JsonNode claim, String mode) {
        return claim.at("/spec/accessModes").valueStream().map(JsonNode::asText).anyMatch(mode::equals);
    }

    private Problem ended() {
        return new Problem(ExitCode.FAILED, MountMessage.HELPER_ENDED, VolumeApi.fullName(pod));
    }

    @Override
    public void close() {
        temporary.remove(VolumeApi.POD, pod);
    }
}
