package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.PackagedProgram;
import dev.jangada.cli.Suggestions;
import dev.jangada.cli.repository.ResticCli;
import dev.jangada.cli.serve.RunningPages;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.JavaCommand;
import dev.jangada.lab.S3Gateway;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.crypto.KeyFile;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.BlobType;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.read.SnapshotTree;
import dev.jangada.repository.write.DirectoryWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A cluster with its etcd, a repository, and the settings that name both: all that a person needs who backs up.
 *
 * @param folder where settings, passphrase, cache, state and working files are
 * @param url of the repository
 * @param bucketOf the server of the bucket, if it is in one
 */
public record BackupFixture(Path folder, String url, Optional<S3Gateway> bucketOf) {

    public static final String PASSPHRASE = "a senha do cais";

    /** On a directory. */
    public static BackupFixture onDirectory(Path folder, ControlPlane cluster) throws IOException {
        var fixture = new BackupFixture(folder, folder.resolve("repository").toString(), Optional.empty());
        fixture.write("", cluster);
        return fixture;
    }

    /** On a directory, for a cluster whose etcd is not reached. */
    public static BackupFixture onDirectory(Path folder, Path kubeconfig) throws IOException {
        var fixture = new BackupFixture(folder, folder.resolve("repository").toString(), Optional.empty());
        fixture.write("", kubeconfig, "");
        return fixture;
    }

    /** In a bucket. */
    static BackupFixture inBucket(Path folder, ControlPlane cluster, S3Gateway server, String url) throws IOException {
        var fixture = new BackupFixture(folder, url, Optional.of(server));
        fixture.write(server.endpoint().startsWith("https") ? "  caFile: \"" + server.caFile() + "\"\n" : "", cluster);
        return fixture;
    }

    private void write(String more, ControlPlane cluster) throws IOException {
        write(more, cluster.kubeconfig(), """
                  etcd:
                    endpoints: ["%s"]
                """.formatted(cluster.etcd().endpoint()));
    }

    private void write(String more, Path kubeconfig, String etcd) throws IOException {
        Path passphrase = Files.writeString(Files.createDirectories(folder).resolve("passphrase"), PASSPHRASE + "\n");
        Files.setPosixFilePermissions(passphrase, PosixFilePermissions.fromString("rw-------"));
        Files.createDirectories(folder.resolve("tmp"));
        Files.writeString(settings(), """
                    cluster:
                      name: cais
                      kubeconfig: "%s"
                    %srepository:
                      url: "%s"
                      passwordFile: passphrase
                    """.formatted(kubeconfig, etcd, url) + more);
    }

    private Path settings() {
        return folder.resolve("jangada.yaml");
    }

    /** The variables with which its commands run. */
    public Map<String, String> environment() {
        return Map.of(
                "HOME",
                folder.toString(),
                "XDG_CACHE_HOME",
                folder.resolve("cache").toString(),
                "XDG_STATE_HOME",
                folder.resolve("state").toString());
    }

    private String[] words(String... words) {
        var all = new ArrayList<>(List.of(words));
        int end = all.contains("--") ? all.indexOf("--") : all.size();
        all.addAll(end, all.contains("--lang") ? List.of() : List.of("--lang", "en"));
        all.addAll(end, List.of("--config", settings().toString()));
        return all.toArray(String[]::new);
    }

    /** Runs {@code jangada} in this process. */
    public CliResult run(String... words) {
        return CliResult.withEnvironment(environment(), false, words(words));
    }

    /** Runs {@code jangada} in this process, with its output on a terminal. */
    public CliResult runOnTerminal(String... words) {
        return CliResult.withEnvironment(environment(), true, words(words));
    }

    /** Runs {@code jangada} in this process, for a person at a terminal who types some lines. */
    CliResult type(String lines, String... words) {
        return CliResult.typing(environment(), lines, words(words));
    }

