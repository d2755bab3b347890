/**
 * Checks the inventory of a cluster, and changes the cluster with Kubespray. Begin with
 * {@link dev.jangada.operations.install.ChangeCluster}, which applies every safety rule. Must not use a terminal.
 */
@NullMarked
package dev.jangada.operations.install;

import org.jspecify.annotations.NullMarked;
