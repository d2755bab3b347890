package dev.jangada.volumes.exec;

import dev.jangada.concurrent.Background;
import dev.jangada.concurrent.Backoff;
import dev.jangada.filetree.Transfer;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostScript;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Guards a hook that freezes file systems. A frozen file system blocks every writer, so it must not be one that the node needs, and a service
 * on the node thaws it even if Jangada never returns.
 *
 * @param mounts where the frozen volumes are mounted on the node
 */
record Freeze(ConnectedHost node, List<Mount> mounts) {

    /** How long a volume stays frozen at most, in addition to the timeout of the pre hook. */
    static final Duration MAX_FROZEN_TIME = Duration.ofMinutes(10);

    private static final Duration HEARTBEAT_TIMEOUT = Transfer.DEFAULT.heartbeatTimeout();
    private static final Duration HEARTBEAT_INTERVAL = HEARTBEAT_TIMEOUT.dividedBy(6);

    private static final Pattern FREEZE_CALL = Pattern.compile("\\b(?:fsfreeze|xfs_freeze)\\b([^;&|)\\n]*)");
    private static final List<String> NODE_DIRECTORIES = List.of(
            "/etc", "/var/log", "/var/lib/etcd", "/var/lib/containerd", "/var/lib/containers", "/var/lib/rancher");

    /**
     * A line of {@code /proc/PID/mountinfo}.
     *
     * @param root the directory of the file system that is mounted
     */
    record Mount(String device, String root, String path) {

        static List<Mount> parse(String mountinfo) {
            return mountinfo
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .filter(fields -> fields.length > 4)
                    .map(fields -> new Mount(fields[2], fields[3], fields[4].replace("\\040", " ")))
                    .toList();
        }
    }

    /** Whether the command calls a program that freezes. What a script in the image does is unknown. */
    static boolean isIn(Hook hook) {
        return FREEZE_CALL.matcher(String.join(" ", hook.command())).find();
    }

    /**
     * The PVCs that a hook freezes.
     *
     * @throws Problem if it freezes anything else, or if that cannot be told
     */
    static List<String> claims(AnnotatedPod pod, Hook hook) {
        var claims = new ArrayList<String>();
        for (var call = FREEZE_CALL.matcher(String.join(" ", hook.command())); call.find(); ) {
            List<String> paths = Stream.of(call.group(1).split("[\\s'\"]+"))
                    .filter(word -> !word.isEmpty() && !word.matches("-.*|\\d?>.*|/dev/null"))
                    .toList();
            if (paths.size() != 1) {
                throw refused(pod);
            }
            claims.add(claimAt(pod, hook, paths.getFirst()).orElseThrow(() -> refused(pod)));
        }
        return claims;
    }

    private static Optional<String> claimAt(AnnotatedPod pod, Hook hook, String path) {
        return pod.mounts()
                .filter(mount -> mount.container().equals(hook.container().name()))
                .filter(mount -> !path.contains("..") && contains(mount.path(), path))
                .max(Comparator.comparingInt(mount -> mount.path().length()))
                .flatMap(AnnotatedPod.VolumeMount::claim);
    }

    /**
     * Finds the volumes that a hook freezes on the Pod's node.
     *
     * @param node as root
     * @param volumeName returns the name of the PV of a PVC
     * @throws Problem if one of them has no file system of its own
     */
    static Freeze of(AnnotatedPod pod, Hook hook, ConnectedHost node, UnaryOperator<String> volumeName) {
        List<Mount> all = Mount.parse(node.output("cat", "/proc/1/mountinfo"));
        return new Freeze(
                node,
                claims(pod, hook).stream()
                        .distinct()
                        .map(claim -> ownFileSystem(all, pod.uid(), volumeName.apply(claim))
                                .orElseThrow(() -> refused(pod)))
                        .toList());
    }

    /** The kubelet's mount of a PV, if it is a whole file system that holds none of the node's directories. A hostPath has no mount. */
    static Optional<Mount> ownFileSystem(List<Mount> all, String podUid, String volume) {
        Pattern path = Pattern.compile(
                "/.*/pods/" + Pattern.quote(podUid) + "/volumes/[^/]+/" + Pattern.quote(volume) + "(/mount)?");
        return all.stream()
                .filter(mount -> path.matcher(mount.path()).matches())
                .reduce((_, top) -> top)
                .filter(mount -> mount.root().equals("/"))
                .filter(mount -> all.stream()
                        .filter(other -> other.device().equals(mount.device()) && !other.equals(mount))
                        .noneMatch(other -> contains(other.path(), mount.path())
                                || NODE_DIRECTORIES.stream().anyMatch(needed -> contains(other.path(), needed))));
    }

    private static boolean contains(String directory, String path) {
        return (path + "/").startsWith(directory.endsWith("/") ? directory : directory + "/");
    }

    private static Problem refused(AnnotatedPod pod) {
        return new Problem(ExitCode.REFUSED, AnnotationMessage.HOOK_FREEZE_REFUSED, pod.toString());
    }

    /** Starts the services that run {@code thaw.sh}, in place of those of an earlier run. They get heartbeats until the result is closed. */
    Background<Boolean> startGuards(Duration hookTimeout) {
        stopGuards();
        // A Job has its own fsfreeze, but the service needs that of the node.
        node.output("systemd-run", "--quiet", "--collect", "--", "fsfreeze", "--version");
        for (Mount mount : mounts) {
            node.output(
                    "systemd-run",
                    "--quiet",
                    "--collect",
                    "--unit=" + unit(mount),
                    "--description=Thaws a volume after a Jangada backup",
                    "--",
                    "sh",
                    "-c",
                    // systemd would expand the variables itself.
                    HostScript.text(Freeze.class, "thaw.sh").replace("$", "$$"),
                    "thaw.sh",
                    mount.path(),
                    Long.toString(HEARTBEAT_TIMEOUT.toSeconds()),
                    Long.toString(MAX_FROZEN_TIME.plus(hookTimeout).toSeconds()));
        }
        return Background.start(this::sendHeartbeats);
    }

    private boolean sendHeartbeats() {
        while (true) {
            Backoff.sleep(HEARTBEAT_INTERVAL);
            try {
                mounts.forEach(mount -> node.run(Command.of("systemctl", "kill", "--signal=SIGWINCH", unit(mount))));
            } catch (Problem problem) {
                // If this goes on, the node thaws the volume, and the post hook fails.
                System.getLogger(Freeze.class.getName()).log(System.Logger.Level.DEBUG, "heartbeat", problem);
            }
        }
    }

    /** Thaws what the post hook has left frozen. */
    void thaw() {
        for (Mount mount : mounts) {
            // Fails if the file system is not frozen, as after a successful post hook.
            var _ = node.run(Command.of("fsfreeze", "--unfreeze", mount.path()));
        }
    }

    void stopGuards() {
        for (Mount mount : mounts) {
            // Fails for a unit that does not exist. A run of an earlier release may have left a timer.
            var _ = node.run(Command.of("systemctl", "stop", unit(mount) + ".timer", unit(mount)));
        }
    }

    private static String unit(Mount mount) {
        return "jangada-thaw-" + mount.device().replaceAll("\\D", "-");
    }
}
