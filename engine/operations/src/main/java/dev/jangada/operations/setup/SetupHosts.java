package dev.jangada.operations.setup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.facts.RancherInstallation;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.inventory.SettingsHosts;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.setup.ClusterNodes.Node;
import dev.jangada.operations.setup.HostProbe.Result;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.settings.HostSettings;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.VolumeApi;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hosts of a cluster, tested: those of the settings or the inventory, and the nodes that are not listed yet.
 *
 * @param results one for each host
 * @param added the hosts to add to the settings
 * @param notInInventory the nodes that an inventory lacks
 */
record SetupHosts(List<Result> results, List<HostSettings> added, List<String> notInInventory) {

    static final SetupHosts NONE = new SetupHosts(List.of(), List.of(), List.of());

    /** @param cluster has the settings so far */
    static SetupHosts find(
            Cluster cluster, VolumeApi api, ClusterNodes nodes, SetupRequest request, SetupDialog dialog) {
        if (nodes.nodes().isEmpty()) {
            return NONE;
        }
        var probe = new HostProbe(cluster.user(), request.ssh().hostKeys(), dialog, Optional.of(api));
        Optional<ClusterHosts> configured = cluster.hosts().find();
        List<Host> listed = configured.map(ClusterHosts::hosts).orElse(List.of());
        List<Node> unlisted;
        try (var matches = new NodeHosts(api, listed, _ -> {
            throw new IllegalStateException("only names are compared");
        })) {
            unlisted = nodes.nodes().stream()
                    .filter(node -> matches.findHost(node.name()).isEmpty())
                    .toList();
        }
        dialog.onProgress(LocalizedMessage.of(SetupMessage.TESTING_SSH));
        if (configured.flatMap(ClusterHosts::inventory).isPresent()) {
            if (unlisted.size() == nodes.nodes().size()) {
                throw new Problem(
                        ExitCode.REFUSED,
                        SetupMessage.INVENTORY_OF_OTHER_CLUSTER,
                        configured.get().inventory().orElseThrow(),
                        unlisted.getFirst().name());
            }
            return new SetupHosts(
                    probe.run(configured.get()),
                    List.of(),
                    unlisted.stream().map(Node::name).toList());
        }
        // A new node is most likely reached like the others.
        Optional<HostSettings> model = cluster.settings().hosts().stream().findFirst();
        var login = new Login(
                request.ssh().user().or(() -> model.flatMap(HostSettings::user)),
                request.ssh().key().or(() -> model.flatMap(HostSettings::keyFile)),
                model.flatMap(HostSettings::port));
        List<String> etcd = listed.isEmpty() ? nodes.externalEtcd() : List.of();
        SetupHosts found = test(probe, listed, login.hosts(unlisted, etcd, probe), etcd.isEmpty());
        if (listed.isEmpty() && request.ssh().user().isEmpty() && found.usable().isEmpty()) {
            Optional<String> user = found.results().stream()
                    .filter(Result::isLoginRefused)
                    .findFirst()
                    .flatMap(Result::failure)
                    .flatMap(dialog::sshUser);
            if (user.isPresent()) {
                return test(
                        probe,
                        listed,
                        new Login(user, login.key(), login.port()).hosts(unlisted, etcd, probe),
                        etcd.isEmpty());
            }
        }
        return found;
    }

    private record Login(Optional<String> user, Optional<Path> key, Optional<Integer> port) {

        List<HostSettings> hosts(List<Node> nodes, List<String> etcd, HostProbe probe) {
            return Stream.concat(
                            nodes.stream().map(node -> host(node, probe)),
                            etcd.stream().map(address -> host(address, address, HostRole.ETCD)))
                    .toList();
        }

