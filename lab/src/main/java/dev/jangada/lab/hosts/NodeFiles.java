package dev.jangada.lab.hosts;

import dev.jangada.lab.hosts.FirstFiles.Owner;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;

/**
 * What every node of Kubernetes has, as Kubespray leaves it: kubelet and containerd, their units, configuration and certificates. What
 * differs, because a lab's host is not a whole machine, says so.
 */
final class NodeFiles {

    private static final String CERTIFICATE = "/var/lib/kubelet/pki/kubelet-client-current.pem";

    private final Authority authority;
    private final String workersServer;

    /**
     * Files for nodes of one cluster.
     *
     * @param workersServer where the workers reach an API server; on a master, its own is used
     */
    NodeFiles(Authority authority, String workersServer) {
        this.authority = authority;
        this.workersServer = workersServer;
    }

    void write(Node node, FirstFiles files) {
        files.directory("/etc/kubernetes", 0755, Owner.KUBE)
                .directory("/etc/kubernetes/manifests", 0755, Owner.KUBE)
                .directory("/etc/kubernetes/ssl", 0755, Owner.ROOT)
                .link("/etc/kubernetes/pki", "/etc/kubernetes/ssl")
                .file(
                        "/etc/kubernetes/ssl/ca.crt",
                        0644,
                        Owner.ROOT,
                        authority.self().certificatePem());
        kubelet(node, files);
        containerd(files);
    }

    private void kubelet(Node node, FirstFiles files) {
        Identity identity = authority.client("system:node:" + node.name(), "system:nodes");
        String dated = "kubelet-client-2026-01-01-00-00-00.pem";
        files.directory("/var/lib/kubelet", 0750, Owner.ROOT)
                .directory("/var/lib/kubelet/pki", 0755, Owner.ROOT)
                .file("/var/lib/kubelet/pki/" + dated, 0600, Owner.ROOT, identity.certificatePem() + identity.keyPem())
                .link(CERTIFICATE, "/var/lib/kubelet/pki/" + dated);
        // kubeadm writes these. kubelet does not read them here, but Kubespray takes the first as the sign that the
        // node has joined.
        files.file("/var/lib/kubelet/config.yaml", 0644, Owner.ROOT, """
                apiVersion: kubelet.config.k8s.io/v1beta1
                kind: KubeletConfiguration
                staticPodPath: /etc/kubernetes/manifests
                """);
        files.file("/var/lib/kubelet/kubeadm-flags.env", 0644, Owner.ROOT, "KUBELET_KUBEADM_ARGS=\"\"\n");
        String server = node.master() ? node.apiServerUrl() : workersServer;
        files.file(
                "/etc/kubernetes/kubelet.conf",
                0600,
                Owner.ROOT,
                Kubeconfig.of(server, authority, "system:node:" + node.name(), CERTIFICATE));
        files.file("/etc/kubernetes/kubelet.env", 0600, Owner.ROOT, """
                KUBE_LOG_LEVEL="--v=2"
                KUBELET_ADDRESS="--node-ip=%s"
                KUBELET_HOSTNAME="--hostname-override=%s"

                KUBELET_ARGS="--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf \\
                --config=/etc/kubernetes/kubelet-config.yaml \\
                --kubeconfig=/etc/kubernetes/kubelet.conf "
                KUBELET_CLOUDPROVIDER=""

                PATH=/usr/local/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
                """.formatted(node.address(), node.name()));
        files.file("/etc/kubernetes/kubelet-config.yaml", 0600, Owner.ROOT, """
                apiVersion: kubelet.config.k8s.io/v1beta1
                kind: KubeletConfiguration
                nodeStatusUpdateFrequency: "10s"
                authentication:
                  anonymous:
                    enabled: false
                  webhook:
                    enabled: True
                  x509:
                    clientCAFile: /etc/kubernetes/ssl/ca.crt
                authorization:
                  mode: Webhook
                staticPodPath: /etc/kubernetes/manifests
                containerLogMaxFiles: 5
                containerLogMaxSize: 10Mi
                containerRuntimeEndpoint : unix:///var/run/containerd/containerd.sock
                maxPods: 110
                podPidsLimit: -1
                address: "%s"
                readOnlyPort: 0
                healthzPort: 10248
                healthzBindAddress: "127.0.0.1"
                clusterDomain: cluster.local
                rotateCertificates: true
                clusterDNS:
                - 169.254.25.10
                resolvConf: "/etc/resolv.conf"
                eventRecordQPS: 50
                maxParallelImagePulls: 1
                # From here on only in the lab, where the machine is not the host's alone.
                failSwapOn: false
                failCgroupV1: false
                cgroupDriver: cgroupfs
                cgroupsPerQOS: false
                enforceNodeAllocatable: []
                localStorageCapacityIsolation: false
                makeIPTablesUtilChains: false
                evictionHard:
                  memory.available: 50Mi
                featureGates:
                  KubeletInUserNamespace: true
                """.formatted(node.address()));
        files.file("/etc/systemd/system/kubelet.service", 0600, Owner.ROOT, """
                [Unit]
                Description=Kubernetes Kubelet Server
                Documentation=https://github.com/GoogleCloudPlatform/kubernetes
                After=containerd.service
                Wants=containerd.service

                [Service]
                EnvironmentFile=-/etc/kubernetes/kubelet.env
                ExecStart=/usr/local/bin/kubelet \\
                \t\t$KUBE_LOG_LEVEL \\
                \t\t$KUBELET_ADDRESS \\
                \t\t$KUBELET_HOSTNAME \\
                \t\t$KUBELET_ARGS \\
                \t\t$KUBELET_CLOUDPROVIDER
                Restart=always
                RestartSec=10s

                [Install]
                WantedBy=multi-user.target
                """);
    }

