/** Tests of restoring into real control planes. */
@NullMarked
package dev.jangada.restore;

import org.jspecify.annotations.NullMarked;
