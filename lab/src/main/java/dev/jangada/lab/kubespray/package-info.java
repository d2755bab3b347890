/**
 * Empty hosts and a mirror, so that the real Kubespray can install a cluster without internet access. Kubespray itself is not part of this
 * repository. Start with {@link dev.jangada.lab.kubespray.KubesprayLab}.
 */
@NullMarked
package dev.jangada.lab.kubespray;

import org.jspecify.annotations.NullMarked;
