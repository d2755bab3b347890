package dev.jangada.operations.move;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.operations.restore.RestoreTransform;
import dev.jangada.problem.Problem;
import dev.jangada.restore.RestoreOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What external-dns does with a copy. It takes the records with its owner ID for its own, whichever cluster has made them. */
final class ExternalDns {
    private static final GroupKind DEPLOYMENT = new GroupKind("apps", "Deployment");
    private static final List<GroupKind> PUBLISHED = List.of(
            new GroupKind("", "Service"),
            new GroupKind("networking.k8s.io", "Ingress"),
            new GroupKind("gateway.networking.k8s.io", "HTTPRoute"),
            new GroupKind("gateway.networking.k8s.io", "GRPCRoute"),
            new GroupKind("gateway.networking.k8s.io", "TLSRoute"));
    private static final Pattern OWNER = Pattern.compile("--txt-owner-id[= ](\\S+)");

    private ExternalDns() {}

    /** The owner IDs of the running instances. */
    static Set<String> owners(LiveSource cluster) {
        return read(cluster, DEPLOYMENT, Selection.ALL).stream()
                .map(KubeObject::tree)
                .filter(deployment -> deployment.at("/spec/replicas").asInt(1) > 0)
                .flatMap(deployment ->
                        deployment.at("/spec/template/spec/containers").valueStream())
                .filter(container -> container.path("image").asText().matches("(.*/)?external-dns([:@].*)?"))
                .map(container -> OWNER.matcher(container
                        .path("args")
                        .valueStream()
                        .map(JsonNode::asText)
                        .collect(Collectors.joining(" "))))
                .map(flag -> flag.find() ? flag.group(1) : "default")
                .collect(Collectors.toSet());
    }

    /** A host name that both an object and its copy would publish. */
    static Optional<String> sharedHost(LiveSource source, RestoreOptions options) {
        Transform transform = RestoreTransform.of(options, source);
        return PUBLISHED.stream()
                .flatMap(kind -> read(source, kind, options.selection()).stream())
                .flatMap(object -> {
                    ObjectNode copy = object.tree();
                    transform.apply(object.key(), copy);
                    return hosts(object.tree()).filter(hosts(copy).toList()::contains);
                })
                .findFirst();
    }

    private static Stream<String> hosts(JsonNode object) {
        Stream<JsonNode> annotated = object.at("/metadata/annotations")
                .propertyStream()
                .filter(annotation -> annotation.getKey().matches("external-dns[.](alpha[.])?kubernetes[.]io/hostname"))
                .map(Map.Entry::getValue);
        return Stream.of(
                        annotated,
                        object.at("/spec/rules").valueStream().map(rule -> rule.path("host")),
                        object.at("/spec/hostnames").valueStream())
                .flatMap(names -> names.filter(JsonNode::isTextual))
                .flatMap(names -> Stream.of(names.asText().split(" *, *", -1)));
    }

    private static List<KubeObject> read(LiveSource cluster, GroupKind kind, Selection selection) {
        var found = new ArrayList<KubeObject>();
        try {
            cluster.kinds().find(kind).ifPresent(served -> {
                var _ = cluster.read(served, selection, found::add);
            });
        } catch (Problem forbidden) {
            // A move needs access only to its own namespaces.
            System.getLogger(ExternalDns.class.getName()).log(System.Logger.Level.DEBUG, kind.toString(), forbidden);
        }
        return found;
    }
}
