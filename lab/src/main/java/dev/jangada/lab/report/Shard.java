package dev.jangada.lab.report;

import dev.jangada.lab.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * A named group of the tests that are tagged {@code full}, as the file {@code .ci/shards} lists them.
 *
 * @param classes simple names of test classes; an ambiguous one has the end of its package before it, as {@code filetree/RoundTripTest}
 */
record Shard(String name, List<String> classes) {
    /** All shards, in the order of the file. */
    static List<Shard> all() throws IOException {
        var classes = new LinkedHashMap<String, List<String>>();
        for (String line : Files.readAllLines(Parts.root().resolve(".ci/shards"))) {
            if (!line.isBlank() && !line.startsWith("#")) {
                List<String> words = List.of(line.split(" +"));
                classes.computeIfAbsent(words.getFirst(), _ -> new ArrayList<>())
                        .addAll(words.subList(1, words.size()));
            }
        }
        return classes.entrySet().stream()
                .map(shard -> new Shard(shard.getKey(), shard.getValue()))
                .toList();
    }

    /** Whether an entry of a shard means this class, or the one that it is nested in. */
    static boolean names(String entry, String className) {
        return className.replaceFirst("\\$.*", "").endsWith("." + entry.replace('/', '.'));
    }

    boolean contains(String className) {
        return classes.stream().anyMatch(entry -> names(entry, className));
    }
}
