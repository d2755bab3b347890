package dev.jangada.lab.hosts;

import dev.jangada.lab.Parts;
import dev.jangada.lab.hosts.FirstFiles.Owner;
import dev.jangada.lab.hosts.StaticPod.Probe;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** What masters have in {@code /etc/kubernetes} when Kubespray has run kubeadm there: certificates, kubeconfigs, manifests. */
final class ControlPlaneFiles {

    private static final String HOME = "/etc/kubernetes/";
    private static final String CERTIFICATES = HOME + "ssl/";
    private static final String SERVICES = "10.233.0.0/18";
    private static final String PODS = "10.233.64.0/18";

    private final List<Node> masters;
    private final ExternalEtcd etcd;
    private final boolean encrypted;
    private final Authority authority = Authority.create("kubernetes");
    private final Authority frontProxy = Authority.create("front-proxy-ca");
    /** Only its key pair matters: tokens are signed with it. */
    private final Identity serviceAccounts = authority.client("service-accounts");

    private final String encryptionConfiguration = newEncryptionConfiguration();

    ControlPlaneFiles(List<Node> masters, ExternalEtcd etcd, boolean encrypted) {
        this.masters = masters;
        this.etcd = etcd;
        this.encrypted = encrypted;
    }

    /** An EncryptionConfiguration for Secrets, with a new key. */
    static String newEncryptionConfiguration() {
        byte[] key = UUID.randomUUID().toString().replace("-", "").getBytes(StandardCharsets.US_ASCII);
        return """
                kind: EncryptionConfiguration
                apiVersion: apiserver.config.k8s.io/v1
                resources:
                  - resources:
                    - secrets
                    providers:
                      - secretbox:
                          keys:
                            - name: key
                              secret: %s
                      - identity: {}
                """.formatted(Base64.getEncoder().encodeToString(key));
    }

    Authority authority() {
        return authority;
    }

    void write(Node node, FirstFiles files) {
        certificates(files);
        kubeconfigs(node, files);
        manifests(node, files);
        files.file(HOME + "kubescheduler-config.yaml", 0644, Owner.ROOT, """
                apiVersion: kubescheduler.config.k8s.io/v1
                kind: KubeSchedulerConfiguration
                clientConnection:
                  kubeconfig: "/etc/kubernetes/scheduler.conf"
                """);
        files.file(HOME + "kubeadm-config.yaml", 0640, Owner.ROOT, """
                apiVersion: kubeadm.k8s.io/v1beta4
                kind: InitConfiguration
                localAPIEndpoint:
                  advertiseAddress: "%1$s"
                  bindPort: 6443
                nodeRegistration:
                  name: "%2$s"
                  criSocket: unix:///var/run/containerd/containerd.sock
                ---
                %3$s""".formatted(
                        node.address(), node.name(), clusterConfiguration()));
    }

    /** kubeadm's ClusterConfiguration. */
    String clusterConfiguration() {
        return """
                apiVersion: kubeadm.k8s.io/v1beta4
                kind: ClusterConfiguration
                clusterName: cluster.local
                etcd:
                %s
                networking:
                  dnsDomain: cluster.local
                  serviceSubnet: "%s"
                  podSubnet: "%s"
                kubernetesVersion: %s
                controlPlaneEndpoint: "%s:6443"
                certificatesDir: /etc/kubernetes/ssl
                imageRepository: registry.k8s.io
                """.formatted(
                        etcd.kubeadmConfiguration(),
                        SERVICES,
                        PODS,
                        Parts.kubernetesVersion(),
                        masters.getFirst().address());
    }

