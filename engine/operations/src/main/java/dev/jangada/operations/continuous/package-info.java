/** Runs the recorder of a cluster, with its metrics and notifications. Must not use the terminal or picocli. */
@NullMarked
package dev.jangada.operations.continuous;

import org.jspecify.annotations.NullMarked;
