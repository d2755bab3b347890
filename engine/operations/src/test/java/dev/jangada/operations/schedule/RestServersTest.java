package dev.jangada.operations.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;
import static org.assertj.core.api.Assertions.tuple;

import dev.jangada.backup.changes.ChangeFilter;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.changes.FoldResult;
import dev.jangada.backup.changes.Timeline;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.backup.schedule.StepRunner;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.lab.FakeRestServer;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.StorageServer;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.continuous.SwitchRecorder;
import dev.jangada.operations.repository.CopyBackups;
import dev.jangada.operations.repository.CopyTarget;
import dev.jangada.operations.repository.PruneRepository;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.prune.PruneOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unattended work on REST servers. */
@Tag("release")
@Tag("storage")
@Standalone
class RestServersTest {

    @TempDir
    private Path folder;

    private static FoldResult fold(StoredNights stored, Path directory) {
        return ChangeWriter.open(stored.repository(), StoredNights.CLUSTER, directory.resolve("spool"), 1 << 20)
                .fold(Instant.now(), "jangada test");
    }

    @Test
    void scheduledRunsLeaveRemovalsToAnAppendOnlyServer() {
        try (StorageServer server = StorageServer.rest(folder.resolve("served"), "--append-only");
                var stored =
                        new StoredNights(folder, "retention: {keepLast: 1}\n", "rest:" + server.endpoint() + "/r")) {
            stored.backUpWith(0, "db");
            stored.backUpWith(1, "db");
            Cluster cluster = stored.cluster();

            var steps = new BackupSteps(cluster, Optional.empty(), _ -> {});
            try (SharedRepository repository = steps.repository()) {
                List<Work> removals = Stream.concat(
                                steps.works(new StepRetries(_ -> {}, Duration.ZERO)).stream(),
                                new VolumeUpkeep(
                                                cluster,
                                                StoredNights.CLUSTER,
                                                repository,
                                                () -> fail("nothing is damaged"),
                                                () -> fail("nothing is damaged"))
                                        .works().stream())
                        .filter(work -> work.step() == Step.FORGET || work.step() == Step.PRUNE)
                        .toList();
                RunStatus status = new StepRunner(
                                StoredNights.CLUSTER,
                                "test",
                                Optional.empty(),
                                Locale.ENGLISH,
                                cluster.clock(),
                                Duration.ofMinutes(5))
                        .run(removals, Optional::empty);

                assertThat(status.steps())
                        .hasSize(4)
                        .extracting(
                                StepResult::outcome,
                                step -> step.failure().orElseThrow().code())
                        .containsOnly(tuple(StepResult.Outcome.SKIPPED, "left-to-server"));
            }
            assertThat(stored.volumes()).containsExactly("db@0", "db@1");
        }
    }

    @Test
    void anAppendOnlyCopyIsReadWithoutAnAlarm() throws IOException {
        try (StorageServer server = StorageServer.rest(folder.resolve("served"), "--append-only");
                var copy = new StoredNights(
                        Files.createDirectory(folder.resolve("copy")), "", "rest:" + server.endpoint() + "/r");
                var stored = new StoredNights(
                        folder,
                        "copies: [{name: vault, url: '" + copy.repository().location() + "', verify: always}]\n")) {
            for (int night = 0; night < 2; night++) {
                stored.backUpWith(night, "db");
                var steps = new CopySteps(
                        stored.cluster(),
                        stored.cluster().settings().copies().getFirst(),
                        Locale.ENGLISH,
                        stored::repository,
                        /* isPaused= */ false);
                try (var report = new RunReport(stored.cluster(), Locale.ENGLISH)) {
                    RunStatus status = new PartRunner(
                                    stored.cluster(), Locale.ENGLISH, Optional.empty(), report, _ -> {})
                            .run(steps);

                    assertThat(status.steps())
                            .extracting(StepResult::step, StepResult::outcome, StepResult::warnings)
                            .containsExactly(
                                    tuple(Step.COPY, StepResult.Outcome.OK, List.of()),
                                    tuple(Step.VERIFY, StepResult.Outcome.OK, List.of()),
                                    tuple(Step.FORGET, StepResult.Outcome.SKIPPED, List.of()),
                                    tuple(Step.PRUNE, StepResult.Outcome.SKIPPED, List.of()));
                }
            }
        }
    }

    @Test
    void aPruneOnTheServerDeletesTheRecentFilesThatTheRecorderMayNot() {
        try (StorageServer server = StorageServer.rest(folder.resolve("served"), "--append-only");
                var stored = new StoredNights(folder, "", "rest:" + server.endpoint() + "/r")) {
            stored.backUp(0);
            stored.recordUpTo(3);
            fold(stored, folder);
            assertThat(fold(stored, folder).warnings()).isEmpty();
            stored.catchUp(3, 14);
            fold(stored, folder);
            assertThat(fold(stored, folder).warnings())
                    .extracting(Problem::code)
                    .containsExactly("changes-pile-up");

            RepositoryOpener opener = stored.cluster().repository();
            try (Repository onServer = opener.open(
                    RepositoryLocation.parse(folder.resolve("served/r").toString()), opener.passphrase())) {
                var _ = new PruneRepository(stored.cluster(), onServer)
                        .run(PruneOptions.DEFAULT, PruneRepository.Listener.ALL);
            }

            assertThat(stored.repository().recent().list()).isEmpty();
            assertThat(changes(stored)).hasSize(14);
        }
    }

    private static List<Change> changes(StoredNights stored) {
        ChangeLog log = ChangeLog.open(stored.repository(), StoredNights.CLUSTER);
        Timeline timeline = log.live().orElseThrow();
        var all = new ArrayList<Change>();
        log.read(timeline.id(), 1, timeline.last().revision(), ChangeFilter.ALL).forEachRemaining(all::add);
        return all;
    }

    @Test
    void resticsServerIsRefusedForARecorderAndTakesFoldedChangesAsACopy() throws IOException {
        Path first = Files.createDirectory(folder.resolve("first"));
        try (var server = new FakeRestServer();
                var source = new StoredNights(first, "");
                var target = new StoredNights(folder, "", server.url("r"))) {
            assertThat(((FakeUser) target.cluster().notices()).warnings()).containsExactly("rest-no-recent-files");
            assertThat(SwitchRecorder.obstacle(target.cluster()))
                    .map(Problem::code)
                    .contains("rest-no-recent-files");
            assertThatThrownBy(new SwitchRecorder(target.cluster(), StoredNights.CLUSTER, target.repository())::on)
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("rest-no-recent-files"));

            source.backUpWith(0, "db");
            source.recordUpTo(2);
            fold(source, first);
            source.catchUp(2, 3);
            CopyBackups.Result copied = new CopyBackups(
                            source.cluster(), source.repository(), CopyTarget.of(target.repository()), Locale.ENGLISH)
                    .run(CopyBackups.Request.ALL, CopyBackups.Listener.NONE);

            assertThat(copied.exitCode()).isEqualTo(ExitCode.DONE);
            assertThat(copied.warnings()).isEmpty();
            assertThat(target.volumes()).containsExactly("db@0");
            assertThat(changes(target)).hasSize(2);
        }
    }
}
