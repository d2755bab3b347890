package dev.jangada.kube.cluster.restore;

import com.fasterxml.jackson.databind.JsonNode;

/** Looks at the directories of volumes on the target's nodes, for the planner of a restore. Must be safe for use by several threads. */
@FunctionalInterface
public interface NodeDirectories {

    /** For a planner that cannot reach the nodes. */
    NodeDirectories UNKNOWN = _ -> false;

    /** Whether the directory of a {@code hostPath} or {@code local} PersistentVolume is known to be missing or empty on each node that can mount it. */
    boolean isLost(JsonNode volume);
}
