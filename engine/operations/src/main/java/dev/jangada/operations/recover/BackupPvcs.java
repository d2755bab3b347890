package dev.jangada.operations.recover;

import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.kube.model.Coverage;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.restore.DumpCommands;
import dev.jangada.operations.source.ChosenMoment;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.volumes.PlannedVolume;
import dev.jangada.recovery.volumes.VolumeAction;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.mount.VolumePath;
import dev.jangada.volumes.restore.BoundVolume;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The bound PVCs of the backup that a recovery restores, with their nodes and their backed-up data. Thread-safe. */
final class BackupPvcs implements AutoCloseable {

    private final ObjectSource backup;
    /** All objects that the recovery restores. */
    private final ObjectSource objects;

    private final DataChoice dataOf;
    private final SourceVolumes volumes;
    private final Map<VolumeName, VolumeBackup> stored;
    private final Set<VolumeName> missing;
    private final NodeHosts hosts;
    private final SortedMap<String, BoundVolume> bound = new TreeMap<>();

    private BackupPvcs(
            ObjectSource backup,
            ObjectSource objects,
            Function<SourceVolumes, DataChoice> later,
            HostConnections connections) {
        this.backup = backup;
        this.objects = objects;
        SourceVolumes own = SourceVolumes.of(backup).orElseThrow();
        this.dataOf = later.apply(own);
        this.volumes = dataOf.applyTo(own);
        this.stored = volumes.all();
        // Older data never takes the place of missing data unless the user chooses it.
        this.missing = volumes.missing();
        stored.keySet().removeAll(missing);
        this.hosts = NodeHosts.ofBackup(
                list(VolumeApi.NODE),
                Stream.concat(connections.all().stream(), connections.workers().stream())
                        .toList(),
                host -> connections.get(host.name()));
        Map<String, KubeObject> byName =
                list(VolumeApi.PV).stream().collect(Collectors.toMap(KubeObject::name, volume -> volume));
        for (KubeObject pvc : list(VolumeApi.PVC)) {
            KubeObject volume = byName.get(pvc.tree().at("/spec/volumeName").asText());
            if (volume != null) {
                bound.put(VolumeName.of(pvc).toString(), new BoundVolume(pvc, volume));
            }
        }
    }

    /**
     * Opens a backup, or a moment after it.
     *
     * @param later chooses the volume data
     * @param connections stay open when this is closed
     * @throws Problem if its objects or the list of volume backups cannot be read
     */
    static BackupPvcs open(
            Cluster cluster,
            SourceName.StoredBackup name,
            Function<SourceVolumes, DataChoice> later,
            HostConnections connections) {
        ObjectSource backup = cluster.sources().open(name);
        ObjectSource objects = backup;
        try {
            // The etcd snapshot also has what the settings exclude from the objects, but takes longer to open.
            if (!hasAllVolumes(backup.coverage())) {
                objects = cluster.sources().openEtcd(name);
            }
            return new BackupPvcs(backup, objects, later, connections);
        } catch (RuntimeException e) {
            close(backup, objects);
            throw e;
        }
    }

    /** What a plan stores, so that a resumed recovery writes the same data. */
    PlannedVolume planned(BoundVolume volume, String host, VolumeAction action) {
        return new PlannedVolume(volume.name().toString(), host, action, dataOf.text());
    }

    private static boolean hasAllVolumes(Coverage coverage) {
        return coverage.complete()
                && coverage.limits().isNone()
                && coverage.selection().withKinds(List.of(), List.of()).isAll()
                && Stream.of(VolumeApi.PVC, VolumeApi.PV, VolumeApi.NODE).allMatch(coverage.selection()::wants);
    }

    @SuppressWarnings("ReferenceEquality") // One source may serve as both.
    private static void close(ObjectSource backup, ObjectSource objects) {
        try (backup) {
            if (objects != backup) {
                objects.close();
            }
        }
    }

    private List<KubeObject> list(ResourceKind wanted) {
        List<KubeObject> found = Collections.synchronizedList(new ArrayList<>());
        objects.kinds().find(wanted.groupKind()).ifPresent(kind -> {
            var _ = objects.read(kind, Selection.ALL, found::add);
        });
        return found;
    }

    /** All of them, by name. */
    Collection<BoundVolume> all() {
        return bound.values();
    }

    /** One of them, by {@code NAMESPACE/NAME}. */
    BoundVolume get(String pvc) {
        return Objects.requireNonNull(bound.get(pvc), pvc);
    }

    /** The backup of a volume's files. */
    Optional<VolumeBackup> files(BoundVolume volume) {
        return Optional.ofNullable(stored.get(volume.name())).filter(VolumeBackup::hasFiles);
    }

    /** The first backup of a volume's files, if all are later than the objects. */
    Optional<VolumeBackup> laterFiles(BoundVolume volume) {
        return volumes.catalog().history(volume.name()).stream()
                .findFirst()
                .filter(first -> first.hasFiles() && first.time().isAfter(time()));
    }

    /** If the repository has lost the files of a volume, says so and names an intact copy. */
    Optional<Problem> missingFiles(BoundVolume volume) {
        return Optional.of(volume.name()).filter(missing::contains).map(volumes::missing);
    }

    /** The dumps whose database is among the objects. */
    List<VolumeBackup> dumps() {
        return volumes.dumps().stream()
                .filter(dump -> stored.containsKey(dump.name())
                        && DumpCommands.workload(
                                        objects, Selection.ALL, dump.summary().workloadOfDump())
                                .isPresent())
                .toList();
    }

    /** The Pods that use a volume. */
    synchronized List<KubeObject> pods(BoundVolume volume) {
        return VolumeUsers.of(objects, volume.pvc().key()).pods();
    }

    /**
     * The node that has the directory of a volume.
     *
     * @throws Problem if nothing tells which one it is
     */
    String node(BoundVolume volume) {
        List<String> candidates = hosts.canMount(volume.volume().tree());
        if (candidates.size() == 1) {
            return candidates.getFirst();
        }
        try {
            return VolumePath.nodeOf(
                    hosts,
                    volume.volume().tree(),
                    volume.pvc().tree(),
                    pods(volume).stream().map(KubeObject::tree).toList());
        } catch (Problem unknown) {
            return files(volume)
                    .map(files -> volumes.store().record(files).node())
                    .filter(candidates::contains)
                    .orElseThrow(() -> unknown);
        }
    }

    NodeHosts hosts() {
        return hosts;
    }

    SourceVolumes volumes() {
        return volumes;
    }

    /** The time of the objects. */
    Instant time() {
        return ChosenMoment.of(backup)
                .map(ChosenMoment::time)
                .orElseGet(() -> backup.provenance().asOf());
    }

    @Override
    public void close() {
        close(backup, objects);
    }
}
