/** The table of what is protected, as data and as text. It reads nothing: {@code backup.status} fills it. */
@NullMarked
package dev.jangada.backup.protection;

import org.jspecify.annotations.NullMarked;
