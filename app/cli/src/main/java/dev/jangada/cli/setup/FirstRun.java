package dev.jangada.cli.setup;

import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.cli.common.CommandRunner;
import dev.jangada.cli.common.GlobalOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.ShellHints;
import dev.jangada.cli.common.ShellWords;
import dev.jangada.cli.schedule.TimerSupport;
import dev.jangada.cli.terminal.KeyValueList;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.fleet.UserFleet;
import dev.jangada.operations.schedule.ScheduledRun;
import dev.jangada.operations.setup.FinalStatus;
import dev.jangada.operations.setup.SetupPlan;
import dev.jangada.operations.setup.SetupPlanner;
import dev.jangada.operations.setup.SetupRequest;
import dev.jangada.operations.setup.SetupRequest.Timer;
import dev.jangada.operations.setup.SheetKeys;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the commands that follow the settings of a setup, as a user would type them, and prints the result. */
final class FirstRun {

    private final Jangada jangada;
    private final CommandRunner runner;
    private final SetupPlan plan;
    private final Timer timer;
    private final boolean isNewCluster;
    private final boolean wantsNewSheet;
    private final Terminal terminal;
    private final Optional<FleetMember> member;

    /** The options that select the cluster. */
    private final List<String> selection;

    private final List<String> failed = new ArrayList<>();
    private final List<LocalizedMessage> warnings = new ArrayList<>();
    private Optional<SheetKeys.Result> sheet = Optional.empty();

    FirstRun(Jangada jangada, CommandRunner runner, SetupPlan plan, SetupRequest request) {
        this.jangada = jangada;
        this.runner = runner;
        this.plan = plan;
        this.timer = request.timer();
        this.isNewCluster = request.additions().isNewCluster();
        this.wantsNewSheet = request.additions().wantsNewSheet();
        this.terminal = jangada.terminal()
                .withEnvironment(
                        SetupPlanner.environmentOfRuns(jangada.terminal().environment(), timer != Timer.NOT_WANTED))
                .forSteps();
        if (plan.isInUserFleet() && request.file().isEmpty()) {
            String name = String.valueOf(
                    Objects.requireNonNull(plan.file().getParent()).getFileName());
            this.member = Optional.of(new UserFleet(jangada.folders()).member(Optional.of(name)));
            this.selection = List.of("--cluster", name);
        } else {
            this.member = jangada.globals().plannedMember();
            this.selection = member.map(
                            known -> List.of("--fleet", known.fleet().toString(), "--cluster", known.name()))
                    .orElse(List.of("--config", plan.file().toString()));
        }
    }

    /**
     * Returns whether everything in the plan works. A failed step does not stop the others.
     *
     * @param hasGaps whether the plan leaves hosts or volumes unprotected
     * @param beforeVerdict prints the caller's notes
     */
    boolean run(boolean hasGaps, Runnable beforeVerdict) throws InterruptedException {
        plan.failedTest().ifPresent(warnings::add);
        try {
            sheet = Optional.of(plan.writeSheet(wantsNewSheet));
            warnings.addAll(sheet.get().gaps());
        } catch (Problem problem) {
            warnings.add(LocalizedMessage.of(SetupCommandMessage.NO_SHEET, problem));
        }
        ClusterStatus status;
        try {
            status = runSteps();
        } catch (Problem | InterruptedException | CancellationException e) {
            warnings.forEach(new PlanText(terminal, plan)::note);
            remindOfPassphrase();
            throw e;
        }
        return report(status, hasGaps, beforeVerdict);
    }

    private ClusterStatus runSteps() throws InterruptedException {
        if (plan.addedKeys().stream().anyMatch(key -> key.startsWith("notify"))) {
            var _ = step(SetupCommandMessage.STEP_NOTIFY, "notify", "test");
        }
        if (isNewCluster) {
            var _ = step(SetupCommandMessage.STEP_NEW_CLUSTER, "backup", "create", "--new-cluster", "--no-volumes");
        }
        // The timer comes first, so that it tries again if the first backup fails or is interrupted.
        boolean hasTimer = timer == Timer.SYSTEMD && installTimer();
        if (hasTimer) {
            boolean isStored = step(
                    SetupCommandMessage.STEP_BACKUP,
                    ScheduledRun.commandForNow(plan.settings()).toArray(String[]::new));
            // A scheduled run reads only a part of the volume data.
            if (isStored && plan.addedKeys().stream().anyMatch(key -> key.startsWith("volumes"))) {
                var _ = step(SetupCommandMessage.STEP_VERIFY_VOLUMES, "backup", "verify", "--volumes");
            }
        } else {
            backUpOnce();
        }
        if (!hasTimer) {
            copyAndLock();
        }
        Optional<Instant> recorderStart = Optional.of(Instant.now())
                .filter(_ -> hasTimer && plan.summary().isOn(Layer.CONTINUOUS_BACKUP))
                .filter(_ -> step(SetupCommandMessage.STEP_RECORDER, "schedule", "install", "--continuous"));
        terminal.line("");
        terminal.say(SetupCommandMessage.STEP_STATUS, recorderStart.isPresent() ? 1 : 0);
        terminal.flush();
        return FinalStatus.of(cluster(), plan.name(), recorderStart);
    }

    private boolean installTimer() throws InterruptedException {
        var support = new TimerSupport(jangada);
        if (!support.keepRunning()) {
            warnings.add(LocalizedMessage.of(
                    SetupCommandMessage.NO_LINGER,
                    ShellWords.of(List.of("sudo", "loginctl", "enable-linger", System.getProperty("user.name")))));
        }
        List<String> conflicts = support.conflictingVariables(plan.settings());
        if (!conflicts.isEmpty()) {
            warnings.add(LocalizedMessage.of(
                    SetupCommandMessage.VARIABLES_DIFFER, String.join(", ", conflicts), support.variablesFile()));
        }
        return step(SetupCommandMessage.STEP_TIMER, "schedule", "install");
    }

