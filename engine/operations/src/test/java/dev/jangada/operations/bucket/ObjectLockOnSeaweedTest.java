package dev.jangada.operations.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.S3Gateway;
import dev.jangada.repository.backend.Backend;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same on a server that differs in many details, and has lifecycle rules. */
@Tag("nightly")
@Tag("storage")
class ObjectLockOnSeaweedTest extends ObjectLockTest {

    @Override
    S3Gateway startServer() {
        return S3Gateway.startSeaweed();
    }

    @Test
    void aLifecycleRuleCountsOnlyIfItCoversTheRepository() {
        server.createLockableBucket("ruled");
        String rule = "<LifecycleConfiguration><Rule><ID>old</ID><Status>Enabled</Status><Filter><Prefix>" + prefix
                + "</Prefix></Filter><NoncurrentVersionExpiration><NoncurrentDays>40</NoncurrentDays></NoncurrentVersionExpiration>"
                + "</Rule></LifecycleConfiguration>";
        assertThat(server.send("PUT", "/ruled?lifecycle=", Map.of(), rule.getBytes(StandardCharsets.UTF_8))
                        .statusCode())
                .isEqualTo(200);

        try (Backend covered = connect(url("ruled"));
                Backend other = connect(url("ruled") + "0")) {
            assertThat(covered.versions().orElseThrow().expiry()).contains(Duration.ofDays(40));
            assertThat(other.versions().orElseThrow().expiry()).isEmpty();
        }
    }
}
