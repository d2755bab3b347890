package dev.jangada.repository;

import static dev.jangada.repository.play.Scenario.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.FakeArchiveClasses;
import dev.jangada.lab.FakeArchiveClasses.Access;
import dev.jangada.lab.S3Gateway;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.s3.S3Backend;
import dev.jangada.repository.check.CheckReport;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.copy.CopiedSnapshot;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.KnownDamage;
import dev.jangada.repository.play.Bucket;
import dev.jangada.repository.play.FileTree;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.play.Scenario;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.write.WrittenSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A real S3 server behind {@link FakeArchiveClasses}. */
@Tag("release")
@Tag("repository")
@Tag("lab")
@Timeout(300)
@SuppressWarnings("NullAway.Init") // start() sets the server
class ArchiveClassesTest {

    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final PruneOptions THOROUGH = new PruneOptions(0, 1 << 20);

    private static S3Gateway gateway;

    @TempDir
    private Path folder;

    @AutoClose
    private final FakeArchiveClasses archive = new FakeArchiveClasses(gateway);

    private final Bucket bucket = new Bucket(gateway, "raft", "r" + NAMES.incrementAndGet());

    @BeforeAll
    static void start() {
        gateway = S3Gateway.start();
        gateway.createBucket("raft");
        Bucket.useCredentials(gateway);
    }

    @AfterAll
    static void stop() {
        Bucket.forgetCredentials();
        gateway.close();
    }

    @ParameterizedTest
    @CsvSource({"GLACIER, ARCHIVED", "DEEP_ARCHIVE, RESTORED"})
    void aNewSnapshotNeedsNoArchivedPack(String storageClass, Access access) throws IOException {
        var _ = first();
        List<String> packs = objects("data");
        archive.transition(packs, storageClass, access);

        WrittenSnapshot fresh = save(1);

        // A restored copy expires.
        archive.transition(packs, storageClass, Access.ARCHIVED);
        assertReadable(fresh.snapshot().tree(), 1);
        assertThat(dataPacks(save(1))).as("stored again only once").hasSize(2);
    }

