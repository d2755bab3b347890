package dev.jangada.backup.changes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.etcd.storage.mvcc.RecordEncoder;
import dev.jangada.kube.model.Json;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.repository.write.WrittenSnapshot;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;

/** A repository with a recorder for an invented history, in which revision n is written n minutes after the start. */
final class Recording {

    static final String CLUSTER = "production";
    static final String ETCD = "cdf818194e3a8c32";
    static final Instant START = Instant.parse("2026-03-01T22:00:00Z");

    final Path directory;
    final Repository repository;
    final ChangeWriter writer;
    final String timeline;

    /** Called with the name and the first argument of each request to the store; it may throw. */
    volatile BiConsumer<String, Object> beforeRequest = (request, subject) -> {};

    /** The same after the store has carried out the request. */
    volatile BiConsumer<String, Object> afterRequest = (request, subject) -> {};

    private final Path root;

    /** Creates the repository, and begins a timeline at revision 0. */
    Recording(Path root) {
        this(root, initialized(root.resolve("repository")));
    }

    /** Begins a timeline at revision 0 in an empty repository. */
    Recording(Path root, Backend store) {
        this.root = root;
        this.directory = root.resolve("repository");
        this.repository =
                Repository.open(observed(store), PlainRepository.PASSPHRASE.toCharArray(), PlainRepository.options());
        this.writer = writer("spool");
        this.timeline = writer.begin(ETCD, 0, START);
    }

    private static Backend initialized(Path directory) {
        PlainRepository.init(directory).close();
        return new LocalBackend(directory);
    }

    private Backend observed(Backend store) {
        return (Backend) Proxy.newProxyInstance(
                Backend.class.getClassLoader(), new Class<?>[] {Backend.class}, (_, method, arguments) -> {
                    if (arguments != null) {
                        beforeRequest.accept(method.getName(), arguments[0]);
                    }
                    try {
                        Object result = method.invoke(store, arguments);
                        if (arguments != null) {
                            afterRequest.accept(method.getName(), arguments[0]);
                        }
                        return result;
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                });
    }

    /** Starts another recorder process. */
    ChangeWriter writer(String spool) {
        return ChangeWriter.open(repository, CLUSTER, root.resolve(spool), ChangeWriter.DEFAULT_SPOOL_BYTES);
    }

    static Instant timeOf(long revision) {
        return START.plus(Duration.ofMinutes(revision));
    }

    static Change put(long revision, int position, String key, byte[] value, long lease) {
        byte[] kv = RecordEncoder.put(key.getBytes(StandardCharsets.UTF_8), 1, revision, revision, value, lease);
        return Change.put(revision, position, kv, timeOf(revision));
    }

    /** The changes of a revision: an object, a heartbeat, an Event with a lease, or a transaction across the streams. */
    static List<Change> revision(long revision) {
        byte[] value = ("value " + revision).getBytes(StandardCharsets.UTF_8);
        String object = "/registry/configmaps/shop/c" + revision;
        return switch ((int) (revision % 4)) {
            case 1 -> List.of(put(revision, 0, object, value, 0));
            case 2 -> List.of(put(revision, 0, "/registry/leases/kube-system/scheduler", value, 0));
            case 3 ->
                List.of(put(revision, 0, "/registry/events/shop/e" + revision, value, 7)
                        .withLeaseTtl(3660));
            default ->
                List.of(
                        Change.deletion(
                                revision,
                                0,
                                "/registry/events/shop/e3".getBytes(StandardCharsets.UTF_8),
                                timeOf(revision)),
                        put(revision, 1, object, new byte[0], 0),
                        Change.deletion(
                                revision,
                                2,
                                "/registry/events/shop/e7".getBytes(StandardCharsets.UTF_8),
                                timeOf(revision)));
        };
    }

    static List<Change> history(long after, long last) {
        return LongStream.rangeClosed(after + 1, last)
                .mapToObj(Recording::revision)
                .flatMap(List::stream)
                .toList();
    }

    /** Appends the history up to a revision, and flushes. */
    static void record(ChangeWriter writer, long last) {
        for (long next = writer.tail().orElseThrow().point().revision() + 1; next <= last; next++) {
            writer.append(revision(next));
        }
        writer.flush();
    }

    /** Writes a recent file that ends at each revision. */
    Recording files(long... lasts) {
        for (long last : lasts) {
            record(writer, last);
        }
        return this;
    }

    FoldResult fold() {
        return writer.fold(writer.tail().orElseThrow().point().time(), "jangada test");
    }

    ChangeLog log() {
        return ChangeLog.open(repository, CLUSTER);
    }

    List<Change> read(long after, long last) {
        return all(log().read(timeline, after, last, ChangeFilter.ALL));
    }

    static List<Change> all(Iterator<Change> changes) {
        var all = new ArrayList<Change>();
        changes.forEachRemaining(all::add);
        return all;
    }

    /** The recent file that ends at a revision. */
    Path file(long last) {
        return directory.resolve(RecentName.list(repository.recent(), CLUSTER).stream()
                .filter(name -> name.span().last() == last)
                .findFirst()
                .orElseThrow()
                .path());
    }

    static void damage(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        for (int i = 20; i < bytes.length; i += 16) {
            bytes[i] ^= 1;
        }
        Files.write(file, bytes);
    }

    Backup backup(long revision) {
        return backup(revision, timeOf(revision).plusSeconds(1), ETCD);
    }

    /** Stores the documents of a backup, which are all that the change log reads of it. */
    Backup backup(long revision, Instant time, String clusterId) {
        ObjectNode manifest = Json.object().put("formatVersion", 1).put("cluster", CLUSTER);
        manifest.put("startedAt", time.toString()).put("asOf", time.toString()).putArray("kinds");
        manifest.putObject("etcd")
                .put("takenAt", time.toString())
                .put("clusterId", clusterId)
                .put("revision", revision)
                .put("compactRevision", -1)
                .put("size", 0)
                .put("sha256", "")
                .put("hashKv", 0);
        try (SnapshotWriter snapshot = repository.write()) {
            snapshot.root().file(BackupLayout.MANIFEST, BackupLayout.file(time), Json.bytes(manifest));
            snapshot.root().file(BackupLayout.KINDS, BackupLayout.file(time), Json.bytes(manifest));
            WrittenSnapshot written = snapshot.finish(tree -> new Snapshot(
                    time,
                    tree,
                    Optional.empty(),
                    List.of(Backup.ETCD_PATH),
                    CLUSTER,
                    "",
                    List.of(Backup.TAG, Backup.COMPLETE),
                    ""));
            return new Backup(written.id(), written.snapshot());
        }
    }
}
