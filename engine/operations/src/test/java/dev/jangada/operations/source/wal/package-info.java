/** Tests of this package. */
@NullMarked
package dev.jangada.operations.source.wal;

import org.jspecify.annotations.NullMarked;
