package dev.jangada.volumes.database;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.Pods;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A database that Jangada can back up, load and check with the programs in its container. */
public sealed interface DatabaseServer extends CheckedServer permits Postgresql, DumpedServer {

    static Stream<DatabaseServer> all() {
        return Stream.of(DatabaseKind.values())
                .map(Database::of)
                .filter(Database::hasOwnMethod)
                .map(DatabaseServer.class::cast);
    }

    /** Whether a product that a volume backup names is one of these servers. */
    static boolean isProduct(String product) {
        return all().map(DatabaseServer::product).anyMatch(product::equals);
    }

    /** The server that a container of a Pod runs now. Jobs and toolboxes use the same images only for their clients. */
    static Optional<Database> runningIn(JsonNode pod, JsonNode container) {
        boolean isReady = pod.at("/status/containerStatuses")
                .valueStream()
                .anyMatch(status -> status.path("name").equals(container.path("name"))
                        && status.path("ready").asBoolean());
        return Database.ofImage(Pods.imageName(container))
                .filter(database -> database.hasOwnMethod() && isReady && serves(container));
    }

    /** Whether a container of a Pod or template runs the server of any known database. */
    static boolean isStartedBy(JsonNode container) {
        return Database.ofImage(Pods.imageName(container)).isPresent() && serves(container);
    }

    private static boolean serves(JsonNode container) {
        boolean hasDefaultCommand = container.path("command").isEmpty()
                && container.at("/args/0").asText("-").matches("-.*|postgres|mysqld|mariadbd|mongod");
        return hasDefaultCommand || container.has("ports") || container.has("readinessProbe");
    }

    /**
     * Has these actions: {@code dump}; {@code check}, whether a dump could be loaded now; {@code load BYTES OPTIONS}; and for drills,
     * {@code start} and {@code drill}; for a copy beside production, {@code login} and {@code client}.
     */
    DatabaseScript script();

    /** The name under which its dump is stored. */
    String dumpFileName();

    /**
     * Starts a dump of all its databases.
     *
     * @throws Problem if it cannot be started
     */
    default DumpStream dump(PodExec exec, Container container) {
        return DumpStream.start(exec, container, script().command("dump"), Refusal::reason);
    }

    /** The files that a data directory has. Those of {@link #kind} also match a directory that has only logs. */
    List<String> dataDirectoryFiles();

    @Override
    default Optional<String> dataFile(Predicate<String> has) {
        return Optional.of(dataDirectoryFiles().getFirst())
                .filter(_ -> dataDirectoryFiles().stream().allMatch(has));
    }

    @Override
    default List<String> startCommand(String directory) {
        return script().command("start", directory);
    }

    @Override
    default List<String> checkCommand(List<String> expected) {
        return script().drill(expected);
    }

    /** Whether a dump that begins with this text has all databases of such a server. One of a single database needs a name that only the user knows. */
    boolean canLoad(String head);

    /**
     * Reads a whole dump, and returns its parts in the order of loading.
     *
     * @throws Problem if it is damaged, or no server can load it
     */
    List<DumpPart> parts(DumpFile dump) throws IOException;
}
