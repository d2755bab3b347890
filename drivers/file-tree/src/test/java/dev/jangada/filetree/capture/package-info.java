/** Tests of the results of a capture. */
@NullMarked
package dev.jangada.filetree.capture;

import org.jspecify.annotations.NullMarked;
