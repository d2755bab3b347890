/** Tests of status documents and the overview. */
@NullMarked
package dev.jangada.operations.fleet;

import org.jspecify.annotations.NullMarked;
