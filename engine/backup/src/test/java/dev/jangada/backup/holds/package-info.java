/** Tests of holds. */
@NullMarked
package dev.jangada.backup.holds;

import org.jspecify.annotations.NullMarked;
