package dev.jangada.recovery.survey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.HostScript;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.pki.ClusterPki;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.recovery.FakeHost;
import dev.jangada.recovery.FakeSavedHost;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What is found on hosts that are folders of this machine. */
@Tag("gate")
@Tag("recovery")
@Timeout(60)
class HostsWithoutSshTest {

    @TempDir
    private Path folder;

    /** Without "ip" in the inventory, the address for SSH can be one that only the router knows. */
    @Test
    void aHostBehindNatHasNotMoved() {
        var host = new FakeHost("node1", folder);
        ClusterPki pki = ClusterPki.read(
                Map.of(
                        "node1",
                        new FakeSavedHost(Map.of(
                                "/etc/kubernetes/ssl/sa.key",
                                "key",
                                "/etc/kubernetes/manifests/kube-apiserver.yaml",
                                "- --advertise-address=10.0.0.11\n"))),
                Optional.empty(),
                Instant.now());
        var hosts = HostConnections.connect(
                List.of(FakeHost.inInventory("node1", "203.0.113.5", HostRole.CONTROL_PLANE)), List.of(), _ -> host);
        host.write("/addresses", "2: eth0    inet 10.0.0.11/24 brd 10.0.0.255 scope global eth0\n");
        assertThat(PkiSurvey.of(hosts, List.of(), pki).moved()).isEmpty();
        host.write("/addresses", "2: eth0    inet 10.0.0.110/24 brd 10.0.0.255 scope global eth0\n");
        assertThat(PkiSurvey.of(hosts, List.of(), pki).moved()).isEqualTo(Map.of("10.0.0.11", "203.0.113.5"));
    }

    @Test
    void aLockTellsWhetherOthersMayBeLeftOut() {
        var host = new FakeHost("node1", folder);
        assertThat(report(host).lock()).isEmpty();
        host.write("/var/lib/jangada/recovery/active", "1 ana@laptop\n");
        host.write("/var/lib/jangada/recovery/1/plan.json", "{\"case\":\"quorum-lost\"}");
        assertThat(report(host).lock()).contains(new HostLock("1 ana@laptop", false));
        host.write("/var/lib/jangada/recovery/1/plan.json", "{\"case\":\"member-lost\"}");
        assertThat(report(host).lock()).contains(new HostLock("1 ana@laptop", true));
    }

    /** Neither directory exists, and the second has no slash. */
    private static MemberReport report(FakeHost host) {
        MemberReport report = MemberReport.parse(
                host.output(HostScript.of(Survey.class, "member.sh", "/var/lib/etcd", "default.etcd")));
        assertThat(report.logFree()).isPositive();
        return report;
    }
}
