/** Tests of what the settings select. */
@NullMarked
package dev.jangada.operations.backup.selection;

import org.jspecify.annotations.NullMarked;
