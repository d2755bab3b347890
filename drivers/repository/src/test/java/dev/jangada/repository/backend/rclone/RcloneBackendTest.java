package dev.jangada.repository.backend.rclone;

import static dev.jangada.repository.play.Scenario.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.JavaCommand;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.StorageServer;
import dev.jangada.lab.Wait;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.SharedBackends;
import dev.jangada.repository.StorageOptions;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.BackendContract;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.rest.RestServer;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.play.Restic;
import dev.jangada.repository.play.Scenario;
import dev.jangada.repository.prune.PruneOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract starts one rclone for all its tests; {@link AzureBackendTest} starts one for each. */
@Tag("release")
@Tag("storage")
@Standalone
class RcloneBackendTest extends BackendContract {

    private static final SharedBackends SHARED = new SharedBackends();

    @TempDir
    private static Path home;

    @TempDir
    private Path folder;

    @AfterAll
    static void stop() {
        SHARED.close();
    }

    private static StorageOptions options(Map<String, String> more) {
        var environment = new HashMap<>(StorageServer.withRclone(home));
        environment.putAll(more);
        return StorageOptions.NONE.withUser(environment, StorageOptions.NONE.sshPrompt());
    }

    private RepositoryLocation.Rclone location(StorageOptions options) {
        return (RepositoryLocation.Rclone)
                RepositoryLocation.parse("rclone:disk:" + folder.resolve("repository"), options);
    }

    @Override
    protected Backend connect() {
        return SHARED.connect(location(options(Map.of("RCLONE_CONFIG_DISK_TYPE", "local"))));
    }

    @Override
    protected boolean createsAtomically() {
        return false;
    }

    /** The processes of rclone that serve this test's folder. */
    private List<ProcessHandle> running() {
        return ProcessHandle.current()
                .descendants()
                .filter(process -> process.info().command().orElse("").endsWith("/rclone"))
                .filter(process -> process.info().commandLine().orElse("").contains(folder.toString()))
                .toList();
    }

    /** rclone lists a directory as empty if it may not read it. For root, that needs an rclone without capabilities. */
    @Test
    void aPruneDeletesNothingWhileRcloneCannotListTheSnapshots() throws IOException {
        Path program =
                Files.writeString(Files.createDirectory(folder.resolve("bin")).resolve("rclone"), """
                #!/bin/sh
                PATH=${PATH#*:}
                [ "$(id -u)" != 0 ] || exec setpriv --bounding-set=-all --inh-caps=-all rclone "$@"
                exec rclone "$@"
                """);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        RepositoryLocation location = location(options(Map.of(
                "RCLONE_CONFIG_DISK_TYPE",
                "local",
                "PATH",
                program.getParent() + ":" + StorageServer.withRclone(home).get("PATH"))));
        Path snapshots = folder.resolve("repository/snapshots");
        try (Repository repository = Scenario.init(location)) {
            Play.save(repository, Scenario.tree(folder, 1));
        }
        Files.setPosixFilePermissions(snapshots, Set.of());

        try (Backend backend = location.connect();
                Repository repository = Scenario.open(location)) {
            assertThat(backend.modificationTimes(FileKind.SNAPSHOT))
                    .as("what rclone lists")
                    .isEmpty();
            assertThatThrownBy(() -> repository.prune(PruneOptions.DEFAULT, _ -> true))
                    .isInstanceOf(Problem.class);
        }

        Files.setPosixFilePermissions(snapshots, PosixFilePermissions.fromString("rwx------"));
        try (Repository repository = Scenario.open(location)) {
            assertThat(repository.snapshots().ids()).hasSize(1);
            assertThat(repository.check(PackSelection.all()).findings()).isEmpty();
        }
    }

    @Test
    void resticReadsWhatWasWrittenWhateverTheUsersVariablesSay() throws IOException {
        StorageOptions options =
                options(Map.of("RCLONE_CONFIG_DISK_TYPE", "local", "RCLONE_DRY_RUN", "true", "RCLONE_QUIET", "true"));
        Scenario.backUpAndPrune(location(options), folder);

        Scenario.readWithRestic(
                new Restic(
                        location(options).toString(),
                        Play.PASSPHRASE,
                        options(Map.of("RCLONE_CONFIG_DISK_TYPE", "local")).environment()),
                folder);
    }

