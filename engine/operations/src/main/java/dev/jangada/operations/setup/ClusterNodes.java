package dev.jangada.operations.setup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.Selection;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The machines of a cluster, as its API server describes them.
 *
 * @param nodes sorted by name; none if the kubeconfig may not list them
 * @param externalEtcd the addresses of etcd members that are not on a node
 * @param installer kubeadm or Kubespray, if one of them is recognized
 * @param images the container images that any node reports
 * @param imageBytes the size of those that Pods use, each counted once, but with the layers that it shares; empty if no node has a runtime whose images can be stored
 */
record ClusterNodes(
        List<Node> nodes,
        List<String> externalEtcd,
        Optional<String> installer,
        Set<String> images,
        OptionalLong imageBytes) {

    /**
     * A Kubernetes node.
     *
     * @param addresses its internal IP addresses, then the external ones
     * @param bootId changes at each boot, so that clones of a virtual machine differ in it
     */
    record Node(String name, List<String> addresses, boolean isControlPlane, String bootId) {}

    static ClusterNodes read(VolumeApi api) {
        var nodes = new ConcurrentLinkedQueue<JsonNode>();
        var apiServers = new ConcurrentLinkedQueue<JsonNode>();
        var _ = api.listIfAllowed(new GroupKind("", "Node"), Selection.ALL, node -> nodes.add(node.tree()));
        var _ = api.listIfAllowed(
                new GroupKind("", "Pod"),
                VolumeApi.in("kube-system")
                        .withSelectors(LabelSelector.of("component=kube-apiserver"), FieldSelector.ALL),
                pod -> apiServers.add(pod.tree()));
        Set<String> used = ConcurrentHashMap.newKeySet();
        boolean isKnown = api.listIfAllowed(
                new GroupKind("", "Pod"),
                Selection.ALL,
                pod -> Stream.of("image", "imageID")
                        .forEach(field -> used.addAll(pod.tree().path("status").findValuesAsText(field))));
        return of(nodes, apiServers, name -> !isKnown || used.contains(name));
    }

    /**
     * @param apiServers the mirror Pods of kube-apiserver
     * @param isUsed whether a Pod has an image of some name; no other is stored
     */
    static ClusterNodes of(Collection<JsonNode> objects, Collection<JsonNode> apiServers, Predicate<String> isUsed) {
        Set<String> withApiServer = apiServers.stream().map(Pods::node).collect(Collectors.toSet());
        List<Node> nodes = objects.stream()
                .map(node -> node(node, withApiServer))
                .sorted(Comparator.comparing(Node::name))
                .toList();
        Set<String> known = objects.stream()
                .flatMap(node -> Stream.concat(
                        Stream.of(VolumeApi.name(node)),
                        node.at("/status/addresses").findValuesAsText("address").stream()))
                .collect(Collectors.toSet());
        List<String> externalEtcd = flag(apiServers, "--etcd-servers=")
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(url -> url.replaceFirst("^\\w+://", "")
                        .replaceFirst(":\\d+/?$", "")
                        .replaceAll("[\\[\\]]", ""))
                .filter(address -> !known.contains(address) && !address.matches("127\\..*|localhost|::1|"))
                .filter(ClusterNodes::isHostName)
                .distinct()
                .sorted()
                .toList();
        // Source: kube_cert_dir of Kubespray, and the default certificatesDir of kubeadm.
        Optional<String> installer = flag(apiServers, "--client-ca-file=/etc/kubernetes/")
                .map(path -> path.startsWith("ssl/") ? "Kubespray" : "kubeadm")
                .findFirst();
        Set<String> images = objects.stream()
                .flatMap(node -> node.at("/status/images").valueStream())
                .flatMap(image -> image.path("names").valueStream())
                .map(JsonNode::asText)
                .collect(Collectors.toSet());
        return new ClusterNodes(nodes, externalEtcd, installer, images, imageBytes(objects, isUsed));
    }

    private static OptionalLong imageBytes(Collection<JsonNode> objects, Predicate<String> isUsed) {
        return objects.stream()
                .filter(node -> dev.jangada.volumes.mount.Node.of(node).hasStorableImages())
                .flatMap(node -> node.at("/status/images").valueStream())
                .collect(Collectors.toMap(
                        image -> image.at("/names/0").asText(),
                        image -> image.path("names")
                                        .valueStream()
                                        .map(JsonNode::asText)
                                        .anyMatch(isUsed)
                                ? image.path("sizeBytes").asLong()
                                : 0,
                        Math::max))
                .values()
                .stream()
                .mapToLong(Long::longValue)
                .reduce(Long::sum);
    }

    private static Node node(JsonNode node, Set<String> withApiServer) {
        String name = VolumeApi.name(node);
        JsonNode labels = node.at("/metadata/labels");
        return new Node(
                name,
                Stream.of("InternalIP", "ExternalIP")
                        .flatMap(type -> node.at("/status/addresses")
                                .valueStream()
                                .filter(address -> address.path("type").asText().equals(type)))
                        .map(address -> address.path("address").asText())
                        .filter(ClusterNodes::isHostName)
                        .toList(),
                labels.has("node-role.kubernetes.io/control-plane")
                        || labels.has("node-role.kubernetes.io/master")
                        || withApiServer.contains(name),
                node.at("/status/nodeInfo/bootID").asText());
    }

    /** A kubelet can report any text as its address. */
    private static boolean isHostName(String text) {
        return text.matches("[\\w:][\\w.:-]*");
    }

    private static Stream<String> flag(Collection<JsonNode> pods, String prefix) {
        return pods.stream()
                .map(pod -> pod.at("/spec/containers/0"))
                .flatMap(container -> Stream.of("command", "args")
                        .flatMap(field -> container.path(field).valueStream()))
                .map(JsonNode::asText)
                .filter(word -> word.startsWith(prefix))
                .map(word -> word.substring(prefix.length()));
    }

    /** Whether this program runs on a control plane node of the cluster, and not of another one. */
    boolean hasThisMachine() {
        try {
            String bootId =
                    Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
            return nodes.stream()
                    .anyMatch(node -> node.isControlPlane() && node.bootId().equals(bootId));
        } catch (IOException unknown) {
            return false;
        }
    }
}
