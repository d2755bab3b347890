package dev.jangada.settings.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Gives a YAML text other content, and keeps its comments and layout where it can. */
public final class YamlRewrite {

    private record Edit(int start, int end, String text) {}

    private final String text;
    private final List<Edit> edits = new ArrayList<>();

    private YamlRewrite(String text) {
        this.text = text;
    }

    /**
     * The text with the wanted content. A key that is gone becomes a comment; a value that has changed is overwritten. If that does not
     * result in exactly this content, as in a file that is written like JSON, the text is rewritten without comments.
     *
     * @param wanted a map like {@link YamlSpan#value}; a number or boolean equals its text, and is written without quotes
     */
    public static String to(String text, JsonNode wanted) {
        try {
            String edited = added(replaced(text, wanted), wanted);
            if (YamlSpan.read(edited)
                    .filter(root -> isSame(root.value(), wanted))
                    .isPresent()) {
                return edited;
            }
        } catch (MalformedYamlException writtenAnew) {
            // An edit has broken the syntax.
        }
        var fresh = new YamlInsertions("", Optional.empty());
        fresh.append(wanted, _ -> "");
        return fresh.text();
    }

    private static String replaced(String text, JsonNode wanted) throws MalformedYamlException {
        var rewrite = new YamlRewrite(text);
        YamlSpan.read(text).ifPresent(root -> rewrite.replace(root, wanted));
        var result = new StringBuilder(text);
        rewrite.edits.reversed().forEach(edit -> result.replace(edit.start(), edit.end(), edit.text()));
        return result.toString();
    }

    private void replace(YamlSpan place, JsonNode wanted) {
        JsonNode old = place.value();
        if (isSame(old, wanted) || (old.isNull() && wanted.isObject())) {
            return;
        }
        if (old.isObject() && wanted.isObject() && !place.isFlow()) {
            int from = lineStart(place.start());
            for (Map.Entry<String, JsonNode> field : old.properties()) {
                YamlSpan child = place.field(field.getKey()).orElseThrow();
                if (wanted.has(field.getKey())) {
                    replace(child, wanted.get(field.getKey()));
                } else {
                    commentOut(field.getKey(), place.column(), from, child.end());
                }
                from = child.end();
            }
        } else if (isSameList(old, wanted)) {
            for (int i = 0; i < old.size(); i++) {
                replace(place.children().get(i), wanted.get(i));
            }
        } else {
            String gap = place.end() > place.start() ? "" : " ";
            edits.add(new Edit(place.start(), place.end(), gap + YamlInsertions.flow(wanted)));
        }
    }

    private void commentOut(String key, int column, int from, int end) {
        Matcher line = Pattern.compile("(?m)^ {" + column + "}[\"']?" + Pattern.quote(key) + "[\"']? *:")
                .matcher(text);
        if (line.find(from) && line.end() <= end) {
            String lines = text.substring(line.start(), end);
            edits.add(new Edit(line.start(), end, lines.replaceAll("(?m)^ {0," + column + "}", "$0# ")));
        }
    }

    private int lineStart(int at) {
        return text.lastIndexOf('\n', at - 1) + 1;
    }

    private static String added(String text, JsonNode wanted) throws MalformedYamlException {
        Optional<YamlSpan> root = YamlSpan.read(text);
        var insertions = new YamlInsertions(text, root);
        ObjectNode sections = root.isPresent() ? missing(root.get(), wanted, insertions) : (ObjectNode) wanted;
        if (!sections.isEmpty()) {
            insertions.append(sections, _ -> "");
        }
        return insertions.text();
    }

    /** Extends the maps below a value, and returns the keys that it lacks itself. */
    private static ObjectNode missing(YamlSpan place, JsonNode wanted, YamlInsertions insertions) {
        ObjectNode missing = JsonNodeFactory.instance.objectNode();
        if (isSameList(place.value(), wanted)) {
            for (int i = 0; i < wanted.size(); i++) {
                extend(place, place.children().get(i), wanted.get(i), insertions);
            }
        }
        wanted.forEachEntry((key, value) -> place.field(key)
                .ifPresentOrElse(child -> extend(place, child, value, insertions), () -> missing.set(key, value)));
        return missing;
    }

    private static void extend(YamlSpan parent, YamlSpan place, JsonNode wanted, YamlInsertions insertions) {
        ObjectNode more = missing(place, wanted, insertions);
        if (!more.isEmpty()) {
            insertions.add(parent, place, more);
        }
    }

    private static boolean isSameList(JsonNode old, JsonNode wanted) {
        return old.isArray() && wanted.isArray() && old.size() == wanted.size();
    }

    /** A map whose keys are all commented out has no value. */
    private static boolean isSame(JsonNode old, JsonNode wanted) {
        if (wanted.isObject()) {
            return (old.isObject() || old.isNull())
                    && old.size() == wanted.size()
                    && wanted.propertyStream().allMatch(field -> isSame(old.path(field.getKey()), field.getValue()));
        }
        return isSameList(old, wanted)
                ? IntStream.range(0, old.size()).allMatch(i -> isSame(old.get(i), wanted.get(i)))
                : old.equals(wanted.isBoolean() || wanted.isNumber() ? TextNode.valueOf(wanted.asText()) : wanted);
    }
}
