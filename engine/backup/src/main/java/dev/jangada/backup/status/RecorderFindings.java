package dev.jangada.backup.status;

import static dev.jangada.backup.status.StatusEvaluator.seconds;

import dev.jangada.backup.status.StatusRequest.NextCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The findings about recorded changes. */
final class RecorderFindings {

    /** How long the recorder may take for the backup that its changes need. */
    private static final Duration BACKUP_TIMEOUT = Duration.ofMinutes(30);

    /** Older gaps are only counted. */
    private static final Duration GAP_MAX_AGE = Duration.ofDays(1);

    private RecorderFindings() {}

    static List<StatusFinding> of(RecorderStatus recorder, Instant now, NextCommand next) {
        var findings = new ArrayList<StatusFinding>();
        Instant stored = seconds(recorder.storedUpTo().time());
        if (recorder.isOff()) {
            findings.add(StatusFinding.of(FindingType.RECORDER_STOPPED, stored));
        } else if (recorder.isBehind(now)) {
            findings.add(StatusFinding.of(
                    FindingType.RECORDER_BEHIND, stored, next.line("jangada", "schedule", "remove", "--continuous")));
        } else {
            recorder.withoutBackupSince()
                    .filter(since -> since.isBefore(now.minus(BACKUP_TIMEOUT)))
                    .ifPresent(since -> findings.add(StatusFinding.of(
                                    FindingType.RECORDER_WITHOUT_BACKUP,
                                    seconds(since),
                                    next.line("jangada", "backup", "create"))
                            .with(new NextStep.CreateBackup())));
        }
        recorder.gaps().reversed().stream()
                .findFirst()
                .filter(gap -> gap.until().isAfter(now.minus(GAP_MAX_AGE)))
                .ifPresent(gap -> findings.add(
                        StatusFinding.of(FindingType.RECORDER_GAPS, seconds(gap.from()), seconds(gap.until()))));
        recorder.proof()
                .filter(proof -> !proof.good())
                .ifPresent(proof -> findings.add(StatusFinding.of(
                                FindingType.CHANGES_PROOF_FAILED,
                                seconds(proof.about().time()),
                                StatusEvaluator.auditReport(proof.begun(), next))
                        .noteIf(recorder.isOff())));
        recorder.damage().stream()
                .findFirst()
                .ifPresent(why -> findings.add(StatusFinding.of(FindingType.CHANGES_LOG_DAMAGED, why)));
        return findings;
    }
}
