package dev.jangada.kube.model.transform;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ObjectKey;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/**
 * Reads and changes Helm's release record, a Secret or ConfigMap with compressed JSON. The record decides in which namespace
 * {@code helm upgrade}, {@code rollback} and {@code uninstall} work, and which objects they delete.
 *
 * <p>Source: pkg/storage/driver/util.go and pkg/action/upgrade.go of Helm.
 */
public final class HelmRelease {

    /** The maximum uncompressed size of a record; a Secret holds 1 MiB. */
    private static final int LARGEST = 64 << 20;

    private HelmRelease() {}

    /** Whether an object is the record of a revision. */
    public static boolean isRecord(JsonNode object) {
        boolean configMap = object.path("kind").asText().equals("ConfigMap")
                && object.at("/metadata/labels/owner").asText().equals("helm");
        return (isSecret(object) || configMap) && object.at("/data/release").isTextual();
    }

    /** The manifest in a record, without hooks; empty if the record cannot be read. */
    public static Optional<String> manifestOf(JsonNode object) {
        return content(object).map(content -> content.path("manifest").asText());
    }

    /** The namespace of the release in a record. Flux stores the record in another one if a HelmRelease has a target namespace. */
    public static Optional<String> namespaceOf(JsonNode object) {
        return content(object)
                .map(content -> content.path("namespace").asText())
                .filter(NameMapping.DNS_LABEL.asMatchPredicate());
    }

    /** The names of the CRDs in the chart's folder {@code crds}. Helm installs them once, and does not list them in the manifest. */
    public static Set<String> definitionsOf(JsonNode object) {
        var names = new TreeSet<String>();
        for (JsonNode file : content(object).orElseGet(Json::object).at("/chart/files")) {
            if (file.path("name").asText().matches("crds/.*[.](yaml|yml|json)")
                    && file.path("data").isTextual()) {
                try {
                    var _ = HelmManifest.edit(
                            new String(file.path("data").binaryValue(), StandardCharsets.UTF_8), (kind, each) -> {
                                if (kind.equals(TransformedKinds.DEFINITION)) {
                                    names.add(each.at("/metadata/name").asText());
                                }
                                return true;
                            });
                } catch (IOException unreadable) {
                    // Helm has not installed it either.
                }
            }
        }
        return names;
    }

    /** The hooks in a record, each as {@code KIND/NAME}. */
    public static Set<String> hooksOf(JsonNode object) {
        return content(object).stream()
                .flatMap(content -> content.path("hooks").valueStream())
                .map(hook ->
                        hook.path("kind").asText() + "/" + hook.path("name").asText())
                .collect(Collectors.toSet());
    }

    /**
     * The objects that Helm takes for those of a revision, hooks included. One that names no namespace has that of the release, whatever
     * its scope. None for an object that is not a record, or is so damaged that Helm cannot read it either.
     *
     * @return empty if the record cannot be parsed
     */
    public static Optional<Set<ObjectKey>> objectsOf(JsonNode object) {
        var listed = new LinkedHashSet<ObjectKey>();
        try {
            Optional<ObjectNode> content = read(object);
            if (content.isPresent()) {
                editObjects(content.get(), (kind, each) -> {
                    listed.add(key(content.get(), kind, each));
                    return true;
                });
            }
            return Optional.of(listed);
        } catch (IOException invalid) {
            return Optional.empty();
        }
    }

    /**
     * Removes objects from the manifest and the hooks of a record.
     *
     * @param objects as {@link #objectsOf} has them, or without a namespace if they are cluster-scoped
     */
    public static void remove(ObjectNode record, Set<ObjectKey> objects) {
        change(
                record,
                content -> editObjects(content, (kind, each) -> {
                    ObjectKey key = key(content, kind, each);
                    return !objects.contains(key) && !objects.contains(new ObjectKey(kind, "", key.name()));
                }));
    }

    /** Replaces the names of namespaces, if the object is a record. A rollback writes its objects, so their references change too. */
    static void replace(ObjectNode record, UnaryOperator<String> map) {
        change(record, content -> {
            String original = content.path("namespace").asText();
            FieldPaths.replace(content, "namespace", map);
            editObjects(content, (kind, each) -> {
                String namespace = each.at("/metadata/namespace").asText(original);
                if (kind.equals(TransformedKinds.SERVICE)
                        && !map.apply(namespace).equals(namespace)) {
                    // The original may have them. Without them, a rollback keeps the ports that the Service has.
                    FieldPaths.maps(each, "spec", spec -> spec.remove("healthCheckNodePort"));
                    FieldPaths.maps(each, "spec ports *", port -> port.remove("nodePort"));
                }
                NamespaceReferences.replace(kind, each, map);
                return true;
            });
        });
    }

