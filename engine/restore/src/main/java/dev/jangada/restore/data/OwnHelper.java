package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.storage.HelperPods;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.target.RestoreTarget;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The helper Pod that one run creates for an existing PVC. */
final class OwnHelper {

    private final DataRun run;
    private final ObjectKey pvc;
    private Optional<ObjectKey> key = Optional.empty();

    OwnHelper(DataRun run, ObjectKey pvc) {
        this.run = run;
        this.pvc = pvc;
    }

    ObjectKey start(KubeObject livePvc, Placement placement) {
        key = Optional.of(run.startHelper(List.of(livePvc), placement, ""));
        return key.get();
    }

    boolean isStarted() {
        return key.isPresent();
    }

    /** Waits until the Pod runs; empty if it will not, or the time is over. */
    Optional<KubeObject> awaitRunning(Duration timeout) {
        Backoff.Pauses pauses = RestoreTarget.POLLING.withLimit(timeout).start();
        while (find().filter(pod -> !HelperPods.hasMounted(pod.tree()) && mayStart(pod))
                        .isPresent()
                && !pauses.isOver()) {
            pauses.sleep();
        }
        return find().filter(pod -> HelperPods.hasMounted(pod.tree()));
    }

    /**
     * The Pod, if it is scheduled and can be used for a write.
     *
     * @param node where it must be; empty for any
     */
    Optional<ObjectKey> usableOn(String node) {
        return find().filter(pod -> mayStart(pod) && !DataRun.node(pod).isEmpty())
                .filter(pod -> node.isEmpty() || node.equals(DataRun.node(pod)))
                .map(KubeObject::key);
    }

    String node() {
        return find().map(DataRun::node).orElse("");
    }

    private Optional<KubeObject> find() {
        return key.flatMap(run.objects::find);
    }

    /** Its node can be full or cordoned. */
    private static boolean mayStart(KubeObject helper) {
        ObjectNode pod = helper.tree();
        return !PodTemplates.hasEnded(pod)
                && !pod.path("metadata").has("deletionTimestamp")
                && !pod.at("/status/conditions").findValuesAsText("reason").contains("Unschedulable");
    }

    /** Deletes the Pod, through which nothing may be written any more, and does not wait for the kubelet. */
    void drop() {
        find().ifPresent(run.objects::deleteAtOnce);
    }

    /** Deletes the Pod and those that other runs have left, and waits until the volume is unmounted. */
    void remove() {
        key = Optional.empty();
        run.removeHelpers(pvc.namespace(), List.of(pvc.name()));
    }
}
