package dev.jangada.operations.maintenance;

import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.catalog.RepositoryCatalog;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.copy.CopiedSnapshot;
import dev.jangada.repository.documents.BackendErrors;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Stores the outcome of a copy in its source, as an audit record about the newest backup of each cluster.
 *
 * @param backups the backups that were to be copied, oldest first; nothing is stored without any
 */
record CopyRecord(Cluster cluster, Repository source, List<Backup> backups, Instant begun) {
    private static final int MAX_REMARKS = 10;

    /** Returns warnings. */
    List<Problem> ended(String target, CopyBackups.Result result) {
        Evidence.Verdict verdict = Evidence.Verdict.FAILED;
        if (result.lost().isEmpty()) {
            verdict = result.skipped().isEmpty() ? Evidence.Verdict.OK : Evidence.Verdict.INCOMPLETE;
        }
        long bytes = Stream.concat(result.backups().stream(), result.volumes().stream())
                .mapToLong(CopiedSnapshot::storedBytes)
                .sum();
        return store(
                _ -> true,
                target,
                verdict,
                Map.of(
                        "backups",
                        (long) result.backups().size(),
                        "volumes",
                        (long) result.volumes().size(),
                        "storedBytes",
                        bytes),
                Stream.concat(result.lost().stream(), result.skipped().stream()).toList());
    }

    void failed(String target, Problem why) {
        store(_ -> true, target, Evidence.Verdict.FAILED, Map.of(), List.of(why))
                .forEach(cluster.notices()::warn);
    }

    /** Only for clusters that were copied before: a typing error in a first attempt is no failing protection. */
    void notOpened(RepositoryCatalog catalog, String target, Problem why) {
        store(
                        name -> catalog.auditRecords(Optional.of(name)).stream()
                                .anyMatch(entry -> entry.kind() == Evidence.Kind.COPY),
                        target,
                        Evidence.Verdict.FAILED,
                        Map.of(),
                        List.of(why))
                .forEach(cluster.notices()::warn);
    }

    private List<Problem> store(
            Predicate<String> clusters,
            String target,
            Evidence.Verdict verdict,
            Map<String, Long> numbers,
            List<Problem> reasons) {
        var newest = new TreeMap<String, Backup>();
        backups.stream()
                .filter(backup -> clusters.test(backup.cluster()))
                .forEach(backup -> newest.put(backup.cluster(), backup));
        List<String> remarks = Stream.concat(
                        Stream.of(target), reasons.stream().limit(MAX_REMARKS).map(reason -> reason.in(Locale.ENGLISH)))
                .toList();
        var warnings = new ArrayList<Problem>();
        try {
            for (Backup backup : newest.values()) {
                new EvidenceStore(source)
                        .add(Evidence.of(
                                Evidence.Kind.COPY,
                                backup,
                                begun,
                                Duration.between(begun, cluster.clock().instant()),
                                verdict,
                                cluster.tool(),
                                numbers,
                                remarks))
                        .lockLeftBehind()
                        .ifPresent(warnings::add);
            }
            newest.keySet().forEach(name -> StatusPublisher.refresh(cluster, source, name));
        } catch (Problem problem) {
            // A copy may well run with credentials that can only read the source.
            if (!BackendErrors.isPermissionDenied(problem)) {
                warnings.add(new Problem(
                        problem, ExitCode.DONE, UpkeepMessage.COPY_NOT_RECORDED, source.location(), problem));
            }
        }
        return warnings;
    }
}
