/** Tests of the removal of backups. */
@NullMarked
package dev.jangada.operations.forget;

import org.jspecify.annotations.NullMarked;
