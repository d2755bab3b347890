package dev.jangada.restore.data;

import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Looks for Pods that want a PVC while it is written. The volumes of a namespace share one list, which can take megabytes. Thread-safe. */
final class WantedPvcs {

    static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final ObjectSource cluster;
    private final Map<String, Listed> byNamespace = new HashMap<>();

    private record Listed(long nanoTime, Set<String> pvcs) {}

    WantedPvcs(ObjectSource cluster) {
        this.cluster = cluster;
    }

    /** Whether a Pod has wanted one of some PVCs of a namespace, as of the last interval. */
    synchronized boolean hasAny(List<ObjectKey> pvcs) {
        String namespace = pvcs.getFirst().namespace();
        Listed listed = byNamespace.get(namespace);
        if (listed == null || System.nanoTime() - listed.nanoTime >= CHECK_INTERVAL.toNanos()) {
            Set<String> names = TargetObjects.list(cluster, PodTemplates.POD, namespace, VolumeUsers::isUser).stream()
                    .flatMap(pod -> PodTemplates.namedPvcs(pod.tree()).stream())
                    .collect(Collectors.toSet());
            listed = new Listed(System.nanoTime(), names);
            byNamespace.put(namespace, listed);
        }
        return pvcs.stream().map(ObjectKey::name).anyMatch(listed.pvcs::contains);
    }
}
