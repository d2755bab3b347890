/**
 * Clusters of real hosts, laid out as Kubespray does or installed by kubeadm: {@link dev.jangada.lab.hosts.HostCluster}. Each host is a Debian with systemd, an
 * address and sshd; etcd runs on them with TLS, and Kubernetes if it is wanted.
 *
 * <p>The package uses of the lab what starts hosts, and nothing of Jangada: it is what Jangada is tested with.
 */
@NullMarked
package dev.jangada.lab.hosts;

import org.jspecify.annotations.NullMarked;
