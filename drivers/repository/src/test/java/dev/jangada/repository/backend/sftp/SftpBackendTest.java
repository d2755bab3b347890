package dev.jangada.repository.backend.sftp;

import static dev.jangada.repository.play.Scenario.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.SftpHost;
import dev.jangada.lab.SshServer;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.fault.Line;
import dev.jangada.lab.fault.TcpProxy;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.SharedBackends;
import dev.jangada.repository.StorageOptions;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.BackendContract;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.backend.RetryPolicy;
import dev.jangada.repository.backend.TransientException;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.documents.StatusFile;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.play.Restic;
import dev.jangada.repository.play.Scenario;
import dev.jangada.repository.prune.PruneOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("release")
@Tag("storage")
@Standalone
class SftpBackendTest extends BackendContract {

    private static SftpHost nas;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        nas = SftpHost.start("-u", "077");
    }

    @AfterAll
    static void stop() {
        nas.close();
    }

    static RepositoryLocation.Sftp location(String url, Path home) {
        return (RepositoryLocation.Sftp) RepositoryLocation.parse(
                url, StorageOptions.NONE.withUser(Map.of("HOME", home.toString()), StorageOptions.NONE.sshPrompt()));
    }

    private Path place() {
        return folder.resolve("all backups/production");
    }

    @Override
    protected Backend connect() {
        return location(nas.url(place()), nas.home()).connect();
    }

    @Test
    void resticReadsWhatWasWrittenOverALineThatBreaks() throws IOException {
        Path place = folder.resolve("repository");
        var random = new Random(Long.getLong("jangada.seed", 1));
        try (Line line = Line.to(nas.server().port(), Duration.ZERO)) {
            line.cutAfter(() -> random.nextInt(1_000, 1_200_000));
            Scenario.backUpAndPrune(location(nas.url(place, line.port()), nas.home()), folder);
            assertThat(line.cuts()).isGreaterThan(3);
        }
        Scenario.readWithRestic(
                new Restic(
                        nas.url(place),
                        Play.PASSPHRASE,
                        Map.of(),
                        nas.resticOptions(nas.server().port())),
                folder);
    }

    @Test
    void anUploadThatBreaksLeavesOnlyATemporaryFile() throws IOException {
        byte[] content = content(1, 1_000_000);
        try (Line line = Line.to(nas.server().port(), Duration.ZERO);
                Backend cut =
                        location(nas.url(place(), line.port()), nas.home()).connect()) {
            line.cutAfter(() -> 500_000);
            assertThatThrownBy(() -> cut.save(handle(FileKind.INDEX, content), Payload.of(content)))
                    .isInstanceOf(TransientException.class);
        }
        assertThat(list(FileKind.INDEX)).isEmpty();

        backend().deleteLeftovers(Instant.now().minusSeconds(3600));
        assertThat(place().resolve("index")).isNotEmptyDirectory();
        backend().deleteLeftovers(Instant.now().plusSeconds(3600));
        assertThat(place().resolve("index")).isEmptyDirectory();
    }

    @Test
    void aSilentServerIsGivenUp() {
        try (TcpProxy proxy = TcpProxy.before("ssh://127.0.0.1:" + nas.server().port());
                var slow = new SftpBackend(
                        location(nas.url(place(), URI.create(proxy.url()).getPort()), nas.home())
                                .location(),
                        Duration.ofSeconds(2))) {
            slow.list(FileKind.KEY, (_, _) -> {});
            proxy.silentAfter(0);
            assertThatThrownBy(() -> slow.load(Handle.CONFIG))
                    .isInstanceOf(TransientException.class)
                    .cause()
                    .satisfies(problem("sftp-silent"));
        }
    }

    @Test
    void theStatusOfManyRepositoriesIsReadWithOneLogin() {
        int logins = nas.server().log().split("Accepted publickey", -1).length;
        try (var shared = new SharedBackends()) {
            for (String name : List.of("a", "b", "c")) {
                try (Repository repository = Play.init(folder.resolve(name))) {
                    repository.status().save("cluster.json", name);
                }
                assertThat(shared.loadStatus(
                                location(nas.url(folder.resolve(name)), nas.home()),
                                "cluster.json",
                                RetryPolicy.DEFAULT))
                        .map(StatusFile::content)
                        .contains(name);
            }
        }
        assertThat(nas.server().log().split("Accepted publickey", -1)).hasSize(logins + 1);
    }

    @Test
    void anInterruptedCallerLeavesTheConnectionToTheOthers() {
        byte[] content = content(1, 5_000_000);
        Handle pack = handle(FileKind.PACK, content);
        backend().save(pack, Payload.of(content));
        for (int i = 0; i < 5; i++) {
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> backend().save(pack, Payload.of(content)))
                    .isInstanceOf(CancellationException.class);
            assertThat(Thread.interrupted()).isTrue();
            assertThat(backend().load(pack)).isEqualTo(content);
        }
    }

    @Test
    void aLargeDirectoryIsListed() throws IOException {
        Path snapshots = Files.createDirectories(place().resolve("snapshots"));
        for (int i = 0; i < 1500; i++) {
            Files.createFile(snapshots.resolve("%064x".formatted(i)));
        }
        assertThat(list(FileKind.SNAPSHOT)).hasSize(1500);
    }

    @Test
    void filesArePrivateUnlessTheGroupMayReadTheConfig() throws IOException {
        Handle key = handle(FileKind.KEY, content(1, 9));
        Handle pack = handle(FileKind.PACK, content(1, 9));
        backend().save(key, Payload.of(content(1, 9)));
        backend().create(Handle.CONFIG, Payload.of(content(1, 9)));
        assertThat(mode(key.path()) + mode("keys")).isEqualTo("rw-------rwx------");

        Files.setPosixFilePermissions(place().resolve("config"), PosixFilePermissions.fromString("rw-r-----"));
        try (Backend shared = connect()) {
            shared.load(Handle.CONFIG);
            shared.save(pack, Payload.of(content(1, 9)));
        }
        assertThat(mode(pack.path()) + mode("data")).isEqualTo("rw-r-----rwxrwx---");
    }

    private String mode(String file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(place().resolve(file)));
    }

    @Test
    void aRepositoryThatDisappearsIsNotTakenForAnEmptyOne() throws IOException {
        backend().create(Handle.CONFIG, Payload.of(content(1, 9)));
        Files.move(place(), folder.resolve("moved"));

        assertThatThrownBy(() -> list(FileKind.SNAPSHOT)).satisfies(problem("repository-gone"));
        assertThatThrownBy(() -> backend().save(handle(FileKind.LOCK, content(1, 9)), Payload.of(content(1, 9))))
                .satisfies(problem("repository-gone"));
        assertThat(place()).doesNotExist();
    }

    @Test
    void theConfigurationOfSshAppliesAndTheHostKeyIsChecked() throws IOException {
        Path ssh = Files.createDirectories(folder.resolve("home/.ssh"));
        Files.writeString(
                ssh.resolve("config"),
                "Host nas\n HostName 127.0.0.1\n Port " + nas.server().port() + "\n");
        StorageOptions options = StorageOptions.NONE.withUser(
                Map.of("HOME", folder.resolve("home").toString()), StorageOptions.NONE.sshPrompt());
        Function<StorageOptions, Boolean> exists = given -> Repository.exists(
                RepositoryLocation.parse("sftp:nas:" + place(), given).connect(), Play.options());
        StorageOptions withKey = options.withSshKey(Optional.of(nas.key()));

        assertThatThrownBy(() -> exists.apply(withKey)).satisfies(problem("server-key-unknown"));

        Files.writeString(ssh.resolve("known_hosts"), "[127.0.0.1]:* " + Files.readString(Path.of(nas.key() + ".pub")));
        assertThatThrownBy(() -> exists.apply(withKey)).satisfies(problem("host-key-changed"));

        Files.write(ssh.resolve("known_hosts"), Files.readAllBytes(nas.knownHosts()));
        assertThatThrownBy(() -> exists.apply(options)).satisfies(problem("not-accepted"));
        assertThat(exists.apply(withKey)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Subsystem sftp /bin/echo Welcome to this NAS; cat >/dev/null"})
    void aServerWithoutSftpIsNotTriedAgain(String option) {
        try (SshServer shellOnly = SshServer.start(option)) {
            shellOnly.authorize(Path.of(nas.key() + ".pub"));
            assertThatThrownBy(() -> {
                        Files.writeString(
                                nas.knownHosts(),
                                "[127.0.0.1]:" + shellOnly.port() + " "
                                        + Files.readString(
                                                shellOnly.publicHostKeys().getFirst()),
                                StandardOpenOption.APPEND);
                        Scenario.open(location(nas.url(place(), shellOnly.port()), nas.home()));
                    })
                    .satisfies(problem("sftp-not-offered"));
        }
    }

    @Test
    void aReadOnlyServerIsReadAndSaysWhatIsDenied() throws IOException {
        try (Repository repository = Play.init(place())) {
            Play.save(repository, Scenario.tree(folder, 1));
        }
        try (SftpHost readOnly = SftpHost.start("-R");
                Repository repository = Scenario.open(location(readOnly.url(place()), readOnly.home()))) {
            assertThat(repository.check(PackSelection.all()).isIntact()).isTrue();
            assertThatThrownBy(() -> repository.status().save("cluster.json", "{}"))
                    .satisfies(problem("sftp-denied"));
            assertThatThrownBy(() -> repository.prune(PruneOptions.DEFAULT, _ -> true))
                    .satisfies(problem("sftp-no-removal"));
        }
    }
}
