package dev.jangada.kube.model.yaml;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.reader.ReaderException;

/**
 * Converts the documents of a YAML text to JSON, one after the other. Only anchored values are held in memory, until
 * their document ends.
 */
final class YamlToJson {

    /** The maximum nesting depth: more than any Kubernetes object has, and safe for the stack. */
    private static final int DEEPEST = 500;

    /** The maximum number of values created by aliases, because a small text could otherwise fill the memory. */
    private static final int MOST_REPEATED = 500_000;

    /** Duplicate fields are detected here, where their line is known. */
    private static final ObjectReader TREES =
            Json.mapper().reader().without(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY);

    private final YamlCharacters text;
    private final Parser parser;
    private final boolean repeatable;
    private final Map<String, Anchored> anchors = new HashMap<>();
    private long values;
    private long repeated;
    private int line;

    /**
     * The value of an anchor.
     *
     * @param size the number of values in it
     */
    private record Anchored(JsonNode tree, long size) {}

    YamlToJson(Reader text) {
        this(text, false);
    }

    /**
     * Reads a text.
     *
     * @param repeatable whether duplicate fields are allowed; both are written then, and JSON parsers use the last
     */
    YamlToJson(Reader text, boolean repeatable) {
        this.repeatable = repeatable;
        this.text = new YamlCharacters(text);
        this.parser = this.text.parser();
    }

