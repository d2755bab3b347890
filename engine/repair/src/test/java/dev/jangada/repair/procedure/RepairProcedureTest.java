package dev.jangada.repair.procedure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.HostJournals;
import dev.jangada.hosts.procedure.PlanTarget;
import dev.jangada.hosts.procedure.ProcedureListener;
import dev.jangada.hosts.procedure.ProcedureMessage;
import dev.jangada.hosts.procedure.ProcedureProgress;
import dev.jangada.hosts.procedure.ProcedureProgress.State;
import dev.jangada.hosts.procedure.ProcedureState;
import dev.jangada.hosts.procedure.StepKind.Scope;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs, resumes and aborts plans whose steps change files, with the real scripts. */
@Tag("gate")
@Tag("repair")
class RepairProcedureTest {

    private static final List<String> A = List.of("a");
    private static final List<String> BOTH = List.of("a", "b");

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final Path folder;
    private final Path etc;
    private final JournalFolder run;
    private final RepairAccess access;
    private final RepairDraft draft;
    private boolean isFailing = true;

    private record Parameters(List<String> paths, long revision) {}

    RepairProcedureTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.etc = Files.createDirectory(folder.resolve("etc"));
        this.run = new JournalFolders(folder.resolve("runs")).create();
        this.access = new FakeAccess(HostConnections.connect(
                BOTH.stream().map(name -> host(name).inInventory()).toList(), List.of(), host -> host(host.name())));
        this.draft = new RepairDraft(access);
    }

    private FakeHost host(String name) {
        return new FakeHost(name, folder.resolve(name));
    }

    private RepairStepType type(String code, Scope scope, Consumer<StepContext> action) {
        return RepairStepType.of(code, RepairMessage.RESTART_TITLE, RepairMessage.RESTART, scope, context -> {
            action.accept(context);
            events.add((context.step().code() + " " + context.host()).strip());
        });
    }

    private void addFiles(Consumer<KeptFiles> change) {
        draft.add(
                type("files-" + draft.steps().size(), Scope.ALL_AT_ONCE, context -> change.accept(context.files())), A);
    }

    private void addFailureOn(String host) {
        draft.add(
                type("fail", Scope.ONE_BY_ONE, context -> failIf(context.host().equals(host))), BOTH);
    }

    private void failIf(boolean condition) {
        if (isFailing && condition) {
            throw new Problem(ExitCode.FAILED, RepairMessage.NOT_RUNNING);
        }
    }

    private RepairProcedure interrupted() {
        RepairPlan plan = draft.toPlan(run.id(), RepairKind.REPAIR, List.of("cause"));
        var procedure = new RepairProcedure(plan, access, run, ProcedureListener.NONE);
        assertThatThrownBy(procedure::run)
                .isInstanceOfSatisfying(
                        Problem.class,
                        problem -> assertThat(problem.getCause())
                                .hasMessage(RepairMessage.NOT_RUNNING.in(Locale.ENGLISH)));
        isFailing = false;
        return procedure;
    }

    private String path(String name) {
        return etc.resolve(name).toString();
    }

    private String shell(String script) {
        return host("a").output("sh", "-ec", "cd \"$1\"; " + script, "sh", etc.toString());
    }

    private String tree() {
        return shell("find . -printf '%p %y %m %l\\n' -type f -exec sha256sum {} + | sort");
    }

    @Test
    void theHostsOfAStepDoNotRestartEtcdTogether() {
        draft.restart(BOTH, List.of("etcd"));
        draft.restart(List.of("b"), List.of("etcd"));
        RepairPlan plan = draft.toPlan(run.id(), RepairKind.REPAIR, List.of("cause"));

        assertThat(plan.steps().stream()
                        .filter(step -> step.type().code().startsWith("restart"))
                        .flatMap(step -> step.hosts().stream()
                                .map(host -> Restart.delay(plan, (RepairStep) step.type(), host)
                                        .toSeconds())))
                .containsExactly(0L, 3L, 0L);
    }

    @Test
    void anAbortRestoresFilesLinksAndDirectories() {
        var _ = shell("""
                echo old >'a file'; chmod 640 'a file'; echo target >target; ln -s target link; ln -s target other-link
                mkdir -m 750 directory; echo inside >directory/file; echo second >directory/second; echo stray >stray
                """);
        String before = tree();
        addFiles(files -> {
            files.write(path("a file"), "first".getBytes(UTF_8));
            files.write(path("link"), "through the link".getBytes(UTF_8));
            files.write(path("new/deep/file"), "new".getBytes(UTF_8));
            files.write(path("directory/file"), "changed".getBytes(UTF_8));
            files.remove(List.of(path("stray"), path("directory"), path("other-link"), path("never-there")));
        });
        addFiles(files -> files.write(path("a file"), "second".getBytes(UTF_8)));
        addFailureOn("b");
        RepairProcedure procedure = interrupted();
        assertThat(shell("cat 'a file' target; stat -c ' %a' 'a file' new/deep/file; ls"))
                .isEqualTo("secondthrough the link 640\n 600\na file\nlink\nnew\ntarget");

        assertThat(procedure.abort()).isEmpty();
        assertThat(tree()).isEqualTo(before);
        assertThat(folder.resolve("a/recovery/active")).doesNotExist();
    }

    @Test
    void aRepeatedStepSeesAndKeepsTheOriginalFile() {
        var _ = shell("printf old >target; ln -s target link");
        addFiles(files -> {
            files.write(
                    path("link"),
                    (new String(files.original(path("link")).orElseThrow(), UTF_8) + "+").getBytes(UTF_8));
            assertThat(files.original(path("new"))).isEmpty();
            files.write(path("new"), new byte[1]);
            failIf(true);
        });

        RepairReport report = interrupted().run();

        assertThat(etc.resolve("target")).hasContent("old+");
        assertThat(report.oldFiles()).containsOnlyKeys("a");
        assertThat(folder.resolve("a/recovery/" + run.id() + "/old/files-0" + path("target")))
                .hasContent("old");
    }

    @Test
    void aResumeSkipsWhatHasFinishedAndStillReportsIt() {
        RepairStepType note = type("note", Scope.WORKSTATION, context -> context.save("size", "42"))
                .reporting(context -> List.of(LocalizedMessage.of(
                        RepairMessage.NOT_READY, context.load("size").orElseThrow())));
        draft.add(note, List.of());
        addFailureOn("b");
        draft.add(note, List.of());
        RepairProcedure procedure = interrupted();
        assertThat(events).containsExactly("note", "fail a");

        var onHosts = ProcedureProgress.of(
                HostJournals.newest(access.hosts(), (_, _) -> procedure.plan()).orElseThrow());
        assertThat(onHosts.done()).isEqualTo(2);
        assertThat(onHosts.hosts().get(onHosts.current().orElseThrow()))
                .isEqualTo(Map.of("a", State.DONE, "b", State.RUNNING));

        assertThat(procedure.run().notes()).containsExactly(LocalizedMessage.of(RepairMessage.NOT_READY, "42"));
        assertThat(events).containsExactly("note", "fail a", "fail b", "note-2");
        assertThat(ProcedureState.of(run)).isEqualTo(ProcedureState.DONE);
    }

    @Test
    void anAbortUndoesOnlyWhatHasBegunAndSaysWhatStays() {
        draft.add(type("change", Scope.ALL_AT_ONCE, _ -> {}).undoneBy(_ -> events.add("undo change")), A);
        draft.add(
                type("reload", Scope.ONE_BY_ONE, _ -> {})
                        .withoutUndo()
                        .afterAbort(context -> events.add("again " + context.host())),
                BOTH);
        draft.add(type("compact", Scope.WORKSTATION, _ -> {}).irreversible(RepairMessage.NOT_READY), A);
        addFailureOn("a");
        draft.add(type("later", Scope.ALL_AT_ONCE, _ -> {}).undoneBy(_ -> events.add("undo later")), BOTH);
        draft.add(type("remove", Scope.WORKSTATION, _ -> {}).irreversible(RepairMessage.NO_ETCD), A);
        RepairProcedure procedure = interrupted();
        events.clear();

        assertThat(procedure.abort()).containsExactly(LocalizedMessage.of(RepairMessage.NOT_READY, "a"));
        assertThat(events).containsExactly("undo change", "again a", "again b");
    }

    @Test
    void aStoredPlanIsReadBackUnlessItHasAnUnknownStep() throws IOException {
        var parameters = new Parameters(List.of("/etc/kubernetes/admin.conf"), 7);
        RepairStepType own = type(
                "own",
                Scope.ALL_AT_ONCE,
                context -> assertThat(context.parameters(Parameters.class)).isEqualTo(parameters));
        draft.add(own, A, parameters, "shown");
        RepairPlan plan = draft.toPlan(run.id(), RepairKind.DEFRAGMENTATION, List.of("cause"))
                .withTarget(
                        new PlanTarget(Optional.of("cais"), Map.of("a", new PlanTarget.Machine("127.0.0.1", "id"))));
        JsonNode stored = Json.mapper().readTree(Json.bytes(plan.toJson()));

        RepairPlan read = RepairPlan.read(stored, "plan.json", List.of(own));

        assertThat(read.toJson().toString()).isEqualTo(plan.toJson().toString());
        var _ = new RepairProcedure(read, access, run, ProcedureListener.NONE).run();
        assertThat(events).containsExactly("own a");
        assertThatThrownBy(() -> RepairPlan.read(stored, "plan.json", List.of()))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.message()).isEqualTo(ProcedureMessage.NO_PLAN));
    }
}
