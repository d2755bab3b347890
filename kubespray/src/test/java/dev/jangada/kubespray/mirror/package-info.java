/** Tests of the mirror of a cluster. */
@NullMarked
package dev.jangada.kubespray.mirror;

import org.jspecify.annotations.NullMarked;
