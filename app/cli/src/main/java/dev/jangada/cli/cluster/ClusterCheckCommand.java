package dev.jangada.cli.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.HostKeyOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.kube.model.Json;
import dev.jangada.kubespray.check.Finding;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.HostOverrides;
import dev.jangada.operations.install.CheckInventory;
import dev.jangada.operations.install.ClusterInventory;
import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada cluster check}: finds what is wrong with an inventory, before Kubespray runs. */
@Command(name = "check")
final class ClusterCheckCommand implements Callable<Integer> {

    /** The findings about networks that have addresses in common. */
    private static final Set<String> OVERLAPS =
            Set.of("overlapping-networks", "reserved-network", "host-in-network", "address-in-network");

    /** The finding that the hosts have a cluster already. */
    private static final String RUNNING = "running-node";

    private final Jangada jangada;

    @Mixin
    private InventoryOptions inventory;

    @Option(names = "--installed-inventory", paramLabel = "FILE", descriptionKey = "cluster.installed-inventory")
    @Nullable
    private Path installedInventory;

    @Option(names = "--installed-release", paramLabel = "VERSION", descriptionKey = "cluster.installed-release")
    @Nullable
    private String installedRelease;

    @Option(names = "--connect", descriptionKey = "cluster.check.connect")
    private boolean connect;

    @Mixin
    private FindingOptions ignored;

    @Mixin
    private HostKeyOption hostKeys;

    @Mixin
    private KubesprayOptions kubespray;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    ClusterCheckCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        ClusterInventory read = kubespray.read(jangada, inventory, connect ? hostKeys.fingerprints() : Map.of());
        PlannedCluster cluster = read.planned();
        List<Finding> found = CheckInventory.run(read, installed(read.cluster()), connect);
        List<Finding> findings = ignored.apply(found).stream()
                .sorted(Comparator.comparing(Finding::severity).reversed())
                .toList();
        if (output.isJson()) {
            json(cluster, findings);
        } else {
            FindingsText.print(jangada.terminal(), cluster, findings, connect);
            jangada.terminal().out().flush();
            if (!jangada.terminal().isQuiet()) {
                next(findings);
            }
        }
        return (FindingsText.errors(findings) == 0 ? ExitCode.DONE : ExitCode.REFUSED).code();
    }

    private void next(List<Finding> findings) {
        var hostOptions = new ArrayList<>(hostKeys.arguments());
        hostOptions.addAll(kubespray.arguments());
        hostOptions.addAll(ignored.arguments());
        // An overlap that is only a warning, or is ignored, does not hold up the next step.
        if (FindingsText.errors(findings.stream()
                        .filter(finding -> OVERLAPS.contains(finding.id()))
                        .toList())
                > 0) {
            jangada.terminal()
                    .note(
                            ClusterMessage.ADDRESS_PLAN,
                            inventory.command(jangada, List.of("show", "--network-plan", "network.html"), List.of()));
        } else if (!connect) {
            jangada.terminal()
                    .note(
                            ClusterMessage.CHECK_CONNECT,
                            inventory.command(jangada, List.of("check", "--connect"), hostOptions));
        } else if (FindingsText.errors(findings) == 0
                && findings.stream().noneMatch(finding -> finding.id().equals(RUNNING))) {
            jangada.terminal()
                    .note(ClusterMessage.CHECK_INSTALL, inventory.command(jangada, List.of("install"), hostOptions));
        }
    }

    /** The cluster as it is running, if the command line names another inventory or release for it. */
    private Optional<PlannedCluster> installed(Cluster cluster) {
        if (installedInventory == null && installedRelease == null) {
            return Optional.empty();
        }
        HostOverrides planned = cluster.hosts().overrides();
        var hosts = new HostOverrides(
                Optional.ofNullable(installedInventory).or(planned::inventory),
                Map.of(),
                HostValue.NONE,
                planned.vault());
        return Optional.of(ClusterInventory.read(
                cluster.withHosts(hosts), Optional.ofNullable(installedRelease).or(inventory::release)));
    }

    private void json(PlannedCluster cluster, List<Finding> findings) throws IOException {
        ObjectNode json = Json.object()
                .put("formatVersion", 1)
                .put("kubespray", cluster.release().toString())
                .put("connected", connect)
                .put("installable", FindingsText.errors(findings) == 0);
        ArrayNode list = json.putArray("findings");
        for (Finding finding : findings) {
            ObjectNode item = list.addObject()
                    .put("id", finding.id())
                    .put("severity", finding.severity().word());
            finding.host().ifPresent(host -> item.put("host", host));
            finding.variable().ifPresent(variable -> item.put("variable", variable));
            finding.file().ifPresent(file -> item.put("file", file.toString()));
            if (finding.isIgnored()) {
                item.put("ignored", true);
            }
            item.put("text", finding.sentence(Locale.ENGLISH)).put("fix", finding.fix(Locale.ENGLISH));
        }
        JsonOutput.print(jangada.terminal(), json);
    }
}
