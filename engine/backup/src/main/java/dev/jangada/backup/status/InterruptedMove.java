package dev.jangada.backup.status;

import java.time.Instant;

/**
 * A move from this cluster that has stopped its application, which has not been ready again.
 *
 * @param namespaces separated by commas
 */
public record InterruptedMove(String namespaces, Instant stopped) implements Interrupted {}
