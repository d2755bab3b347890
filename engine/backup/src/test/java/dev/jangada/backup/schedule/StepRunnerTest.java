package dev.jangada.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.schedule.StepResult.Outcome;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.schedule.StepRunner.Due;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.messages.RepositoryMessage;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("status")
class StepRunnerTest {

    private static final Instant NOW = Instant.parse("2026-11-28T02:30:00Z");

    private static final Duration LONG = Duration.ofHours(1);

    private final List<Step> done = new ArrayList<>();

    private static Problem trouble() {
        return new Problem(ExitCode.CORRUPT, ScheduleMessage.NOT_INSTALLED, "x");
    }

    private Work good(Step step) {
        return work(step, Due.ALWAYS, () -> Done.complete(Map.of("objects", 3L)));
    }

    private Work work(Step step, Due due, Supplier<Done> work) {
        return new Work(step, due, () -> {
            done.add(step);
            return work.get();
        });
    }

    private static RunStatus run(Optional<RunStatus> before, Work... works) {
        return new StepRunner("c", "t", before, Locale.of("pt", "BR"), Clock.fixed(NOW, ZoneOffset.UTC), LONG)
                .run(List.of(works), Optional::empty);
    }

    private static List<Outcome> outcomes(RunStatus status) {
        return status.steps().stream().map(StepResult::outcome).toList();
    }

    @Test
    void stepsGoInTheirOrder() {
        RunStatus status =
                run(Optional.empty(), good(Step.CREATE), good(Step.VERIFY), good(Step.FORGET), good(Step.PRUNE));
        assertThat(done).containsExactly(Step.CREATE, Step.VERIFY, Step.FORGET, Step.PRUNE);
        assertThat(outcomes(status)).containsOnly(Outcome.OK);
        assertThat(status.exitCode()).isEqualTo(ExitCode.DONE);
        assertThat(status.lastOk()).hasSize(4).containsEntry(Step.PRUNE, NOW);
        assertThat(status.lastBackup()).containsEntry("objects", 3L);
    }

    @Test
    void nothingIsRemovedWhenSomethingFailed() {
        RunStatus status = run(
                Optional.empty(),
                good(Step.CREATE),
                work(Step.VERIFY, Due.ALWAYS, () -> {
                    throw trouble();
                }),
                good(Step.FORGET),
                good(Step.PRUNE));
        assertThat(done).containsExactly(Step.CREATE, Step.VERIFY);
        assertThat(outcomes(status)).containsExactly(Outcome.OK, Outcome.FAILED, Outcome.SKIPPED, Outcome.SKIPPED);
        assertThat(status.exitCode()).isEqualTo(ExitCode.CORRUPT);
        Remark failure = status.firstFailure().orElseThrow().failure().orElseThrow();
        assertThat(failure.code()).isEqualTo("not-installed");
        assertThat(failure.english()).contains("não está instalado");
    }

