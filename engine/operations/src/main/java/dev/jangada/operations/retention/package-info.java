/**
 * Removes backups, recorded changes, audit records and volume backups, for the command, the web UI and the scheduled run. It keeps what
 * the remaining backups and moments need. The retention rules themselves are in {@code backup} and {@code volumes}. It must not prune.
 */
@NullMarked
package dev.jangada.operations.retention;

import org.jspecify.annotations.NullMarked;
