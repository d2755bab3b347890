package dev.jangada.kube.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("objects")
class ApiRetriesTest {

    /** Half of the first wait is longer than a webhook is waited for, so this test does not wait. */
    private static final Timeouts TIMEOUT = new Timeouts(
            Duration.ofSeconds(1),
            Duration.ofSeconds(1),
            Duration.ofHours(1),
            Duration.ofMinutes(1),
            Duration.ofHours(1));

    private static ApiStatusException failure(String message) {
        String json = "{\"kind\":\"Status\",\"message\":\"%s\"}".formatted(message);
        return ApiStatusException.of(500, Optional.empty(), json.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aWebhookThatConvertsObjectsIsNotWaitedForAsLongAsAServer() {
        ApiStatusException dead = failure(
                "conversion webhook for stars.example/v1, Kind=Star failed: Post https://s: connection refused");
        assertThat(dead.storedVersion()).contains("v1");
        assertThat(failure("etcdserver: request timed out").storedVersion()).isEmpty();
        List<Problem> told = new ArrayList<>();
        var retries = new ApiRetries(TIMEOUT, new Reachability(told::add));
        assertThat(retries.waitBeforeRetry(dead, new ApiProblems("c", "s", Optional.empty()).of(dead, "stars")))
                .isFalse();
        assertThat(told).isEmpty();
    }
}
