package dev.jangada.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("gate")
@Tag("base")
class WorkersTest {

    @Test
    void whatTheItemsThemselvesThrowIsNotLost() {
        Iterable<Integer> broken = () -> {
            Iterator<Integer> some = Stream.of(1, 2, 3)
                    .peek(item -> {
                        if (item == 3) {
                            throw new IllegalStateException("the list broke off");
                        }
                    })
                    .iterator();
            return some;
        };
        assertThatThrownBy(() -> Workers.forEach(broken, 2, item -> {})).hasMessage("the list broke off");
    }

    @Test
    void whoIsInterruptedGoesOnWhenWhatWasBegunHasEnded() throws Exception {
        var begun = new CountDownLatch(1);
        var ended = new AtomicBoolean();
        var wasEnded = new AtomicBoolean();
        var cancelled = new AtomicBoolean();
        Thread caller = Thread.startVirtualThread(() -> {
            try {
                Workers.forEach(List.of(1, 2, 3), 1, item -> {
                    begun.countDown();
                    workUntilInterrupted();
                    ended.set(true);
                });
            } catch (CancellationException e) {
                wasEnded.set(ended.get());
                cancelled.set(Thread.currentThread().isInterrupted());
            }
        });
        begun.await();
        caller.interrupt();
        caller.join();
        assertThat(wasEnded).isTrue();
        assertThat(cancelled).as("the interruption is still to be seen").isTrue();
    }

    /** Ends some time after the interruption, as a call of a store does. */
    private static void workUntilInterrupted() {
        while (!Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }
        for (int i = 0; i < 1_000_000; i++) {
            Thread.onSpinWait();
        }
    }

    @Test
    void resultsComeInTheOrderOfTheItemsOnTheThreadOfTheCaller() {
        var results = new ArrayList<Integer>();
        Thread caller = Thread.currentThread();
        Workers.inOrder(IntStream.range(0, 1000).boxed().toList(), 4, item -> item * 2, result -> {
            assertThat(Thread.currentThread()).isSameAs(caller);
            results.add(result);
        });
        assertThat(results)
                .containsExactlyElementsOf(
                        IntStream.range(0, 1000).map(i -> i * 2).boxed().toList());
    }

    @Test
    void noMoreThanTheLimitWorkAtATimeOrWait() {
        var working = new AtomicInteger();
        var most = new AtomicInteger();
        Workers.forEach(IntStream.range(0, 200).boxed().toList(), 3, item -> {
            most.accumulateAndGet(working.incrementAndGet(), Math::max);
            Thread.onSpinWait();
            working.decrementAndGet();
        });
        assertThat(most.get()).isLessThanOrEqualTo(3);
        var made = new AtomicInteger();
        Workers.inOrder(IntStream.range(0, 200).boxed().toList(), 4, 4, item -> made.incrementAndGet(), result -> {
            assertThat(made.getAndDecrement()).isLessThanOrEqualTo(4);
            return true;
        });
    }

    @Test
    void aFailureInterruptsReadersAndIsThrownAsItself() {
        var failure = new IllegalStateException("damaged");
        assertThatThrownBy(() -> Workers.inOrder(
                        List.of(1, 2, 3),
                        2,
                        item -> {
                            if (item == 2) {
                                throw failure;
                            }
                            workUntilInterrupted();
                            return item;
                        },
                        result -> {}))
                .isSameAs(failure);
    }

    @Test
    void aConsumerThatHasEnoughEndsTheWork() {
        var taken = new ArrayList<Integer>();
        Workers.inOrder(() -> Stream.iterate(1, item -> item + 1).iterator(), 2, 4, item -> item, result -> {
            taken.add(result);
            return result < 5;
        });
        assertThat(taken).containsExactly(1, 2, 3, 4, 5);
    }

    @Test
    void whatHasBegunEndsAfterAFailureAndNothingElseBegins() {
        var failure = new IllegalStateException("refused");
        var failed = new CountDownLatch(1);
        var ended = new AtomicInteger();
        assertThatThrownBy(() -> {
                    try (var workers = new Workers(2)) {
                        workers.run(() -> {
                            awaitUninterrupted(failed);
                            ended.incrementAndGet();
                        });
                        workers.run(() -> {
                            failed.countDown();
                            throw failure;
                        });
                        workers.await();
                    }
                })
                .isSameAs(failure);
        assertThat(ended).hasValue(1);
    }

    @Test
    void queuedTasksWaitForTheirTurnAndTheirCallerDoesNot() {
        var gate = new CountDownLatch(1);
        var done = new AtomicInteger();
        try (var workers = new Workers(1)) {
            workers.run(() -> awaitUninterrupted(gate));
            for (int i = 0; i < 10; i++) {
                workers.queue(0, done::incrementAndGet);
            }
            assertThat(done).hasValue(0);
            gate.countDown();
            workers.await();
            assertThat(done).hasValue(10);
        }
    }

    /** Else a caller that waits for memory would wait for tasks that never begin. */
    @Test
    @Timeout(60)
    void tasksThatDoNotBeginAfterAFailureReleaseTheirMemory() {
        var turns = new Semaphore(1);
        var gate = new Workers.Gate() {
            @Override
            public void enter() throws InterruptedException {
                turns.acquire();
            }

            @Override
            public void leave() {
                turns.release();
            }
        };
        var queued = new CountDownLatch(1);
        assertThatThrownBy(() -> {
                    try (var workers = new Workers(gate, 10_000)) {
                        workers.run(() -> {
                            awaitUninterrupted(queued);
                            throw new IllegalStateException("the disk is full");
                        });
                        workers.queue(6_000, () -> {});
                        queued.countDown();
                        while (true) {
                            workers.queue(6_000, () -> {});
                        }
                    }
                })
                .hasMessage("the disk is full");
    }

    @Test
    void anOversizedPieceIsInMemoryAlone() {
        var memory = new MemoryBudget(10_000);
        var held = new AtomicInteger();
        Workers.forEach(List.of(4_000, 50_000, 4_000, 50_000, 4_000), 5, size -> {
            memory.reserve(size);
            int others = held.getAndAdd(size);
            assertThat(size < 10_000 ? others <= 4_000 : others == 0).isTrue();
            held.addAndGet(-size);
            memory.release(size);
        });
        memory.awaitUnused();
    }

    private static void awaitUninterrupted(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }

    @Test
    @Timeout(60)
    void aTaskIsNotInterruptedAgainWhileItCleansUp() {
        for (int round = 0; round < 100; round++) {
            Thread caller = Thread.currentThread();
            var cleaned = new AtomicInteger();
            Consumer<Integer> task = _ -> {
                caller.interrupt();
                while (!Thread.interrupted()) {
                    Thread.onSpinWait();
                }
                Backoff.sleep(Duration.ofMillis(1));
                cleaned.incrementAndGet();
            };
            assertThatThrownBy(() -> Workers.forEach(List.of(1), 1, task)).isInstanceOf(CancellationException.class);
            assertThat(Thread.interrupted()).isTrue();
            assertThatThrownBy(() -> Workers.inOrder(
                            List.of(1),
                            1,
                            item -> {
                                task.accept(item);
                                return item;
                            },
                            _ -> {}))
                    .isInstanceOf(CancellationException.class);
            assertThat(Thread.interrupted()).isTrue();
            assertThat(cleaned).hasValue(2);
        }
    }
}
