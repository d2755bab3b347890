package dev.jangada.drill.check;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.drill.controlplane.BackedUpNode;
import dev.jangada.drill.controlplane.DrillControlPlane;
import dev.jangada.drill.report.Check;
import dev.jangada.drill.report.CheckResult;
import dev.jangada.hosts.Distribution;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.pki.Authorities;
import dev.jangada.hosts.pki.ClusterPki;
import dev.jangada.hosts.pki.PkiFile;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.tls.ClientCertificate;
import dev.jangada.tls.Pem;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks the certificates and keys of the control plane nodes in a backup. They stay in this process: a drill's servers use other ones.
 * Only files that are in use count, so that an old copy next to them is no finding. {@link FilesCheck} reports missing files of the API server.
 */
public final class CertificatesCheck {

    /** The flags for a certificate and its key. */
    private static final Map<String, String> API_SERVER_PAIRS = new TreeMap<>(Map.of(
            "tls-cert-file", "tls-private-key-file",
            "kubelet-client-certificate", "kubelet-client-key",
            "proxy-client-cert-file", "proxy-client-key-file",
            "etcd-certfile", "etcd-keyfile"));

    private static final List<String> CA_FLAGS =
            List.of("client-ca-file", "requestheader-client-ca-file", "etcd-cafile");
    private static final List<String> KUBECONFIGS = List.of(
            Distribution.ADMIN_KUBECONFIG, "/etc/kubernetes/controller-manager.conf", "/etc/kubernetes/scheduler.conf");
    private static final Pattern ETCD_VARIABLE =
            Pattern.compile("^ETCD_((?:PEER_)?(?:CERT|KEY|TRUSTED_CA)_FILE)=[\"']?([^\\s\"']+)", Pattern.MULTILINE);
    private static final Pattern PUBLIC_KEY = Pattern.compile("-----BEGIN PUBLIC KEY-----([^-]+)-----END");

    private final Instant asOf;
    private final Instant now;
    private final List<CheckResult> results = new ArrayList<>();
    private final Set<X509Certificate> checked = new HashSet<>();

    /**
     * Prepares a check.
     *
     * @param asOf a certificate that had expired by then is a finding
     */
    public CertificatesCheck(Instant asOf, Instant now) {
        this.asOf = asOf;
        this.now = now;
    }

    /** The CAs that Pods trust: {@code kube-root-ca.crt}, or before Kubernetes 1.20 those in {@code cluster-info}; empty if unknown. */
    public static List<X509Certificate> clusterAuthorities(DrillControlPlane plane) {
        var requests = new Requests(plane);
        for (String configMap :
                List.of("kube-system/configmaps/kube-root-ca.crt", "kube-public/configmaps/cluster-info")) {
            try {
                Optional<JsonNode> found = requests.find("/api/v1/namespaces/" + configMap);
                if (found.isPresent()) {
                    return found.get()
                            .path("data")
                            .valueStream()
                            .flatMap(text -> PkiFile.certificatesIn(text.asText()).stream())
                            .toList();
                }
            } catch (ApiStatusException reportedWithTheObjects) {
                return List.of();
            }
        }
        return List.of();
    }

    /**
     * Runs the check, once.
     *
     * @param nodes all hosts of the backup, including those that only run etcd
     * @param authorities see {@link #clusterAuthorities}
     */
    public List<CheckResult> run(List<BackedUpNode> nodes, List<X509Certificate> authorities) {
        List<X509Certificate> etcdAuthorities = nodes.stream()
                .flatMap(node -> certificates(node, etcdFiles(node).getOrDefault("trusted-ca-file", "")).stream())
                .toList();
        for (BackedUpNode node : nodes) {
            checkApiServer(node, authorities);
            path(node, "etcd-certfile")
                    .ifPresent(file -> checkIssuer(
                            node, file, certificates(node, file), etcdAuthorities, "etcd --trusted-ca-file"));
            checkEtcd(node);
            List<X509Certificate> clientAuthorities =
                    certificates(node, path(node, "client-ca-file").orElse(""));
            for (String kubeconfig : KUBECONFIGS) {
                List<X509Certificate> own = certificates(node, kubeconfig).stream()
                        .filter(each -> !Authorities.isAuthority(each))
                        .toList();
                checkExpiry(node, kubeconfig, own);
                checkIssuer(node, kubeconfig, own, clientAuthorities, "--client-ca-file");
            }
        }
        if (!checked.isEmpty() && results.stream().noneMatch(result -> result.state() == DrillRecord.State.FAILED)) {
            Instant first = checked.stream()
                    .map(CertificatesCheck::end)
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
            results.add(CheckResult.passed(
                    Check.CERTIFICATES,
                    first.isAfter(now) ? CheckMessage.CERTIFICATES_VALID : CheckMessage.CERTIFICATES_WERE_VALID,
                    checked.size(),
                    first));
        }
        if (authorities.isEmpty()) {
            results.add(CheckResult.notChecked(Check.CERTIFICATES, CheckMessage.CLUSTER_CA_UNKNOWN));
        }
        results.addAll(nodes.stream()
                .filter(BackedUpNode::hasFlags)
                .map(node -> checkTokenKey(node, nodes))
                .distinct()
                .toList());
        return results;
    }

