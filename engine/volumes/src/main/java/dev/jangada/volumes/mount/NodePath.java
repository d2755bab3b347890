package dev.jangada.volumes.mount;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * What a path is on a node, without symbolic links.
 *
 * @param directory empty if it is none
 * @param device empty if it is no block device
 * @param systemDirectory the directory of the operating system that it is, by device and inode
 */
public record NodePath(Optional<String> directory, Optional<String> device, Optional<String> systemDirectory) {
    private static final int FIELDS_PER_PATH = 3;

    /** Keeps a command line short. */
    public static final int MAX_PER_COMMAND = 100;

    /** Asks a host about a path. */
    public static NodePath of(NodeHost host, String path) {
        return Objects.requireNonNull(all(host, List.of(path)).get(path));
    }

    /** Asks a host about many paths, with few commands. */
    public static Map<String, NodePath> all(NodeHost host, List<String> paths) {
        var found = new HashMap<String, NodePath>();
        paths.stream().gather(Gatherers.windowFixed(MAX_PER_COMMAND)).forEach(some -> {
            List<String> fields = host.fields(Stream.concat(
                    Stream.of("paths", String.join(" ", SystemDirectories.NEVER_OVERWRITTEN)), some.stream()));
            IntFunction<Optional<String>> field =
                    index -> fields.stream().skip(index).findFirst().filter(path -> path.startsWith("/"));
            for (int i = 0; i < some.size(); i++) {
                found.put(
                        some.get(i),
                        new NodePath(
                                field.apply(FIELDS_PER_PATH * i),
                                field.apply(FIELDS_PER_PATH * i + 1),
                                field.apply(FIELDS_PER_PATH * i + 2)));
            }
        });
        return found;
    }
}
