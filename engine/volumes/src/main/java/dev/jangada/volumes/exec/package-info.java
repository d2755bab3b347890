/**
 * Runs the commands that Pods have in their annotations: Velero's hooks ({@link dev.jangada.volumes.exec.BackupHooks}, {@link
 * dev.jangada.volumes.exec.RestoreHooks}) and K8up's database dumps ({@link dev.jangada.volumes.exec.DatabaseDump}). {@link
 * dev.jangada.volumes.exec.Database} recognizes databases, and {@code database.sh} has the built-in commands that back them up and load their dumps.
 *
 * <p>Must not use the other packages of this module.
 */
@NullMarked
package dev.jangada.volumes.exec;

import org.jspecify.annotations.NullMarked;
