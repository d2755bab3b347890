/** What the backups of each volume take of the repository. It only reads. */
@NullMarked
package dev.jangada.volumes.space;

import org.jspecify.annotations.NullMarked;
