package dev.jangada.cli.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** Random workloads, random drift after the dump, and random restore options, all from one seed. */
final class RandomScenario {
    private static final String NEW_IMAGE = "template: {spec: {containers: [{name: c, image: 'example.org/app:2'}]}}";

    private final LabNamespace namespace;
    private final Random random;
    private final boolean hasAutoscaler;

    RandomScenario(LabNamespace namespace, long seed) {
        this.namespace = namespace;
        // The first values of Random are alike for similar seeds.
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.hasAutoscaler = random.nextInt(3) == 0;
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private ObjectNode statefulSet(String name, int replicas) {
        return LabNamespace.statefulSet(name, replicas, pick("Delete", "Delete", "Retain"), pick("Delete", "Retain"));
    }

    void createWorkloads() {
        namespace.add(LabNamespace.workload("Deployment", "web", "replicas: " + random.nextInt(3)));
        namespace.add(statefulSet("db", 1 + random.nextInt(2)));
        namespace.add(LabNamespace.workload("DaemonSet", "agent", "minReadySeconds: 0"));
        namespace.add(LabNamespace.workload("Job", "migrate", "suspend: " + (random.nextInt(4) == 0)));
        if (hasAutoscaler) {
            namespace.add(
                    LabNamespace.yaml(
                            "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: hpa},"
                                    + " spec: {minReplicas: 1, maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}}}"));
        }
    }

    void drift() {
        if (hasAutoscaler) {
            namespace.delete("HorizontalPodAutoscaler", "hpa");
        }
        change(
                "Deployment",
                "web",
                pick(
                        "delete",
                        "replicas: 0",
                        "replicas: 3",
                        NEW_IMAGE,
                        "paused: true, " + NEW_IMAGE,
                        "template: {metadata: {annotations: {restarted: 'yes'}}}"));
        change(
                "StatefulSet",
                "db",
                pick(
                        "delete",
                        "replicas: 0",
                        "replicas: 3",
                        "replicas: 3",
                        "replicas: 3, " + NEW_IMAGE,
                        "ordinals: {start: 1}",
                        "updateStrategy: {type: OnDelete, rollingUpdate: null}, " + NEW_IMAGE,
                        "updateStrategy: {rollingUpdate: {partition: 1}}, " + NEW_IMAGE));
        change("DaemonSet", "agent", pick("delete", "", NEW_IMAGE, "template: {spec: {nodeSelector: {disk: none}}}"));
        String job = pick("delete", "suspend: true", "suspend: false", "immutable");
        change("Job", "migrate", job.equals("immutable") ? "delete" : job);
        if (job.equals("immutable")) {
            namespace.settle();
            ObjectNode other = LabNamespace.workload("Job", "migrate", "suspend: false");
            other.withObject("/spec/template/spec").put("hostname", "other");
            namespace.add(other);
        }
        if (random.nextBoolean()) {
            namespace.add(statefulSet("cache", 1));
        }
        if (random.nextBoolean()) {
            JsonNode owner =
                    namespace.add(LabNamespace.yaml("{apiVersion: v1, kind: ConfigMap, metadata: {name: owner}}"));
            String owned =
                    "metadata: {name: owned, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: '%s'}]}"
                            .formatted(owner.at("/metadata/uid").asText());
            namespace.add(LabNamespace.yaml("{apiVersion: v1, kind: Secret, " + owned + "}"));
            namespace.add(
                    LabNamespace.yaml(
                            "{apiVersion: v1, kind: PersistentVolumeClaim, " + owned
                                    + ", spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"));
        }
    }

    private void change(String kind, String name, String spec) {
        if (spec.equals("delete")) {
            namespace.delete(kind, name);
        } else {
            namespace.patch(kind, name, "{spec: {" + spec + "}}");
        }
    }

    List<String> options() {
        String options = pick(
                        "--existing skip",
                        "--existing merge --force-conflicts",
                        "--existing replace",
                        "--existing replace",
                        "--existing recreate")
                + pick("", " --prune")
                + pick("", "", "", " --stopped", " --stopped");
        return List.of(options.split(" ", -1));
    }
}
