/** Tests of this package. */
@NullMarked
package dev.jangada.operations.status;

import org.jspecify.annotations.NullMarked;
