package dev.jangada.kube.cluster.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;
import java.util.function.Function;

/** The rules for Pods that do nothing, so that the kubelet mounts PVCs for a backup, a drill or a restore. */
public final class HelperPods {

    /** The kubelet pulls images only after it has mounted the volumes, so a Pod without its image serves as well. */
    private static final Set<String> WAITING_AFTER_MOUNT = Set.of("ErrImagePull", "ImagePullBackOff");

    private HelperPods() {}

    /**
     * Creates the Pod of a manifest. If a LimitRange refuses its resources, it gets the defaults of the LimitRange.
     *
     * @param request throws an exception with the message of the API server
     */
    public static <T> T create(ObjectNode manifest, Function<ObjectNode, T> request) {
        try {
            return request.apply(manifest);
        } catch (RuntimeException refusal) {
            // Source: the LimitRanger admission plugin.
            if (!String.valueOf(refusal.getMessage()).matches("(?s).* (usage|request ratio) per (Container|Pod) .*")) {
                throw refusal;
            }
            manifest.withObject("/spec/containers/0").remove("resources");
            return request.apply(manifest);
        }
    }

    /** Whether its volumes are mounted, and stay so. */
    public static boolean hasMounted(JsonNode pod) {
        return !pod.path("metadata").has("deletionTimestamp")
                && (pod.at("/status/phase").asText().equals("Running")
                        || WAITING_AFTER_MOUNT.contains(pod.at("/status/containerStatuses/0/state/waiting/reason")
                                .asText()));
    }
}
