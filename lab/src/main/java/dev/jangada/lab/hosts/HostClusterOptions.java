package dev.jangada.lab.hosts;

import dev.jangada.lab.EtcdVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Options for a {@link HostCluster}. Without any, it is one host with etcd. */
public final class HostClusterOptions {

    int masters = 1;
    int workers;
    Layout layout = Layout.SERVICE;
    EtcdVersion version = EtcdVersion.V3_6;
    boolean etcd = true;
    boolean kubernetes;
    boolean stopped;
    boolean encryptedSecrets;
    boolean eventsEtcd;
    int disk = 1_024;
    final List<String> mounted = new ArrayList<>();
    Optional<String> subnet = Optional.empty();
    String clusterConfiguration = "";
    String namePrefix = "node";

    /** The usual cluster. */
    public HostClusterOptions() {}

    boolean runsKubernetes() {
        return kubernetes && !stopped;
    }

    /** So many hosts with the control plane and etcd: {@code node1} and so on. */
    public HostClusterOptions masters(int count) {
        masters = count;
        return this;
    }

    /** So many hosts without etcd; their names follow those of the masters. */
    public HostClusterOptions workers(int count) {
        workers = count;
        return this;
    }

    /** How etcd runs. */
    public HostClusterOptions layout(Layout chosen) {
        layout = chosen;
        return chosen == Layout.KUBEADM ? kubernetes() : this;
    }

    /** The version of etcd; only for {@link Layout#SERVICE}. */
    public HostClusterOptions etcd(EtcdVersion chosen) {
        version = chosen;
        return this;
    }

    /**
     * Runs Kubernetes too: containerd and kubelet, and on the masters the control plane as static pods. This takes longer; without it, all
     * files are there.
     */
    public HostClusterOptions kubernetes() {
        kubernetes = true;
        return this;
    }

    /** Keeps Kubernetes' events in a second etcd on the same hosts: {@code etcd_events_cluster_enabled}. */
    public HostClusterOptions eventsEtcd() {
        eventsEtcd = true;
        return this;
    }

    /** Lets the API servers encrypt Secrets: {@code kube_encrypt_secret_data}. */
    public HostClusterOptions encryptedSecrets() {
        encryptedSecrets = true;
        return this;
    }

    /** Kubernetes does not run, which is the usual. */
    public HostClusterOptions etcdOnly() {
        kubernetes = false;
        return this;
    }

    /** Only systemd and sshd run. All files are there, and etcd can be started by hand. */
    public HostClusterOptions sshOnly() {
        etcd = false;
        kubernetes = false;
        return this;
    }

    /** Everything for Kubernetes is there, and nothing of it runs until a test starts it. */
    public HostClusterOptions stopped() {
        etcd = false;
        kubernetes = true;
        stopped = true;
        return this;
    }

    /** Gives each host a directory on this machine's file system, because a host's own disk is a small overlay. */
    public HostClusterOptions mounted(String directory) {
        mounted.add(directory);
        return this;
    }

    /**
     * Takes the addresses of a cluster that was closed, for another installation by kubeadm with its own CAs, host keys and empty disks.
     *
     * @param formerSubnet see {@link HostCluster#subnet}
     */
    public HostClusterOptions reinstalledAt(String formerSubnet) {
        subnet = Optional.of(formerSubnet);
        return layout(Layout.KUBEADM);
    }

    /** Lets kubeadm install the cluster with more fields in its ClusterConfiguration, given as lines of YAML. Such a cluster is not cached. */
    public HostClusterOptions clusterConfiguration(String fields) {
        clusterConfiguration = fields;
        return layout(Layout.KUBEADM);
    }

    /** The size of each host's disk; otherwise it is 1 GiB. */
    public HostClusterOptions disk(int megabytes) {
        disk = megabytes;
        return this;
    }
}
