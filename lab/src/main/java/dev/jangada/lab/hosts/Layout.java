package dev.jangada.lab.hosts;

/** How the hosts are installed. The first two imitate Kubespray with that {@code etcd_deployment_type}. */
public enum Layout {
    /** A service of systemd: {@code host}, the usual one. */
    SERVICE("host"),
    /** A service of systemd that runs a script with {@code docker run}; here {@code fake-docker} starts etcd without a container. */
    DOCKER("docker"),
    /**
     * Installed by the real kubeadm, with etcd in static Pods and a virtual IP address as {@code controlPlaneEndpoint}; without kube-proxy
     * and CoreDNS. The first start with a number of hosts takes minutes. Later ones boot copies of the same cluster, but clusters that run
     * at the same time are always separate installations.
     */
    KUBEADM("kubeadm");

    private final String deploymentType;

    Layout(String deploymentType) {
        this.deploymentType = deploymentType;
    }

    String deploymentType() {
        return deploymentType;
    }
}
