/** Reads from a backup how its cluster was installed, and writes what an installer needs to do the same on new hosts. Begin with {@link dev.jangada.operations.recover.installation.Installation}. It contacts no host. */
@NullMarked
package dev.jangada.operations.recover.installation;

import org.jspecify.annotations.NullMarked;
