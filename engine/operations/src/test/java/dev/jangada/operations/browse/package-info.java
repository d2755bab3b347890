/** Tests of the views of a repository. */
@NullMarked
package dev.jangada.operations.browse;

import org.jspecify.annotations.NullMarked;