    /** Runs {@code jangada} in this process, and returns its output. It must succeed. */
    public String must(String... words) {
        CliResult ran = run(words);
        assertThat(ran.code())
                .as("%s\n%s\n%s", String.join(" ", words), ran.out(), ran.err())
                .isZero();
        return ran.out();
    }

    /** The commands that {@code status} suggests to this user. */
    public Suggestions suggestions() {
        return new Suggestions(environment(), List.of(words()));
    }

    /** Adds a line to the section {@code cluster} of the settings. */
    void addToCluster(String line) throws IOException {
        Files.writeString(
                settings(), Files.readString(settings()).replaceFirst("(?m)^cluster:\\n", "$0  " + line + "\n"));
    }

    /** Creates the repository. */
    public void init() {
        must("repository", "init");
    }

    /** A backup, which must be complete; what {@code -o json} says of it. */
    JsonNode create() {
        return json(must("backup", "create", "-o", "json"));
    }

    /**
     * Makes a backup on a directory older than it is: another snapshot of the same tree takes its place. Its new id.
     *
     * @param by how much
     */
    String makeOlder(String id, Duration by) throws IOException {
        char[] passphrase = PASSPHRASE.toCharArray();
        try (var backend = new LocalBackend(Path.of(url));
                Repository repository = Repository.open(backend, passphrase, RepositoryOptions.defaults())) {
            Id now = Id.parse(id);
            Snapshot snapshot = repository.snapshots().load(now);
            Id then = files(backend)
                    .save(
                            FileKind.SNAPSHOT,
                            new Snapshot(
                                            snapshot.time().minus(by),
                                            snapshot.tree(),
                                            snapshot.parent(),
                                            snapshot.paths(),
                                            snapshot.host(),
                                            snapshot.user(),
                                            snapshot.tags(),
                                            snapshot.program(),
                                            Optional.of(now))
                                    .bytes());
            repository.forget(List.of(now));
            return then.toString();
        }
    }

    private static EncryptedFiles files(LocalBackend backend) throws IOException {
        var keys = new ArrayList<String>();
        backend.list(FileKind.KEY, (name, size) -> keys.add(name));
        EncryptionKey key = KeyFile.parse(backend.load(Handle.of(FileKind.KEY, keys.getFirst())))
                .decryptKey(PASSPHRASE.toCharArray())
                .orElseThrow();
        return new EncryptedFiles(backend, key);
    }

    /**
     * A stand-in for {@code restic rewrite --forget}, which the lab's restic 0.14 lacks. It gives the newest backup the tree of the oldest, and
     * stores that as restic 0.18 does: with the ID that the snapshot has now as its original, and without touching the record.
     */
    static void rewriteNewest(Path directory) throws IOException {
        try (var backend = new LocalBackend(directory);
                Repository repository =
                        Repository.open(backend, PASSPHRASE.toCharArray(), RepositoryOptions.defaults())) {
            List<Backup> backups = new Backups(repository).list(Optional.empty());
            Snapshot old = backups.getLast().snapshot();
            var rewritten = new Snapshot(
                    old.time(),
                    backups.getFirst().tree(),
                    old.parent(),
                    old.paths(),
                    old.host(),
                    old.user(),
                    old.tags(),
                    old.program(),
                    Optional.of(backups.getLast().id()));
            var _ = files(backend).save(FileKind.SNAPSHOT, rewritten.bytes());
            backend.remove(Handle.of(FileKind.SNAPSHOT, backups.getLast().id().toString()));
        }
    }

