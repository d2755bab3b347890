package dev.jangada.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.format.BackedUpServer;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.Pin;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.ListItemConverter;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.ShellWords;
import dev.jangada.cli.terminal.KeyValueList;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.volumes.backup.VolumeJson;
import dev.jangada.cli.volumes.backup.VolumeRunView;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.Platform;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.EtcdOverrides;
import dev.jangada.operations.backup.BackupOperationMessage;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.backup.CreateBackup.Input;
import dev.jangada.operations.source.SelectionArguments;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada backup create}: stores a snapshot of etcd and all objects in the repository. */
@Command(name = "create")
final class BackupCreateCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private BackupAccessOptions use;

    @Mixin
    private EtcdOptions etcdOptions;

    @Option(names = "--no-api", descriptionKey = "backup.no-api")
    private boolean noApi;

    @Mixin
    private HostAccessOptions hosts;

    @Option(names = "--include-workers", descriptionKey = "backup.include-workers")
    private boolean includeWorkers;

    @Option(names = "--no-hosts", descriptionKey = "backup.no-hosts")
    private boolean noHosts;

    @Option(names = "--volumes", negatable = true, descriptionKey = "backup.create.volumes")
    @Nullable
    private Boolean volumes;

    @Option(names = "--new-cluster", descriptionKey = "backup.create.new-cluster")
    private boolean newCluster;

    @Option(names = "--accept", paramLabel = "SUBJECT", descriptionKey = "backup.create.accept")
    private List<String> accepted = new ArrayList<>();

    @Option(
            names = "--tag",
            split = ",",
            converter = ListItemConverter.class,
            paramLabel = "TAG",
            descriptionKey = "backup.create.tag")
    private List<String> tags = new ArrayList<>();

    @Option(names = "--keep-for", paramLabel = "DURATION", descriptionKey = "backup.create.keep-for")
    private @Nullable String keepFor;

    @Mixin
    private OutputOption output;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    BackupCreateCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Cluster cluster = use.cluster(jangada).withEtcd(etcdOptions.overrides());
        var request = new CreateBackup.Request(inputs(), tags, newCluster, false)
                .withVolumes(volumes())
                .withAccepted(accepted)
                .withKeepFor(Optional.ofNullable(keepFor).map(BackupPinCommand::period));
        boolean withVolumes = request.includesVolumes(cluster);
        Terminal terminal = jangada.terminal();
        if (tags.contains(SourceName.StoredBackup.LATEST.id())) {
            terminal.warn(BackupCommandMessage.TAG_IS_LATEST);
        }
        ObjectNode json = Json.object();
        try (CreateBackup backup =
                CreateBackup.plan(noHosts && !withVolumes ? cluster : hosts.applyTo(cluster), request)) {
            if (dryRun.isOn()) {
                preview(backup.preview(), json);
                return ExitCode.DONE.code();
            }
            CreateBackup.Result result;
            try (var view = new CreateView(terminal, created -> stored(backup, created, withVolumes, json))) {
                result = backup.run(view);
            }
            String id = result.created().backup().id().brief();
            result.volumes().ifPresent(run -> {
                json.set("volumes", VolumeJson.of(run));
                if (!output.isJson()) {
                    VolumeRunView.print(terminal, run);
                }
                VolumeRunView.printFailure(terminal, run, id);
            });
            result.unprotected().ifPresent(terminal::warn);
            json.put("whole", result.isWhole()).put("volumesOmitted", result.areVolumesOmitted());
            if (result.areVolumesOmitted()) {
                terminal.note(BackupCommandMessage.CREATED_WITHOUT_VOLUMES, id);
            }
            if (!result.isWhole()) {
                return ExitCode.INCOMPLETE.code();
            }
            if (!output.isJson() && !terminal.isQuiet() && !terminal.isStep()) {
                terminal.say(
                        BackupCommandMessage.CREATED_NEXT, use.followUp(jangada, "jangada", "backup", "verify", id));
            }
            return ExitCode.DONE.code();
        } finally {
            // Even after an interrupt, because the backup is stored.
            if (output.isJson() && !json.isEmpty()) {
                JsonOutput.print(terminal, json);
            }
        }
    }

    private void preview(CreateBackup.Preview preview, ObjectNode json) {
        List<String> selection = SelectionArguments.of(preview.selection());
        if (output.isJson()) {
            json.setAll(BackupJson.document()
                    .put("dryRun", true)
                    .put("cluster", preview.cluster())
                    .put("withEtcd", preview.hasEtcd())
                    .put("withHostFiles", preview.hasHostFiles())
                    .put("withVolumes", preview.hasVolumes()));
            selection.forEach(json.putArray("selection")::add);
            return;
        }
        Terminal terminal = jangada.terminal();
        terminal.say(
                BackupCommandMessage.WOULD_CREATE,
                preview.cluster(),
                selection.isEmpty() ? 0 : 1,
                preview.hasEtcd() ? 1 : 0,
                preview.hasHostFiles() ? 1 : 0,
                preview.hasVolumes() ? 1 : 0);
        if (!selection.isEmpty()) {
            var facts = new KeyValueList(terminal);
            facts.add(BackupCommandMessage.FACT_SELECTION, ShellWords.of(selection));
            facts.print();
        }
        if (preview.hasVolumes()) {
            terminal.say(
                    BackupCommandMessage.WOULD_CREATE_VOLUMES,
                    jangada.globals().followUp("jangada", "volumes", "plan"));
        }
        terminal.say(CommandMessage.DRY_RUN);
    }

    private void stored(CreateBackup backup, CreatedBackup created, boolean withVolumes, ObjectNode json) {
        if (output.isJson()) {
            json.setAll(BackupJson.created(created));
            if (withVolumes) {
                json.putObject("volumes").put("complete", false);
            }
        } else {
            text(
                    created,
                    !noHosts && backup.isEtcdUnconfigured()
                            ? Optional.of(withoutEtcd(backup.platform(), created.manifest()))
                            : Optional.empty(),
                    withVolumes,
                    backup.isNarrowed());
        }
        printProblems(created, backup.isNarrowed());
    }

    private CreateBackup.Volumes volumes() {
        if (volumes == null) {
            return CreateBackup.Volumes.AS_CONFIGURED;
        }
        return volumes ? CreateBackup.Volumes.INCLUDED : CreateBackup.Volumes.OMITTED;
    }

    private Set<Input> inputs() {
        var inputs = EnumSet.allOf(Input.class);
        inputs.removeIf(input -> switch (input) {
            case API -> noApi;
            case ETCD -> etcdOptions.none;
            case HOSTS -> noHosts;
            case WORKERS -> !includeWorkers;
        });
        return inputs;
    }

    private void printProblems(CreatedBackup created, boolean isNarrowed) {
        Terminal terminal = jangada.terminal();
        terminal.out().flush();
        created.manifest().warnings().forEach(terminal::warn);
        if (created.backup().holds() == Backup.Holds.PART && !isNarrowed) {
            terminal.note(
                    BackupCommandMessage.CREATED_PART, created.backup().id().brief());
        }
        created.lockLeftBehind().ifPresent(terminal::warn);
        created.manifest().gaps().forEach(gap -> terminal.note(CommandMessage.GAP, gap.name(), gap.problem()));
        if (!created.backup().complete()) {
            terminal.note(
                    BackupOperationMessage.CREATED_INCOMPLETE,
                    created.backup().id().brief());
        }
    }

    private String withoutEtcd(Optional<Platform> platform, BackupManifest manifest) {
        Terminal terminal = jangada.terminal();
        Optional<BackedUpServer> server = manifest.hostFiles().bestServer().filter(BackedUpServer::hasExternalStore);
        if (server.isPresent()) {
            return terminal.text(
                    BackupCommandMessage.ETCD_EXTERNAL, server.get().distribution());
        }
        return platform.map(found -> terminal.text(
                        found.mayOfferEtcd()
                                ? BackupCommandMessage.ETCD_OF_PLATFORM
                                : BackupCommandMessage.ETCD_MANAGED,
                        found.title(),
                        found.isRancher() ? "hosts" : "cluster.etcd.snapshotCommand"))
                .orElseGet(() -> terminal.text(BackupCommandMessage.ETCD_UNCONFIGURED));
    }

    private void text(CreatedBackup created, Optional<String> etcdAdvice, boolean withVolumes, boolean isNarrowed) {
        Terminal terminal = jangada.terminal();
        BackupManifest manifest = created.manifest();
        String id = created.backup().id().brief();
        terminal.say(BackupCommandMessage.CREATED, id, manifest.cluster(), manifest.objects(), created.took());
        var facts = new KeyValueList(terminal);
        if (!isNarrowed) {
            BackupShowCommand.addSelection(facts, manifest);
        }
        if (etcdAdvice.isPresent()) {
            facts.add(BackupCommandMessage.FACT_ETCD, etcdAdvice.get());
        } else {
            BackupShowCommand.addEtcd(terminal, facts, manifest);
        }
        BackupShowCommand.addHosts(terminal, facts, manifest);
        facts.add(BackupCommandMessage.FACT_NEW, terminal.size(created.written().storedBytes()));
        String notCovered = BackupShowCommand.notCovered(terminal, manifest, withVolumes);
        if (!notCovered.isEmpty()) {
            facts.add(BackupCommandMessage.FACT_NOT_COVERED, notCovered);
        }
        facts.print();
        Pin.initial(created.backup())
                .flatMap(Pin::until)
                .ifPresent(end -> terminal.say(
                        BackupCommandMessage.CREATED_PINNED,
                        end,
                        use.followUp(jangada, "jangada", "backup", "pin", id)));
    }

    /** The options for the connection to the cluster's etcd. */
    private static final class EtcdOptions {

        @Option(
                names = "--etcd-endpoints",
                split = ",",
                converter = ListItemConverter.class,
                paramLabel = "URL",
                descriptionKey = "backup.etcd-endpoints")
        private List<String> endpoints = new ArrayList<>();

        @Option(names = "--etcd-cacert", paramLabel = "FILE", descriptionKey = "backup.etcd-cacert")
        @Nullable
        private Path authority;

        @Option(names = "--etcd-cert", paramLabel = "FILE", descriptionKey = "backup.etcd-cert")
        @Nullable
        private Path certificate;

        @Option(names = "--etcd-key", paramLabel = "FILE", descriptionKey = "backup.etcd-key")
        @Nullable
        private Path key;

        @Option(names = "--no-etcd", descriptionKey = "backup.no-etcd")
        private boolean none;

        EtcdOverrides overrides() {
            return new EtcdOverrides(
                    endpoints,
                    Optional.ofNullable(authority),
                    Optional.ofNullable(certificate),
                    Optional.ofNullable(key),
                    Optional.empty(),
                    Optional.empty());
        }
    }
}
