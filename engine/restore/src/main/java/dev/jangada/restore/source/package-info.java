/** The source of a restore: which of its objects are restored, as what, and in which order. */
@NullMarked
package dev.jangada.restore.source;

import org.jspecify.annotations.NullMarked;