    /** Not a scheduled run, after which the status would show a schedule. */
    private void backUpOnce() {
        if (timer == Timer.NO_SYSTEMD) {
            warnings.add(LocalizedMessage.of(
                    SetupCommandMessage.NO_TIMER, command("jangada", "schedule", "install", "--cron")));
        }
        int created = run(SetupCommandMessage.STEP_BACKUP, "backup", "create");
        if (created != ExitCode.DONE.code() && created != ExitCode.INCOMPLETE.code()) {
            return;
        }
        var _ = plan.summary().isOn(Layer.VOLUMES)
                ? step(SetupCommandMessage.STEP_VERIFY, "backup", "verify", "--volumes")
                : step(SetupCommandMessage.STEP_VERIFY, "backup", "verify");
        if (plan.summary().isOn(Layer.DRILL)) {
            var _ = step(SetupCommandMessage.STEP_DRILL, "backup", "drill");
        }
    }

    /** What a scheduled run does last. */
    private void copyAndLock() {
        if (plan.hasCopies()) {
            var _ = step(SetupCommandMessage.STEP_COPY, "backup", "copy");
        }
        if (plan.settings().repository().protectFor().isPresent()) {
            var _ = step(SetupCommandMessage.STEP_PROTECT, "repository", "protect");
        }
        plan.settings().copies().stream()
                .filter(copy -> copy.repository().protectFor().isPresent())
                .forEach(copy -> run(SetupCommandMessage.STEP_PROTECT, "repository", "protect", "-r", copy.name()));
    }

    private boolean step(SetupCommandMessage title, String... words) {
        return run(title, words) == ExitCode.DONE.code();
    }

    private int run(SetupCommandMessage title, String... words) {
        var arguments = new ArrayList<>(List.of(words));
        arguments.addAll(selection);
        String typed =
                command(Stream.concat(Stream.of("jangada"), Stream.of(words)).toArray(String[]::new));
        terminal.line("");
        terminal.say(title);
        terminal.flush();
        arguments.addAll(List.of("--yes", "--lang", terminal.locale().toLanguageTag()));
        if (title == SetupCommandMessage.STEP_PROTECT) {
            // Not among the words, because a user who repeats a failed step should be asked.
            arguments.add("--confirmed");
        }
        if (terminal.isVerbose() || terminal.isQuiet()) {
            arguments.add(terminal.isVerbose() ? "--verbose" : "--quiet");
        }
        int code = runner.run(terminal, arguments.toArray(String[]::new));
        if (code == ExitCode.INTERRUPTED.code()) {
            throw new Problem(ExitCode.INTERRUPTED, SetupCommandMessage.INTERRUPTED, command("jangada", "setup"));
        }
        if (code != ExitCode.DONE.code()) {
            failed.add(typed);
        }
        return code;
    }

    private boolean report(ClusterStatus status, boolean hasGaps, Runnable beforeVerdict) {
        var text = new PlanText(terminal, plan);
        status.findings().stream()
                .filter(finding -> finding.severity() != Severity.NOTE)
                .forEach(finding -> text.note(finding.sentence().localized()));
        failed.forEach(command -> warnings.add(LocalizedMessage.of(SetupCommandMessage.STEP_FAILED, command)));
        warnings.forEach(text::note);
        beforeVerdict.run();
        Protection protection = status.protection();
        boolean isDone = warnings.isEmpty()
                && !hasGaps
                && protection.layers(State.FAILING).isEmpty()
                && protection.layers(State.UNKNOWN).isEmpty();
        terminal.line("");
        terminal.say(isDone ? SetupCommandMessage.VERDICT_DONE : SetupCommandMessage.VERDICT_PARTIAL, plan.name());
        var states = new KeyValueList(terminal);
        for (State state : List.of(State.FAILING, State.UNKNOWN, State.ON, State.OFF)) {
            String layers = protection.layers(state).stream()
                    .map(layer -> terminal.text(layer.title()))
                    .collect(Collectors.joining(", "));
            if (!layers.isEmpty()) {
                states.add("  " + terminal.text(state.title()), layers);
            }
        }
        states.print();
        if (!remindOfPassphrase()) {
            terminal.line("");
            terminal.say(SetupCommandMessage.SEE_STATUS, command("jangada", "status"));
        }
        return isDone;
    }

    /** Returns whether there is something to remind of. */
    private boolean remindOfPassphrase() {
        Optional<LocalizedMessage> reminder = sheet.isPresent()
                ? sheet.get()
                        .file()
                        .map(file -> LocalizedMessage.of(
                                SetupCommandMessage.PRINT_SHEET, sheet.get().replaces() ? 1 : 0, file))
                : plan.settings()
                        .repository()
                        .passwordFile()
                        .filter(_ -> plan.createsRepository())
                        .map(file -> LocalizedMessage.of(SetupCommandMessage.KEEP_PASSPHRASE, file));
        reminder.ifPresent(text -> {
            terminal.line("");
            terminal.paragraph(terminal.text(text));
        });
        return reminder.isPresent();
    }

    private Cluster cluster() {
        var options = new GlobalOptions(terminal);
        return member.map(options::clusterOf)
                .orElseGet(() -> options.clusterOf(plan.file()))
                .withHints(new ShellHints(this::command, this::command));
    }

    private String command(String... words) {
        return ShellWords.of(Stream.concat(Stream.of(words), selection.stream()).toList());
    }
}
