/** Tests of the operations around the recorder. */
@NullMarked
package dev.jangada.operations.record;

import org.jspecify.annotations.NullMarked;
