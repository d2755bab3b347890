package dev.jangada.cli.volumes.exec;

import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.DurationText;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.drill.QueryDatabase;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.server.login.AuditLog;
import dev.jangada.volumes.exec.AttachedProgram;
import dev.jangada.volumes.store.VolumeBackup;
import java.io.FileDescriptor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code jangada volumes exec}: runs a client or dump program on the database of a backup. */
@Command(name = "exec", showEndOfOptionsDelimiterInUsageHelp = true)
public final class VolumesExecCommand implements Callable<Integer> {

    private static final Duration MAX_TIME_LIMIT = Duration.ofDays(7);

    /** The exit code of a shell that has not found a program. */
    private static final int NOT_FOUND = 127;

    private final Jangada jangada;

    @Parameters(index = "0", paramLabel = "PVC", descriptionKey = "volumes.data.pvc")
    private String claim;

    @Parameters(index = "1..*", paramLabel = "PROGRAM", descriptionKey = "volumes.exec.program")
    private List<String> program = new ArrayList<>();

    @Option(names = "--from", paramLabel = "SOURCE", descriptionKey = "volumes.data.from")
    private String from = SourceName.StoredBackup.LATEST.toString();

    @Option(names = "--time-limit", paramLabel = "DURATION", descriptionKey = "volumes.exec.time-limit")
    private String timeLimit = "4h";

    @Spec
    private CommandSpec spec;

    @Mixin
    private BackupAccessOptions use = new BackupAccessOptions();

    /** A command whose options are not parsed yet. */
    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    public VolumesExecCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        Duration limit = DurationText.parse("--time-limit", timeLimit);
        if (!limit.isPositive() || limit.compareTo(MAX_TIME_LIMIT) > 0) {
            throw new Problem(ExitCode.USAGE, VolumeExecMessage.BAD_TIME_LIMIT, timeLimit);
        }
        // Otherwise an option of Jangada that was meant for the program, such as -n or -v, would be missing there.
        List<String> words = spec.root().commandLine().getParseResult().expandedArgs();
        if (!program.isEmpty() && words.indexOf("--") != words.size() - program.size() - 1) {
            throw new Problem(ExitCode.USAGE, VolumeExecMessage.PROGRAM_WITHOUT_DASHES, program.getFirst());
        }
        Terminal terminal = jangada.terminal();
        Cluster cluster = use.cluster(jangada);
        var query = new QueryDatabase(
                cluster, SourceName.parse(from), claim, program, terminal.in().isTerminal(), limit);
        var streams = new AttachedProgram(
                terminal.in().bytes(),
                ProgramOutput.of(FileDescriptor.out, terminal.outIsTerminal(), terminal.out()),
                ProgramOutput.of(FileDescriptor.err, terminal.errIsTerminal(), terminal.err()));
        int exit = query.run(streams, new Report(query));
        if (exit == NOT_FOUND) {
            terminal.hint(VolumeExecMessage.PROGRAM_NOT_IN_IMAGE);
        }
        return exit;
    }

    /** Prints only on standard error, because standard output belongs to the program. */
    private final class Report implements QueryDatabase.Listener {
        private final Terminal terminal = jangada.terminal();
        private final QueryDatabase query;

        Report(QueryDatabase query) {
            this.query = query;
        }

        @Override
        public void onData(VolumeBackup data, Optional<Instant> logUntil) {
            // Without the arguments, which may quote rows or passwords.
            AuditLog.in(query.cluster().stateFolder(), query.cluster().clock())
                    .forCluster(data.origin().cluster())
                    .add(
                            System.getProperty("user.name", ""),
                            "database-opened",
                            Map.of(
                                    "source",
                                    from,
                                    "volume",
                                    data.name().toString(),
                                    "snapshot",
                                    data.id().toString(),
                                    "program",
                                    program.isEmpty() ? "" : program.getFirst()));
            terminal.note(
                    logUntil.isPresent() ? VolumeExecMessage.DATA_MOMENT : VolumeExecMessage.DATA_TIME,
                    data.name().toString(),
                    logUntil.orElse(data.time()));
        }

        @Override
        public void onStep(LocalizedMessage step) {
            terminal.progress(terminal.text(step));
        }

        @Override
        public void onLog(String line) {
            terminal.progress("  " + line.replace("\t", "    "));
        }

        @Override
        public void onStarted() {
            if (program.isEmpty() && query.isTyped()) {
                terminal.hint(VolumeExecMessage.TYPE_STATEMENTS);
            }
            terminal.flush();
        }
    }
}
