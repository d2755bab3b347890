/** Reads what a repository holds, for the commands and pages that only show it. Changes nothing, and must not use the terminal. */
@NullMarked
package dev.jangada.operations.repository.contents;

import org.jspecify.annotations.NullMarked;
