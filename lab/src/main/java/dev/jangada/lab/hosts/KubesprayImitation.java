package dev.jangada.lab.hosts;

import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;

/** The files that Kubespray 2.31 leaves on hosts, written by the lab itself so that a cluster is up in seconds. */
final class KubesprayImitation implements Installation {

    /** Kubespray marks the cluster as existing, and saves a snapshot before the restart that follows: one without any Kubernetes object. */
    private static final String AFTER_ETCD_STARTED = """
            sed -Ei 's/^(ETCD_INITIAL_CLUSTER_STATE)=new$/\\1=existing/' /etc/etcd.env
            backup=/var/backups/etcd-$(date +%F_%T)
            mkdir -m 600 "$backup"
            etcdctl.sh snapshot save "$backup/snapshot.db"
            """;

    private final HostLauncher launcher;
    private final HostClusterOptions options;
    private final ExternalEtcd etcd;
    private final ControlPlaneFiles controlPlane;
    private final NodeFiles nodeFiles;

    KubesprayImitation(HostLauncher launcher, HostClusterOptions options) {
        this.launcher = launcher;
        this.options = options;
        this.etcd = new ExternalEtcd(launcher.masters(), options.layout, options.eventsEtcd);
        this.controlPlane = new ControlPlaneFiles(launcher.masters(), etcd, options.encryptedSecrets);
        this.nodeFiles =
                new NodeFiles(authority(), launcher.masters().getFirst().apiServerUrl());
    }

    @Override
    public HostLauncher launcher() {
        return launcher;
    }

    @Override
    public Authority authority() {
        return controlPlane.authority();
    }

    @Override
    public Authority etcdAuthority() {
        return etcd.authority();
    }

    @Override
    public Identity etcdAdmin(Node node) {
        return etcd.admin(node);
    }

    @Override
    public String adminKubeconfig() {
        return controlPlane.adminKubeconfig();
    }

    @Override
    public void write(Node node, FirstFiles files) {
        nodeFiles.write(node, files);
        if (node.master()) {
            etcd.write(node, files);
            controlPlane.write(node, files);
        }
        if (node.master() && options.etcd) {
            files.enable("etcd");
            if (options.eventsEtcd) {
                files.enable("etcd-events");
            }
        }
        if (options.runsKubernetes()) {
            files.enable("containerd").enable("kubelet");
        }
    }

    @Override
    public void finish(HostCluster cluster) {
        if (options.etcd) {
            Concurrently.map(
                    launcher.masters(), node -> cluster.host(node.name()).shell(AFTER_ETCD_STARTED));
        }
        if (options.runsKubernetes()) {
            ClusterSetup.run(cluster.api(), launcher.nodes(), controlPlane.clusterConfiguration());
        }
    }
}
