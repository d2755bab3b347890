package dev.jangada.volumes.exec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import java.nio.charset.StandardCharsets;

/** Pods with a database container and a PVC. */
public final class TestPods {
    private TestPods() {}

    /** A ready Pod with annotations, as keys and values. */
    public static ObjectNode tree(String name, String... annotations) {
        ObjectNode pod = KubeObject.of("""
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "shop", "name": "%1$s", "uid": "u"},
                 "spec": {"containers": [{"name": "db", "volumeMounts": [{"name": "data", "mountPath": "/data"},
                                                                         {"name": "tmp", "mountPath": "/data/tmp"}]},
                                         {"name": "tools"}],
                          "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data-%1$s"}},
                                      {"name": "tmp", "emptyDir": {}}]},
                 "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
                """.formatted(name).getBytes(StandardCharsets.UTF_8))
                .tree();
        for (int i = 0; i < annotations.length; i += 2) {
            pod.withObject("/metadata/annotations").put(annotations[i], annotations[i + 1]);
        }
        return pod;
    }

    public static KubeObject pod(String... annotations) {
        return KubeObject.of(tree("db-0", annotations));
    }
}
