package dev.jangada.volumes.mount;

import dev.jangada.hosts.Command;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostScript;
import dev.jangada.volumes.mover.Mover;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The host of a Kubernetes node.
 *
 * @param node the name of the node
 * @param root the connection, with root permissions
 * @param kubeletRoot the kubelet's {@code --root-dir}
 * @param identifiers the boot ID and the machine ID
 * @param pauseImage the sandbox image in the configuration of the container runtime
 */
public record NodeHost(
        String node, ConnectedHost root, String kubeletRoot, Set<String> identifiers, Optional<String> pauseImage) {
    private static final Pattern OCTAL_ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    /** What copies the data of this node's volumes. A connection through a Job does that itself. */
    public Mover mover() {
        return root instanceof Mover own ? own : Mover.through(root);
    }

    /** Asks a host about its kubelet. */
    static NodeHost inspect(String node, ConnectedHost root) {
        List<String> lines = root.output(script("facts")).lines().toList();
        return new NodeHost(
                node,
                root,
                values(lines, "root").findFirst().orElse("/var/lib/kubelet"),
                values(lines, "id").collect(Collectors.toSet()),
                values(lines, "pause").findFirst());
    }

    private static Stream<String> values(List<String> lines, String key) {
        return lines.stream()
                .filter(line -> line.startsWith(key + " ") && line.length() > key.length() + 1)
                .map(line -> line.substring(key.length() + 1));
    }

    /**
     * Finds where the kubelet has mounted a PV for a Pod. Reads only the mount table, so an unresponsive NFS server cannot block it.
     *
     * @return empty if it is not mounted
     */
    Optional<String> mountPoint(String podUid, String volume) {
        Pattern wanted = Pattern.compile(
                "/.*/pods/" + Pattern.quote(podUid) + "/volumes/[^/]+/" + Pattern.quote(volume) + "(/mount)?");
        // Bind mounts of the kubelet's directory repeat its mounts under longer paths.
        return root.output(script("mounts", "/pods/" + podUid + "/volumes/"))
                .lines()
                .filter(wanted.asMatchPredicate())
                .min(Comparator.comparingInt(String::length))
                .map(NodeHost::unescape);
    }

    /** Finds the innermost mount point that is a path or is above it; empty if that is the root. */
    Optional<String> mountPointAbove(String path) {
        return root.output(script("mounts", "/"))
                .lines()
                .map(NodeHost::unescape)
                .filter(mount -> (path + "/").startsWith(mount + "/"))
                .max(Comparator.comparingInt(String::length));
    }

    static String unescape(String mountPoint) {
        return OCTAL_ESCAPE
                .matcher(mountPoint)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
    }

    /** Whether the node has mounted a block device, or a partition or logical volume on it. */
    boolean isMounted(String device) {
        return !root.output("lsblk", "--noheadings", "--output=MOUNTPOINT", "--", device)
                .isBlank();
    }

    /** Finds the block device of a PV that the kubelet has mapped for a Pod. */
    Optional<String> device(String podUid, String volume) {
        return Optional.of(root.output(script("mapped", kubeletRoot + "/pods/" + podUid, volume)))
                .filter(real -> real.startsWith("/"));
    }

    /** Runs the script, and returns the fields that it prints, each with a zero byte at its end. */
    List<String> fields(Stream<String> arguments) {
        List<String> parts =
                List.of(root.output(script(arguments.toArray(String[]::new))).split("\0", -1));
        return parts.subList(0, parts.size() - 1);
    }

    static Command script(String... arguments) {
        return HostScript.of(NodeHost.class, "node.sh", arguments).within(Command.USUAL_LIMIT);
    }
}
