package dev.jangada.hosts.facts;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An etcd as it is installed on a host: who starts it, and with which parameters. Kubespray can install a second one for events.
 *
 * @param runner what starts it
 * @param parameters what it is started with, with the file that each comes from; etcd has defaults for the others
 * @param clientFiles the certificate that {@code etcdctl} uses on this host; empty if etcd asks for none
 */
public record EtcdInstallation(
        EtcdRunner runner, List<EtcdParameter> parameters, Optional<CertificateFiles> clientFiles) {

    public EtcdInstallation {
        parameters = List.copyOf(parameters);
    }

    /** The systemd unit, or the manifest of the static Pod. */
    public String startedBy() {
        return runner.startedBy();
    }

    /** Whether kubelet runs it. */
    public boolean isStaticPod() {
        return runner instanceof EtcdRunner.StaticPod;
    }

    /** Whether it holds only events, as Kubespray's {@code etcd_events_cluster_enabled} installs it. */
    public boolean isForEvents() {
        return startedBy().matches("(.*/)?etcd-events\\.[^/]*");
    }

    /** The value of a parameter by its flag without hyphens at the beginning; empty if etcd's default counts. */
    public Optional<String> value(String parameter) {
        return parameters.stream()
                .filter(known -> known.name().equals(parameter))
                .map(EtcdParameter::value)
                .findFirst();
    }

    private List<String> values(String parameter) {
        return value(parameter).stream()
                .flatMap(text -> List.of(text.split(",", -1)).stream())
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    public String memberName() {
        return value("name").orElse("default");
    }

    public String dataDirectory() {
        return value("data-dir").orElseGet(() -> memberName() + ".etcd");
    }

    /** The directory with its write-ahead log on the host, which may be on another disk than the data directory. */
    public String logDirectory() {
        return value("wal-dir")
                .filter(directory -> !directory.isEmpty())
                .orElseGet(() -> dataDirectory() + "/member/wal");
    }

    /** The URLs under which the other members reach it; etcd's own default if none is set, which a single member may have. */
    public List<String> peerUrls() {
        List<String> urls = values("initial-advertise-peer-urls");
        return urls.isEmpty() ? List.of("http://localhost:2380") : urls;
    }

    /** The URLs under which clients reach it. */
    public List<String> clientUrls() {
        return values("advertise-client-urls");
    }

    /** The URLs that it listens on, for members and for clients. */
    public List<String> listenUrls() {
        return Stream.concat(values("listen-peer-urls").stream(), values("listen-client-urls").stream())
                .toList();
    }

    /** Its certificates and keys on the host, and those of {@code etcdctl}. */
    public List<String> certificateFiles() {
        return Stream.concat(
                        parameters.stream()
                                .filter(parameter -> parameter.name().matches(".*(cert|key|ca)-file"))
                                .map(EtcdParameter::value),
                        clientFiles.stream().flatMap(files -> Stream.of(files.ca(), files.certificate(), files.key())))
                .filter(file -> file.startsWith("/") && file.lastIndexOf('/') > 0)
                .distinct()
                .toList();
    }

    /** The URL under which a client on the host reaches it; etcd's own default if none is set. */
    public String clientUrl() {
        return clientUrls().stream().findFirst().orElse("http://localhost:2379");
    }

    /** The certificate that it shows to clients. */
    public Optional<CertificateFiles> serverFiles() {
        return files("trusted-ca-file", "cert-file", "key-file");
    }

    /** The certificate that it shows to the other members. */
    public Optional<CertificateFiles> peerFiles() {
        return files("peer-trusted-ca-file", "peer-cert-file", "peer-key-file");
    }

    private Optional<CertificateFiles> files(String ca, String certificate, String key) {
        return value(ca)
                .flatMap(authority -> value(certificate)
                        .flatMap(shown -> value(key).map(secret -> new CertificateFiles(authority, shown, secret))));
    }
}
