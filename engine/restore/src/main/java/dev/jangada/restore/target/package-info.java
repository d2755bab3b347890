/**
 * The cluster that a restore writes to: objects are read from a {@link dev.jangada.restore.target.RestoreTarget}, and
 * {@link dev.jangada.restore.target.Requests} sends writes until each is accepted or refused.
 */
@NullMarked
package dev.jangada.restore.target;

import org.jspecify.annotations.NullMarked;
