/** Turns the settings into the objects and volumes that a backup has. Backups and the status both need that. */
@NullMarked
package dev.jangada.operations.backup.selection;

import org.jspecify.annotations.NullMarked;
