package dev.jangada.kube.model.transform;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.jangada.kube.model.GroupKind;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the text fields of an object in which applications are given addresses: variables, arguments, files and annotations. */
public final class TextFields {

    /** These fields name other objects, which are often called after a host, and are not renamed. */
    private static final Pattern OBJECT_NAME = Pattern.compile(
            "(?i)(?!.*(host|common|external|server)-?name$).*(name|secret|image|repository|registry|group|apiVersion|class)");

    private static final Set<String> WITHOUT_ADDRESSES = Set.of(
            "labels",
            "matchLabels",
            "matchExpressions",
            "selector",
            "nodeSelector",
            "affinity",
            "tolerations",
            "topologySpreadConstraints",
            "readinessGates",
            "valueFrom",
            "volumes",
            "volumeMounts",
            "volumeClaimTemplates");

    /** Sees a text, and returns what replaces it. */
    @FunctionalInterface
    interface Editor {
        /** @param path the field, such as {@code spec.template.spec.containers[web].env[DB].value} */
        String edit(String path, String text);
    }

    private TextFields() {}

    /** The texts of an object by their fields, with those of a Secret decoded. */
    public static Map<String, String> of(GroupKind kind, ObjectNode object) {
        var texts = new LinkedHashMap<String, String>();
        edit(kind, object, (path, text) -> {
            texts.put(path, text);
            return text;
        });
        return texts;
    }

    static void edit(GroupKind kind, ObjectNode object, Editor editor) {
        if (object.at("/metadata/annotations") instanceof ObjectNode annotations) {
            for (var annotation : annotations.properties()) {
                String key = annotation.getKey();
                if (!key.startsWith("jangada.") && !key.startsWith("kubectl.") && !isObjectName(key)) {
                    annotation.setValue(edit(annotation.getValue(), "metadata.annotations." + key, editor));
                }
            }
        }
        if (kind.equals(TransformedKinds.CONFIG_MAP) || kind.equals(TransformedKinds.SECRET)) {
            if (!HelmRelease.isRecord(object)) {
                boolean isEncoded = kind.equals(TransformedKinds.SECRET);
                editData(object, "data", isEncoded ? (path, text) -> editEncoded(path, text, editor) : editor);
                editData(object, "stringData", editor);
            }
        } else if (TransformedKinds.POD_SPECS.containsKey(kind)
                || kind.equals(TransformedKinds.SERVICE)
                || kind.equals(TransformedKinds.INGRESS)
                || TransformedKinds.isCustom(kind)) {
            var _ = edit(object.path("spec"), "spec", editor);
        }
    }

    /** The keys are the application's, so they say nothing about their values. */
    private static void editData(ObjectNode object, String field, Editor editor) {
        object.path(field)
                .properties()
                .forEach(entry -> entry.setValue(edit(entry.getValue(), field + "." + entry.getKey(), editor)));
    }

    /** Binary data stays as it is, because a name of another length would corrupt it. */
    private static String editEncoded(String path, String encoded, Editor editor) {
        String text;
        try {
            text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(Base64.getDecoder().decode(encoded)))
                    .toString();
        } catch (CharacterCodingException | IllegalArgumentException binary) {
            return encoded;
        }
        String edited = text.indexOf(0) < 0 ? editor.edit(path, text) : text;
        return edited.equals(text)
                ? encoded
                : Base64.getEncoder().encodeToString(edited.getBytes(StandardCharsets.UTF_8));
    }

    /** Edits maps and lists in place, and returns the edited value. */
    static JsonNode edit(JsonNode value, String path, Editor editor) {
        switch (value) {
            case TextNode text -> {
                return TextNode.valueOf(editor.edit(path, text.textValue()));
            }
            case ArrayNode list -> {
                for (int i = 0; i < list.size(); i++) {
                    String item = list.get(i).path("name").asText(Integer.toString(i));
                    list.set(i, edit(list.get(i), path + "[" + item + "]", editor));
                }
            }
            default ->
                value.properties().stream()
                        // The selector of a cert-manager issuer has domains.
                        .filter(field -> (!WITHOUT_ADDRESSES.contains(field.getKey())
                                        || field.getValue().has("dnsZones")
                                        || field.getValue().has("dnsNames"))
                                && !(field.getValue().isTextual() && isObjectName(field.getKey())))
                        .forEach(field -> field.setValue(edit(field.getValue(), path + "." + field.getKey(), editor)));
        }
        return value;
    }

    private static boolean isObjectName(String field) {
        return OBJECT_NAME.matcher(field).matches();
    }
}
