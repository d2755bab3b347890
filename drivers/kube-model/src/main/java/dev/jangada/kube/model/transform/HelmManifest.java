package dev.jangada.kube.model.transform;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.print.YamlPrinter;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Edits the objects in the manifest of a Helm release or hook: documents in YAML or JSON, each with an object or a list of them.
 *
 * <p>Source: StreamVisitor and FlattenListVisitor of k8s.io/cli-runtime, with which Helm reads a manifest.
 */
final class HelmManifest {

    private static final Pattern DOCUMENT_START = Pattern.compile("(?<=\n)(?=---)");

    /** Sees each object of a manifest, and may change it. */
    @FunctionalInterface
    interface Editor {
        /** Returns whether the object stays in the manifest. */
        boolean edit(GroupKind kind, ObjectNode object);
    }

    private HelmManifest() {}

    /**
     * The edited manifest. Documents that do not change keep their text.
     *
     * @throws IOException if a document is not valid, or has something that is not an object
     */
    static String edit(String manifest, Editor editor) throws IOException {
        var edited = new StringBuilder(manifest.length());
        for (String document : DOCUMENT_START.split(manifest, -1)) {
            JsonNode before = parse(document);
            JsonNode after = before.deepCopy();
            if (before.isNull() || edit(after, "", "", editor)) {
                edited.append(after.equals(before) ? document : "---\n" + header(document) + YamlPrinter.text(after));
            }
        }
        return edited.toString();
    }

    private static JsonNode parse(String document) throws IOException {
        try {
            return KubeYaml.readLastOfFields(document);
        } catch (Problem invalid) {
            throw new IOException(invalid);
        }
    }

    /** The comments in which Helm names the template. */
    private static String header(String document) {
        return document.lines()
                .filter(line -> line.startsWith("# Source: "))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    /** Edits an object or a list. The items of a list such as ConfigMapList may omit their type. */
    private static boolean edit(JsonNode node, String listApiVersion, String itemKind, Editor editor)
            throws IOException {
        String apiVersion = node.path("apiVersion").asText(listApiVersion);
        String kind = node.path("kind").asText(itemKind);
        if (!(node instanceof ObjectNode object) || apiVersion.isEmpty() || kind.isEmpty()) {
            throw new IOException("not a Kubernetes object");
        }
        if (!object.has("items")) {
            String group = apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
            return editor.edit(new GroupKind(group, kind).canonical(), object);
        }
        if (!(object.get("items") instanceof ArrayNode items) || items.isEmpty()) {
            return true;
        }
        for (var each = items.elements(); each.hasNext(); ) {
            if (!edit(each.next(), apiVersion, kind.replaceFirst("List$", ""), editor)) {
                each.remove();
            }
        }
        return !items.isEmpty();
    }
}
