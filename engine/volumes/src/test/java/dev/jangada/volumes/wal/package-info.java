/** Tests of the stored write-ahead log. */
@NullMarked
package dev.jangada.volumes.wal;

import org.jspecify.annotations.NullMarked;
