package dev.jangada.operations.restore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.restore.NodeDirectories;
import dev.jangada.kube.cluster.storage.StorageLocation;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.FoundDirectory;
import dev.jangada.volumes.mount.NodeHosts;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The directories on the nodes of a restore's target. Connects to a node when it is first needed. */
final class TargetDirectories implements NodeDirectories, AutoCloseable {
    private final Cluster cluster;
    private final LiveSource target;
    private @Nullable TargetNodes nodes;

    TargetDirectories(Cluster cluster, LiveSource target) {
        this.cluster = cluster;
        this.target = target;
    }

    @Override
    public synchronized boolean isLost(JsonNode volume) {
        List<String> path =
                List.of(StorageLocation.of(volume.path("spec")).orElseThrow().toString());
        try {
            if (nodes == null) {
                nodes = new TargetNodes(cluster, target, Optional.empty());
            }
            NodeHosts hosts = nodes.hosts();
            List<String> names = hosts.canMount(volume);
            return !names.isEmpty()
                    && names.stream().allMatch(hosts::isUsable)
                    && names.stream()
                            .allMatch(name -> FoundDirectory.survey(hosts.connect(name), path)
                                    .getFirst()
                                    .isLost());
        } catch (Problem unreachable) {
            if (Interruption.caused(unreachable)) {
                throw unreachable;
            }
            // The plan says that the storage was not checked. A refusal would stop the recovery of a damaged cluster.
            return false;
        }
    }

    @Override
    public synchronized void close() {
        if (nodes != null) {
            nodes.close();
        }
    }
}
