package dev.jangada.backup.moment;

import static dev.jangada.backup.moment.RecordedEtcd.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.BackupManifestJson;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Snapshot;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Gives the tests of a class one etcd, and each test a new recording of it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class WithRecordedEtcd {

    EtcdCluster etcd;

    @TempDir
    Path folder;

    RecordedEtcd cluster;

    @BeforeAll
    void start() {
        etcd = EtcdCluster.start(_ -> {});
    }

    @AfterAll
    void stop() {
        etcd.close();
    }

    @BeforeEach
    void open() {
        cluster = new RecordedEtcd(etcd, folder, "/registry");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    static List<KubeObject> read(ObjectSource source, String kind) {
        var objects = new ArrayList<KubeObject>();
        var _ = source.readInOrder(
                source.kinds().find(kind).getFirst(), Selection.ALL, NamespacedName.START, objects::add);
        return objects;
    }

    static List<String> values(ObjectSource source, String kind) {
        return read(source, kind).stream()
                .map(object ->
                        object.name() + "=" + object.tree().at("/data/value").asText())
                .toList();
    }

    /** The names of the moments that a refusal offers. */
    static List<Object> offered(MomentMessage message, ThrowingCallable refused) {
        Problem problem = catchThrowableOfType(Problem.class, refused);
        assertThat(problem.message()).isEqualTo(message);
        var names = new ArrayList<Object>();
        Object rest = problem.localized().arguments().getLast();
        while (rest instanceof LocalizedMessage line) {
            names.add(line.arguments().getFirst());
            rest = line.arguments().getLast();
        }
        return names;
    }

    /** Stores a backup that has only a manifest and an EncryptionConfiguration. */
    Backup copy(Backup original, BackupManifest manifest, List<String> paths, byte[] keys) {
        Instant now = Instant.now();
        try (var writer = cluster.repository.write()) {
            NodeAttributes file = BackupLayout.file(now);
            writer.root().file("encryption.yaml", file, keys);
            writer.root().file(BackupLayout.KINDS, file, BackupManifestJson.kinds(manifest));
            writer.root().file(BackupLayout.MANIFEST, file, BackupManifestJson.manifest(manifest));
            var written = writer.finish(tree -> new Snapshot(
                    now,
                    tree,
                    Optional.empty(),
                    paths,
                    RecordedEtcd.CLUSTER,
                    "test",
                    original.snapshot().tags(),
                    "jangada test"));
            return cluster.backups.find(written.id().toString(), Optional.empty());
        }
    }

    List<String> history(ResourceKind kind, String name) {
        var lines = new ArrayList<String>();
        new MomentHistory(
                        cluster.backups,
                        cluster.moments().at(cluster.time, cluster.time),
                        cluster.options,
                        kind,
                        new NamespacedName("shop", name),
                        (revision, time) -> lines.add(revision.object()
                                        .map(stored -> stored.object()
                                                .tree()
                                                .at("/data/value")
                                                .asText())
                                        .orElse("deleted")
                                + time.map(recorded -> " " + recorded).orElse("")))
                .read(cluster.warnings::add);
        return lines;
    }
}
