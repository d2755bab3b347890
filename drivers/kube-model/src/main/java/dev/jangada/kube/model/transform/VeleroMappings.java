package dev.jangada.kube.model.transform;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the ConfigMaps with which Velero changes storage classes, images and nodes. It finds them by their labels. */
public final class VeleroMappings {

    private VeleroMappings() {}

    /**
     * The mappings in a file, as {@link Mappings#parse} reads them.
     *
     * @param file its name, for messages
     * @param text ConfigMaps or lists of them; other objects are ignored
     * @throws Problem if it is not valid YAML, or has no mapping
     */
    public static List<String> read(String file, String text) {
        var words = new ArrayList<String>();
        KubeYaml.readAll(file, text).stream()
                .flatMap(document ->
                        document.has("items") ? document.path("items").valueStream() : Stream.of(document))
                .forEach(configMap -> add(configMap, words));
        if (words.isEmpty()) {
            throw new Problem(ExitCode.USAGE, TransformMessage.NO_VELERO_MAPPINGS, file);
        }
        return words;
    }

    private static void add(JsonNode configMap, List<String> words) {
        JsonNode labels = configMap.at("/metadata/labels");
        for (Map.Entry<String, JsonNode> entry : configMap.path("data").properties()) {
            String value = entry.getValue().asText().strip();
            if (labels.has("velero.io/change-storage-class")) {
                words.add(MappingType.STORAGE_CLASS.word(entry.getKey(), value));
            } else if (labels.has("velero.io/change-pvc-node-selector")) {
                words.add(MappingType.NODE.word(entry.getKey(), value));
            } else if (labels.has("velero.io/change-image-name")) {
                // The key is only a name for the rule.
                String[] parts = value.split("\\s*,\\s*", 2);
                words.add(MappingType.IMAGE_TEXT.word(parts[0], parts.length == 2 ? parts[1] : ""));
            }
        }
    }
}
