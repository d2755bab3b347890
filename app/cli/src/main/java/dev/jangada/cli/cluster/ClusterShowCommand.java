package dev.jangada.cli.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.KeyValueList;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.files.AtomicFile;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kube.model.Json;
import dev.jangada.kubespray.check.text.CheckMessage;
import dev.jangada.kubespray.cluster.ClusterNetwork;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.cluster.VariableValues;
import dev.jangada.kubespray.picture.NetworkPage;
import dev.jangada.kubespray.picture.TopologyPicture;
import dev.jangada.operations.install.ClusterInventory;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.settings.NetworkSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada cluster show}: the cluster that an inventory describes, as a table, a picture, and a page for the network team. */
@Command(name = "show")
final class ClusterShowCommand implements Runnable {

    private final Jangada jangada;

    @Mixin
    private InventoryOptions inventory;

    @Option(names = "--picture", paramLabel = "FILE", descriptionKey = "cluster.picture")
    @Nullable
    private Path picture;

    @Option(names = "--network-plan", paramLabel = "FILE", descriptionKey = "cluster.network-plan")
    @Nullable
    private Path networkPlan;

    @Mixin
    private VaultOptions vault;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    ClusterShowCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public void run() {
        Terminal terminal = jangada.terminal();
        PlannedCluster cluster = ClusterInventory.read(
                inventory.cluster(jangada, Map.of(), vault.read(jangada).passwords()), inventory.release());
        if (output.isJson()) {
            json(cluster);
        } else {
            text(cluster);
        }
        cluster.unreadFiles().forEach(file -> terminal.note(CheckMessage.VALUES_UNKNOWN, FindingsText.shortened(file)));
        if (picture != null) {
            write(picture, TopologyPicture.of(cluster, terminal.locale()));
        }
        if (networkPlan != null) {
            NetworkSettings networks = jangada.globals().settings().networks();
            String name = jangada.globals().settings().cluster().name().orElse("Kubernetes");
            write(networkPlan, NetworkPage.of(cluster, name, networks, terminal.locale()));
        }
    }

    private void write(Path file, String content) {
        try {
            AtomicFile.replace(file, content.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, ClusterMessage.UNWRITABLE, file, FileFailure.reason(e));
        }
        jangada.terminal().hint(ClusterMessage.WRITTEN, file);
    }

    private void text(PlannedCluster cluster) {
        Terminal terminal = jangada.terminal();
        VariableValues values = cluster.values();
        var facts = new KeyValueList(terminal);
        facts.add(ClusterMessage.KUBESPRAY, cluster.release().toString());
        facts.add(ClusterMessage.KUBERNETES, text(values.kubernetes()));
        facts.add(ClusterMessage.ETCD, text(values.etcd()));
        facts.add(ClusterMessage.RUNTIME, text(values.text("container_manager")));
        facts.add(ClusterMessage.PLUGIN, text(values.text("kube_network_plugin")));
        for (ClusterNetwork network : ClusterNetwork.of(cluster)) {
            boolean isPods = network.kind() == ClusterNetwork.Kind.PODS;
            String range = network.range().toString();
            facts.add(
                    isPods ? ClusterMessage.PODS : ClusterMessage.SERVICES,
                    network.nodes()
                            .map(nodes -> terminal.text(ClusterMessage.NETWORK_ROOM, range, nodes))
                            .orElse(range));
        }
        if (values.isUnknown("kube_pods_subnet")) {
            facts.add(ClusterMessage.PODS, "?");
        }
        if (values.isUnknown("kube_service_addresses")) {
            facts.add(ClusterMessage.SERVICES, "?");
        }
        facts.print();
        terminal.line("");
        var table = new TextTable(4);
        table.row(List.of(
                terminal.text(ClusterMessage.HOST),
                terminal.text(ClusterMessage.ADDRESS),
                terminal.text(ClusterMessage.ROLES),
                terminal.text(ClusterMessage.MEMBER)));
        for (String host : cluster.hosts()) {
            table.row(List.of(
                    host,
                    text(cluster.address(host)),
                    String.join(", ", roles(cluster, host)),
                    cluster.hosts(HostRole.ETCD).contains(host) ? text(cluster.memberName(host)) : ""));
        }
        terminal.print(table);
    }

    private static String text(Optional<?> value) {
        return value.map(String::valueOf).orElse("?");
    }

    private static List<String> roles(PlannedCluster cluster, String host) {
        return Arrays.stream(HostRole.values())
                .filter(role -> cluster.hosts(role).contains(host))
                .map(HostRole::word)
                .toList();
    }

    private void json(PlannedCluster cluster) {
        VariableValues values = cluster.values();
        ObjectNode json = Json.object()
                .put("formatVersion", 1)
                .put("kubespray", cluster.release().toString());
        values.kubernetes().ifPresent(version -> json.put("kubernetes", version.toString()));
        values.etcd().ifPresent(version -> json.put("etcd", version.toString()));
        values.text("kube_network_plugin").ifPresent(plugin -> json.put("networkPlugin", plugin));
        cluster.unreadFiles()
                .forEach(file -> json.withArrayProperty("unreadFiles").add(file.toString()));
        ArrayNode networks = json.putArray("networks");
        for (ClusterNetwork network : ClusterNetwork.of(cluster)) {
            ObjectNode item = networks.addObject()
                    .put("use", JsonOutput.name(network.kind()))
                    .put("network", network.range().toString());
            network.nodes().ifPresent(nodes -> item.put("nodes", nodes));
        }
        ArrayNode hosts = json.putArray("hosts");
        for (String host : cluster.hosts()) {
            ObjectNode item = hosts.addObject().put("name", host);
            cluster.address(host).ifPresent(address -> item.put("address", address.toString()));
            roles(cluster, host).forEach(item.putArray("roles")::add);
            cluster.memberName(host).ifPresent(member -> item.put("etcdMember", member));
        }
        try {
            JsonOutput.print(jangada.terminal(), json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
