package dev.jangada.hosts.pki;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.Distribution;
import dev.jangada.hosts.HostFile;
import dev.jangada.hosts.HostLocation;
import dev.jangada.hosts.restore.HostRestore;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The certificates and keys of a host, compared with the CAs and keys of its cluster in a backup. The files are read once; they may have
 * private keys, and are only in memory.
 */
public final class HostPki {

    private static final List<String> LOCATIONS = Distribution.all(HostLocation.CLUSTER_PKI, HostLocation.HOST_PKI);

    /** What a restore of files has put aside. */
    static final Pattern SET_ASIDE = Pattern.compile("/\\.before-restore-[^/]*(?=/)");

    private final ConnectedHost root;
    private final ClusterPki pki;
    private final ReissueReason reason;

    /** What is in use. */
    private final Map<HostFile, byte[]> files = new LinkedHashMap<>();

    /** The same with what is aside, by the path that it had. */
    private final Map<String, List<byte[]>> known = new HashMap<>();

    private HostPki(ConnectedHost root, ClusterPki pki, ReissueReason reason) {
        this.root = root;
        this.pki = pki;
        this.reason = reason;
    }

    /**
     * Reads the certificates and keys of a host.
     *
     * @param root the host, with root's rights
     * @param pki the CAs and keys of the backup
     * @param reason why certificates of an unchanged CA are issued again
     */
    public static HostPki read(ConnectedHost root, ClusterPki pki, ReissueReason reason) {
        var host = new HostPki(root, pki, reason);
        host.readAll(LOCATIONS);
        // A worker has no settings that name the directory of etcd's certificates, but the backup has.
        Stream<String> named = Stream.concat(
                host.files.values().stream().flatMap(CertificateDirectories::namedIn),
                pki.authorities().stream().map(authority -> authority.file().replaceFirst("/[^/]*$", "")));
        host.readAll(CertificateDirectories.outside(LOCATIONS, named));
        return host;
    }

    private void readAll(List<String> places) {
        List<HostFile> all =
                root.files().walk(places).stream().filter(PkiFile::isSmallFile).toList();
        root.files().readEach(all, this::add);
    }

    private void add(HostFile file, byte[] content) {
        Matcher before = SET_ASIDE.matcher(file.path());
        boolean isAside = before.find();
        // After an interruption, the host's own CA may be aside already.
        known.computeIfAbsent(isAside ? before.replaceAll("") : file.path(), _ -> new ArrayList<>())
                .add(content);
        if (!isAside) {
            files.put(file, content);
        }
    }

    /** The paths of the files that the CAs and keys of the backup would change. */
    public List<String> differences() {
        return List.copyOf(renewed().files().keySet());
    }

    /** The files that name an address that a host no longer has. */
    public List<String> filesWithOldAddresses() {
        if (reason.newAddresses().isEmpty()) {
            return List.of();
        }
        Pattern old = Pattern.compile(reason.newAddresses().keySet().stream()
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<![0-9.])(?:", ")(?![0-9])")));
        return files.entrySet().stream()
                .filter(file -> old.matcher(text(file.getValue())).find())
                .map(file -> file.getKey().path())
                .sorted()
                .toList();
    }

    /**
     * Puts CAs and keys of the backup in their places, and issues the host's certificates from them. Only files that are there already are
     * replaced, because not every host has the keys of the CAs. What was there is kept.
     *
     * @param time names the directories that keep it: {@code .before-restore-TIME}
     */
    public void restore(Instant time) {
        RenewedFiles renewed = renewed();
        if (!renewed.files().isEmpty()) {
            var _ = new HostRestore(root, renewed)
                    .replace(List.copyOf(renewed.files().keySet()), time);
        }
    }

    private RenewedFiles renewed() {
        var renewal = new CertificateReissuer(pki, known, reason);
        Map<String, HostFile> changed = new TreeMap<>();
        Map<String, byte[]> contents = new HashMap<>();
        files.forEach((file, content) -> {
            byte[] other = pki.files().get(file.path());
            if (other == null) {
                String text = text(content);
                String renewed = renewal.renewed(text);
                other = renewed.equals(text) ? content : renewed.getBytes(StandardCharsets.UTF_8);
            }
            if (!Arrays.equals(content, other)) {
                changed.put(file.path(), withSize(file, other.length));
                contents.put(file.path(), other);
            }
        });
        return new RenewedFiles(changed, contents);
    }

    private static String text(byte[] content) {
        return new String(content, StandardCharsets.UTF_8);
    }

    private static HostFile withSize(HostFile file, long size) {
        return new HostFile(
                file.path(),
                file.type(),
                file.mode(),
                file.owner(),
                file.group(),
                file.modified(),
                size,
                file.target());
    }
}
