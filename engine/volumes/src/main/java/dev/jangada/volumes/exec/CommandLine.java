package dev.jangada.volumes.exec;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Splits the command in an annotation into a program and its arguments. Both methods return nothing for an invalid command. */
public final class CommandLine {

    /** Pairs of opening and closing quotes. Source: github.com/firepear/qsplit, which K8up uses. */
    private static final String QUOTE_PAIRS = "''\"\"‹›«»「」『』";

    private static final Pattern ONE_WORD = Pattern.compile("\\P{IsWhite_Space}+");

    private CommandLine() {}

    /** Velero's form: a JSON array or one word. Several words are not split, because they are usually meant for a shell. */
    public static Optional<List<String>> ofHook(String value) {
        if (!value.startsWith("[")) {
            return ONE_WORD.matcher(value).matches() ? valid(List.of(value)) : Optional.empty();
        }
        try {
            JsonNode array = Json.mapper()
                    .reader()
                    .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .with(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
                    .readTree(value);
            return array.valueStream().allMatch(JsonNode::isTextual)
                    ? valid(array.valueStream().map(JsonNode::asText).toList())
                    : Optional.empty();
        } catch (IOException notJson) {
            return Optional.empty();
        }
    }

    /**
     * K8up's form: words with spaces between them. A quote counts only at the start of a word, and extends to the next closing quote; there
     * are no escapes. A JSON array is accepted too.
     */
    public static Optional<List<String>> ofDump(String value) {
        if (value.startsWith("[")) {
            return ofHook(value);
        }
        var words = new ArrayList<String>();
        var word = ONE_WORD.matcher(value);
        for (int at = 0; at < value.length() && word.find(at); ) {
            int quote = QUOTE_PAIRS.indexOf(value.charAt(word.start()));
            if (quote % 2 == 0) {
                int end = value.indexOf(QUOTE_PAIRS.charAt(quote + 1), word.start() + 1);
                if (end < 0) {
                    return Optional.empty();
                }
                words.add(value.substring(word.start() + 1, end));
                at = end + 1;
            } else {
                words.add(word.group());
                at = word.end();
            }
        }
        return valid(words);
    }

    private static Optional<List<String>> valid(List<String> words) {
        return words.isEmpty()
                        || words.getFirst().isBlank()
                        || String.join("", words).contains("\0")
                ? Optional.empty()
                : Optional.of(List.copyOf(words));
    }
}