    private void certificates(FirstFiles files) {
        var names = new ArrayList<>(List.of("kubernetes", "kubernetes.default", "kubernetes.default.svc"));
        names.addAll(List.of("kubernetes.default.svc.cluster.local", "10.233.0.1", "localhost", "127.0.0.1", "::1"));
        masters.forEach(master -> names.addAll(List.of(master.name(), master.address())));
        identity(files, "ca", authority.self());
        identity(files, "apiserver", authority.server("kube-apiserver", names.toArray(String[]::new)));
        identity(
                files,
                "apiserver-kubelet-client",
                authority.client("kube-apiserver-kubelet-client", "kubeadm:cluster-admins"));
        identity(files, "front-proxy-ca", frontProxy.self());
        identity(files, "front-proxy-client", frontProxy.client("front-proxy-client"));
        files.file(CERTIFICATES + "sa.key", 0600, Owner.ROOT, serviceAccounts.traditionalKeyPem());
        files.file(CERTIFICATES + "sa.pub", 0600, Owner.ROOT, serviceAccounts.publicKeyPem());
        if (encrypted) {
            files.file(CERTIFICATES + "secrets_encryption.yaml", 0640, Owner.KUBE_CERT, encryptionConfiguration);
        }
    }

    private static void identity(FirstFiles files, String name, Identity identity) {
        files.file(CERTIFICATES + name + ".crt", 0644, Owner.ROOT, identity.certificatePem());
        files.file(CERTIFICATES + name + ".key", 0600, Owner.ROOT, identity.traditionalKeyPem());
    }

    private void kubeconfigs(Node node, FirstFiles files) {
        String admin = adminKubeconfig();
        files.file(HOME + "admin.conf", 0600, Owner.ROOT, admin);
        files.directory("/root/.kube", 0700, Owner.ROOT).file("/root/.kube/config", 0600, Owner.ROOT, admin);
        if (node.number() == 1) {
            files.file(
                    HOME + "super-admin.conf",
                    0600,
                    Owner.ROOT,
                    kubeconfig(node, "kubernetes-super-admin", "system:masters"));
        }
        for (String component : List.of("controller-manager", "scheduler")) {
            files.file(HOME + component + ".conf", 0600, Owner.ROOT, kubeconfig(node, "system:kube-" + component));
        }
    }

    private String kubeconfig(Node node, String user, String... groups) {
        return Kubeconfig.of(node.apiServerUrl(), authority, user, authority.client(user, groups));
    }

    /** The administrator's kubeconfig. On every host it names the first one, which is Kubespray's {@code controlPlaneEndpoint}. */
    String adminKubeconfig() {
        return kubeconfig(masters.getFirst(), "kubernetes-admin", "kubeadm:cluster-admins");
    }

    private void manifests(Node node, FirstFiles files) {
        manifest(files, apiServer(node));
        manifest(
                files,
                new StaticPod(
                        "kube-controller-manager",
                        ContainerStore.image("kube-controller-manager"),
                        List.of(
                                "--allocate-node-cidrs=false",
                                "--authentication-kubeconfig=/etc/kubernetes/controller-manager.conf",
                                "--authorization-kubeconfig=/etc/kubernetes/controller-manager.conf",
                                "--bind-address=::",
                                "--client-ca-file=/etc/kubernetes/ssl/ca.crt",
                                "--cluster-cidr=" + PODS,
                                "--cluster-name=cluster.local",
                                "--cluster-signing-cert-file=/etc/kubernetes/ssl/ca.crt",
                                "--cluster-signing-key-file=/etc/kubernetes/ssl/ca.key",
                                "--configure-cloud-routes=false",
                                "--controllers=*,bootstrapsigner,tokencleaner",
                                "--kubeconfig=/etc/kubernetes/controller-manager.conf",
                                "--leader-elect=true",
                                "--node-monitor-grace-period=40s",
                                "--node-monitor-period=5s",
                                "--profiling=False",
                                "--requestheader-client-ca-file=/etc/kubernetes/ssl/front-proxy-ca.crt",
                                "--root-ca-file=/etc/kubernetes/ssl/ca.crt",
                                "--service-account-private-key-file=/etc/kubernetes/ssl/sa.key",
                                "--service-cluster-ip-range=" + SERVICES,
                                "--terminated-pod-gc-threshold=12500",
                                "--use-service-account-credentials=true"),
                        Map.of("k8s-certs", "/etc/kubernetes/ssl", "kubeconfig", HOME + "controller-manager.conf"),
                        new Probe("HTTPS", "127.0.0.1", "/healthz", 10257)));
        manifest(
                files,
                new StaticPod(
                        "kube-scheduler",
                        ContainerStore.image("kube-scheduler"),
                        List.of(
                                "--authentication-kubeconfig=/etc/kubernetes/scheduler.conf",
                                "--authorization-kubeconfig=/etc/kubernetes/scheduler.conf",
                                "--bind-address=::",
                                "--config=/etc/kubernetes/kubescheduler-config.yaml",
                                "--profiling=False"),
                        Map.of(
                                "kubeconfig",
                                HOME + "scheduler.conf",
                                "kubescheduler-config",
                                HOME + "kubescheduler-config.yaml"),
                        new Probe("HTTPS", "127.0.0.1", "/livez", 10259)));
    }

