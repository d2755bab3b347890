package dev.jangada.operations.repository;

import dev.jangada.backup.changes.FoldedLeftovers;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.prune.PrunePlan;
import dev.jangada.repository.prune.PruneResult;
import dev.jangada.repository.versions.OldVersionSpace;
import dev.jangada.repository.versions.VersionedBucket;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Frees the space that nothing needs, in the outer repository and in the one for volumes. Damaged packs go as soon as nothing is lost by
 * that. The caller closes the repository.
 */
public final class PruneRepository {
    /** Follows a prune, and decides whether its plans are carried out. */
    public interface Listener {
        /** Carries out every plan. */
        Listener ALL = _ -> true;

        /** Whether to carry out a plan. It may throw to end the prune. */
        boolean confirm(PrunePlan plan);

        /** Whether the repository must stay as it is, even if it is damaged. */
        default boolean isDryRun() {
            return false;
        }

        /** The volume repository is next. */
        default void volumes(String location) {}

        /** A plan was carried out. */
        default void pruned(PruneResult result) {}

        /** Before any plan: the bucket keeps what is deleted, so a plan frees nothing by itself. */
        default void keepsVersions() {}

        /** The old versions of a repository in such a bucket were measured, and the expired ones deleted. */
        default void oldVersions(OldVersionSpace space) {}
    }

    /** What was removed; empty for a repository that does not exist, or whose plan was rejected. */
    public record Result(Optional<PruneResult> outer, Optional<PruneResult> volumes) {
        public long freedBytes() {
            return Stream.concat(outer.stream(), volumes.stream())
                    .mapToLong(PruneResult::freedBytes)
                    .sum();
        }

        /** The locks that could not be deleted, and a bucket that keeps growing. */
        public List<Problem> warnings() {
            return Stream.concat(outer.stream(), volumes.stream())
                    .flatMap(result -> result.warnings().stream())
                    .toList();
        }
    }

    private final Cluster cluster;
    private final Repository repository;
    private @Nullable Boolean keepsVersions;

    public PruneRepository(Cluster cluster, Repository repository) {
        this.cluster = cluster;
        this.repository = repository;
    }

    /**
     * Prunes both repositories. If the outer one is damaged or its disk is full, the other is still pruned, unless snapshots have vanished.
     *
     * @throws Problem if one of them cannot be pruned; damage is recorded first
     */
    public Result run(PruneOptions options, Listener listener) {
        if (keepsVersions()) {
            listener.keepsVersions();
        }
        Optional<PruneResult> outer;
        try {
            outer = outer(options, listener);
        } catch (Problem problem) {
            if (problem.exitCode() == ExitCode.CORRUPT || BackendErrors.isDiskFull(problem)) {
                try {
                    var _ = volumes(options, listener);
                } catch (Problem too) {
                    problem.addSuppressed(too);
                }
            }
            throw problem;
        }
        return new Result(outer, volumes(options, listener));
    }

    /** Whether the repository is in a bucket that keeps deleted files, so that space is freed only when their versions expire. */
    public boolean keepsVersions() {
        if (keepsVersions == null) {
            keepsVersions =
                    repository.bucket().filter(VersionedBucket::keepsVersions).isPresent();
        }
        return keepsVersions;
    }

    /** Prunes the repository with the backups, changes and records. */
    public Optional<PruneResult> outer(PruneOptions options, Listener listener) {
        return whileListingTwice(() ->
                listener.isDryRun() ? repository.prune(options, listener::confirm) : pruneOuter(options, listener));
    }

    private Optional<PruneResult> whileListingTwice(Supplier<Optional<PruneResult>> prune) {
        try (var _ = repository.listingTwice()) {
            return prune.get();
        } catch (Problem problem) {
            throw new CheckRepository(cluster, repository).explained(problem);
        }
    }

    private Optional<PruneResult> pruneOuter(PruneOptions options, Listener listener) {
        deleteFoldedChanges();
        var _ = replaceDamagedRecords();
        try {
            return prune(repository, DamageLog.Scope.OUTER, options, listener);
        } catch (Problem problem) {
            if (problem.exitCode() != ExitCode.CORRUPT || !replaceDamagedRecords()) {
                throw problem;
            }
            return prune(repository, DamageLog.Scope.OUTER, options, listener);
        }
    }

