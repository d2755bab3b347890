package dev.jangada.kube.model.transform;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The external addresses that a Service asks for. kube-vip and Cilium announce them even without endpoints, so on a shared network only one
 * cluster may ask for each. A Service that gives them up keeps its node ports, and stores the rest in an annotation.
 */
public final class FixedAddresses {
    /** The annotation with a merge patch that gives the addresses back. */
    private static final String WITHDRAWN = "jangada.dev/addresses";

    /** The API server refuses these without the type LoadBalancer. */
    private static final List<String> BALANCER_FIELDS = List.of(
            "allocateLoadBalancerNodePorts", "healthCheckNodePort", "loadBalancerClass", "loadBalancerSourceRanges");

    /** The first is refused too. With the others, external-dns would publish the addresses of the nodes. */
    private static final List<String> BALANCER_ANNOTATIONS = List.of(
            "service.beta.kubernetes.io/load-balancer-source-ranges",
            "external-dns.alpha.kubernetes.io/hostname",
            "external-dns.kubernetes.io/hostname");

    private FixedAddresses() {}

    /** The addresses that a Service requests from its load balancer, in its spec or as MetalLB, kube-vip and Cilium take them. */
    public static Stream<JsonNode> requested(JsonNode service) {
        Stream<JsonNode> annotated = service.at("/metadata/annotations").properties().stream()
                .filter(annotation ->
                        annotation.getKey().toLowerCase(Locale.ROOT).matches(".*/(loadbalancerips|(lb-ipam-)?ips)"))
                .map(Map.Entry::getValue);
        return Stream.concat(Stream.of(service.at("/spec/loadBalancerIP")), annotated)
                .filter(JsonNode::isTextual);
    }

    /** The addresses that a Service claims now. */
    public static List<String> of(JsonNode service) {
        return Stream.concat(
                        requested(service).filter(_ -> isBalanced(service)),
                        service.at("/spec/externalIPs").valueStream())
                .flatMap(list -> Stream.of(list.asText().split(",", -1)))
                .map(String::strip)
                // kube-vip takes the unspecified address as a request for DHCP.
                .filter(address -> !List.of("", "0.0.0.0", "::").contains(address))
                .distinct()
                .toList();
    }

    /** Withdraws the addresses of Services. */
    public static Transform withdrawAll() {
        return (original, tree) -> {
            if (original.groupKind().equals(TransformedKinds.SERVICE)) {
                withdraw(tree);
            }
        };
    }

    /** Makes a Service claim no address. */
    public static void withdraw(ObjectNode service) {
        if (of(service).isEmpty()) {
            return;
        }
        // Someone may have given back only a part.
        claim(service);
        ObjectNode spec = service.withObjectProperty("spec");
        ObjectNode annotations = service.withObject("/metadata/annotations");
        ObjectNode patch = Json.object();
        ObjectNode saved = patch.putObject("spec");
        move(List.of("externalIPs"), spec, saved);
        if (isBalanced(service)) {
            move(BALANCER_FIELDS, spec, saved);
            move(BALANCER_ANNOTATIONS, annotations, patch.withObject("/metadata/annotations"));
            saved.put("type", "LoadBalancer");
            spec.put("type", spec.path("ports").findValue("nodePort") == null ? "ClusterIP" : "NodePort");
        }
        if (!spec.path("type").asText().equals("NodePort")) {
            move(List.of("externalTrafficPolicy"), spec, saved);
        }
        annotations.put(WITHDRAWN, patch.toString());
    }

    /** Gives a Service back what {@link #withdraw} has taken. */
    public static void claim(ObjectNode service) {
        if (service.at("/metadata/annotations") instanceof ObjectNode annotations && annotations.has(WITHDRAWN)) {
            MergePatch.apply(
                    service, patch(service, annotations.remove(WITHDRAWN).asText()));
        }
    }

    private static ObjectNode patch(JsonNode service, String text) {
        try {
            return Json.mapper().readValue(text, ObjectNode.class);
        } catch (JsonProcessingException e) {
            throw new Problem(
                    e,
                    ExitCode.FAILED,
                    TransformMessage.ADDRESSES_DAMAGED,
                    WITHDRAWN,
                    service.at("/metadata/namespace").asText() + "/"
                            + service.at("/metadata/name").asText());
        }
    }

    private static boolean isBalanced(JsonNode service) {
        return service.at("/spec/type").asText().equals("LoadBalancer");
    }

    private static void move(List<String> fields, ObjectNode from, ObjectNode to) {
        fields.stream().filter(from::has).forEach(field -> to.set(field, from.remove(field)));
    }
}
