/** Tests of this package. */
@NullMarked
package dev.jangada.operations.movestate;

import org.jspecify.annotations.NullMarked;
