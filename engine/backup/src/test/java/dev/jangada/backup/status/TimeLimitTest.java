package dev.jangada.backup.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("status")
class TimeLimitTest {

    private static final Duration SHORT = Duration.ofMillis(20);

    @Test
    void theTimeOfAQuestionDoesNotCount() {
        // A question is open when the time is over for the first time, and for the second.
        Queue<Duration> asked = new ArrayDeque<>(List.of(Duration.ZERO, SHORT, SHORT.multipliedBy(2)));
        var limit = new TimeLimit(() -> asked.size() > 1 ? asked.remove() : asked.element());
        assertThat(limit.within(SHORT, new CompletableFuture<>(), () -> "late").join())
                .isEqualTo("late");
        assertThat(asked).hasSize(1);
    }

    @Test
    void whatIsDoneInTimeStays() {
        var limit = new TimeLimit(() -> Duration.ZERO);
        assertThat(limit.within(SHORT, CompletableFuture.completedFuture("done"), () -> "late")
                        .join())
                .isEqualTo("done");
    }
}
