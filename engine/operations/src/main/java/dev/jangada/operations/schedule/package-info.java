/**
 * The scheduled run of a {@link dev.jangada.operations.Cluster}: backup, volumes, drill and copies, with retries, status files and metrics.
 * Begin with {@link dev.jangada.operations.schedule.ScheduledRun}. Must not use a terminal.
 */
@NullMarked
package dev.jangada.operations.schedule;

import org.jspecify.annotations.NullMarked;
