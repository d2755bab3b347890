/**
 * What Jangada knows about databases. {@link dev.jangada.volumes.database.Database} has a type for each product, with a script for its
 * backup, load and check. {@link dev.jangada.volumes.database.DatabaseDump} runs the dump commands in K8up's annotations.
 *
 * <p>Of this module, it may use only {@code exec}, {@code mount} and {@code store}.
 */
@NullMarked
package dev.jangada.volumes.database;

import org.jspecify.annotations.NullMarked;
