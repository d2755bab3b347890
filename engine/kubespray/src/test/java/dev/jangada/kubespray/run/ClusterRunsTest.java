package dev.jangada.kubespray.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.plan.WrittenInventories;
import dev.jangada.kubespray.playbook.Passwords;
import dev.jangada.kubespray.playbook.Playbook;
import dev.jangada.kubespray.playbook.PlaybookEvent;
import dev.jangada.kubespray.playbook.PlaybookListener;
import dev.jangada.kubespray.playbook.PlaybookRunner;
import dev.jangada.kubespray.playbook.SecretMask;
import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.kubespray.toolchain.Toolchain;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("installation")
class ClusterRunsTest {

    private static final PlaybookListener SILENT = new PlaybookListener() {
        @Override
        public void on(PlaybookEvent event) {
            // Only the journal counts here.
        }

        @Override
        public void printed(String line) {
            // Only the log counts here.
        }
    };

    @TempDir
    private Path folder;

    private final List<Problem> warnings = new ArrayList<>();
    private ClusterRuns runs;

    @BeforeEach
    void create() {
        runs = new ClusterRuns(folder, warnings::add);
    }

    private RunRecorder begin(Action action, String cluster, String... hosts) {
        return runs.begin(
                new RunPlan(
                        action,
                        hosts.length == 0 ? List.of("node1") : List.of(hosts),
                        List.of(Playbook.of("cluster.yml")),
                        List.of(),
                        List.of(),
                        Map.of("cluster_name", "own")),
                cluster,
                new Toolchain(KubesprayReleases.of("2.31.0"), folder, "0", folder.resolve("no-python"), Json.object()),
                "jangada cluster " + action.word(),
                Optional.of(true),
                SILENT);
    }

    private static PlaybookEvent event(double time, String type, String name) {
        ObjectNode json = Json.object()
                .put("event", type)
                .put("time", time)
                .put("name", name)
                .put("host", name);
        return new PlaybookEvent(json);
    }

    /** A run in which etcd takes a minute, and Kubernetes the rest of the time. */
    private ClusterRun done(Action action, String cluster, int seconds, int exit, String... hosts) {
        try (RunRecorder recorder = begin(action, cluster, hosts)) {
            recorder.on(event(1000, "playbook", "cluster.yml"));
            recorder.on(event(1000, "play", "Install"));
            recorder.on(event(1000, "task", "etcd"));
            recorder.on(event(1060, "task", "Kubernetes"));
            if (exit != 0) {
                recorder.on(new PlaybookEvent(event(1061, "result", "node1")
                        .json()
                        .put("status", "failed")
                        .put("message", "no space left")));
            }
            PlaybookEvent recap = event(1000 + seconds, "recap", "");
            recap.json().putObject("hosts").putObject("node1").put("ok", 2).put("failures", exit);
            recorder.on(recap);
            recorder.end(exit);
            return recorder.clusterRun();
        }
    }

    @Test
    void aRunIsComparedWithTheLastOneThatDidTheSameAndSucceeded() {
        ClusterRun first = done(Action.INSTALL, "shop", 600, 0);
        done(Action.INSTALL, "shop", 60, 2);
        done(Action.INSTALL, "other", 60, 0);
        done(Action.SCALE, "shop", 60, 0);
        ClusterRun now = done(Action.INSTALL, "shop", 500, 0);
        assertThat(runs.before(now)).hasValue(first);
        assertThat(runs.last(Action.INSTALL, "shop")).hasValue(now);
        RunReport report = RunReport.of(first);
        assertThat(report.slowest(1)).extracting(RunReport.Task::name).containsExactly("Kubernetes");
        assertThat(report.left("Install", "etcd")).hasValue(Duration.ofMinutes(10));
        assertThat(report.left("Install", "Kubernetes")).hasValue(Duration.ofMinutes(9));
        assertThat(report.left("Install", "new task")).isEmpty();
    }

    @Test
    void aReportHasTheFailuresAndTheRecap() {
        RunReport report = RunReport.of(done(Action.UPGRADE, "shop", 60, 2));
        assertThat(report.failures())
                .containsExactly(new RunReport.Failure("node1", "Kubernetes", "no space left", false));
        assertThat(report.recap()).isEqualTo(Map.of("node1", Map.of("ok", 2, "failures", 2)));
    }

