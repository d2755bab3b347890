package dev.jangada.backup.evidence;

import dev.jangada.problem.Remark;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The report of a drill, as it is stored beside its {@link Evidence}. Its texts name objects and files, but never hold their contents.
 *
 * @param source the name of the backup or moment, as commands take it
 * @param asOf the time of that backup or moment
 * @param took how long the drill took. It covers one etcd member and one API server, so it is not the time of a recovery
 * @param servers what ran, and where; empty if the drill stopped before that was known
 * @param notRun why the drill could not run, or not to its end
 * @param checks the results, in the order of the checks
 * @param steps how long each step took
 * @param numbers what was counted, by name in English
 * @param workloads the workloads that it took; the checks have the details
 */
public record DrillRecord(
        String source,
        Instant asOf,
        Duration took,
        Optional<Servers> servers,
        Optional<Remark> notRun,
        List<Check> checks,
        List<Step> steps,
        Map<String, Long> numbers,
        List<DrilledWorkload> workloads) {

    public DrillRecord {
        checks = List.copyOf(checks);
        steps = List.copyOf(steps);
        numbers = Map.copyOf(numbers);
        workloads = List.copyOf(workloads);
    }

    /**
     * The servers of a drill.
     *
     * @param flagsFrom the control plane node whose flags and files were taken from the backup; empty for a drill of objects
     */
    public record Servers(String host, String etcdVersion, String kubernetesVersion, String flagsFrom) {}

    /** The result of a drill. */
    public enum Verdict {
        /** The control plane started, and no check failed. Some may not have been possible. */
        PASSED("passed", Evidence.Verdict.OK),
        /** A check found something wrong with the backup. */
        FAILED("failed", Evidence.Verdict.FAILED),
        /** The drill could not run, which says nothing about the backup. */
        NOT_RUN("could-not-run", Evidence.Verdict.INCOMPLETE);

        private final String code;
        private final Evidence.Verdict stored;

        Verdict(String code, Evidence.Verdict stored) {
            this.code = code;
            this.stored = stored;
        }

        /** The verdict of a stored drill. */
        public static Verdict of(EvidenceEntry drill) {
            return switch (drill.verdict()) {
                case OK -> PASSED;
                case FAILED -> FAILED;
                case INCOMPLETE -> NOT_RUN;
            };
        }

        /** The word in JSON. */
        public String code() {
            return code;
        }

        /** The verdict of the audit record. */
        public Evidence.Verdict stored() {
            return stored;
        }
    }

    /** The result of one check. */
    public enum State {
        PASSED("passed"),
        FAILED("failed"),
        NOT_CHECKED("not-checked");

        private final String code;

        State(String code) {
            this.code = code;
        }

        /** The word in JSON. */
        public String code() {
            return code;
        }
    }

    /**
     * Something that the drill proved, found wrong, or could not check.
     *
     * @param name the stable code of the check, such as {@code certificates}
     */
    public record Check(String name, State state, Remark text) {}

    /** A step of the drill with its duration. */
    public record Step(Remark name, Duration took) {}

    /** A failed check counts even if the drill could not run to its end. */
    public Verdict verdict() {
        if (!texts(State.FAILED).isEmpty()) {
            return Verdict.FAILED;
        }
        return notRun.isPresent() ? Verdict.NOT_RUN : Verdict.PASSED;
    }

    /** The texts of the checks that have a state. */
    public List<Remark> texts(State state) {
        return checks.stream()
                .filter(check -> check.state() == state)
                .map(Check::text)
                .toList();
    }

    /** The result of the user's check, if one ran to its end. */
    public Optional<Evidence.Verdict> userCheck() {
        return checks.stream()
                .filter(check -> check.name().equals("command") && check.state() != State.NOT_CHECKED)
                .map(check -> check.state() == State.PASSED ? Evidence.Verdict.OK : Evidence.Verdict.FAILED)
                .findFirst();
    }

    /** Whether the drill restored objects into an empty API server, which says nothing about a recovery of the control plane. */
    public boolean isOfObjects() {
        return checks.stream().anyMatch(check -> check.name().equals("control-plane"));
    }

    /** Why the drill did not pass: its first finding, or why it could not run. */
    public Optional<Remark> reason() {
        return texts(State.FAILED).stream().findFirst().or(() -> notRun);
    }
}
