/**
 * Drills of a {@link dev.jangada.operations.Cluster}: chooses the backup, host and programs, adds the user's check and a sample of volume
 * data, and stores the report. Begin with {@link dev.jangada.operations.drill.RunDrill}. {@link
 * dev.jangada.operations.drill.QueryDatabase} starts a database in the same way for a program of the user. Must not use a terminal.
 */
@NullMarked
package dev.jangada.operations.drill;

import org.jspecify.annotations.NullMarked;
