package dev.jangada.drill.upgrade;

import dev.jangada.drill.report.Verdict;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Severity;
import java.util.List;
import java.util.Optional;

/**
 * What the next version does differently with a backup. It says nothing about the backup itself.
 *
 * @param from the current Kubernetes version
 * @param to the next one, as its program reports it, or else as requested
 * @param etcd the version of the next etcd, if it started with the data
 * @param objects how many objects the next API server returned
 * @param differences blockers first, then warnings, then notes
 * @param obstacle why the rehearsal stopped, if that was no refusal by the next version
 */
public record UpgradeReport(
        String from,
        String to,
        Optional<String> etcd,
        long objects,
        List<Difference> differences,
        List<LocalizedMessage> notChecked,
        Optional<Problem> obstacle) {

    public UpgradeReport {
        differences = List.copyOf(differences);
        notChecked = List.copyOf(notChecked);
    }

    /** A blocker takes precedence over an obstacle: it remains true even if the rehearsal could not finish. */
    public Verdict verdict() {
        if (!differences(Severity.ERROR).isEmpty()) {
            return Verdict.FAILED;
        }
        return obstacle.isPresent() ? Verdict.COULD_NOT_RUN : Verdict.PASSED;
    }

    /** The differences of one severity. */
    public List<Difference> differences(Severity severity) {
        return differences.stream().filter(each -> each.severity() == severity).toList();
    }
}