    private void checkApiServer(BackedUpNode node, List<X509Certificate> authorities) {
        API_SERVER_PAIRS.forEach((certificate, key) -> path(node, certificate)
                .ifPresent(file -> checkPair(node, file, path(node, key).orElse(""))));
        path(node, "tls-cert-file")
                .ifPresent(file -> checkIssuer(node, file, certificates(node, file), authorities, "kube-root-ca.crt"));
        for (String flag : CA_FLAGS) {
            path(node, flag).ifPresent(file -> {
                // During a rotation, a bundle also has the old CA.
                List<X509Certificate> bundle = certificates(node, file);
                checkExpiry(
                        node,
                        file,
                        bundle.stream().max(Comparator.comparing(CertificatesCheck::end)).stream()
                                .toList());
                // With an external CA, there is no key.
                String keyFile = ClusterPki.keyFile(file);
                if (!keyFile.equals(file)) {
                    checkKey(node, file, bundle, keyFile);
                }
            });
        }
    }

    /** The paths by flag. etcd's settings are in its static Pod or, with Kubespray, in an environment file. */
    private static Map<String, String> etcdFiles(BackedUpNode node) {
        var files = new TreeMap<>(node.flagsOfPod(StaticPod.ETCD));
        if (files.isEmpty()) {
            ETCD_VARIABLE
                    .matcher(text(node, "/etc/etcd.env"))
                    .results()
                    .forEach(found ->
                            files.put(found.group(1).toLowerCase(Locale.ROOT).replace('_', '-'), found.group(2)));
        }
        files.entrySet()
                .removeIf(flag -> !flag.getKey().matches("(peer-)?(cert|key|trusted-ca)-file")
                        || !flag.getValue().startsWith("/"));
        return files;
    }

    private void checkEtcd(BackedUpNode node) {
        Map<String, String> files = etcdFiles(node);
        files.values().stream()
                .distinct()
                .filter(file -> node.read(file).isEmpty())
                .forEach(file -> results.add(
                        CheckResult.failed(Check.CERTIFICATES, CheckMessage.ETCD_FILE_MISSING, file, node.name())));
        for (String prefix : List.of("", "peer-")) {
            checkPair(node, files.getOrDefault(prefix + "cert-file", ""), files.getOrDefault(prefix + "key-file", ""));
        }
    }

    private void checkPair(BackedUpNode node, String file, String keyFile) {
        List<X509Certificate> leaf = certificates(node, file).stream().limit(1).toList();
        if (leaf.isEmpty() && node.read(file).isPresent()) {
            results.add(CheckResult.failed(Check.CERTIFICATES, CheckMessage.NO_CERTIFICATE, file, node.name()));
        }
        checkExpiry(node, file, leaf);
        checkKey(node, file, leaf, keyFile);
    }

    private void checkKey(BackedUpNode node, String file, List<X509Certificate> certificates, String keyFile) {
        Optional<byte[]> key = node.read(keyFile).filter(_ -> !certificates.isEmpty());
        if (key.isPresent()
                && certificates.stream().noneMatch(certificate -> matches(key.get(), certificate.getPublicKey()))) {
            results.add(CheckResult.failed(Check.CERTIFICATES, CheckMessage.KEY_MISMATCH, keyFile, node.name(), file));
        }
    }

    private void checkExpiry(BackedUpNode node, String file, List<X509Certificate> certificates) {
        for (X509Certificate certificate : certificates) {
            if (checked.add(certificate) && end(certificate).isBefore(asOf)) {
                results.add(CheckResult.failed(
                        Check.CERTIFICATES, CheckMessage.CERTIFICATE_EXPIRED, file, node.name(), end(certificate)));
            }
        }
    }