    @Test
    void aClusterIsChangedByOneRunAtATime() throws IOException {
        ClusterRun run;
        try (RunRecorder recorder = begin(Action.INSTALL, "shop")) {
            run = recorder.clusterRun();
            assertThat(RunState.of(run)).isEqualTo(RunState.RUNNING);
            assertThatThrownBy(() -> begin(Action.SCALE, "shop"))
                    .hasMessageContaining("Another run is changing shop")
                    .hasMessageContaining(run.folder().id());
            begin(Action.SCALE, "other").close();
            recorder.printed("PLAY [Install]");
        }
        // Jangada was killed: there is no end, and no lock.
        assertThat(RunState.of(run)).isEqualTo(RunState.LOST);
        Path password = Files.writeString(run.folder().path().resolve("become-password-file"), "Typed-Secret-61");
        begin(Action.SCALE, "shop").close();
        assertThat(password).doesNotExist();
        assertThat(run.log()).hasContent("PLAY [Install]");
    }

    @Test
    void aRunWhoseAnsibleCannotBeStartedHasFailed() {
        Path inventory =
                Path.of(System.getProperty("jangada.root"), "engine/kubespray/src/test/inventories/right-single.yaml");
        var release = KubesprayReleases.of("2.31.0");
        try (RunRecorder recorder = begin(Action.INSTALL, "shop")) {
            var runner = new PlaybookRunner(
                    new Toolchain(release, folder, "0", folder.resolve("no-python"), Json.object()),
                    inventory,
                    folder.resolve("facts"),
                    Passwords.NONE,
                    SecretMask.of(new PlannedCluster(WrittenInventories.read(inventory), release)));
            assertThatThrownBy(() -> recorder.run(List.of(Playbook.of("cluster.yml")), runner))
                    .hasMessageContaining("Ansible cannot be started");
            assertThat(RunState.of(recorder.clusterRun())).isEqualTo(RunState.FAILED);
        }
        assertThat(runs.installed("shop", installed())).isEmpty();
    }

    private static InstalledHosts installed(String... files) {
        return new InstalledHosts(
                Map.of("node1", InstalledHost.of(files.length == 0 ? InstalledHost.FILES : List.of(files))), Map.of());
    }

    @Test
    void whatWasInstalledIsKnownUntilTheClusterIsReset() {
        done(Action.INSTALL, "shop", 60, 0);
        done(Action.UPGRADE, "shop", 60, 2);
        assertThat(runs.installed("shop", installed()))
                .hasValueSatisfying(run -> assertThat(run.values()).containsEntry("cluster_name", "own"));
        assertThat(runs.installed("shop", installed("no file")))
                .as("snapshots of the hosts were restored")
                .isEmpty();
        done(Action.RESET, "shop", 60, 0);
        assertThat(runs.installed("shop", installed())).isEmpty();
    }

    @Test
    void hostsAreHalfAddedUntilARunOnThemSucceeds() {
        done(Action.SCALE, "shop", 60, 2, "node7", "node8");
        done(Action.REMOVE_NODE, "shop", 60, 0, "node8");
        done(Action.UPGRADE, "shop", 60, 0, "node1");
        done(Action.INSTALL, "shop", 60, 2, "node1", "node7");
        assertThat(runs.halfAdded("shop")).containsExactly("node7");
        assertThat(runs.halfAdded("other")).isEmpty();
        done(Action.SCALE, "shop", 60, 0, "node7");
        assertThat(runs.halfAdded("shop")).isEmpty();
    }

    /** As a full disk, a power cut or an editor leave it. */
    @ParameterizedTest
    @ValueSource(strings = {"", "{\"action\": \"inst", "null", "{}", "{\"begun\": \"yesterday\"}"})
    void aDamagedRunIsNamedAndStopsNoOther(String content) throws IOException {
        ClusterRun damaged = done(Action.INSTALL, "shop", 60, 0);
        Path file = damaged.folder().path().resolve("run.json");
        Files.writeString(file, content);
        ClusterRun next = done(Action.INSTALL, "shop", 60, 0);
        assertThat(runs.list()).containsExactly(next);
        assertThat(runs.before(next)).isEmpty();
        String id = damaged.folder().id();
        assertThat(warnings)
                .singleElement()
                .satisfies(
                        warning -> assertThat(warning).hasMessageContainingAll(file.toString(), "cluster log " + id));
        assertThatThrownBy(() -> runs.find(id)).hasMessageContaining(file.toString());
        assertThat(runs.log(id)).isEqualTo(damaged.log()).exists();
    }

    @Test
    void aRunWithADamagedJournalHasNoEnd() throws IOException {
        ClusterRun run = done(Action.INSTALL, "shop", 60, 0);
        Files.writeString(run.folder().journal(), "\0\0\0\0");
        assertThat(RunState.of(run)).isEqualTo(RunState.LOST);
        assertThat(RunReport.of(run).tasks()).isEmpty();
    }
}
