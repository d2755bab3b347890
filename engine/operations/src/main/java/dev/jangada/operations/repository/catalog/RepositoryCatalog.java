package dev.jangada.operations.repository.catalog;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.RecorderHold;
import dev.jangada.backup.changes.Timeline;
import dev.jangada.backup.changes.Window;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.Hold;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.volumes.maintenance.MissingVolumes;
import dev.jangada.volumes.maintenance.VolumeHistory;
import dev.jangada.volumes.maintenance.VolumeNeeds;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a repository held when it was listed. The outer repository is listed at once, the volume repository and a change log when they are
 * first needed, and each only once. Make a new catalog after the repository has changed. Not thread-safe.
 */
public final class RepositoryCatalog {
    private final Repository repository;
    private final Map<Id, Snapshot> snapshots;
    private final Map<Id, Snapshot> vanished;
    private final List<Problem> damaged;
    private final List<VolumeRuns.Entry> runs;
    private final Map<String, VolumeHistory> histories = new HashMap<>();
    private final Map<String, List<Window>> windows = new HashMap<>();
    private final Map<String, ChangeLog> logs = new HashMap<>();
    private @Nullable VolumeCatalog volumes;
    private @Nullable List<String> recordedClusters;

    private RepositoryCatalog(Repository repository, Map<Id, Snapshot> snapshots, List<Problem> damaged) {
        this.repository = repository;
        this.snapshots = snapshots;
        this.damaged = List.copyOf(damaged);
        // A vanished record still says which volume data a restore must use, so that it does not take older data
        // unnoticed.
        this.vanished = repository.record().lossesIfMissed().vanished();
        this.runs = Stream.of(snapshots, vanished)
                .flatMap(some -> VolumeRuns.list(some, Optional.empty()).stream())
                .sorted(Comparator.comparing(VolumeRuns.Entry::time))
                .toList();
    }

    /**
     * Lists a repository, which must stay open while the catalog is used.
     *
     * @throws Problem if it cannot be read
     */
    public static RepositoryCatalog of(Repository repository) {
        List<Problem> damaged = Collections.synchronizedList(new ArrayList<>());
        Map<Id, Snapshot> snapshots = repository.snapshots().all((_, problem) -> damaged.add(problem));
        return new RepositoryCatalog(repository, snapshots, damaged);
    }

    public Repository repository() {
        return repository;
    }

    /** All snapshot documents of the outer repository, oldest first. */
    public Map<Id, Snapshot> snapshots() {
        return snapshots;
    }

    /** Why some snapshot documents of the outer repository could not be read. */
    public List<Problem> damaged() {
        return damaged;
    }

    /** The backups of one cluster or of all, oldest first. */
    public List<Backup> backups(Optional<String> cluster) {
        return snapshots.entrySet().stream()
                .flatMap(entry -> Backup.of(entry.getKey(), entry.getValue()).stream())
                .filter(backup -> isOf(cluster, backup.cluster()))
                .toList();
    }

    /** The audit records of one cluster or of all, oldest first. */
    public List<EvidenceEntry> auditRecords(Optional<String> cluster) {
        return EvidenceStore.list(snapshots, cluster);
    }

    /** The records of the volume runs of one cluster or of all, oldest first. */
    public List<VolumeRuns.Entry> runs(Optional<String> cluster) {
        return runs.stream()
                .filter(run -> isOf(cluster, run.origin().cluster()))
                .toList();
    }

    /** The volume backups of one cluster or of all. */
    public VolumeCatalog volumes(Optional<String> cluster) {
        if (volumes == null) {
            volumes = new VolumeStore(repository).catalog(Optional.empty());
        }
        return new VolumeCatalog(
                volumes.all().stream()
                        .filter(volume -> isOf(cluster, volume.origin().cluster()))
                        .toList(),
                volumes.damaged());
    }

    /** The volume backups of a cluster, joined with the records of their runs. */
    public VolumeHistory history(String cluster) {
        return histories.computeIfAbsent(
                cluster,
                _ -> new VolumeHistory(
                        new VolumeStore(repository),
                        runs(Optional.of(cluster)),
                        volumes(Optional.of(cluster)).all()));
    }

    /** The names of the clusters that have a change log, sorted. */
    public List<String> recordedClusters() {
        if (recordedClusters == null) {
            recordedClusters = ChangeLog.clusters(repository, snapshots);
        }
        return recordedClusters;
    }

    /** A backup as something to restore. */
    public RestorePoint point(Backup backup) {
        return new RestorePoint(this, backup, Optional.empty());
    }

    /** The moments of a period as something to restore. */
    public RestorePoint point(Window window) {
        return new RestorePoint(this, window.base().backup(), Optional.of(window));
    }

    /** The recorded moments of a cluster: a point for each period without a gap, oldest first. Opens its change log. */
    public List<RestorePoint> moments(String cluster) {
        if (!recordedClusters().contains(cluster)) {
            return List.of();
        }
        return windows.computeIfAbsent(cluster, _ -> log(cluster).windows()).stream()
                .map(this::point)
                .toList();
    }

    /** The hold of the last moment, if the recorder of a cluster has stopped. */
    public Optional<Hold> recorderHold(String cluster, Instant now) {
        return recordedClusters().contains(cluster) ? RecorderHold.of(log(cluster), now) : Optional.empty();
    }

    /** See {@link ChangeLog#requireNoHiddenMoments}; for one cluster or for all. */
    public void requireNoHiddenMoments(Optional<String> cluster) {
        recordedClusters().stream()
                .filter(name -> isOf(cluster, name))
                .forEach(name -> log(name).requireNoHiddenMoments());
    }

    /** The change log of a cluster, which is opened only once. */
    public ChangeLog log(String cluster) {
        return logs.computeIfAbsent(cluster, _ -> ChangeLog.open(repository, cluster));
    }

    /** When the timeline before that of a period ended. */
    Optional<Instant> previousEnd(String cluster, Window window) {
        return log(cluster).timeline(window.first().timeline()).flatMap(Timeline::previousEnd);
    }

    /** The backups and then the recorded moments of one cluster or of all. */
    public List<RestorePoint> points(Optional<String> cluster) {
        return Stream.concat(
                        backups(cluster).stream().map(this::point),
                        recordedClusters().stream()
                                .filter(name -> isOf(cluster, name))
                                .flatMap(name -> moments(name).stream()))
                .toList();
    }

    /** The volume data that some points use together. */
    public VolumeNeeds needs(Collection<RestorePoint> points) {
        return VolumeNeeds.of(points.stream().map(RestorePoint::needs).toList());
    }

    /** The volume backups that some points should use, and that no longer exist. */
    public MissingVolumes missing(Collection<RestorePoint> points) {
        var losses = new LinkedHashMap<Id, List<VolumeHistory.Loss>>();
        for (RestorePoint point : points) {
            point.losses()
                    .forEach(loss -> losses.computeIfAbsent(point.backup().id(), _ -> new ArrayList<>())
                            .add(loss));
        }
        if (!losses.isEmpty()) {
            // Another process may have removed backups with their volume data between the two listings.
            Set<Id> existing = repository.snapshots().ids();
            losses.keySet().retainAll(existing);
            losses.values()
                    .forEach(list ->
                            list.removeIf(loss -> !existing.contains(loss.run()) && !vanished.containsKey(loss.run())));
        }
        return MissingVolumes.of(losses);
    }

    private static boolean isOf(Optional<String> wanted, String cluster) {
        return wanted.map(cluster::equals).orElse(true);
    }
}
