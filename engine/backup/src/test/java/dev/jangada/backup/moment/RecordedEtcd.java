package dev.jangada.backup.moment;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeGap;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.create.BackupRequest;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.create.EtcdSnapshotRequest;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.play.BackupRequests;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.backup.read.EtcdReadOptions;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.etcd.storage.mvcc.RecordEncoder;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** An emptied etcd with a new repository. Writes are also added to the change log, a minute apart on a clock of their own. */
final class RecordedEtcd implements AutoCloseable {

    static final String CLUSTER = "test";

    final Repository repository;
    final Backups backups;
    final ChangeWriter writer;
    final EtcdReadOptions options;
    final List<Problem> warnings = new ArrayList<>();

    /** The time of the last write. */
    Instant time = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    /** How late the following writes may be dated. */
    Duration delay = Duration.ZERO;

    private final EtcdCluster etcd;
    private final EtcdClient client;
    private final Map<String, Change> live = new HashMap<>();
    private boolean isRecording;

    RecordedEtcd(EtcdCluster etcd, Path folder, String prefix) {
        this.etcd = etcd;
        this.client = EtcdClient.open(EtcdAccess.to(List.of(Endpoint.of(etcd.endpoints(), false))));
        this.repository = PlainRepository.init(folder.resolve("repository"));
        this.backups = new Backups(repository);
        this.writer = ChangeWriter.open(repository, CLUSTER, folder.resolve("spool"), ChangeWriter.DEFAULT_SPOOL_BYTES);
        this.options = new EtcdReadOptions(EncryptionConfiguration.NONE, Optional.empty(), folder.resolve("work"));
        String allKeys = Base64.getEncoder().encodeToString(new byte[1]);
        etcd.gateway()
                .call("/v3/kv/deleterange", Json.object().put("key", allKeys).put("range_end", allKeys));
        put(prefix + "/namespaces/kube-system", object("v1", "Namespace", "", "kube-system", ""));
    }

    /** An object as JSON, with a value that tells its versions apart. */
    static byte[] object(String apiVersion, String kind, String namespace, String name, String value) {
        var object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        var metadata = object.putObject("metadata").put("name", name);
        if (!namespace.isEmpty()) {
            metadata.put("namespace", namespace);
        }
        object.putObject("data").put("value", value);
        return Json.bytes(object);
    }

    long configMap(String name, String value) {
        return put("/registry/configmaps/shop/" + name, object("v1", "ConfigMap", "shop", name, value));
    }

    long put(String key, byte[] value) {
        long revision = etcd.gateway().put(key, value);
        Change before = live.get(key);
        byte[] kv = RecordEncoder.put(
                key.getBytes(StandardCharsets.UTF_8),
                before == null ? revision : before.createRevision(),
                revision,
                before == null ? 1 : before.version() + 1,
                value,
                0);
        Change change = Change.put(revision, 0, kv, tick());
        live.put(key, change);
        return record(change);
    }

    boolean has(String key) {
        return live.containsKey(key);
    }

    long delete(String key) {
        live.remove(key);
        return record(Change.deletion(etcd.gateway().delete(key), 0, key.getBytes(StandardCharsets.UTF_8), tick()));
    }

    private Instant tick() {
        time = time.plusSeconds(isRecording ? 60 : 0);
        return time;
    }

    private long record(Change change) {
        if (isRecording) {
            writer.append(List.of(change.withMaxDelay(delay)));
        }
        return change.revision();
    }

    /** Takes a backup that the recorder does not know. */
    CreatedBackup backup(UnaryOperator<BackupRequest> choices) {
        var snapshot = new EtcdSnapshotRequest(
                new EtcdSnapshotRequest.FromEtcd(client, Optional.empty()),
                EncryptionConfiguration.NONE,
                Optional.empty(),
                Optional.empty());
        return backups.create(choices.apply(BackupRequests.of(
                CLUSTER, Optional.of(snapshot), Optional.empty(), "jangada test", options.workFolder())));
    }

    /** Takes a backup, and records from there. */
    Backup record() {
        return record(UnaryOperator.identity());
    }

    /** The same with another request. After a {@link #pause}, the changes since then are a gap. */
    Backup record(UnaryOperator<BackupRequest> choices) {
        CreatedBackup created = backup(choices);
        var snapshot = created.manifest().etcd().orElseThrow();
        if (writer.tail().isEmpty()) {
            writer.begin(snapshot.clusterId(), snapshot.revision(), time);
        } else if (!isRecording) {
            time = time.plusSeconds(3_600);
            writer.skipTo(snapshot.revision(), time, ChangeGap.COMPACTED);
        }
        writer.base(created.backup(), snapshot.revision());
        isRecording = true;
        return created.backup();
    }

    void pause() {
        isRecording = false;
    }

    /** Stores what was recorded, and opens it. */
    Moments moments() {
        return moments(Optional.empty(), UnrecordedChanges.NONE);
    }

    Moments moments(Optional<Backup> only, UnrecordedChanges unrecorded) {
        writer.flush();
        return new Moments(backups, CLUSTER, only, unrecorded, warnings::add);
    }

    MomentSource open(Moment moment) {
        return new MomentSource(backups, moment, options, warnings::add);
    }

    /** The objects after the last recorded change. */
    MomentSource newest() {
        return open(moments().at(time, time));
    }

    @Override
    public void close() {
        client.close();
        repository.close();
    }
}
