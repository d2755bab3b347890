/**
 * Checks the access to the hosts of a cluster, and restores their files from a backup. Begin with
 * {@link dev.jangada.operations.restore.hosts.RestoreHostFiles}. Must not use a terminal.
 */
@NullMarked
package dev.jangada.operations.restore.hosts;

import org.jspecify.annotations.NullMarked;
