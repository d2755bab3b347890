package dev.jangada.cli.drill;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.DurationText;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.ListItemConverter;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.ShellWords;
import dev.jangada.cli.evidence.DrillJson;
import dev.jangada.cli.evidence.DrillText;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.PassphraseCommand;
import dev.jangada.operations.drill.DrillOptions;
import dev.jangada.operations.drill.RunDrill;
import dev.jangada.operations.drill.WorkloadChoice;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.settings.DrillSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada backup drill}: starts a real etcd and API server from a backup, in isolation, and reports what that proves. */
@Command(name = "drill")
public final class DrillCommand implements Callable<Integer> {

    private static final String KEEP = "--keep";
    private static final String ETCD_BINARY = "--etcd-binary";
    private static final String API_SERVER_BINARY = "--api-server-binary";
    private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"[^\"]*\"");

    /** Within a word, only pipes and {@code &&} count: URLs and selectors contain the other characters. */
    private static final Pattern SHELL_OPERATOR = Pattern.compile("\\|\\|?|&&|(?<=\\s)(?:\\d?[<>]+|&)|;(?=\\s|$)");

    private final Jangada jangada;

    @Parameters(index = "0", arity = "0..1", paramLabel = "SOURCE", descriptionKey = "drill.source")
    private String source = SourceName.StoredBackup.LATEST.toString();

    @Option(names = "--host", paramLabel = "NAME", descriptionKey = "drill.host")
    @Nullable
    private String host;

    @Option(names = "--local", descriptionKey = "drill.local")
    private boolean local;

    @Option(names = ETCD_BINARY, paramLabel = "FILE", descriptionKey = "drill.etcd-binary")
    @Nullable
    private Path etcdBinary;

    @Option(names = API_SERVER_BINARY, paramLabel = "FILE", descriptionKey = "drill.api-server-binary")
    @Nullable
    private Path apiServerBinary;

    @Option(names = "--check", paramLabel = "COMMAND", descriptionKey = "drill.check")
    @Nullable
    private String check;

    @Option(
            names = "--workloads",
            paramLabel = "NAME",
            split = ",",
            converter = ListItemConverter.class,
            descriptionKey = "drill.workloads")
    private List<String> workloads = new ArrayList<>();

    @Option(names = KEEP, paramLabel = "DURATION", descriptionKey = "drill.keep")
    @Nullable
    private String keep;

    @Option(names = "--no-evidence", descriptionKey = "backup.verify.no-evidence")
    private boolean noEvidence;

    @Mixin
    private UpgradeOptions upgrade = new UpgradeOptions();

    @Mixin
    private BackupAccessOptions use = new BackupAccessOptions();

    @Mixin
    private HostAccessOptions hosts = new HostAccessOptions();

    @Mixin
    private OutputOption output = new OutputOption();

    public DrillCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Cluster cluster = hosts.applyTo(use.cluster(jangada));
        Duration keepFor = keep == null ? Duration.ZERO : DurationText.parse(KEEP, keep);
        DrillOptions options = options(cluster.settings().drill(), keepFor);
        try (RunDrill drill = RunDrill.plan(cluster, options, Clock.systemUTC())) {
            drill.requirePlace();
            RunDrill.Result result;
            try (var progress = new DrillProgress(jangada.terminal())) {
                result = drill.run(progress);
            }
            print(result);
            if (!result.hasStoredDamage()) {
                jangada.globals().dropDamageAdvice();
            }
            if (keepFor.isPositive()) {
                keep(drill, keepFor);
            } else if (result.report().userCheck().equals(Optional.of(Evidence.Verdict.FAILED))) {
                jangada.terminal().hint(DrillCommandMessage.INVESTIGATE);
            }
            return result.exitCode().code();
        }
    }

    private DrillOptions options(DrillSettings settings, Duration extraTime) {
        if (local && host != null) {
            throw new Problem(ExitCode.USAGE, DrillCommandMessage.HOST_OR_LOCAL);
        }
        return new DrillOptions(
                backup(),
                local ? Optional.empty() : Optional.ofNullable(host).or(settings::host),
                local || (host == null && settings.local()),
                file(ETCD_BINARY, etcdBinary).or(settings::etcdBinary),
                file(API_SERVER_BINARY, apiServerBinary).or(settings::apiServerBinary),
                check == null ? settings.check() : words(check),
                workloads(settings, extraTime),
                settings.timeout(),
                extraTime,
                !noEvidence,
                upgrade.target());
    }

    /** The setting applies only to a plain drill of the latest backup. */
    private WorkloadChoice workloads(DrillSettings settings, Duration extraTime) {
        if (!workloads.isEmpty()) {
            return WorkloadChoice.parse(workloads);
        }
        return extraTime.isZero() && upgrade.target().isEmpty()
                ? DrillOptions.of(backup(), settings).workloads()
                : WorkloadChoice.NONE;
    }

    /** As for the other {@code backup} commands, an ID needs no prefix. */
    private SourceName.StoredBackup backup() {
        boolean hasPrefix = SourceName.isLive(source) || source.matches("(?s)(backup|dump|etcd):.*");
        if (SourceName.parse(hasPrefix ? source : "backup:" + source) instanceof SourceName.StoredBackup backup) {
            return backup;
        }
        throw new Problem(ExitCode.USAGE, DrillCommandMessage.NOT_A_BACKUP, source);
    }

    /** A typing error must not be recorded as a drill that could not run. */
    static Optional<Path> file(String option, @Nullable Path path) {
        if (path != null && !Files.exists(path)) {
            throw new Problem(ExitCode.USAGE, DrillCommandMessage.NO_SUCH_BINARY, option, path);
        }
        return Optional.ofNullable(path);
    }

    /** Without a shell, an operator would become an argument, and the check would fail the backup. */
    static List<String> words(String command) {
        List<String> words = PassphraseCommand.split(command)
                .orElseThrow(() -> new Problem(ExitCode.USAGE, DrillCommandMessage.BAD_CHECK));
        Matcher operator = SHELL_OPERATOR.matcher(QUOTED.matcher(command).replaceAll("_"));
        if (operator.find()) {
            throw new Problem(ExitCode.USAGE, DrillCommandMessage.CHECK_NEEDS_SHELL, operator.group());
        }
        return words;
    }

    private void print(RunDrill.Result result) throws IOException {
        Terminal terminal = jangada.terminal();
        result.flagChanges().forEach(change -> terminal.detail(DrillCommandMessage.FLAG_CHANGE, change));
        if (output.isJson()) {
            ObjectNode json = DrillJson.of(result.report(), result.evidence());
            result.upgrade().ifPresent(rehearsal -> json.set("upgrade", UpgradeOutput.json(rehearsal)));
            JsonOutput.print(terminal, json);
        } else {
            printText(terminal, result);
        }
        terminal.flush();
    }

    /** Before the report of a rehearsal, a drill that passed gets one line, unless {@code -v} is set. */
    static void printText(Terminal terminal, RunDrill.Result result) {
        terminal.progress("");
        DrillRecord report = result.report();
        if (result.upgrade().isPresent() && report.verdict() == DrillRecord.Verdict.PASSED && !terminal.isVerbose()) {
            terminal.say(DrillCommandMessage.PASSED_WITH_CURRENT_VERSION, report.source(), report.asOf());
        } else {
            new DrillText(terminal, false).print(report);
        }
        result.upgrade().ifPresent(rehearsal -> {
            terminal.line("");
            UpgradeOutput.print(terminal, rehearsal);
        });
    }

    private void keep(RunDrill drill, Duration time) {
        Terminal terminal = jangada.terminal();
        try {
            boolean wasKept = drill.keep(time, kubeconfig -> {
                terminal.note(
                        DrillCommandMessage.KEPT,
                        Instant.now().plus(time),
                        "export KUBECONFIG=" + ShellWords.of(List.of(kubeconfig.toString())));
                terminal.flush();
            });
            if (!wasKept) {
                terminal.warn(DrillCommandMessage.NOTHING_TO_KEEP);
                return;
            }
        } catch (CancellationException ctrlC) {
            // That is the usual way to finish, so the exit code stays that of the drill.
            boolean _ = Thread.interrupted();
        } catch (Problem stopped) {
            terminal.warn(stopped);
        }
        terminal.hint(DrillCommandMessage.REMOVING);
    }
}
