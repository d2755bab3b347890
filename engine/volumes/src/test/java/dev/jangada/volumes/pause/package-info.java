/** Tests of the rules for pauses. */
@NullMarked
package dev.jangada.volumes.pause;

import org.jspecify.annotations.NullMarked;
