package dev.jangada.cli.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.etcd.WorkingSnapshot;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.backup.read.BackupEtcdSnapshot;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.SmallCluster;
import dev.jangada.cli.TestObjects;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.etcd.storage.OpenOptions;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.etcd.storage.mvcc.KeyRecord;
import dev.jangada.etcd.storage.wal.WalChanges;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code backup export} and {@code etcd restore} of a recorded moment, and the check of the change log in the next backup. */
@Tag("release")
@Tag("etcd")
@Standalone
class EtcdAtAMomentTest {

    private static final String NAME = "at-a-moment";
    private static final String KEY = "/registry/configmaps/default/" + NAME;

    @TempDir
    Path folder;

    @Test
    void aDeletedObjectIsInTheExportAndInTheRestoredData(@SmallCluster ControlPlane cluster) throws IOException {
        BackupFixture jangada = BackupFixture.onDirectory(folder, cluster);
        jangada.init();
        String id = BackupFixture.json(jangada.must("backup", "create", "-o", "json"))
                .path("id")
                .asText();
        long created = cluster.api()
                .post("/api/v1/namespaces/default/configmaps", TestObjects.object("ConfigMap", NAME))
                .at("/metadata/resourceVersion")
                .asLong();
        cluster.api().delete("/api/v1/namespaces/default/configmaps/" + NAME);
        String moment = "backup:@" + created;
        try (Repository repository = Repository.open(
                new LocalBackend(Path.of(jangada.url())),
                BackupFixture.PASSPHRASE.toCharArray(),
                RepositoryOptions.defaults())) {
            record(repository, cluster.etcd().dataDirectory().resolve("member/wal"));

            Path snapshot = folder.resolve("moment.db");
            jangada.must("backup", "export", moment, "--etcd", snapshot.toString());
            assertThat(revisionOfKey(snapshot)).contains(created);
            jangada.must("etcd", "verify", snapshot.toString());
            jangada.must(
                    "backup", "export", moment, "--dump", folder.resolve("dump").toString());
            assertThat(jangada.must("get", "configmaps", "--from", "dump:" + folder.resolve("dump")))
                    .contains(NAME);
            assertThat(jangada.run(
                                    "backup",
                                    "export",
                                    moment,
                                    "--tar",
                                    folder.resolve("a.tar").toString())
                            .code())
                    .isEqualTo(ExitCode.USAGE.code());

            assertThat(restore(jangada, moment, "moment").at("/plan/bumpedTo").asLong())
                    .isEqualTo(created + 1_000_000_000);
            assertThat(revisionOfKey(folder.resolve("moment"))).contains(created);
            assertThat(restore(jangada, "backup:@now", "now")
                            .at("/plan/revision")
                            .asLong())
                    .isGreaterThan(created);
            assertThat(revisionOfKey(folder.resolve("now"))).isEmpty();
            assertThat(restore(jangada, "backup:" + id, "backup")
                            .at("/plan/revision")
                            .asLong())
                    .isLessThan(created);

            String pinned = "backup:" + id + "@"
                    + restore(jangada, "backup:@now", "again")
                            .at("/plan/revision")
                            .asLong();
            CliResult refused = restoreOneOfTwo(jangada, "backup:@now");
            assertThat(refused.code()).isEqualTo(ExitCode.USAGE.code());
            assertThat(refused.err()).contains(pinned);
            assertThat(folder.resolve("one")).doesNotExist();
            assertThat(restoreOneOfTwo(jangada, pinned).code()).isZero();

            List<Path> earlierPacks = packs(jangada);
            jangada.must("backup", "create");
            assertThat(new EvidenceStore(repository).list(Optional.empty()))
                    .singleElement()
                    .matches(entry -> entry.kind() == Evidence.Kind.CHANGES && entry.good());

            // The second backup is lost, and no verification has noticed.
            long later = cluster.api()
                    .post("/api/v1/namespaces/default/configmaps", TestObjects.object("ConfigMap", NAME))
                    .at("/metadata/resourceVersion")
                    .asLong();
            cluster.api().delete("/api/v1/namespaces/default/configmaps/" + NAME);
            record(repository, cluster.etcd().dataDirectory().resolve("member/wal"));
            for (Path pack : packs(jangada)) {
                if (!earlierPacks.contains(pack)) {
                    Files.delete(pack);
                }
            }
            CliResult saved = jangada.run(
                    "backup",
                    "export",
                    "backup:@" + later,
                    "--etcd",
                    folder.resolve("saved.db").toString());
            assertThat(saved.code()).as(saved.err()).isZero();
            assertThat(saved.err()).contains("is damaged", "backup:" + id.substring(0, 8) + "@" + later);
            assertThat(revisionOfKey(folder.resolve("saved.db"))).contains(later);
        }
    }

    private static List<Path> packs(BackupFixture jangada) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(jangada.url(), "data"))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private JsonNode restore(BackupFixture jangada, String source, String directory) {
        return BackupFixture.json(jangada.must(
                "etcd",
                "restore",
                source,
                "--data-dir",
                folder.resolve(directory).toString(),
                "-o",
                "json"));
    }

    private CliResult restoreOneOfTwo(BackupFixture jangada, String source) {
        return jangada.run(
                "etcd",
                "restore",
                source,
                "--name=a",
                "--initial-cluster=a=http://127.0.0.1:2380,b=http://127.0.0.2:2380",
                "--data-dir=" + folder.resolve("one"));
    }

    private static Optional<Long> revisionOfKey(Path data) {
        try (EtcdFile file = EtcdFile.open(data, OpenOptions.defaults())) {
            return file.mvcc()
                    .get(KEY.getBytes(StandardCharsets.UTF_8), file.mvcc().currentRevision())
                    .map(KeyRecord::revision);
        }
    }

    /** Stores what etcd has done since the first backup, as a recorder would have. */
    private void record(Repository repository, Path wal) {
        var backups = new Backups(repository);
        Backup backup = backups.list(Optional.empty()).getFirst();
        EtcdSnapshotInfo base = backups.manifest(backup).etcd().orElseThrow();
        var revisions = new TreeMap<Long, List<Change>>();
        try (WorkingSnapshot snapshot =
                        BackupEtcdSnapshot.of(repository, backup).extract(folder);
                WalChanges log = WalChanges.open(snapshot.mvcc().file(), wal, 0)) {
            log.forEach(change -> revisions
                    .computeIfAbsent(change.revision(), _ -> new ArrayList<>())
                    .add(change.withTime(Instant.now())));
        }
        ChangeWriter writer = ChangeWriter.open(
                repository, backup.cluster(), folder.resolve("spool"), ChangeWriter.DEFAULT_SPOOL_BYTES);
        if (writer.tail().isEmpty()) {
            var _ = writer.begin(base.clusterId(), base.revision(), backup.time());
        }
        revisions
                .tailMap(writer.tail().orElseThrow().point().revision(), false)
                .values()
                .forEach(writer::append);
        Backup last = backups.list(Optional.empty()).getLast();
        writer.base(last, backups.manifest(last).etcd().orElseThrow().revision());
        writer.flush();
    }
}
