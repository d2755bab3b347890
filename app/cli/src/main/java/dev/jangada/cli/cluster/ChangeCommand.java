package dev.jangada.cli.cluster;

import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.ShellWords;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kubespray.run.RunPlan;
import dev.jangada.operations.install.ChangeCluster;
import dev.jangada.operations.install.ChangeRequest;
import dev.jangada.operations.install.ChangeResult;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;

/** A command that changes a cluster with Kubespray, after it has shown exactly what will run and has asked. */
abstract class ChangeCommand implements Callable<Integer> {

    /** The option of {@code reset} and {@code remove-node} that removes leftovers. */
    static final String SWEEP = "--sweep";

    final Jangada jangada;

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    ChangeCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    /** The change that the command line asks for. */
    abstract ChangeRequest request();

    /** The command and its own options, for the command line that repeats it. */
    abstract List<String> words();

    /** The words of the command line that removes leftovers afterwards. */
    List<String> sweepWords() {
        return Stream.concat(words().stream(), Stream.of(SWEEP)).toList();
    }

    /**
     * Asks for the final confirmation.
     *
     * @throws Problem if it is not given
     */
    abstract void confirm(ChangeCluster change);

    /** Shows a planned change for a dry run. */
    void preview(ChangeCluster change) {
        show(change);
    }

    /** Shows a planned change and runs it. */
    ExitCode showAndRun(ChangeCluster change) {
        requireOperator(change);
        return run(change, Optional.empty(), () -> show(change));
    }

    @Override
    public final Integer call() {
        ExitCode code;
        Path inventory;
        try (ChangeCluster change = ChangeCluster.plan(request(), options.checks(jangada))) {
            if (dryRun.isOn()) {
                preview(change);
                return ExitCode.DONE.code();
            }
            code = showAndRun(change);
            inventory = change.inventory().path();
        }
        if (code == ExitCode.DONE) {
            afterSuccess(inventory);
        }
        return code.code();
    }

    /** Called when the change has succeeded and its hosts are unlocked. */
    void afterSuccess(Path inventory) {}

    /** Refuses a run that would pause for a confirmation if nobody can answer. */
    final void requireOperator(ChangeCluster change) {
        if (!change.pauses().isEmpty() && !jangada.terminal().canAsk()) {
            throw new Problem(ExitCode.REFUSED, ClusterMessage.NOBODY_TO_CONFIRM, String.join(", ", change.pauses()));
        }
    }

    /** Prints the playbooks with their limits, tags and variables, the notes of the plan, and its side effects. */
    final void show(ChangeCluster change) {
        Terminal terminal = jangada.terminal();
        RunPlan plan = change.plan();
        terminal.say(
                plan.runsKubespray() ? ClusterMessage.PLAN : ClusterMessage.OWN_PLAN,
                change.inventory().planned().release());
        plan.playbooks().forEach(playbook -> terminal.line("  " + ShellWords.of(playbook.words())));
        plan.notes().forEach(note -> terminal.paragraph(terminal.text(note)));
        String pauses = String.join(", ", change.pauses());
        if (!pauses.isEmpty()) {
            terminal.say(ClusterMessage.WILL_PAUSE, pauses);
        }
        change.sideEffects().ifPresent(effects -> {
            if (!effects.deletedPaths().isEmpty()) {
                terminal.say(ClusterMessage.ALSO_DELETED);
            }
            effects.deletedPaths()
                    .forEach((path, hosts) -> terminal.paragraph("  " + path + " (" + String.join(", ", hosts) + ")"));
            if (effects.removesDocker()) {
                terminal.say(ClusterMessage.ALSO_DOCKER);
            }
            if (effects.flushesIptables()) {
                terminal.say(ClusterMessage.ALSO_IPTABLES);
            }
            terminal.say(ClusterMessage.ALSO_RESOLVER);
        });
        terminal.flush();
    }

    /**
     * Runs a change and prints what to do next.
     *
     * @param hasSnapshots whether the user has snapshots of the hosts, if that was asked
     * @param preview prints what will be done, once no obstacle such as a missing backup is left
     */
    final ExitCode run(ChangeCluster change, Optional<Boolean> hasSnapshots, Runnable preview) {
        Runnable confirmation = () -> {
            preview.run();
            confirm(change);
        };
        try (var view = new ChangeView(jangada, change, confirmation, options.command(jangada, sweepWords()))) {
            ChangeResult result = change.run(options.command(jangada, words()), hasSnapshots, view);
            if (result.isApplied()) {
                view.printNextSteps();
            }
            return result.exitCode();
        }
    }
}
