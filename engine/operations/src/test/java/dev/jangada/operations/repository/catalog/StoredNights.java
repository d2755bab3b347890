package dev.jangada.operations.repository.catalog;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.access.RepositoryOverrides;
import dev.jangada.operations.access.Surroundings;
import dev.jangada.operations.access.UserSettings;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.repository.MigrateRepository;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.KeyMigration;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.index.BlobLocation;
import dev.jangada.repository.lock.LockTiming;
import dev.jangada.repository.write.DirectoryWriter;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.repository.write.WrittenSnapshot;
import dev.jangada.volumes.maintenance.MissingVolumes;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeContent;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.store.VolumeWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** A repository with backups, volume backups and recorded moments that a test writes directly, night by night. */
public final class StoredNights implements AutoCloseable {
    public static final String CLUSTER = "cais";
    private static final String TOOL = "jangada test";
    private static final Instant FIRST_NIGHT = Instant.parse("2025-01-01T02:00:00Z");

    private final Path directory;
    private final Cluster cluster;
    private final Repository repository;
    private volatile BiConsumer<String, Object> beforeCall = (_, _) -> {};

    /** Creates the repository. {@code settings} are further lines of {@code jangada.yaml}. */
    public StoredNights(Path directory, String settings) {
        this(directory, settings, directory.resolve("repository").toString());
    }

