/** Tests of this package. */
@NullMarked
package dev.jangada.volumes.images;

import org.jspecify.annotations.NullMarked;
