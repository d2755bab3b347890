package dev.jangada.hosts.facts;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** The flags of a command line, as programs written in Go read them. */
final class Flags {

    private Flags() {}

    /** The values by flag name without leading hyphens; of a repeated flag, the last one. */
    static Map<String, String> parse(List<String> words) {
        var flags = new LinkedHashMap<String, String>();
        all(words).forEach((name, values) -> flags.put(name, values.getLast()));
        return flags;
    }

    /** All values of each flag, in their order. */
    static Map<String, List<String>> all(List<String> words) {
        var flags = new LinkedHashMap<String, List<String>>();
        BiConsumer<String, String> add = (name, value) ->
                flags.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (!word.startsWith("-")) {
                continue;
            }
            String flag = word.replaceFirst("^--?", "");
            int equals = flag.indexOf('=');
            if (equals >= 0) {
                add.accept(flag.substring(0, equals), flag.substring(equals + 1));
            } else if (i + 1 < words.size() && !words.get(i + 1).startsWith("-")) {
                add.accept(flag, words.get(++i));
            } else {
                add.accept(flag, "true");
            }
        }
        return flags;
    }
}
