package dev.jangada.volumes.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Interruption;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.restore.WrittenTree;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.mount.VolumePath;
import dev.jangada.volumes.plan.VolumePlan;
import dev.jangada.volumes.store.VolumeName;
import java.util.Optional;

/**
 * What an application has written to a volume since it got its files.
 *
 * @param files empty if that is unknown, because the volume is a block device, is not mounted, or cannot be reached
 */
public record LaterWrites(VolumeName name, Optional<PathSample> files) {

    /** Looks at a volume on its node, and changes nothing. */
    public static LaterWrites of(
            VolumePlan.Copy copy,
            WrittenVolumes.Write write,
            NodeHosts hosts,
            SystemDirectories system,
            Transfer transfer) {
        ObjectNode volume = copy.volume().tree();
        try {
            return new LaterWrites(
                    copy.name(),
                    copy.users().stream()
                            .map(KubeObject::tree)
                            .filter(Pods::isRunning)
                            .findFirst()
                            .map(pod -> VolumePath.ofPod(hosts, pod, volume, system))
                            .or(() ->
                                    copy.node().flatMap(node -> VolumePath.onNode(hosts.connect(node), volume, system)))
                            .filter(path -> !path.isBlock())
                            .map(path -> WrittenTree.writtenAfter(
                                    write.newestChange(),
                                    path.location(copy.source(), ExcludedPaths.NONE)
                                            .directory(path.host().root()),
                                    transfer)));
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            return new LaterWrites(copy.name(), Optional.empty());
        }
    }
}
