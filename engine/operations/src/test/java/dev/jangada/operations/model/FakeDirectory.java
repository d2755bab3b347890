package dev.jangada.operations.model;

import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A directory of text files without subdirectories: the data of a volume, or the keys of a host. */
final class FakeDirectory {

    record File(String text, Instant modified) {}

    private final SortedMap<String, File> files = new TreeMap<>();

    synchronized void write(String name, String text, Instant time) {
        files.put(name, new File(text, time));
    }

    synchronized void delete(Predicate<String> names) {
        files.keySet().removeIf(names);
    }

    synchronized SortedMap<String, File> files() {
        return new TreeMap<>(files);
    }

    /** The text of each file, by its name. */
    synchronized Map<String, String> content() {
        var content = new TreeMap<String, String>();
        files.forEach((name, file) -> content.put(name, file.text()));
        return content;
    }
}
