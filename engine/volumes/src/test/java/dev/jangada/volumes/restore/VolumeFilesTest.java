package dev.jangada.volumes.restore;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.filetree.DatabaseFile;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.restore.StoredData;
import dev.jangada.volumes.mount.NodeHost;
import dev.jangada.volumes.mount.VolumePath;
import dev.jangada.volumes.mount.VolumeSource;
import dev.jangada.volumes.mover.Mover;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.store.VolumeWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes into directories behind a real sshd. What a test mounts is in that server's own mount namespace. */
@Tag("release")
@Tag("volume-restore")
@Tag("lab")
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start() and newVolume() set the fields
final class VolumeFilesTest {
    private static final String CLUSTER = "production";

    /** With a provisioner, no mark is written outside the volume. */
    private static final KubeObject VOLUME = KubeObject.of(KubeYaml.read("""
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv, annotations: {pv.kubernetes.io/provisioned-by: test}},
             spec: {hostPath: {path: /data}}}"""));

    private final Map<String, CapturedTree> savedAhead = new HashMap<>();
    private LoopbackNode node;
    private ConnectedHost host;
    private Repository repository;
    private VolumeStore store;
    private Path folder;
    private int volumes;
    private KubeObject pvc;
    private String directory;

    @BeforeAll
    void start(@TempDir Path shared) throws IOException {
        folder = shared.toRealPath();
        node = LoopbackNode.start(folder);
        host = node.host();
        RepositoryOptions options = RepositoryOptions.defaults().withLockRegistry(folder.resolve("locks"));
        repository = Repository.init(new LocalBackend(folder.resolve("repository")), "for tests".toCharArray(), options)
                .repository();
        store = new VolumeStore(repository);
    }

    @BeforeEach
    void newVolume() throws IOException {
        String name = "data" + ++volumes;
        pvc = KubeObject.of(
                KubeYaml.read("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s, namespace: shop}}"
                        .formatted(name)));
        directory = Files.createDirectory(folder.resolve(name)).toString();
    }

    @AfterAll
    void stop() {
        repository.close();
        node.close();
    }

