package dev.jangada.operations.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.HostDirectory;
import dev.jangada.filetree.Transfer;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.Cluster;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.mount.VolumePath;
import dev.jangada.volumes.mount.VolumeSource;
import dev.jangada.volumes.store.VolumeName;
import java.util.Optional;
import java.util.function.BiFunction;

/** Looks at the files of a PVC on the node of a Pod that uses it. Changes nothing, apart from starting a Job if Jobs are used. */
public final class LiveVolume {

    private LiveVolume() {}

    /**
     * Does some work on the directory of a PVC.
     *
     * @return empty if no running Pod mounts a PVC of this name as a directory
     * @throws Problem if its node cannot be reached
     */
    public static <T> Optional<T> read(
            Cluster cluster, LiveSource live, VolumeName name, BiFunction<HostDirectory, Transfer, T> work) {
        var api = new VolumeApi(live);
        Optional<ObjectNode> volume = api.get(VolumeApi.PVC, name.namespace(), name.name())
                .map(pvc -> pvc.at("/spec/volumeName").asText())
                .filter(bound -> !bound.isEmpty())
                .flatMap(bound -> api.get(VolumeApi.PV, "", bound))
                .filter(found -> !VolumeSource.of(found).isBlock());
        return volume.flatMap(found -> VolumeUsers.of(
                        live, new ObjectKey(RestoredKinds.PVC, name.namespace(), name.name()))
                .runningPod()
                .map(pod -> {
                    try (var nodes = new TargetNodes(cluster, live, Optional.empty())) {
                        VolumePath path = VolumePath.ofPod(
                                nodes.hosts(),
                                pod.tree(),
                                found,
                                new SystemDirectories(
                                        cluster.settings().volumes().allowHostPaths()));
                        return work.apply(
                                path.location(VolumeSource.of(found), ExcludedPaths.NONE)
                                        .directory(path.host().root()),
                                RestoreStorage.transfer(cluster));
                    }
                }));
    }
}
