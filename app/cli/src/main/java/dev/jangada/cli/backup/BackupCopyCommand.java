package dev.jangada.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeLogCopy;
import dev.jangada.backup.changes.ChangesMessage;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.format.Backup;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.volumes.data.VolumeDataMessage;
import dev.jangada.operations.access.PassphraseSource;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.copy.CopiedSnapshot;
import dev.jangada.repository.copy.CopyResult;
import dev.jangada.volumes.maintenance.SecondCopy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada backup copy}: copies backups to a second repository; what it already has is not copied again. */
@Command(name = "copy")
final class BackupCopyCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Parameters(arity = "0..*", paramLabel = "ID", descriptionKey = "backup.copy.ids")
    private List<String> ids = new ArrayList<>();

    @Mixin
    private BackupAccessOptions use;

    @Option(names = "--all-clusters", descriptionKey = "backup.all-clusters")
    private boolean allClusters;

    @Option(names = "--to", paramLabel = "URL", required = true, descriptionKey = "backup.copy.to")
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
        Terminal terminal = jangada.terminal();
        RepositoryAccessOptions access = use.access();
        PassphraseSource passphrase = PassphraseSource.of(
                        Optional.ofNullable(passwordFile),
                        Optional.ofNullable(passwordCommand),
                        "--to-password-file",
                        "--to-password-command")
                .orElseGet(PassphraseSource.FromPrompt::new);
        RepositoryLocation second = access.cluster(jangada).repository().location(to);
        if (second.isSamePlace(access.cluster(jangada).repository().location())) {
            throw new Problem(ExitCode.USAGE, BackupCommandMessage.COPY_TO_ITSELF, second);
        }
        try (Repository repository = use.open(jangada);
                Repository target = access.cluster(jangada).repository().open(second, passphrase)) {
            var backups = new Backups(repository);
            Optional<String> whose = whose(backups);
            var passed = new AtomicInteger();
            List<Backup> wanted = ids.isEmpty()
                    ? backups.list(whose, (id, damaged) -> {
                        passed.incrementAndGet();
                        terminal.warn(damaged);
                    })
                    : ids.stream().map(id -> use.find(jangada, backups, id)).toList();
            ObjectNode json = BackupJson.document();
            var copies = json.putArray("copies");
            var lost = new ArrayList<Problem>();
            CopyResult result = backups.copy(
                    target,
                    wanted,
                    copied -> {
                        if (output.isJson()) {
                            copies.addObject()
                                    .put("id", copied.source().toString())
                                    .put("copy", copied.copy().toString())
                                    .put("wasThere", copied.existed())
                                    .put("storedBytes", copied.storedBytes());
                        } else {
                            text(copied);
                        }
                    },
                    (id, problem) -> lost.add(new Problem(
                            problem, ExitCode.CORRUPT, BackupCommandMessage.COPY_DAMAGED, id.brief(), problem)));
            for (String cluster : ids.isEmpty() ? ChangeLog.clusters(repository) : List.<String>of()) {
                if (whose.isEmpty() || whose.get().equals(cluster)) {
                    try {
                        ChangeLogCopy.copy(repository, target, cluster, problem -> {
                                    if (problem.exitCode() == ExitCode.CORRUPT
                                            || problem.exitCode() == ExitCode.INCOMPLETE) {
                                        passed.incrementAndGet();
                                    }
                                    terminal.warn(problem);
                                })
                                .ifPresent(end -> copiedChanges(json, cluster, end));
                    } catch (Problem problem) {
                        if (problem.exitCode() != ExitCode.CORRUPT) {
                            throw problem;
                        }
                        lost.add(problem);
                    }
                }
            }
            SecondCopy volumes = copyVolumes(repository, target, whose, ids.isEmpty() ? List.of() : wanted, json);
            passed.addAndGet(volumes.damaged().size());
            lost.addAll(volumes.lost());
            if (output.isJson()) {
                JsonOutput.print(terminal, json);
            } else if (wanted.isEmpty()) {
                BackupListCommand.printNone(jangada, use, backups, whose);
            }
            result.lockProblem().ifPresent(terminal::warn);
            if (!lost.isEmpty()) {
                terminal.out().flush();
                lost.forEach(terminal::warn);
                return ExitCode.CORRUPT.code();
            }
            // One that cannot be read may be a backup that is not copied.
            return (passed.get() == 0 ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
        }
    }

    private SecondCopy copyVolumes(
            Repository source, Repository target, Optional<String> whose, List<Backup> named, ObjectNode json) {
        Terminal terminal = jangada.terminal();
        terminal.out().flush();
        SecondCopy copy;
        try (Progress progress = Progress.start(terminal)) {
            var done = new AtomicInteger();
            copy = SecondCopy.copy(
                    source,
                    target,
                    whose,
                    named,
                    _ -> progress.stage(terminal.text(VolumeDataMessage.COPYING_VOLUMES, done.incrementAndGet())));
        }
        copy.damaged().forEach(terminal::warn);
        copy.locks().forEach(terminal::warn);
        long existing = copy.copies().size() - copy.added();
        if (!copy.copies().isEmpty() && output.isJson()) {
            json.putObject("volumes")
                    .put("copied", copy.added())
                    .put("wereThere", existing)
                    .put("storedBytes", copy.storedBytes());
        } else if (!copy.copies().isEmpty()) {
            terminal.say(VolumeDataMessage.VOLUMES_COPIED, copy.added(), existing, terminal.size(copy.storedBytes()));
        }
        return copy;
    }

    /** The cluster whose backups are copied if none is named. */
    private Optional<String> whose(Backups backups) {
        return allClusters || !ids.isEmpty()
                ? Optional.empty()
                : use.cluster(jangada).backups().clusterIn(backups);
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
        terminal.say(
                copied.existed() ? BackupCommandMessage.COPY_WAS_THERE : BackupCommandMessage.COPIED,
                copied.source().brief(),
                copied.copy().brief(),
                terminal.size(copied.storedBytes()));
    }
}
