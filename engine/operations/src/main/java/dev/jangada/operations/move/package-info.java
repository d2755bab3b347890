/**
 * Moves an application to another cluster, or its volumes to another StorageClass or node, as a sequence of backups and restores. Begin with
 * {@link dev.jangada.operations.move.Move}; the rules are in {@code docs/design/move.md}. Asks nothing and prints nothing.
 */
@NullMarked
package dev.jangada.operations.move;

import org.jspecify.annotations.NullMarked;