    /** Changes the objects in a record, and the values of the user and of the chart, which the next upgrade may reuse. */
    static void edit(ObjectNode record, BiConsumer<GroupKind, ObjectNode> objects, Consumer<JsonNode> values) {
        change(record, content -> {
            values.accept(content.path("config"));
            values.accept(content.at("/chart/values"));
            editObjects(content, (kind, each) -> {
                objects.accept(kind, each);
                return true;
            });
        });
    }

    private static ObjectKey key(JsonNode content, GroupKind kind, JsonNode object) {
        String namespace = object.at("/metadata/namespace").asText("");
        return new ObjectKey(
                kind,
                namespace.isEmpty() ? content.path("namespace").asText() : namespace,
                object.at("/metadata/name").asText(""));
    }

    private static void editObjects(ObjectNode content, HelmManifest.Editor editor) throws IOException {
        var _ = editManifest(content, editor);
        for (var hooks = content.path("hooks").elements(); hooks.hasNext(); ) {
            if (hooks.next() instanceof ObjectNode hook && !editManifest(hook, editor)) {
                hooks.remove();
            }
        }
    }

    /** Returns whether anything is left of the manifest. */
    private static boolean editManifest(ObjectNode holder, HelmManifest.Editor editor) throws IOException {
        String before = holder.path("manifest").asText("");
        String after = HelmManifest.edit(before, editor);
        if (!after.equals(before)) {
            holder.put("manifest", after);
        }
        return !after.isEmpty();
    }

    private interface Change {
        void apply(ObjectNode content) throws IOException;
    }

    private static void change(ObjectNode record, Change change) {
        Optional<ObjectNode> before = content(record);
        if (before.isEmpty()) {
            return;
        }
        ObjectNode after = before.get().deepCopy();
        try {
            change.apply(after);
        } catch (IOException invalid) {
            // The planner does not restore such a record to another namespace: see objectsOf.
            return;
        }
        if (!after.equals(before.get())) {
            byte[] packed = Base64.getEncoder().encode(pack(Json.bytes(after)));
            record.withObjectProperty("data")
                    .put(
                            "release",
                            isSecret(record)
                                    ? Base64.getEncoder().encodeToString(packed)
                                    : new String(packed, StandardCharsets.US_ASCII));
        }
    }

    private static boolean isSecret(JsonNode object) {
        return object.path("type").asText().equals("helm.sh/release.v1");
    }

    private static Optional<ObjectNode> content(JsonNode object) {
        try {
            return read(object);
        } catch (IOException invalid) {
            return Optional.empty();
        }
    }

    /** Empty for an object that is not a record, or that Helm cannot decode either. */
    private static Optional<ObjectNode> read(JsonNode object) throws IOException {
        if (!isRecord(object)) {
            return Optional.empty();
        }
        byte[] json;
        try {
            // Go's decoder skips line breaks, as this one does.
            Base64.Decoder base64 = Base64.getMimeDecoder();
            byte[] packed = base64.decode(object.at("/data/release").textValue());
            json = unpack(isSecret(object) ? base64.decode(packed) : packed);
        } catch (ZipException | EOFException | IllegalArgumentException damaged) {
            return Optional.empty();
        }
        if (Json.mapper().readTree(json) instanceof ObjectNode content) {
            return Optional.of(content);
        }
        throw new IOException("not a release");
    }

    private static byte[] unpack(byte[] release) throws IOException {
        // Source: Helm, pkg/storage/driver/util.go, decodeRelease: old releases are not compressed.
        if (release.length < 2 || release[0] != 0x1f || release[1] != (byte) 0x8b) {
            return release;
        }
        try (var in = new GZIPInputStream(new ByteArrayInputStream(release))) {
            byte[] content = in.readNBytes(LARGEST + 1);
            if (content.length > LARGEST) {
                throw new IOException("too large for a release");
            }
            return content;
        }
    }

    private static byte[] pack(byte[] content) {
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException("memory cannot fail to be written", e);
        }
        return packed.toByteArray();
    }
}
