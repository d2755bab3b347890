package dev.jangada.lab.hosts;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.FirstFiles.Owner;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;

/** Prepares hosts as the Kubernetes packages do, and runs the real {@code kubeadm init} and {@code kubeadm join} on them. */
final class Kubeadm {

    private static final String UNITS = "/usr/lib/systemd/system/";

    /** The last byte of the address of {@code controlPlaneEndpoint}. */
    private static final int ENDPOINT_ADDRESS = 10;

    /** The last byte of the default gateway's address. No host has it, but kubeadm requires a default route. */
    private static final int GATEWAY_ADDRESS = 254;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final HostLauncher launcher;
    private final String token = randomHex(3) + "." + randomHex(8);
    private final String certificateKey = randomHex(32);

    Kubeadm(HostLauncher launcher) {
        this.launcher = launcher;
    }

    /** The virtual IP address of the control plane. */
    String endpoint() {
        return launcher.network().address(ENDPOINT_ADDRESS);
    }

    /** Writes what a host needs before kubeadm runs; with {@code start}, kubelet starts at boot. */
    void prepare(Node node, FirstFiles files, boolean start) {
        NodeFiles.containerd(files);
        files.file(UNITS + "kubelet.service", 0644, Owner.ROOT, """
                [Unit]
                Description=kubelet: The Kubernetes Node Agent
                After=containerd.service

                [Service]
                ExecStart=/usr/bin/kubelet
                Restart=always
                StartLimitInterval=0
                RestartSec=10

                [Install]
                WantedBy=multi-user.target
                """);
        files.file(UNITS + "kubelet.service.d/10-kubeadm.conf", 0644, Owner.ROOT, """
                [Service]
                Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf \
                --kubeconfig=/etc/kubernetes/kubelet.conf"
                Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
                EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
                EnvironmentFile=-/etc/default/kubelet
                ExecStart=
                ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
                """);
        files.file("/etc/systemd/system/containerd.service.d/network.conf", 0644, Owner.ROOT, """
                [Service]
                ExecStartPre=/usr/lib/lab/prepare-network %s
                """.formatted(
                        launcher.network().address(GATEWAY_ADDRESS)));
        if (node.master()) {
            files.file("/etc/systemd/system/fake-vip.service", 0644, Owner.ROOT, """
                    [Unit]
                    Description=Virtual IP address of the control plane
                    After=containerd.service

                    [Service]
                    ExecStart=/usr/lib/lab/fake-vip %s %s/vip.lock
                    Restart=always
                    """.formatted(
                            endpoint(), HostLauncher.SHARED));
            files.enable("fake-vip");
        }
        if (start) {
            files.enable("containerd")
                    .link("/etc/systemd/system/multi-user.target.wants/kubelet.service", UNITS + "kubelet.service");
        }
    }

    /**
     * Installs the cluster on prepared hosts, one host at a time.
     *
     * @param fields more lines for the ClusterConfiguration
     */
    void install(Map<Node, SystemdHost> hosts, String fields) {
        hosts.forEach((node, host) -> {
            host.write(
                    "/root/kubeadm.yaml",
                    node.number() == 1
                            ? initConfiguration(node).replace("controlPlaneEndpoint:", fields + "controlPlaneEndpoint:")
                            : joinConfiguration(node));
            run(host, "systemctl start containerd");
            run(host, (node.number() == 1 ? "kubeadm init --upload-certs" : "kubeadm join") + " --config kubeadm.yaml");
            if (node.master()) {
                run(host, "install -D -m 600 /etc/kubernetes/admin.conf .kube/config");
            }
        });
    }

    private static void run(SystemdHost host, String command) {
        CommandResult result = host.run("sh", "-c", command + " 2>&1");
        if (result.exit() != 0) {
            throw new LabException("\"%s\" failed on %s:\n%s\nThe end of its journal:\n%s"
                    .formatted(
                            command,
                            host.name(),
                            result.stdout(),
                            host.run("journalctl", "--lines=30", "--no-pager").stdout()));
        }
    }

    private String initConfiguration(Node node) {
        return Programs.resource("kubeadm-init.yaml")
                .replace("${kubernetes}", Parts.kubernetesVersion())
                .replace("${etcd}", Versions.ETCD.substring(1))
                .transform(template -> fill(template, node));
    }

    private String joinConfiguration(Node node) {
        String configuration = fill(Programs.resource("kubeadm-join.yaml"), node);
        return node.master() ? configuration : configuration.substring(0, configuration.indexOf("controlPlane:"));
    }

    private String fill(String template, Node node) {
        boolean tainted = node.master() && !launcher.nodes().stream().allMatch(Node::master);
        return template.replace("${address}", node.address())
                .replace("${endpoint}", endpoint())
                .replace("${token}", token)
                .replace("${certificateKey}", certificateKey)
                // With null, kubeadm sets its default taint.
                .replace("${taints}", tainted ? "null" : "[]");
    }

    private static String randomHex(int bytes) {
        var random = new byte[bytes];
        RANDOM.nextBytes(random);
        return HexFormat.of().formatHex(random);
    }
}
