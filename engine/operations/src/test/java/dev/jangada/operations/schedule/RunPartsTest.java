package dev.jangada.operations.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.backup.schedule.StepResult.Outcome;
import dev.jangada.backup.schedule.StepRunner;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.lab.Ports;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.CopyBackups;
import dev.jangada.operations.repository.CopyTarget;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.check.ScrubPosition;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.settings.table.Cadence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parts of a scheduled run when something cannot be reached or read, or was killed. */
@Tag("gate")
@Tag("status")
class RunPartsTest {

    @TempDir
    private Path folder;

    private final List<String> notes = new ArrayList<>();

    private final ScheduledRun.Listener listener = new ScheduledRun.Listener() {
        @Override
        public void onNote(LocalizedMessage note) {
            notes.add(note.code());
        }
    };

    /** The settings of a cluster whose API server is not up yet. */
    private String unreachable() throws IOException {
        Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), """
                current-context: c
                clusters: [{name: c, cluster: {server: "http://127.0.0.1:%d"}}]
                contexts: [{name: c, context: {cluster: c}}]
                """.formatted(Ports.free()));
        return "  kubeconfig: " + kubeconfig + "\n";
    }

    private ScheduledRun.Result run(Cluster cluster, ScheduledRun.Rest rest) {
        return new ScheduledRun(cluster, Locale.ENGLISH, Optional.empty()).runRest(rest, listener);
    }

    @Test
    void volumesWaitForTheApiServerAndStoreOneRecord() throws IOException {
        try (var stored =
                new StoredNights(folder, unreachable() + "volumes: true\nschedule: {retryUnreachable: 3s}\n")) {
            Backup backup = stored.backUp(0);

            ScheduledRun.Result result = run(
                    stored.cluster(),
                    new ScheduledRun.Rest(Optional.of(backup.id().toString()), false, false));

            assertThat(notes).contains("trying-again");
            assertThat(Objects.requireNonNull(result.parts().get(ScheduledRun.Part.VOLUMES))
                            .exitCode())
                    .isEqualTo(ExitCode.FAILED);
            assertThat(stored.catalog().runs(Optional.empty())).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 2, true", "1, 1, false", "0, 0, false"})
    void volumesAreDueAgainIfAllOfThemHaveFailed(long volumes, long gaps, boolean isDue) throws IOException {
        try (var stored = new StoredNights(folder, "volumes: {every: 7d}\n")) {
            Files.createDirectories(RunStatusFile.folder(stored.cluster().stateFolder()));
            Instant begun = StoredNights.night(0);
            var create = new StepResult(
                    Step.CREATE,
                    gaps == 0 ? Outcome.OK : Outcome.INCOMPLETE,
                    begun,
                    Duration.ZERO,
                    gaps == 0 ? ExitCode.DONE : ExitCode.INCOMPLETE,
                    Optional.empty(),
                    List.of(),
                    Map.of("volumes", volumes, "gaps", gaps));
            RunStatusFile.ofVolumes(stored.cluster().stateFolder(), StoredNights.CLUSTER)
                    .write(RunStatus.of(
                            Optional.empty(),
                            StoredNights.CLUSTER,
                            "test",
                            begun,
                            begun,
                            List.of(create),
                            Optional.empty()));

            assertThat(VolumeSteps.isDue(stored.cluster(), StoredNights.CLUSTER, StoredNights.night(1)))
                    .isEqualTo(isDue);
        }
    }

    @Test
    void aKilledBackupIsReportedEvenIfItNeverReachedTheRepository() throws IOException {
        try (var stored = new StoredNights(folder, unreachable() + "schedule: {retryUnreachable: 0min}\n")) {
            Path locks = Files.createDirectories(
                    RunStatusFile.folder(stored.cluster().stateFolder()));
            Files.writeString(locks.resolve("jangada-cais.lock"), "1 running");

            for (int night = 0; night < 2; night++) {
                var _ = new ScheduledRun(stored.cluster(), Locale.ENGLISH, Optional.empty()).run(listener);
            }

            assertThat(notes).containsOnlyOnce("run-unfinished");
        }
    }

    @Test
    void aCopyWhoseDataMayNotBeReadRaisesNoAlarm() throws IOException {
        try (var copy = new StoredNights(Files.createDirectory(folder.resolve("copy")), "");
                var stored = new StoredNights(
                        folder,
                        "copies: [{name: archive, url: " + copy.repository().location() + "}]\n")) {
            stored.backUp(0);
            var repository = new SharedRepository(stored.cluster()
                    .withRepository(stored.cluster().settings().copies().getFirst()));
            new CopyBackups(stored.cluster(), stored.repository(), CopyTarget.of(copy.repository()), Locale.ENGLISH)
                    .run(CopyBackups.Request.ALL, CopyBackups.Listener.NONE);
            // All packs are due.
            copy.repository()
                    .status()
                    .save("scrub.json", new ScrubPosition(0, Instant.now(), Duration.ofDays(1), 1, 1).json());
            stored.beforeCall((call, file) -> {
                if (call.startsWith("load") && file instanceof Handle handle && handle.kind() == FileKind.PACK) {
                    throw new Problem(ExitCode.FAILED, RepositoryMessage.NOT_ALLOWED, handle);
                }
            });

            try (repository) {
                Work verify = new CopyVerification(repository, StoredNights.CLUSTER, Cadence.ALWAYS, _ -> false).work();
                RunStatus status = new StepRunner(
                                StoredNights.CLUSTER,
                                "test",
                                Optional.empty(),
                                Locale.ENGLISH,
                                stored.cluster().clock(),
                                Duration.ofMinutes(5))
                        .run(List.of(verify), Optional::empty);

                assertThat(status.exitCode()).isEqualTo(ExitCode.DONE);
                assertThat(status.steps().getFirst().outcome()).isEqualTo(Outcome.SKIPPED);
                assertThat(status.steps().getFirst().failure().map(Remark::code))
                        .contains("copy-not-readable");
            }
            assertThat(OpenDamage.read(copy.repository()).losses()).isEmpty();
        }
    }

    @Test
    void aKilledDrillIsRecordedAsOneThatCouldNotRun() throws IOException {
        try (var stored = new StoredNights(folder, unreachable() + "drill: {every: 7d, host: absent}\n")) {
            stored.backUp(0);
            Path locks = Files.createDirectories(
                    RunStatusFile.folder(stored.cluster().stateFolder()));
            Files.writeString(locks.resolve("jangada-cais@drill.lock"), "1 running");

            for (int night = 0; night < 2; night++) {
                var _ = run(stored.cluster(), new ScheduledRun.Rest(Optional.empty(), true, false));
            }

            var store = new EvidenceStore(stored.repository());
            assertThat(store.list(Optional.empty()).stream()
                            .filter(entry -> entry.kind() == Evidence.Kind.DRILL)
                            .flatMap(entry -> store.readDrill(entry).notRun().stream())
                            .map(Remark::code))
                    .containsOnlyOnce("run-unfinished");
        }
    }
}
