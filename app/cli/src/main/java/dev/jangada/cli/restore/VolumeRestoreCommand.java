package dev.jangada.cli.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.restore.PlannedRestore;
import dev.jangada.operations.restore.ReplaceVolumes;
import dev.jangada.operations.restore.RestoreVolume;
import dev.jangada.operations.restore.VolumeSet;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.plan.ReplacementPlanner;
import dev.jangada.volumes.store.VolumeName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code jangada volumes restore}: restores backed-up files into existing PVCs, or to this machine. */
@Command(name = "restore")
public final class VolumeRestoreCommand implements Callable<Integer> {
    /** The options that mean nothing without a cluster. */
    private static final List<String> FOR_A_CLUSTER =
            List.of("--no-undo", "--to", "--source-pvc", "--missing", "--deleted-since", "--beside");

    private static final List<String> FOR_ONE_PVC =
            List.of("--path", "--to-dir", "--source-pvc", "--missing", "--deleted-since", "--beside");

    private final Jangada jangada;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "PVC", arity = "0..*", descriptionKey = "volumes.restore.pvc")
    private List<String> pvcs = new ArrayList<>();

    @Option(names = "--workload", paramLabel = "NAME", descriptionKey = "volumes.restore.workload")
    @Nullable
    private String workload;

    @Option(names = "--release", paramLabel = "NAME", descriptionKey = "volumes.restore.release")
    @Nullable
    private String release;

    @Option(names = "--all", descriptionKey = "volumes.restore.all")
    private boolean all;

    @Option(names = "--from", paramLabel = "SOURCE", required = true, descriptionKey = "volumes.restore.from")
    private String from;

    @Option(names = "--path", paramLabel = "PATH", descriptionKey = "volumes.restore.path")
    private List<String> paths = new ArrayList<>();

    @Option(names = "--to-dir", paramLabel = "DIR", descriptionKey = "volumes.restore.to-dir")
    @Nullable
    private Path directory;

    @Option(names = "--source-pvc", paramLabel = "PVC", descriptionKey = "volumes.restore.source-pvc")
    @Nullable
    private String sourcePvc;

    @Option(names = "--no-undo", descriptionKey = "volumes.restore.no-undo")
    private boolean noUndo;

    @Mixin
    private PutBackOptions putBack = new PutBackOptions();

    @Mixin
    private ReplacementOptions replacement = new ReplacementOptions();

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Mixin
    private BackupAccessOptions repository;

    @Mixin
    private ApplyOptions apply;

    /** The command of one process. */
    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    public VolumeRestoreCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        if (replacement.areChosen(spec.commandLine().getParseResult()::hasMatchedOption)) {
            return replace(repository.cluster(jangada));
        }
        if (Collections.frequency(List.of(!pvcs.isEmpty(), workload != null, release != null, all), true) != 1) {
            throw new Problem(ExitCode.USAGE, RestoreCommandMessage.RESTORE_WHICH_VOLUMES);
        }
        Cluster cluster = repository.cluster(jangada);
        SourceName source = SourceName.parse(from);
        if (pvcs.size() != 1) {
            return run(cluster, planSet(cluster, source));
        }
        String name = withoutKind(pvcs.getFirst());
        Path local = directory == null ? apply.directory().orElse(null) : directory;
        if (local != null) {
            return extract(
                    new RestoreVolume(cluster, source, name, cluster.api().namespace(), paths, apply.force), local);
        }
        SourceName.Live to = apply.cluster().orElse(SourceName.Live.CURRENT);
        VolumeName target = target(cluster, to, name);
        var restore = new RestoreVolume(
                cluster,
                source,
                sourcePvc == null ? name : withoutKind(sourcePvc),
                Optional.of(target.namespace()),
                paths,
                apply.force);
        return run(
                cluster,
                putBack.request()
                        .map(request -> restore.planPutBack(to, target, request, !noUndo, cluster.restores()::create))
                        .orElseGet(() -> restore.plan(to, target, !noUndo)));
    }

    private static VolumeName target(Cluster cluster, SourceName.Live to, String name) {
        return VolumeName.parse(name)
                .orElseGet(() -> new VolumeName(cluster.sources().namespace(to), name));
    }

    private PlannedRestore planSet(Cluster cluster, SourceName source) {
        FOR_ONE_PVC.stream()
                .filter(spec.commandLine().getParseResult()::hasMatchedOption)
                .findFirst()
                .ifPresent(option -> {
                    throw new Problem(ExitCode.USAGE, RestoreCommandMessage.RESTORE_NEEDS_ONE_PVC, option);
                });
        SourceName.Live to = apply.cluster().orElse(SourceName.Live.CURRENT);
        List<VolumeName> named = named(cluster, to);
        String namespace = named.isEmpty()
                ? cluster.sources().namespace(to)
                : named.getFirst().namespace();
        return RestoreVolume.plan(cluster, source, to, namespace, set(named), !noUndo, apply.force);
    }

    private int replace(Cluster cluster) throws IOException {
        SourceName.Live to = apply.cluster().orElse(SourceName.Live.CURRENT);
        List<VolumeName> named = named(cluster, to);
        ReplacementPlanner.Request request = replacement.request(
                named.isEmpty()
                        ? jangada.globals().namespaces()
                        : List.of(named.getFirst().namespace()),
                named.stream().map(VolumeName::name).toList(),
                apply.force);
        return run(cluster, ReplaceVolumes.plan(cluster, SourceName.parse(from), to, request));
    }

    /** The PVCs in the arguments, which must be in one namespace. */
    private List<VolumeName> named(Cluster cluster, SourceName.Live to) {
        List<VolumeName> named =
                pvcs.stream().map(pvc -> target(cluster, to, withoutKind(pvc))).toList();
        List<String> namespaces =
                named.stream().map(VolumeName::namespace).distinct().toList();
        if (namespaces.size() > 1) {
            throw new Problem(ExitCode.USAGE, RestoreCommandMessage.RESTORE_PVCS_APART, String.join(", ", namespaces));
        }
        return named;
    }

    private VolumeSet set(List<VolumeName> named) {
        if (workload != null) {
            return new VolumeSet.OfWorkload(workload);
        }
        if (release != null) {
            return new VolumeSet.OfRelease(release);
        }
        return all
                ? new VolumeSet.OfNamespace()
                : new VolumeSet.Named(named.stream().map(VolumeName::name).toList());
    }

    private int run(Cluster cluster, PlannedRestore planned) throws IOException {
        try (var run = new RestoreRun(
                jangada, cluster, planned, List.of(), FollowUpCommand.of(jangada, repository.access()))) {
            return dryRun.isOn() ? run.preview(apply.output) : run.apply(apply, false);
        }
    }

    /** Users of kubectl write {@code pvc/NAME}. */
    private static String withoutKind(String text) {
        return text.replaceFirst("^(?i:pvc|persistentvolumeclaims?)/", "");
    }

    private int extract(RestoreVolume restore, Path local) throws IOException {
        if (dryRun.isOn()) {
            throw new Problem(ExitCode.USAGE, RestoreCommandMessage.RESTORE_NOT_WITH_DIRECTORY, DryRunOption.NAME);
        }
        FOR_A_CLUSTER.stream()
                .filter(spec.commandLine().getParseResult()::hasMatchedOption)
                .filter(option -> directory != null || !option.equals("--to"))
                .findFirst()
                .ifPresent(option -> {
                    throw new Problem(ExitCode.USAGE, RestoreCommandMessage.RESTORE_NOT_WITH_DIRECTORY, option);
                });
        Terminal terminal = jangada.terminal();
        RestoreVolume.Extracted done;
        try (Progress progress = Progress.start(terminal)) {
            done = restore.extract(local, progress.flow(terminal.text(RestoreCommandMessage.RESTORE_WRITING_DATA))::at);
        }
        if (apply.output.isJson()) {
            ObjectNode json = Json.object()
                    .put("formatVersion", 1)
                    .put("directory", local.toString())
                    .put("files", done.files())
                    .put("bytes", done.bytes());
            JsonOutput.print(terminal, json.set("source", done.source().toJson()));
        } else {
            terminal.say(
                    RestoreCommandMessage.RESTORE_EXTRACTED,
                    done.files(),
                    terminal.size(done.bytes()),
                    local,
                    done.source().time());
        }
        return ExitCode.DONE.code();
    }
}
