/** Tests of this package. */
@NullMarked
package dev.jangada.operations.move;

import org.jspecify.annotations.NullMarked;
