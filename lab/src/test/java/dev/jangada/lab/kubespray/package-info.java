/** Tests of the hosts and the mirror for the real Kubespray. */
@NullMarked
package dev.jangada.lab.kubespray;

import org.jspecify.annotations.NullMarked;
