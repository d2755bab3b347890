/** The holds of a cluster: listing them, and accepting the changes that caused them. */
@NullMarked
package dev.jangada.operations.holds;

import org.jspecify.annotations.NullMarked;