    /**
     * The next document that is not empty; nothing at the end of the text.
     *
     * @throws Problem with the line, if it is not valid YAML
     */
    Optional<JsonNode> next() {
        try {
            while (begins()) {
                JsonNode tree = tree(take(), 0);
                anchors.clear();
                if (!tree.isNull()) {
                    return Optional.of(tree);
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("a tree in memory cannot fail to be written", e);
        }
    }

    /**
     * Writes all documents that are not empty. Line breaks between the values keep the line numbers of the YAML, for
     * error messages.
     *
     * @throws Problem with the line, if a document is not valid YAML
     * @throws IOException if it cannot be written
     */
    void writeAll(JsonGenerator out) throws IOException {
        while (begins()) {
            Event document = take();
            if (!(document instanceof ScalarEvent scalar && scalar(scalar).isNull())) {
                value(document, out, 0);
            }
            anchors.clear();
        }
        out.flush();
    }

    /** Moves to the first value of the next document, if there is one. */
    private boolean begins() {
        while (true) {
            Event event = peek();
            if (event.is(Event.ID.StreamEnd)) {
                return false;
            }
            if (event instanceof NodeEvent) {
                return true;
            }
            take();
        }
    }

    private Event peek() {
        try {
            return parser.peekEvent();
        } catch (YAMLException e) {
            throw notYaml(e);
        }
    }

    private Event take() {
        try {
            text.valueEnded();
            Event event = parser.getEvent();
            if (event instanceof ScalarEvent scalar && scalar.getValue().length() > YamlWindow.MAX_VALUE_CHARACTERS) {
                throw YamlWindow.valueTooLong(event.getEndMark().getLine() + 1);
            }
            return event;
        } catch (YAMLException e) {
            throw notYaml(e);
        }
    }

    /** Drops the exception and its message, because they contain text of the file, which may be secret. */
    private Problem notYaml(YAMLException e) {
        if (e.getCause() instanceof IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        if (e instanceof ReaderException) {
            return new Problem(ExitCode.USAGE, YamlMessage.CONTROL_CHARACTER, text.lastLineRead());
        }
        if (e instanceof MarkedYAMLException marked && marked.getProblemMark() != null) {
            OptionalInt blank = text.noBreakSpaceNear(marked.getProblemMark());
            if (blank.isPresent()) {
                return new Problem(ExitCode.USAGE, YamlMessage.NO_BREAK_SPACE, blank.getAsInt());
            }
            boolean tab = String.valueOf(marked.getProblem()).contains("(TAB)");
            return new Problem(
                    ExitCode.USAGE,
                    tab ? YamlMessage.TAB : YamlMessage.NOT_YAML,
                    marked.getProblemMark().getLine() + 1);
        }
        return new Problem(ExitCode.USAGE, YamlMessage.NOT_YAML, text.getLine() + 1);
    }

    private static Problem wrong(YamlMessage message, Event at) {
        return new Problem(ExitCode.USAGE, message, at.getStartMark().getLine() + 1);
    }

    private void value(Event event, JsonGenerator out, int depth) throws IOException {
        if (depth > DEEPEST) {
            throw wrong(YamlMessage.TOO_DEEP, event);
        }
        switch (event) {
            case AliasEvent alias -> out.writeTree(named(alias));
            case NodeEvent node
            when node.getAnchor() != null -> {
                long before = values;
                JsonNode tree = tree(node, depth);
                anchors.put(node.getAnchor(), new Anchored(tree, values - before));
                out.writeTree(tree);
            }
            default -> written(event, out, depth);
        }
    }

    /** Writes a value that is not an alias. */
    private void written(Event event, JsonGenerator out, int depth) throws IOException {
        values++;
        toItsLine(event, out);
        switch (event) {
            case ScalarEvent scalar -> scalar(out, scalar(scalar));
            case SequenceStartEvent _ -> {
                out.writeStartArray();
                for (Event item = take(); !item.is(Event.ID.SequenceEnd); item = take()) {
                    value(item, out, depth + 1);
                }
                out.writeEndArray();
            }
            case MappingStartEvent _ -> map(out, depth);
            default -> throw wrong(YamlMessage.NOT_YAML, event);
        }
    }

    private void toItsLine(Event event, JsonGenerator out) throws IOException {
        // A buffer holds values, not lines.
        if (!(out instanceof TokenBuffer)) {
            for (int wanted = event.getStartMark().getLine(); line < wanted; line++) {
                out.writeRaw('\n');
            }
        }
    }

    private void map(JsonGenerator out, int depth) throws IOException {
        out.writeStartObject();
        var fields = new HashSet<String>();
        ObjectNode merged = Json.object();
        for (Event key = take(); !key.is(Event.ID.MappingEnd); key = take()) {
            if (isMerge(key)) {
                Event source = take();
                merge(merged, source instanceof AliasEvent alias ? named(alias) : tree(source, depth + 1), key);
                continue;
            }
            String name = name(key);
            if (!fields.add(name) && !repeatable) {
                throw new Problem(
                        ExitCode.USAGE,
                        YamlMessage.DUPLICATE_KEY,
                        key.getStartMark().getLine() + 1,
                        name);
            }
            toItsLine(key, out);
            out.writeFieldName(name);
            value(take(), out, depth + 1);
        }
        for (Map.Entry<String, JsonNode> field : merged.properties()) {
            if (!fields.contains(field.getKey())) {
                out.writeFieldName(field.getKey());
                out.writeTree(field.getValue());
            }
        }
        out.writeEndObject();
    }

    private static boolean isMerge(Event key) {
        return key instanceof ScalarEvent scalar
                && scalar.isPlain()
                && scalar.getValue().equals("<<");
    }

    /** Applies the merge key {@code <<}: one map, or several of which the first has priority. */
    private static void merge(ObjectNode merged, JsonNode value, Event at) {
        for (JsonNode source : value instanceof ArrayNode list
                ? list
                : Json.mapper().createArrayNode().add(value)) {
            if (!(source instanceof ObjectNode map)) {
                throw wrong(YamlMessage.NOT_YAML, at);
            }
            map.properties().forEach(field -> merged.putIfAbsent(field.getKey(), field.getValue()));
        }
    }

    /** A key as a string, also if it is a number or a boolean. */
    private String name(Event key) {
        JsonNode name = key instanceof ScalarEvent scalar
                ? scalar(scalar)
                : key instanceof AliasEvent alias ? named(alias) : Json.object();
        if (!name.isValueNode()) {
            throw wrong(YamlMessage.NOT_YAML, key);
        }
        return name.asText();
    }

    private JsonNode tree(Event event, int depth) throws IOException {
        try (var buffer = new TokenBuffer(Json.mapper(), false)) {
            written(event, buffer, depth);
            return TREES.readTree(buffer.asParserOnFirstToken());
        }
    }

    private JsonNode named(AliasEvent alias) {
        Anchored anchored = anchors.get(alias.getAnchor());
        if (anchored == null) {
            throw wrong(YamlMessage.UNKNOWN_ALIAS, alias);
        }
        values += anchored.size();
        repeated += anchored.size();
        if (repeated > MOST_REPEATED) {
            throw wrong(YamlMessage.TOO_MANY_ALIASES, alias);
        }
        return anchored.tree();
    }

    private static void scalar(JsonGenerator out, JsonNode value) throws IOException {
        switch (value.getNodeType()) {
            case NULL -> out.writeNull();
            case BOOLEAN -> out.writeBoolean(value.booleanValue());
            case NUMBER -> {
                switch (value.numberType()) {
                    case INT -> out.writeNumber(value.intValue());
                    case LONG -> out.writeNumber(value.longValue());
                    case BIG_INTEGER -> out.writeNumber(value.bigIntegerValue());
                    default -> out.writeNumber(value.decimalValue());
                }
            }
            default -> out.writeString(value.textValue());
        }
    }

    private static JsonNode scalar(ScalarEvent scalar) {
        String tag = scalar.getTag();
        if (tag == null || tag.equals("!")) {
            return tag == null && scalar.isPlain()
                    ? YamlScalars.plain(scalar.getValue())
                    : TextNode.valueOf(scalar.getValue());
        }
        return YamlScalars.tagged(tag, scalar.getValue()).orElseThrow(() -> wrong(YamlMessage.NOT_YAML, scalar));
    }
}
