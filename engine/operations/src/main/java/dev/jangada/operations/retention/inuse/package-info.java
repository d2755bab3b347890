/** Tells retention, on any machine, which backups the unfinished restores, moves and recoveries need. It must not remove any. */
@NullMarked
package dev.jangada.operations.retention.inuse;

import org.jspecify.annotations.NullMarked;
