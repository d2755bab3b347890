/** Writes the new addresses of hosts into the objects of a cluster, for a recovery and for a repair. It must not use the steps. */
@NullMarked
package dev.jangada.recovery.addresses;

import org.jspecify.annotations.NullMarked;
