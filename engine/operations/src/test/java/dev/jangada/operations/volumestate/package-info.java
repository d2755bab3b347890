/** Tests of what volume backups keep on this machine. */
@NullMarked
package dev.jangada.operations.volumestate;

import org.jspecify.annotations.NullMarked;
