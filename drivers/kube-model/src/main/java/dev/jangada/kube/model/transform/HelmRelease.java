package dev.jangada.kube.model.transform;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Reads Helm's release record, a Secret or ConfigMap with compressed JSON, and changes the namespace in it. Without that
 * change, the next {@code helm upgrade} would work in the old namespace.
 *
 * <p>Source: pkg/storage/driver/util.go and pkg/action/upgrade.go of Helm.
 */
public final class HelmRelease {

    /** The maximum uncompressed size of a record; a Secret holds 1 MiB. */
    private static final int LARGEST = 64 << 20;

    /** A line with the field {@code name} or {@code namespace}. */
    private static final Pattern NAMED =
            Pattern.compile("([ \\t]+(namespace|name):[ \\t]*[\"']?)([a-z0-9-]+)(?=[\"']?[ \\t]*(?:#.*)?\\R?$)");

    private static final Pattern IS_NAMESPACE = Pattern.compile("kind:[ \\t]*[\"']?Namespace[\"']?\\s*");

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

    /** The hooks in a record, each as {@code KIND/NAME}. */
    public static Set<String> hooksOf(JsonNode object) {
        return content(object).stream()
                .flatMap(content -> content.path("hooks").valueStream())
                .map(hook ->
                        hook.path("kind").asText() + "/" + hook.path("name").asText())
                .collect(Collectors.toSet());
    }

    /** Replaces the names of namespaces, if the object is a readable release record. */
    static void replace(ObjectNode tree, UnaryOperator<String> map) {
        content(tree).ifPresent(content -> {
            FieldPaths.replace(content, "namespace", map);
            FieldPaths.replace(content, "manifest", text -> manifest(text, map));
            FieldPaths.replace(content, "hooks * manifest", text -> manifest(text, map));
            byte[] changed = Base64.getEncoder().encode(pack(Json.bytes(content)));
            ((ObjectNode) tree.path("data"))
                    .put(
                            "release",
                            isSecret(tree)
                                    ? Base64.getEncoder().encodeToString(changed)
                                    : new String(changed, StandardCharsets.US_ASCII));
        });
    }

    private static boolean isSecret(JsonNode object) {
        return object.path("type").asText().equals("helm.sh/release.v1");
    }

    private static Optional<ObjectNode> content(JsonNode object) {
        if (!isRecord(object)) {
            return Optional.empty();
        }
        try {
            byte[] packed =
                    Base64.getDecoder().decode(object.at("/data/release").textValue());
            byte[] release = isSecret(object) ? Base64.getDecoder().decode(packed) : packed;
            return Json.mapper().readTree(unpack(release)) instanceof ObjectNode content
                    ? Optional.of(content)
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            // Helm cannot read it either.
            return Optional.empty();
        }
    }

    private static byte[] unpack(byte[] release) throws IOException {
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

    /** Replaces only the namespaces of objects in the manifest's text. */
    private static String manifest(String text, UnaryOperator<String> map) {
        var whole = new StringBuilder(text.length());
        var document = new ArrayList<String>();
        // Every line with its end.
        for (String line : text.split("(?<=\n)", -1)) {
            if (line.startsWith("---")) {
                whole.append(document(document, map));
                document.clear();
            }
            document.add(line);
        }
        return whole.append(document(document, map)).toString();
    }

    private static String document(List<String> lines, UnaryOperator<String> map) {
        boolean isNamespace =
                lines.stream().anyMatch(line -> IS_NAMESPACE.matcher(line).matches());
        var document = new StringBuilder();
        boolean inMetadata = false;
        int indent = 0;
        for (String line : lines) {
            int blanks = line.length() - line.stripLeading().length();
            if (!line.isBlank() && blanks == 0 && line.charAt(0) != '#') {
                inMetadata = line.strip().equals("metadata:");
                indent = 0;
            } else if (inMetadata && indent == 0 && !line.isBlank() && line.charAt(blanks) != '#') {
                indent = blanks;
            }
            Matcher field = NAMED.matcher(line);
            boolean names = inMetadata
                    && blanks == indent
                    && field.lookingAt()
                    && (isNamespace || field.group(2).equals("namespace"));
            document.append(names ? field.group(1) + map.apply(field.group(3)) + line.substring(field.end()) : line);
        }
        return document.toString();
    }
}
