/** Tests of cluster changes. */
@NullMarked
package dev.jangada.operations.install;

import org.jspecify.annotations.NullMarked;