    /** A copy may have the whole record of a volume run, which a repair fetches. */
    private boolean replaceDamagedRecords() {
        boolean hasRuns = cluster.repository().copies().isEmpty() && DamagedRunRecords.replace(cluster, repository);
        return replaceDamagedAuditRecords() || hasRuns;
    }

    /** Prunes the volume repository, if there is one. */
    public Optional<PruneResult> volumes(PruneOptions options, Listener listener) {
        return whileListingTwice(() -> repository.nested().flatMap(volumes -> {
            // A vanished backup may need volume data that looks unused.
            var _ = repository.record().requireComplete();
            listener.volumes(volumes.location());
            return listener.isDryRun()
                    ? volumes.prune(options, listener::confirm)
                    : prune(volumes, DamageLog.Scope.NESTED, options, listener);
        }));
    }

    private Optional<PruneResult> prune(
            Repository part, DamageLog.Scope scope, PruneOptions options, Listener listener) {
        var check = new CheckRepository(cluster, repository);
        Optional<PruneResult> result;
        try {
            result = part.prune(options, listener::confirm);
        } catch (Problem problem) {
            if (problem.exitCode() == ExitCode.CORRUPT
                    && problem.message() != RepositoryMessage.SNAPSHOTS_NOT_ACCOUNTED_FOR) {
                check.reassess(Set.of(scope)).forEach(cluster.notices()::warn);
            }
            throw problem;
        }
        if (keepsVersions()) {
            OldVersionSpace space = expireOldVersions(part, scope);
            result = result.map(done -> done.inBucket(space));
            result.ifPresent(listener::pruned);
            listener.oldVersions(space);
        } else {
            result.ifPresent(listener::pruned);
        }
        check.reassess().forEach(cluster.notices()::warn);
        return result;
    }

    private OldVersionSpace expireOldVersions(Repository part, DamageLog.Scope scope) {
        // The plan has found all that snapshots need. But if the config or all snapshots were deleted,
        // the old versions are the only backups.
        boolean mayDelete = !repository.oldVersions().hideRepository();
        OldVersionSpace own = part.bucket().orElseThrow().expire(mayDelete);
        if (scope == DamageLog.Scope.OUTER) {
            return own;
        }
        return repository
                .objectLocks()
                .formerNestedBucket()
                .map(former -> own.and(former.expire(mayDelete)))
                .orElse(own);
    }

    /** A failure, such as a full disk, must not keep the prune from running. */
    private void deleteFoldedChanges() {
        try {
            for (String name : RepositoryCatalog.of(repository).recordedClusters()) {
                FoldedLeftovers.delete(repository, name, cluster.tool()).forEach(cluster.notices()::warn);
            }
        } catch (Problem problem) {
            cluster.notices().warn(problem);
        }
    }

    /**
     * Nothing else heals an audit record, and it would keep prunes from running for more than a year. Its summary is in the snapshot
     * document, which is intact.
     *
     * @return whether any was replaced
     */
    boolean replaceDamagedAuditRecords() {
        OpenDamage known = OpenDamage.read(repository).only(LossKind.AUDIT_RECORD::equals);
        if (known.losses().isEmpty()
                || repository.recent().checkDeletePermission().isPresent()) {
            return false;
        }
        var store = new EvidenceStore(repository);
        List<EvidenceEntry> all = store.list(Optional.empty());
        // The user may have put the pack back since the last check.
        new CheckRepository(cluster, repository).reassess().forEach(cluster.notices()::warn);
        OpenDamage still = OpenDamage.read(repository);
        List<EvidenceEntry> damaged = all.stream()
                .filter(entry -> still.has(LossKind.AUDIT_RECORD, entry.id()))
                .toList();
        if (damaged.isEmpty()) {
            return false;
        }
        damaged.forEach(entry -> store.addSummary(entry, repository.snapshots().load(entry.id())));
        repository.forget(damaged.stream().map(EvidenceEntry::id).toList()).ifPresent(cluster.notices()::warn);
        cluster.notices().warn(UpkeepMessage.AUDIT_RECORDS_REPLACED, damaged.size());
        return true;
    }
}
