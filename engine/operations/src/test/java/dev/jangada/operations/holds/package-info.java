/** Tests of the holds of volumes. */
@NullMarked
package dev.jangada.operations.holds;

import org.jspecify.annotations.NullMarked;
