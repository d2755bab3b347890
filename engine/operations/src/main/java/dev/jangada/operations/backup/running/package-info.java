/**
 * What volume backups keep on this machine: their lock, and the post hooks that have yet to run. Backups and the status both use it.
 *
 * <p>Must not use other operations.
 */
@NullMarked
package dev.jangada.operations.backup.running;

import org.jspecify.annotations.NullMarked;
