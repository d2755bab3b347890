/**
 * Reads the commands that Pods have in their annotations, and runs Velero's hooks ({@link dev.jangada.volumes.exec.BackupHooks}, {@link
 * dev.jangada.volumes.exec.RestoreHooks}).
 *
 * <p>Must not use the other packages of this module.
 */
@NullMarked
package dev.jangada.volumes.exec;

import org.jspecify.annotations.NullMarked;