    /** Creates the repository at another location. */
    public StoredNights(Path directory, String settings, String url) {
        this.directory = directory;
        Path file = directory.resolve("jangada.yaml");
        try {
            Files.writeString(file, "cluster:\n  name: " + CLUSTER + "\n" + settings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        RepositoryOptions options = RepositoryOptions.defaults()
                .withLocks(new LockTiming(Duration.ofMinutes(5), Duration.ofMinutes(30), Duration.ZERO));

        Map<String, String> environment =
                Map.of("HOME", directory.toString(), "JANGADA_REPOSITORY", url, "JANGADA_PASSWORD", "senha");
        var user = new FakeUser();
        var setup = new UserSetup(
                environment,
                new UserSettings(Optional.of(file), environment, user),
                user,
                user,
                new Surroundings(options, location -> watched(location.connect()), Optional.empty()));
        this.cluster = new Cluster(setup, "test", ClusterOverrides.NONE, FakeUser.HINTS);
        this.repository = cluster.withRepository(() -> new RepositoryOverrides(
                        Optional.empty(), Optional.empty(), Optional.empty(), true, Duration.ZERO))
                .repository()
                .init("senha".toCharArray())
                .repository();
    }

    private Backend watched(Backend backend) {
        return (Backend) Proxy.newProxyInstance(
                Backend.class.getClassLoader(), new Class<?>[] {Backend.class}, (_, method, arguments) -> {
                    if (arguments != null) {
                        beforeCall.accept(
                                method.getName() + (backend.location().endsWith("volumes") ? " volumes" : ""),
                                arguments[0]);
                    }
                    try {
                        Object result = method.invoke(backend, arguments);
                        return result instanceof Backend nested ? watched(nested) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /** Calls a function before each request to the storage, with its name, such as {@code save} or {@code list volumes}, and first argument. */
    public void beforeCall(BiConsumer<String, Object> hook) {
        beforeCall = hook;
    }

    /** The same repository for a user with other lines in {@code jangada.yaml}. */
    public Cluster withSettings(String settings) {
        UserSetup user = cluster.user();
        try {
            Path file = Files.writeString(
                    Files.createTempFile(directory, "jangada", ".yaml"),
                    "cluster:\n  name: " + CLUSTER + "\n" + settings);
            var other = new UserSettings(Optional.of(file), user.environment(), user.notices());
            return new Cluster(
                    new UserSetup(user.environment(), other, user.notices(), user.prompt(), user.surroundings()),
                    "test",
                    ClusterOverrides.NONE,
                    FakeUser.HINTS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Cluster cluster() {
        return cluster;
    }

    public Repository repository() {
        return repository;
    }

    public RepositoryCatalog catalog() {
        return RepositoryCatalog.of(repository);
    }

    /** Changes a byte of the manifest of a backup in a directory. */
    public void damageManifest(Backup backup) throws IOException {
        Id blob = repository
                .tree(backup.tree())
                .find(BackupLayout.MANIFEST)
                .orElseThrow()
                .content()
                .getFirst();
        BlobLocation place = repository.reloadIndex().find(Blob.data(blob)).getFirst();
        String pack = place.pack().toString();
        Path file = Path.of(repository.location(), "data", pack.substring(0, 2), pack);
        byte[] bytes = Files.readAllBytes(file);
        bytes[(int) place.packed().offset() + 20] ^= 1;
        Files.delete(file);
        Files.write(file, bytes);
    }

    public static Instant night(int number) {
        return FIRST_NIGHT.plus(Duration.ofDays(number));
    }

    /** Stores the documents of a backup, whose etcd revision is one more than the number of its night. */
    public Backup backUp(int night, String... tags) {
        Instant time = night(night);
        ObjectNode manifest = Json.object().put("formatVersion", 1).put("cluster", CLUSTER);
        manifest.put("startedAt", time.toString()).put("asOf", time.toString()).putArray("kinds");
        manifest.putObject("etcd")
                .put("takenAt", time.toString())
                .put("clusterId", "1")
                .put("revision", night + 1)
                .put("compactRevision", -1)
                .put("size", 0)
                .put("sha256", "")
                .put("hashKv", 0);
        List<String> all = Stream.concat(Stream.of(Backup.TAG, Backup.COMPLETE), Stream.of(tags))
                .toList();
        try (SnapshotWriter snapshot = repository.write()) {
            snapshot.root().file(BackupLayout.MANIFEST, BackupLayout.file(time), Json.bytes(manifest));
            snapshot.root().file(BackupLayout.KINDS, BackupLayout.file(time), Json.bytes(manifest));
            WrittenSnapshot written = snapshot.finish(tree ->
                    new Snapshot(time, tree, Optional.empty(), List.of(Backup.ETCD_PATH), CLUSTER, "", all, ""));
            return new Backup(written.id(), written.snapshot());
        }
    }

    /** Stores a backup and a run of volume backups, which takes a minute for each PVC. A name that begins with {@code !} fails, and one with {@code -} is almost empty. */
    public Backup backUpWith(int night, String... pvcs) {
        Backup backup = backUp(night);
        var store = new VolumeStore(repository);
        Origin origin = Origin.of(backup, TOOL);
        var stored = new ArrayList<VolumeRun.Stored>();
        var gaps = new ArrayList<VolumeRun.Missing>();
        Instant started = backup.time().plusSeconds(60);
        Instant time = started;
        for (String marked : pvcs) {
            String pvc = marked.replaceFirst("^-", "");
            if (pvc.startsWith("!")) {
                gaps.add(new VolumeRun.Missing(
                        new VolumeName("shop", pvc.substring(1)), new Remark("failed", "It failed.", "Falhou.")));
                continue;
            }
            var content = new byte[marked.startsWith("-") ? 1 : 1000];
            new Random(Objects.hash(night, pvc)).nextBytes(content);
            NodeAttributes attributes = NodeAttributes.of(0755, time);
            try (VolumeWriter writer =
                    store.write(origin, store.catalog(Optional.of(CLUSTER)).previous(new VolumeName("shop", pvc)))) {
                try (DirectoryWriter data = writer.root().directory(VolumeContent.DATA, attributes)) {
                    data.file("file", attributes, content);
                }
                var summary = new VolumeSummary(
                        new VolumeName("shop", pvc),
                        VolumeMethod.FILES,
                        Consistency.LIVE,
                        false,
                        time,
                        time.plusSeconds(60),
                        1,
                        content.length);
                stored.add(writer.finish(VolumeRecord.withoutClaim(summary, "node1", List.of(), List.of())));
            }
            time = time.plusSeconds(60);
        }
        var _ = store.runs()
                .add(new VolumeRun(origin, started, time, false, stored, gaps, List.of(), Optional.empty()));
        return backup;
    }

    /** Records a change in each night up to one, so that all moments from the first night until an hour after that one can be restored. */
    public void recordUpTo(int lastNight) {
        ChangeWriter writer = ChangeWriter.open(repository, CLUSTER, directory.resolve("spool"), 1 << 20);
        writer.begin("1", 1, night(0));
        record(writer, 1, lastNight);
    }

    /** Lets a recorder that has stopped after one night catch up to another. */
    public void catchUp(int stoppedAfter, int lastNight) {
        record(
                ChangeWriter.open(repository, CLUSTER, directory.resolve("spool"), 1 << 20),
                stoppedAfter + 1,
                lastNight);
    }

    /** Moves the recorded changes into a snapshot. The second fold deletes their recent files. */
    public void fold() {
        ChangeWriter writer = ChangeWriter.open(repository, CLUSTER, directory.resolve("spool"), 1 << 20);
        for (int i = 0; i < 2; i++) {
            var _ = writer.fold(cluster.clock().instant(), TOOL);
        }
    }

    private static void record(ChangeWriter writer, int firstNight, int lastNight) {
        for (int night = firstNight; night <= lastNight; night++) {
            byte[] key = ("/registry/configmaps/shop/" + night).getBytes(StandardCharsets.UTF_8);
            writer.append(List.of(Change.deletion(night + 1, 0, key, night(night))));
            writer.confirm(night(night).plusSeconds(3600));
            writer.flush();
        }
    }

    /** Some volume backups as {@code NAME@NIGHT}. */
    public static List<String> names(Collection<VolumeBackup> volumes) {
        return volumes.stream()
                .map(volume -> volume.name().name() + "@"
                        + Math.floorDiv(
                                Duration.between(FIRST_NIGHT, volume.time()).toHours() + 1, 24))
                .toList();
    }

    /** All volume backups as {@code NAME@NIGHT}, oldest first. */
    public List<String> volumes() {
        return names(catalog().volumes(Optional.empty()).all());
    }

    /** The volume backup {@code NAME@NIGHT}. */
    public VolumeBackup volume(String name) {
        return catalog().volumes(Optional.empty()).all().get(volumes().indexOf(name));
    }

    /** Deletes a volume backup behind Jangada's back. */
    public void lose(String name) {
        var _ = repository.nested().orElseThrow().forget(List.of(volume(name).id()));
    }

    /** What any backup or moment misses. */
    public MissingVolumes missing() {
        RepositoryCatalog catalog = catalog();
        return catalog.missing(catalog.points(Optional.empty()));
    }

    /** Gives the volume data a key of its own, and returns the warnings. */
    public List<Problem> migrate() {
        return new MigrateRepository(cluster, repository).run(KeyMigration.Listener.NONE);
    }

    @Override
    public void close() {
        repository.close();
    }
}
