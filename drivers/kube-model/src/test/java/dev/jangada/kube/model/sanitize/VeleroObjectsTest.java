package dev.jangada.kube.model.sanitize;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.SanitizeOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What Velero leaves in a cluster. */
@Tag("gate")
@Tag("objects")
class VeleroObjectsTest {

    private static Sanitizer.Outcome sanitize(String apiVersion, String kind, String spec) {
        String json = "{\"metadata\":{\"name\":\"a\",\"namespace\":\"shop\"},\"spec\":" + spec + "}";
        return new Sanitizer(SanitizeOptions.GUIDE, _ -> false)
                .apply(KubeObject.of(apiVersion, kind, json.getBytes(UTF_8)));
    }

    @Test
    void requestsAreNotRepeatedButSchedulesAreKept() {
        assertThat(sanitize("velero.io/v1", "Restore", "{}"))
                .isEqualTo(new Sanitizer.LeftOut(Sanitizer.Reason.TRANSIENT));
        assertThat(sanitize("velero.io/v1", "Schedule", "{}")).isInstanceOf(Sanitizer.Kept.class);
    }

    @Test
    void onlyVelerosOwnInitContainerIsRemoved() {
        var kept = (Sanitizer.Kept) sanitize("v1", "Pod", """
            {"initContainers": [
              {"name": "restore-wait", "image": "mirror/helper", "command": ["/velero-restore-helper"]},
              {"name": "restic-wait", "image": "own"}]}""");

        assertThat(kept.object().tree().at("/spec/initContainers").findValuesAsText("image"))
                .containsExactly("own");
    }
}
