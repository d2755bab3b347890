/** Loads a stored database dump into a running server. */
@NullMarked
package dev.jangada.operations.load;

import org.jspecify.annotations.NullMarked;
