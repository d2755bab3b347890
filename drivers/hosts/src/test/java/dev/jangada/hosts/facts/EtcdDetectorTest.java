package dev.jangada.hosts.facts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Files as Kubespray 2.31 and kubeadm 1.36 write them. */
@Tag("gate")
@Tag("hosts")
class EtcdDetectorTest {

    private static final String UNIT = "/etc/systemd/system/etcd.service";
    private static final String MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";
    private static final String ENV = "/etc/etcd.env";
    private static final CertificateFiles MEMBER = new CertificateFiles(
            "/etc/ssl/etcd/ssl/ca.pem", "/etc/ssl/etcd/ssl/member-node1.pem", "/etc/ssl/etcd/ssl/member-node1-key.pem");

    private final Map<String, String> files = new LinkedHashMap<>();

    private void add(String path, String sample) {
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream(sample), sample)) {
            files.put(path, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<EtcdInstallation> detectAll() {
        Manifests manifests = Manifests.parse(Map.of(MANIFEST, files.getOrDefault(MANIFEST, "")));
        return EtcdDetector.detect(files, manifests).stream()
                .map(EtcdDetector.Detected::installation)
                .toList();
    }

    private EtcdInstallation detect() {
        List<EtcdInstallation> found = detectAll();
        assertThat(found).hasSize(1);
        return found.getFirst();
    }

    @Test
    void aService() {
        add(UNIT, "etcd-host.service");
        add(ENV, "etcd.env");
        EtcdInstallation etcd = detect();
        assertThat(etcd.runner()).isInstanceOf(EtcdRunner.SystemdUnit.class);
        assertThat(etcd.startedBy()).isEqualTo("etcd.service");
        assertThat(etcd.memberName()).isEqualTo("etcd1");
        assertThat(etcd.dataDirectory()).isEqualTo("/var/lib/etcd");
        assertThat(etcd.peerUrls()).containsExactly("https://10.0.0.11:2380");
        assertThat(etcd.clientUrls()).containsExactly("https://10.0.0.11:2379");
        assertThat(etcd.value("initial-cluster").orElseThrow().split(","))
                .contains("etcd3=https://10.0.0.13:2380")
                .hasSize(3);
        assertThat(etcd.serverFiles()).contains(MEMBER);
        assertThat(etcd.peerFiles()).contains(MEMBER);
        assertThat(etcd.clientFiles())
                .contains(new CertificateFiles(
                        "/etc/ssl/etcd/ssl/ca.pem",
                        "/etc/ssl/etcd/ssl/admin-node1.pem",
                        "/etc/ssl/etcd/ssl/admin-node1-key.pem"));
        assertThat(etcd.parameters())
                .contains(new EtcdParameter("quota-backend-bytes", "2147483648", ENV))
                .noneMatch(parameter -> parameter.name().contains("etcdctl"));
    }

    /** A value in a file counts more than one in a unit, and a flag more than both. */
    @Test
    void aServiceWithDropIns() {
        add(UNIT, "etcd-host.service");
        add(ENV, "etcd.env");
        String variables = UNIT + ".d/10-quota.conf";
        String flags = "/run/systemd/system/etcd.service.d/20-start.conf";
        files.put(variables, "[Service]\nEnvironment=\"ETCD_QUOTA_BACKEND_BYTES=1\" ETCD_MAX_WALS=3\n");
        files.put(flags, """
            [Service]
            ExecStart=
            ExecStart=/usr/local/bin/etcd --snapshot-count 5000 \\
              --initial-cluster-state=new --name=${ETCD_NAME}
            """);
        assertThat(detect().parameters())
                .contains(
                        new EtcdParameter("quota-backend-bytes", "2147483648", ENV),
                        new EtcdParameter("max-wals", "3", variables),
                        new EtcdParameter("snapshot-count", "5000", flags),
                        new EtcdParameter("initial-cluster-state", "new", flags),
                        new EtcdParameter("name", "etcd1", flags));
    }

    /** The data directory of etcd is always an absolute path. */
    @Test
    void whatIsNotSetIsAsEtcdHasIt() {
        files.put(UNIT, "[Service]\nExecStart=/usr/bin/etcd --name=a\n");
        assertThat(detect().dataDirectory()).isEqualTo("/a.etcd");
        assertThat(detect().peerUrls()).containsExactly("http://localhost:2380");
        assertThat(detect().clientUrl()).isEqualTo("http://localhost:2379");
        files.put(UNIT, "[Service]\nWorkingDirectory=-/srv\nExecStart=/usr/bin/etcd --data-dir b --wal-dir=/log\n");
        assertThat(detect().dataDirectory()).isEqualTo("/srv/b");
        assertThat(detect().logDirectory()).isEqualTo("/log");
    }

    @Test
    void aContainerOfDocker() {
        add(UNIT, "etcd-docker.service");
        add("/usr/local/bin/etcd", "etcd-wrapper");
        add(ENV, "etcd.env");
        EtcdInstallation etcd = detect();
        assertThat(etcd.runner()).isInstanceOf(EtcdRunner.Container.class);
        assertThat(etcd.memberName()).isEqualTo("etcd1");
        assertThat(etcd.dataDirectory()).as("on the host").isEqualTo("/srv/etcd");
        assertThat(etcd.serverFiles()).contains(MEMBER);
        assertThat(etcd.parameters())
                .contains(new EtcdParameter("force-new-cluster", "true", "/usr/local/bin/etcd"))
                .noneMatch(parameter -> parameter.name().equals("memory"));
    }

    /** Older Kubespray has the command in the unit itself. */
    @Test
    void aContainerOfDockerWithoutAWrapper() {
        add(ENV, "etcd.env");
        files.put(UNIT, """
            [Service]
            ExecStart=/usr/bin/docker run --restart=on-failure:5 \\
            --env-file=/etc/etcd.env --net=host --name etcd \\
            -v /var/lib/etcd:/var/lib/etcd:rw \\
            quay.io/coreos/etcd:v3.0.17 \\
            /usr/local/bin/etcd
            """);
        assertThat(detect().runner()).isInstanceOf(EtcdRunner.Container.class);
        assertThat(detect().peerUrls()).containsExactly("https://10.0.0.11:2380");
    }

    @Test
    void aStaticPod() {
        add(MANIFEST, "etcd.yaml");
        EtcdInstallation etcd = detect();
        assertThat(etcd.runner()).isInstanceOf(EtcdRunner.StaticPod.class);
        assertThat(etcd.startedBy()).isEqualTo("/etc/kubernetes/manifests/etcd.yaml");
        assertThat(etcd.memberName()).isEqualTo("node1");
        assertThat(etcd.clientFiles())
                .as("paths on the host, not in the container")
                .contains(new CertificateFiles(
                        "/etc/kubernetes/ssl/etcd/ca.crt",
                        "/etc/kubernetes/ssl/etcd/server.crt",
                        "/etc/kubernetes/ssl/etcd/server.key"));
        assertThat(etcd.parameters()).contains(new EtcdParameter("snapshot-count", "10000", MANIFEST));
    }

    @Test
    void anotherOneForEvents() {
        add(UNIT, "etcd-host.service");
        add(ENV, "etcd.env");
        add("/etc/etcd-events.env", "etcd-events.env");
        files.put(
                "/etc/systemd/system/etcd-events.service",
                files.getOrDefault(UNIT, "").replace("/etc/etcd.env", "/etc/etcd-events.env"));
        assertThat(detectAll())
                .extracting(EtcdInstallation::memberName, EtcdInstallation::isForEvents)
                .containsExactly(tuple("etcd1", false), tuple("etcd1-events", true));
    }

    @Test
    void none() {
        assertThat(detectAll()).isEmpty();
        files.put(MANIFEST, "spec: [");
        files.put(UNIT, "");
        assertThat(detectAll()).isEmpty();
    }
}