    private StaticPod apiServer(Node node) {
        var flags = new ArrayList<>(List.of(
                "--advertise-address=" + node.address(),
                "--allow-privileged=true",
                "--anonymous-auth=True",
                "--apiserver-count=" + masters.size(),
                "--authorization-mode=Node,RBAC",
                "--bind-address=::",
                "--client-ca-file=/etc/kubernetes/ssl/ca.crt",
                "--default-not-ready-toleration-seconds=300",
                "--default-unreachable-toleration-seconds=300",
                "--enable-admission-plugins=NodeRestriction",
                "--enable-aggregator-routing=False",
                "--enable-bootstrap-token-auth=true",
                "--endpoint-reconciler-type=lease",
                "--etcd-compaction-interval=5m0s",
                "--event-ttl=1h0m0s",
                "--kubelet-client-certificate=/etc/kubernetes/ssl/apiserver-kubelet-client.crt",
                "--kubelet-client-key=/etc/kubernetes/ssl/apiserver-kubelet-client.key",
                "--kubelet-preferred-address-types=InternalDNS,InternalIP,Hostname,ExternalDNS,ExternalIP",
                "--profiling=False",
                "--proxy-client-cert-file=/etc/kubernetes/ssl/front-proxy-client.crt",
                "--proxy-client-key-file=/etc/kubernetes/ssl/front-proxy-client.key",
                "--request-timeout=1m0s",
                "--requestheader-allowed-names=front-proxy-client",
                "--requestheader-client-ca-file=/etc/kubernetes/ssl/front-proxy-ca.crt",
                "--requestheader-extra-headers-prefix=X-Remote-Extra-",
                "--requestheader-group-headers=X-Remote-Group",
                "--requestheader-username-headers=X-Remote-User",
                "--secure-port=6443",
                "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
                "--service-account-key-file=/etc/kubernetes/ssl/sa.pub",
                "--service-account-lookup=True",
                "--service-account-signing-key-file=/etc/kubernetes/ssl/sa.key",
                "--service-cluster-ip-range=" + SERVICES,
                "--service-node-port-range=30000-32767",
                "--storage-backend=etcd3",
                "--tls-cert-file=/etc/kubernetes/ssl/apiserver.crt",
                "--tls-private-key-file=/etc/kubernetes/ssl/apiserver.key"));
        flags.addAll(etcd.apiServerFlags(node));
        if (encrypted) {
            flags.add("--encryption-provider-config=/etc/kubernetes/ssl/secrets_encryption.yaml");
        }
        return new StaticPod(
                "kube-apiserver",
                ContainerStore.image("kube-apiserver"),
                flags,
                Map.of(
                        "etcd-certs-0",
                        etcd.certificates(),
                        "k8s-certs",
                        "/etc/kubernetes/ssl",
                        "usr-local-share-ca-certificates",
                        ExternalEtcd.TRUSTED_CAS),
                new Probe("HTTPS", node.address(), "/livez", 6443));
    }

    private static void manifest(FirstFiles files, StaticPod pod) {
        files.file(HOME + "manifests/" + pod.component() + ".yaml", 0600, Owner.ROOT, pod.yaml());
    }
}
