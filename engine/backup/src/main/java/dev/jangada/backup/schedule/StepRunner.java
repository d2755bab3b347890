package dev.jangada.backup.schedule;

import dev.jangada.backup.schedule.StepResult.Outcome;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.lock.Locks;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;

/**
 * Runs the steps of one part of a scheduled run in order. After a failed step the rest is skipped, so that no old backup is removed
 * while new ones fail. Steps that delete data are skipped without a failure if the repository is in use; the next run
 * does them.
 *
 * @param cluster the cluster's name
 * @param tool the program with its version
 * @param before the status of the previous run, if any
 * @param locale the language of messages
 * @param clock the time
 * @param limit the time limit; a run that hangs would block all later ones
 */
public record StepRunner(
        String cluster, String tool, Optional<RunStatus> before, Locale locale, Clock clock, Duration limit) {

    /**
     * A step with the code that does it.
     *
     * @param step which
     * @param due decides whether the step runs this time
     * @param work does the step; throws a {@link Problem} if it fails
     */
    public record Work(Step step, Due due, Supplier<Done> work) {}

    /** Decides whether a step runs this time. */
    @FunctionalInterface
    public interface Due {
        /** Runs every time. */
        Due ALWAYS = (last, now) -> true;

        /** Never runs, because the step is not configured. */
        Due NEVER = new Due() {
            @Override
            public boolean isDue(Optional<Instant> last, Instant now) {
                return false;
            }

            @Override
            public boolean isSetUp() {
                return false;
            }
        };

        /**
         * Whether the step runs now.
         *
         * @param last when the step last succeeded
         * @param now the current time plus half the interval between runs
         */
        boolean isDue(Optional<Instant> last, Instant now);

        /** Whether the step is configured. */
        default boolean isSetUp() {
            return true;
        }

        /** Why the step does not run this time. */
        default Problem whyNot() {
            return new Problem(ExitCode.DONE, isSetUp() ? ScheduleMessage.NOT_DUE : ScheduleMessage.NOT_SET_UP);
        }
    }

    /**
     * The result of a step that did not fail.
     *
     * @param numbers what was counted, by name in English
     * @param incomplete why the result is incomplete, if it is
     * @param warnings warnings for the user
     * @param skipped why the step has turned out to be impossible, if that is no fault
     */
    public record Done(
            Map<String, Long> numbers,
            Optional<Problem> incomplete,
            List<Problem> warnings,
            Optional<Problem> skipped) {
        public Done {
            warnings = List.copyOf(warnings);
            numbers = Map.copyOf(numbers);
        }

        public Done(Map<String, Long> numbers, Optional<Problem> incomplete, List<Problem> warnings) {
            this(numbers, incomplete, warnings, Optional.empty());
        }

        /** A step that has done nothing, and stays due. */
        public static Done skipped(Problem why) {
            return new Done(Map.of(), Optional.empty(), List.of(), Optional.of(why));
        }

        /** A complete result without warnings. */
        public static Done complete(Map<String, Long> numbers) {
            return new Done(numbers, Optional.empty(), List.of());
        }
    }

    /**
     * Runs the steps.
     *
     * @param works the steps in their order
     * @param margins checks certificates and etcd databases after the steps; may throw a {@link Problem}
     */
    public RunStatus run(List<Work> works, Supplier<Optional<Headroom>> margins) {
        try (var end = new TimeLimit(limit)) {
            return run(works, margins, end);
        }
    }

    private RunStatus run(List<Work> works, Supplier<Optional<Headroom>> margins, TimeLimit end) {
        Instant begun = clock.instant();
        var results = new ArrayList<StepResult>();
        boolean failed = false;
        for (Work work : works) {
            Instant now = clock.instant();
            Optional<Instant> last = before.flatMap(
                            status -> Optional.ofNullable(status.lastOk().get(work.step())))
                    // A time in the future comes from a wrong clock, and must not delay the step.
                    .filter(time -> !time.isAfter(now));
            if (failed && work.step() != Step.PROTECT) {
                results.add(skipped(work.step(), now, ScheduleMessage.SKIPPED_AFTER_FAILURE));
            } else if (!work.due().isDue(last, now.plus(halfWayToTheNext(begun)))) {
                results.add(skipped(work.step(), now, work.due().whyNot()));
            } else {
                StepResult result = run(work, now, end);
                results.add(result);
                failed |= result.outcome() == Outcome.FAILED;
            }
        }
        Optional<Headroom> left = left(margins, end);
        return RunStatus.of(before, cluster, tool, begun, clock.instant(), results, left);
    }

    /**
     * Half the interval since the last run. Runs are never exactly a day apart, so a daily step would otherwise skip a
     * night.
     */
    private Duration halfWayToTheNext(Instant begun) {
        return before.map(status -> Duration.between(status.begun(), begun).dividedBy(2))
                .filter(half -> !half.isNegative())
                .orElse(Duration.ZERO);
    }

    private StepResult run(Work work, Instant begun, TimeLimit end) {
        try {
            Done done = work.work().get();
            if (done.skipped().isPresent()) {
                return skipped(work.step(), begun, done.skipped().get());
            }
            Outcome outcome = done.incomplete().isPresent() ? Outcome.INCOMPLETE : Outcome.OK;
            ExitCode code = done.incomplete().isPresent() ? ExitCode.INCOMPLETE : ExitCode.DONE;
            return new StepResult(
                    work.step(),
                    outcome,
                    begun,
                    since(begun),
                    code,
                    done.incomplete().map(this::told),
                    done.warnings().stream().map(this::told).toList(),
                    done.numbers());
        } catch (Problem problem) {
            return work.step().removes() && Locks.isInUse(problem)
                    ? skipped(work.step(), begun, new Problem(ExitCode.DONE, ScheduleMessage.IN_USE, problem))
                    : failed(work.step(), begun, problem);
        } catch (CancellationException e) {
            if (end.isReached()) {
                return failed(
                        work.step(),
                        begun,
                        new Problem(e, ExitCode.FAILED, ScheduleMessage.TOOK_TOO_LONG, limit.toMinutes()));
            }
            throw e;
        } catch (RuntimeException bug) {
            // Nobody watches a scheduled run, so the status file and the user's program must report the failure.
            System.getLogger(StepRunner.class.getName())
                    .log(System.Logger.Level.ERROR, work.step().word(), bug);
            return new StepResult(
                    work.step(),
                    Outcome.FAILED,
                    begun,
                    since(begun),
                    ExitCode.FAILED,
                    Optional.of(Remark.untranslated("bug", bug.toString())),
                    List.of(),
                    Map.of());
        }
    }

    private StepResult failed(Step step, Instant begun, Problem why) {
        return new StepResult(
                step,
                Outcome.FAILED,
                begun,
                since(begun),
                why.exitCode() == ExitCode.DONE ? ExitCode.FAILED : why.exitCode(),
                Optional.of(told(why)),
                List.of(),
                Map.of());
    }

    private static Optional<Headroom> left(Supplier<Optional<Headroom>> margins, TimeLimit end) {
        try {
            return margins.get();
        } catch (Problem notKnown) {
            return Optional.empty();
        } catch (CancellationException e) {
            if (end.isReached()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Duration since(Instant begun) {
        return Duration.between(begun, clock.instant());
    }

    private Remark told(Problem problem) {
        return Remark.untranslated(problem.code(), problem.in(locale));
    }

    private StepResult skipped(Step step, Instant now, ScheduleMessage why) {
        return skipped(step, now, new Problem(ExitCode.DONE, why));
    }

    private StepResult skipped(Step step, Instant now, Problem why) {
        return new StepResult(
                step, Outcome.SKIPPED, now, Duration.ZERO, ExitCode.DONE, Optional.of(told(why)), List.of(), Map.of());
    }
}
