/** Mass deletions in a cluster: lists them, and sends a notification for each. Never restores. */
@NullMarked
package dev.jangada.operations.continuous.incident;

import org.jspecify.annotations.NullMarked;
