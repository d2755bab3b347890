package dev.jangada.operations.maintenance;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.protection.CopyLag;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.catalog.DataKind;
import dev.jangada.operations.catalog.ExpiredData;
import dev.jangada.operations.catalog.RepositoryCatalog;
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
    private final boolean closesTarget;

    /** Copies to an open repository, which the caller closes. */
    public CopyBackups(Cluster cluster, Repository source, Repository target) {
        this(cluster, source, new CopyTarget(Optional.empty(), target.location(), () -> target), Locale.ENGLISH, false);
    }

    /**
     * Copies to a repository that each run opens and closes, so that a failure to open it is recorded too.
     *
     * @param locale the language in which this machine remembers a failure
     */
    public CopyBackups(Cluster cluster, Repository source, CopyTarget target, Locale locale) {
        this(cluster, source, target, locale, true);
    }

    private CopyBackups(Cluster cluster, Repository source, CopyTarget target, Locale locale, boolean closesTarget) {
        this.cluster = cluster;
        this.source = source;
        this.target = target;
        this.locale = locale;
        this.closesTarget = closesTarget;
    }

    /** Copies to a target whose opener returns a repository that the caller closes. */
    public CopyBackups leavingTargetOpen() {
        return new CopyBackups(cluster, source, target, locale, false);
    }

    /**
     * Copies. Without IDs, the outcome is stored in the source as an audit record, if this user may write there.
     *
     * @throws Problem if a repository cannot be read or written; what was copied before stays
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
            opened = target.opener().get();
        } catch (Problem problem) {
            record.notOpened(catalog, problem);
            throw problem;
        }
        try {
            var transfer = new Transfer(
                    catalog,
                    opened,
                    whose,
                    wanted,
                    isAll,
                    isAll && target.name().isPresent() ? ExpiredData.in(opened) : ExpiredData.NONE,
                    listener);
            DataKind.COPY_ORDER.forEach(transfer::copy);
            var warnings = new ArrayList<>(transfer.warnings());
            if (!transfer.isComplete()) {
                Set<DamageLog.Scope> suspects = catalog.runs(whose).isEmpty()
                        ? Set.of(DamageLog.Scope.OUTER)
                        : Set.of(DamageLog.Scope.values());
                warnings.addAll(new CheckRepository(cluster, source).reassess(suspects));
            }
            warnings.addAll(new CheckRepository(cluster, opened).reassess());
            warnings.addAll(record.ended(transfer.result(List.of())));
            return transfer.result(warnings);
        } catch (Problem problem) {
            record.failed(problem);
            throw problem;
        } finally {
            if (closesTarget) {
                opened.close();
            }
        }
    }
}