    @Test
    void aCheckCountsArchivedPacksWithoutReadingThem() throws IOException {
        WrittenSnapshot old = first();
        List<String> packs = dataPacks(old);
        archive.transition(packs, "GLACIER", Access.ARCHIVED);

        CheckReport report = check();

        assertThat(archive.takeRefused()).as("the request that tests the class").isOne();
        assertThat(report.isIntact()).isTrue();
        assertThat(report.damagedPacks()).isEmpty();
        assertThat(report.archived().packs()).hasSameSizeAs(packs);
        assertThat(report.archived().classes()).containsExactly("GLACIER");
        assertThat(report.archived().snapshots()).containsExactly(old.id());
        archive.reset();
        assertThat(check().archived().packs()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GLACIER", "ARCHIVE", "GLACIER_IR"})
    void aReadableClassIsNoArchive(String storageClass) throws IOException {
        var _ = first();
        archive.transition(objects("data"), storageClass, Access.READABLE);

        assertThat(dataPacks(save(1))).hasSize(1);
        assertThat(check().archived().packs()).isEmpty();
    }

    @Test
    void aCopyStoresNewSnapshotsAgainButNotTheArchivedOnes() throws IOException {
        init().close();
        try (Repository source = Play.init(folder.resolve("source"))) {
            Id old = Play.save(source, Scenario.tree(folder, 1)).id();
            var _ = copy(source, old);
            archive.transition(objects("data"), "GLACIER", Access.ARCHIVED);
            List<String> before = objects("data");

            assertThat(copy(source, old)).extracting(CopiedSnapshot::existed).containsExactly(true);
            assertThat(objects("data")).isEqualTo(before);

            WrittenSnapshot changed = Play.save(source, Scenario.tree(folder, 2));
            assertThat(copy(source, old, changed.id()))
                    .filteredOn(CopiedSnapshot::existed)
                    .extracting(CopiedSnapshot::source)
                    .containsExactly(old);
            assertReadable(changed.snapshot().tree(), 2);

            archive.transition(objects("data"), "GLACIER", Access.ARCHIVED);
            WrittenSnapshot same = Play.save(source, folder.resolve("tree"));
            var _ = copy(source, same.id());
            assertReadable(same.snapshot().tree(), 2);
        }
    }

    @Test
    void aPruneKeepsAPartlyNeededArchivedPack() throws IOException {
        WrittenSnapshot old = first();
        WrittenSnapshot kept = save(2);
        List<String> packs = dataPacks(old);
        archive.transition(packs, "GLACIER", Access.ARCHIVED);

        try (Repository repository = open()) {
            repository.forget(List.of(old.id()));
            repository.prune(THOROUGH, _ -> true);
        }

        assertThat(objects("data")).containsAll(packs);
        archive.reset();
        assertReadable(kept.snapshot().tree(), 2);
        bucket.restic().mustCheckClean();
    }

    @ParameterizedTest
    @CsvSource({"GLACIER, false", "INTELLIGENT_TIERING, false", "INTELLIGENT_TIERING, true"})
    void aPruneKeepsAnArchivedPackIfTheOtherCopyIsCorrupt(String storageClass, boolean isRecorded) throws IOException {
        WrittenSnapshot old = first();
        List<String> archived = dataPacks(old);
        archive.transition(archived, "GLACIER", Access.ARCHIVED);
        var _ = save(1);
        archive.transition(archived, storageClass, Access.ARCHIVED);
        if (isRecorded) {
            try (Repository repository = open()) {
                DamageLog log = repository.damageLog();
                log.replace(log.read(DamageLog.Scope.OUTER), new KnownDamage(check().damagedPacks(), Set.of()));
            }
        }
        for (String key : dataPacks(old)) {
            if (!archived.contains(key)) {
                byte[] bytes = gateway.send("GET", "/raft/" + key, Map.of(), new byte[0])
                        .body();
                bytes[100] ^= 1;
                gateway.put("raft", key, bytes);
            }
        }

        try (Repository repository = open()) {
            if (storageClass.equals("GLACIER") || isRecorded) {
                repository.prune(THOROUGH, _ -> true);
            } else {
                assertThatThrownBy(() -> repository.prune(THOROUGH, _ -> true)).satisfies(problem("file-archived"));
            }
        }

        assertThat(objects("data")).containsAll(archived);
        archive.reset();
        assertReadable(old.snapshot().tree(), 1);
    }

    @Test
    void anArchivedIndexFileStopsNoBackup() throws IOException {
        WrittenSnapshot old = first();
        archive.transition(objects("index"), "GLACIER", Access.ARCHIVED);

        assertReadable(old.snapshot().tree(), 1);
        assertReadable(save(2).snapshot().tree(), 2);
    }

    @Test
    void aRepairKeepsTheOnlyIndexOfArchivedPacks() throws IOException {
        WrittenSnapshot old = first();
        List<String> index = objects("index");
        archive.transition(index, "GLACIER", Access.ARCHIVED);
        archive.transition(objects("data"), "GLACIER", Access.ARCHIVED);

        assertReadable(save(2).snapshot().tree(), 2);
        CheckReport report = check();
        assertThat(report.findings()).as("nothing is damaged").isEmpty();
        assertThat(report.archived().snapshots()).containsExactly(old.id());
        try (Repository repository = open()) {
            assertThatThrownBy(() -> repository.repairIndex(false)).satisfies(problem("file-archived"));
            assertThatThrownBy(() -> repository.prune(THOROUGH, _ -> true)).satisfies(problem("file-archived"));
        }

        assertThat(objects("index")).containsAll(index);
        archive.reset();
        assertReadable(old.snapshot().tree(), 1);
    }

    private S3Backend backend() {
        return new S3Backend(bucket.location(archive.endpoint()));
    }

    private Repository init() {
        return Repository.init(backend(), Play.passphrase(), Play.options()).repository();
    }

    private Repository open() {
        return Repository.open(backend(), Play.passphrase(), Play.options());
    }

    private WrittenSnapshot first() throws IOException {
        try (Repository repository = init()) {
            return Play.save(repository, tree(1));
        }
    }

    /** Half of the files are the same for every seed. */
    private Path tree(int seed) throws IOException {
        Path parent = folder.resolve("seed" + seed);
        return Files.exists(parent) ? parent.resolve("tree") : Scenario.tree(parent, seed);
    }

    private WrittenSnapshot save(int seed) throws IOException {
        try (Repository repository = open()) {
            return Play.save(repository, tree(seed));
        }
    }

    private List<CopiedSnapshot> copy(Repository source, Id... snapshots) {
        try (Repository target = open()) {
            return source.copyTo(target, List.of(snapshots), _ -> {}, (_, damage) -> {
                        throw damage;
                    })
                    .snapshots();
        }
    }

    private CheckReport check() {
        try (Repository repository = open()) {
            return repository.check(PackSelection.all());
        }
    }

    private List<String> objects(String directory) {
        return gateway.objects("raft", bucket.prefix() + "/" + directory + "/");
    }

    /** The keys of the packs with the first file of a snapshot. */
    private List<String> dataPacks(WrittenSnapshot snapshot) {
        try (Repository repository = open()) {
            Id blob = repository
                    .tree(snapshot.snapshot().tree())
                    .find("noise0")
                    .orElseThrow()
                    .content()
                    .getFirst();
            return repository.reloadIndex().find(Blob.data(blob)).stream()
                    .map(place -> bucket.prefix() + "/"
                            + Handle.of(FileKind.PACK, place.pack().toString()).path())
                    .toList();
        }
    }

    private void assertReadable(Id root, int seed) throws IOException {
        Path read = Files.createTempDirectory(folder, "read");
        try (Repository repository = open()) {
            FileTree.read(repository.tree(root), read);
        }
        try (var files = Files.list(tree(seed))) {
            for (Path file : files.toList()) {
                assertThat(read.resolve(file.getFileName())).hasSameBinaryContentAs(file);
            }
        }
    }
}
