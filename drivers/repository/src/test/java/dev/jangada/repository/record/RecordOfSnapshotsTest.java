package dev.jangada.repository.record;

import static dev.jangada.repository.play.Scenario.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.KeyMigration;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FaultyBackend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.lock.LockTiming;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.play.FileTree;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.play.Restic;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.prune.PruneResult;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("repository")
class RecordOfSnapshotsTest {

    @TempDir
    private Path folder;

    private Path storage;
    private int saved;

    @BeforeEach
    void create() {
        storage = folder.resolve("repository");
        Play.init(storage).close();
    }

    /** @param machine the name of its state directory; empty for a Pod, which has none */
    private <T> T on(String machine, Function<Repository, T> work) {
        RepositoryOptions options = Play.options()
                .withLocks(new LockTiming(Duration.ofMinutes(5), Duration.ofMinutes(30), Duration.ofNanos(1)));
        try (Repository repository = Repository.open(
                new LocalBackend(storage),
                Play.passphrase(),
                machine.isEmpty() ? options : options.withRecords(folder.resolve(machine)))) {
            return work.apply(repository);
        }
    }

    private Id save(Repository repository) {
        return save(repository, Play.snapshot("test"));
    }

    private Id save(Repository repository, Function<Id, Snapshot> document) {
        try (var writer = repository.write()) {
            writer.root()
                    .file("file", NodeAttributes.of(0600, Instant.EPOCH), FileTree.noise(new Random(saved++), 100));
            return writer.finish(document).id();
        }
    }

    private SnapshotLosses losses(String machine) {
        return on(machine, repository -> repository.record().losses());
    }

    private static PruneResult prune(Repository repository) {
        return repository.prune(new PruneOptions(0, 0), _ -> true).orElseThrow();
    }

    private void assertPruneRefuses(String machine) throws IOException {
        List<Path> packs = files("data");
        assertThatThrownBy(() -> on(machine, RecordOfSnapshotsTest::prune))
                .satisfies(problem("snapshots-not-accounted-for"));
        assertThat(files("data")).isEqualTo(packs);
    }

    private List<Path> files(String directory) throws IOException {
        if (Files.notExists(storage.resolve(directory))) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(storage.resolve(directory))) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private void delete(String... paths) throws IOException {
        for (String path : paths) {
            for (Path file : files(path)) {
                Files.delete(file);
            }
        }
    }

