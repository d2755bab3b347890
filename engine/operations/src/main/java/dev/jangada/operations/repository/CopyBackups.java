package dev.jangada.operations.repository;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.protection.CopyLag;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.CopyAdvice;
import dev.jangada.operations.repository.catalog.DataKind;
import dev.jangada.operations.repository.catalog.ExpiredData;
import dev.jangada.operations.repository.catalog.RecordedSnapshots;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.copy.CopiedSnapshot;
import dev.jangada.repository.documents.DamageLog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Copies backups to a second repository, with everything that they need. It only adds, skips what is damaged, and stores again what is known
 * to be damaged in the target. What the retention rules of a copy in the settings have removed is not copied again. The caller closes the source.
 */
public final class CopyBackups {
    /**
     * What to copy.
     *
     * @param ids the backups; without any, all backups and recorded changes
     * @param allClusters whether all clusters in the repository are meant, if there are no IDs
     */
    public record Request(List<String> ids, boolean allClusters) {
        /** Everything of the cluster. */
        public static final Request ALL = new Request(List.of(), false);

        public Request {
            ids = List.copyOf(ids);
        }
    }

    /** Follows a copy. */
    public interface Listener {
        /** Ignores the progress. */
        Listener NONE = new Listener() {};

        /** The target has a volume backup. */
        default void volume(CopiedSnapshot copied) {}

        /** The target has a backup. */
        default void backup(CopiedSnapshot copied) {}
    }

    /**
     * What the target has, including what it had before.
     *
     * @param cluster whose backups were wanted; empty for all, or for named ones
     * @param clusters the clusters that have backups in the source
     * @param changes up to where it has the changes of each cluster
     * @param lag up to when it has the data of each cluster, as far as the source has it too
     * @param lost what was not copied because it is damaged or missing
     * @param skipped what else was not copied, such as a snapshot that cannot be read and may be a backup
     */
    public record Result(
            Optional<String> cluster,
            List<String> clusters,
            List<CopiedSnapshot> backups,
            List<CopiedSnapshot> volumes,
            Map<String, Point> changes,
            Map<String, CopyLag> lag,
            List<Problem> lost,
            List<Problem> skipped,
            List<Problem> warnings) {
        /** What was counted, as audit records and status files have it. */
        public Map<String, Long> numbers() {
            return Map.of(
                    "backups",
                    (long) backups.size(),
                    "volumes",
                    (long) volumes.size(),
                    "storedBytes",
                    Stream.concat(backups.stream(), volumes.stream())
                            .mapToLong(CopiedSnapshot::storedBytes)
                            .sum());
        }

        /** Adds what was copied under a former name of the cluster. */
        private Result plus(Result former) {
            var allChanges = new TreeMap<>(changes);
            allChanges.putAll(former.changes);
            return new Result(
                    cluster,
                    clusters,
                    both(backups, former.backups),
                    both(volumes, former.volumes),
                    allChanges,
                    lag,
                    both(lost, former.lost),
                    both(skipped, former.skipped),
                    both(warnings, former.warnings));
        }

        private static <T> List<T> both(List<T> one, List<T> other) {
            return Stream.concat(one.stream(), other.stream()).toList();
        }

        private Result withLosses(Optional<Problem> inSource, Optional<Problem> inTarget) {
            return new Result(
                    cluster,
                    clusters,
                    backups,
                    volumes,
                    changes,
                    lag,
                    both(inSource.stream().toList(), lost),
                    both(skipped, inTarget.stream().toList()),
                    warnings);
        }

        private Result withWarnings(List<Problem> all) {
            return new Result(cluster, clusters, backups, volumes, changes, lag, lost, skipped, all);
        }

        public ExitCode exitCode() {
            if (!lost.isEmpty()) {
                return ExitCode.CORRUPT;
            }
            return skipped.isEmpty() ? ExitCode.DONE : ExitCode.INCOMPLETE;
        }
    }

    private final Cluster cluster;
    private final Repository source;
    private final CopyTarget target;
    private final Locale locale;

    /** @param locale the language in which this machine remembers a failure */
    public CopyBackups(Cluster cluster, Repository source, CopyTarget target, Locale locale) {
        this.cluster = cluster;
        this.source = source;
        this.target = target;
        this.locale = locale;
    }

