package dev.jangada.restore.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("volume-restore")
class MountProbesTest {

    /** The reasons and messages are those of pkg/kubelet and pkg/controller/volume/attachdetach. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | FailedMount=MountVolume.MountDevice failed: image not found
            true  | FailedAttachVolume=AttachVolume.Attach failed: volume is not ready for workloads
            true  | FailedAttachVolume=Multi-Attach error; SuccessfulAttachVolume=; FailedMount=image not found
            false | FailedScheduling=Too many pods
            false | FailedAttachVolume=Multi-Attach error; FailedMount=Unable to attach or mount volumes: timed out
            false | FailedAttachVolume=deadline exceeded; SuccessfulAttachVolume=
            false | FailedMount=rbd image is still being used
            false | FailedMount=driver name d not found in the list of registered CSI drivers
            false | FailedMount=deadline exceeded; FailedCreatePodSandBox=no network
            """)
    void onlyAFailureOfTheVolumeCounts(boolean isLost, String history) {
        List<JsonNode> events = Stream.of(history.split("; ", -1))
                .map(event -> event.split("=", 2))
                .<JsonNode>map(event -> Json.object().put("reason", event[0]).put("message", event[1]))
                .toList();

        assertThat(MountProbes.showFailedMount(events, true)).isEqualTo(isLost);
    }
}
