/** Decides which Pods may be paused, and for how long. Only reads the objects that it is given. */
@NullMarked
package dev.jangada.volumes.pause;

import org.jspecify.annotations.NullMarked;
