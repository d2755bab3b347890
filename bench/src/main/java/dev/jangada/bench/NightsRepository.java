package dev.jangada.bench;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.NumberTag;
import dev.jangada.lab.ControlPlane;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.crypto.KeyFile;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.lock.LockTiming;
import dev.jangada.repository.write.DirectoryWriter;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeContent;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.store.VolumeWriter;
import dev.jangada.volumes.store.VolumeWriters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A repository after many nights, each with a verified backup and a backup of every volume. Nothing changes, so the nights share their data, and
 * only one is written in full: the others repeat its snapshot documents. It is made once, and later runs find it among the {@link Fillings}.
 *
 * @param folder where it is kept
 */
record NightsRepository(Path folder) {

    private static final String TOOL = "jangada bench";

    /** Takes the one of this size, or makes it. */
    static NightsRepository of(int nights, int volumes, Path jangada) throws IOException {
        var kept = new NightsRepository(Fillings.folder().resolve("nights-" + nights + "-" + volumes));
        Path done = kept.folder.resolve("done");
        if (!Files.exists(done)) {
            Fillings.delete(kept.folder);
            Path password = BackupPlace.password(Files.createDirectories(kept.folder));
            RepositoryCommands commands = kept.commands(jangada, kept.folder.resolve("scratch"));
            var _ = commands.run("repository", "init");
            try (ControlPlane cluster = ControlPlane.start(options -> options.withoutControllerManager())) {
                var _ = commands.create(cluster.etcd().endpoint(), Optional.of(cluster.kubeconfig()));
            }
            kept.fill(nights, volumes, Files.readString(password).strip().toCharArray());
            Fillings.delete(commands.scratch());
            Files.createFile(done);
        }
        return kept;
    }

    /** Commands about a copy of it, which they may change. */
    RepositoryCommands copyFor(Path jangada, Path scratch) throws IOException {
        Path copy = Files.createDirectories(scratch).resolve("repository");
        var _ = Run.of(List.of("cp", "-a", repository().toString(), copy.toString()), Map.of());
        return new RepositoryCommands(jangada, copy, folder.resolve("password"), scratch);
    }

    private RepositoryCommands commands(Path jangada, Path scratch) {
        return new RepositoryCommands(jangada, repository(), folder.resolve("password"), scratch);
    }

    private Path repository() {
        return folder.resolve("repository");
    }

    private void fill(int nights, int volumes, char[] passphrase) throws IOException {
        RepositoryOptions options = RepositoryOptions.defaults()
                .withLocks(new LockTiming(Duration.ofMinutes(5), Duration.ofMinutes(30), Duration.ZERO));
        try (Repository repository = Repository.open(new LocalBackend(repository()), passphrase, options)) {
            Backup newest = new Backups(repository).list(Optional.empty()).getFirst();
            var store = new VolumeStore(repository);
            List<VolumeRun.Stored> stored;
            try (VolumeWriters writers = store.writers(_ -> Optional.empty())) {
                stored = IntStream.range(0, volumes)
                        .mapToObj(number -> writeVolume(writers, newest, number))
                        .toList();
            }
            Map<Id, Snapshot> documents =
                    repository.nested().orElseThrow().snapshots().all();
            EncryptedFiles outer = files(repository(), passphrase);
            EncryptedFiles inner = files(repository().resolve("volumes"), passphrase);
            var _ = repository.nested().orElseThrow().forget(documents.keySet());
            var _ = repository.forget(List.of(newest.id()));
            for (int night = 1; night <= nights; night++) {
                Duration age = Duration.ofDays(nights - night);
                UnaryOperator<String> numbered = numbered(night);
                Snapshot earlier = moved(newest.snapshot(), age, numbered);
                var backup = new Backup(outer.save(FileKind.SNAPSHOT, earlier.bytes()), earlier);
                finishNight(
                        repository,
                        backup,
                        stored.parallelStream()
                                .map(volume -> {
                                    VolumeSummary summary =
                                            summary(volume.summary().name(), backup);
                                    Snapshot document = moved(
                                            Objects.requireNonNull(documents.get(volume.snapshot())),
                                            age,
                                            tag -> numbered.apply(tag)
                                                    .replace(
                                                            newest.id().toString(),
                                                            backup.id().toString())
                                                    .replace(
                                                            volume.summary()
                                                                    .finished()
                                                                    .toString(),
                                                            summary.finished().toString()));
                                    return new VolumeRun.Stored(
                                            inner.save(FileKind.SNAPSHOT, document.bytes()),
                                            summary,
                                            0,
                                            List.of(),
                                            List.of());
                                })
                                .toList());
            }
            // As after the weekly prune, each repository has few index files.
            var _ = repository.repairIndex(false);
            var _ = repository.nested().orElseThrow().repairIndex(false);
        }
    }

    private static EncryptedFiles files(Path repository, char[] passphrase) throws IOException {
        try (Stream<Path> keys = Files.list(repository.resolve("keys"))) {
            return new EncryptedFiles(
                    new LocalBackend(repository),
                    KeyFile.parse(Files.readAllBytes(keys.findFirst().orElseThrow()))
                            .decryptKey(passphrase)
                            .orElseThrow());
        }
    }

    private static UnaryOperator<String> numbered(int night) {
        return tag -> tag.equals(NumberTag.SEQUENCE.of(1)) ? NumberTag.SEQUENCE.of(night) : tag;
    }

    private static Snapshot moved(Snapshot snapshot, Duration back, UnaryOperator<String> tags) {
        return new Snapshot(
                snapshot.time().minus(back),
                snapshot.tree(),
                Optional.empty(),
                snapshot.paths(),
                snapshot.host(),
                snapshot.user(),
                snapshot.tags().stream().map(tags).toList(),
                snapshot.program());
    }

    private static VolumeSummary summary(VolumeName name, Backup backup) {
        return new VolumeSummary(
                name,
                VolumeMethod.FILES,
                Consistency.UNCHANGED,
                false,
                backup.time().plusSeconds(1),
                backup.time().plusSeconds(2),
                1,
                1000);
    }

    private static VolumeRun.Stored writeVolume(VolumeWriters writers, Backup backup, int number) {
        var content = new byte[1000];
        new Random(number).nextBytes(content);
        NodeAttributes attributes = NodeAttributes.of(0755, backup.time());
        try (VolumeWriter writer = writers.write(Origin.of(backup, TOOL), Optional.empty())) {
            try (DirectoryWriter data = writer.root().directory(VolumeContent.DATA, attributes)) {
                data.file("file", attributes, content);
            }
            return writer.finish(VolumeRecord.withoutClaim(
                    summary(new VolumeName("shop", "data-" + number), backup), "node1", List.of(), List.of()));
        }
    }

    private static void finishNight(Repository repository, Backup backup, List<VolumeRun.Stored> volumes) {
        Instant time = backup.time();
        var _ = new VolumeStore(repository)
                .runs()
                .add(new VolumeRun(
                        Origin.of(backup, TOOL),
                        time.plusSeconds(1),
                        time.plusSeconds(2),
                        false,
                        volumes,
                        List.of(),
                        List.of(),
                        Optional.empty()));
        var _ = new EvidenceStore(repository)
                .add(Evidence.of(
                        Evidence.Kind.VERIFY,
                        backup,
                        time.plusSeconds(3),
                        Duration.ofSeconds(1),
                        Evidence.Verdict.OK,
                        TOOL,
                        Map.of(),
                        List.of()));
    }
}
