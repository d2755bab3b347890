package dev.jangada.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.etcd.storage.mvcc.RecordEncoder;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * One object at a moment of yesterday, against the same object from the backup before it. Whole processes, page cache warm. The moment is
 * the worst of its day: 23 hours after the backup. The change log has the heartbeats of an idle cluster of six nodes, and as many changes
 * of ConfigMaps as the size says.
 */
final class MomentBench {

    private static final int ROUNDS = 5;
    private static final int OBJECTS = 15_000;
    private static final int KEYS_AT_A_TIME = 100;
    private static final int HEARTBEATS_A_DAY = 24 * 6_400;
    private static final int LEASE_COUNT = 9;
    private static final int RANDOM_BYTES = 500;
    private static final Duration RECORDED_PERIOD = Duration.ofDays(1);

    private MomentBench() {}

    static void run(List<Integer> changesADay, Path jangada, Path scratch) throws IOException {
        System.out.println("| changes of objects a day | from the backup | at a moment | ratio |");
        System.out.println("|---|---|---|---|");
        Path folder = scratch.resolve("moment");
        for (int changes : changesADay) {
            try {
                measure(changes, jangada, Files.createDirectories(folder));
            } finally {
                Fillings.delete(folder);
            }
        }
    }

    private static void measure(int changes, Path jangada, Path folder) throws IOException {
        var commands =
                new RepositoryCommands(jangada, folder.resolve("repository"), BackupPlace.password(folder), folder);
        var _ = commands.run("repository", "init");
        backUp(commands);
        Instant start = Instant.now().minus(RECORDED_PERIOD.multipliedBy(2));
        record(commands, start, changes);
        String moment = "backup:@" + start.plus(RECORDED_PERIOD.minusHours(1));
        var fromBackup = new ArrayList<Double>();
        var atMoment = new ArrayList<Double>();
        for (int round = 0; round < ROUNDS; round++) {
            Run before = commands.get(namespace(0), name(0));
            Run after = commands.run("get", "configmap", name(0), "-n", namespace(0), "-o", "json", "--from", moment);
            if (after.output().equals(before.output())) {
                throw new IllegalStateException("the moment does not show the change");
            }
            fromBackup.add(before.seconds());
            atMoment.add(after.seconds());
        }
        System.out.println(String.join(
                " | ",
                "| " + changes,
                Median.seconds(Median.of(fromBackup)),
                Median.seconds(Median.of(atMoment)),
                Median.ratio(Median.of(atMoment), Median.of(fromBackup)) + " |"));
    }

    private static void backUp(RepositoryCommands commands) {
        var random = new Random(1);
        try (EtcdCluster etcd = EtcdCluster.start(_ -> {})) {
            var batch = new HashMap<String, byte[]>();
            for (int number = 0; number < OBJECTS; number++) {
                batch.put(key(number), configMap(number, random));
                if (batch.size() == KEYS_AT_A_TIME) {
                    var _ = etcd.gateway().put(batch);
                    batch.clear();
                }
            }
            var _ = commands.create(etcd.endpoints(), Optional.empty());
        }
    }

    /** Writes a day of changes after the backup, and folds them as the recorder does. */
    private static void record(RepositoryCommands commands, Instant start, int changes) throws IOException {
        char[] passphrase = Files.readString(commands.password()).strip().toCharArray();
        try (Repository repository =
                Repository.open(new LocalBackend(commands.repository()), passphrase, RepositoryOptions.defaults())) {
            var backups = new Backups(repository);
            Backup backup = backups.find(Backups.LATEST, Optional.empty());
            EtcdSnapshotInfo snapshot = backups.manifest(backup).etcd().orElseThrow();
            ChangeWriter writer = ChangeWriter.open(
                    repository,
                    RepositoryCommands.CLUSTER,
                    commands.scratch().resolve("spool"),
                    ChangeWriter.DEFAULT_SPOOL_BYTES);
            var _ = writer.begin(snapshot.clusterId(), snapshot.revision(), start);
            writer.base(backup, snapshot.revision());
            var random = new Random(2);
            int all = changes + HEARTBEATS_A_DAY;
            int changed = 0;
            for (int i = 0; i < all; i++) {
                long revision = snapshot.revision() + i + 1;
                Instant time = start.plus(RECORDED_PERIOD.multipliedBy(i).dividedBy(all));
                if (changed <= (long) i * changes / all) {
                    int number = changed++ % OBJECTS;
                    writer.append(put(key(number), configMap(number, random), revision, time));
                } else {
                    String lease = "node-" + i % LEASE_COUNT;
                    ObjectNode value = object("coordination.k8s.io/v1", "Lease", "kube-node-lease", lease);
                    value.putObject("spec").put("renewTime", time.toString());
                    writer.append(put("/registry/leases/kube-node-lease/" + lease, Json.bytes(value), revision, time));
                }
            }
            writer.flush();
            // The second fold deletes the recent files.
            var _ = writer.fold(start.plus(RECORDED_PERIOD), "jangada bench");
            var _ = writer.fold(start.plus(RECORDED_PERIOD.plusHours(1)), "jangada bench");
        }
    }

    private static List<Change> put(String key, byte[] value, long revision, Instant time) {
        return List.of(Change.put(
                revision, 0, RecordEncoder.put(key.getBytes(StandardCharsets.UTF_8), 2, revision, 2, value, 0), time));
    }

    private static byte[] configMap(int number, Random random) {
        var bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        ObjectNode map = object("v1", "ConfigMap", namespace(number), name(number));
        map.putObject("data").put("value", HexFormat.of().formatHex(bytes));
        return Json.bytes(map);
    }

    private static ObjectNode object(String apiVersion, String kind, String namespace, String name) {
        ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("namespace", namespace).put("name", name);
        return object;
    }

    private static String key(int number) {
        return "/registry/configmaps/" + namespace(number) + "/" + name(number);
    }

    private static String namespace(int number) {
        return "shop-" + number / KEYS_AT_A_TIME;
    }

    private static String name(int number) {
        return "settings-" + number;
    }
}
