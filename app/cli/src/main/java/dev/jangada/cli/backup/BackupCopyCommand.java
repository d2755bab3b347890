package dev.jangada.cli.backup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.changes.ChangesMessage;
import dev.jangada.backup.changes.Point;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.volumes.data.VolumeDataMessage;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.PassphraseSource;
import dev.jangada.operations.repository.CopyBackups;
import dev.jangada.operations.repository.CopyTarget;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.copy.CopiedSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada backup copy}: copies backups to the copies, or to another repository; what they already have is not copied again. */
@Command(name = "copy")
final class BackupCopyCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Parameters(arity = "0..*", paramLabel = "ID", descriptionKey = "backup.copy.ids")
    private List<String> ids = new ArrayList<>();

    @Mixin
    private BackupAccessOptions use;

    @Option(names = "--all-clusters", descriptionKey = "backup.all-clusters")
    private boolean allClusters;

    @Option(names = "--to", paramLabel = "COPY", descriptionKey = "backup.copy.to")
    @Nullable
    private String to;

    @Option(names = "--to-password-file", paramLabel = "FILE", descriptionKey = "backup.copy.to-password-file")
    @Nullable
    private Path passwordFile;

    @Option(names = "--to-password-command", paramLabel = "COMMAND", descriptionKey = "backup.copy.to-password-command")
    @Nullable
    private String passwordCommand;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    BackupCopyCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Cluster cluster = use.cluster(jangada);
        Optional<PassphraseSource> passphrase = PassphraseSource.of(
                Optional.ofNullable(passwordFile),
                Optional.ofNullable(passwordCommand),
                "--to-password-file",
                "--to-password-command");
        if (to == null && passphrase.isPresent()) {
            throw new Problem(ExitCode.USAGE, BackupCommandMessage.COPY_PASSPHRASE_WITHOUT_TO);
        }
        List<CopyTarget> targets =
                to == null ? CopyTarget.all(cluster) : List.of(CopyTarget.named(cluster, to, passphrase));
        ObjectNode json = BackupJson.document();
        ExitCode code;
        try (Repository repository = use.open(jangada)) {
            code = to == null
                    ? copyToEach(repository, targets, json.putArray("targets"))
                    : copy(repository, targets.getFirst(), json);
        }
        if (output.isJson()) {
            JsonOutput.print(jangada.terminal(), json);
        }
        return code.code();
    }

    /** A copy that fails does not stop the others. Returns the exit code of the first that was not complete. */
    private ExitCode copyToEach(Repository repository, List<CopyTarget> targets, ArrayNode json) {
        Terminal terminal = jangada.terminal();
        var codes = new ArrayList<ExitCode>();
        for (CopyTarget target : targets) {
            String name = target.name().orElseThrow();
            ObjectNode one = json.addObject().put("name", name).put("location", target.location());
            if (!output.isJson()) {
                terminal.say(BackupCommandMessage.COPYING_TO, name, target.location());
            }
            try {
                codes.add(copy(repository, target, one));
            } catch (Problem problem) {
                terminal.out().flush();
                terminal.note(CommandMessage.ERROR, problem.in(terminal.locale()));
                one.putObject("failure").put("code", problem.code()).put("sentence", problem.in(Locale.ENGLISH));
                codes.add(problem.exitCode());
            }
            one.put("exitCode", codes.getLast().code());
        }
        return codes.stream().filter(code -> code != ExitCode.DONE).findFirst().orElse(ExitCode.DONE);
    }

    private ExitCode copy(Repository repository, CopyTarget target, ObjectNode json) {
        Terminal terminal = jangada.terminal();
        CopyBackups.Result result;
        try (var rendering = new Rendering(json.putArray("copies"))) {
            result = new CopyBackups(use.cluster(jangada), repository, target, terminal.locale())
                    .run(new CopyBackups.Request(ids, allClusters), rendering);
        }
        result.changes().forEach((cluster, end) -> copiedChanges(json, cluster, end));
        copiedVolumes(json, result.volumes());
        if (!output.isJson() && result.backups().isEmpty() && result.lost().isEmpty()) {
            BackupListCommand.printNone(jangada, use, repository.location(), result.cluster(), result.clusters());
        }
        terminal.out().flush();
        Stream.of(result.warnings(), result.skipped(), result.lost())
                .flatMap(List::stream)
                .forEach(terminal::warn);
        return result.exitCode();
    }

    private void copiedVolumes(ObjectNode json, List<CopiedSnapshot> volumes) {
        long existing = volumes.stream().filter(CopiedSnapshot::existed).count();
        long added = volumes.size() - existing;
        long bytes = volumes.stream().mapToLong(CopiedSnapshot::storedBytes).sum();
        if (!volumes.isEmpty() && output.isJson()) {
            json.putObject("volumes")
                    .put("copied", added)
                    .put("wereThere", existing)
                    .put("storedBytes", bytes);
        } else if (!volumes.isEmpty()) {
            jangada.terminal()
                    .say(
                            VolumeDataMessage.VOLUMES_COPIED,
                            added,
                            existing,
                            jangada.terminal().size(bytes));
        }
    }

    private void copiedChanges(ObjectNode json, String cluster, Point end) {
        if (output.isJson()) {
            json.withArrayProperty("changes")
                    .addObject()
                    .put("cluster", cluster)
                    .put("revision", end.revision())
                    .put("storedUpTo", end.time().toString());
        } else {
            jangada.terminal().say(ChangesMessage.CHANGES_COPIED, cluster, end.time());
        }
    }

    private void text(CopiedSnapshot copied) {
        Terminal terminal = jangada.terminal();
        BackupCommandMessage ifThere =
                copied.newBlobs() > 0 ? BackupCommandMessage.COPY_WAS_REPAIRED : BackupCommandMessage.COPY_WAS_THERE;
        terminal.say(
                copied.existed() ? ifThere : BackupCommandMessage.COPIED,
                copied.source().brief(),
                copied.copy().brief(),
                terminal.size(copied.storedBytes()));
    }

    /** Counts the volume backups in a progress line, and prints each backup. */
    private final class Rendering implements CopyBackups.Listener, AutoCloseable {
        private final ArrayNode copies;
        private @Nullable Progress progress;
        private int volumes;

        Rendering(ArrayNode copies) {
            this.copies = copies;
        }

        @Override
        public void volume(CopiedSnapshot copied) {
            if (progress == null) {
                progress = Progress.start(jangada.terminal());
            }
            progress.stage(jangada.terminal().text(VolumeDataMessage.COPYING_VOLUMES, ++volumes));
        }

        @Override
        public void backup(CopiedSnapshot copied) {
            close();
            if (output.isJson()) {
                copies.addObject()
                        .put("id", copied.source().toString())
                        .put("copy", copied.copy().toString())
                        .put("wasThere", copied.existed())
                        .put("storedBytes", copied.storedBytes());
            } else {
                text(copied);
            }
        }

        @Override
        public void close() {
            if (progress != null) {
                progress.close();
                progress = null;
            }
        }
    }
}
