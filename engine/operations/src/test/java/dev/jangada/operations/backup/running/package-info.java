/** Tests of what volume backups keep on this machine. */
@NullMarked
package dev.jangada.operations.backup.running;

import org.jspecify.annotations.NullMarked;
