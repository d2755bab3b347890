package dev.jangada.backup.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.Member;
import dev.jangada.etcd.client.MemberStatus;
import dev.jangada.etcd.client.ResponseHeader;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.EtcdParameter;
import dev.jangada.hosts.facts.EtcdRunner;
import dev.jangada.hosts.facts.HostCertificate;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.facts.HostService;
import dev.jangada.hosts.facts.Memory;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.facts.StaticPods;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.inventory.HostValue;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which cause is named for which state of a control plane node. {@code KubeadmStatusTest} does the same on real hosts. */
@Tag("gate")
@Tag("status")
class ControlPlaneFindingsTest {

    private String kubelet = "active";
    private String address = "10.0.0.1";
    private List<StaticPod> pods = List.of();
    private boolean hasEtcd = true;

    private HostStatus host(String name) {
        var etcd = new EtcdInstallation(
                new EtcdRunner.StaticPod("/m/etcd.yaml"),
                List.of(
                        new EtcdParameter("name", name, ""),
                        new EtcdParameter("listen-peer-urls", "https://10.0.0.1:2380", "")),
                Optional.empty());
        return HostStatus.of(
                new Host(
                        name,
                        name,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        HostValue.NONE,
                        Become.ROOT,
                        List.of(),
                        Set.of(HostRole.CONTROL_PLANE, HostRole.ETCD),
                        HostValue.NONE,
                        HostValue.NONE,
                        HostValue.NONE),
                new HostFacts(
                        "Debian",
                        "6.1",
                        Duration.ZERO,
                        Optional.empty(),
                        new Memory(0, 0),
                        List.of(),
                        List.of(
                                new HostService("kubelet", kubelet, "", true, Optional.empty(), 0, Optional.empty()),
                                new HostService(
                                        "containerd", "active", "", true, Optional.empty(), 0, Optional.empty())),
                        hasEtcd ? List.of(etcd) : List.of(),
                        List.of(),
                        Optional.empty(),
                        new StaticPods(pods, List.of()),
                        List.of(),
                        List.of(InetAddress.ofLiteral(address)),
                        Map.of(),
                        Optional.empty()));
    }

    private static List<String> codes(List<StatusFinding> findings) {
        return findings.stream().map(finding -> finding.sentence().code()).toList();
    }

    private List<StatusFinding> findings() {
        HostStatus host = host("cp1");
        return ControlPlaneFindings.of(host.host(), host.facts().orElseThrow());
    }

    @Test
    void causesComeBeforeTheirEffects() {
        assertThat(findings()).isEmpty();
        address = "10.0.0.2";
        pods = List.of(new StaticPod(
                StaticPod.API_SERVER,
                List.of("/m/a.yaml", "/m/a.yaml.bak"),
                Map.of(),
                StaticPod.State.EXITED,
                3,
                Optional.of("Error: unknown flag"),
                false,
                List.of()));
        assertThat(codes(findings()))
                .containsExactly("manifest-duplicate", "manifest-missing", "etcd-address-missing", "pod-exited");
        assertThat(findings().getLast().sentence())
                .hasMessageEndingWith("(3 restarts). Last error: Error: unknown flag");
        kubelet = "failed";
        assertThat(codes(findings())).endsWith("host-service").doesNotContain("pod-exited");
        pods = List.of();
        assertThat(codes(findings())).containsExactly("host-reset");
    }

    private static List<String> membership(List<HostStatus> hosts, String... members) {
        List<Member> listed = Stream.of(members)
                .map(name -> new Member(1, name, List.of("https://" + name), List.of(), false))
                .toList();
        return codes(MembershipFindings.of(
                new EtcdStatus(List.of(), listed, List.of(), listed.size(), Optional.empty(), List.of()),
                new HostsStatus(hosts, 0, Optional.empty())));
    }

    @Test
    void hostsAreNeverToldToJoinAMinority() {
        List<HostStatus> hosts = List.of(host("cp1"), host("cp2"), host("cp3"));
        assertThat(membership(hosts, "cp1", "cp2", "cp3")).isEmpty();
        assertThat(membership(hosts, "cp1", "cp2")).containsExactly("host-not-a-member");
        assertThat(membership(hosts, "cp1")).containsExactly("etcd-few-members");
        hasEtcd = false;
        assertThat(membership(List.of(hosts.getFirst(), host("cp2")), "cp1")).containsExactly("host-without-etcd");
    }

    /** etcd reports its quota only from 3.6 on. */
    @Test
    void theQuotaOfAnOlderEtcdComesFromItsSettings() {
        Endpoint endpoint = Endpoint.of("10.0.0.1", true);
        long size = 1_900L << 20;
        var status = new MemberStatus(
                endpoint,
                new ResponseHeader(1, 1, 3, 4),
                "3.5.21",
                "",
                size,
                size,
                1,
                9,
                9,
                4,
                false,
                List.of(),
                OptionalLong.empty());
        var member = new EtcdStatus.EtcdMember(endpoint, Optional.of("cp1"), Optional.of(status), Optional.empty());
        var etcd = new EtcdStatus(List.of(member), List.of(), List.of(), 1, Optional.empty(), List.of());

        List<StatusFinding> withHost = EtcdFindings.of(etcd, List.of(host("cp1")));

        assertThat(codes(withHost)).containsExactly("etcd-near-quota");
        assertThat(withHost.getFirst().sentence().localized().arguments()).contains(93L, "jangada etcd defrag");
        assertThat(codes(EtcdFindings.of(etcd, List.of()))).containsExactly("etcd-near-usual-quota");
    }

    @Test
    void eachCertificateGetsTheAdviceOfItsIssuer() {
        Map.of(
                        "/etc/kubernetes/pki/etcd/peer.crt", FindingType.RENEW_KUBEADM,
                        "/etc/kubernetes/admin.conf", FindingType.RENEW_KUBEADM,
                        "/etc/kubernetes/kubelet.conf", FindingType.RENEW_KUBELET_CLIENT,
                        "/var/lib/kubelet/pki/kubelet-client-current.pem", FindingType.RENEW_KUBELET_CLIENT,
                        "/etc/ssl/etcd/ssl/member-node1.pem", FindingType.RENEW_KUBESPRAY_ETCD)
                .forEach((file, advice) -> assertThat(CertificateAdvice.of(new HostCertificate(
                                file, "", HostCertificate.Purpose.CLIENT, Instant.EPOCH, Instant.EPOCH)))
                        .contains(advice));
    }
}
