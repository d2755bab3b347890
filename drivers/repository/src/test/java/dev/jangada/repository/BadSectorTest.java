package dev.jangada.repository;

import static dev.jangada.repository.play.Scenario.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.SftpHost;
import dev.jangada.lab.StorageServer;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FaultyBackend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.backend.s3.S3Backend;
import dev.jangada.repository.check.AffectedSnapshot;
import dev.jangada.repository.check.CheckFinding;
import dev.jangada.repository.check.CheckReport;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.damage.DamageMessage;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.play.Bucket;
import dev.jangada.repository.play.FakeBadLine;
import dev.jangada.repository.play.FakeBadLine.Fault;
import dev.jangada.repository.play.FileTree;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.play.Restic;
import dev.jangada.repository.play.Scenario;
import dev.jangada.repository.write.WrittenSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One file that a server cannot read is damage of that file. A server that is down or overloaded is not. */
@Tag("release")
@Tag("repository")
@Tag("lab")
@Timeout(300)
class BadSectorTest {

    @TempDir
    private Path folder;

    /** The paths whose reads fail, and how. */
    private volatile Predicate<String> failing = _ -> false;

    private volatile Fault fault = Fault.NONE;

    @Test
    void behindS3() throws IOException {
        try (S3Gateway gateway = S3Gateway.start()) {
            gateway.createBucket("raft");
            Bucket.useCredentials(gateway);
            behind(gateway.endpoint(), line -> new S3Backend(new Bucket(gateway, "raft", "r").location(line)));
        } finally {
            Bucket.forgetCredentials();
        }
    }

    @Test
    void behindARestServer() throws IOException {
        try (StorageServer server = StorageServer.rest(Files.createDirectory(folder.resolve("served")))) {
            behind(
                    server.endpoint(),
                    line -> RepositoryLocation.parse("rest:" + line + "/r/").connect());
        }
    }

    private void behind(String endpoint, Function<String, Backend> connect) throws IOException {
        try (FakeBadLine line = FakeBadLine.before(
                        endpoint, (method, path) -> method.equals("GET") && failing.test(path) ? fault : Fault.NONE);
                Repository first = Repository.init(connect.apply(line.endpoint()), Play.passphrase(), Play.options())
                        .repository()) {
            Supplier<Backend> storage = () -> connect.apply(line.endpoint());
            WrittenSnapshot old = Play.save(first, Scenario.tree(folder, 1));
            Id pack = dataPack(first, old);
            Predicate<String> isPack = path -> path.endsWith(pack.toString());

            assertNoDamage(storage, old, Fault.UNAVAILABLE, isPack);
            assertNoDamage(storage, old, Fault.DROP, isPack);
            assertNoDamage(storage, old, Fault.ERROR, isPack.or(path -> path.endsWith("/config")));
            for (Fault ofFile : new Fault[] {Fault.ERROR, Fault.CUT_ANSWER}) {
                fault = ofFile;
                failing = isPack;
                assertDamaged(storage, old, pack);
            }
        }
    }

