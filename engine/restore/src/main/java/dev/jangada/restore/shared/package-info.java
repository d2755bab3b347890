/**
 * Keeps a copy of the plan and journal of a restore or move in its cluster, so that another machine can finish or undo it.
 * {@link dev.jangada.restore.shared.SharedJournal} writes that copy, and {@link dev.jangada.restore.shared.SharedJournals} reads it. The
 * format is in {@code docs/design/volume-restore.md}. Must not interpret the files.
 */
@NullMarked
package dev.jangada.restore.shared;

import org.jspecify.annotations.NullMarked;
