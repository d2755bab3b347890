package dev.jangada.kube.dump;

import dev.jangada.kube.model.GroupKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The names of the files in a dump directory. */
final class DumpFiles {

    static final String NODES = "nodes.json";
    static final String NAMESPACES = "ns.json";
    static final String OBJECTS = "cluster-dump.json";
    static final String MANIFEST = "dump.json";

    /** Keeps the Secrets of a dump out of a Git repository around it. */
    static final String GITIGNORE = ".gitignore";

    /** The files that hold objects, in the order in which they are applied. */
    static final List<String> DATA = List.of(NODES, NAMESPACES, OBJECTS);

    static final Set<String> ALL = Set.of(NODES, NAMESPACES, OBJECTS, MANIFEST, GITIGNORE);

    static final GroupKind NODE = new GroupKind("", "Node");
    static final GroupKind NAMESPACE = new GroupKind("", "Namespace");

    private static final String COMPRESSED = ".gz";

    private DumpFiles() {}

    /** Finds a file of a dump, which may have been compressed. */
    static Optional<Path> find(Path directory, String name) {
        return Stream.of(name, name + COMPRESSED)
                .map(directory::resolve)
                .filter(Files::exists)
                .findFirst();
    }

    /** Returns a file's name without the suffix of a compressed file. */
    static String name(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.endsWith(COMPRESSED) ? name.substring(0, name.length() - COMPRESSED.length()) : name;
    }

    /** Returns the name of the file for objects of a kind. */
    static String of(GroupKind kind) {
        if (kind.equals(NODE)) {
            return NODES;
        }
        return kind.equals(NAMESPACE) ? NAMESPACES : OBJECTS;
    }
}
