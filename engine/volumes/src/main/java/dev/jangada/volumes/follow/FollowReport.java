package dev.jangada.volumes.follow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.status.WalStatus;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.RecentFiles;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.volumes.wal.RecentWal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the recorder knows about each primary, for the status. It is a recent file, because it has names, and it is written only when it
 * changes. How far a log is stored comes from the names of its files.
 */
public record FollowReport(List<Server> servers) {

    private static final String FILE_KIND = "wal-report";

    /**
     * One PVC.
     *
     * @param stream its newest stream; empty text if it has none
     * @param began when the log that leads to that stream begins
     * @param withoutBackupSince present if no volume backup leads to the end of the stream
     * @param problem why the server cannot be read
     */
    public record Server(
            String volume,
            String stream,
            Optional<Instant> began,
            Optional<Instant> withoutBackupSince,
            Optional<Remark> problem) {}

    void save(RecentWal recent) {
        ObjectNode json = Json.object().put("formatVersion", 1);
        ArrayNode array = json.putArray("servers");
        for (Server server : servers) {
            ObjectNode one = array.addObject().put("volume", server.volume()).put("stream", server.stream());
            server.began().ifPresent(time -> one.put("began", time.toString()));
            server.withoutBackupSince().ifPresent(time -> one.put("withoutBackupSince", time.toString()));
            server.problem().ifPresent(why -> why.write(one.putObject("problem")::put));
        }
        RecentFiles files = recent.repository().recent();
        List<String> earlier = names(recent, files.list());
        // The number, and not the clock, tells which is the newest.
        long number = earlier.isEmpty()
                ? 0
                : HexFormat.fromHexDigitsToLong(earlier.getLast()
                                .substring(recent.prefix(FILE_KIND).length()))
                        + 1;
        recent.repository().requireSame();
        files.save(
                recent.prefix(FILE_KIND) + HexFormat.of().toHexDigits(number),
                files.encrypt(json.toString().getBytes(StandardCharsets.UTF_8)));
        if (files.checkDeletePermission().isEmpty()) {
            // A status may have just listed the last one.
            earlier.reversed().stream().skip(1).forEach(files::remove);
        }
    }

    private static List<String> names(RecentWal recent, NavigableMap<String, Long> listing) {
        return listing.keySet().stream()
                .filter(Pattern.compile(recent.prefix(FILE_KIND) + "[0-9a-f]{16}")
                        .asMatchPredicate())
                .toList();
    }

    /** The state of each reported server, with two requests; empty if no recorder has reported. */
    public static Optional<List<WalStatus.Database>> status(Repository repository, String cluster) {
        var recent = new RecentWal(repository, cluster);
        NavigableMap<String, Long> listing = repository.recent().list();
        List<RecentWal.Name> stored = recent.among(listing);
        return names(recent, listing).reversed().stream()
                .findFirst()
                .flatMap(name -> read(repository, name))
                .map(json -> json.path("servers")
                        .valueStream()
                        .map(server -> new WalStatus.Database(
                                server.path("volume").asText(),
                                stored.stream()
                                        .filter(name -> name.stream()
                                                .equals(server.path("stream").asText()))
                                        .map(name -> name.span().until())
                                        .max(Comparator.naturalOrder()),
                                server.optional("began").map(time -> Instant.parse(time.asText())),
                                server.optional("withoutBackupSince").map(time -> Instant.parse(time.asText())),
                                server.optional("problem")
                                        .map(why -> Remark.read(
                                                        field -> why.path(field).asText())
                                                .localized())))
                        .toList());
    }

    private static Optional<JsonNode> read(Repository repository, String name) {
        try {
            Optional<byte[]> content = repository.recent().read(name);
            return content.isPresent() ? Optional.of(Json.mapper().readTree(content.get())) : Optional.empty();
        } catch (MalformedException | IOException reportedByChecks) {
            return Optional.empty();
        }
    }
}
