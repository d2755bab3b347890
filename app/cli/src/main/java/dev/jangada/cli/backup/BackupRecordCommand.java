package dev.jangada.cli.backup;

import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.record.RecorderListener;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.operations.continuous.RecordChanges;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.time.Clock;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada backup record}: stores every change of etcd in the repository, until it is stopped. */
@Command(name = "record")
final class BackupRecordCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private BackupAccessOptions use = new BackupAccessOptions();

    @Mixin
    private HostAccessOptions hosts = new HostAccessOptions();

    BackupRecordCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        Terminal terminal = jangada.terminal();
        RecordChanges.plan(hosts.applyTo(use.cluster(jangada)))
                .run(terminal.locale(), Clock.systemUTC(), new Log(terminal))
                .ifPresent(end ->
                        terminal.say(BackupCommandMessage.RECORD_STOPPED, end.time(), Long.toString(end.revision())));
        return 0;
    }

    /** Prints each event at once, because the output of a service goes to its log. */
    private record Log(Terminal terminal) implements RecorderListener {

        @Override
        public synchronized void following(String timeline, long revision, Endpoint member) {
            terminal.say(BackupCommandMessage.RECORD_FOLLOWING, member, Long.toString(revision));
            terminal.flush();
        }

        @Override
        public synchronized void backedUp(CreatedBackup created) {
            terminal.say(
                    BackupCommandMessage.RECORD_BACKED_UP, created.backup().id().brief());
            terminal.flush();
            created.manifest().warnings().forEach(terminal::warn);
            created.lockLeftBehind().ifPresent(terminal::warn);
            created.manifest().gaps().forEach(gap -> terminal.note(CommandMessage.GAP, gap.name(), gap.problem()));
        }

        @Override
        public synchronized void note(LocalizedMessage event) {
            terminal.line(Terminal.printable(terminal.text(event)));
            terminal.flush();
        }

        @Override
        public synchronized void warn(Problem warning) {
            terminal.warn(warning);
        }
    }
}
