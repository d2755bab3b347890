package dev.jangada.lab.hosts;

import dev.jangada.lab.HostNetwork;
import dev.jangada.lab.Run;
import dev.jangada.lab.SystemdHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Hosts as someone gets them after a total loss: {@code fresh1} and so on, in a new network, with a container runtime and the packages of
 * Kubernetes, but no cluster. The first has the virtual IP address of a control plane once an API server runs there. Needs root.
 */
public final class NewMachines implements AutoCloseable {

    /** What kubeadm must ignore on a host that is a container. */
    public static final String PREFLIGHT = "--ignore-preflight-errors=SystemVerification,FileExisting-iptables";

    private final Path folder = Run.newFolder("hosts-");
    private final HostLauncher launcher;
    private final Kubeadm kubeadm;
    private final Map<Node, SystemdHost> hosts;

    /**
     * Boots them.
     *
     * @param mounted see {@link HostClusterOptions#mounted}
     */
    public NewMachines(int count, String mounted) {
        var options = new HostClusterOptions()
                .layout(Layout.KUBEADM)
                .workers(count - 1)
                .mounted(mounted);
        options.namePrefix = "fresh";
        this.launcher = new HostLauncher(folder, HostNetwork.create(folder, false), options, false);
        this.kubeadm = new Kubeadm(launcher);
        this.hosts = launcher.boot(options.disk, (node, files) -> {
            kubeadm.prepare(node, files, false);
            files.enable("containerd");
        });
        // Each release of kubeadm pulls another version of this image, and the hosts have no registry.
        hosts.values().forEach(host -> host.shell("""
                systemctl start containerd
                wanted=$(kubeadm config images list --kubernetes-version="$(kubeadm version --output=short)" | grep /pause:)
                [ "$wanted" = %1$s ] || ctr --namespace k8s.io images tag %1$s "$wanted"
                """.formatted(ContainerStore.PAUSE)));
    }

    /** The hosts, in the order of their numbers. */
    public List<SystemdHost> hosts() {
        return List.copyOf(hosts.values());
    }

    /** The virtual IP address. */
    public String endpoint() {
        return kubeadm.endpoint();
    }

    /** The private key with which root can log in. */
    public Path privateKey() {
        return launcher.ssh().privateKey();
    }

    /** The public keys of the hosts, as {@code ssh} keeps them. */
    public Path knownHosts() {
        return launcher.ssh().knownHosts();
    }

    /** Makes an image of {@code lab/parts} available on all hosts, which have no registry. */
    public void importImage(String part) {
        String archive = launcher.share(part);
        hosts().forEach(host -> host.shell("ctr --namespace k8s.io images import --local " + archive));
    }

    /** Makes a file of {@code lab/parts} available on all hosts, at the path that {@link HostCluster#share} gives it. */
    public void share(String part) {
        var _ = launcher.share(part);
    }

    /** Installs a cluster with the defaults of kubeadm on the first host. */
    public void installDefaults() {
        kubeadm.install(Map.of(launcher.nodes().getFirst(), hosts().getFirst()), "");
    }

    /** A stand-in for kube-proxy: forwards the address of the Service {@code kubernetes} to the control plane. */
    public void fakeKubeProxy(SystemdHost host, String serviceAddress) {
        var _ = host.shell(
                "ip address add %s dev lo; systemd-run --socket-property=ListenStream=%1$s:443 /usr/lib/systemd/systemd-socket-proxyd %s:6443"
                        .formatted(serviceAddress, endpoint()));
    }

    @Override
    public void close() {
        hosts().forEach(SystemdHost::close);
        Run.close(folder);
    }
}
