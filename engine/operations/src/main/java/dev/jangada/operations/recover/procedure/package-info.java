/** Finds and reads the procedures of a cluster: recoveries, repairs and maintenance. Starts none of them. */
@NullMarked
package dev.jangada.operations.recover.procedure;

import org.jspecify.annotations.NullMarked;
