/** Tests of this package. */
@NullMarked
package dev.jangada.operations.move.progress;

import org.jspecify.annotations.NullMarked;
