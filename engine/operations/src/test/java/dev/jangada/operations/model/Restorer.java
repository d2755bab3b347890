package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.changes.Window;
import dev.jangada.backup.etcd.WorkingSnapshot;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.read.BackupEtcdSnapshot;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.etcd.storage.mvcc.Mvcc;
import dev.jangada.filetree.StoredTree;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.StoredEtcdData;
import dev.jangada.operations.source.PointInTime;
import dev.jangada.operations.source.SourceName;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeContent;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a repository as restores do. Wrong data fails the test; data that cannot be read throws a {@link Problem}. */
final class Restorer implements AutoCloseable {
    final Repository repository;

    private final Cluster cluster;
    private final VolumeStore store;
    private final Map<Id, Map<String, String>> knownVolumes;
    private @Nullable VolumeCatalog volumes;
    private @Nullable ChangeLog log;

    /** @param knownVolumes the files of volume backups that need not be read again, by their IDs; more are added */
    Restorer(Cluster observer, Map<Id, Map<String, String>> knownVolumes) {
        this.cluster = observer;
        this.repository = observer.repository().open();
        this.store = new VolumeStore(repository);
        this.knownVolumes = knownVolumes;
    }

    List<Backup> backups() {
        return new Backups(repository).list(Optional.of(Machine.NAME));
    }

    VolumeCatalog volumes() {
        if (volumes == null) {
            volumes = store.catalog(Optional.of(Machine.NAME));
        }
        return volumes;
    }

    ChangeLog log() {
        if (log == null) {
            log = ChangeLog.open(repository, Machine.NAME);
        }
        return log;
    }

    /** Compares the objects, etcd's data and the host files of a backup. */
    void compare(Backup backup, Truth truth) {
        try (ObjectSource source = new Backups(repository).open(backup)) {
            compareObjects(source, truth, backup.sourceName());
        }
        assertThat(backup.withEtcd())
                .as("%s has an etcd snapshot", backup.sourceName())
                .isEqualTo(truth.hasEtcd());
        if (truth.hasEtcd()) {
            try (WorkingSnapshot snapshot =
                    BackupEtcdSnapshot.of(repository, backup).extract(cluster.workFolder())) {
                compareKeys(snapshot.mvcc(), truth, backup.sourceName());
            }
        }
        truth.hosts()
                .forEach((host, keys) -> keys.forEach((file, text) -> assertThat(text(repository
                                .tree(backup.tree())
                                .read(BackupLayout.hostFile(host, FakeHost.PKI + "/" + file))))
                        .as("%s of %s in %s", file, host, backup.sourceName())
                        .isEqualTo(text)));
    }

    /** Compares the objects and etcd's data of a recorded moment. */
    void compare(Point moment, Window window, Truth truth) {
        // After the clock was set back, two timelines can have changes of the same time.
        boolean isTimeUnique = log().at(moment.time())
                .filter(point -> !point.timeline().equals(moment.timeline())
                        && point.time().plus(Duration.ofHours(1)).isAfter(moment.time()))
                .isEmpty();
        var name = isTimeUnique
                ? new SourceName.StoredBackup("", Optional.of(new PointInTime.Time(moment.time())))
                : new SourceName.StoredBackup(window.base().backup().id().toString()).atRevision(moment.revision());
        try (ObjectSource source = cluster.sources().open(name)) {
            compareObjects(source, truth, name.toString());
        }
        try (StoredEtcdData data = StoredEtcdData.find(cluster, new Backups(repository), name);
                EtcdFile file = data.open()) {
            compareKeys(file.mvcc(), truth, name.toString());
        }
    }

    private static void compareObjects(ObjectSource source, Truth truth, String name) {
        var restored = new TreeMap<String, JsonNode>();
        for (ResourceKind kind : source.kinds().all()) {
            source.read(kind, Selection.ALL, object -> restored.put(FakeKeys.name(object.tree()), object.tree()));
        }
        assertSame(restored, FakeKeys.objects(truth.keys()), "the objects of " + name);
    }

    private static void compareKeys(Mvcc database, Truth truth, String name) {
        var restored = new TreeMap<String, String>();
        database.at(database.currentRevision())
                .forEach(key -> restored.put(
                        key.keyText(), key.revision() + new String(key.valueBytes(), StandardCharsets.UTF_8)));
        var expected = new TreeMap<String, String>();
        truth.keys()
                .forEach((key, put) ->
                        expected.put(key, put.revision() + new String(put.valueBytes(), StandardCharsets.UTF_8)));
        assertSame(restored, expected, "etcd's keys in " + name);
    }

    private static <T> void assertSame(Map<String, T> restored, Map<String, T> expected, String what) {
        assertThat(Stream.concat(restored.keySet().stream(), expected.keySet().stream())
                        .distinct()
                        .filter(key -> !Objects.equals(restored.get(key), expected.get(key)))
                        .limit(5))
                .as("differences in %s", what)
                .isEmpty();
    }

    /** The files that a restore of a PVC gives; empty if there is no backup of it. */
    Optional<Map<String, String>> files(String volume, AsOf asOf) {
        return find(volume, asOf).map(this::files);
    }

    Optional<VolumeBackup> find(String volume, AsOf asOf) {
        return volumes().find(VolumeName.parse(volume).orElseThrow(), asOf);
    }

    Map<String, String> files(VolumeBackup backup) {
        return knownVolumes.computeIfAbsent(backup.id(), _ -> {
            // Neither a restore nor a copy does without it.
            var _ = store.record(backup);
            var files = new TreeMap<String, String>();
            StoredTree tree = store.content(backup).files();
            tree.walk(
                    backup.name().equals(VolumeName.IMAGES) ? "blobs/sha256" : "",
                    (path, node) -> files.put(node.name(), text(tree.read(path))));
            return files;
        });
    }

    /** The text of a dump. */
    String dump(VolumeBackup backup) {
        return text(store.content(backup)
                .tree()
                .read(VolumeContent.DUMPS + "/"
                        + store.record(backup).dumps().getFirst().file()));
    }

    private static String text(InputStream content) {
        try (content) {
            return new String(content.readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        repository.close();
    }
}
