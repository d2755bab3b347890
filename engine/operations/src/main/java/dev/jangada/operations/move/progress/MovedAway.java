package dev.jangada.operations.move.progress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/**
 * What the annotations of a Namespace say about an application that has moved to another cluster. Every later backup has them, so they
 * outlast retention and the machine that ran the move.
 *
 * @param cluster where it runs now
 */
public record MovedAway(String namespace, String cluster, Instant time) {

    private static final String TO = "jangada.dev/moved-to";
    private static final String AT = "jangada.dev/moved-at";

    public static void mark(ObjectNode annotations, String cluster, Instant since) {
        annotations.put(TO, cluster).put(AT, since.toString());
    }

    public static void unmark(ObjectNode annotations) {
        annotations.remove(List.of(TO, AT));
    }

    public static Optional<MovedAway> of(KubeObject namespace) {
        JsonNode annotations = namespace.tree().at("/metadata/annotations");
        try {
            return Optional.of(new MovedAway(
                    namespace.name(),
                    annotations.path(TO).asText(),
                    Instant.parse(annotations.path(AT).asText())));
        } catch (DateTimeParseException none) {
            return Optional.empty();
        }
    }
}
