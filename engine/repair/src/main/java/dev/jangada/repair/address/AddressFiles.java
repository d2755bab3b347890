package dev.jangada.repair.address;

import dev.jangada.hosts.AddressText;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.Distribution;
import dev.jangada.hosts.FileType;
import dev.jangada.hosts.HostFile;
import dev.jangada.hosts.HostLocation;
import dev.jangada.hosts.facts.EtcdParameter;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.pki.Authorities;
import dev.jangada.hosts.pki.CertificateReissuer;
import dev.jangada.hosts.pki.PkiFile;
import dev.jangada.hosts.pki.ReissueReason;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a host that can contain addresses of the cluster. They may contain keys, and are only in memory.
 *
 * @param texts their contents by path
 * @param isWorker whether the host is a worker, for which no certificate is signed: the kubelet requests its own
 */
record AddressFiles(String host, Map<String, String> texts, boolean isWorker) {

    private static final String HOSTS_FILE = "/etc/hosts";

    private static final List<String> LOCATIONS = Stream.concat(
                    Distribution.all(
                            HostLocation.KUBERNETES_FILES,
                            HostLocation.ETCD_FILES,
                            HostLocation.KUBELET_FILES,
                            HostLocation.SCRIPTS,
                            HostLocation.HOST_PKI)
                            .stream(),
                    Stream.of(
                            HOSTS_FILE, "/etc/systemd/system/kubelet.service", "/etc/systemd/system/kubelet.service.d"))
            .distinct()
            .toList();

    /** Keys, the copies that tools have left, and the certificates that the kubelet rotates. */
    private static final Pattern SKIPPED =
            Pattern.compile(".*(\\.key|-key\\.pem|~|/\\.(?!kube/).*)|/etc/kubernetes/tmp/.*|/var/lib/kubelet/pki/.*");

    /** The settings of the kubelet name only its own host. */
    private static final Pattern KUBELET_SETTINGS = Pattern.compile("(?!.*kubelet\\.conf$).*/kubelet.*");

    private static final Pattern NODE_IP = Pattern.compile("(?m)^[^#\\n]*--node-ip[= ][\"']?([\\p{XDigit}.:]+)");
    private static final Pattern SERVER = Pattern.compile("(?m)^\\s*server: .*");

    /**
     * Reads the files.
     *
     * @param facts those of a control plane node or etcd host, which name files in other places; empty for a worker
     */
    static AddressFiles read(String host, ConnectedHost root, Optional<HostFacts> facts) {
        Stream<String> found = root.files().walk(LOCATIONS).stream()
                .filter(file -> file.type() == FileType.FILE)
                .map(HostFile::path);
        List<String> paths = Stream.concat(found, facts.stream().flatMap(AddressFiles::namedFiles))
                .filter(path -> !SKIPPED.matcher(path).matches())
                .distinct()
                .toList();
        var texts = new TreeMap<String, String>();
        // A file that is not UTF-8 would not be written back as it was.
        PkiFile.read(root, paths).stream()
                .filter(file -> file.text().chars().noneMatch(letter -> letter == 0 || letter == 0xFFFD))
                .forEach(file -> texts.put(file.path(), file.text()));
        return new AddressFiles(host, texts, facts.isEmpty());
    }

    private static Stream<String> namedFiles(HostFacts facts) {
        return Stream.concat(
                facts.etcd().stream()
                        .flatMap(etcd -> Stream.concat(
                                etcd.parameters().stream().map(EtcdParameter::file), etcd.certificateFiles().stream())),
                facts.staticPods().pods().stream()
                        .flatMap(pod -> Stream.concat(
                                pod.manifests().stream(),
                                Stream.ofNullable(pod.flags().get("tls-cert-file")))));
    }

    /** The new contents of the files that change, with the manifests last: the kubelet acts on those at once. */
    Map<String, String> rewritten(Moves all, Authorities authorities) {
        Moves moves = all.on(host);
        var reissuer =
                new CertificateReissuer(authorities, new ReissueReason.ChangedAddresses(moves.forCertificates()));
        var changed = new LinkedHashMap<String, String>();
        texts.keySet().stream()
                .sorted(Comparator.comparing(AddressFiles::isManifest))
                .forEach(path -> {
                    String before = texts.getOrDefault(path, "");
                    String after = withAddresses(path, isWorker ? before : reissuer.renewed(before), moves);
                    after = isManifest(path) ? withChecksums(after, changed) : after;
                    if (!after.equals(before)) {
                        changed.put(path, after);
                    }
                });
        return changed;
    }

    private static boolean isManifest(String path) {
        return path.contains("/manifests/");
    }

    private String withAddresses(String path, String text, Moves moves) {
        if (path.equals(HOSTS_FILE)) {
            return moves.applyToHostsFile(text);
        }
        return KUBELET_SETTINGS.matcher(path).matches() ? moves.of(host).apply(text) : moves.apply(text);
    }

    /** Kubespray restarts the nginx or HAProxy of a worker by putting the SHA-1 of its configuration into the manifest. */
    private String withChecksums(String manifest, Map<String, String> changed) {
        String text = manifest;
        for (Map.Entry<String, String> file : changed.entrySet()) {
            text = text.replace(sha1(texts.getOrDefault(file.getKey(), "")), sha1(file.getValue()));
        }
        return text;
    }

    private static String sha1(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The certificates that contain an old address and whose CA has no key, by path. */
    Map<String, X509Certificate> unsignable(Moves moves, Authorities authorities) {
        var reason = new ReissueReason.ChangedAddresses(moves.forCertificates());
        var found = new TreeMap<String, X509Certificate>();
        texts.forEach((path, text) -> PkiFile.certificatesIn(text).stream()
                .filter(certificate -> !Authorities.isAuthority(certificate) && reason.appliesTo(certificate))
                .filter(certificate -> authorities
                        .issuerOf(certificate)
                        .filter(authorities::canSign)
                        .isEmpty())
                .forEach(certificate -> found.put(path, certificate)));
        return found;
    }

    /** The kubelet's {@code --node-ip}. */
    Optional<String> nodeIp() {
        return texts.entrySet().stream()
                .filter(file -> KUBELET_SETTINGS.matcher(file.getKey()).matches())
                .flatMap(file -> NODE_IP.matcher(file.getValue()).results())
                .flatMap(found -> AddressText.in(found.group(1)).stream())
                .findFirst();
    }

    /** The addresses of the API servers in the kubeconfigs of Kubernetes. */
    List<String> servers() {
        return texts.entrySet().stream()
                .filter(file -> file.getKey().matches("/etc/kubernetes/[^/]+\\.conf"))
                .flatMap(file -> SERVER.matcher(file.getValue()).results())
                .flatMap(line -> AddressText.in(line.group()).stream())
                .distinct()
                .toList();
    }

    /** Does not contain the contents. */
    @Override
    public String toString() {
        return host + " " + texts.keySet();
    }
}
