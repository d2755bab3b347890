package dev.jangada.hosts.facts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import dev.jangada.hosts.LocalHost;
import dev.jangada.hosts.facts.HostCertificate.Purpose;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of the output of {@code facts.sh}. */
@Tag("gate")
@Tag("hosts")
class HostFactsTest {

    private static final String MARK = "4f1c";

    static HostFacts facts(String output) {
        return HostFacts.of(
                new FactsReport(MARK, output.replaceAll("(?m)^== ", MARK + " ")),
                Optional.of(Duration.ZERO),
                Optional.empty());
    }

    @Test
    void systemMemoryAndServices() {
        HostFacts facts = facts("""
            == os
            PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
            NAME="Debian GNU/Linux"
            == kernel
            6.1.0-30-amd64 x86_64
            == uptime
            93784.12 180021.33
            == memory
            MemTotal:        8147512 kB
            MemFree:          204800 kB
            MemAvailable:    4073756 kB
            == services
            Id=kubelet.service
            LoadState=loaded
            ActiveState=activating
            SubState=auto-restart

            Id=containerd.service
            LoadState=loaded
            ActiveState=active
            SubState=running
            UnitFileState=disabled

            Id=docker.service
            LoadState=not-found
            ActiveState=inactive
            SubState=dead
            == version kubelet
            Kubernetes v1.36.1
            == version containerd
            containerd github.com/containerd/containerd/v2 v2.2.3 1c9d7f8
            == end
            """);
        assertThat(facts.operatingSystem()).isEqualTo("Debian GNU/Linux 12 (bookworm)");
        assertThat(facts.kernel()).isEqualTo("6.1.0-30-amd64 x86_64");
        assertThat(facts.uptime()).isEqualTo(Duration.ofSeconds(93_784));
        assertThat(facts.memory()).isEqualTo(new Memory(8_147_512L << 10, 4_073_756L << 10));
        assertThat(facts.services())
                .containsExactly(
                        new HostService(
                                "kubelet",
                                "activating",
                                "auto-restart",
                                true,
                                Optional.of("1.36.1"),
                                0,
                                Optional.empty()),
                        new HostService(
                                "containerd", "active", "running", false, Optional.of("2.2.3"), 0, Optional.empty()));
        assertThat(facts.runtime().orElseThrow().isRunning()).isTrue();
        assertThat(facts.service("kubelet").orElseThrow().isRunning()).isFalse();
    }

    /** Debian's package of etcd has a unit like this. */
    @Test
    void systemdsSpecifiersInUnitsAreReplaced(@TempDir Path folder) throws IOException {
        Path unit = Files.writeString(folder.resolve("etcd.service"), """
            [Service]
            Environment=ETCD_NAME=%%H
            EnvironmentFile=-%s/%%p.env
            ExecStart=/usr/bin/etcd
            """.formatted(folder));
        Files.writeString(folder.resolve("etcd.env"), "ETCD_DATA_DIR=/srv/%p\n");
        Path systemctl = Files.writeString(folder.resolve("systemctl"), """
            #!/bin/sh
            case "$*" in *"DropInPaths etcd.service") echo 'FragmentPath=%s' ;; esac
            """.formatted(unit));
        assertThat(systemctl.toFile().setExecutable(true)).isTrue();
        var host = new LocalHost("env", "PATH=" + folder + ":" + System.getenv("PATH"));
        EtcdInstallation etcd =
                HostFacts.read(host, Duration.ofSeconds(30)).clusterEtcd().orElseThrow();
        assertThat(etcd.memberName()).isEqualTo(host.output("uname", "-n"));
        assertThat(etcd.dataDirectory()).as("not replaced by systemd either").isEqualTo("/srv/%p");
    }

    @Test
    void fileSystemsWithWhatIsOnThem() {
        List<DiskSpace> disks = facts("""
            == disks
            File                    1B-blocks       Avail  Inodes   IFree Mounted on
            /                     10000000000  4000000000 1000000  900000 /
            /var/lib/kubelet      10000000000  4000000000 1000000  900000 /
            /var/lib/etcd          1000000000   500000000  100000    2000 /var/lib/etcd
            /var/lib/containerd    1000000000   120000000       -       - /data disk
            """).disks();
        assertThat(disks)
                .extracting(DiskSpace::mountPoint, DiskSpace::directories, DiskSpace::freePercent)
                .containsExactly(
                        tuple("/", List.of("/", "/var/lib/kubelet"), 40),
                        tuple("/var/lib/etcd", List.of("/var/lib/etcd"), 2),
                        tuple("/data disk", List.of("/var/lib/containerd"), 12));
    }

    @Test
    void certificatesAlsoInsideKubeconfigs() {
        Authority authority = Authority.create("etcd-ca");
        Instant end = Instant.parse("2030-01-02T03:04:05Z");
        Identity server = authority.server("kube-apiserver", Instant.EPOCH, end, "10.0.0.11");
        Identity admin = authority.client("kubernetes-admin", "system:masters");
        String embedded =
                Base64.getEncoder().encodeToString(admin.certificatePem().getBytes(UTF_8));
        assertThat(facts("== certificates /etc/kubernetes/ssl/apiserver.crt\n" + server.certificatePem()
                                + "== certificates /etc/kubernetes/ssl/ca.crt\n"
                                + authority.self().certificatePem()
                                + "== certificates /etc/ssl/etcd/ssl/member-node1.pem\n"
                                + authority.peer("etcd-member-node1").certificatePem()
                                + "== certificates /etc/kubernetes/admin.conf\ndata: " + embedded
                                + "\n== certificates /etc/kubernetes/broken.crt\n-----BEGIN CERTIFICATE-----\nx\n")
                        .certificates())
                .extracting(HostCertificate::file, HostCertificate::subject, HostCertificate::purpose)
                .containsExactly(
                        tuple("/etc/kubernetes/admin.conf", "kubernetes-admin", Purpose.CLIENT),
                        tuple("/etc/kubernetes/ssl/apiserver.crt", "kube-apiserver", Purpose.SERVER),
                        tuple("/etc/kubernetes/ssl/ca.crt", "etcd-ca", Purpose.CA),
                        tuple("/etc/ssl/etcd/ssl/member-node1.pem", "etcd-member-node1", Purpose.PEER));
        assertThat(HostCertificate.parse("x", server.certificatePem())
                        .getFirst()
                        .ends())
                .isEqualTo(end);
    }
}
