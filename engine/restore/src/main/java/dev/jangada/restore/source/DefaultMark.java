package dev.jangada.restore.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** What makes a class the default: an annotation, or {@code globalDefault} in a PriorityClass. */
public final class DefaultMark {

    private static final String ANNOTATION_END = "/is-default-class";

    private DefaultMark() {}

    public static boolean isSet(JsonNode tree) {
        return tree.path("globalDefault").asBoolean()
                || tree.at("/metadata/annotations").properties().stream()
                        .anyMatch(annotation -> annotation.getKey().endsWith(ANNOTATION_END)
                                && annotation.getValue().asBoolean());
    }

    static void remove(ObjectNode tree) {
        tree.remove("globalDefault");
        tree.at("/metadata/annotations")
                .properties()
                .removeIf(annotation -> annotation.getKey().endsWith(ANNOTATION_END));
    }
}
