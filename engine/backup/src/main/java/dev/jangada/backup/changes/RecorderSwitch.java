package dev.jangada.backup.changes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.util.Optional;

/**
 * Whether the user wants a cluster to be recorded, as stored in {@code status/continuous.json}. Only the user switches a recorder off,
 * never its silence. A recorder that stores anything afterwards is on again, even if its version does not know that file.
 */
public enum RecorderSwitch {
    /** Nothing was recorded, and no recorder is expected. */
    UNUSED,
    /** A recorder should be running, whether or not it has stored anything. */
    ON,
    /** The user has switched the recorder off. */
    OFF;

    private static final String FILE = "continuous.json";
    private static final String CLUSTERS = "clusters";
    private static final String ENABLED = "enabled";
    private static final String STORED_UP_TO = "storedUpTo";

    /**
     * Reads the switch with one request. If the file is missing or not authentic, a log with changes means on.
     *
     * @throws Problem if the repository cannot be read
     */
    public static RecorderSwitch of(ChangeLog log) {
        JsonNode entry = load(log.repository()).path(CLUSTERS).path(log.cluster());
        if (!entry.path(ENABLED).isBoolean()) {
            return log.live().isPresent() ? ON : UNUSED;
        }
        // Two times of the log are compared, so the clock of the machine that switched it off does not matter.
        long end = entry.path(STORED_UP_TO).asLong(Long.MIN_VALUE);
        boolean hasGrown = log.storedUpTo()
                .filter(last -> last.time().toEpochMilli() > end)
                .isPresent();
        return entry.path(ENABLED).asBoolean() || hasGrown ? ON : OFF;
    }

    /** Stores that a recorder is expected, unless that is stored already. */
    public static void switchOn(Repository repository, String cluster) {
        save(repository, cluster, Json.object().put(ENABLED, true));
    }

    /** Stores that the log is meant to end where it ends now. Stop the recorder before opening the log. */
    public static void switchOff(ChangeLog log) {
        ObjectNode entry = Json.object().put(ENABLED, false);
        log.storedUpTo().ifPresent(end -> entry.put(STORED_UP_TO, end.time().toEpochMilli()));
        save(log.repository(), log.cluster(), entry);
    }

    private static void save(Repository repository, String cluster, ObjectNode entry) {
        ObjectNode document = load(repository);
        if (!entry.equals(document.path(CLUSTERS).path(cluster))) {
            document.withObjectProperty(CLUSTERS).set(cluster, entry);
            repository.status().save(FILE, document.toString());
        }
    }

    private static ObjectNode load(Repository repository) {
        Optional<String> stored = repository.status().load(FILE);
        try {
            return stored.isEmpty()
                    ? ChangesJson.document()
                    : ChangesJson.read(stored.get(), repository.location(), ObjectNode.class::cast);
        } catch (IOException e) {
            throw new IllegalStateException("an authentic " + FILE + " is not JSON", e);
        }
    }
}
