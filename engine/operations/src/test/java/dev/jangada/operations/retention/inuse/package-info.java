/** Tests of what unfinished operations keep. */
@NullMarked
package dev.jangada.operations.retention.inuse;

import org.jspecify.annotations.NullMarked;
