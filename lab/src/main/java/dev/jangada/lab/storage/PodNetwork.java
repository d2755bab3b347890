package dev.jangada.lab.storage;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import dev.jangada.lab.SystemdHost;
import java.util.Base64;
import java.util.List;

/** Gives the Pods of {@code node1} a real network: the CNI plugin ptp, which ignores NetworkPolicies, with kube-proxy and CoreDNS. */
public final class PodNetwork {

    private static final String KUBECONFIG = "/etc/kubernetes/admin.conf";

    /** kubeadm's default. */
    private static final String DNS_ADDRESS = "10.96.0.10";

    private PodNetwork() {}

    /** Call it before Pods are created. */
    public static void install(VolumeLab lab) {
        SystemdHost host = lab.cluster().host("node1");
        String archive =
                "cd \"$0\" && tar -c usr/lib/cni/ptp usr/lib/cni/host-local usr/sbin/nft usr/lib/*-linux-gnu | base64";
        String files = CommandResult.of(
                        List.of("sh", "-c", archive, Parts.path("pod-network").toString()), new byte[0])
                .orFail();
        var _ = host.run(Base64.getMimeDecoder().decode(files), "tar", "-C", "/", "-x", "--skip-old-files")
                .orFail();
        host.write("/etc/cni/net.d/05-ptp.conflist", """
                {"cniVersion": "0.4.0", "name": "lab", "plugins": [{"type": "ptp",
                  "ipam": {"type": "host-local", "subnet": "10.244.0.0/24", "routes": [{"dst": "0.0.0.0/0"}]}}]}
                """);
        host.write("/etc/Corefile", """
                .:53 {
                  bind %s
                  kubernetes cluster.local {
                    kubeconfig %s
                  }
                }
                """.formatted(DNS_ADDRESS, KUBECONFIG));
        var _ = host.shell("""
                ldconfig
                ip address add %s/32 dev lo
                sed -i 's|use_internal_loopback = true|&\\n bin_dirs = ["/usr/lib/cni", "/opt/cni/bin"]|' /etc/containerd/config.toml
                systemctl restart containerd
                """.formatted(DNS_ADDRESS));
        lab.startService(
                "kube-proxy",
                "--kubeconfig=" + KUBECONFIG,
                "--proxy-mode=nftables",
                "--conntrack-max-per-core=0",
                "--conntrack-tcp-timeout-established=0",
                "--conntrack-tcp-timeout-close-wait=0");
        lab.startService("coredns", "-conf", "/etc/Corefile");
    }
}
