package dev.jangada.operations.repository;

import dev.jangada.backup.evidence.CopyState;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.protection.CopyLag;
import dev.jangada.backup.schedule.CopyStateFile;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.CopyAdvice;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.BackendErrors;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Stores the outcome of a copy: in its source, as an audit record about the newest backup of each cluster, and for a copy in the settings
 * also on this machine.
 *
 * @param source empty if it cannot be opened
 * @param backups the backups that were to be copied, oldest first; nothing is stored in the source without any
 */
public record CopyRecord(
        Cluster cluster,
        Optional<Repository> source,
        List<Backup> backups,
        CopyTarget target,
        Instant begun,
        Locale locale) {
    private static final int MAX_REMARKS = 10;

    /** Reports damage that a check has found. If the repository is a copy in the settings, it fails on this machine until its next update. */
    public static void damageFound(Cluster cluster, Locale locale) {
        cluster.repository()
                .copy()
                .ifPresent(copy -> cluster.name().ifPresent(name -> {
                    String update =
                            new CopyAdvice(cluster.user().settings()).command("backup", "copy", "--to", copy.name());
                    String reason = UpkeepMessage.COPY_NEEDS_UPDATE.in(locale, update);
                    try {
                        CopyStateFile.in(cluster.stateFolder(), name, copy.name())
                                .add(new CopyState(
                                        copy.name(),
                                        cluster.clock().instant(),
                                        false,
                                        CopyLag.NONE,
                                        Optional.of(reason)));
                    } catch (Problem problem) {
                        cluster.notices().warn(problem);
                    }
                }));
    }

    /** Returns warnings. */
    List<Problem> ended(CopyBackups.Result result) {
        Evidence.Verdict verdict = Evidence.Verdict.FAILED;
        if (result.lost().isEmpty()) {
            verdict = result.skipped().isEmpty() ? Evidence.Verdict.OK : Evidence.Verdict.INCOMPLETE;
        }
        return store(
                newest(),
                new Outcome(
                        verdict,
                        result.numbers(),
                        result.lag(),
                        Stream.concat(result.lost().stream(), result.skipped().stream())
                                .toList()));
    }

    /** Stores a failure, and warns if it cannot. */
    public void failed(Problem why) {
        store(newest(), Outcome.of(why)).forEach(cluster.notices()::warn);
    }

    /** A typing error in the first attempt to copy to a location is no failing protection. */
    void notOpened(RepositoryCatalog catalog, Problem why) {
        Map<String, Backup> newest = newest();
        newest.keySet()
                .removeIf(name -> target.name().isEmpty()
                        && catalog.auditRecords(Optional.of(name)).stream()
                                .noneMatch(entry -> entry.kind() == Evidence.Kind.COPY
                                        && !CopyState.isNamed(Objects.requireNonNull(
                                                catalog.snapshots().get(entry.id())))));
        store(newest, Outcome.of(why)).forEach(cluster.notices()::warn);
    }

    private Map<String, Backup> newest() {
        var newest = new TreeMap<String, Backup>();
        backups.forEach(backup -> newest.put(backup.cluster(), backup));
        return newest;
    }

    private List<Problem> store(Map<String, Backup> newest, Outcome outcome) {
        var warnings = new ArrayList<Problem>();
        try {
            // What a copy gets from another copy says nothing about its lag behind the first repository.
            if (target.name().isPresent() && !cluster.repository().copies().isEmpty()) {
                Set<String> names = source.isPresent()
                        ? newest.keySet()
                        : Set.of(cluster.backups().requireClusterName());
                names.forEach(name -> CopyStateFile.in(
                                cluster.stateFolder(), name, target.name().get())
                        .add(state(name, outcome)));
            }
        } catch (Problem problem) {
            warnings.add(problem.with(ExitCode.DONE));
        }
        source.ifPresent(repository -> store(repository, newest.values(), outcome, warnings));
        return warnings;
    }

    private void store(Repository repository, Collection<Backup> newest, Outcome outcome, List<Problem> warnings) {
        List<String> remarks = Stream.concat(
                        Stream.of(target.location()),
                        outcome.reasons().stream().limit(MAX_REMARKS).map(reason -> reason.in(Locale.ENGLISH)))
                .toList();
        Duration took = Duration.between(begun, cluster.clock().instant());
        try {
            for (Backup backup : newest) {
                new EvidenceStore(repository)
                        .add(
                                Evidence.of(
                                        Evidence.Kind.COPY,
                                        backup,
                                        begun,
                                        took,
                                        outcome.verdict(),
                                        cluster.tool(),
                                        outcome.numbers(),
                                        remarks),
                                state(backup.cluster(), outcome))
                        .lockLeftBehind()
                        .ifPresent(warnings::add);
            }
            newest.forEach(backup -> StatusPublisher.refresh(cluster, repository, backup.cluster()));
        } catch (Problem problem) {
            // A copy may well run with credentials that can only read the source.
            if (!BackendErrors.isPermissionDenied(problem)) {
                warnings.add(new Problem(
                        problem, ExitCode.DONE, UpkeepMessage.COPY_NOT_RECORDED, repository.location(), problem));
            }
        }
    }

    private CopyState state(String name, Outcome outcome) {
        return new CopyState(
                target.name().orElse(""),
                begun,
                outcome.verdict() == Evidence.Verdict.OK,
                outcome.lag().getOrDefault(name, CopyLag.NONE),
                outcome.reasons().stream().findFirst().map(reason -> reason.in(locale)));
    }

    private record Outcome(
            Evidence.Verdict verdict, Map<String, Long> numbers, Map<String, CopyLag> lag, List<Problem> reasons) {
        static Outcome of(Problem failure) {
            return new Outcome(Evidence.Verdict.FAILED, Map.of(), Map.of(), List.of(failure));
        }
    }
}
