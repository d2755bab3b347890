package dev.jangada.operations.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Answers discovery, lists and gets for the objects of a {@link FakeCluster}. Selectors and pages are ignored, and other API groups have no objects. A dump is the text of the last data volume. */
record FakeApi(FakeCluster cluster) {
    private static final Map<String, String> KINDS = new TreeMap<>(Map.of(
            "namespaces",
            "Namespace",
            "nodes",
            "Node",
            "persistentvolumes",
            "PersistentVolume",
            "persistentvolumeclaims",
            "PersistentVolumeClaim",
            "configmaps",
            "ConfigMap",
            "pods",
            "Pod"));
    private static final Set<String> CLUSTER_SCOPED = Set.of("namespaces", "nodes", "persistentvolumes");
    private static final Pattern DUMP_TOKEN = Pattern.compile("(?<=command=)[-0-9a-f]{36}");
    private static final Pattern RESOURCE =
            Pattern.compile("/api/v1(?:/namespaces/([^/]+)(?=/))?/([a-z]+)(?:/([^/]+))?");

    FakeServer.Response answer(FakeServer.Request request) {
        String path = URI.create(request.target()).getPath();
        if (path.endsWith("/exec")) {
            Matcher token = DUMP_TOKEN.matcher(request.target());
            return new FakeServer.Response(
                    101,
                    token.find()
                            ? cluster.volume(FakeCluster.DATA_VOLUMES.getLast())
                                            .disk
                                            .content() + "end-" + token.group() + "-000"
                            : "");
        }
        Optional<String> body = switch (path) {
            case "/version" -> Optional.of("{\"gitVersion\":\"v1.33.0\"}");
            case "/readyz", "/livez" -> Optional.of("ok");
            case "/api" -> Optional.of(discovery());
            case "/apis" -> Optional.of("{\"kind\":\"APIGroupDiscoveryList\",\"items\":[]}");
            default ->
                path.startsWith("/apis/")
                        ? Optional.of("{\"kind\":\"List\",\"metadata\":{},\"items\":[]}")
                        : resource(RESOURCE.matcher(path));
        };
        return new FakeServer.Response(body.isPresent() ? 200 : 404, body.orElse("{\"kind\":\"Status\",\"code\":404}"));
    }

    private static String discovery() {
        ObjectNode list = Json.object().put("kind", "APIGroupDiscoveryList");
        ArrayNode resources = list.putArray("items")
                .addObject()
                .putArray("versions")
                .addObject()
                .put("version", "v1")
                .putArray("resources");
        KINDS.forEach((plural, kind) -> {
            ObjectNode resource = resources
                    .addObject()
                    .put("resource", plural)
                    .put("scope", CLUSTER_SCOPED.contains(plural) ? "Cluster" : "Namespaced");
            resource.putObject("responseKind").put("kind", kind);
            resource.putArray("verbs").add("create").add("get").add("list");
        });
        return list.toString();
    }

    private Optional<String> resource(Matcher path) {
        String kind = path.matches() ? KINDS.get(path.group(2)) : null;
        if (kind == null) {
            return Optional.empty();
        }
        String namespace = Objects.requireNonNullElse(path.group(1), "");
        SortedMap<String, JsonNode> objects = cluster.objects();
        if (path.group(3) != null) {
            return Optional.ofNullable(objects.get(kind + "/" + namespace + "/" + path.group(3)))
                    .map(JsonNode::toString);
        }
        ObjectNode list = Json.object().put("kind", kind + "List").put("apiVersion", "v1");
        list.putObject("metadata")
                .put("resourceVersion", Long.toString(cluster.keys().revision()));
        String prefix = kind + "/" + (namespace.isEmpty() ? "" : namespace + "/");
        list.putArray("items").addAll(objects.subMap(prefix, prefix + "~").values());
        return Optional.of(list.toString());
    }
}