    /** A stand-in for {@code restic rewrite --forget --exclude} of the newest backup, which adds no tag. */
    void excludeFromNewest(String... paths) {
        try (Repository repository = open()) {
            Backup backup = new Backups(repository).list(Optional.empty()).getLast();
            Snapshot old = backup.snapshot();
            try (var writer = repository.write()) {
                copyWithout(List.of(paths), repository.tree(old.tree()), old.tree(), "", writer.root());
                var _ = writer.finish(tree -> new Snapshot(
                        old.time(),
                        tree,
                        old.parent(),
                        old.paths(),
                        old.host(),
                        old.user(),
                        old.tags(),
                        old.program(),
                        Optional.of(backup.id())));
            }
            Files.delete(Path.of(url, "snapshots", backup.id().toString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void copyWithout(List<String> excluded, SnapshotTree from, Id tree, String path, DirectoryWriter to)
            throws IOException {
        for (Node node : from.tree(tree).nodes()) {
            String below = path + "/" + node.name();
            if (node.subtree().isPresent()) {
                try (DirectoryWriter directory = to.directory(node.name(), BackupLayout.directory())) {
                    copyWithout(excluded, from, node.subtree().get(), below, directory);
                }
            } else if (!excluded.contains(below)) {
                try (InputStream content = from.read(node)) {
                    to.file(node.name(), BackupLayout.file(Instant.EPOCH), content.readAllBytes());
                }
            }
        }
    }

    /** Opens a repository on a directory. */
    public Repository open() {
        return Repository.open(new LocalBackend(Path.of(url)), PASSPHRASE.toCharArray(), RepositoryOptions.defaults());
    }

    /** Changes a byte of a data blob in the directory of a repository. */
    public static void damage(Repository repository, Id blob, Path directory) throws IOException {
        var place = repository.reloadIndex().find(Blob.data(blob)).getFirst();
        String id = place.pack().toString();
        Path pack = directory.resolve("data").resolve(id.substring(0, 2)).resolve(id);
        byte[] bytes = Files.readAllBytes(pack);
        bytes[(int) place.packed().offset()] ^= 1;
        Files.delete(pack);
        Files.write(pack, bytes);
    }

    /** Changes a byte of the manifest of a backup on a directory. */
    void damageManifest(String id) throws IOException {
        damageFile(id, BackupLayout.MANIFEST);
    }

    /** Changes a byte of a file in a snapshot on a directory. */
    void damageFile(String id, String name) throws IOException {
        try (Repository repository = open()) {
            var file = repository
                    .tree(repository.snapshots().load(Id.parse(id)).tree())
                    .find(name)
                    .orElseThrow();
            damage(repository, file.content().getFirst(), Path.of(url));
        }
    }

    /** How many bytes of files, as they are without compression, the index of a repository in a directory names. */
    long indexedBytes() {
        try (Repository repository = open()) {
            MasterIndex index = repository.reloadIndex();
            var bytes = new AtomicLong();
            index.forEachPack((pack, blobs) -> blobs.stream()
                    .filter(packed -> packed.blob().type() == BlobType.DATA)
                    .forEach(packed -> bytes.addAndGet(
                            index.uncompressedLength(packed.blob()).orElseThrow())));
            return bytes.get();
        }
    }

    public static JsonNode json(String text) {
        try {
            return Json.mapper().readTree(text);
        } catch (IOException e) {
            throw new AssertionError(text, e);
        }
    }

    /** Starts {@code jangada} in a process of its own. */
    public ChildJvm start(String... words) {
        return start(PackagedProgram.command(), words);
    }

    ChildJvm start(JavaCommand program, String... words) {
        JavaCommand java = program.withOptions("-Djava.io.tmpdir=" + folder.resolve("tmp"));
        for (Map.Entry<String, String> each : environment().entrySet()) {
            java = java.withEnvironment(each.getKey(), each.getValue());
        }
        return java.start(words(words));
    }

    /** Starts the web UI in this process. */
    public RunningPages serve(String... options) {
        return new RunningPages(environment(), words(options));
    }

    /** The real restic on the repository. */
    ResticCli restic() {
        return bucketOf.map(server -> new ResticCli(
                        url,
                        PASSPHRASE,
                        Map.of("AWS_ACCESS_KEY_ID", server.accessKey(), "AWS_SECRET_ACCESS_KEY", server.secretKey()),
                        server.endpoint().startsWith("https")
                                ? List.of("--cacert", server.caFile().toString())
                                : List.of()))
                .orElseGet(() -> ResticCli.on(url, PASSPHRASE));
    }
}
