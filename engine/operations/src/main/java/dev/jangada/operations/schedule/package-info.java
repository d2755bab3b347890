/**
 * The nightly run of a {@link dev.jangada.operations.Cluster}: create, verify, forget and prune, with retries, a status file and metrics.
 * Begin with {@link dev.jangada.operations.schedule.Nightly}. Must not use a terminal.
 */
@NullMarked
package dev.jangada.operations.schedule;

import org.jspecify.annotations.NullMarked;
