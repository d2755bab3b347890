package dev.jangada.restore.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.sanitize.RunningRevisions;
import dev.jangada.kube.model.sanitize.RunningRevisions.Revision;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the ReplicaSets, ControllerRevisions and Pods of a revision as the workload's controller does, but without an owner: the controller
 * adopts what its selector matches.
 *
 * @param workload the workload as it will be created, with the revision's template
 */
record RevisionObjects(ObjectNode workload, Revision revision) {

    /** Source: AddOrUpdateDaemonPodTolerations in {@code pkg/controller/daemon/util}. */
    private static final List<String> DAEMON_TOLERATIONS = List.of(
            "not-ready:NoExecute",
            "unreachable:NoExecute",
            "disk-pressure:NoSchedule",
            "memory-pressure:NoSchedule",
            "pid-pressure:NoSchedule",
            "unschedulable:NoSchedule");

    /**
     * The ReplicaSet of a Deployment.
     *
     * @param total the size of all ReplicaSets together, by which the controller scales them in proportion
     */
    ObjectNode replicaSet(int replicas, int total) {
        ObjectNode template = template();
        template.withObject("/metadata/labels").put(RunningRevisions.TEMPLATE_HASH, revision.hash());
        ObjectNode set = object("apps/v1", "ReplicaSet", revision.name(), template);
        set.withObject("/metadata/annotations")
                .put(RunningRevisions.REVISION_NUMBER, Long.toString(revision.number()))
                .put(
                        "deployment.kubernetes.io/desired-replicas",
                        workload.at("/spec/replicas").asText("1"))
                .put("deployment.kubernetes.io/max-replicas", Integer.toString(total));
        ObjectNode spec = set.putObject("spec")
                .put("replicas", replicas)
                .put("minReadySeconds", workload.at("/spec/minReadySeconds").asInt());
        spec.set("selector", workload.at("/spec/selector").deepCopy());
        spec.withObject("/selector/matchLabels").put(RunningRevisions.TEMPLATE_HASH, revision.hash());
        spec.set("template", template);
        return set;
    }

    /** The ControllerRevision of a StatefulSet or DaemonSet. */
    ObjectNode controllerRevision() {
        ObjectNode object = object("apps/v1", "ControllerRevision", revision.name(), template());
        String hash = revision.name().substring(revision.name().lastIndexOf('-') + 1);
        boolean ofDaemonSet = workload.path("kind").asText().equals("DaemonSet");
        object.withObject("/metadata/labels")
                .put(ofDaemonSet ? RunningRevisions.REVISION_HASH : "controller.kubernetes.io/hash", hash);
        object.withObject("/data/spec").set("template", template().put("$patch", "replace"));
        return object.put("revision", revision.number());
    }

    /** A Pod of a StatefulSet. Source: newStatefulSetPod in {@code pkg/controller/statefulset}. */
    ObjectNode statefulPod(String name) {
        ObjectNode pod = pod(name);
        pod.withObject("/metadata/labels")
                .put("statefulset.kubernetes.io/pod-name", name)
                .put("apps.kubernetes.io/pod-index", Integer.toString(RunningRevisions.ordinal(name)));
        ObjectNode spec = pod.withObjectProperty("spec")
                .put("hostname", name)
                .put("subdomain", workload.at("/spec/serviceName").asText(""));
        for (JsonNode claim : workload.at("/spec/volumeClaimTemplates")) {
            String volume = claim.at("/metadata/name").asText();
            spec.withArrayProperty("volumes")
                    .removeIf(other -> other.path("name").asText().equals(volume))
                    .addObject()
                    .put("name", volume)
                    .putObject("persistentVolumeClaim")
                    .put("claimName", volume + "-" + name);
        }
        return pod;
    }

    /** A Pod of a DaemonSet. Source: ReplaceDaemonSetPodNodeNameNodeAffinity in {@code pkg/controller/daemon/util}. */
    ObjectNode daemonPod(String name, String node) {
        ObjectNode pod = pod(name);
        ObjectNode spec = pod.withObjectProperty("spec");
        spec.withObject("/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution")
                .putArray("nodeSelectorTerms")
                .addObject()
                .putArray("matchFields")
                .addObject()
                .put("key", "metadata.name")
                .put("operator", "In")
                .putArray("values")
                .add(node);
        var tolerated = new ArrayList<>(DAEMON_TOLERATIONS);
        if (spec.path("hostNetwork").asBoolean()) {
            tolerated.add("network-unavailable:NoSchedule");
        }
        for (String taint : tolerated) {
            int colon = taint.indexOf(':');
            spec.withArrayProperty("tolerations")
                    .addObject()
                    .put("key", "node.kubernetes.io/" + taint.substring(0, colon))
                    .put("operator", "Exists")
                    .put("effect", taint.substring(colon + 1));
        }
        return pod;
    }

    private ObjectNode pod(String name) {
        ObjectNode template = template();
        ObjectNode pod = object("v1", "Pod", name, template);
        ObjectNode metadata = pod.withObjectProperty("metadata");
        metadata.put("generateName", workload.at("/metadata/name").asText() + "-");
        metadata.setAll(template.withObjectProperty("metadata").retain("annotations", "finalizers"));
        metadata.withObjectProperty("labels").put(RunningRevisions.REVISION_HASH, revision.hash());
        return pod.set("spec", template.path("spec"));
    }

    private ObjectNode template() {
        return workload.withObject("/spec/template").deepCopy();
    }

    private ObjectNode object(String apiVersion, String kind, String name, ObjectNode template) {
        ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata")
                .put("namespace", workload.at("/metadata/namespace").asText())
                .put("name", name)
                .set("labels", template.withObject("/metadata/labels").deepCopy());
        return object;
    }
}
