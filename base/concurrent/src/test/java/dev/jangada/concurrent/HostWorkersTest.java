package dev.jangada.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("base")
@Timeout(60)
final class HostWorkersTest {

    private final BlockingQueue<String> started = new LinkedBlockingQueue<>();
    private final CompletableFuture<Boolean> release = new CompletableFuture<>();

    @ParameterizedTest
    @CsvSource({"9, 4, 4, aabc", "2, 4, 9, aaaabb", "2, 3, 9, aaabb", "1, 2, 9, aa"})
    void theLeastBusyHostComesFirstWithinTheLimits(int hosts, int perHost, int tasks, String first) {
        try (var workers = new HostWorkers(new HostWorkers.Limits(hosts, perHost, tasks))) {
            for (String host : "a a a a a b b c".split(" ", -1)) {
                workers.add(host, () -> {
                    started.add(host);
                    var _ = release.join();
                });
            }
            workers.runFor(Duration.ZERO);
            assertThat(workers.idleTime()).isZero();
            release.complete(true);
        }
        assertThat(String.join("", started.stream().sorted().toList())).isEqualTo(first);
    }

    @Test
    void allTasksRun() {
        try (var workers = new HostWorkers(new HostWorkers.Limits(2, 2, 3))) {
            IntStream.range(0, 100).forEach(i -> workers.add("host" + i % 7, () -> started.add("task" + i)));
            workers.finish();
        }
        assertThat(started).hasSize(100).doesNotHaveDuplicates();
    }

    @Test
    void afterAFailureNoTaskStarts() {
        var failure = new IllegalArgumentException();
        try (var workers = new HostWorkers(new HostWorkers.Limits(1, 1, 1))) {
            workers.add("a", () -> {
                throw failure;
            });
            workers.add("a", () -> started.add("a"));
            assertThatThrownBy(workers::finish).isSameAs(failure);
        }
        assertThat(started).isEmpty();
    }

    @Test
    void anInterruptEndsTheRunningTasks() throws InterruptedException {
        try (var workers = new HostWorkers(new HostWorkers.Limits(1, 1, 1))) {
            workers.add("a", () -> {
                started.add("a");
                try {
                    Backoff.sleep(Duration.ofHours(1));
                } finally {
                    release.complete(true);
                }
            });
            workers.runFor(Duration.ZERO);
            assertThat(started.take()).isEqualTo("a");
            Thread.currentThread().interrupt();
            assertThatThrownBy(workers::finish).isInstanceOf(CancellationException.class);
        }
        assertThat(Thread.interrupted()).isTrue();
        assertThat(release).isCompleted();
    }
}
