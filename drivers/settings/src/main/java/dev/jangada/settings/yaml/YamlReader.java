package dev.jangada.settings.yaml;

import dev.jangada.kube.model.yaml.YamlCharacters;
import java.io.StringReader;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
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

/** Reads YAML into {@link YamlValue}s. Aliases are not followed, so that no small file can be a large tree. */
public final class YamlReader {

    private static final int DEEPEST = 100;
    private static final String NO_BREAK_SPACE = "a no-break space stands where a plain one must be";

    private static final Set<String> NOTHING = Set.of("", "~", "null", "Null", "NULL");
    private static final Set<String> TRUTH = Set.of("true", "True", "TRUE", "false", "False", "FALSE");

    /** A leading zero has no meaning: {@code 030} is thirty, and not YAML 1.1's octal number. */
    private static final Pattern DECIMAL = Pattern.compile("[-+]?[0-9][0-9_]*");

    private static final Pattern HEXADECIMAL = Pattern.compile("0x[0-9a-fA-F]+");
    private static final Pattern FRACTION =
            Pattern.compile("[-+]?(?:\\.[0-9]+|[0-9]+(?:\\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?");

    private final String text;
    private final YamlCharacters characters;
    private final Parser parser;
    private int line = 1;

    private YamlReader(String text) {
        this.text = text;
        this.characters = new YamlCharacters(new StringReader(text));
        this.parser = characters.parser();
    }

    /**
     * Reads the one document of a text.
     *
     * @return nothing if the text is empty, or holds comments only
     * @throws MalformedYamlException if it is not YAML
     */
    public static Optional<YamlValue> read(String text) throws MalformedYamlException {
        return new YamlReader(text).document();
    }

    private Optional<YamlValue> document() throws MalformedYamlException {
        Optional<Event> first = nextDocument();
        if (first.isEmpty()) {
            return Optional.empty();
        }
        YamlValue value = value(first.get(), 0);
        if (nextDocument().isPresent()) {
            throw new MalformedYamlException(line);
        }
        return Optional.of(value);
    }

    /** The first event of the next document. */
    private Optional<Event> nextDocument() throws MalformedYamlException {
        for (Event event = take(); !event.is(Event.ID.StreamEnd); event = take()) {
            if (event instanceof NodeEvent) {
                return Optional.of(event);
            }
        }
        return Optional.empty();
    }

    private Event take() throws MalformedYamlException {
        try {
            characters.valueEnded();
            Event event = parser.getEvent();
            if (!event.is(Event.ID.StreamEnd)) {
                line = event.getStartMark().getLine() + 1;
            }
            return event;
        } catch (YAMLException e) {
            throw malformed(e);
        }
    }

    /**
     * The failure with the line of the mistake. If SnakeYAML fails only at the end of the text, as for a missing
     * quotation mark, the last event that it understood is nearer to the mistake.
     */
    private MalformedYamlException malformed(YAMLException e) {
        return switch (e) {
            case MarkedYAMLException marked
            when marked.getProblemMark() != null
                    && characters.noBreakSpaceNear(marked.getProblemMark()).isPresent() ->
                new MalformedYamlException(
                        characters.noBreakSpaceNear(marked.getProblemMark()).getAsInt(), NO_BREAK_SPACE);
            case MarkedYAMLException marked
            when marked.getProblemMark() != null ->
                new MalformedYamlException(
                        marked.getProblemMark().getIndex() < text.length()
                                ? marked.getProblemMark().getLine() + 1
                                : line,
                        firstLine(String.valueOf(marked.getProblem())));
            case ReaderException _ ->
                new MalformedYamlException(characters.lastLineRead(), firstLine(String.valueOf(e.getMessage())));
            default -> new MalformedYamlException(line, firstLine(String.valueOf(e.getMessage())));
        };
    }

    /** After the first line, the library's message quotes the file, which must not get into logs. */
    private static String firstLine(String reason) {
        return reason.lines().findFirst().orElse("");
    }

    private YamlValue value(Event event, int depth) throws MalformedYamlException {
        int at = line;
        if (depth > DEEPEST) {
            throw new MalformedYamlException(at, "nested too deep");
        }
        return switch (event) {
            case MappingStartEvent _ -> fields(at, depth);
            case SequenceStartEvent _ -> {
                var items = new ArrayList<YamlValue>();
                for (Event item = take(); !item.is(Event.ID.SequenceEnd); item = take()) {
                    items.add(value(item, depth + 1));
                }
                yield new YamlValue.Items(items, at);
            }
            case AliasEvent _ -> new YamlValue.Alias(at);
            case ScalarEvent scalar
            when scalar.isPlain() && scalar.getValue().contains(":\u00a0") ->
                throw new MalformedYamlException(at, NO_BREAK_SPACE);
            case ScalarEvent scalar -> scalar(scalar, at);
            default -> throw new MalformedYamlException(at, "a value is missing");
        };
    }

    private YamlValue fields(int at, int depth) throws MalformedYamlException {
        var fields = new ArrayList<YamlValue.Field>();
        for (Event key = take(); !key.is(Event.ID.MappingEnd); key = take()) {
            int where = line;
            if (!(key instanceof ScalarEvent name)) {
                throw new MalformedYamlException(where, "a key must be a word");
            }
            if (name.isPlain() && name.getValue().startsWith("\u00a0")) {
                throw new MalformedYamlException(where, NO_BREAK_SPACE);
            }
            fields.add(new YamlValue.Field(name.getValue(), where, value(take(), depth + 1)));
        }
        return new YamlValue.Fields(fields, at);
    }

    static YamlValue scalar(ScalarEvent scalar, int at) {
        String word = scalar.getValue();
        if (!scalar.isPlain() || scalar.getTag() != null) {
            return new YamlValue.Text(word, at);
        }
        if (NOTHING.contains(word)) {
            return new YamlValue.Nothing(at);
        }
        if (DECIMAL.matcher(word).matches()) {
            return new YamlValue.Whole(new BigInteger(word.replace("_", "")), word, at);
        }
        if (HEXADECIMAL.matcher(word).matches()) {
            return new YamlValue.Whole(new BigInteger(word.substring(2), 16), word, at);
        }
        return TRUTH.contains(word) || FRACTION.matcher(word).matches()
                ? new YamlValue.Other(word, at)
                : new YamlValue.Text(word, at);
    }
}
