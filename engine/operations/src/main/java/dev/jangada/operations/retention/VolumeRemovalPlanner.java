package dev.jangada.operations.retention;

import dev.jangada.backup.KeepRules;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.changes.Window;
import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.retention.KeepList;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.backup.retention.RetentionPlan;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.repository.catalog.RestorePoint;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.maintenance.OwnRules;
import dev.jangada.volumes.maintenance.VolumeForgetter;
import dev.jangada.volumes.maintenance.VolumeNeeds;
import dev.jangada.volumes.maintenance.VolumeRemoval;
import dev.jangada.volumes.restore.StoredPostgres;
import dev.jangada.volumes.schedule.VolumeRules;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.wal.WalCatalog;
import dev.jangada.volumes.wal.WalExpiry;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Plans the removal of volume backups, given what the backups and moments that stay restore. */
final class VolumeRemovalPlanner {
    private final RepositoryCatalog catalog;
    private final RetentionPlan backups;
    private final List<SourceUse> unstored;
    private final Instant now;
    private final RetentionPolicy policy;
    private final VolumeRules rules;

    /** @param backups what is removed before the volume backups */
    VolumeRemovalPlanner(
            RepositoryCatalog catalog,
            RetentionPlan backups,
            List<SourceUse> unstored,
            Instant now,
            RetentionPolicy policy,
            VolumeRules rules) {
        this.policy = policy;
        this.rules = rules;
        this.catalog = catalog;
        this.backups = backups;
        this.unstored = unstored;
        this.now = now;
    }

    /** Applies a rule to one cluster, or to each. */
    VolumeRemoval plan(Optional<String> whose, Function<VolumeForgetter, VolumeRemoval> rule) {
        return VolumeRemoval.of(forgetters(whose).stream().map(rule).toList());
    }

    /** One for each cluster that has volume backups. */
    List<VolumeForgetter> forgetters(Optional<String> whose) {
        List<String> names = Stream.concat(
                        catalog.volumes(whose).all().stream().map(VolumeBackup::origin),
                        catalog.runs(whose).stream().map(VolumeRuns.Entry::origin))
                .map(Origin::cluster)
                .distinct()
                .sorted()
                .toList();
        Repository repository = catalog.repository();
        var savedAt = new HashMap<Id, Instant>();
        if (!names.isEmpty()) {
            savedAt.putAll(repository.snapshots().savedAt());
            repository
                    .nested()
                    .ifPresent(nested -> savedAt.putAll(nested.snapshots().savedAt()));
        }
        return names.stream().map(name -> volumeForgetter(name, savedAt)).toList();
    }

    private VolumeForgetter volumeForgetter(String name, Map<Id, Instant> savedAt) {
        Set<Id> leaving = backups.removedIds();
        List<Backup> all = catalog.backups(Optional.of(name));
        List<Backup> staying =
                all.stream().filter(backup -> !leaving.contains(backup.id())).toList();
        Stream<RestorePoint> moments = catalog.moments(name).stream()
                .flatMap(point -> point.window().flatMap(this::afterExpiry).stream())
                .map(catalog::point);
        VolumeNeeds lasting = needs(Stream.concat(
                staying.stream().filter(backup -> !backup.isOfApplication()).map(catalog::point), moments));
        VolumeNeeds needed = VolumeNeeds.of(List.of(
                lasting, needs(staying.stream().filter(Backup::isOfApplication).map(catalog::point))));
        Optional<Instant> recordedUntil = catalog.moments(name).stream()
                .flatMap(point -> point.window().stream())
                .map(window -> window.last().time())
                .max(Comparator.naturalOrder());
        var keep = new KeepRules(catalog.repository(), catalog.snapshots(), savedAt, Optional.of(name), now, unstored);
        KeepList reasons = keep.listed(policy);
        List<Backup> binding = staying.stream()
                .filter(backup ->
                        reasons.reasons(backup.id().toString()).stream().anyMatch(VolumeRemovalPlanner::isBinding))
                .toList();
        return new VolumeForgetter(
                catalog.history(name),
                staying,
                needed,
                lasting,
                new OwnRules(rules::permits, binding, savedAt),
                keep.uses(name),
                recordedUntil,
                TrustedTime.of(now, all, savedAt));
    }

    /** What expires of the write-ahead log of each cluster that has had PostgreSQL. Nothing does while a volume backup is unreadable. */
    List<WalExpiry> logs(Optional<String> whose, VolumeRemoval volumes) {
        return catalog.volumes(whose).all().stream()
                .filter(volume -> StoredPostgres.mayBeIn(volume)
                        && catalog.volumes(whose).damaged().isEmpty())
                .map(volume -> volume.origin().cluster())
                .distinct()
                .map(name -> WalExpiry.plan(
                        WalCatalog.read(catalog.repository(), name),
                        new VolumeCatalog(
                                volumes.kept().stream()
                                        .filter(volume ->
                                                volume.origin().cluster().equals(name))
                                        .toList(),
                                List.of()),
                        oldestMoment(name)))
                .toList();
    }

    /** The oldest moment that stays, or that an unfinished operation may restore. */
    private Instant oldestMoment(String name) {
        Stream<Instant> recorded = catalog.moments(name).stream()
                .flatMap(point -> point.window().flatMap(this::afterExpiry).stream())
                .map(window -> window.first().time());
        Stream<Instant> used = new KeepRules(
                        catalog.repository(), catalog.snapshots(), Map.of(), Optional.of(name), now, unstored)
                .uses(name).stream().map(use -> use.backup().time());
        return Stream.concat(recorded, used).reduce(now, (one, other) -> one.isBefore(other) ? one : other);
    }

    private static VolumeNeeds needs(Stream<RestorePoint> points) {
        return VolumeNeeds.of(points.map(RestorePoint::lastingNeeds).toList());
    }

    /** Somebody wants such a backup whole. */
    private static boolean isBinding(KeepReason reason) {
        return reason instanceof KeepReason.Pinned
                || reason instanceof KeepReason.Tagged
                || reason instanceof KeepReason.Held
                || reason instanceof KeepReason.LastStart
                || reason instanceof KeepReason.InUse;
    }

    /** What this plan leaves of a period of recorded moments. */
    private Optional<Window> afterExpiry(Window window) {
        Optional<Point> cut = backups.cuts()
                .filter(point -> point.timeline().equals(window.first().timeline()))
                .findFirst();
        if (cut.isEmpty() || cut.get().revision() < window.first().revision()) {
            return Optional.of(window);
        }
        if (cut.get().revision() >= window.last().revision()
                && !cut.get().time().isBefore(window.last().time())) {
            return Optional.empty();
        }
        return Optional.of(
                cut.get().time().isAfter(window.first().time())
                        ? new Window(cut.get(), window.last(), window.base())
                        : window);
    }
}
