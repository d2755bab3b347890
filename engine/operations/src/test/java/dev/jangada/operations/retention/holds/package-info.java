/** Tests of the holds of volumes. */
@NullMarked
package dev.jangada.operations.retention.holds;

import org.jspecify.annotations.NullMarked;
