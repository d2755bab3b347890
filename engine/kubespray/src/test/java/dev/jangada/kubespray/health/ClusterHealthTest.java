package dev.jangada.kubespray.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kubespray.health.ClusterHealth.Member;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("installation")
class ClusterHealthTest {

    @Test
    void aPodThatHasDoneItsWorkIsWellAndAWaitingOneIsNot() {
        ClusterHealth health = ClusterHealth.of(List.of(
                "Warning: something is deprecated",
                "node node1 v1.35.4 True",
                "node node2 v1.34.3 Unknown",
                "pod coredns-1 Running True",
                "pod coredns-2 Running False",
                "pod new Pending",
                "pod job Succeeded False",
                "end"));
        assertThat(health.nodes())
                .containsExactly(new Member("node1", "1.35.4", true), new Member("node2", "1.34.3", false));
        assertThat(health.systemPods()).extracting(Member::isWell).containsExactly(true, false, false, true);
        assertThat(health.dns()).isEmpty();
        assertThat(health.isSettled(0)).isFalse();
        ClusterHealth well =
                ClusterHealth.of(List.of("node node1 v1.35.4 True", "pod kube-apiserver-node1 Running True"));
        assertThat(well.isSettled(1)).isTrue();
        assertThat(well.isSettled(3)).isFalse();
    }

    /** An address, an unknown name, a name without an address of that type, and silence. */
    @Test
    void onlyAnAddressIsAnAnswer() {
        ClusterHealth health = ClusterHealth.of(List.of(
                "dns 10.233.0.3 0 98 0 7 133 128 0 1 0 1 0 0 0 0",
                "dns 10.233.0.4 0 147 0 7 133 131 0 1 0 0 0 1 0 0",
                "dns 10.233.0.5 0 147 0 7 133 128 0 1 0 0 0 1 0 0",
                "dns 10.233.0.6"));
        assertThat(health.dns()).extracting(Member::isWell).containsExactly(true, false, false, false);
    }

    /** Source: RFC 1035, section 4.1.2. */
    @Test
    void aQuestionHasItsLengthAndTheLabelsOfTheName() {
        assertThat(DnsQuestion.of("a.io"))
                .isEqualTo("\\000\\026\\000\\007\\001\\000\\000\\001\\000\\000\\000\\000\\000\\000"
                        + "\\001\\141\\002\\151\\157\\000\\000\\001\\000\\001");
    }

    @Test
    void namesCordonedNodes() {
        assertThat(ClusterHealth.of(List.of("cordoned node1 ", "cordoned node2 true"))
                        .cordoned())
                .containsExactly("node2");
    }
}
