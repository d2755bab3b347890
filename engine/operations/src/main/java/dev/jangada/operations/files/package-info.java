/** The files in volume backups over time: finds them, compares them, and measures their space. It only reads; {@code operations.restore} puts
 * files back. */
@NullMarked
package dev.jangada.operations.files;

import org.jspecify.annotations.NullMarked;
