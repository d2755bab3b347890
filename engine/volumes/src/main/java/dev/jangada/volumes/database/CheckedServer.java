package dev.jangada.volumes.database;

import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.StoredTree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A database whose server a drill can start without its entry point and its other members, and check. */
public sealed interface CheckedServer extends Database permits DatabaseServer, Redis, Etcd {

    static Stream<CheckedServer> all() {
        return Stream.of(DatabaseKind.values())
                .map(Database::of)
                .filter(CheckedServer.class::isInstance)
                .map(CheckedServer.class::cast);
    }

    /**
     * A file that the server has written, if a directory is its data directory.
     *
     * @param has whether a relative path exists there
     */
    Optional<String> dataFile(Predicate<String> has);

    /** The files of which one is written at each start, and removed or emptied at the end; none if the product has no such file. */
    default List<String> filesOfRunningServer() {
        return List.of();
    }

    /** What tells a data directory from those of other installations; empty if the product has nothing of the kind. */
    default String identity(StoredTree files, String directory) {
        return "";
    }

    /** Starts the server by itself. */
    List<String> startCommand(String directory);

    /** Whether {@link #startCommand} picks what it needs from the arguments and variables of the original container. */
    default boolean takesOriginalSettings() {
        return true;
    }

    /** The variables with which its clients reach the server of {@link #startCommand}, whose socket is in a directory. */
    default Map<String, String> clientVariables(String sockets) {
        return Map.of();
    }

    /** @param expected the identities, or else the data directories, of which the server must have one */
    List<String> checkCommand(List<String> expected);
}
