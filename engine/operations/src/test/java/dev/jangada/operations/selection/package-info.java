/** Tests of what the settings select. */
@NullMarked
package dev.jangada.operations.selection;

import org.jspecify.annotations.NullMarked;
