package dev.jangada.volumes.images;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** The files of an OCI image layout, in a snapshot or in an archive. */
final class Layout {

    static final String BLOBS = "blobs/sha256";

    /** Without a time, so that an unchanged directory is stored once. */
    static final NodeAttributes FILE = NodeAttributes.of(0600, Instant.EPOCH);

    static final NodeAttributes DIRECTORY = NodeAttributes.of(0700, Instant.EPOCH);

    private Layout() {}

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
