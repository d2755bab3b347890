package dev.jangada.operations.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.files.Directories;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.access.RepositoryOverrides;
import dev.jangada.operations.access.Surroundings;
import dev.jangada.operations.access.UserSettings;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.repository.catalog.RecordedSnapshots;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.crypto.ScryptCost;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.lock.LockTiming;
import dev.jangada.repository.write.SnapshotWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A machine notices what stays behind when its repository changes, and nothing else. */
@Tag("gate")
@Tag("repository")
class RepositoryMoveTest {
    private static final RepositoryOptions OPTIONS = RepositoryOptions.defaults()
            .withNewKeyCost(new ScryptCost(2, 1, 1))
            .withLocks(new LockTiming(Duration.ofMinutes(5), Duration.ofMinutes(30), Duration.ZERO));

    private final Path folder;
    private final Machine machine;
    private Instant time = Instant.parse("2025-01-01T02:00:00Z");

    RepositoryMoveTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.machine = new Machine("server", "cais");
        machine.use("old").init();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatCameAfterTheLastRsyncIsMissed(boolean hasStateOfEarlierRelease) throws IOException {
        Id removed = machine.backUp();
        machine.backUp();
        rsync("old", "new");
        machine.forget(removed);
        Id late = machine.backUp();
        if (hasStateOfEarlierRelease) {
            machine.keepOnlyRecords();
        }

        machine.use("new").backUp();

        assertThat(machine.missed()).containsExactly(late);
        assertThat(machine.losses().outer().formerLocation().isPresent()).isNotEqualTo(hasStateOfEarlierRelease);
        assertThat(new Machine("other", "cais").use("new").missed()).containsExactly(late);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCompleteMoveIsQuietEvenIfAnotherMachineHasRemovedBackups(boolean hasNewId) throws IOException {
        Id removed = machine.backUp();
        machine.verify(removed);
        machine.backUp();
        Machine other = new Machine("other", "cais").use("old");
        other.forget(removed);
        if (hasNewId) {
            new Machine("third", "cais").use("new").init();
            other.copyTo("new");
        } else {
            rsync("old", "new");
        }

        assertThat(machine.use("new").losses().isEmpty()).isTrue();
        assertThat(other.use("new").losses().isEmpty()).isTrue();
    }

    @Test
    void aNewRepositoryLacksWhatWasNotCopied() throws IOException {
        Id early = machine.backUp();
        machine.use("new").init();
        assertThat(machine.missed()).containsExactly(early);
        machine.use("old").copyTo("new");
        assertThat(machine.losses().isEmpty()).isTrue();
        Id late = machine.backUp();

        assertThat(machine.use("new").missed()).containsExactly(late);
        machine.backUp();
        assertThat(machine.missed()).containsExactly(late);

        machine.accept();
        assertThat(machine.losses().isEmpty()).isTrue();
    }

    @Test
    void theBackupsOfAClusterThatStaysAreNotMissed() throws IOException {
        var staying = new Machine("server", "porto").use("old");
        machine.backUp();
        staying.backUp();
        rsync("old", "new");
        staying.backUp();

        assertThat(machine.use("new").losses().isEmpty()).isTrue();
        assertThat(staying.losses().isEmpty()).isTrue();
    }

    @Test
    void anotherRepositoryOnTheCommandLineIsNoMove() throws IOException {
        machine.backUp();
        new Machine("other", "cais").use("unrelated").init();

        try (Repository other = machine.cluster()
                .repository()
                .forLocation(folder.resolve("unrelated").toString())
                .open()) {
            machine.backUp(other);
            assertThat(new RecordedSnapshots(other).vanished().isEmpty()).isTrue();
        }
        assertThat(machine.losses().isEmpty()).isTrue();
    }

    @Test
    void otherSettingsWithTheSameClusterNameHaveTheirOwnRepository() throws IOException {
        machine.backUp();
        var weekly = new Machine("server", "cais", "weekly.yaml").use("weekly");
        weekly.init();
        weekly.backUp();

        assertThat(weekly.losses().isEmpty()).isTrue();
        assertThat(machine.losses().isEmpty()).isTrue();
    }

    @Test
    void aProcessWithTheOldSettingsDoesNotMoveBack() throws IOException {
        machine.backUp();
        Cluster running = machine.cluster();
        var _ = running.settings();
        rsync("old", "new");
        machine.use("new").backUp();

        try (Repository old = running.repository().open()) {
            assertThat(new RecordedSnapshots(old).vanished().isEmpty()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void disksThatThisMachineKnowsTakeTurnsQuietly(boolean hasStateOfEarlierRelease) throws IOException {
        Files.move(folder.resolve("old"), folder.resolve("shelf"));
        machine.init();
        for (int swaps = 0; swaps < 4; swaps++) {
            if (hasStateOfEarlierRelease && swaps == 2) {
                machine.keepOnlyRecords();
            }
            machine.backUp();
            Files.move(folder.resolve("old"), folder.resolve("hand"));
            Files.move(folder.resolve("shelf"), folder.resolve("old"));
            Files.move(folder.resolve("hand"), folder.resolve("shelf"));
            assertThat(machine.losses().isEmpty()).isTrue();
        }
    }

    @Test
    void theReturnOfTheRealDiskDoesNotHideTheBackupsMadeWithoutIt() throws IOException {
        machine.backUp();
        Files.move(folder.resolve("old"), folder.resolve("unmounted"));
        machine.init();
        Id meanwhile = machine.backUp();
        Directories.delete(folder.resolve("old"));
        Files.move(folder.resolve("unmounted"), folder.resolve("old"));

        assertThat(machine.missed()).containsExactly(meanwhile);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsync", "empty", "filled"})
    void aCopyAtANewAddressLacksWhatOnlyTheOldOneHas(String how) throws IOException {
        machine.withCopy("near").initCopy();
        machine.backUp();
        assertThat(machine.updateCopy().exitCode()).isEqualTo(ExitCode.DONE);
        if (how.equals("rsync")) {
            rsync("near", "far");
        } else {
            new Machine("third", "cais").use("far").init();
        }
        Id expired = machine.backUp();
        machine.verify(expired);
        assertThat(machine.updateCopy().exitCode()).isEqualTo(ExitCode.DONE);
        machine.backUp();
        machine.forget(expired);
        if (how.equals("filled")) {
            machine.copyTo("far");
        }

        machine.withCopy("far");

        for (int night = 0; night < 2; night++) {
            CopyBackups.Result update = machine.updateCopy();
            assertThat(update.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
            assertThat(update.skipped().getFirst().in(Locale.ENGLISH))
                    .contains("backup copy -r " + folder.resolve("near") + " --to " + folder.resolve("far"));
        }
        assertThat(machine.missedInCopy()).containsExactly(expired);
        assertThat(machine.losses().isEmpty()).isTrue();

        assertThat(machine.fetch("near", "far").exitCode()).isEqualTo(ExitCode.DONE);

        assertThat(machine.updateCopy().exitCode()).isEqualTo(ExitCode.DONE);
        assertThat(machine.losses().isEmpty()).isTrue();
    }

    @Test
    void aCopyAtANewAddressIsQuietIfTheFirstRepositoryFillsIt() throws IOException {
        machine.withCopy("near").initCopy();
        machine.backUp();
        assertThat(machine.updateCopy().exitCode()).isEqualTo(ExitCode.DONE);

        machine.withCopy("far").initCopy();

        assertThat(machine.updateCopy().exitCode()).isEqualTo(ExitCode.DONE);
        assertThat(machine.missedInCopy()).isEmpty();
    }

    private void rsync(String from, String to) throws IOException {
        Path source = folder.resolve(from);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(to).resolve(source.relativize(file)));
            }
        }
    }

    /** A state directory and a settings file. Each method is a new process. */
    private final class Machine {
        private final Path home;
        private final String name;
        private final Path settings;

        Machine(String host, String name) throws IOException {
            this(host, name, name + ".yaml");
        }

        Machine(String host, String name, String file) throws IOException {
            this.home = Files.createDirectories(folder.resolve(host));
            this.name = name;
            this.settings = home.resolve(file);
        }

        Machine use(String repository) throws IOException {
            Files.writeString(
                    settings,
                    "cluster: {name: %s}\nrepository: {url: %s}\n".formatted(name, folder.resolve(repository)));
            return this;
        }

        Machine withCopy(String copy) throws IOException {
            Files.writeString(
                    use("old").settings,
                    "copies: [{name: vault, url: %s}]\n".formatted(folder.resolve(copy)),
                    StandardOpenOption.APPEND);
            return this;
        }

        void initCopy() {
            cluster()
                    .repository()
                    .forLocation("vault")
                    .init("senha".toCharArray())
                    .repository()
                    .close();
        }

        CopyBackups.Result updateCopy() {
            return copy(cluster(), "vault");
        }

        /** {@code backup copy -r FROM --to TO}. */
        CopyBackups.Result fetch(String from, String to) {
            var former = new RepositoryOverrides(
                    Optional.of(folder.resolve(from).toString()),
                    Optional.empty(),
                    Optional.empty(),
                    true,
                    Duration.ZERO);
            return copy(
                    cluster().withRepository(() -> former), folder.resolve(to).toString());
        }

        private CopyBackups.Result copy(Cluster cluster, String target) {
            try (Repository repository = cluster.repository().open()) {
                return new CopyBackups(
                                cluster,
                                repository,
                                CopyTarget.named(cluster, target, Optional.empty()),
                                Locale.ENGLISH)
                        .run(CopyBackups.Request.ALL, CopyBackups.Listener.NONE);
            }
        }

        List<Id> missedInCopy() {
            try (Repository copy = cluster().repository().forLocation("vault").open()) {
                return new RecordedSnapshots(copy)
                        .vanished().backups().stream()
                                .map(lost -> lost.backup().original())
                                .toList();
            }
        }

        Cluster cluster() {
            Map<String, String> environment = Map.of("HOME", home.toString(), "JANGADA_PASSWORD", "senha");
            var user = new FakeUser();
            var setup = new UserSetup(
                    environment,
                    new UserSettings(Optional.of(settings), environment, user),
                    user,
                    user,
                    new Surroundings(OPTIONS, RepositoryLocation::connect, Optional.empty()));
            return new Cluster(setup, "test", ClusterOverrides.NONE, FakeUser.HINTS);
        }

        void init() {
            cluster().repository().init("senha".toCharArray()).repository().close();
        }

        Id backUp() {
            try (Repository repository = cluster().repository().open()) {
                return backUp(repository);
            }
        }

        Id backUp(Repository repository) {
            time = time.plus(Duration.ofDays(1));
            try (SnapshotWriter writer = repository.write()) {
                writer.root()
                        .file(
                                "file",
                                NodeAttributes.of(0600, time),
                                time.toString().getBytes(StandardCharsets.UTF_8));
                List<String> tags = List.of(Backup.TAG, Backup.COMPLETE);
                return writer.finish(
                                tree -> new Snapshot(time, tree, Optional.empty(), List.of("/"), name, "", tags, ""))
                        .id();
            }
        }

        void verify(Id id) {
            try (Repository repository = cluster().repository().open()) {
                Backup backup = new Backups(repository).find(id.toString(), Optional.empty());
                var _ = new EvidenceStore(repository)
                        .add(Evidence.of(
                                Evidence.Kind.VERIFY,
                                backup,
                                time.plusSeconds(60),
                                Duration.ZERO,
                                Evidence.Verdict.OK,
                                "jangada test",
                                Map.of(),
                                List.of()));
            }
        }

        void forget(Id id) {
            try (Repository repository = cluster().repository().open()) {
                var _ = repository.forget(List.of(id));
            }
        }

        void copyTo(String target) {
            Cluster cluster = cluster();
            try (Repository repository = cluster.repository().open()) {
                var to = CopyTarget.named(
                        cluster,
                        folder.resolve(target).toString(),
                        Optional.of(cluster.repository().passphrase()));
                var _ = new CopyBackups(cluster, repository, to, Locale.ENGLISH)
                        .run(CopyBackups.Request.ALL, CopyBackups.Listener.NONE);
            }
        }

        void accept() {
            try (Repository repository = cluster().repository().open()) {
                var _ = new AcceptLosses(cluster(), repository).run(AcceptLosses.Listener.UNATTENDED);
            }
        }

        VanishedSnapshots losses() {
            try (Repository repository = cluster().repository().open()) {
                return new RecordedSnapshots(repository).vanished();
            }
        }

        List<Id> missed() {
            return losses().backups().stream()
                    .map(lost -> lost.backup().original())
                    .toList();
        }

        /** Leaves what release 1.1.0 has stored. */
        void keepOnlyRecords() throws IOException {
            try (Stream<Path> files = Files.walk(home.resolve(".local/state/jangada/records"), 3)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
