package dev.jangada.volumes.mount;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mover.VolumeLocation;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Where the data of a PV is on a node.
 *
 * @param path the directory or block device, without symbolic links
 * @param isMountPoint whether the data is there only while the kubelet keeps it mounted. Check that again when the path is used: an
 *     unmounted path is an empty directory
 * @param isBlock whether the path is a block device
 */
public record VolumePath(NodeHost host, String path, boolean isMountPoint, boolean isBlock) {
    /** The data of a PV, without some paths. */
    public VolumeLocation location(VolumeSource source, ExcludedPaths excluded) {
        return new VolumeLocation(path, isMountPoint, isBlock, source.isNfs(), excluded);
    }

    /** Where the disk with the directory is mounted; empty for the root file system, and if only the kubelet mounts the volume. */
    public Optional<String> diskMountPoint() {
        return isMountPoint || isBlock ? Optional.empty() : host.mountPointAbove(path);
    }

    /** The directory of the operating system that this one is, also through a bind mount. Those are never overwritten. */
    public Optional<String> wholeSystemDirectory() {
        return isBlock ? Optional.empty() : NodePath.of(host, path).systemDirectory();
    }

    /**
     * Finds a PV that is a path on a node.
     *
     * @return empty if only the kubelet can mount it. That includes a {@code local} PV whose path is a device with a file system
     * @throws Problem if the path does not exist on the node, or is a system directory
     */
    public static Optional<VolumePath> onNode(NodeHost host, JsonNode volume, SystemDirectories system) {
        return onNode(host, volume, system, path -> NodePath.of(host, path));
    }

    /** The same, for a caller that has asked the host already. */
    public static Optional<VolumePath> onNode(
            NodeHost host, JsonNode volume, SystemDirectories system, Function<String, NodePath> lookUp) {
        String name = VolumeApi.name(volume);
        VolumeSource source = VolumeSource.of(volume);
        if (source.nodePath().isEmpty()) {
            return Optional.empty();
        }
        String path = source.nodePath().get();
        NodePath found = lookUp.apply(path);
        if (source.type().equals("local") && !source.isBlock() && found.device().isPresent()) {
            return Optional.empty();
        }
        system.check(name, path, host.kubeletRoot());
        String real = (source.isBlock() ? found.device() : found.directory())
                .orElseThrow(() -> new Problem(ExitCode.FAILED, MountMessage.PATH_MISSING, name, path, host.node()));
        // Links to devices are usual, but one could lead to the node's own disk.
        if (!source.isBlock() || host.isMounted(real)) {
            system.check(name, real, host.kubeletRoot());
        }
        if (!system.allows(real)) {
            found.systemDirectory().ifPresent(directory -> system.check(name, directory));
        }
        return Optional.of(new VolumePath(host, real, false, source.isBlock()));
    }

    /**
     * Finds a PV of any type on the node of a Pod that uses it.
     *
     * @param pod a running Pod of an application, or {@link HelperPod#pod}
     * @throws Problem if the host cannot be reached, or the PV is not mounted there; also as {@link #onNode}
     */
    public static VolumePath ofPod(NodeHosts hosts, JsonNode pod, JsonNode volume, SystemDirectories system) {
        NodeHost host = hosts.connect(Pods.node(pod));
        VolumeSource source = VolumeSource.of(volume);
        Optional<VolumePath> direct = onNode(host, volume, system);
        if (direct.isPresent()) {
            return direct.get();
        }
        String name = VolumeApi.name(volume);
        source.nodePath().ifPresent(device -> system.check(name, device));
        String uid = VolumeApi.uid(pod);
        String path = (source.isBlock() ? host.device(uid, name) : host.mountPoint(uid, name))
                .orElseThrow(() -> new Problem(
                        ExitCode.FAILED, MountMessage.NOT_MOUNTED, name, host.node(), VolumeApi.fullName(pod)));
        return new VolumePath(host, path, !source.isBlock(), source.isBlock());
    }

    /**
     * Chooses the node on which to find a PV that has a {@link VolumeSource#nodePath}. Without a node affinity, each node has its own
     * data: then it is the node of a Pod that uses the PVC, or the node for which the PVC was provisioned.
     *
     * @param users the Pods that use the PVC
     * @throws Problem if that node no longer exists, or nothing tells which node it is
     */
    public static String nodeOf(NodeHosts hosts, JsonNode volume, JsonNode claim, List<? extends JsonNode> users) {
        List<String> candidates = hosts.canMount(volume);
        if (candidates.isEmpty()) {
            throw new Problem(ExitCode.FAILED, MountMessage.NODE_GONE, VolumeApi.name(volume));
        }
        if (candidates.size() == 1) {
            return candidates.getFirst();
        }
        return Stream.concat(
                        users.stream().map(Pods::node),
                        Stream.of(VolumeApi.annotation(claim, "volume.kubernetes.io/selected-node")))
                .filter(candidates::contains)
                .findFirst()
                .orElseThrow(() -> new Problem(ExitCode.FAILED, MountMessage.NODE_UNKNOWN, VolumeApi.name(volume)));
    }
}
