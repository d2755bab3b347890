package dev.jangada.operations.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A lost repository can take a minute to be given up: not one minute for each who waits for it. */
@Tag("gate")
@Tag("objects")
@Timeout(30)
class SharedRepositoryTest {

    @Test
    void allWhoWaitForALostRepositoryAreToldAtOnce() throws InterruptedException {
        var attempts = new AtomicInteger();
        var lost = new CountDownLatch(1);
        var shared = new SharedRepository(() -> {
            attempts.incrementAndGet();
            try {
                lost.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            throw new Problem(
                    ExitCode.FAILED, FileFailure.reason(new IOException("lost")).message(), "lost");
        });
        var told = new AtomicInteger();
        var waiting = new ArrayList<Thread>();
        for (int i = 0; i < 5; i++) {
            waiting.add(Thread.ofPlatform().start(() -> {
                assertThatThrownBy(shared::lease).isInstanceOf(Problem.class);
                told.incrementAndGet();
            }));
        }
        while (waiting.stream()
                        // A thread also blocks while another one loads a class.
                        .filter(thread -> thread.getState() == Thread.State.BLOCKED
                                && Stream.of(thread.getStackTrace())
                                        .limit(1)
                                        .anyMatch(
                                                frame -> frame.getClassName().equals(SharedRepository.class.getName())))
                        .count()
                < 4) {
            Thread.onSpinWait();
        }
        lost.countDown();
        for (Thread each : waiting) {
            each.join();
        }
        assertThat(told).hasValue(5);
        assertThat(attempts).hasValue(1);
        assertThatThrownBy(shared::lease).isInstanceOf(Problem.class);
        assertThat(attempts).as("who comes later tries again").hasValue(2);
    }
}