    private void assertNoDamage(Supplier<Backend> storage, WrittenSnapshot old, Fault how, Predicate<String> paths) {
        try (Repository repository = open(storage.get())) {
            fault = how;
            failing = paths;
            assertThatThrownBy(() -> repository
                            .tree(old.snapshot().tree())
                            .read("noise0")
                            .readAllBytes())
                    .as("%s", how)
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(DamageReason.isReadFailure(problem))
                                    .isFalse());
            assertThat(repository.suspectPacks()).isEmpty();
            assertThatThrownBy(() -> repository.check(PackSelection.all())).isInstanceOf(Problem.class);
            failing = _ -> false;
        }
    }

    /** Reading a directory fails with a real error, even for root. The link to it is listed like a file. */
    @Test
    void behindSftp() throws IOException {
        Path directory = folder.resolve("repository");
        WrittenSnapshot old;
        Id pack;
        try (Repository repository = Play.init(directory)) {
            old = Play.save(repository, Scenario.tree(folder, 1));
            pack = dataPack(repository, old);
        }
        makeUnreadable(
                directory.resolve(Handle.of(FileKind.PACK, pack.toString()).path()));
        try (SftpHost nas = SftpHost.start()) {
            var options = StorageOptions.NONE.withUser(
                    Map.of("HOME", nas.home().toString()), StorageOptions.NONE.sshPrompt());
            assertDamaged(RepositoryLocation.parse(nas.url(directory), options)::connect, old, pack);
        }
    }

    private void assertDamaged(Supplier<Backend> storage, WrittenSnapshot old, Id pack) {
        try (Repository repository = open(storage.get())) {
            CheckReport report = repository.check(PackSelection.all());
            assertThat(report.damagedPacks()).as("%s", fault).containsExactly(pack);
            assertThat(report.findings())
                    .singleElement()
                    .isInstanceOfSatisfying(
                            CheckFinding.DamagedPack.class,
                            damaged -> assertThat(damaged.why().message()).isEqualTo(DamageMessage.NOT_GIVEN));
            if (fault != Fault.CUT_ANSWER) {
                assertThat(report.affected()).extracting(AffectedSnapshot::id).containsExactly(old.id());
            }
        }
    }

    @Test
    void aTimeoutIsNoDamage() throws IOException {
        Path directory = folder.resolve("repository");
        try (Repository repository = Play.init(directory)) {
            var _ = Play.save(repository, Scenario.tree(folder, 1));
        }
        try (Repository repository = open(new FaultyBackend(new LocalBackend(directory), (what, handle) -> {
            if (what.equals("load") && handle.kind() == FileKind.PACK) {
                throw FaultyBackend.passing();
            }
        }))) {
            assertThatThrownBy(() -> repository.check(PackSelection.all())).satisfies(problem("unreachable"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDamagedIndexFileStopsNeitherBackupsNorRestores(boolean isUnreadable) throws IOException {
        Path directory = folder.resolve("repository");
        Path oldTree = Scenario.tree(folder.resolve("old"), 1);
        WrittenSnapshot old;
        try (Repository repository = Play.init(directory)) {
            old = Play.save(repository, oldTree);
        }
        try (var files = Files.list(directory.resolve("index"))) {
            Path index = files.findFirst().orElseThrow();
            if (isUnreadable) {
                makeUnreadable(index);
            } else {
                Files.delete(index);
                Files.write(index, new byte[100]);
            }
        }

        try (Repository repository = Play.open(directory)) {
            assertReadable(repository, old, oldTree);
            Path tree = Scenario.tree(folder, 2);
            assertReadable(repository, Play.save(repository, tree), tree);
        }
        try (Repository repository = Play.open(directory)) {
            assertThat(repository.repairIndex(false).damagedIndexFiles()).hasSize(1);
            assertReadable(repository, old, oldTree);
        }
        Restic.on(directory, Play.PASSPHRASE).mustCheckClean();
    }

    @Test
    void anUnreadableKeyFileIsListedAsOne() throws IOException {
        Path directory = folder.resolve("repository");
        try (Repository repository = Play.init(directory)) {
            Id spare = repository.keys().add("spare".toCharArray());
            makeUnreadable(directory.resolve("keys/" + spare));

            assertThat(repository.keys().list()).hasSize(1);
            assertThat(repository.keys().unreadable()).containsExactly(spare);
        }
    }

    @Test
    void theConfigAndKeysOfTheVolumeDataAreReplaced() throws IOException {
        Path directory = folder.resolve("repository");
        Path volumes = directory.resolve(Handle.OWN_KEY_DIRECTORY);
        try (Repository repository = Play.init(directory)) {
            var _ = repository.nestedRepository().access();
            var _ = Play.save(repository.createNested(), Scenario.tree(folder, 1));
        }
        makeUnreadable(volumes.resolve("config"));
        try (var keys = Files.list(volumes.resolve("keys"))) {
            makeUnreadable(keys.findFirst().orElseThrow());
        }

        try (Repository repository = Play.open(directory)) {
            assertThat(repository.nestedRepository().repairConfigAndKeys()).hasSize(2);
            assertThat(repository.nestedRepository().problems()).isEmpty();
        }
        Restic.on(volumes, Play.PASSPHRASE).mustCheckClean();
    }

    @Test
    void theConfigOfAnUnrelatedRepositoryIsNotReplaced() throws IOException {
        Path directory = folder.resolve("repository");
        Path volumes = directory.resolve(Handle.OWN_KEY_DIRECTORY);
        try (Repository repository = Play.init(directory)) {
            var _ = repository.nestedRepository().access();
        }
        Files.move(volumes, folder.resolve("aside"));
        try (Repository unrelated = Play.init(folder.resolve("unrelated"))) {
            var _ = Play.save(unrelated, Scenario.tree(folder, 1));
        }
        byte[] config = Files.readAllBytes(
                Files.move(folder.resolve("unrelated"), volumes).resolve("config"));

        try (Repository repository = Play.open(directory)) {
            assertThat(repository.nestedRepository().repairConfigAndKeys()).isEmpty();
        }
        assertThat(volumes.resolve("config")).hasBinaryContent(config);
    }

    private void makeUnreadable(Path file) throws IOException {
        Files.delete(file);
        Files.createSymbolicLink(file, Files.createDirectories(folder.resolve("bad sector")));
    }

    private void assertReadable(Repository repository, WrittenSnapshot snapshot, Path tree) throws IOException {
        Path read = Files.createTempDirectory(folder, "read");
        FileTree.read(repository.tree(snapshot.snapshot().tree()), read);
        assertThat(FileTree.contents(read)).isEqualTo(FileTree.contents(tree));
    }

    private static Repository open(Backend backend) {
        return Repository.open(backend, Play.passphrase(), Play.options());
    }

    private static Id dataPack(Repository repository, WrittenSnapshot snapshot) {
        Id blob = repository
                .tree(snapshot.snapshot().tree())
                .find("noise0")
                .orElseThrow()
                .content()
                .getFirst();
        return repository.reloadIndex().find(Blob.data(blob)).getFirst().pack();
    }
}
