/** Compares the control plane that is installed on the hosts with the one in a backup. Begin with {@link dev.jangada.recovery.installation.InstallationComparison}. It changes nothing. */
@NullMarked
package dev.jangada.recovery.installation;

import org.jspecify.annotations.NullMarked;
