package dev.jangada.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.BackedUpHost;
import dev.jangada.backup.format.BackedUpKind;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.BackupManifestJson;
import dev.jangada.backup.format.HostFilesSummary;
import dev.jangada.backup.format.Pin;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.ShellWords;
import dev.jangada.cli.evidence.EvidenceFormat;
import dev.jangada.cli.terminal.KeyValueList;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.cli.volumes.backup.VolumeJson;
import dev.jangada.cli.volumes.backup.VolumeRunView;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.repository.contents.BackupCondition;
import dev.jangada.operations.repository.contents.BackupListing;
import dev.jangada.operations.repository.contents.BrowseRepository;
import dev.jangada.operations.source.SelectionArguments;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.VolumeRun;
import java.io.IOException;
import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada backup show}: shows the manifest of a backup. */
@Command(name = "show")
final class BackupShowCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Parameters(index = "0", arity = "0..1", paramLabel = "ID", descriptionKey = "backup.id")
    private String id = Backups.LATEST;

    @Mixin
    private BackupAccessOptions use;

    @Option(names = "--all-clusters", descriptionKey = "backup.all-clusters")
    private boolean allClusters;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    BackupShowCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Terminal terminal = jangada.terminal();
        try (Repository repository = use.open(jangada)) {
            BrowseRepository backups = use.browse(jangada, repository);
            Backup backup = backups.find(id, allClusters);
            BackupManifest manifest = backups.manifest(backup);
            BackupListing listing = backups.list(Optional.of(backup.cluster()));
            List<EvidenceEntry> evidence = listing.evidence().about(backup);
            BackupCondition condition = listing.inspect(backup);
            Optional<VolumeRun> volumes = volumes(listing, backup);
            if (output.isJson()) {
                ObjectNode json = BackupJson.document();
                json.setAll(BackupJson.of(backup));
                BackupListCommand.addFlaws(json, condition);
                BackupJson.addPin(json, listing.pin(backup));
                json.set("manifest", Json.mapper().readTree(BackupManifestJson.manifest(manifest)));
                evidence.stream().map(EvidenceFormat::json).forEach(json.putArray("evidence")::add);
                volumes.ifPresent(run -> json.set("volumes", VolumeJson.of(run)));
                JsonOutput.print(terminal, json);
            } else {
                printFacts(terminal, backup, listing.pin(backup), condition, manifest, volumes);
                printEvidence(terminal, evidence);
                volumes.ifPresent(run -> {
                    VolumeRunView.print(terminal, run);
                    VolumeRunView.printNotCovered(terminal, run);
                });
                printKinds(terminal, manifest);
                terminal.out().flush();
                manifest.warnings().forEach(terminal::warn);
                manifest.gaps().forEach(gap -> terminal.note(CommandMessage.GAP, gap.name(), gap.problem()));
                volumes.ifPresent(run ->
                        VolumeRunView.printFailure(terminal, run, backup.id().brief()));
            }
        }
        return 0;
    }

    /** A damaged record of the volumes must not hide the rest. */
    private Optional<VolumeRun> volumes(BackupListing listing, Backup backup) {
        try {
            return listing.volumeRun(backup);
        } catch (Problem damaged) {
            jangada.terminal().warn(damaged);
            return Optional.empty();
        }
    }

    private static void printFacts(
            Terminal terminal,
            Backup backup,
            Optional<Pin> pin,
            BackupCondition condition,
            BackupManifest manifest,
            Optional<VolumeRun> volumes) {
        var facts = new KeyValueList(terminal);
        facts.add(BackupCommandMessage.FACT_ID, backup.id().toString());
        backup.copiedFrom().ifPresent(original -> facts.add(BackupCommandMessage.FACT_ORIGINAL, original.toString()));
        facts.add(BackupCommandMessage.FACT_CLUSTER, manifest.cluster());
        manifest.clusterUid().ifPresent(uid -> facts.add(BackupCommandMessage.FACT_UID, uid));
        manifest.kubernetesVersion().ifPresent(version -> facts.add(BackupCommandMessage.FACT_KUBERNETES, version));
        facts.add(BackupCommandMessage.FACT_TIME, TimeFormat.text(backup.time()));
        facts.add(
                BackupCommandMessage.FACT_COMPLETE,
                BackupListCommand.completeness(terminal, condition)
                        + (backup.complete() && !condition.flaws().isEmpty()
                                ? ": " + condition.flawsIn(terminal.locale())
                                : ""));
        addSelection(facts, manifest);
        if (!backup.tags().isEmpty()) {
            facts.add(BackupCommandMessage.FACT_TAGS, String.join(", ", backup.tags()));
        }
        pin.ifPresent(its -> facts.add(BackupCommandMessage.FACT_PINNED, BackupPinCommand.kept(terminal, its)));
        facts.add(
                BackupCommandMessage.FACT_OBJECTS,
                terminal.text(
                        BackupCommandMessage.OBJECTS_AND_BYTES, manifest.objects(), terminal.size(manifest.bytes())));
        addRevision(terminal, facts, manifest);
        addEtcd(terminal, facts, manifest);
        addHosts(terminal, facts, manifest);
        String notCovered = notCovered(
                terminal,
                manifest,
                volumes.filter(run -> !run.volumes().isEmpty()).isPresent());
        if (!notCovered.isEmpty()) {
            facts.add(BackupCommandMessage.FACT_NOT_COVERED, notCovered);
        }
        facts.add(BackupCommandMessage.FACT_MADE_BY, manifest.tool());
        facts.print();
    }

    /** Adds the selection, unless the backup is of all objects. */
    static void addSelection(KeyValueList facts, BackupManifest manifest) {
        if (manifest.isSelection()) {
            facts.add(BackupCommandMessage.FACT_SELECTION, ShellWords.of(SelectionArguments.of(manifest.selection())));
        }
    }

    /** Adds the revision of the objects, unless all are at that of the snapshot. */
    private static void addRevision(Terminal terminal, KeyValueList facts, BackupManifest manifest) {
        if (manifest.etcd().isPresent() && manifest.oneMoment()) {
            return;
        }
        String others = String.join(", ", manifest.kindsAtOtherRevisions());
        facts.add(
                BackupCommandMessage.FACT_REVISION,
                manifest.revision()
                        .map(revision -> others.isEmpty()
                                ? terminal.text(BackupCommandMessage.REVISION_OF_ALL, revision)
                                : terminal.text(BackupCommandMessage.REVISION_EXCEPT, revision, others))
                        .orElseGet(() -> terminal.text(BackupCommandMessage.REVISION_NONE)));
    }

    /** Adds the snapshot of etcd. */
    static void addEtcd(Terminal terminal, KeyValueList facts, BackupManifest manifest) {
        facts.add(
                BackupCommandMessage.FACT_ETCD,
                manifest.etcd()
                        .map(etcd -> etcd.version().isEmpty()
                                ? terminal.text(
                                        BackupCommandMessage.ETCD_FROM,
                                        Long.toString(etcd.revision()),
                                        terminal.size(etcd.size()),
                                        etcd.isSqlite() ? 1 : 0,
                                        etcd.endpoint())
                                : terminal.text(
                                        BackupCommandMessage.ETCD_AT,
                                        Long.toString(etcd.revision()),
                                        terminal.size(etcd.size()),
                                        etcd.version()))
                        .orElseGet(() -> terminal.text(BackupCommandMessage.ETCD_NONE)));
    }

    /** Adds the hosts whose files the backup has, if there are any. */
    static void addHosts(Terminal terminal, KeyValueList facts, BackupManifest manifest) {
        HostFilesSummary files = manifest.hostFiles();
        List<String> hosts = files.hosts().stream()
                .filter(host -> host.files() > 0)
                .map(BackedUpHost::name)
                .toList();
        if (!hosts.isEmpty()) {
            facts.add(
                    BackupCommandMessage.FACT_HOSTS,
                    terminal.text(
                            BackupCommandMessage.HOSTS_AND_FILES,
                            String.join(", ", hosts),
                            files.files(),
                            terminal.size(files.bytes())));
        }
        files.bestServer()
                .ifPresent(server -> facts.add(
                        BackupCommandMessage.FACT_TOKEN,
                        terminal.text(
                                switch (server.token()) {
                                    case OPENS -> BackupCommandMessage.TOKEN_OPENS;
                                    case UNKNOWN -> BackupCommandMessage.TOKEN_UNKNOWN;
                                    case WRONG, MISSING -> BackupCommandMessage.TOKEN_USELESS;
                                },
                                server.distribution())));
    }

    /** The manifest is written before the volumes are read, so it always lists them. */
    static String notCovered(Terminal terminal, BackupManifest manifest, boolean withVolumes) {
        return manifest.notCovered().stream()
                .filter(code -> !(withVolumes && code.equals(BackupManifest.VOLUME_CONTENTS)))
                .filter(code -> !code.equals(BackupManifest.ETCD_SNAPSHOT))
                .map(code -> switch (code) {
                    case BackupManifest.VOLUME_CONTENTS -> terminal.text(BackupCommandMessage.NOT_VOLUMES);
                    case BackupManifest.HOST_FILES -> terminal.text(BackupCommandMessage.NOT_HOST_FILES);
                    default -> code;
                })
                .collect(Collectors.joining(", "));
    }

    /** Prints when the backup was verified and restored. */
    private static void printEvidence(Terminal terminal, List<EvidenceEntry> evidence) {
        if (evidence.isEmpty()) {
            return;
        }
        var table = new TextTable(5);
        table.row(Stream.of(
                        BackupCommandMessage.HEAD_DONE,
                        BackupCommandMessage.HEAD_WHEN,
                        BackupCommandMessage.HEAD_RESULT,
                        BackupCommandMessage.HEAD_TOOK,
                        BackupCommandMessage.HEAD_BY)
                .map(terminal::text)
                .toList());
        evidence.forEach(entry -> table.row(List.of(
                EvidenceFormat.kind(terminal, entry.kind()),
                TimeFormat.text(entry.begun()),
                EvidenceFormat.verdict(terminal, entry),
                EvidenceFormat.took(terminal, entry.took()),
                entry.by().toString())));
        terminal.line("");
        terminal.print(table);
    }

    private static void printKinds(Terminal terminal, BackupManifest manifest) {
        NumberFormat numbers = NumberFormat.getIntegerInstance(terminal.locale());
        var table = new TextTable(3);
        table.row(List.of(
                terminal.text(BackupCommandMessage.HEAD_KIND),
                terminal.text(BackupCommandMessage.HEAD_VERSION),
                terminal.text(BackupCommandMessage.HEAD_FROM),
                terminal.text(BackupCommandMessage.HEAD_OBJECTS),
                terminal.text(BackupCommandMessage.HEAD_SIZE)));
        for (BackedUpKind kind : manifest.kinds()) {
            if (kind.objects() > 0) {
                table.row(List.of(
                        kind.kind().resourceName(),
                        String.join(",", kind.versions()),
                        kind.origins().stream()
                                .sorted()
                                .map(origin -> origin.name().toLowerCase(Locale.ROOT))
                                .collect(Collectors.joining("+")),
                        numbers.format(kind.objects()),
                        terminal.size(kind.bytes())));
            }
        }
        terminal.line("");
        terminal.print(table);
    }
}
