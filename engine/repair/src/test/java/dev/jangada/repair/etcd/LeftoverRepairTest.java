package dev.jangada.repair.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.etcd.client.Member;
import dev.jangada.kube.model.Json;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.FakeCluster;
import dev.jangada.repair.etcd.PeerPort.State;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("repair")
class LeftoverRepairTest {

    private static final String URL = "https://10.0.0.9:2380";

    /** The remedy for an added entry, or "none". */
    private static String remedy(FakeCluster cluster, String name, boolean isLearner, String url, State port) {
        cluster.members.removeIf(member -> member.peerUrls().contains(url));
        cluster.members.add(new Member(9, name, List.of(url), List.of(), isLearner));
        cluster.nodes.forEach(node -> cluster.with(new PeerPort(node.name, url), port));
        return cluster.detect(new LeftoverRepair()).stream()
                .map(cause -> cause.remedy().kind())
                .findFirst()
                .orElse("none");
    }

    @ParameterizedTest
    @CsvSource({
        "'', true, REFUSED, repair",
        "'', true, SILENT, repair",
        "'', false, REFUSED, repair",
        "'', true, OPEN, manual",
        "node9, true, REFUSED, repair",
        "node9, true, OPEN, manual",
        "node9, true, SILENT, manual",
        "node9, false, REFUSED, none",
        "node9, false, SILENT, none"
    })
    void onlyAnUnfinishedMemberThatIsNeitherJoiningNorDownIsRemoved(
            String name, boolean isLearner, State port, String expected) {
        assertThat(remedy(FakeCluster.kubeadm(3), name, isLearner, URL, port)).isEqualTo(expected);
    }

    @Test
    void aSingleMemberInACrashLoopIsNotAskedForItsMemberList() {
        FakeCluster cluster = FakeCluster.kubeadm(1);
        cluster.node(1).exits("etcd", "panic: invalid database").isEtcdRestarting = true;

        assertThat(cluster.detect(new LeftoverRepair())).isEmpty();
        assertThat(cluster.asked).isEmpty();
    }

    @Test
    void theEntryOfAListedHostIsKept() {
        FakeCluster cluster = FakeCluster.kubeadm(3);
        assertThat(remedy(cluster, "", true, cluster.node(3).stop("etcd").peerUrl(), State.REFUSED))
                .isEqualTo("none");

        cluster.node(3).isReachable = false;
        assertThat(remedy(cluster, "", true, cluster.node(3).peerUrl(), State.SILENT))
                .isEqualTo("manual");
    }

    @Test
    void aSingleNodeThatLostItsQuorumNeedsARecoveryAndHasNoOtherCause() {
        FakeCluster cluster = FakeCluster.kubeadm(1);
        assertThat(remedy(cluster, "", false, URL, State.OPEN)).isEqualTo("manual");
        assertThat(remedy(cluster, "node9", false, URL, State.SILENT)).isEqualTo("none");
        assertThat(remedy(cluster, "", false, URL, State.SILENT)).isEqualTo("recovery");
        assertThat(cluster.diagnose().causes()).extracting(Cause::code).containsExactly(LeftoverRepair.CODE);
    }

    @Test
    void aSingleNodeThatServesNoClientsIsAskedOnItsPeerPort() {
        FakeCluster cluster = FakeCluster.kubeadm(1);
        cluster.isEtcdQueried = false;
        var _ = cluster.with(new PeerMemberList("node1"), cluster.members);
        assertThat(cluster.detect(new LeftoverRepair())).isEmpty();
        assertThat(remedy(cluster, "", false, URL, State.REFUSED)).isEqualTo("recovery");
    }

    @Test
    void memberIdsFromThePeerPortAreUnsigned() throws IOException {
        JsonNode members = Json.mapper().readTree("[{\"id\":18446744073709551615,\"peerURLs\":[\"" + URL + "\"]}]");
        assertThat(PeerMemberList.parse(members)).containsExactly(new Member(-1, "", List.of(URL), List.of(), false));
    }

    @Test
    void theMemberListIsReadWithoutWaitingForTheEndOfTheConnection() throws IOException {
        try (var server = new PipedOutputStream();
                var response = new PipedInputStream(server)) {
            server.write("HTTP/1.0 200 OK\r\nContent-Length: 3\r\n\r\n[]\n".getBytes(StandardCharsets.US_ASCII));

            assertThat(PeerMemberList.body(response)).isEqualTo("[]\n");
        }
    }
}
