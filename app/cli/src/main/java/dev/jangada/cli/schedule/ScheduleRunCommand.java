package dev.jangada.cli.schedule;

import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.TransientScope;
import dev.jangada.backup.schedule.UnitOptions.Scope;
import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.KeyValueList;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.schedule.ScheduledRun;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada schedule run}: the run that a timer starts. It creates and verifies a backup, forgets and prunes, and reports. */
@Command(name = "run")
final class ScheduleRunCommand implements Callable<Integer> {

    private static final String VOLUMES_OF = "--volumes-of";
    private static final String BACKUP = "--backup";
    private static final String DRILL = "--drill";

    private static final String COPIES = "--copies";

    private final Jangada jangada;

    @Mixin
    private RepositoryAccessOptions access = new RepositoryAccessOptions();

    @Option(names = BACKUP, descriptionKey = "schedule.run.backup")
    private boolean backup;

    @Option(names = VOLUMES_OF, paramLabel = "ID", descriptionKey = "schedule.run.volumes-of")
    @Nullable
    private String volumesOf;

    @Option(names = DRILL, descriptionKey = "schedule.run.drill")
    private boolean drillOnly;

    @Option(names = COPIES, descriptionKey = "schedule.run.copies")
    private boolean copiesOnly;

    ScheduleRunCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        Terminal terminal = jangada.terminal();
        // Explains how to name the cluster for a timer, if it has no name.
        ClusterSchedule schedule = ClusterSchedule.of(jangada);
        access.waitForLocks(jangada.globals().settings().schedule().retryLock());
        var run = new ScheduledRun(access.cluster(jangada), terminal.locale(), startedBy(terminal));
        var output = new Output(run, schedule, terminal);
        ScheduledRun.Result result = volumesOf != null || drillOnly || copiesOnly
                ? run.runRest(new ScheduledRun.Rest(Optional.ofNullable(volumesOf), drillOnly, copiesOnly), output)
                : backup ? run.runNow(output) : run.run(output);
        return result.exitCode().code();
    }

    /** Prints each part of the run when it ends. */
    private record Output(ScheduledRun run, ClusterSchedule schedule, Terminal terminal)
            implements ScheduledRun.Listener {
        @Override
        public void onNote(LocalizedMessage note) {
            terminal.note(note.message(), note.arguments().toArray());
        }

        @Override
        public void onCheckOutput(String line) {
            terminal.progress(line);
        }

        @Override
        public void onEnded(ScheduledRun.Part part, RunStatus status, Optional<Instant> nextDrill) {
            var rows = new ArrayList<>(
                    part == ScheduledRun.Part.VOLUMES || part == ScheduledRun.Part.APPLICATIONS
                            ? RunTable.volumeRows(terminal, status)
                            : RunTable.rows(terminal, status));
            nextDrill.ifPresent(time -> rows.add(RunTable.drillNotDue(terminal, time)));
            print(rows);
        }

        @Override
        public void onCopy(String name, Optional<RunStatus> status) {
            status.ifPresentOrElse(
                    ended -> print(RunTable.copyRows(terminal, name, ended)),
                    () -> terminal.warn(ScheduleCommandMessage.COPY_STILL_RUNNING, name));
        }

        private void print(List<List<String>> rows) {
            var facts = new KeyValueList(terminal);
            rows.forEach(row -> facts.add(row.getFirst(), row.getLast()));
            facts.print();
            terminal.flush();
        }

        @Override
        public void onStillRunning(ScheduledRun.Part part) {
            terminal.warn(
                    switch (part) {
                        case DRILL -> ScheduleCommandMessage.DRILL_STILL_RUNNING;
                        case APPLICATIONS -> ScheduleCommandMessage.APPLICATIONS_STILL_RUNNING;
                        case BACKUP, VOLUMES, COPIES -> ScheduleCommandMessage.VOLUMES_STILL_RUNNING;
                    });
        }

        @Override
        public void onNothingDue(Instant nextBackup) {
            terminal.say(
                    ScheduleCommandMessage.NOTHING_DUE,
                    nextBackup,
                    run.cluster().hints().command("jangada", "schedule", "run", BACKUP));
        }

        @Override
        public boolean detachBackup() {
            Optional<String> unit =
                    detached("-backup-" + run.cluster().clock().instant().getEpochSecond(), BACKUP);
            unit.ifPresent(name -> terminal.note(ScheduleCommandMessage.BACKUP_DETACHED, name));
            return unit.isPresent();
        }

        /** Starts this program again in a unit of its own, and returns that. */
        private Optional<String> detached(String suffix, String... arguments) {
            return run.systemd()
                    // systemd removes the credentials of a service when it finishes.
                    .filter(_ -> !terminal.environment().containsKey("CREDENTIALS_DIRECTORY"))
                    .map(manager -> new TransientScope(manager, schedule.name() + suffix))
                    .filter(scope -> scope.startAgain(arguments))
                    .map(TransientScope::unit);
        }

        /** Under systemd, continues in another process, so that the timer can start the next backup meanwhile. */
        @Override
        public boolean detach(ScheduledRun.Rest rest) {
            if (run.systemd().isEmpty()) {
                return false;
            }

            String suffix = rest.volumesOf()
                    .map(backup -> "-volumes-" + backup.substring(0, 8))
                    .orElseGet(() -> (rest.hasDrill() ? "-drill-" : "-copies-")
                            + run.cluster().clock().instant().getEpochSecond());
            Optional<String> unit = detached(suffix, arguments(rest));
            if (unit.isEmpty()) {
                terminal.warn(aboutFirst(
                        rest,
                        ScheduleCommandMessage.VOLUMES_ATTACHED,
                        ScheduleCommandMessage.DRILL_ATTACHED,
                        ScheduleCommandMessage.COPIES_ATTACHED));
                return false;
            }
            terminal.note(
                    aboutFirst(
                            rest,
                            ScheduleCommandMessage.VOLUMES_DETACHED,
                            ScheduleCommandMessage.DRILL_DETACHED,
                            ScheduleCommandMessage.COPIES_DETACHED),
                    unit.get());
            return true;
        }

        private static Message aboutFirst(ScheduledRun.Rest rest, Message volumes, Message drill, Message copies) {
            if (rest.volumesOf().isPresent()) {
                return volumes;
            }
            return rest.hasDrill() ? drill : copies;
        }

        private static String[] arguments(ScheduledRun.Rest rest) {
            var words = new ArrayList<String>();
            rest.volumesOf().ifPresent(backup -> words.addAll(List.of(VOLUMES_OF, backup)));
            if (rest.hasDrill()) {
                words.add(DRILL);
            }
            if (rest.hasCopies()) {
                words.add(COPIES);
            }
            return words.toArray(String[]::new);
        }
    }

    /** The systemd instance that started this process, if any. */
    static Optional<Scope> startedBy(Terminal terminal) {
        // Source: systemd.exec(5), $INVOCATION_ID. Terminals of a desktop inherit it.
        return terminal.environment().containsKey("INVOCATION_ID") && !terminal.errIsTerminal()
                ? Optional.of(new ScopeOption().scope())
                : Optional.empty();
    }
}
