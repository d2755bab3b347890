package dev.jangada.kubespray.run;

import dev.jangada.hosts.Command;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.kubespray.KubectlScript;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What runs in a cluster, and is lost with it.
 *
 * @param counts how many objects there are, by kind: {@code node}, {@code deployment}
 * @param namespaces the namespaces that are not Kubernetes' own
 */
public record RunningObjects(Map<String, Integer> counts, List<String> namespaces) {

    private static final String GET = "local_kubectl get ";

    private static final String LIST = GET + "--all-namespaces --output=name"
            + " nodes,namespaces,deployments,statefulsets,daemonsets,cronjobs,persistentvolumes";

    private static final String NAMESPACE = "namespace/";

    public RunningObjects {
        namespaces = List.copyOf(namespaces);
    }

    /**
     * Lists the objects with {@code kubectl} on a host of the control plane, so that it is certainly this cluster.
     *
     * @throws dev.jangada.problem.Problem if that is not possible, for example because the API server is down
     */
    public static RunningObjects read(ConnectedHost host) {
        List<String> names = kubectl(host, LIST).lines().toList();
        var counts = new LinkedHashMap<String, Integer>();
        names.forEach(name -> counts.merge(name.split("[./]", 2)[0], 1, Integer::sum));
        return new RunningObjects(
                counts,
                names.stream()
                        .filter(name -> name.startsWith(NAMESPACE) && !name.startsWith(NAMESPACE + "kube-"))
                        .map(name -> name.substring(NAMESPACE.length()))
                        .toList());
    }

    /**
     * The uid of the namespace {@code kube-system}, by which backups know their cluster.
     *
     * @return empty if {@code kubectl} does not say it
     * @throws dev.jangada.problem.Problem as {@link #read}
     */
    public static Optional<String> clusterUid(ConnectedHost host) {
        String uid = kubectl(host, GET + "namespace kube-system --output=jsonpath={.metadata.uid}");
        return Optional.of(uid.strip()).filter(text -> !text.isEmpty());
    }

    /**
     * The list of PersistentVolumes, as JSON.
     *
     * @throws dev.jangada.problem.Problem as {@link #read}
     */
    public static String persistentVolumes(ConnectedHost host) {
        return kubectl(host, GET + "persistentvolumes --output=json");
    }

    private static String kubectl(ConnectedHost host, String command) {
        return host.asRoot().output(Command.of("sh", "-c", KubectlScript.before(command)));
    }
}
