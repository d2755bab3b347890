package dev.jangada.cli.repository;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.GlobalOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.RescueRepository;
import dev.jangada.operations.repository.RescueRepository.Found;
import dev.jangada.operations.source.TimeText;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.copy.CopiedSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada repository rescue}: rebuilds a repository from the old versions in its bucket. */
@Command(name = "rescue")
final class RepositoryRescueCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private RepositoryAccessOptions access;

    @Option(names = "--to", paramLabel = "LOCATION", required = true, descriptionKey = "repository.rescue.to")
    private String to;

    @Option(names = "--before", paramLabel = "TIME", descriptionKey = "repository.rescue.before")
    @Nullable
    private String before;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    RepositoryRescueCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Terminal terminal = jangada.terminal();
        var request =
                new RescueRepository.Request(to, Optional.ofNullable(before).map(RepositoryRescueCommand::time));
        Cluster cluster = access.cluster(jangada);
        RescueRepository.Result result;
        try (var progress = new RescueProgress(terminal)) {
            result = new RescueRepository(cluster).run(request, progress);
        }
        if (output.isJson()) {
            JsonOutput.print(terminal, json(result));
        } else {
            text(result);
        }
        terminal.out().flush();
        Stream.concat(result.warnings().stream(), result.problems().stream()).forEach(terminal::warn);
        request.before()
                .ifPresentOrElse(
                        time -> terminal.note(
                                RepositoryCommandMessage.RESCUE_LEFT_OUT,
                                time,
                                result.leftOut().late(),
                                result.leftOut().removed()),
                        () -> terminal.hint(RepositoryCommandMessage.RESCUE_CHECK_TIMES));
        next(cluster, result.location());
        return result.exitCode().code();
    }

    /** The setup takes a repository only for a cluster that has no settings on this machine. */
    private void next(Cluster cluster, String rescued) {
        GlobalOptions globals = jangada.globals();
        Optional<Path> file = cluster.user().settings().path();
        Optional<String> key = cluster.repository().urlKey();
        if (file.isPresent() && key.isPresent()) {
            jangada.terminal()
                    .hint(
                            RepositoryCommandMessage.RESCUE_NEXT_IN_SETTINGS,
                            key.get(),
                            rescued,
                            file.get(),
                            globals.followUp("jangada", "setup"));
        } else {
            jangada.terminal()
                    .hint(RepositoryCommandMessage.RESCUE_NEXT, globals.followUp("jangada", "setup", "-r", to));
        }
    }

    private static Instant time(String text) {
        return TimeText.parseSince(text, Clock.system(ZoneId.systemDefault()))
                .orElseThrow(() -> new Problem(ExitCode.USAGE, RepositoryCommandMessage.RESCUE_BAD_TIME, text));
    }

    private void text(RescueRepository.Result result) {
        Terminal terminal = jangada.terminal();
        List<Found> backups = result.backups();
        boolean hasClusters = backups.stream()
                        .map(found -> found.backup().cluster())
                        .distinct()
                        .count()
                > 1;
        boolean hasKeys = backups.stream().map(Found::masterKey).distinct().count() > 1;
        var columns = new LinkedHashMap<RepositoryCommandMessage, Function<Found, String>>();
        columns.put(RepositoryCommandMessage.RESCUE_HEAD_ID, found -> found.id().brief());
        if (hasClusters) {
            columns.put(
                    RepositoryCommandMessage.RESCUE_HEAD_CLUSTER,
                    found -> found.backup().cluster());
        }
        if (hasKeys) {
            columns.put(RepositoryCommandMessage.RESCUE_HEAD_KEY, found -> Integer.toString(found.masterKey()));
        }
        columns.put(
                RepositoryCommandMessage.RESCUE_HEAD_TIME,
                found -> TimeFormat.text(found.backup().time()));
        columns.put(RepositoryCommandMessage.RESCUE_HEAD_RECEIVED, found -> TimeFormat.text(found.received()));
        columns.put(
                RepositoryCommandMessage.RESCUE_HEAD_DELETED,
                found -> found.deleted().map(TimeFormat::text).orElse("-"));
        columns.put(
                RepositoryCommandMessage.RESCUE_HEAD_STATE,
                found -> terminal.text(
                        switch (found.state()) {
                            case COMPLETE -> RepositoryCommandMessage.RESCUE_COMPLETE;
                            case WITHOUT_VOLUMES -> RepositoryCommandMessage.RESCUE_WITHOUT_VOLUMES;
                            case LOST -> RepositoryCommandMessage.RESCUE_LOST;
                        }));
        var table = new TextTable(columns.size());
        table.row(columns.keySet().stream().map(terminal::text).toList());
        backups.forEach(found -> table.row(
                columns.values().stream().map(cell -> cell.apply(found)).toList()));
        terminal.print(table);
        terminal.say(
                RepositoryCommandMessage.RESCUE_DONE,
                backups.stream()
                        .filter(found -> found.state() != RescueRepository.State.LOST)
                        .count(),
                result.volumes(),
                result.location());
        result.changes()
                .forEach((cluster, end) -> terminal.say(RepositoryCommandMessage.RESCUE_CHANGES, cluster, end.time()));
        if (hasKeys) {
            terminal.say(RepositoryCommandMessage.RESCUE_SEVERAL_KEYS);
        }
    }

    private static ObjectNode json(RescueRepository.Result result) {
        ObjectNode json = Json.object().put("formatVersion", 1).put("location", result.location());
        ArrayNode backups = json.putArray("backups");
        for (Found found : result.backups()) {
            ObjectNode one = backups.addObject()
                    .put("id", found.id().toString())
                    .put("cluster", found.backup().cluster())
                    .put("time", found.backup().time().toString())
                    .put("receivedAt", found.received().toString())
                    .put("masterKey", found.masterKey())
                    .put("state", found.state().code());
            found.deleted().ifPresent(time -> one.put("deletedAt", time.toString()));
        }
        json.put("volumes", result.volumes());
        ArrayNode changes = json.putArray("changes");
        result.changes()
                .forEach((cluster, end) -> changes.addObject()
                        .put("cluster", cluster)
                        .put("revision", end.revision())
                        .put("storedUpTo", end.time().toString()));
        json.putObject("snapshotsLeftOut")
                .put("lost", result.leftOut().lost())
                .put("otherKey", result.leftOut().foreign())
                .put("receivedLater", result.leftOut().late())
                .put("deletedEarlier", result.leftOut().removed());
        return json;
    }

    /** Counts the packs, volume backups and backups in one line. */
    private static final class RescueProgress implements RescueRepository.Listener, AutoCloseable {

        private final Terminal terminal;
        private final Progress progress;
        private int packs;
        private int volumes;
        private int backups;

        RescueProgress(Terminal terminal) {
            this.terminal = terminal;
            this.progress = Progress.start(terminal);
            show();
        }

        @Override
        public synchronized void pack() {
            packs++;
            show();
        }

        @Override
        public synchronized void volume(CopiedSnapshot copied) {
            volumes++;
            show();
        }

        @Override
        public synchronized void backup(CopiedSnapshot copied) {
            backups++;
            show();
        }

        private void show() {
            progress.stage(terminal.text(RepositoryCommandMessage.RESCUE_PROGRESS, packs, volumes, backups));
        }

        @Override
        public void close() {
            progress.close();
        }
    }
}
