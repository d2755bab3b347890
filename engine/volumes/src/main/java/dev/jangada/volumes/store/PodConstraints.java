package dev.jangada.volumes.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import java.util.List;

/**
 * The parts of a Pod that decide where its volumes are provisioned and who owns their files.
 *
 * @param pod the name of the Pod
 * @param spec a Pod spec with only these fields; not to be changed
 */
public record PodConstraints(String pod, ObjectNode spec) {

    private static final List<String> SPEC_FIELDS =
            List.of("nodeName", "nodeSelector", "affinity", "tolerations", "schedulerName", "securityContext");

    /** The constraints of a Pod. A container's SELinux options count as the Pod's if it has none. */
    public static PodConstraints of(KubeObject pod) {
        ObjectNode spec = pod.tree().withObjectProperty("spec");
        for (JsonNode container : spec.path("containers")) {
            JsonNode options = container.at("/securityContext/seLinuxOptions");
            if (options.isObject()) {
                spec.withObjectProperty("securityContext").putIfAbsent("seLinuxOptions", options);
            }
        }
        return new PodConstraints(pod.name(), spec.retain(SPEC_FIELDS));
    }
}
