package dev.jangada.recovery.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.HostScripts;
import dev.jangada.hosts.procedure.LockStep;
import dev.jangada.hosts.procedure.PlanTarget;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.Procedure;
import dev.jangada.hosts.procedure.ProcedureListener;
import dev.jangada.hosts.procedure.ProcedureMessage;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.hosts.procedure.ProcedureProgress;
import dev.jangada.hosts.procedure.ProcedureProgress.Phase;
import dev.jangada.hosts.procedure.ProcedureRunner;
import dev.jangada.hosts.procedure.ProcedureState;
import dev.jangada.hosts.procedure.Step;
import dev.jangada.hosts.procedure.StepKind;
import dev.jangada.hosts.procedure.StepKind.Scope;
import dev.jangada.hosts.procedure.StepKind.Stage;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.FakeHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runner executes a procedure that has nothing to do with etcd. The test is here because {@link FakeHost} is. */
@Tag("gate")
@Tag("recovery")
class OtherProcedureTest {

    private static final List<String> HOSTS = List.of("a", "b");
    private static final Kind LOCK = new Kind(LockStep.CODE, Scope.ALL_AT_ONCE, Stage.LOCK, true);
    private static final Kind ISSUE = new Kind("issue", Scope.WORKSTATION, Stage.PREPARE, false);
    private static final Kind RESTART = new Kind("restart", Scope.ONE_BY_ONE, Stage.COMMIT, true);

    private final List<String> events = new CopyOnWriteArrayList<>();
    private String failing = "restart b";

    @TempDir
    private Path folder;

    private record Kind(String code, Scope scope, Stage stage, boolean isUndoable) implements StepKind {
        @Override
        public Message title() {
            return ProcedureMessage.STEP;
        }

        @Override
        public Message description() {
            return ProcedureMessage.STEP;
        }

        @Override
        public List<String> journalCommands() {
            return List.of();
        }
    }

    private record Renewal(String id, String token, List<PlannedStep> steps, PlanTarget target)
            implements ProcedurePlan {
        @Override
        public JsonNode toJson() {
            return Json.object().put("token", token);
        }
    }

    private final class RecordedStep implements Step {
        private final String name;

        RecordedStep(String name) {
            this.name = name;
        }

        @Override
        public void run() {
            if (name.equals(failing)) {
                throw new Problem(ExitCode.FAILED, ProcedureMessage.NO_PLAN, name);
            }
            events.add(name);
        }

        @Override
        public void undo() {
            events.add("undo " + name);
        }

        @Override
        public boolean hasCommitted() {
            return events.contains(name);
        }
    }

    /** Runs the procedure until its last step fails on the second host. */
    private ProcedureRunner interrupted() {
        JournalFolder run = new JournalFolders(folder.resolve("runs")).create();
        var plan = new Renewal(
                run.id(),
                "token",
                List.of(
                        new PlannedStep(LOCK, HOSTS),
                        new PlannedStep(ISSUE, List.of()),
                        new PlannedStep(RESTART, HOSTS)),
                PlanTarget.UNKNOWN);
        Map<String, FakeHost> fakes =
                Map.of("a", new FakeHost("a", folder.resolve("a")), "b", new FakeHost("b", folder.resolve("b")));
        HostConnections hosts = HostConnections.connect(
                HOSTS.stream()
                        .map(name -> FakeHost.inInventory(name, "127.0.0.1"))
                        .toList(),
                List.of(),
                host -> Objects.requireNonNull(fakes.get(host.name())));
        var procedure = new Procedure() {
            @Override
            public ProcedurePlan plan() {
                return plan;
            }

            @Override
            public Step step(StepKind type, Optional<String> host) {
                return type.equals(LOCK)
                        ? new LockStep(
                                new HostScripts(hosts.get(host.orElseThrow()), plan.id()), plan, Optional.empty())
                        : new RecordedStep(
                                type.code() + host.map(name -> " " + name).orElse(""));
            }
        };
        var runner = new ProcedureRunner(procedure, hosts, run, ProcedureListener.NONE);
        assertThatThrownBy(() -> runner.run(() -> "done"))
                .isInstanceOfSatisfying(
                        Problem.class,
                        problem -> assertThat(problem.message()).isEqualTo(ProcedureMessage.STEP_FAILED));
        assertThat(events).containsExactly("issue", "restart a");
        assertThat(folder.resolve("b/var/lib/jangada/recovery/active")).exists();
        return runner;
    }

    @Test
    void resumesWithoutPreparingAgain() {
        ProcedureRunner runner = interrupted();
        var progress = ProcedureProgress.of(runner.procedure().plan(), runner.folder());
        assertThat(progress.phase()).isEqualTo(Phase.STOPPED);
        assertThat(progress.current()).hasValue(RESTART);

        failing = "";
        assertThat(runner.run(() -> "done")).isEqualTo("done");
        assertThat(events).containsExactly("issue", "restart a", "restart a", "restart b");
        assertThat(ProcedureState.of(runner.folder())).isEqualTo(ProcedureState.DONE);
    }

    @Test
    void abortsWhatCanBeUndoneAndUnlocks() {
        ProcedureRunner runner = interrupted();
        events.clear();

        assertThat(runner.abort(() -> "aborted")).isEqualTo("aborted");
        assertThat(events).containsExactlyInAnyOrder("undo restart a", "undo restart b");
        assertThat(folder.resolve("b/var/lib/jangada/recovery/active")).doesNotExist();
        assertThat(ProcedureState.of(runner.folder())).isEqualTo(ProcedureState.ABORTED);
    }
}
