/** Lists and renews the certificates on the hosts of a cluster. Must not use the terminal. */
@NullMarked
package dev.jangada.operations.recover.certificates;

import org.jspecify.annotations.NullMarked;
