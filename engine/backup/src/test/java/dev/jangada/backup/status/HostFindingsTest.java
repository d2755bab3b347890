package dev.jangada.backup.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.facts.DiskSpace;
import dev.jangada.hosts.facts.HostCertificate;
import dev.jangada.hosts.facts.HostCertificate.Purpose;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.facts.HostService;
import dev.jangada.hosts.facts.Memory;
import dev.jangada.hosts.facts.StaticPods;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.PrintedTime;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is reported of hosts, and what is not. */
@Tag("gate")
@Tag("status")
class HostFindingsTest {

    private static final Instant NOW = Instant.parse("2026-11-28T12:00:00Z");

    private Duration clockAhead = Duration.ZERO;
    private long memory = 4L << 30;
    private long freeSpace = 50;
    private long freeFiles = 50;
    private String kubelet = "active";
    private final List<HostCertificate> certificates = new ArrayList<>();

    private static Host host(String name) {
        return new Host(
                name,
                name,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                HostValue.NONE,
                Become.ROOT,
                List.of(),
                Set.of(),
                HostValue.NONE,
                HostValue.NONE,
                HostValue.NONE);
    }

    private HostStatus status(String name) {
        return HostStatus.of(
                host(name),
                new HostFacts(
                        "Debian GNU/Linux 12 (bookworm)",
                        "6.1 x86_64",
                        Duration.ofDays(3),
                        Optional.of(clockAhead),
                        new Memory(8L << 30, memory),
                        List.of(new DiskSpace("/", List.of("/", "/var/lib/etcd"), 100, freeSpace, 100, freeFiles)),
                        List.of(
                                new HostService(
                                        "kubelet",
                                        kubelet,
                                        "auto-restart",
                                        true,
                                        Optional.of("1.36.1"),
                                        0,
                                        Optional.empty()),
                                new HostService(
                                        "containerd",
                                        "active",
                                        "running",
                                        true,
                                        Optional.of("2.2.3"),
                                        0,
                                        Optional.empty()),
                                new HostService(
                                        "docker", "inactive", "dead", true, Optional.empty(), 0, Optional.empty())),
                        List.of(),
                        certificates,
                        Optional.empty(),
                        StaticPods.NONE,
                        List.of(),
                        List.of(),
                        Map.of(),
                        Optional.empty()));
    }

    private static List<String> sentences(HostStatus... hosts) {
        return HostFindings.of(new HostsStatus(List.of(hosts), 0, Optional.empty()), NOW).stream()
                .map(finding -> finding.sentence().getMessage())
                .toList();
    }

    @Test
    void aHostThatIsWell() {
        assertThat(sentences(status("node1"), status("node2"))).isEmpty();
    }

    @Test
    void diskMemoryAndServices() {
        freeSpace = 3;
        memory = 50L << 20;
        kubelet = "activating";
        assertThat(sentences(status("node1")))
                .containsExactly(
                        "Only 3 % of the disk with /, /var/lib/etcd is free on host node1. Free up space: the kubelet evicts"
                                + " Pods, and etcd stops when the disk is full. Never delete files in the etcd data directory.",
                        "Host node1 has only 50 MiB of free memory, so the kubelet evicts Pods.",
                        "kubelet is not running on host node1 (activating, auto-restart). On the host, check"
                                + " \"journalctl -u kubelet\", and then run: systemctl start kubelet");

        freeSpace = 50;
        freeFiles = 2;
        assertThat(sentences(status("node1")).getFirst()).contains("2 % of its inodes are free");
    }

    /** The clock that is wrong is the one that differs from most others. */
    @Test
    void clocks() {
        HostStatus right = status("node1");
        HostStatus also = status("node2");
        clockAhead = Duration.ofSeconds(-90);
        HostStatus slow = status("node3");
        assertThat(sentences(right, also, slow))
                .containsExactly("The clock of host node3 is 90 s slow. Check chrony or systemd-timesyncd there.");
        assertThat(sentences(slow, status("node4"), status("node5")))
                .containsExactly("The clock of this machine is 90 s ahead of the hosts. Correct it.");
        clockAhead = Duration.ofMillis(900);
        assertThat(sentences(status("node1"))).isEmpty();
    }

    private void certificate(String file, String begins, String ends) {
        certificates.add(new HostCertificate(
                file, "x", Purpose.SERVER, Instant.parse(begins + "T00:00:00Z"), Instant.parse(ends + "T00:00:00Z")));
    }

    @Test
    void certificates() {
        certificate("/etc/kubernetes/ssl/apiserver.crt", "2025-11-27", "2026-11-27");
        certificate("/etc/kubernetes/admin.conf", "2025-12-20", "2026-12-20");
        certificate("/etc/kubernetes/scheduler.conf", "2025-12-31", "2026-12-31");
        assertThat(sentences(status("node1")))
                .satisfiesExactly(
                        expired -> assertThat(expired)
                                .startsWith("1 certificate on host node1 expired on "
                                        + PrintedTime.of(Instant.parse("2026-11-27T00:00:00Z")) + ":"
                                        + " /etc/kubernetes/ssl/apiserver.crt."),
                        soon -> assertThat(soon)
                                .isEqualTo("1 certificate on host node1 expires on "
                                        + PrintedTime.of(Instant.parse("2026-12-20T00:00:00Z")) + ":"
                                        + " /etc/kubernetes/admin.conf. Renew it."),
                        advice -> assertThat(advice).endsWith("jangada certificates renew"));
    }

    /** Nobody needs them, or kubelet renews them in time. */
    @Test
    void certificatesThatAreNoTrouble() {
        certificate("/etc/kubernetes/pki.old/apiserver.crt", "2020-01-01", "2021-01-01");
        certificate("/etc/ssl/etcd/ssl/member-node2.pem", "2020-01-01", "2021-01-01");
        certificate("/var/lib/kubelet/pki/kubelet.crt", "2020-01-01", "2021-01-01");
        certificate("/var/lib/kubelet/pki/kubelet-client-current.pem", "2026-11-25", "2026-12-02");
        assertThat(sentences(status("node1"))).isEmpty();
        certificate("/etc/ssl/etcd/ssl/member-node1.pem", "2020-01-01", "2021-01-01");
        assertThat(sentences(status("node1")))
                .satisfiesExactly(
                        expired -> assertThat(expired).contains("member-node1.pem"),
                        advice -> assertThat(advice).endsWith("jangada certificates renew"));
    }

    @Test
    void hostsThatCannotBeReached() {
        List<HostStatus> silent = Stream.of("a", "b", "c", "d")
                .map(name -> HostStatus.unknown(
                        host(name), new Problem(ExitCode.FAILED, StatusMessage.HOST_NOT_IN_TIME, name, 6)))
                .toList();
        String late =
                "Host a did not respond within 6 s, so its state is unknown. To wait longer: jangada status --timeout 60s";
        assertThat(sentences(silent.getFirst())).containsExactly(late);
        assertThat(sentences(silent.toArray(HostStatus[]::new)))
                .containsExactly("4 hosts could not be checked: a, b, c, d. First error: " + late);
    }
}
