package dev.jangada.repair.address;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.etcd.client.Member;
import dev.jangada.hosts.pki.Authorities;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.lab.pki.Authority;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.plan.ProcedureWarning;
import dev.jangada.repair.Repairs;
import dev.jangada.repair.address.HostNetwork.Interface;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.FakeCluster;
import dev.jangada.repair.diagnosis.FakeNode;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.procedure.FakeAccess;
import dev.jangada.repair.procedure.RepairDraft;
import dev.jangada.repair.procedure.RepairKind;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The diagnosis and the plan for hosts that have lost an address. */
@Tag("gate")
@Tag("repair")
class AddressRepairTest {

    private static final String CERTIFICATE = "/etc/kubernetes/pki/apiserver.crt";

    private FakeCluster cluster = FakeCluster.kubeadm(3);
    private final Map<String, String> filesOfFirst = new HashMap<>();
    private Authorities authorities = Authorities.of(Map.of());

    private void move(int number, String address) {
        move(number, address, new HostNetwork(List.of(new Interface(address, 24)), address, List.of(), List.of()));
    }

    private void move(int number, String address, HostNetwork network) {
        FakeNode node = cluster.node(number).exits("etcd", "bind: cannot assign requested address");
        node.address = address;
        cluster.with(new HostNetwork.Reading(node.name, node.configuredAddress), network);
    }

    private RepairDraft plan() {
        Observation observation = cluster.observe();
        List<AddressFiles> files = observation.hosts().stream()
                .map(host -> {
                    var texts =
                            new HashMap<>(Map.of("/etc/kubernetes/manifests/etcd.yaml", "10.0.0.1,10.0.0.2,10.0.0.3"));
                    texts.putAll(host.name().equals("node1") ? filesOfFirst : Map.of());
                    return new AddressFiles(host.name(), texts, false);
                })
                .toList();
        var draft = new RepairDraft(new FakeAccess(HostConnections.connect(List.of(), List.of(), _ -> {
            throw new IllegalStateException("planning reads no host");
        })));
        var survey = new AddressSurvey(LostAddress.all(observation), files, Map.of("node1", authorities), List.of());
        new AddressPlanner(observation, survey, draft).plan();
        return draft;
    }

    private List<String> steps() {
        return plan().steps().stream()
                .map(step -> (step.type().code() + " " + String.join(",", step.hosts())).strip())
                .toList();
    }

    private Cause onlyCause(String code) {
        List<Cause> causes = cluster.diagnose().causes();
        assertThat(causes).extracting(Cause::code).containsExactly(code);
        return causes.getFirst();
    }

    @Test
    void aHealthyClusterAndAMemberThatIsOnlyDownAreNotProbed() {
        assertThat(cluster.detect(new ChangedAddresses())).isEmpty();
        cluster.node(2).exits("etcd", "unknown flag");

        assertThat(cluster.detect(new ChangedAddresses())).isEmpty();
        assertThat(cluster.asked).isEmpty();
    }

    @Test
    void withAQuorumTheMovedNodeIsRepairedBeforeAnyOtherRestarts() {
        move(2, "10.0.0.22");

        assertThat(onlyCause(ChangedAddresses.CHANGED).evidence())
                .contains(AddressMessage.NOW_HAS.of("node2", "10.0.0.2", "10.0.0.22"));
        assertThat(steps())
                .containsExactly(
                        "update-peer-urls",
                        "rewrite-addresses node2",
                        "restart node2",
                        "rewrite-addresses-2 node1",
                        "restart-2 node1",
                        "rewrite-addresses-3 node3",
                        "restart-3 node3",
                        "update-config-maps node1");
    }

    @Test
    void whenAMajorityHasMovedTheDataGetsANewMemberList() {
        move(1, "10.0.0.2");
        move(2, "10.0.0.1");

        assertThat(onlyCause(ChangedAddresses.CHANGED).hosts()).containsExactly("node1", "node2");
        assertThat(plan().obstacles()).isEmpty();
        assertThat(steps())
                .containsExactly(
                        "stop-for-addresses node1,node2,node3",
                        "rewrite-addresses node1,node2,node3",
                        "rewrite-member-list",
                        "start-with-addresses node1,node2,node3",
                        "restart node1,node2,node3",
                        "update-config-maps node1");
    }

    @Test
    void aSingleMemberKeepsItsDataDirectory() {
        cluster = FakeCluster.kubespray(1);
        move(1, "192.168.0.1");

        assertThat(steps())
                .containsExactly(
                        "rewrite-addresses node1", "restart node1", "update-peer-urls", "update-config-maps node1");
    }

    @Test
    void dataIsNotReplacedWithoutAllMembers() {
        move(1, "10.0.0.21");
        move(2, "10.0.0.22");
        cluster.node(3).isReachable = false;

        assertThat(plan().obstacles()).containsExactly(AddressMessage.MEMBERS_UNREAD.of("node3"));
    }

