/**
 * The record of the snapshots that must exist, so that a missing one is a loss and never the permission to delete its data. It does not know
 * what snapshots contain, and reads no index or pack.
 */
@NullMarked
package dev.jangada.repository.record;

import org.jspecify.annotations.NullMarked;
