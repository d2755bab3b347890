package dev.jangada.lab.hosts;

import dev.jangada.lab.hosts.FirstFiles.Owner;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;

/** The files of a worker with its own kernel. Its kubelet and containerd have the usual settings: the systemd driver, and QoS groups. */
final class KernelNodeFiles {
    private static final String CERTIFICATE = "/var/lib/kubelet/pki/kubelet-client.pem";

    private KernelNodeFiles() {}

    static void write(Node node, Authority authority, String apiServer, FirstFiles files) {
        String user = "system:node:" + node.name();
        Identity identity = authority.client(user, "system:nodes");
        files.file(CERTIFICATE, 0600, Owner.ROOT, identity.certificatePem() + identity.keyPem())
                .file(
                        "/etc/kubernetes/pki/ca.crt",
                        0644,
                        Owner.ROOT,
                        authority.self().certificatePem())
                .file(
                        "/etc/kubernetes/kubelet.conf",
                        0600,
                        Owner.ROOT,
                        Kubeconfig.of(apiServer, authority, user, CERTIFICATE))
                .file("/usr/lib/lab/prepare-node", 0755, Owner.ROOT, Programs.resource("prepare-kernel-node"))
                // Otherwise, each login would start root's service manager again.
                .file("/var/lib/systemd/linger/root", 0644, Owner.ROOT, "");
        files.file("/var/lib/kubelet/config.yaml", 0644, Owner.ROOT, """
                apiVersion: kubelet.config.k8s.io/v1beta1
                kind: KubeletConfiguration
                cgroupDriver: systemd
                authentication: {x509: {clientCAFile: /etc/kubernetes/pki/ca.crt}}
                makeIPTablesUtilChains: false
                """);
        files.file("/etc/containerd/config.toml", 0644, Owner.ROOT, """
                version = 3
                # Each second, that takes a fifth of the processor.
                [plugins."io.containerd.cri.v1.runtime"]
                  stats_collect_period = "1h"
                [plugins."io.containerd.cri.v1.runtime".cni]
                  use_internal_loopback = true
                [plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc.options]
                  SystemdCgroup = true
                [plugins."io.containerd.cri.v1.images".pinned_images]
                  sandbox = "%s"
                """.formatted(ContainerStore.PAUSE));
        files.file("/etc/cni/net.d/10-ptp.conflist", 0644, Owner.ROOT, """
                {"cniVersion": "0.4.0", "name": "lab", "plugins": [{"type": "ptp",
                  "ipam": {"type": "host-local", "dataDir": "/run/cni", "subnet": "10.244.%d.0/24", "routes": [{"dst": "0.0.0.0/0"}]}}]}
                """.formatted(node.number()));
        service(files, "prepare-node", "local-fs.target", """
                Type=oneshot
                RemainAfterExit=yes
                ExecStart=/usr/lib/lab/prepare-node %s
                """.formatted(node.address()));
        service(files, "containerd", "prepare-node.service", """
                Type=notify
                Delegate=yes
                KillMode=process
                Restart=always
                ExecStart=containerd
                """);
        service(files, "kubelet", "containerd.service", """
                Restart=always
                RestartSec=5
                ExecStart=kubelet --config=/var/lib/kubelet/config.yaml --kubeconfig=/etc/kubernetes/kubelet.conf \
                --node-ip=%s --housekeeping-interval=60s
                """.formatted(node.address()));
    }

    private static void service(FirstFiles files, String name, String after, String lines) {
        String unit = "[Unit]\nAfter=" + after + "\n[Service]\nTimeoutStartSec=600\n" + lines;
        files.file("/etc/systemd/system/" + name + ".service", 0644, Owner.ROOT, unit)
                .enable(name);
    }
}
