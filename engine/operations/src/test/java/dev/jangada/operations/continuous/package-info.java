/** Tests of the operations around the recorder. */
@NullMarked
package dev.jangada.operations.continuous;

import org.jspecify.annotations.NullMarked;
