package dev.jangada.volumes.images;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import java.io.IOException;
import java.io.InputStream;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The file {@code images.json} of a backup of images.
 *
 * @param images by name, and then the one that most nodes had first
 * @param gaps why the other images are not stored, by name
 */
public record ImageList(List<StoredImage> images, SortedMap<String, Remark> gaps) {

    static final String FILE = "images.json";

    public static final ImageList EMPTY = new ImageList(List.of(), new TreeMap<>());

    private static final int FORMAT_VERSION = 1;

    public ImageList {
        images = images.stream()
                .sorted(Comparator.comparing(StoredImage::name)
                        .thenComparingInt(image -> -image.nodes().size())
                        .thenComparing(image -> image.root().digest())
                        .thenComparing(StoredImage::platform))
                .toList();
    }

    /** How many names are stored for all nodes that had them. */
    public int stored() {
        return (int) images.stream()
                .map(StoredImage::name)
                .filter(name -> !gaps.containsKey(name))
                .distinct()
                .count();
    }

    /** How many names should be stored. */
    public int wanted() {
        return stored() + gaps.size();
    }

    /** The images and gaps of some names. */
    public ImageList only(Predicate<String> names) {
        var some = new TreeMap<>(gaps);
        some.keySet().removeIf(names.negate());
        return new ImageList(
                images.stream().filter(image -> names.test(image.name())).toList(), some);
    }

    /** The tags under which nodes had different images or platforms. */
    public List<String> sharedNames() {
        var seen = new HashSet<String>();
        return images.stream()
                .map(StoredImage::name)
                .filter(name -> !seen.add(name))
                .distinct()
                .toList();
    }

    /** The workloads that no import can start, because they ask their registry every time. */
    public List<String> alwaysPulling() {
        return images.stream()
                .flatMap(image -> image.use().alwaysPulledBy().stream())
                .distinct()
                .sorted()
                .toList();
    }

    byte[] bytes() {
        ObjectNode json = Json.object().put("format", FORMAT_VERSION);
        ArrayNode all = json.putArray("images");
        for (StoredImage image : images) {
            ObjectNode entry = all.addObject()
                    .put("name", image.name())
                    .put("mediaType", image.root().mediaType())
                    .put("digest", image.root().digest())
                    .put("platform", image.platform())
                    .put("local", image.isLocal())
                    .put("bytes", image.bytes())
                    .put("installation", image.use().isForInstallation())
                    .put("mayPull", image.use().mayPull());
            image.nodes().forEach(entry.putArray("nodes")::add);
            image.use().alwaysPulledBy().forEach(entry.putArray("alwaysPulledBy")::add);
            image.blobs().forEach(entry.putArray("blobs")::add);
        }
        ObjectNode missing = json.putObject("gaps");
        gaps.forEach((name, why) -> why.write(missing.putObject(name)::put));
        return Json.bytes(json);
    }

    /** @throws Problem if it is damaged, or has a newer format */
    static ImageList read(InputStream file) {
        JsonNode json;
        try (file) {
            json = Json.mapper().readTree(file);
        } catch (IOException e) {
            throw new Problem(e, ExitCode.CORRUPT, ImageMessage.IMAGE_LIST_UNREADABLE);
        }
        if (json.path("format").asInt() != FORMAT_VERSION) {
            throw new Problem(ExitCode.FAILED, ImageMessage.IMAGE_LIST_UNREADABLE);
        }
        var gaps = new TreeMap<String, Remark>();
        json.path("gaps")
                .forEachEntry((name, why) ->
                        gaps.put(name, Remark.read(field -> why.path(field).asText())));
        return new ImageList(
                json.path("images").valueStream().map(ImageList::image).toList(), gaps);
    }

    private static StoredImage image(JsonNode json) {
        return new StoredImage(
                json.path("name").asText(),
                new Descriptor(
                        json.path("mediaType").asText(), json.path("digest").asText()),
                json.path("platform").asText(),
                json.path("local").asBoolean(),
                texts(json.path("nodes")),
                texts(json.path("blobs")),
                json.path("bytes").asLong(),
                new ImageUse(
                        json.path("installation").asBoolean(),
                        json.path("mayPull").asBoolean(),
                        texts(json.path("alwaysPulledBy"))));
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }
}