    @Test
    void aRestoreItsUndoCopyAndItsUndoKeepExcludedPaths() {
        sh("mkdir cache; echo old | tee table cache/page");
        StoredData backup = backUp(directory, "cache");
        sh("mkdir logs; echo new | tee table extra cache/page logs/today");
        // The newest backup lacks the logs too, so the volume has their only copy.
        var _ = backUp(directory, "cache", "logs");

        StoredData undo = open(directory).save(backup, List.of(), (_, _) -> {});
        open(directory).write(backup, List.of(), (_, _) -> {});

        assertThat(undo.bytes()).isEqualTo("new\n".length() * 2L);
        assertThat(contents()).containsExactly("cache/page:new", "logs/today:new", "table:old");
        sh("echo later | tee cache/page logs/today");
        open(directory).write(undo, List.of(), (_, _) -> {});
        assertThat(contents()).containsExactly("cache/page:later", "extra:new", "logs/today:later", "table:new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUndoCopyReadsOnlyWhatHasChangedSinceItWasSavedAhead(boolean isPruned) {
        sh("echo old >table");
        StoredData backup = backUp(directory);
        sh("echo early >table; echo gone >journal; seq -s ' ' " + volumes + " 2000 >upload");
        List<String> upload = contents().subList(2, 3);
        open(directory).saveAhead(backup, (_, _) -> {});
        assertThat(store.catalog(Optional.of(CLUSTER)).all())
                .filteredOn(each -> each.name().equals(VolumeName.of(pvc)))
                .hasSize(1);
        if (isPruned) {
            assertThat(repository.nested().orElseThrow().prune(new PruneOptions(0, 0), _ -> true))
                    .isPresent();
        }
        sh("echo late >table; rm journal");

        var read = new AtomicLong();
        StoredData undo = open(directory).save(backup, List.of(), (bytes, _) -> read.set(bytes));

        assertThat(read).hasValue(isPruned ? undo.bytes() : "late\n".length());
        open(directory).write(backup, List.of(), (_, _) -> {});
        open(directory).write(undo, List.of(), (_, _) -> {});
        assertThat(contents()).containsExactly("table:late", upload.getFirst());
    }

    @Test
    void aBackupFromBeforeAnExclusionDeletesNothingThatIsExcludedNow() {
        sh("mkdir media; echo old | tee table media/one");
        StoredData backup = backUp(directory);
        sh("mkdir -p new/big; echo new | tee table extra media/one media/two new/big/only.bin");
        ObjectNode annotated = pvc.tree();
        annotated.withObject("/metadata/annotations").put("jangada.dev/exclude-paths", "media,**/*.bin");
        pvc = KubeObject.of(annotated);

        StoredData undo = open(directory).save(backup, List.of(), (_, _) -> {});
        open(directory).write(backup, List.of(), (_, _) -> {});
        assertThat(contents()).containsExactly("media/one:old", "media/two:new", "new/big/only.bin:new", "table:old");

        open(directory).write(undo, List.of(), (_, _) -> {});
        assertThat(contents())
                .containsExactly("extra:new", "media/one:new", "media/two:new", "new/big/only.bin:new", "table:new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewerJournalNeverStaysBesideAnOlderDatabaseAndReturnsWithTheUndo(boolean isExcludedLater) {
        String[] patterns = {"**/*-wal", "**/*.log", "cache"};
        sh("mkdir cache level; echo SQLite format 3 old >notes.db; echo old | tee level/CURRENT text");
        StoredData backup = isExcludedLater ? backUp(directory) : backUp(directory, patterns);
        sh(
                "echo SQLite format 3 new >notes.db; echo new | tee notes.db-wal text-wal level/000007.log app.log cache/page");
        var _ = backUp(directory, patterns);
        List<String> before = contents();

        StoredData undo = open(directory).save(backup, List.of(), (_, _) -> {});
        open(directory).write(backup, List.of(), (_, _) -> {});

        assertThat(contents())
                .containsExactly(
                        "app.log:new",
                        "cache/page:new",
                        "level/CURRENT:old",
                        "notes.db:SQLite format 3 old",
                        "text-wal:new",
                        "text:old");
        sh("echo later >level/000009.log");
        open(directory).write(undo, List.of(), (_, _) -> {});
        assertThat(contents()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        notes.db notes.db-wal notes.db-shm                          | **/*-wal,**/*-shm   | SQLITE notes.db-wal
        notes.db notes.db-shm                                       | **/*-wal,**/*-shm   |
        notes.db notes.db-wal                                       | notes.db*           |
        pg/PG_VERSION pg/pg_wal/000000010000000000000001            | **/pg_wal           | POSTGRESQL pg/pg_wal
        pg/PG_VERSION pg/base/5/1259                                | pg/base/5           | POSTGRESQL pg/base/5
        pg/PG_VERSION pg/log/a.log pg/base/pgsql_tmp/x base/x       | **/log,base,**/*tmp |
        pg/PG_VERSION pg/base/5/1259 upload                         | pg                  |
        ibdata1 ib_logfile0                                         | ib_log*             | MYSQL ib_logfile0
        ibdata1 shop/orders.ibd                                     | shop                | MYSQL shop
        ibdata1 ibtmp1 error.log binlog.000001                      | ibtmp1,*.log,bin*   |
        WiredTiger journal/WiredTigerLog.01                         | journal             | MONGODB journal
        WiredTiger diagnostic.data/metrics                          | diagnostic.data     |
        dump.rdb appendonlydir/appendonly.aof.manifest              | appendonlydir       | REDIS appendonlydir
        node.lock indices/u/0/translog/translog.ckp                 | **/translog         | ELASTICSEARCH indices/u/0/translog
        format_schemas/a store/1/all_1/data.bin                     | **/*.bin            | CLICKHOUSE store/1/all_1/data.bin
        data/master.mdf data/mastlog.ldf                            | **/*.ldf            | SQL_SERVER data/mastlog.ldf
        db/CURRENT db/000003.log app.log                            | **/*.log            | ROCKSDB db/000003.log
        member/snap/db member/wal/0-0.wal                           | **/wal              | ETCD member/wal
        queries.active wal/00000001                                 | wal                 | PROMETHEUS wal
        n/cluster_nodes.config n/msg_stores/a                       | **/msg_stores       | RABBITMQ n/msg_stores
        """)
    void aBackupNoticesAnExclusionThatTakesAPartOfADatabase(String files, String patterns, @Nullable String part) {
        sh("for file in " + files + "; do install -D /dev/null $file; done");
        var location =
                at(directory).location(VolumeSource.of(VOLUME.tree()), ExcludedPaths.of(List.of(patterns.split(","))));

        try (VolumeWriter writer = store.write(Origin.undo(CLUSTER, "restore", "test"), Optional.empty())) {
            assertThat(writer.capture(Mover.through(host), location, Transfer.DEFAULT)
                            .databaseFiles())
                    .filteredOn(DatabaseFile::isExcluded)
                    .map(file -> file.kind() + " " + file.path())
                    .isEqualTo(Stream.ofNullable(part).toList());
        }
    }

    @Test
    void refusesADirectoryWhoseDiskIsNoLongerMounted() {
        String mount = "mount -t tmpfs disk \"$PWD\"; mkdir \"$PWD/volume\"";
        String volume = directory + "/volume";
        sh("mkdir volume; " + mount + "; echo rows >\"$PWD/volume/table\"");
        StoredData backup = backUp(volume);
        host.output("umount", directory);

        VolumeFiles files = open(volume);
        for (Runnable step : List.<Runnable>of(
                () -> {
                    var _ = files.isEmpty(backup);
                },
                () -> {
                    var _ = files.save(backup, List.of(), (_, _) -> {});
                },
                () -> files.write(backup, List.of(), (_, _) -> {}))) {
            assertThatThrownBy(step::run)
                    .satisfies(hasProblem(ExitCode.REFUSED, VolumeRestoreMessage.DISK_NOT_MOUNTED));
        }
        assertThat(sh("ls -A volume")).isEmpty();

        sh(mount);
        files.write(backup, List.of(), (_, _) -> {});
        assertThat(contents()).containsExactly("volume/table:rows");
    }

    @Test
    void refusesAWholeSystemDirectoryUnderAnyName() {
        StoredData backup = backUp(directory);
        sh("ln -s /etc link; mkdir bound; mount --bind -o ro /usr bound");

        // Only the check is called, so that a fault in it cannot harm this machine.
        for (String path : List.of("/", "/var/lib", directory + "/link", directory + "/bound")) {
            assertThatThrownBy(() -> open(path).isEmpty(backup))
                    .satisfies(hasProblem(ExitCode.REFUSED, VolumeRestoreMessage.WHOLE_SYSTEM_DIRECTORY));
        }
        assertThat(open("/etc/apt").isEmpty(backup))
                .as("volumes.allowHostPaths decides about this one")
                .isFalse();
    }

    private String sh(String script) {
        return host.output("sh", "-ec", "cd \"$0\"\n" + script, directory);
    }

    private List<String> contents() {
        return sh("grep -r . | LC_ALL=C sort").lines().toList();
    }

    private VolumePath at(String path) {
        return new VolumePath(
                new NodeHost("node1", host, "/var/lib/kubelet", Set.of(), Optional.empty()), path, false, false);
    }

    private VolumeFiles open(String path) {
        var storage = new NodeVolumes.Storage(
                store,
                store.catalog(Optional.of(CLUSTER)),
                Origin.undo(CLUSTER, "restore", "test"),
                Transfer.DEFAULT.withSettleTime(Duration.ZERO),
                ExcludedPaths.NONE,
                warning -> {
                    throw warning;
                },
                Optional.empty());
        return new VolumeFiles(storage, savedAhead, at(path), at(path).host().mover(), pvc, VOLUME);
    }

    private StoredData backUp(String path, String... patterns) {
        var excluded = ExcludedPaths.of(List.of(patterns));
        var origin = new Origin(CLUSTER, Optional.of(new Id(0, 0, 0, 1)), Optional.empty(), "test");
        Instant started = Instant.now();
        try (VolumeWriter writer = store.write(origin, Optional.empty())) {
            CapturedTree tree = writer.capture(
                    Mover.through(host), at(path).location(VolumeSource.of(VOLUME.tree()), excluded), Transfer.DEFAULT);
            writer.root().entry(tree.node());
            var summary = new VolumeSummary(
                    VolumeName.of(pvc),
                    VolumeMethod.FILES,
                    Consistency.UNCHANGED,
                    false,
                    started,
                    Instant.now(),
                    tree.files(),
                    tree.bytes());
            var record = new VolumeRecord(
                    summary,
                    Optional.of(pvc),
                    Optional.of(VOLUME),
                    "node1",
                    Optional.empty(),
                    0,
                    "",
                    List.of(),
                    List.of(),
                    excluded,
                    at(path).diskMountPoint());
            return NodeVolumes.describe(writer.finish(record).snapshot(), summary);
        }
    }
}
