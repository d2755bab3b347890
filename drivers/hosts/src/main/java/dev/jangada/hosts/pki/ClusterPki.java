package dev.jangada.hosts.pki;

import dev.jangada.hosts.Distribution;
import dev.jangada.hosts.HostFile;
import dev.jangada.hosts.HostLocation;
import dev.jangada.hosts.restore.SavedFiles;
import dev.jangada.tls.Pem;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What all hosts of a cluster have in common and nothing else can replace, as a backup has it: the CAs, the keys that sign tokens of service
 * accounts, and those of encryption at rest.
 */
public final class ClusterPki {

    /** A cluster without any, for example because the backup has no files of hosts. */
    public static final ClusterPki NONE = new ClusterPki(Map.of(), List.of(), List.of(), Map.of(), Optional.empty());

    private static final List<String> LOCATIONS = Distribution.all(HostLocation.CLUSTER_PKI);

    /** The key pair for tokens, also as Kubespray named it before 2.8. */
    private static final Pattern TOKENS = Pattern.compile("sa\\.(key|pub)|service-account-key\\.pem");

    private static final Pattern ENCRYPTION = Pattern.compile("(?m)^kind:\\s*[\"']?EncryptionConfig(uration)?\\b");

    /** How the API server and etcd name the address of their host. */
    private static final Pattern ADDRESS = Pattern.compile(
            "(?:--advertise-address=|initial[-_]advertise[-_]peer[-_]urls=https?://)([0-9]{1,3}(?:\\.[0-9]{1,3}){3})",
            Pattern.CASE_INSENSITIVE);

    private final Map<String, byte[]> files;
    private final List<ClusterAuthority> authorities;
    private final List<String> expired;
    private final Map<String, String> addresses;
    private final Optional<String> clusterUid;

    private ClusterPki(
            Map<String, byte[]> files,
            List<ClusterAuthority> authorities,
            List<String> expired,
            Map<String, String> addresses,
            Optional<String> clusterUid) {
        this.files = files;
        this.authorities = authorities;
        this.expired = expired;
        this.addresses = addresses;
        this.clusterUid = clusterUid;
    }

    /**
     * Reads them from the saved files of hosts.
     *
     * @param hosts the files of each host by its name; not every host has all keys
     * @param clusterUid the uid of the namespace kube-system, if known
     * @param now the time to compare with; a CA that has expired is of no use
     */
    public static ClusterPki read(Map<String, ? extends SavedFiles> hosts, Optional<String> clusterUid, Instant now) {
        Map<String, byte[]> all = new LinkedHashMap<>();
        Map<String, String> addresses = new HashMap<>();
        hosts.forEach((host, saved) -> Stream.concat(files(saved, LOCATIONS), files(saved, otherDirectories(saved)))
                .forEach(file -> {
                    byte[] content = content(saved, file);
                    all.putIfAbsent(file.path(), content);
                    Matcher address = ADDRESS.matcher(text(content));
                    if (address.find()) {
                        addresses.putIfAbsent(host, address.group(1));
                    }
                }));
        var authorities = new ArrayList<ClusterAuthority>();
        var expired = new ArrayList<String>();
        Map<String, byte[]> common = new HashMap<>();
        all.forEach((path, content) -> {
            if (TOKENS.matcher(name(path)).matches() || isEncryption(content)) {
                common.put(path, content);
            }
            String keyFile = keyFile(path);
            Optional<ClusterAuthority> authority =
                    Optional.ofNullable(all.get(keyFile)).flatMap(key -> authority(path, content, key));
            if (authority.isEmpty()) {
                return;
            }
            if (authority.get().certificate().getNotAfter().toInstant().isBefore(now)) {
                expired.add(path);
                return;
            }
            authorities.add(authority.get());
            common.put(path, content);
            common.put(keyFile, all.get(keyFile));
        });
        return new ClusterPki(common, authorities, expired, addresses, clusterUid);
    }

    private static Stream<HostFile> files(SavedFiles saved, List<String> places) {
        return places.stream()
                .flatMap(place -> saved.tree(place).stream())
                .filter(PkiFile::isSmallFile)
                .filter(file -> !HostPki.SET_ASIDE.matcher(file.path()).find());
    }

    private static List<String> otherDirectories(SavedFiles saved) {
        return CertificateDirectories.outside(
                LOCATIONS,
                files(saved, LOCATIONS).flatMap(file -> CertificateDirectories.namedIn(content(saved, file))));
    }

    private static boolean isEncryption(byte[] content) {
        return ENCRYPTION.matcher(text(content)).find();
    }

    private static String text(byte[] content) {
        return new String(content, StandardCharsets.UTF_8);
    }

    static byte[] content(SavedFiles saved, HostFile file) {
        try (InputStream in = saved.content(file).input().open()) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The file with the private key for a certificate: {@code ca.key} for {@code ca.crt}, {@code ca-key.pem} for {@code ca.pem}. */
    public static String keyFile(String certificate) {
        return certificate.replaceFirst("\\.crt$", ".key").replaceFirst("(?<!-key)\\.pem$", "-key.pem");
    }

    private static Optional<ClusterAuthority> authority(String path, byte[] certificate, byte[] key) {
        try {
            X509Certificate first = Pem.certificates(certificate).getFirst();
            return first.getBasicConstraints() < 0
                    ? Optional.empty()
                    : Optional.of(new ClusterAuthority(path, first, Pem.key(key)));
        } catch (GeneralSecurityException noCertificate) {
            return Optional.empty();
        }
    }

    /** The files by their paths. */
    Map<String, byte[]> files() {
        return files;
    }

    List<ClusterAuthority> authorities() {
        return authorities;
    }

    /** The addresses that hosts had then, by their names. */
    public Map<String, String> addresses() {
        return Map.copyOf(addresses);
    }

    /** The uid of the namespace kube-system, if known. */
    public Optional<String> clusterUid() {
        return clusterUid;
    }

    /** Whether there is anything. */
    public boolean isEmpty() {
        return files.isEmpty();
    }

    /** The files with CAs that are left out because they have expired. */
    public List<String> expired() {
        return List.copyOf(expired);
    }

    /** Does not contain the keys. */
    @Override
    public String toString() {
        return authorities.toString();
    }
}
