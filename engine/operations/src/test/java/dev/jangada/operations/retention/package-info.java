/** Tests of the removal of backups. */
@NullMarked
package dev.jangada.operations.retention;

import org.jspecify.annotations.NullMarked;
