package dev.jangada.backup.status;

import dev.jangada.kube.cluster.ApiErrors;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Platform;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The state of the API server and the nodes.
 *
 * @param down why the API server does not answer, if it does not
 * @param server its address, if known
 * @param version the version of Kubernetes, if known
 * @param nodesUnknown why the nodes cannot be read, if they cannot
 * @param nodes the number of nodes
 * @param notReady the names of nodes that are not ready, sorted
 * @param clusterUid the UID of the kube-system namespace, if known
 * @param replacedServer the server in the kubeconfig, if it does not respond and {@code server} is another one
 * @param claims all PVCs as {@code NAMESPACE/NAME}, if they were listed
 * @param platform what runs the cluster, if it is recognized
 */
public record ApiStatus(
        Optional<Problem> down,
        Optional<String> server,
        Optional<String> version,
        Optional<Problem> nodesUnknown,
        int nodes,
        List<String> notReady,
        Optional<String> clusterUid,
        Optional<String> replacedServer,
        Optional<Set<String>> claims,
        Optional<Platform> platform) {

    private static final GroupKind NODE = new GroupKind("", "Node");

    /** A status without the PVCs and the platform. */
    public ApiStatus(
            Optional<Problem> down,
            Optional<String> server,
            Optional<String> version,
            Optional<Problem> nodesUnknown,
            int nodes,
            List<String> notReady,
            Optional<String> clusterUid,
            Optional<String> replacedServer) {
        this(
                down,
                server,
                version,
                nodesUnknown,
                nodes,
                notReady,
                clusterUid,
                replacedServer,
                Optional.empty(),
                Optional.empty());
    }

    public ApiStatus {
        notReady = List.copyOf(notReady);
    }

    /** Whether the API server could be checked. A wrong kubeconfig or rejected credentials say nothing about the cluster. */
    public boolean isAsked() {
        return down.stream().noneMatch(why -> why.exitCode() == ExitCode.USAGE || ApiErrors.isAboutCredentials(why));
    }

    /** Whether it was asked and no answer came in time, so that it may be up. */
    public boolean isLate() {
        return down.filter(TimeLimit::isTimeout).isPresent();
    }

    /** Whether it is known to be up or to be down. */
    public boolean isKnown() {
        return isAsked() && !isLate();
    }

    static ApiStatus down(Problem why) {
        return new ApiStatus(
                Optional.of(why),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    /** Reads the state from a reachable cluster. */
    static ApiStatus of(ObjectSource cluster, Optional<String> replacedServer, Optional<Set<String>> claims) {
        List<String> notReady = Collections.synchronizedList(new ArrayList<>());
        int[] nodes = {0};
        Optional<Problem> unknown = Optional.empty();
        Optional<ResourceKind> kind = cluster.kinds().find(NODE);
        if (kind.isPresent()) {
            try {
                cluster.read(kind.get(), Selection.ALL, node -> {
                    synchronized (nodes) {
                        nodes[0]++;
                    }
                    if (!isReady(node)) {
                        notReady.add(node.name());
                    }
                });
            } catch (Problem problem) {
                unknown = Optional.of(problem);
            }
        }
        Collections.sort(notReady);
        var from = cluster.provenance();
        return new ApiStatus(
                Optional.empty(),
                from.server(),
                from.kubernetesVersion(),
                unknown,
                nodes[0],
                notReady,
                from.clusterUid(),
                replacedServer,
                claims,
                unknown.isEmpty() ? Platform.of(cluster) : Platform.of(from.kubernetesVersion(), from.server()));
    }

    /** Source: the condition Ready of core/v1 NodeStatus; it becomes Unknown when the kubelet does not report. */
    private static boolean isReady(KubeObject node) {
        for (var condition : node.tree().path("status").path("conditions")) {
            if (condition.path("type").asText().equals("Ready")) {
                return condition.path("status").asText().equals("True");
            }
        }
        return false;
    }
}
