package dev.jangada.operations.retention;

import dev.jangada.backup.KeepRules;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.changes.Window;
import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.retention.RetentionPlan;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.repository.catalog.RestorePoint;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.maintenance.VolumeForgetter;
import dev.jangada.volumes.maintenance.VolumeNeeds;
import dev.jangada.volumes.maintenance.VolumeRemoval;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeRuns;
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

    /** @param backups what is removed before the volume backups */
    VolumeRemovalPlanner(RepositoryCatalog catalog, RetentionPlan backups, List<SourceUse> unstored, Instant now) {
        this.catalog = catalog;
        this.backups = backups;
        this.unstored = unstored;
        this.now = now;
    }

    /** Applies a rule to one cluster, or to each. */
    VolumeRemoval plan(Optional<String> whose, Function<VolumeForgetter, VolumeRemoval> rule) {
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
        return VolumeRemoval.of(names.stream()
                .map(name -> rule.apply(volumeForgetter(name, savedAt)))
                .toList());
    }

    private VolumeForgetter volumeForgetter(String name, Map<Id, Instant> savedAt) {
        Set<Id> leaving = backups.removedIds();
        List<Backup> all = catalog.backups(Optional.of(name));
        List<Backup> staying =
                all.stream().filter(backup -> !leaving.contains(backup.id())).toList();
        Stream<RestorePoint> moments = catalog.moments(name).stream()
                .flatMap(point -> point.window().flatMap(this::afterExpiry).stream())
                .map(catalog::point);
        VolumeNeeds needed = VolumeNeeds.of(Stream.concat(staying.stream().map(catalog::point), moments)
                .map(RestorePoint::lastingNeeds)
                .toList());
        Optional<Instant> recordedUntil = catalog.moments(name).stream()
                .flatMap(point -> point.window().stream())
                .map(window -> window.last().time())
                .max(Comparator.naturalOrder());
        List<SourceUse> uses = new KeepRules(
                        catalog.repository(), catalog.snapshots(), savedAt, Optional.of(name), now, unstored)
                .uses(name);
        return new VolumeForgetter(
                catalog.history(name), staying, needed, uses, recordedUntil, TrustedTime.of(now, all, savedAt));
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