    private void setBackTo(List<Path> earlier) throws IOException {
        for (Path file : files("")) {
            if (!earlier.contains(file)) {
                Files.delete(file);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "workstation"})
    void aVanishedSnapshotKeepsItsDataAndIsPutBack(String machine) throws IOException {
        Id lost = on(machine, this::save);
        delete("snapshots");
        on(machine, this::save);

        assertThat(losses(machine).vanished()).containsOnlyKeys(lost);
        assertPruneRefuses(machine);

        assertThat(this.<Set<Id>>on(machine, repository -> repository.putBack(Set.of(lost))))
                .containsExactly(lost);
        on(machine, RecordOfSnapshotsTest::prune);
        assertThat(on(machine, repository -> repository.snapshots().all()).values())
                .extracting(Snapshot::original)
                .containsExactly(Optional.of(lost), Optional.empty());
        assertThat(on(machine, repository -> repository.check(PackSelection.all()))
                        .findings())
                .isEmpty();
    }

    @Test
    void aSnapshotThatWasPutBackIsNoRewriteOfAnotherWithItsTime() throws IOException {
        Function<Repository, Id> saveAtEpoch = repository -> save(
                repository,
                tree -> new Snapshot(
                        Instant.EPOCH, tree, Optional.empty(), List.of("/"), "test", "", List.of(), "jangada"));
        Id first = on("", saveAtEpoch);
        delete("snapshots");
        on("", repository -> repository.putBack(Set.of(first)));
        Id second = on("", saveAtEpoch);

        delete("snapshots/" + second);

        assertThat(losses("").vanished()).containsOnlyKeys(second);
    }

    @Test
    void aSnapshotWithoutItsDataIsNotPutBackAndItsLossCanBeAccepted() throws IOException {
        Id lost = on("", this::save);
        delete("snapshots", "data");
        on("", this::save);

        assertThat(this.<Set<Id>>on("", repository -> repository.putBack(Set.of(lost))))
                .isEmpty();
        assertThat(on("", Repository::acceptLosses).vanished()).containsOnlyKeys(lost);

        assertThat(losses("").isEmpty()).isTrue();
        assertThat(on("", RecordOfSnapshotsTest::prune).removedPacks()).isPositive();
    }

    @Test
    void aMachineRemembersTheRecordThatHasVanishedWithTheSnapshotsAndStoresItAgain() throws IOException {
        Id lost = on("workstation", this::save);
        delete("snapshots", "record", "status");
        on("workstation", this::save);

        assertThat(losses("").vanished()).containsOnlyKeys(lost);
    }

    /** The laptop's copy of the record is complete in itself, but lacks what the server has added since. */
    @ParameterizedTest
    @ValueSource(strings = {"record", "record status"})
    void theCopyOfOneMachineDoesNotReplaceALostRecord(String directories) throws IOException {
        on("laptop", this::save);
        Id lost = on("server", this::save);
        delete(directories.split(" ", -1));
        delete("snapshots/" + lost);

        assertPruneRefuses("laptop");
        on("laptop", this::save);
        assertPruneRefuses("laptop");
        assertPruneRefuses("");
        assertThat(this.<Set<Id>>on("server", repository -> repository.putBack(Set.of(lost))))
                .containsExactly(lost);

        on("server", Repository::acceptLosses);
        assertThat(List.of(losses("laptop"), losses("server"), losses(""))).containsOnly(SnapshotLosses.NONE);
    }

    @Test
    void aRecordThatTheStorageRefusesIsKeptOnTheMachineAndIsNotLost() throws IOException {
        var onlyRestic = new FaultyBackend(new LocalBackend(storage), (what, handle) -> {
            if (what.equals("save") && handle.kind() == FileKind.RECORD) {
                throw new Problem(ExitCode.FAILED, RepositoryMessage.READ_ONLY, handle);
            }
        });
        Id id;
        try (Repository repository =
                Repository.open(onlyRestic, Play.passphrase(), Play.options().withRecords(folder.resolve("server")))) {
            id = save(repository);
        }
        assertThat(files("record")).isEmpty();
        assertThat(losses("server")).isEqualTo(SnapshotLosses.NONE);

        delete("snapshots");
        on("server", this::save);
        assertThat(losses("").vanished()).containsOnlyKeys(id);
        assertThat(losses("").isRecordLost()).isFalse();
    }

    @Test
    void aReadThatTheStorageHasRefusedDoesNotMarkTheRecordAsLost() {
        on("server", this::save);
        var isRefusing = new AtomicBoolean();
        var expired = new FaultyBackend(new LocalBackend(storage), (what, handle) -> {
            if (isRefusing.get()) {
                throw new Problem(ExitCode.FAILED, RepositoryMessage.READ_ONLY, handle);
            }
        });
        try (Repository repository =
                Repository.open(expired, Play.passphrase(), Play.options().withRecords(folder.resolve("server")))) {
            isRefusing.set(true);
            assertThatThrownBy(repository.record()::losses).isInstanceOf(Problem.class);
            isRefusing.set(false);
            save(repository);
        }

        assertThat(losses("")).isEqualTo(SnapshotLosses.NONE);
    }

    /** The new backup must not make the repository look like one of an earlier release. */
    @ParameterizedTest
    @ValueSource(strings = {"snapshots record", "snapshots record status", "record"})
    void aPodNoticesThatTheRecordHasVanished(String directories) throws IOException {
        on("", this::save);
        delete(directories.split(" ", -1));
        on("", this::save);

        assertThat(losses("").isRecordLost()).isTrue();
        assertPruneRefuses("");

        on("", Repository::acceptLosses);
        assertThat(losses("").isEmpty()).isTrue();
    }

    @Test
    void aDamagedRecordIsLostUnlessAMachineHasItsCopy() throws IOException {
        on("workstation", this::save);
        for (Path file : files("record")) {
            Files.write(file, new byte[] {1, 2, 3});
        }

        assertPruneRefuses("");
        on("workstation", RecordOfSnapshotsTest::prune);
        assertThat(losses("").isEmpty()).isTrue();
    }

    @Test
    void aStorageThatWasSetBackIsNoticedEvenAfterOthersHaveGoneOnWithIt() throws IOException {
        on("workstation", this::save);
        List<Path> earlier = files("");
        Id lost = on("workstation", this::save);
        setBackTo(earlier);
        for (int night = 0; night < 3; night++) {
            on("", this::save);
            on("", RecordOfSnapshotsTest::prune);
        }

        assertThat(losses("workstation").vanished()).containsOnlyKeys(lost);
    }

    @Test
    void aMachineThatMayOnlyReadCanAcceptWhatOnlyItHasMissed() throws IOException {
        on("", this::save);
        List<Path> earlier = files("");
        Id lost = on("", this::save);
        assertThat(losses("puller").isEmpty()).isTrue();
        setBackTo(earlier);
        var readOnly = new FaultyBackend(new LocalBackend(storage), (what, handle) -> {
            if (what.equals("save")) {
                throw new Problem(ExitCode.FAILED, RepositoryMessage.READ_ONLY, handle);
            }
        });

        try (Repository repository =
                Repository.open(readOnly, Play.passphrase(), Play.options().withRecords(folder.resolve("puller")))) {
            assertThat(repository.acceptLosses().vanished()).containsOnlyKeys(lost);
            assertThat(losses("puller").isEmpty()).isTrue();

            delete("snapshots");
            assertThatThrownBy(repository::acceptLosses).satisfies(problem("read-only"));
        }
    }

    @Test
    void aRecordThatCannotBeListedStopsPrunesAndNoReader() throws IOException {
        Id id = on("", this::save);
        delete("record");
        Files.delete(storage.resolve("record/index"));
        Files.createFile(storage.resolve("record/index"));

        assertThat(on("", repository -> repository.snapshots().all()).keySet()).containsExactly(id);
        assertPruneRefuses("");
    }

    /** Retention would replace a backup that is taken for damaged. */
    @Test
    void oneEmptyListingOfTheIndexIsNoDamage() {
        on("", this::save);
        var isNextEmpty = new AtomicBoolean(true);
        Backend wrong = listingNothing(new LocalBackend(storage), storage.toString(), FileKind.INDEX, isNextEmpty);

        try (Repository repository = Repository.open(wrong, Play.passphrase(), Play.options())) {
            assertThat(repository.check(PackSelection.all()).findings()).isEmpty();
        }
        assertThat(isNextEmpty).isFalse();
    }

    @Test
    void oneEmptyListingOfTheIndexDoesNotFailACopyThroughTheCache() {
        Id id = on("", this::save);
        var isNextEmpty = new AtomicBoolean(true);
        Backend wrong = listingNothing(new LocalBackend(storage), storage.toString(), FileKind.INDEX, isNextEmpty);

        try (Repository from =
                        Repository.open(wrong, Play.passphrase(), Play.options().withCache(folder.resolve("cache")));
                Repository to = Play.init(folder.resolve("copy"))) {
            assertThat(from.copyTo(to, List.of(id), _ -> {}, (_, damage) -> {
                                throw damage;
                            })
                            .snapshots())
                    .hasSize(1);
        }
        assertThat(isNextEmpty).isFalse();
    }

    /** Volume backups would go to the former directory, and the locks of the present one would not be renewed. */
    @Test
    void oneEmptyListingDoesNotUndoAMigration() {
        on("", repository -> {
            Id snapshot = save(repository.createNested());
            repository.nestedRepository().keyMigration().move(KeyMigration.Listener.NONE);
            return snapshot;
        });
        var isNextEmpty = new AtomicBoolean(true);
        Backend wrong =
                listingNothing(new LocalBackend(storage), Handle.NESTED_DIRECTORY, FileKind.SNAPSHOT, isNextEmpty);

        try (Repository repository = Repository.open(wrong, Play.passphrase(), Play.options())) {
            assertThat(repository.nested().orElseThrow().location()).endsWith(Handle.OWN_KEY_DIRECTORY);
        }
        assertThat(isNextEmpty).isFalse();
    }

    private static Backend listingNothing(Backend real, String directory, FileKind kind, AtomicBoolean isNextEmpty) {
        return (Backend) Proxy.newProxyInstance(
                Backend.class.getClassLoader(), new Class<?>[] {Backend.class}, (_, method, arguments) -> {
                    if (method.getName().equals("list")
                            && real.location().endsWith(directory)
                            && arguments[0] == kind
                            && isNextEmpty.getAndSet(false)) {
                        return null;
                    }
                    try {
                        Object result = method.invoke(real, arguments);
                        return result instanceof Backend nested
                                ? listingNothing(nested, directory, kind, isNextEmpty)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /** After 100 generations, the checkpoints no longer name the files that the absent machine has. */
    @ParameterizedTest
    @ValueSource(ints = {3, 105})
    void whatOtherMachinesRemoveIsNoLossAndTheRecordStaysSmall(int nights) throws IOException {
        Id last = on("laptop", this::save);
        for (int night = 0; night < nights; night++) {
            Id old = last;
            last = on("server", repository -> {
                Id id = save(repository);
                var _ = repository.forget(List.of(old));
                prune(repository);
                return id;
            });
        }

        assertThat(losses("laptop").isEmpty()).isTrue();
        assertThat(files("record"))
                .singleElement()
                .satisfies(file -> assertThat(Files.size(file)).isLessThan(5000));
        assertThat(Stream.concat(files("../laptop").stream(), files("../server").stream()))
                .hasSize(2);
    }

    @Test
    void writersThatBeginTheRecordAtTheSameTimeAreAllInIt() throws IOException {
        Set<Id> ids = ConcurrentHashMap.newKeySet();
        Workers.forEach(List.of("", "one", "two", "three"), 4, machine -> ids.add(on(machine, this::save)));
        assertThat(losses("").isEmpty()).isTrue();
        delete("snapshots");

        assertThat(losses("").vanished()).containsOnlyKeys(ids);
    }

    @Test
    void aRepositoryOfAnEarlierReleaseGetsARecordOfWhatItHas() throws IOException {
        Id old = on("", this::save);
        delete("record", "status");
        assertThat(losses("").isEmpty()).isTrue();

        on("", this::save);
        delete("snapshots/" + old);

        assertThat(losses("").vanished()).containsOnlyKeys(old);
    }

    @Test
    void theFirstWriterAlsoRecordsTheVolumeBackupsOfAnEarlierRelease() throws IOException {
        on("", this::save);
        Id old = on("", repository -> save(repository.createNested()));
        delete("record", "volume-record", "status");

        on("", this::save);
        delete("volumes/snapshots/" + old);

        SnapshotLosses losses =
                on("", repository -> repository.nested().orElseThrow().record().losses());
        assertThat(losses.vanished()).containsOnlyKeys(old);
    }

    @Test
    void theRecordOfTheVolumesOutlastsTheirDirectoryAndFollowsAMigration() throws IOException {
        on("", repository -> save(repository.createNested()));
        Set<Id> moved = on("", repository -> {
            KeyMigration migration = repository.nestedRepository().keyMigration();
            migration.move(KeyMigration.Listener.NONE);
            migration.deleteOld();
            assertThat(repository
                            .nestedRepository()
                            .record()
                            .orElseThrow()
                            .losses()
                            .isEmpty())
                    .isTrue();
            return repository.nested().orElseThrow().snapshots().ids();
        });
        delete("volumes", "volume-data");

        assertThat(on(
                                "",
                                repository -> repository
                                        .nestedRepository()
                                        .record()
                                        .orElseThrow()
                                        .losses())
                        .vanished())
                .containsOnlyKeys(moved);
    }

    @Test
    void aMigrationDoesNotDeleteTheDataOfAVanishedVolumeBackup() throws IOException {
        Id lost = on("", repository -> save(repository.createNested()));
        on("", repository -> save(repository.createNested()));
        delete("volumes/snapshots/" + lost);

        assertThatThrownBy(() -> on("", repository -> {
                    repository.nestedRepository().keyMigration().move(KeyMigration.Listener.NONE);
                    return true;
                }))
                .satisfies(problem("snapshots-not-accounted-for"));
    }

    @Test
    @Tag("lab")
    void resticChecksTheRepositoryAndOnlyItsRemovalOfOurSnapshotsIsALoss() throws IOException {
        Id tagged = on("", this::save);
        Id removed = on("", this::save);
        Restic restic = Restic.on(storage, Play.PASSPHRASE);
        restic.mustCheckClean();

        restic.must(
                "backup",
                "--tag",
                "foreign",
                Files.writeString(folder.resolve("notes"), "text").toString());
        on("", RecordOfSnapshotsTest::prune);
        Id foreign = on("", repository -> repository.snapshots().all()).entrySet().stream()
                .filter(entry -> entry.getValue().tags().contains("foreign"))
                .findFirst()
                .orElseThrow()
                .getKey();
        restic.must("forget", foreign.toString());
        restic.must("tag", "--add", "mine", tagged.toString());
        assertThat(losses("").isEmpty()).isTrue();
        restic.must("forget", "--prune", removed.toString());
        assertThat(losses("").vanished()).containsOnlyKeys(removed);

        on("", Repository::acceptLosses);
        on("", RecordOfSnapshotsTest::prune);
        restic.mustCheckClean();
    }
}
