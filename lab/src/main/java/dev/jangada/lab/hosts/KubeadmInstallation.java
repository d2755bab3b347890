package dev.jangada.lab.hosts;

import dev.jangada.lab.Api;
import dev.jangada.lab.HostNetwork;
import dev.jangada.lab.Parts;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.FirstFiles.Owner;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import java.nio.file.Path;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A cluster that the real kubeadm installed. It is installed on first use, and boots from {@link SavedDisks} after that. */
final class KubeadmInstallation implements Installation {

    private static final String PKI = "/etc/kubernetes/pki/";
    private static final String API_SERVER_MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";

    private final HostLauncher launcher;
    private final HostClusterOptions options;
    private final SavedDisks disks;
    private final Kubeadm kubeadm;
    private final Authority authority;
    private final Authority etcdAuthority;
    private final String encryptionConfiguration = ControlPlaneFiles.newEncryptionConfiguration();
    private final Instant beforeBoot;

    private KubeadmInstallation(HostLauncher launcher, HostClusterOptions options, SavedDisks disks) {
        this.launcher = launcher;
        this.options = options;
        this.disks = disks;
        this.kubeadm = new Kubeadm(launcher);
        if (!disks.exist()) {
            install();
        }
        this.authority = Authority.read(saved(PKI + "ca.crt"), saved(PKI + "ca.key"));
        this.etcdAuthority = Authority.read(saved(PKI + "etcd/ca.crt"), saved(PKI + "etcd/ca.key"));
        this.beforeBoot = Instant.now();
    }

    /** Creates the cluster's network, and runs kubeadm unless the cache has its result. */
    static KubeadmInstallation open(Path folder, HostClusterOptions options, boolean detached) {
        if (options.subnet.isPresent() || !options.clusterConfiguration.isEmpty()) {
            // Never from the cache: a reinstalled cluster is younger than the backups of the lost one.
            HostNetwork network = options.subnet
                    .map(subnet -> HostNetwork.create(folder, subnet, detached))
                    .orElseGet(() -> HostNetwork.create(folder, detached));
            var launcher = new HostLauncher(folder, network, options, detached);
            return new KubeadmInstallation(launcher, options, new SavedDisks(folder.resolve("installed")));
        }
        return SavedDisks.claim(
                cacheName(options),
                folder,
                detached,
                (network, disks) ->
                        new KubeadmInstallation(new HostLauncher(folder, network, options, detached), options, disks));
    }

    /** The name includes the month, so that saved certificates are never close to their expiry. */
    private static String cacheName(HostClusterOptions options) {
        int inputs = Objects.hash(
                Programs.resource("kubeadm-init.yaml"), Programs.resource("kubeadm-join.yaml"), Versions.ETCD);
        return "kubeadm-%s-%d+%d-%s-%08x"
                .formatted(
                        Parts.kubernetesVersion(),
                        options.masters,
                        options.workers,
                        YearMonth.now(ZoneOffset.UTC),
                        inputs);
    }

    private void install() {
        Map<Node, SystemdHost> hosts = launcher.boot(0, (node, files) -> kubeadm.prepare(node, files, true));
        kubeadm.install(hosts, options.clusterConfiguration);
        hosts.values().forEach(SystemdHost::cutPower);
        disks.save(hosts);
        hosts.values().forEach(SystemdHost::close);
    }

    private String saved(String file) {
        return disks.read(launcher.masters().getFirst(), file);
    }

    @Override
    public HostLauncher launcher() {
        return launcher;
    }

    @Override
    public Authority authority() {
        return authority;
    }

    @Override
    public Authority etcdAuthority() {
        return etcdAuthority;
    }

    @Override
    public Identity etcdAdmin(Node node) {
        return etcdAuthority.client("kube-etcd-healthcheck-client");
    }

    @Override
    public String adminKubeconfig() {
        return saved("/etc/kubernetes/admin.conf");
    }

    @Override
    public void write(Node node, FirstFiles files) {
        disks.restore(node, files);
        kubeadm.prepare(node, files, options.runsKubernetes());
        if (node.master() && options.encryptedSecrets) {
            encryptSecrets(node, files);
        }
    }

    /** Follows "Encrypting Confidential Data at Rest" in the Kubernetes documentation, so one installation serves both cases. */
    private void encryptSecrets(Node node, FirstFiles files) {
        files.file("/etc/kubernetes/enc/enc.yaml", 0600, Owner.ROOT, encryptionConfiguration);
        String manifest = disks.read(node, API_SERVER_MANIFEST)
                .replace(
                        "    - --etcd-cafile=",
                        "    - --encryption-provider-config=/etc/kubernetes/enc/enc.yaml\n    - --etcd-cafile=")
                .replace(
                        "    volumeMounts:\n",
                        "    volumeMounts:\n    - mountPath: /etc/kubernetes/enc\n      name: enc\n      readOnly: true\n")
                .replace("  volumes:\n", "  volumes:\n  - hostPath:\n      path: /etc/kubernetes/enc\n    name: enc\n");
        files.file(API_SERVER_MANIFEST, 0600, Owner.ROOT, manifest);
    }

    @Override
    public void finish(HostCluster cluster) {
        if (!options.runsKubernetes()) {
            return;
        }
        List<String> servers = new ArrayList<>(
                launcher.masters().stream().map(Node::apiServerUrl).toList());
        servers.add("https://" + kubeadm.endpoint() + ":6443");
        for (String server : servers) {
            try (var api = new Api(server, authority.context())) {
                ClusterSetup.awaitReady(api);
            }
        }
        ClusterSetup.awaitNodes(cluster.api(), launcher.nodes(), beforeBoot);
    }
}
