package dev.jangada.volumes.images;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.transform.ServedHosts;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the images whose registry runs in the cluster or on its nodes, and so is lost with them. */
public final class ClusterRegistries {

    /** Without a port, localhost only marks an image that was imported. */
    private static final Pattern INTERNAL =
            Pattern.compile("(localhost|127[.][\\d.]+|\\[::1]):\\d+|[^.]+[.][^.]+[.]svc([.:].*)?");

    private ClusterRegistries() {}

    /**
     * The full names of those that workloads use.
     *
     * @throws Problem if the objects cannot be read
     */
    public static List<String> images(ObjectSource objects) {
        Set<String> hosts = ConcurrentHashMap.newKeySet();
        hosts.addAll(ServedHosts.in(objects));
        add(objects, "Service", ClusterRegistries::ofService, hosts);
        add(objects, "Node", node -> node.at("/status/addresses").findValuesAsText("address").stream(), hosts);
        return ImageUse.in(objects).keySet().stream()
                .filter(name -> {
                    String registry = name.substring(0, name.indexOf('/')).toLowerCase(Locale.ROOT);
                    return INTERNAL.matcher(registry).matches()
                            || hosts.contains(registry.replaceAll(":\\d+$|[\\[\\]]", ""));
                })
                .toList();
    }

    private static void add(
            ObjectSource objects, String kind, Function<JsonNode, Stream<String>> names, Set<String> hosts) {
        objects.kinds()
                .find(new GroupKind("", kind))
                .filter(found -> objects.coverage().covers(found.groupKind()))
                .ifPresent(found -> {
                    var _ = objects.read(
                            found,
                            Selection.ALL,
                            object -> names.apply(object.tree()).forEach(hosts::add));
                });
    }

    private static Stream<String> ofService(JsonNode service) {
        String name = service.at("/metadata/name").asText();
        return Stream.of(
                        Stream.of(
                                name,
                                name + "." + service.at("/metadata/namespace").asText()),
                        Stream.of("/spec/clusterIPs", "/spec/externalIPs")
                                .flatMap(field -> service.at(field).valueStream())
                                .map(JsonNode::asText),
                        Stream.of("ip", "hostname")
                                .flatMap(field -> service.at("/status/loadBalancer").findValuesAsText(field).stream()),
                        Stream.of(service.at("/metadata/annotations")
                                .path("external-dns.alpha.kubernetes.io/hostname")
                                .asText()
                                .split("[, ]+", -1)))
                .flatMap(Function.identity());
    }
}
