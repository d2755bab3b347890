package dev.jangada.volumes.mount;

import dev.jangada.filetree.DatabaseFile;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.hosts.CommandResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * What a short look into a directory on a node shows.
 *
 * @param usedBytes its disk space; empty if adding it up takes more than a few seconds
 * @param database a file by which a database is recognized, if one is found near the top
 */
public record DirectoryContent(Optional<Long> usedBytes, Optional<DatabaseFile> database) {
    /** What is asked about a directory. */
    public record Question(String path, boolean wantsSize, boolean wantsDatabase) {}

    /**
     * Looks into directories, one after the other.
     *
     * @param limit after this time, no further directory is begun
     * @return the answers to the first questions, and at least to one
     */
    public static List<DirectoryContent> of(NodeHost host, List<Question> questions, Duration limit) {
        Stream<String> arguments = Stream.concat(
                Stream.of(
                        "contents",
                        Long.toString(limit.toSeconds()),
                        DatabaseKind.ALL_NAMES,
                        DatabaseKind.SQLITE_HEADER),
                questions.stream()
                        .flatMap(each -> Stream.of(
                                (each.wantsSize ? "size" : "-") + (each.wantsDatabase ? "database" : "-"), each.path)));
        return host.fields(arguments).stream()
                .gather(Gatherers.windowFixed(2))
                .map(answer -> new DirectoryContent(bytes(answer.getFirst()), databaseFile(answer.getLast())))
                .toList();
    }

    private static Optional<Long> bytes(String output) {
        return Optional.of(output.strip())
                .filter(kibibytes -> kibibytes.matches("\\d{1,15}"))
                .map(kibibytes -> Long.parseLong(kibibytes) << 10);
    }

    private static Optional<DatabaseFile> databaseFile(String output) {
        return output.lines()
                .filter(line -> line.matches("[dfs] .+"))
                .flatMap(line -> (line.startsWith("s")
                                ? Optional.of(DatabaseKind.SQLITE)
                                : DatabaseKind.ofName(line.substring(2).replaceFirst(".*/", ""), line.startsWith("d")))
                        .map(kind -> new DatabaseFile(kind, CommandResult.printable(line.substring(2)))).stream())
                .findFirst();
    }
}
