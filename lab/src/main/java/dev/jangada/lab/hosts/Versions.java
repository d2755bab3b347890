package dev.jangada.lab.hosts;

import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The versions of what {@code lab/parts} builds, as {@code lab/tools} pins them. */
final class Versions {

    /** For example {@code v3.6.16}. */
    static final String ETCD = pinned("etcd", "go.etcd.io/etcd/server/v3");

    private Versions() {}

    private static String pinned(String tool, String module) {
        Path file = Parts.root().resolve("lab/tools").resolve(tool).resolve("go.mod");
        try {
            return Files.readAllLines(file).stream()
                    .map(line -> List.of(line.strip().split(" ", -1)))
                    .filter(words -> words.size() > 1 && words.getFirst().equals(module))
                    .map(words -> words.get(1))
                    .findFirst()
                    .orElseThrow(() -> new LabException(file + " does not pin " + module));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