    @Test
    void anIncompleteBackupIsProvenAllTheSame() {
        RunStatus status = run(
                Optional.empty(),
                work(Step.CREATE, Due.ALWAYS, () -> new Done(Map.of(), Optional.of(trouble()), List.of())),
                good(Step.VERIFY));
        assertThat(outcomes(status)).containsExactly(Outcome.INCOMPLETE, Outcome.OK);
        assertThat(status.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
        assertThat(status.lastOk()).doesNotContainKey(Step.CREATE);
    }

    @Test
    void warningsAreKeptAndChangeNothing() {
        RunStatus status = run(
                Optional.empty(),
                work(Step.CREATE, Due.ALWAYS, () -> new Done(Map.of(), Optional.empty(), List.of(trouble()))),
                good(Step.VERIFY));
        assertThat(outcomes(status)).containsOnly(Outcome.OK);
        assertThat(status.exitCode()).isEqualTo(ExitCode.DONE);
        assertThat(status.lastOk()).containsKey(Step.CREATE);
        StepResult created = status.result(Step.CREATE).orElseThrow();
        assertThat(created.failure()).isEmpty();
        assertThat(created.warnings())
                .singleElement()
                .returns("not-installed", Remark::code)
                .satisfies(warning -> assertThat(warning.english()).contains("não está instalado"));
    }

    @Test
    void aStepIsAskedWhetherItIsDueWithTheTimeOfItsLastSuccess() {
        RunStatus first = run(Optional.empty(), good(Step.CREATE), good(Step.PRUNE));
        List<Optional<Instant>> asked = new ArrayList<>();
        RunStatus second = run(
                Optional.of(first),
                work(Step.CREATE, Due.NEVER, () -> {
                    throw trouble();
                }),
                work(
                        Step.PRUNE,
                        (last, now) -> {
                            asked.add(last);
                            return false;
                        },
                        () -> {
                            throw trouble();
                        }));
        assertThat(asked).containsExactly(Optional.of(NOW));
        assertThat(outcomes(second)).containsOnly(Outcome.SKIPPED);
        assertThat(second.result(Step.CREATE)
                        .orElseThrow()
                        .failure()
                        .orElseThrow()
                        .code())
                .isEqualTo("not-set-up");
        assertThat(second.result(Step.PRUNE)
                        .orElseThrow()
                        .failure()
                        .orElseThrow()
                        .code())
                .isEqualTo("not-due");
        assertThat(second.lastOk()).isEqualTo(first.lastOk());
        assertThat(second.exitCode()).isEqualTo(ExitCode.DONE);
    }

    /** As {@code schedule.verify: 1d} and {@code 7d} decide it, under a timer with a random delay and steps that take their time. */
    @Test
    void whatIsDueEveryDayIsDoneEveryNight() {
        long seed = Long.getLong("jangada.seed", 1);
        var random = new Random(seed);
        Optional<RunStatus> status = Optional.empty();
        int weekly = 0;
        for (int night = 0; night < 700; night++) {
            Instant begin = NOW.plus(Duration.ofDays(night)).plusSeconds(random.nextInt(3600));
            Clock clock = Clock.fixed(begin.plusSeconds(random.nextInt(1800)), ZoneOffset.UTC);
            status = Optional.of(new StepRunner("c", "t", status, Locale.ENGLISH, clock, LONG)
                    .run(
                            List.of(
                                    work(Step.VERIFY, every(Duration.ofDays(1)), () -> Done.complete(Map.of())),
                                    work(Step.PRUNE, every(Duration.ofDays(7)), () -> Done.complete(Map.of()))),
                            Optional::empty));
            assertThat(outcomes(status.get()).getFirst())
                    .as("night %d, seed %d", night, seed)
                    .isEqualTo(Outcome.OK);
            weekly += outcomes(status.get()).getLast() == Outcome.OK ? 1 : 0;
        }
        assertThat(weekly).as("seed %d", seed).isEqualTo(100);
    }

    private static Due every(Duration span) {
        return (last, now) -> last.map(time -> !time.plus(span).isAfter(now)).orElse(true);
    }

    @Test
    void aSuccessOfTheFutureDoesNotPutAStepOff() {
        RunStatus ahead = new StepRunner(
                        "c",
                        "t",
                        Optional.empty(),
                        Locale.ENGLISH,
                        Clock.fixed(NOW.plus(Duration.ofDays(9000)), ZoneOffset.UTC),
                        LONG)
                .run(List.of(good(Step.VERIFY)), Optional::empty);
        assertThat(outcomes(run(
                        Optional.of(ahead),
                        work(Step.VERIFY, every(Duration.ZERO), () -> Done.complete(Map.of())),
                        work(Step.PRUNE, every(Duration.ofDays(7)), () -> Done.complete(Map.of())))))
                .containsOnly(Outcome.OK);
    }

    @Test
    void aBugIsToldToo() {
        RunStatus status = run(Optional.empty(), work(Step.CREATE, Due.ALWAYS, () -> {
            throw new IllegalStateException("oops");
        }));
        assertThat(status.firstFailure().orElseThrow().failure().orElseThrow().code())
                .isEqualTo("bug");
        assertThat(status.exitCode()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void anInterruptionIsNoResult() {
        assertThatThrownBy(() -> run(Optional.empty(), work(Step.CREATE, Due.ALWAYS, () -> {
                    throw new CancellationException("stop");
                })))
                .isInstanceOf(CancellationException.class);
    }

    /** The next run can do it as well; a backup cannot wait so long. */
    @Test
    void aRepositoryInUsePutsOffWhatRemovesAndNothingElse() {
        Supplier<Done> busy = () -> {
            throw new Problem(ExitCode.REFUSED, RepositoryMessage.LOCKED, "/r", "ana@raft (PID 7)", 3);
        };
        RunStatus status = run(
                Optional.empty(),
                good(Step.CREATE),
                work(Step.FORGET, Due.ALWAYS, busy),
                work(Step.PRUNE, Due.ALWAYS, busy));
        assertThat(outcomes(status)).containsExactly(Outcome.OK, Outcome.SKIPPED, Outcome.SKIPPED);
        assertThat(status.exitCode()).isEqualTo(ExitCode.DONE);
        assertThat(status.lastOk()).containsOnlyKeys(Step.CREATE);
        assertThat(status.steps().getLast().failure().orElseThrow().english()).contains("ana@raft (PID 7)");
        assertThat(outcomes(run(Optional.empty(), work(Step.CREATE, Due.ALWAYS, busy), good(Step.FORGET))))
                .containsExactly(Outcome.FAILED, Outcome.SKIPPED);
    }

    @Test
    void aRunThatHangsIsEndedAndTold() {
        RunStatus status = new StepRunner(
                        "c", "t", Optional.empty(), Locale.ENGLISH, Clock.systemUTC(), Duration.ofMillis(50))
                .run(
                        List.of(
                                work(Step.CREATE, Due.ALWAYS, () -> {
                                    try {
                                        new CountDownLatch(1).await();
                                    } catch (InterruptedException e) {
                                        Thread.currentThread().interrupt();
                                    }
                                    throw new CancellationException("interrupted");
                                }),
                                good(Step.PRUNE)),
                        Optional::empty);
        assertThat(outcomes(status)).containsExactly(Outcome.FAILED, Outcome.SKIPPED);
        assertThat(status.firstFailure().orElseThrow().failure().orElseThrow().code())
                .isEqualTo("took-too-long");
        assertThat(Thread.currentThread().isInterrupted())
                .as("what tells of it can work")
                .isFalse();
    }

    @Test
    void marginsThatCannotBeSeenAreNoFailure() {
        RunStatus status = new StepRunner("c", "t", Optional.empty(), Locale.ENGLISH, Clock.systemUTC(), LONG)
                .run(List.of(good(Step.CREATE)), () -> {
                    throw trouble();
                });
        assertThat(status.headroom()).isEmpty();
        assertThat(status.exitCode()).isEqualTo(ExitCode.DONE);
    }
}
