package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import java.util.Optional;

/** Recognizes the workloads of operators that set no owner references. */
public final class Operators {

    private static final GroupKind ZALANDO_CLUSTER = new GroupKind("acid.zalan.do", "postgresql");

    private Operators() {}

    /**
     * The custom resource whose operator sets the replicas of a workload, although it is not its owner. Zalando's operator for PostgreSQL
     * does that at each sync, and marks its StatefulSets with labels only.
     */
    public static Optional<ObjectKey> managerOf(ObjectSource cluster, KubeObject workload) {
        JsonNode labels = workload.tree().at("/metadata/labels");
        String name = labels.path("cluster-name").asText();
        return cluster.kinds()
                .find(ZALANDO_CLUSTER)
                .filter(_ ->
                        !name.isEmpty() && labels.path("application").asText().equals("spilo"))
                .flatMap(kind -> cluster.get(kind, workload.namespace(), name))
                .map(KubeObject::key);
    }
}
