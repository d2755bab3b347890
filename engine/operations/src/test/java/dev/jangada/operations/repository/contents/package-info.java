/** Tests of the views of a repository. */
@NullMarked
package dev.jangada.operations.repository.contents;

import org.jspecify.annotations.NullMarked;
