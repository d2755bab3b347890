/** Tests of the turns in which volumes are copied. */
@NullMarked
package dev.jangada.volumes.mover;

import org.jspecify.annotations.NullMarked;