    /** Writes the configuration of containerd, crictl and the network plugin. */
    static void containerd(FirstFiles files) {
        files.file("/etc/containerd/config.toml", 0640, Owner.ROOT, """
                version = 3

                root = "/var/lib/containerd"
                state = "/run/containerd"

                [plugins]
                  [plugins."io.containerd.cri.v1.runtime"]
                    max_container_log_line_size = 16384
                    stats_collect_period = "1h"
                    disable_apparmor = true
                    restrict_oom_score_adj = true
                    tolerate_missing_hugetlb_controller = true
                    disable_hugetlb_controller = true

                   [plugins."io.containerd.cri.v1.runtime".cni]
                     use_internal_loopback = true

                   [plugins."io.containerd.cri.v1.runtime".containerd]
                     default_runtime_name = "runc"
                     [plugins."io.containerd.cri.v1.runtime".containerd.runtimes]
                       [plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc]
                         runtime_type = "io.containerd.runc.v2"

                         [plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc.options]
                           SystemdCgroup = false
                           BinaryName = "/usr/sbin/runc"

                  [plugins."io.containerd.cri.v1.images"]
                    snapshotter = "overlayfs"
                  [plugins."io.containerd.cri.v1.images".pinned_images]
                    sandbox = "%s"
                """.formatted(ContainerStore.PAUSE));
        files.file("/etc/systemd/system/containerd.service", 0644, Owner.ROOT, """
                [Unit]
                Description=containerd container runtime
                Documentation=https://containerd.io
                After=network.target local-fs.target dbus.service

                [Service]
                ExecStart=/usr/local/bin/containerd
                Type=notify
                Delegate=yes
                KillMode=process
                Restart=always
                RestartSec=5

                [Install]
                WantedBy=multi-user.target
                """);
        files.file("/etc/systemd/system/containerd.service.d/lab.conf", 0644, Owner.ROOT, """
                [Service]
                ExecStartPre=/usr/lib/lab/prepare-node
                """);
        files.file("/etc/crictl.yaml", 0644, Owner.ROOT, """
                runtime-endpoint: unix:///var/run/containerd/containerd.sock
                image-endpoint: unix:///var/run/containerd/containerd.sock
                timeout: 30
                debug: false
                """);
        files.file("/etc/cni/net.d/10-fake-cni.conflist", 0644, Owner.ROOT, """
                {"cniVersion": "0.4.0", "name": "fake-cni", "plugins": [{"type": "fake-cni"}]}
                """);
    }
}
