package dev.jangada.lab.report;

import dev.jangada.lab.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;

/**
 * A named group of the tests that {@code ./run-tests} leaves out, as the file {@code .ci/shards} lists them.
 *
 * @param classes simple names of test classes; an ambiguous one has the end of its package before it, as {@code filetree/RoundTripTest}
 */
record Shard(Kind kind, String name, List<String> classes) {

    /** The sections of the file. */
    enum Kind {
        CORE,
        SLICES,
        SHARDS,
        /** Has the tests of its classes that are tagged {@code full}. The other kinds have their other long tests. */
        FULL,
        /** Has the tests that are tagged {@code kubespray}. */
        KUBESPRAY
    }

    /** All groups, in the order of the file. */
    static List<Shard> all() throws IOException {
        return parse(Files.readAllLines(Parts.root().resolve(".ci/shards")));
    }

    static List<Shard> parse(List<String> lines) {
        var shards = new LinkedHashMap<String, Shard>();
        Kind section = Kind.CORE;
        for (String line : lines) {
            if (line.startsWith("[")) {
                section = Kind.valueOf(line.replaceAll("\\W", "").toUpperCase(Locale.ROOT));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                List<String> words = List.of(line.split(" +"));
                Kind kind = section;
                Shard shard =
                        shards.computeIfAbsent(words.getFirst(), name -> new Shard(kind, name, new ArrayList<>()));
                if (shard.kind != kind) {
                    throw new IllegalArgumentException(".ci/shards has the name " + shard.name + " in two sections");
                }
                // The other words name programs.
                words.stream().filter(word -> word.endsWith("Test")).forEach(shard.classes::add);
            }
        }
        return List.copyOf(shards.values());
    }

    /** Whether an entry of a shard means this class, or the one that it is nested in. */
    static boolean names(String entry, String className) {
        return className.replaceFirst("\\$.*", "").endsWith("." + entry.replace('/', '.'));
    }

    boolean contains(TestMethod test) {
        return classes.stream().anyMatch(entry -> has(entry, test));
    }

    /** Whether one of the entries selects a test. A class that could not be loaded has unknown tags, so every entry that names it does. */
    boolean has(String entry, TestMethod test) {
        return names(entry, test.className())
                && (test.isUnknown()
                        || (test.needsShard()
                                && test.isFull() == (kind == Kind.FULL)
                                && test.needsKubespray() == (kind == Kind.KUBESPRAY)));
    }
}
