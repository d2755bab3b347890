package dev.jangada.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("gate")
@Tag("base")
class BackgroundTest {

    @Test
    @Timeout(60)
    void anInterruptedCallerWaitsForTheCleanUpOfItsTaskWithoutInterruptingThat() throws InterruptedException {
        for (int round = 0; round < 200; round++) {
            var started = new CountDownLatch(1);
            var isClean = new AtomicBoolean();
            Background<Boolean> task = Background.start(() -> {
                started.countDown();
                while (!Thread.interrupted()) {
                    Thread.onSpinWait();
                }
                Backoff.sleep(Duration.ofMillis(1));
                return isClean.getAndSet(true);
            });
            started.await();

            Thread.currentThread().interrupt();
            task.close();

            assertThat(Thread.interrupted()).isTrue();
            assertThat(isClean).isTrue();
        }
    }
}