    /**
     * Copies. Without IDs, the outcome is stored in the source as an audit record, if this user may write there.
     *
     * @throws Problem if the target is no {@link CopyIdentity separate storage}, or a repository cannot be read or written; what was copied before stays
     */
    public Result run(Request request, Listener listener) {
        Instant begun = cluster.clock().instant();
        var catalog = RepositoryCatalog.of(source);
        var backups = new Backups(source);
        boolean isAll = request.ids().isEmpty();
        Optional<String> whose = request.allClusters() || !isAll
                ? Optional.empty()
                : cluster.backups().clusterIn(backups);
        List<Backup> wanted = isAll
                ? catalog.backups(whose)
                : request.ids().stream()
                        .map(id -> cluster.backups().find(backups, id, false))
                        .toList();
        var record = new CopyRecord(cluster, Optional.of(source), isAll ? wanted : List.of(), target, begun, locale);
        Repository opened;
        try {
            opened = open();
        } catch (Problem problem) {
            record.notOpened(catalog, problem);
            throw problem;
        }
        try {
            // Asked first, because a copy that fills the gaps must not hide that somebody deletes there.
            Optional<VanishedSnapshots> vanished = target.name().map(_ -> new RecordedSnapshots(opened).vanished());
            if (isAll && target.name().isPresent() && !wanted.isEmpty()) {
                var checkpoint = new SourceCheckpoint(source, opened);
                checkpoint.compare();
                checkpoint.remember(wanted.getLast());
            }
            ExpiredData expired = isAll && target.name().isPresent() ? ExpiredData.in(opened) : ExpiredData.NONE;
            Result result = transfer(new Transfer(catalog, opened, whose, wanted, isAll, expired, listener));
            for (String name : whose.isPresent() ? formerNames(catalog, wanted) : List.<String>of()) {
                Optional<String> former = Optional.of(name);
                result = result.plus(transfer(
                        new Transfer(catalog, opened, former, catalog.backups(former), true, expired, listener)));
            }
            var warnings = new ArrayList<>(result.warnings());
            if (result.exitCode() != ExitCode.DONE) {
                Set<DamageLog.Scope> suspects = catalog.runs(whose).isEmpty()
                        ? Set.of(DamageLog.Scope.OUTER)
                        : Set.of(DamageLog.Scope.values());
                warnings.addAll(new CheckRepository(cluster, source).reassess(suspects));
            }
            warnings.addAll(new CheckRepository(cluster, opened).reassess());
            if (isAll) {
                result = result.withLosses(
                        new RecordedSnapshots(source).problem(cluster.hints()::command),
                        target.name().flatMap(name -> lossesOf(opened, name, vanished)));
            }
            warnings.addAll(record.ended(result));
            return result.withWarnings(warnings);
        } catch (Problem problem) {
            record.failed(problem);
            throw problem;
        } finally {
            close(opened);
        }
    }

    /**
     * What is wrong with a copy in the settings after its update.
     *
     * @param before what had vanished from it before the update
     */
    private Optional<Problem> lossesOf(Repository copy, String name, Optional<VanishedSnapshots> before) {
        var advice = new CopyAdvice(cluster.user().settings());
        return before.flatMap(VanishedSnapshots::list)
                .flatMap(list -> new RecordedSnapshots(copy)
                        .problem(words -> advice.commandIn(name, words))
                        // Nobody has deleted what a new location has not had yet.
                        .or(() -> before.filter(losses -> !losses.isAfterMove())
                                .map(_ -> new Problem(ExitCode.INCOMPLETE, UpkeepMessage.COPIED_AGAIN, name, list))))
                .or(() -> OpenDamage.read(copy)
                        .existing(copy.snapshots().ids())
                        .of(cluster.name())
                        .problem()
                        .map(_ -> new Problem(
                                ExitCode.INCOMPLETE,
                                UpkeepMessage.COPY_HAS_DAMAGE,
                                name,
                                advice.command("repository", "check", "-r", name))));
    }

    private static Result transfer(Transfer transfer) {
        DataKind.COPY_ORDER.forEach(transfer::copy);
        return transfer.result();
    }

    private Repository open() {
        Repository opened = target.opener().get();
        try {
            CopyIdentity.requireTarget(cluster, source, opened, target.name());
            return opened;
        } catch (RuntimeException e) {
            close(opened);
            throw e;
        }
    }

    private void close(Repository opened) {
        if (!target.staysOpen()) {
            opened.close();
        }
    }

    /**
     * The other names under which the cluster was backed up before its first backup under the current one. A name that is still in use
     * belongs to other settings, whose backups no rule of this copy would ever remove.
     *
     * @param own the backups under the current name, oldest first
     */
    private List<String> formerNames(RepositoryCatalog catalog, List<Backup> own) {
        var newest = new TreeMap<String, Backup>();
        catalog.backups(Optional.empty()).forEach(backup -> newest.put(backup.cluster(), backup));
        return newest.values().stream()
                .filter(last ->
                        !own.isEmpty() && last.time().isBefore(own.getFirst().time()))
                .filter(last -> uid(last)
                        .filter(uid -> uid(own.getLast()).equals(Optional.of(uid)))
                        .isPresent())
                .map(Backup::cluster)
                .toList();
    }

    private Optional<String> uid(Backup backup) {
        return new Backups(source).manifestIfIntact(backup).flatMap(BackupManifest::clusterUid);
    }
}
