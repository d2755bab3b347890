/** Loads a stored database dump into a running server. */
@NullMarked
package dev.jangada.operations.restore.dumps;

import org.jspecify.annotations.NullMarked;
