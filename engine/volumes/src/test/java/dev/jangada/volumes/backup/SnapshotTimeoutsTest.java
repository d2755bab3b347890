package dev.jangada.volumes.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("volumes")
class SnapshotTimeoutsTest {
    private static final Duration LONG_WAIT = Duration.ofSeconds(80);

    private final SnapshotTimeouts timeouts = new SnapshotTimeouts();
    private final JsonNode volume = volume("lvm", "node1");

    @Test
    void twoTimeoutsConcernOnlyTheSameDriverOnTheSameNode() {
        timeouts.failed(volume, LONG_WAIT);
        timeouts.failed(volume, LONG_WAIT);

        assertThat(timeouts.isHanging(volume("lvm", "node1"))).isTrue();
        assertThat(timeouts.isHanging(volume("lvm", "node2"))).isFalse();
        assertThat(timeouts.isHanging(volume("zfs", "node1"))).isFalse();
    }

    @Test
    void quickFailuresAndTimeoutsBetweenSuccessesDoNotAddUp() {
        timeouts.failed(volume, LONG_WAIT);
        timeouts.succeeded(volume);
        timeouts.failed(volume, LONG_WAIT);
        timeouts.failed(volume, Duration.ofSeconds(25));

        assertThat(timeouts.isHanging(volume)).isFalse();
    }

    private static JsonNode volume(String driver, String node) {
        ObjectNode volume = Json.object();
        volume.withObject("/spec/csi").put("driver", driver);
        volume.withArray("/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0/values")
                .add(node);
        return volume;
    }
}
