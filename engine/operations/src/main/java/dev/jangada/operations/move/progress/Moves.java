package dev.jangada.operations.move.progress;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.status.InterruptedMove;
import dev.jangada.files.journal.Journal;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.operations.Cluster;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.restore.shared.SharedJournals;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The journals of the moves from one cluster. Their format is in {@code docs/design/move.md}. */
public final class Moves {

    private Moves() {}

    /** Has one folder for each move. */
    public static JournalFolders folders(Cluster source) {
        return new JournalFolders(source.stateFolder().resolve("moves"));
    }

    /** Their copies in the source cluster. */
    public static SharedJournals shared(Cluster source, LiveSource live, Supplier<EncryptionKey> key) {
        return new SharedJournals(live, SharedJournals.Type.MOVE, folders(source), source.restores()::machine, key);
    }

    /** Those that may have left their application down. */
    public static List<InterruptedMove> interrupted(Cluster source) {
        return folders(source).list().stream()
                .filter(folder -> !folder.isRunning())
                .flatMap(folder -> interrupted(folder).stream())
                .toList();
    }

    static Optional<InterruptedMove> interrupted(JournalFolder folder) {
        var lines = new ArrayList<JsonNode>();
        Journal.read(folder.journal(), line -> lines.add(line.document()));
        String namespaces = "";
        Optional<InterruptedMove> found = Optional.empty();
        for (JsonNode line : lines) {
            Optional<MovePhase> phase = MovePhase.of(line);
            if (line.has("request")) {
                namespaces = line.at("/request/namespaces")
                        .valueStream()
                        .map(JsonNode::asText)
                        .collect(Collectors.joining(","));
            } else if (phase.isPresent() && (phase.get().isSourceRunning() || phase.get() == MovePhase.MOVED)) {
                found = Optional.empty();
            } else if (phase.isPresent() && found.isEmpty()) {
                found = Optional.of(new InterruptedMove(
                        namespaces, Instant.parse(line.path("time").asText())));
            }
        }
        return found;
    }
}
