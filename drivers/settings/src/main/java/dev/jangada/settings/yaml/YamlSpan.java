package dev.jangada.settings.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.yaml.KubeYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;

/**
 * A YAML value with its place in the text, for edits that keep everything around it.
 *
 * @param value the content, with every scalar as a string
 * @param start the index of its first character
 * @param end the index after its last character, without comments that follow
 * @param column the column of its keys or hyphens, from 0
 * @param isFlow whether it is a map or list in brackets
 * @param children the values of a map in the order of its keys, or the items of a list
 */
public record YamlSpan(JsonNode value, int start, int end, int column, boolean isFlow, List<YamlSpan> children) {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /**
     * Reads the one document of a text.
     *
     * @return empty if the text has only comments
     * @throws MalformedYamlException also for an alias, or a key that occurs twice
     */
    public static Optional<YamlSpan> read(String text) throws MalformedYamlException {
        // It finds syntax errors, and limits the depth.
        if (YamlReader.read(text).isEmpty()) {
            return Optional.empty();
        }
        Parser parser = KubeYaml.events(text);
        Event first = parser.getEvent();
        while (!(first instanceof NodeEvent)) {
            first = parser.getEvent();
        }
        return Optional.of(read(text, parser, first));
    }

    private static YamlSpan read(String text, Parser parser, Event event) throws MalformedYamlException {
        int start = event.getStartMark().getIndex();
        int end = event.getEndMark().getIndex();
        if (event instanceof ScalarEvent scalar) {
            JsonNode value = YamlReader.scalar(scalar, 0) instanceof YamlValue.Nothing
                    ? NODES.nullNode()
                    : NODES.textNode(scalar.getValue());
            return new YamlSpan(value, start, end, event.getStartMark().getColumn(), false, List.of());
        }
        if (!(event instanceof CollectionStartEvent collection)) {
            throw new MalformedYamlException(event.getStartMark().getLine() + 1, "aliases are not supported");
        }
        boolean isMap = event.is(Event.ID.MappingStart);
        ObjectNode map = NODES.objectNode();
        ArrayNode list = NODES.arrayNode();
        var children = new ArrayList<YamlSpan>();
        Event next = parser.getEvent();
        for (; next instanceof NodeEvent; next = parser.getEvent()) {
            YamlSpan child = read(text, parser, isMap ? parser.getEvent() : next);
            children.add(child);
            if (!isMap) {
                list.add(child.value());
            } else if (map.replace(((ScalarEvent) next).getValue(), child.value()) != null) {
                throw new MalformedYamlException(next.getStartMark().getLine() + 1, "a key occurs twice");
            }
        }
        // The event ends at the first key or hyphen, or behind the hyphen if the list is not indented.
        int column = event.getEndMark().getColumn() - (!isMap && end > start && text.charAt(end - 1) == '-' ? 1 : 0);
        int last = collection.isFlow()
                ? next.getEndMark().getIndex()
                : children.getLast().end();
        return new YamlSpan(isMap ? map : list, start, last, column, collection.isFlow(), List.copyOf(children));
    }

    /** The value of a key of this map. */
    public Optional<YamlSpan> field(String key) {
        int index = value.propertyStream().map(Map.Entry::getKey).toList().indexOf(key);
        return index < 0 ? Optional.empty() : Optional.of(children.get(index));
    }
}