    /** Follows a chain from its leaf until a certificate is, or is signed by, one of the CAs. */
    private void checkIssuer(
            BackedUpNode node,
            String file,
            List<X509Certificate> chain,
            List<X509Certificate> authorities,
            String origin) {
        if (chain.isEmpty() || authorities.isEmpty()) {
            return;
        }
        for (int i = 0; i < chain.size() && (i == 0 || Authorities.isSigned(chain.get(i - 1), chain.get(i))); i++) {
            X509Certificate link = chain.get(i);
            if (authorities.stream()
                    .anyMatch(authority -> link.equals(authority) || Authorities.isSigned(link, authority))) {
                return;
            }
        }
        results.add(CheckResult.failed(Check.CERTIFICATES, CheckMessage.OTHER_CA, file, node.name(), origin));
    }

    /** The drill's API server signs with a new key, so the one in the backup is checked here. Every node must accept it. */
    private static CheckResult checkTokenKey(BackedUpNode node, List<BackedUpNode> nodes) {
        String keyFile = path(node, "service-account-signing-key-file")
                .orElseGet(() -> node.flagsOfPod("kube-controller-manager")
                        .getOrDefault("service-account-private-key-file", ""));
        byte[] key = node.read(keyFile).orElse(null);
        if (key == null || (tokenKeys(node).isEmpty() && !tokenKeyFiles(node).contains(keyFile))) {
            return CheckResult.notChecked(Check.TOKEN, CheckMessage.TOKEN_KEY_UNKNOWN, node.name());
        }
        return Stream.concat(Stream.of(node), nodes.stream())
                .filter(other ->
                        !tokenKeys(other).isEmpty() && tokenKeys(other).stream().noneMatch(each -> matches(key, each)))
                .findFirst()
                .map(other -> CheckResult.failed(
                        Check.TOKEN,
                        CheckMessage.KEY_MISMATCH,
                        keyFile,
                        node.name(),
                        other.name() + ":" + String.join(", ", tokenKeyFiles(other))))
                .orElseGet(() -> CheckResult.passed(Check.TOKEN, CheckMessage.TOKEN_KEY_MATCHES));
    }

    private static List<String> tokenKeyFiles(BackedUpNode node) {
        return node.values("service-account-key-file").stream()
                .map(node::hostPath)
                .toList();
    }

    private static List<PublicKey> tokenKeys(BackedUpNode node) {
        return tokenKeyFiles(node).stream()
                .flatMap(file -> publicKeys(text(node, file)))
                .toList();
    }

    /** The keys with which the nodes verify tokens; empty unless all of them are known. */
    static List<PublicKey> allTokenKeys(List<BackedUpNode> nodes) {
        List<String> files = nodes.stream()
                .flatMap(node -> tokenKeyFiles(node).stream().map(file -> text(node, file)))
                .distinct()
                .toList();
        boolean areKnown = files.stream()
                .allMatch(text -> !text.contains("PRIVATE KEY")
                        && publicKeys(text).findAny().isPresent());
        return areKnown ? files.stream().flatMap(CertificatesCheck::publicKeys).toList() : List.of();
    }

    private static Stream<PublicKey> publicKeys(String text) {
        Stream<PublicKey> plain = PUBLIC_KEY
                .matcher(text)
                .results()
                .flatMap(found ->
                        Stream.of("RSA", "EC").flatMap(algorithm -> publicKey(algorithm, found.group(1)).stream()));
        return Stream.concat(plain, PkiFile.certificatesIn(text).stream().map(X509Certificate::getPublicKey));
    }

    private static Optional<PublicKey> publicKey(String algorithm, String base64) {
        try {
            return Optional.of(KeyFactory.getInstance(algorithm)
                    .generatePublic(
                            new X509EncodedKeySpec(Base64.getMimeDecoder().decode(base64))));
        } catch (GeneralSecurityException | IllegalArgumentException otherAlgorithm) {
            return Optional.empty();
        }
    }

    private static boolean matches(byte[] privateKey, PublicKey publicKey) {
        try {
            return ClientCertificate.isPair(Pem.key(privateKey), publicKey);
        } catch (GeneralSecurityException noKey) {
            return false;
        }
    }

    private static Optional<String> path(BackedUpNode node, String flag) {
        return node.value(flag).map(node::hostPath);
    }

    private static String text(BackedUpNode node, String file) {
        return node.read(file).map(BackedUpNode::text).orElse("");
    }

    private static List<X509Certificate> certificates(BackedUpNode node, String file) {
        return PkiFile.certificatesIn(text(node, file));
    }

    private static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }
}
