package dev.jangada.restore;

import dev.jangada.kube.model.ObjectKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The result of a restore with every failure and warning.
 *
 * @param summary the totals
 * @param failures the objects that could not be restored
 * @param warnings the server's warnings
 */
public record RestoreReport(RestoreSummary summary, List<Failure> failures, List<Warning> warnings) {

    public RestoreReport {
        failures = List.copyOf(failures);
        warnings = List.copyOf(warnings);
    }

    /** An object that could not be restored. */
    public record Failure(Action action, ObjectKey object, Reason reason) {

        /** Whether another restore has the PVC now, so that this one knows nothing about its data or its workloads. */
        public boolean isTakenOver() {
            return reason.message() == RestoreMessage.DATA_TAKEN_OVER;
        }
    }

    /** A warning of the server about an object. */
    public record Warning(ObjectKey object, String text) {}

    /**
     * Reads the report of a restore from its plan and journal. Each failure takes about 500 bytes of memory.
     *
     * @throws dev.jangada.problem.Problem if one of them cannot be read
     */
    public static RestoreReport of(RestoreFolder folder) {
        Plan plan = Plan.open(folder.plan());
        RestoreProgress state = RestoreProgress.of(folder.journal());
        var whys = new HashMap<Integer, Reason>();
        var remarks = new HashMap<Integer, List<String>>();
        // The server remarks the same on many objects.
        var texts = new HashMap<String, String>();
        RestoreProgress.results(folder.journal(), result -> {
            if (state.has(result.entry(), Outcome.FAILED)) {
                result.reason().ifPresent(why -> whys.put(result.entry(), why));
            }
            if (!result.warnings().isEmpty()) {
                remarks.put(
                        result.entry(),
                        result.warnings().stream()
                                .map(text -> texts.computeIfAbsent(text, Function.identity()))
                                .toList());
            }
        });
        var failures = new ArrayList<Failure>();
        var warnings = new ArrayList<Warning>();
        plan.entries((entry, number) -> {
            Optional.ofNullable(whys.remove(number))
                    .or(() -> entry.action() == Action.CANNOT ? entry.reason() : Optional.empty())
                    .ifPresent(why -> failures.add(new Failure(entry.action(), entry.target(), why)));
            List<String> said = remarks.remove(number);
            if (said != null) {
                said.forEach(text -> warnings.add(new Warning(entry.target(), text)));
            }
        });
        return new RestoreReport(RestoreSummary.of(folder, plan, state), failures, warnings);
    }

    public RestoreFolder folder() {
        return summary.folder();
    }

    public Plan plan() {
        return summary.plan();
    }

    /** When the restore began; empty if it is only planned. */
    public Optional<Instant> began() {
        return summary.began();
    }

    /** When the restore ended; empty if it was interrupted or is running. */
    public Optional<Instant> ended() {
        return summary.ended();
    }

    /** The number of entries with an outcome. */
    public long count(Outcome outcome) {
        return summary.count(outcome);
    }

    /** Whether a second try can do more; what the plan calls impossible is not tried again. */
    public boolean isWorthResuming() {
        return ended().isEmpty()
                || failures.stream().anyMatch(failure -> failure.action() != Action.CANNOT && !failure.isTakenOver());
    }

    /** Whether everything was restored as planned, and nothing was missing in the plan. */
    public boolean complete() {
        return summary.complete();
    }
}
