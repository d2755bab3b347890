/**
 * Writes volume backups into the volumes on a cluster's nodes, for a restore. When that happens, and what keeps Pods away meanwhile, is
 * decided in {@code dev.jangada.restore.data}.
 */
@NullMarked
package dev.jangada.volumes.restore;

import org.jspecify.annotations.NullMarked;
