package dev.jangada.drill.report;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a drill proved, found and did not check.
 *
 * @param source the backup or moment, as a SOURCE on the command line
 * @param asOf the time of its data
 * @param revision the etcd revision that was checked; 0 if the backup has no snapshot or could not be read
 * @param servers what ran, and where; empty if the drill stopped before the programs were installed
 * @param results the statements, ordered by check. If the drill stopped early, later checks have none
 * @param obstacle why the drill stopped, if that was no finding
 * @param steps how long each step took that was started, in their order
 * @param flagChanges how the API server's flags differ from those in the backup, in English, for {@code -v}
 */
public record DrillReport(
        String source,
        Instant asOf,
        long revision,
        Optional<Servers> servers,
        List<CheckResult> results,
        Optional<Problem> obstacle,
        Counts counts,
        List<StepTime> steps,
        List<String> flagChanges) {

    public DrillReport {
        results = results.stream()
                .sorted(Comparator.comparing(CheckResult::check))
                .toList();
        steps = List.copyOf(steps);
        flagChanges = List.copyOf(flagChanges);
    }

    /**
     * The servers of a drill.
     *
     * @param place the name of the host or machine that they ran on
     * @param flagsFrom the control plane node whose flags and files were taken from the backup; empty for a drill of objects
     */
    public record Servers(String place, String etcdVersion, String kubernetesVersion, String flagsFrom) {}

    /**
     * The numbers of a drill.
     *
     * @param keys the keys in the snapshot
     * @param objects the objects that the API server returned
     * @param equal how many of these equal the objects in the backup
     * @param decrypted how many of these are encrypted at rest
     */
    public record Counts(long keys, long objects, long equal, long decrypted) {

        /** Nothing was read. */
        public static final Counts NONE = new Counts(0, 0, 0, 0);
    }

    /** How long a step took. */
    public record StepTime(DrillStep step, Duration time) {}

    /** A finding takes precedence over an obstacle: it remains true even if the drill could not finish. */
    public Verdict verdict() {
        if (!results(DrillRecord.State.FAILED).isEmpty()) {
            return Verdict.FAILED;
        }
        return obstacle.isPresent() ? Verdict.COULD_NOT_RUN : Verdict.PASSED;
    }

    /** The statements in one state. */
    public List<CheckResult> results(DrillRecord.State state) {
        return results.stream().filter(result -> result.state() == state).toList();
    }

    /** This report with another statement. */
    public DrillReport with(CheckResult result) {
        List<CheckResult> all =
                Stream.concat(results.stream(), Stream.of(result)).toList();
        return new DrillReport(source, asOf, revision, servers, all, obstacle, counts, steps, flagChanges);
    }

    /** This report with an obstacle, unless it already has one. */
    public DrillReport stoppedBy(Problem problem) {
        Optional<Problem> first = obstacle.or(() -> Optional.of(problem));
        return new DrillReport(source, asOf, revision, servers, results, first, counts, steps, flagChanges);
    }
}
