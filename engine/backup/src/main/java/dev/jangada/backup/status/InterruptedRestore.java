package dev.jangada.backup.status;

import java.time.Instant;

/**
 * A restore that has begun, has not ended, and is not running.
 *
 * @param source its source, as the user wrote it
 * @param clusterUid the UID of its target; empty if the user could not read it
 * @param server the API server of its target
 */
public record InterruptedRestore(String id, String source, Instant began, String clusterUid, String server)
        implements Interrupted {}
