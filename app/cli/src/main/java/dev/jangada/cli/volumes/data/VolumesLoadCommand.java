package dev.jangada.cli.volumes.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Colour;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.restore.dumps.LoadDump;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeSummary;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada volumes load}: loads a database dump into its running server. */
@Command(name = "load")
public final class VolumesLoadCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Parameters(paramLabel = "DUMP", descriptionKey = "volumes.load.dump")
    private String name;

    @Option(names = "--pod", paramLabel = "NAME", descriptionKey = "volumes.load.pod")
    private @Nullable String pod;

    @Option(names = "--to", paramLabel = "TARGET", descriptionKey = "restore.to")
    private @Nullable String target;

    @Option(names = "--no-undo", descriptionKey = "volumes.restore.no-undo")
    private boolean noUndo;

    @Option(names = "--undo", paramLabel = "ID", descriptionKey = "volumes.load.undo")
    private @Nullable String undo;

    @Mixin
    private VolumeSourceOptions source;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Mixin
    private OutputOption output = new OutputOption();

    /** A command whose options are not parsed yet. */
    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    public VolumesLoadCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Cluster cluster = source.cluster(jangada);
        var to = new LoadDump.Destination(
                target(),
                cluster.api().namespace(),
                Optional.ofNullable(pod).map(text -> text.replaceFirst("^pods?/", "")));
        Terminal terminal = jangada.terminal();
        try (Repository repository = source.open(jangada)) {
            SourceVolumes volumes =
                    undo == null ? source.volumes(jangada, repository) : source.listed(jangada, repository);
            VolumeBackup dump = undo == null
                    ? source.require(jangada, volumes, name)
                    : LoadDump.saved(volumes, source.name(jangada, volumes, name), undo);
            try (var load = new LoadDump(cluster, volumes, dump, to)) {
                Optional<String> undoCommand = Optional.empty();
                if (!output.isJson()) {
                    printPlan(load);
                }
                load.warnings().forEach(warning -> terminal.warn(warning.localized()));
                if (!dryRun.isOn()) {
                    Confirmation.requireWord(jangada, load.container().pod(), VolumeDataMessage.LOAD_ASK);
                    undoCommand = noUndo ? Optional.empty() : Optional.of(save(load));
                    try (Progress progress = Progress.start(terminal)) {
                        load.run(progress.flow(terminal.text(VolumeDataMessage.LOADING))::at);
                    } catch (CancellationException | Problem e) {
                        if (!Interruption.caused(e)) {
                            throw e;
                        }
                        terminal.note(
                                VolumeDataMessage.LOAD_INTERRUPTED,
                                load.container().podName());
                        return ExitCode.INTERRUPTED.code();
                    }
                }
                printResult(load, undoCommand);
            }
        }
        return ExitCode.DONE.code();
    }

    /** Prints the way back at once, because the load may fail or be killed. */
    private String save(LoadDump load) {
        Terminal terminal = jangada.terminal();
        String command;
        try (Progress progress = Progress.start(terminal)) {
            command = source.loadCommand(
                    jangada, load.save(progress.flow(terminal.text(VolumeDataMessage.LOAD_SAVING))::at));
        }
        terminal.note(VolumeDataMessage.LOAD_SAVED, command);
        return command;
    }

    private SourceName.Live target() {
        if (target != null && !SourceName.isLive(target)) {
            throw new Problem(ExitCode.USAGE, VolumeDataMessage.LOAD_TARGET_NOT_LIVE, target);
        }
        return target == null ? SourceName.Live.CURRENT : (SourceName.Live) SourceName.parse(target);
    }

    private void printPlan(LoadDump load) {
        Terminal terminal = jangada.terminal();
        VolumeSummary dump = load.backup().summary();
        terminal.say(
                VolumeDataMessage.LOAD_PLAN,
                load.product(),
                dump.name().toString(),
                dump.started(),
                terminal.size(dump.bytes()),
                load.container().podName(),
                load.container().name(),
                load.cluster());
        terminal.paragraph(
                Colour.YELLOW,
                terminal.text(noUndo ? VolumeDataMessage.LOAD_REPLACES_UNSAVED : VolumeDataMessage.LOAD_REPLACES));
    }

    private void printResult(LoadDump load, Optional<String> undoCommand) throws IOException {
        if (output.isJson()) {
            ObjectNode json = Json.object()
                    .put("formatVersion", 1)
                    .put("loaded", !dryRun.isOn())
                    .put("database", load.product())
                    .put("namespace", load.container().namespace())
                    .put("pod", load.container().pod())
                    .put("container", load.container().name());
            undoCommand.ifPresent(command -> json.put("undoCommand", command));
            JsonOutput.print(jangada.terminal(), json.set("dump", VolumeDataJson.of(load.backup())));
        } else if (!dryRun.isOn()) {
            jangada.terminal().say(VolumeDataMessage.LOADED, load.container().podName());
        }
    }
}
