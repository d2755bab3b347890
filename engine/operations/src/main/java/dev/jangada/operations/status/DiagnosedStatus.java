package dev.jangada.operations.status;

import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.OverallStatus;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repair.Detectors;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The status of a cluster, with the causes of what is wrong with its control plane.
 *
 * @param wal how far back the write-ahead logs of the etcd members reach, if that is known
 */
public record DiagnosedStatus(ClusterStatus status, Diagnosis diagnosis, Optional<WalReach> wal) {
    /** Diagnoses a status. An outage that no finding shows becomes one, so that the exit code and the metrics have it. */
    static DiagnosedStatus of(ClusterStatus status, Observation observation, Optional<WalReach> wal) {
        // An unfinished recovery or repair has stopped things on purpose, and its finding has the next step.
        boolean isInProcedure = status.findings().stream()
                .anyMatch(finding -> finding.area() == StatusFinding.Area.RECOVERY && finding.isIncident());
        Diagnosis diagnosis = isInProcedure ? new Diagnosis(observation, List.of()) : Detectors.diagnose(observation);
        Stream<StatusFinding> outages = diagnosis.causes().stream()
                .filter(cause -> cause.isOutage() && status.verdict() == OverallStatus.OK)
                .map(cause ->
                        StatusFinding.saying(FindingType.OUTAGE, new Problem(null, ExitCode.DONE, cause.headline())));
        return new DiagnosedStatus(
                status.withFindings(
                        Stream.concat(outages, status.findings().stream()).toList()),
                diagnosis,
                wal);
    }

    /** The findings that add something to the causes, each sentence once. */
    public List<StatusFinding> otherFindings() {
        var sentences = new HashSet<String>();
        return status.findings().stream()
                .filter(finding -> !diagnosis.explains(finding))
                .filter(finding -> sentences.add(finding.sentence().localized().toString()))
                .toList();
    }
}
