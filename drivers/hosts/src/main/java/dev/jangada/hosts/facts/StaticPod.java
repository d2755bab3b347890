package dev.jangada.hosts.facts;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A static Pod of a host: the files that define it, and whether it runs.
 *
 * @param name its name in the manifest, for example {@code kube-apiserver}
 * @param manifests all files that define it, in the order in which kubelet reads them; more than one is a mistake
 * @param flags the flags of its first container without leading hyphens, for control plane components only
 * @param state whether its process runs
 * @param restarts how often kubelet has restarted its container
 * @param lastError the log line that says why it exited; also set if it exited with an error and was restarted within the last two minutes, unless it is an etcd that serves clients
 * @param reportsDeadBackend whether the end of its log mentions a failed call to an admission webhook or an aggregated API server
 * @param mounts the files and directories of the host that its containers mount
 */
public record StaticPod(
        String name,
        List<String> manifests,
        Map<String, String> flags,
        State state,
        int restarts,
        Optional<String> lastError,
        boolean reportsDeadBackend,
        List<Mount> mounts) {

    public static final String ETCD = "etcd";

    public static final String API_SERVER = "kube-apiserver";

    /** The static Pods of a control plane node. */
    public static final List<String> CONTROL_PLANE =
            List.of(ETCD, API_SERVER, "kube-controller-manager", "kube-scheduler");

    /** Whether the process of a static Pod runs. */
    public enum State {
        /** Its process runs, which does not mean that it is ready. */
        RUNNING("running"),
        /** It has run and has exited. If kubelet runs, it restarts the container with a growing delay. */
        EXITED("exited"),
        /** It has neither a process nor a log: kubelet has not started it. */
        NOT_STARTED("not-started"),
        /** Not checked, because it is not a control plane component. */
        UNKNOWN("unknown");

        private final String word;

        State(String word) {
            this.word = word;
        }

        /** The stable word for JSON. */
        public String word() {
            return word;
        }
    }

    /**
     * A file or directory of the host in a container. If a file is replaced, a container that mounts only that file still sees the old one.
     *
     * @param path its path on the host
     * @param isRestarted whether kubelet always starts the container again when it ends
     */
    public record Mount(String path, boolean isRestarted) {}

    public StaticPod {
        mounts = List.copyOf(mounts);
        manifests = List.copyOf(manifests);
        flags = Map.copyOf(flags);
    }

    /** The manifest that kubelet runs: of several, the last one in alphabetical order. */
    public String manifest() {
        return manifests.getLast();
    }

    /** Whether it was checked and does not run. */
    public boolean isDown() {
        return state == State.EXITED || state == State.NOT_STARTED;
    }

    /** Whether an API server keeps its objects under {@code /registry} in etcd. */
    public boolean usesDefaultEtcdPrefix() {
        return flags.getOrDefault("etcd-prefix", "/registry").matches("/?registry/?");
    }
}