    @Test
    void rcloneRequiresAPasswordThatItIsNotGivenAndIsStartedAgain() throws IOException {
        Path file = Files.writeString(folder.resolve("env"), "RCLONE_CONFIG_DISK_TYPE=local\n");
        StorageOptions options = options(Map.of(
                        "JANGADA_PASSWORD",
                        "geheim",
                        "AWS_SECRET_ACCESS_KEY",
                        "geheim",
                        "RCLONE_CONFIG_OTHER_KEY",
                        "geheim"))
                .withCredentialsFile(Optional.of(file));
        ProcessHandle second;
        try (var server = new RcloneServer(location(options).location())) {
            RestServer.Access access = server.access();
            ProcessHandle first = running().getFirst();
            String login = new String(
                    Base64.getDecoder()
                            .decode(access.authorization().orElseThrow().substring("Basic ".length())),
                    StandardCharsets.UTF_8);
            assertThat(Files.readString(Path.of("/proc/" + first.pid() + "/environ"))
                            + first.info().commandLine().orElseThrow())
                    .contains("RCLONE_CONFIG_DISK_TYPE")
                    .doesNotContain("geheim", login.substring(login.indexOf(':') + 1));
            var anonymous = (HttpURLConnection)
                    access.origin().resolve("/config").toURL().openConnection(Proxy.NO_PROXY);
            assertThat(anonymous.getResponseCode()).isEqualTo(401);

            first.destroyForcibly();
            Wait.until(
                    Duration.ofSeconds(30),
                    () -> !server.access().equals(access),
                    () -> new IllegalStateException("not started again"));
            second = running().getFirst();
        }
        assertThat(second.onExit()).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void rcloneEndsWithAKilledProcess() {
        try (ChildJvm child = JavaCommand.of(Opener.class)
                .start(
                        "rclone::local:" + folder,
                        StorageServer.withRclone(home).getOrDefault("PATH", ""),
                        home.toString())) {
            child.awaitLine("started"::equals, Duration.ofMinutes(1));
            ProcessHandle rclone = running().getFirst();
            ProcessHandle.of(child.pid()).orElseThrow().destroyForcibly();
            // Nobody may be there to collect the orphan, which then keeps its ID but has no program.
            Wait.until(
                    Duration.ofSeconds(30),
                    () -> rclone.info().command().isEmpty(),
                    () -> new IllegalStateException("rclone still runs"));
        }
    }

    /** Starts rclone, and waits to be killed. */
    static final class Opener {
        private Opener() {}

        public static void main(String[] arguments) throws InterruptedException {
            var location = RcloneLocation.parse(
                    arguments[0], Optional.empty(), Map.of("PATH", arguments[1], "HOME", arguments[2]));
            new RcloneServer(location.orElseThrow()).access();
            System.out.println("started");
            Thread.currentThread().join();
        }
    }

    @Test
    void aMissingProgramOrRemoteIsNamed() {
        assertThatThrownBy(() -> Scenario.init(location(options(Map.of("PATH", folder.toString())))))
                .satisfies(problem("rclone-missing"));
        assertThatThrownBy(() -> Scenario.init(location(options(Map.of()))))
                .satisfies(problem("rclone-failed"))
                .hasMessageContaining("didn't find section in config file");
    }

    @Test
    void theLogIsQuotedWithoutSignaturesAndLogins() {
        var log = new RcloneLog();
        log.read(
                new BufferedReader(
                        new StringReader(
                                "2026/12/29 10:34:23 ERROR : keys/ab: Put \"https://a:geheim@host/keys/ab?sig=geheim\": refused\nKey: keys/ab geheim\n")));

        assertThat(log.takeLineAbout("ab", Duration.ZERO)).contains("keys/ab: Put \"https://host/keys/ab\": refused");
    }
}
