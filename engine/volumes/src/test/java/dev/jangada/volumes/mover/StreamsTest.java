package dev.jangada.volumes.mover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("gate")
@Tag("volume-restore")
@Timeout(60)
final class StreamsTest {

    private final Streams streams = new Streams();

    @Test
    void aFurtherVolumeWaitsForItsTurnUntilItIsInterrupted() throws InterruptedException {
        var started = new AtomicInteger();
        var release = new CompletableFuture<Boolean>();
        List<Thread> volumes = Stream.generate(() -> Thread.ofVirtual()
                        .start(() -> streams.inTurn(() -> {
                            started.incrementAndGet();
                            return release.join();
                        })))
                .limit(Streams.MAX_PARALLEL + 1)
                .toList();
        Wait.until(
                Duration.ofSeconds(30),
                () -> volumes.stream().allMatch(volume -> volume.getState() == Thread.State.WAITING),
                () -> new LabException("a volume still runs"));
        assertThat(started).hasValue(Streams.MAX_PARALLEL);

        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> streams.inTurn(started::incrementAndGet)).isInstanceOf(CancellationException.class);
        assertThat(Thread.interrupted()).isTrue();

        release.complete(true);
        for (Thread volume : volumes) {
            volume.join();
        }
        assertThat(started).hasValue(Streams.MAX_PARALLEL + 1);
    }

    @Test
    void aFailureGivesUpItsTurn() {
        for (int i = 0; i <= Streams.MAX_PARALLEL; i++) {
            assertThatThrownBy(() -> streams.inTurn(() -> {
                        throw new IllegalStateException();
                    }))
                    .isInstanceOf(IllegalStateException.class);
        }
    }
}
