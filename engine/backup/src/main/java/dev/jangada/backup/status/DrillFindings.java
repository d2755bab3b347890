package dev.jangada.backup.status;

import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.status.StatusRequest.NextCommand;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.PrintedTime;
import dev.jangada.problem.Remark;
import dev.jangada.repository.format.Id;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The findings about drills. */
final class DrillFindings {

    /** How long a drill that could not run is reported if none is scheduled, so that nothing would resolve it. */
    private static final Duration UNSCHEDULED_MAX_AGE = Duration.ofDays(2);

    private DrillFindings() {}

    static List<StatusFinding> of(DrillStatus drills, Instant now, NextCommand next) {
        var findings = new ArrayList<StatusFinding>();
        drills.failed()
                .ifPresent(one ->
                        findings.add(about(withWorkloads(one, drills.workloads()), FindingType.DRILL_FAILED, next)));
        drills.olderFailed().ifPresent(one -> findings.add(about(one, FindingType.OLDER_DRILL_FAILED, next)));
        drills.notRun()
                .filter(one ->
                        drills.maxAge().isPresent() || one.drill().begun().isAfter(now.minus(UNSCHEDULED_MAX_AGE)))
                .ifPresent(one -> findings.add(about(one, FindingType.DRILL_NOT_RUN, next)));
        unchecked(drills.workloads(), next).ifPresent(findings::add);
        String drill = next.line("jangada", "backup", "drill");
        if (drills.maxAge().isEmpty()) {
            return findings;
        }
        Instant since =
                drills.lastPassed().map(EvidenceEntry::begun).or(drills::first).orElse(null);
        if (since == null) {
            findings.add(StatusFinding.of(FindingType.NO_DRILL, drill));
        } else if (since.isBefore(now.minus(drills.maxAge().get()))
                && drills.failed().isEmpty()) {
            findings.add(StatusFinding.of(
                    FindingType.DRILL_TOO_OLD, Duration.between(since, now).toDays(), drill));
        }
        return findings;
    }

    /** The reason is only the first finding, and a drill without these workloads would pass in vain. */
    private static DrillStatus.Outcome withWorkloads(DrillStatus.Outcome failure, WorkloadStatus workloads) {
        if (workloads.failed().isEmpty()) {
            return failure;
        }
        var reason = LocalizedMessage.of(
                StatusMessage.WORKLOADS_FAILED, failure.reason().localized(), String.join(",", workloads.failed()));
        for (Map.Entry<String, Backup> last : workloads.lastGood().entrySet()) {
            reason = LocalizedMessage.of(
                    StatusMessage.WORKLOAD_LAST_STARTED,
                    reason,
                    last.getKey(),
                    last.getValue().sourceName(),
                    PrintedTime.of(last.getValue().time()));
        }
        return new DrillStatus.Outcome(failure.drill(), Remark.of(reason));
    }

    private static Optional<StatusFinding> unchecked(WorkloadStatus workloads, NextCommand next) {
        return workloads.unchecked().values().stream()
                .max(Comparator.comparing(EvidenceEntry::begun))
                .map(drill -> StatusFinding.of(
                                FindingType.WORKLOADS_NOT_CHECKED,
                                String.join(", ", workloads.unchecked().keySet()),
                                report(drill, next))
                        .with(new NextStep.OpenDrill(drill)));
    }

    private static String report(EvidenceEntry drill, NextCommand next) {
        return next.line("jangada", "backup", "evidence", "--drill", drill.id().brief());
    }

    private static StatusFinding about(DrillStatus.Outcome outcome, FindingType type, NextCommand next) {
        EvidenceEntry drill = outcome.drill();
        return StatusFinding.of(
                        type,
                        Id.parse(drill.about().id()).brief(),
                        PrintedTime.of(drill.about().time()),
                        outcome.reason().localized(),
                        report(drill, next))
                .with(new NextStep.OpenDrill(drill));
    }
}
