package dev.jangada.restore.data;

import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.LabelSelector;
import java.util.Set;

/** The helper Pods of a restore that was killed. They would keep its disks attached for days. */
public final class LeftHelpers {

    private LeftHelpers() {}

    /**
     * Deletes them without waiting for the kubelet.
     *
     * @param id the ID of a restore that does not run on any machine
     * @throws Problem if the API server refuses that
     */
    public static void delete(LiveSource cluster, String id, Set<String> namespaces) {
        var objects = new TargetObjects(cluster);
        DataFailure.run(() -> namespaces.forEach(namespace -> TargetObjects.list(
                        cluster,
                        PodTemplates.POD,
                        namespace,
                        LabelSelector.of(DataMarks.RESTORE_LABEL + "=" + id),
                        _ -> true)
                .forEach(objects::requestDeletion)));
    }
}
