package dev.jangada.operations.retention;

import dev.jangada.backup.BackupForgetter;
import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.IdPrefix;
import dev.jangada.backup.format.TagName;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.backup.retention.RetentionPlan;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.files.Shell;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ConfiguredRetention;
import dev.jangada.operations.access.ConfiguredRules;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.operations.repository.CheckRepository;
import dev.jangada.operations.repository.CopyIdentity;
import dev.jangada.operations.repository.catalog.DataKind;
import dev.jangada.operations.repository.catalog.ExpiredData;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.retention.holds.Holds;
import dev.jangada.operations.retention.inuse.SourcesInUse;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.record.RecordOfSnapshots;
import dev.jangada.volumes.maintenance.VolumeForgetter;
import dev.jangada.volumes.maintenance.VolumeRemoval;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.wal.WalExpiry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes backups that a user names, or that a retention policy does not keep. {@link #plan} changes nothing, and {@link #run} removes what
 * it lists. What the remaining backups and recorded moments restore stays. The data stays on the disk until the repository is pruned.
 */
public final class ForgetBackups {
    /**
     * What to remove.
     *
     * @param ids backups and volume backups: their IDs, the beginnings of those, or {@code latest}. If there are none, the policy decides
     * @param policy the retention rules; if it has none for backups, those of the settings apply, except in a scheduled run
     * @param allClusters whether backups of other clusters are removed too
     * @param force whether the last good backup may be removed, if it is named
     * @param scope which part of the repository is changed
     * @param staying backups that stay whatever the policy says, such as one that was just made
     */
    public record Request(
            List<String> ids,
            RetentionPolicy policy,
            boolean allClusters,
            boolean force,
            Scope scope,
            Set<Id> staying) {
        /** Applies retention rules to the backups of the cluster. */
        public static Request byPolicy(RetentionPolicy policy) {
            return new Request(List.of(), policy, false, false, Scope.ALL, Set.of());
        }

        /** Removes single backups or volume backups. */
        public static Request byIds(List<String> ids) {
            return new Request(List.copyOf(ids), RetentionPolicy.NONE, false, false, Scope.ALL, Set.of());
        }

        /** One of the two steps of a scheduled run. */
        public static Request scheduled(RetentionPolicy policy, Scope scope, Set<Id> staying) {
            return new Request(List.of(), policy, false, false, scope, staying);
        }

        public Request withAllClusters(boolean all) {
            return new Request(ids, policy, all, force, scope, staying);
        }

        public Request withForce(boolean evenTheLast) {
            return new Request(ids, policy, allClusters, evenTheLast, scope, staying);
        }
    }

    /** A scheduled run forgets in two steps, because volume backups can keep their repository locked for hours. */
    public enum Scope {
        ALL,
        WITHOUT_VOLUMES,
        ONLY_VOLUMES;

        private boolean includes(DataKind kind) {
            return switch (kind) {
                case BACKUPS, CHANGE_LOG, AUDIT_RECORDS -> this != ONLY_VOLUMES;
                case VOLUME_RUNS, VOLUME_BACKUPS, WAL -> this != WITHOUT_VOLUMES;
            };
        }
    }

    /**
     * What was removed.
     *
     * @param changesSince the time before which recorded changes have expired; empty if none have
     * @param warnings locks that could not be deleted, and recorded changes that were found to be lost
     */
    public record Result(
            RetentionPlan backups, VolumeRemoval volumes, Optional<Instant> changesSince, List<Problem> warnings) {}

    private static final RetentionPlan NO_BACKUPS = new RetentionPlan(List.of(), List.of(), List.of(), List.of());

    private final Cluster cluster;
    private final Repository repository;
    private final RepositoryCatalog catalog;
    private final Request request;
    private final Instant now;
    private final List<SourceUse> unstored;
    private final List<Backup> namedBackups = new ArrayList<>();
    private final List<VolumeBackup> namedVolumes = new ArrayList<>();
    private final List<Problem> announced = new ArrayList<>();
    private List<WalExpiry> logs = List.of();
    private RetentionPolicy policy;
    private Optional<String> whose = Optional.empty();
    private RetentionPlan backups = NO_BACKUPS;
    private VolumeRemoval volumes = VolumeRemoval.of(List.of());

    private ForgetBackups(Cluster cluster, Repository repository, Request request) {
        this.cluster = cluster;
        this.repository = repository;
        this.catalog = RepositoryCatalog.of(repository);
        this.request = request;
        this.policy = request.policy();
        this.now = cluster.clock().instant();
        this.unstored = new SourcesInUse(cluster).unstored();
    }

    /**
     * Decides what to remove.
     *
     * @param repository open; the caller closes it after {@link #run}
     * @throws Problem if snapshots have vanished, there are neither IDs nor rules, an ID is unknown, a named backup must stay, or the index must be repaired to tell what recorded moments need
     */
    public static ForgetBackups plan(Cluster cluster, Repository repository, Request request) {
        CopyIdentity.require(cluster, repository);
        try (var _ = repository.listingTwice()) {
            // What has vanished may need the backups and volume data that would be removed.
            var complete = new LinkedHashMap<RecordOfSnapshots, Set<Id>>();
            Stream.concat(
                            Stream.of(repository.record()),
                            request.scope() == Scope.WITHOUT_VOLUMES
                                    ? Stream.empty()
                                    : repository.nestedRepository().record().stream())
                    .forEach(record -> complete.put(record, record.requireComplete()));
            var forget = new ForgetBackups(cluster, repository, request);
            if (request.ids().isEmpty()) {
                forget.planByPolicy();
            } else {
                forget.planByIds();
            }
            complete.forEach(RecordOfSnapshots::requireNoneMissed);
            return forget;
        } catch (Problem problem) {
            throw new CheckRepository(cluster, repository).explained(problem);
        }
    }

    private void planByPolicy() {
        if (policy.isEmpty() && request.scope() == Scope.ALL) {
            policy = ConfiguredRetention.of(cluster.retention());
            if (policy.isEmpty()
                    && catalog.recordedClusters().isEmpty()
                    && !cluster.settings().volumes().applications().hasRetention()) {
                throw new Problem(ExitCode.USAGE, ForgetMessage.FORGET_WHAT);
            }
        }
        whose = request.allClusters() ? Optional.empty() : cluster.backups().clusterIn(new Backups(repository));
        catalog.requireNoHiddenMoments(whose);
        if (request.scope().includes(DataKind.BACKUPS)) {
            backups = new BackupForgetter(repository, catalog::log, unstored)
                    .plan(policy, whose, now, request.staying(), withoutData());
        }
        if (request.scope().includes(DataKind.VOLUME_BACKUPS)) {
            volumes = planVolumes(forgetter -> {
                announced.addAll(forgetter.announce(policy));
                return forgetter.plan(policy);
            });
        }
        if (request.scope().includes(DataKind.WAL)) {
            logs = volumePlanner().logs(whose, volumes);
        }
    }

    /** The backups of applications whose volume data has expired. They all stay while that data cannot be listed completely. */
    private Set<Id> withoutData() {
        if (catalog.backups(whose).stream().noneMatch(Backup::isOfApplication)) {
            return Set.of();
        }
        try {
            Optional<RecordOfSnapshots> record = repository.nestedRepository().record();
            Set<Id> listed = record.map(RecordOfSnapshots::requireComplete).orElse(Set.of());
            Set<Id> found = volumePlanner().forgetters(whose).stream()
                    .flatMap(forgetter -> forgetter.withoutData(policy).stream())
                    .collect(Collectors.toSet());
            record.ifPresent(complete -> complete.requireNoneMissed(listed));
            return found;
        } catch (Problem reportedWithTheVolumes) {
            return Set.of();
        }
    }

    /** What changed retention rules of volumes will remove when their waiting time is over. */
    public List<Problem> announced() {
        return announced;
    }

    private void planByIds() {
        Optional<String> own = cluster.name().filter(_ -> !request.allClusters());
        for (String id : request.ids()) {
            findVolume(id, own).ifPresentOrElse(namedVolumes::add, () -> namedBackups.add(findBackup(id, own)));
        }
        whose = own;
        catalog.requireNoHiddenMoments(whose);
        backups = new BackupForgetter(repository, catalog::log, unstored).plan(namedBackups, request.force(), now);
        volumes = planVolumes(forgetter -> forgetter.plan(namedBackups, namedVolumes, request.force()));
    }

    /** The volume backup whose ID begins with a text; empty unless exactly one does, and no backup. */
    private Optional<VolumeBackup> findVolume(String prefix, Optional<String> own) {
        var typed = new IdPrefix(prefix);
        if (!typed.among(catalog.backups(Optional.empty())).isEmpty()
                || !new TagName(prefix).among(catalog.backups(own)).isEmpty()) {
            return Optional.empty();
        }
        List<VolumeBackup> found = typed.among(catalog.volumes(own).all(), VolumeBackup::id, VolumeBackup::original);
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /** Refuses backups of other clusters, whose IDs may have been copied by mistake from a list of all clusters. */
    private Backup findBackup(String id, Optional<String> own) {
        List<Backup> tagged = new TagName(id).among(catalog.backups(own));
        if (tagged.size() > 1 && !id.equals(Backups.LATEST)) {
            throw new Problem(ExitCode.USAGE, ForgetMessage.FORGET_WHICH_TAGGED, id, tagged.size());
        }
        Backup backup = cluster.backups().find(new Backups(repository, cluster.clock()), id, request.allClusters());
        if (own.isPresent() && !own.get().equals(backup.cluster())) {
            throw new Problem(
                    ExitCode.REFUSED,
                    ForgetMessage.FORGET_OTHER_CLUSTER,
                    backup.id().brief(),
                    backup.cluster(),
                    own.get(),
                    Shell.word(backup.cluster()));
        }
        return backup;
    }

    private VolumeRemoval planVolumes(Function<VolumeForgetter, VolumeRemoval> rule) {
        return volumePlanner().plan(whose, rule);
    }

    private VolumeRemovalPlanner volumePlanner() {
        return new VolumeRemovalPlanner(
                catalog, backups, unstored, now, policy, ConfiguredRules.of(cluster.settings()));
    }

    /** The plan for backups, audit records and recorded changes. */
    public RetentionPlan backups() {
        return backups;
    }

    /** The plan for volume backups and the records of their runs. */
    public VolumeRemoval volumes() {
        return volumes;
    }

    /** The holds that keep older copies than the policy would, by the name of their cluster. Empty for a removal by ID. */
    public Map<String, List<Hold>> holds() {
        var holds = new TreeMap<String, List<Hold>>();
        if (request.ids().isEmpty()) {
            catalog.backups(whose).stream()
                    .map(Backup::cluster)
                    .distinct()
                    .forEach(name -> holds.put(
                            name,
                            Stream.concat(
                                            Holds.list(repository, catalog.snapshots(), name).stream(),
                                            catalog.recorderHold(name, now).stream())
                                    .toList()));
        }
        return holds;
    }

    /** The volume backups that stay although they, or their backups, were named. */
    public List<VolumeBackup> sparedVolumes() {
        return volumes.kept().stream()
                .filter(volume ->
                        namedVolumes.contains(volume) || namedBackups.stream().anyMatch(volume.origin()::belongsTo))
                .toList();
    }

    /** Whether a volume backup stays because another backup or a recorded moment restores it. */
    public boolean isNeeded(VolumeBackup volume) {
        return volumes.reasons(volume).contains(KeepReason.Volume.RESTORED);
    }

    /** Whether the plan removes what a user has named, not what a policy does not keep. */
    public boolean isByIds() {
        return !request.ids().isEmpty();
    }

    /** Whether nothing is removed that a user knows of. */
    public boolean isEmpty() {
        return backups.isEmpty() && volumes.removed().isEmpty();
    }

    /**
     * Removes what the plan lists, if everything that it keeps still exists. What refers to other data goes first, so that an
     * interruption leaves nothing listed without its data.
     *
     * @throws Problem if a repository is locked or has changed, or does not allow files to be deleted
     */
    public Result run() {
        try (var _ = repository.listingTwice()) {
            return remove();
        }
    }

    /** An operation that has begun since the plan may need changes or volume backups that it removes. Backups are checked under the lock. */
    private void requireNoNewUse() {
        List<SourceUse> known = new EvidenceIndex(catalog.auditRecords(whose), TrustedTime.at(now)).uses();
        for (SourceUse use : new EvidenceIndex(new EvidenceStore(repository).list(whose), TrustedTime.at(now)).uses()) {
            boolean isAffected = (use.withChanges() && backups.expiresChanges())
                    || volumes.removed().stream()
                            .anyMatch(volume -> use.volumes().contains(SourceUse.key(volume.tree())));
            if (isAffected && !known.contains(use)) {
                throw new Problem(
                        ExitCode.REFUSED,
                        ForgetMessage.FORGET_IN_USE_MEANWHILE,
                        use.operation().name());
            }
        }
    }

    private Result remove() {
        var warnings = new ArrayList<Problem>();
        if (backups.expiresChanges()) {
            requireNoNewUse();
        }
        if (!backups.isEmpty()) {
            // A backup that is gone cannot be named again to remove its volume data.
            VolumeForgetter.requireRemovable(repository, volumes);
        }
        try {
            new BackupForgetter(repository)
                    .execute(backups, request.force() && !request.ids().isEmpty(), now)
                    .ifPresent(warnings::add);
        } catch (Problem problem) {
            if (BackendErrors.isDiskFull(problem)
                    && backups.expiresChanges()
                    && !volumes.removed().isEmpty()) {
                // The change log needs space to shrink, so its moments stay. The volume data that they do not need
                // makes room.
                var rest = new Request(
                        List.of(), policy, request.allClusters(), false, Scope.ONLY_VOLUMES, request.staying());
                plan(cluster, repository, rest).run().warnings().forEach(cluster.notices()::warn);
            }
            throw problem;
        }
        if (!volumes.removed().isEmpty()) {
            requireNoNewUse();
        }
        warnings.addAll(VolumeForgetter.execute(repository, volumes));
        logs.forEach(log -> log.execute().ifPresent(warnings::add));
        if (request.ids().isEmpty()) {
            ExpiredData.add(catalog, backups.removedIds(), volumes);
        }
        if (!isEmpty()) {
            warnings.addAll(new CheckRepository(cluster, repository).reassess());
        }
        // A scheduled run reports when it ends.
        if (request.scope() == Scope.ALL && !isEmpty()) {
            whose.or(cluster::name).ifPresent(name -> StatusPublisher.refresh(cluster, repository, name));
        }
        return new Result(backups, volumes, backups.cuts().map(Point::time).max(Comparator.naturalOrder()), warnings);
    }
}
