/** The holds of a cluster: listing them, and accepting the changes that caused them. */
@NullMarked
package dev.jangada.operations.retention.holds;

import org.jspecify.annotations.NullMarked;
