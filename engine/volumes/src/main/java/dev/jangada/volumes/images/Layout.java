package dev.jangada.volumes.images;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of an OCI image layout, in a snapshot or in an archive. */
final class Layout {

    static final String BLOBS = "blobs/sha256";

    /** Without a time, so that an unchanged directory is stored once. */
    static final NodeAttributes FILE = NodeAttributes.of(0600, Instant.EPOCH);

    static final NodeAttributes DIRECTORY = NodeAttributes.of(0700, Instant.EPOCH);

    private static final Pattern PLATFORM = Pattern.compile("\\w+/\\w+(/[\\w.]+)?");

    private Layout() {}

    /** Reads an index, a manifest or a configuration. */
    @FunctionalInterface
    interface Documents {
        JsonNode read(String file) throws IOException;
    }

    /**
     * The platform whose blobs an image has, with its variant. Unless an import names it, containerd 1.x also wants the blobs of all
     * compatible platforms, such as 386 on amd64.
     */
    static String platform(StoredImage image, Documents documents) throws IOException {
        JsonNode found = MissingNode.getInstance();
        // The blobs begin with the indexes, which the manifest and the configuration follow.
        for (int next = 1; next < image.blobs().size() && !found.has("architecture"); next++) {
            JsonNode document = documents.read(image.blobs().get(next - 1));
            String file = image.blobs().get(next);
            if (document.path("manifests").isEmpty()) {
                found = documents.read(file);
                break;
            }
            found = document.path("manifests")
                    .valueStream()
                    .filter(entry -> entry.path("digest").asText().endsWith(file))
                    .findFirst()
                    .orElse(MissingNode.getInstance())
                    .path("platform");
        }
        String platform = Stream.of("os", "architecture", "variant")
                .map(found::path)
                .map(JsonNode::asText)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("/"));
        return PLATFORM.matcher(platform).matches() ? platform : image.platform();
    }

    /**
     * The files beside the blobs. Of several images with one name, the first gets it.
     *
     * @param isNamed the names that the index may have
     * @param blobs finds a file of the images
     */
    static SortedMap<String, byte[]> documents(
            List<StoredImage> images, Predicate<String> isNamed, Function<String, Node> blobs) {
        ObjectNode index =
                Json.object().put("schemaVersion", 2).put("mediaType", "application/vnd.oci.image.index.v1+json");
        ArrayNode manifests = index.putArray("manifests");
        var taken = new HashSet<String>();
        for (StoredImage image : images) {
            image.names().stream()
                    .filter(isNamed.and(taken::add))
                    .forEach(name -> manifests
                            .addObject()
                            .put("mediaType", image.root().mediaType())
                            .put("digest", image.root().digest())
                            .put("size", blobs.apply(image.root().file()).size())
                            .putObject("annotations")
                            .put("io.containerd.image.name", name)
                            .put("org.opencontainers.image.ref.name", name));
        }
        return new TreeMap<>(Map.of(
                "index.json",
                Json.bytes(index),
                "oci-layout",
                Json.bytes(Json.object().put("imageLayoutVersion", "1.0.0"))));
    }
}
