/** Tests of what unfinished operations keep. */
@NullMarked
package dev.jangada.operations.inuse;

import org.jspecify.annotations.NullMarked;
