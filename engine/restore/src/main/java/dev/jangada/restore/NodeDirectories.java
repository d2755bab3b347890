package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.consequence.Consequence;
import java.util.Optional;

/** Looks at the directories of volumes on the target's nodes, for the planner of a restore. Must be safe for use by several threads. */
@FunctionalInterface
public interface NodeDirectories {

    /** For a planner that cannot reach the nodes. */
    NodeDirectories UNKNOWN = (_, _) -> Optional.empty();

    /**
     * The warning for a PVC that gets a {@code hostPath} or {@code local} PersistentVolume, and no files.
     *
     * @return empty if the directory has files, or cannot be checked
     */
    Optional<Consequence> check(ObjectKey pvc, JsonNode volume);
}