        /** Prefers the name or address under which the user has connected to the node before. */
        private HostSettings host(Node node, HostProbe probe) {
            HostRole role = node.isControlPlane() ? HostRole.CONTROL_PLANE : HostRole.WORKER;
            List<HostSettings> familiar = Stream.concat(Stream.of(node.name()), node.addresses().stream())
                    .map(address -> host(node.name(), address, role))
                    .filter(host ->
                            probe.isFamiliar(SettingsHosts.of(List.of(host)).getFirst()))
                    .toList();
            return familiar.stream()
                    .filter(host -> familiar.size() > 1
                            && probe.resolves(SettingsHosts.of(List.of(host)).getFirst()))
                    .findFirst()
                    .or(() -> familiar.stream().findFirst())
                    .orElseGet(() -> host(
                            node.name(), node.addresses().stream().findFirst().orElse(node.name()), role));
        }

        private HostSettings host(String name, String address, HostRole role) {
            return new HostSettings(
                    name,
                    Optional.of(address).filter(other -> !other.equals(name)),
                    port,
                    user,
                    key,
                    true,
                    List.of(role.word()));
        }
    }

    /**
     * A worker that cannot be used is not added, because every backup would be partial. A control plane node or etcd host is, unless none
     * works: a recovery must know all of them.
     */
    private static SetupHosts test(HostProbe probe, List<Host> listed, List<HostSettings> fresh, boolean isStacked) {
        List<Result> results = probe.run(new ClusterHosts(
                Stream.concat(listed.stream(), SettingsHosts.of(fresh).stream()).toList(),
                Optional.empty(),
                Optional.empty()));
        boolean hasControlPlane = results.stream().anyMatch(result -> result.isUsable() && !isWorker(result));
        var added = new ArrayList<HostSettings>();
        for (int i = 0; i < fresh.size(); i++) {
            HostSettings host = fresh.get(i);
            Result result = results.get(listed.size() + i);
            if (result.isUsable() || (hasControlPlane && !isWorker(result))) {
                boolean hasEtcd = result.isUsable() ? result.hasEtcd() : isStacked;
                added.add(new HostSettings(
                        host.name(),
                        host.address(),
                        host.port(),
                        host.user(),
                        host.keyFile(),
                        true,
                        Stream.concat(
                                        host.roles().stream(),
                                        Stream.of(HostRole.ETCD.word()).filter(_ -> hasEtcd))
                                .distinct()
                                .toList()));
            }
        }
        return new SetupHosts(results, List.copyOf(added), List.of());
    }

    private static boolean isWorker(Result result) {
        return result.host().roles().equals(Set.of(HostRole.WORKER));
    }

    List<Result> usable() {
        return results.stream().filter(Result::isUsable).toList();
    }

    boolean hasEtcd() {
        return results.stream().anyMatch(Result::hasEtcd);
    }

    /** Whether a server of k3s or RKE2 keeps the cluster's data in such a store. */
    boolean hasStore(RancherInstallation.Store store) {
        return results.stream()
                .anyMatch(result ->
                        result.rancher().filter(server -> server.has(store)).isPresent());
    }

    /** Whether a host has the programs for a drill. */
    boolean hasControlPlane() {
        return usable().stream()
                .anyMatch(result ->
                        result.rancher().isEmpty() && result.host().roles().contains(HostRole.CONTROL_PLANE));
    }

    /** Whether there are workers in the settings, and all of them can be used. */
    boolean hasUsableWorkers(Cluster cluster) {
        Set<String> names = cluster.hosts().find().stream()
                .flatMap(hosts -> hosts.hosts().stream())
                .map(Host::name)
                .collect(Collectors.toSet());
        List<Result> workers = results.stream()
                .filter(result ->
                        isWorker(result) && names.contains(result.host().name()))
                .toList();
        return !workers.isEmpty() && workers.stream().allMatch(Result::isUsable);
    }

    /** The hosts that are added, for the settings file. */
    ArrayNode json() {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (HostSettings host : added) {
            ObjectNode item = list.addObject().put("name", host.name());
            host.address().ifPresent(address -> item.put("address", address));
            host.port().ifPresent(port -> item.put("port", port));
            host.user().ifPresent(user -> item.put("user", user));
            host.keyFile().ifPresent(file -> item.put("keyFile", file.toString()));
            host.roles().forEach(item.putArray("roles")::add);
        }
        return list;
    }
}