    @Test
    void twoHostsCannotMoveToOneAddress() {
        move(1, "10.0.0.21");
        move(2, "10.0.0.21");

        assertThat(plan().obstacles()).containsExactly(AddressMessage.AMBIGUOUS.of("node2", "10.0.0.2", "10.0.0.21"));
    }

    @Test
    void aNodeThatWorksWithTheOldAddressOfAnotherIsNotChanged() {
        move(1, "10.0.0.21");
        FakeNode corrected = cluster.node(2);
        corrected.address = "10.0.0.1";
        corrected.etcdFlags.replaceAll((_, value) -> value.replace("10.0.0.2", "10.0.0.1"));

        assertThat(plan().warnings()).containsExactly(AddressWarning.REUSED.of("node1", "10.0.0.1", "10.0.0.21"));
        assertThat(steps()).containsExactly("update-peer-urls", "rewrite-addresses node1", "restart node1");
    }

    @Test
    void anInterfaceThatMayBeDownIsNoNewAddress() {
        var management = new Interface("192.168.0.2", 24);
        Map<HostNetwork, LocalizedMessage> doubts = Map.of(
                new HostNetwork(List.of(management), "", List.of("eth1"), List.of()),
                AddressMessage.IDLE_LINK.of("node2", "eth1"),
                new HostNetwork(List.of(management), "", List.of(), List.of("/etc/netplan/a.yaml")),
                AddressMessage.STILL_CONFIGURED.of("node2", "/etc/netplan/a.yaml", "10.0.0.2"),
                new HostNetwork(List.of(management, new Interface("10.0.0.9", 24)), "", List.of(), List.of()),
                AddressMessage.MANAGEMENT_NETWORK.of("node2", "192.168.0.2"),
                new HostNetwork(List.of(), "", List.of(), List.of()),
                AddressMessage.NOT_ON_HOST.of("node2", "192.168.0.2"));

        doubts.forEach((network, doubt) -> {
            move(2, management.address(), network);
            Cause cause = onlyCause(ChangedAddresses.MISSING);
            assertThat(cause.repair()).isEmpty();
            assertThat(cause.evidence()).contains(doubt);
        });
    }

    @Test
    void anAddressThatIsOnlyAdvertisedMayBelongToNat() {
        Stream.of("listen-peer-urls", "listen-client-urls")
                .forEach(flag -> cluster.node(2).etcdFlags.put(flag, "https://0.0.0.0:2380"));

        move(2, "192.168.0.2");
        assertThat(cluster.detect(new ChangedAddresses())).isEmpty();

        move(2, "10.0.0.22");
        assertThat(onlyCause(ChangedAddresses.CHANGED).hosts()).containsExactly("node2");
    }

    @Test
    void anEndpointIsNamedOnlyIfAllNodesHaveLeftItsNetwork() {
        filesOfFirst.put("/etc/kubernetes/admin.conf", "    server: https://10.0.0.100:6443");
        move(1, "10.9.0.1");
        move(2, "10.9.0.2");
        move(3, "10.0.0.33");
        assertThat(plan().warnings()).isEmpty();

        move(3, "10.9.0.3");
        assertThat(plan().warnings()).containsExactly(AddressWarning.ENDPOINT_LEFT_BEHIND.of("10.0.0.100"));
        assertThat(ProcedureWarning.undone(Repairs.readPlan(
                                plan().toPlan("1", RepairKind.REPAIR, List.of()).toJson(), "plan.json")
                        .warnings()))
                .as("a resumed repair also exits with 3")
                .singleElement()
                .asString()
                .contains("10.0.0.100 is in the old network");
    }

    @Test
    void aCertificateNeedsTheKeyOfItsAuthority() {
        Authority authority = Authority.create("kubernetes");
        filesOfFirst.put(CERTIFICATE, authority.server("api", "10.0.0.1").certificatePem());
        move(1, "10.0.0.21");
        assertThat(plan().warnings()).containsExactly(AddressWarning.FOREIGN_CERTIFICATE.of("node1", CERTIFICATE));

        authorities = Authorities.of(
                Map.of("/ca.crt", authority.self().certificatePem().getBytes(StandardCharsets.UTF_8)));
        assertThat(plan().obstacles()).containsExactly(AddressMessage.NO_CA_KEY.of("node1", CERTIFICATE, "/ca.crt"));

        authorities = MovesTest.withKey(authority);
        assertThat(plan().obstacles()).isEmpty();
    }

    @Test
    void aMemberListThatWasForgottenIsFound() {
        cluster.members.set(
                1,
                new Member(
                        2,
                        "node2",
                        List.of("https://10.9.0.2:2380"),
                        List.of(cluster.node(2).clientUrl()),
                        false));

        Cause cause = onlyCause(ChangedAddresses.PEER_URL);

        assertThat(cause.hosts()).containsExactly("node2");
        assertThat(cause.isOutage()).isFalse();
    }
}
