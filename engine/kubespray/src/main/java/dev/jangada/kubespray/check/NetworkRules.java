package dev.jangada.kubespray.check;

import static dev.jangada.problem.Severity.ERROR;
import static dev.jangada.problem.Severity.WARNING;

import dev.jangada.kubespray.cluster.ClusterNetwork;
import dev.jangada.kubespray.cluster.LoadBalancers;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.cluster.VariableValues;
import dev.jangada.kubespray.network.AddressRange;
import dev.jangada.kubespray.network.PrivateNetworks;
import dev.jangada.problem.NameList;
import dev.jangada.settings.NetworkSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** The networks of pods and services: they overlap with nothing, and have room for all nodes. */
final class NetworkRules {

    private final PlannedCluster cluster;
    private final NetworkSettings settings;
    private final List<ClusterNetwork> networks;
    private final List<Finding> findings = new ArrayList<>();

    private NetworkRules(PlannedCluster cluster, NetworkSettings settings) {
        this.cluster = cluster;
        this.settings = settings;
        this.networks = ClusterNetwork.of(cluster);
    }

    static List<Finding> check(PlannedCluster cluster, NetworkSettings settings) {
        var rules = new NetworkRules(cluster, settings);
        rules.overlaps();
        rules.hosts();
        rules.addresses();
        rules.metalLbPools();
        rules.calicoPools();
        rules.room();
        return rules.findings;
    }

    private void overlaps() {
        for (int i = 0; i < networks.size(); i++) {
            ClusterNetwork one = networks.get(i);
            for (ClusterNetwork other : networks.subList(i + 1, networks.size())) {
                if (one.range().overlaps(other.range())) {
                    findings.add(Finding.of(
                                    ERROR,
                                    Rule.OVERLAPPING_NETWORKS,
                                    one.variable(),
                                    one.range(),
                                    other.variable(),
                                    other.range())
                            .about(other.variable(), cluster.values()));
                }
            }
            settings.reserved().stream()
                    .flatMap(text -> AddressRange.network(text).stream())
                    .filter(one.range()::overlaps)
                    .forEach(reserved ->
                            findings.add(Finding.of(ERROR, Rule.RESERVED_NETWORK, one.variable(), one.range(), reserved)
                                    .about(one.variable(), cluster.values())));
            if (!PrivateNetworks.contain(one.range())) {
                findings.add(Finding.of(WARNING, Rule.PUBLIC_NETWORK, one.variable(), one.range())
                        .about(one.variable(), cluster.values()));
            }
        }
    }

    private void hosts() {
        for (String host : cluster.hosts()) {
            cluster.address(host)
                    .ifPresent(address -> networks.stream()
                            .filter(network -> network.range().overlaps(address))
                            .forEach(network -> findings.add(Finding.on(
                                            host,
                                            ERROR,
                                            Rule.HOST_IN_NETWORK,
                                            host,
                                            address,
                                            network.variable(),
                                            network.range())
                                    .about(network.variable(), cluster.values()))));
        }
    }

    /** Addresses that are neither a host's nor a pod's. */
    private void addresses() {
        VariableValues values = cluster.values();
        var addresses = new LinkedHashMap<String, Optional<AddressRange>>();
        addresses.put("kube_vip_address", LoadBalancers.virtualAddress(values));
        addresses.put(
                "nodelocaldns_ip",
                values.text("nodelocaldns_ip")
                        .filter(_ -> values.isUsed("nodelocaldns_ip"))
                        .flatMap(AddressRange::address));
        addresses.forEach((variable, found) -> found.ifPresent(address -> {
            requireOutsideNetworks(variable, address);
            hostsIn(address)
                    .forEach(host -> findings.add(Finding.on(host, ERROR, Rule.ADDRESS_OF_HOST, variable, address, host)
                            .about(variable, values)));
        }));
        // An external load balancer may run on one of the hosts.
        LoadBalancers.apiAddress(values)
                .flatMap(AddressRange::address)
                .ifPresent(address -> requireOutsideNetworks("loadbalancer_apiserver", address));
    }

    private void metalLbPools() {
        for (AddressRange pool : LoadBalancers.metalLbPools(cluster.values())) {
            requireOutsideNetworks("metallb_config", pool);
            List<String> hosts = hostsIn(pool);
            if (!hosts.isEmpty()) {
                findings.add(Finding.of(ERROR, Rule.HOST_IN_POOL, pool, NameList.of(hosts))
                        .about("metallb_config", cluster.values()));
            }
        }
    }

    private void calicoPools() {
        VariableValues values = cluster.values();
        for (String suffix : List.of("", "_ipv6")) {
            String pool = "calico_pool_cidr" + suffix;
            String pods = "kube_pods_subnet" + suffix;
            values.network(pool)
                    .filter(_ -> values.isUsed(pool))
                    .ifPresent(range -> values.network(pods)
                            .filter(network -> !network.contains(range))
                            .ifPresent(network -> findings.add(
                                    Finding.of(ERROR, Rule.POOL_OUTSIDE_POD_NETWORK, pool, range, pods, network)
                                            .about(pool, values))));
        }
    }

    private void requireOutsideNetworks(String variable, AddressRange range) {
        networks.stream()
                .filter(network -> network.range().overlaps(range))
                .forEach(network -> findings.add(
                        Finding.of(ERROR, Rule.ADDRESS_IN_NETWORK, variable, range, network.variable(), network.range())
                                .about(variable, cluster.values())));
    }

    private List<String> hostsIn(AddressRange range) {
        return cluster.hosts().stream()
                .filter(host -> cluster.address(host).filter(range::contains).isPresent())
                .toList();
    }

    private void room() {
        int nodes = cluster.nodes().size();
        for (ClusterNetwork network : networks) {
            network.nodes().ifPresent(fitting -> {
                if (fitting < nodes) {
                    // Calico lets nodes share what is left.
                    findings.add(Finding.of(
                                    network.isFixedPart() ? ERROR : WARNING,
                                    Rule.SMALL_POD_NETWORK,
                                    network.variable(),
                                    network.range(),
                                    fitting,
                                    nodes)
                            .about(network.variable(), cluster.values()));
                } else if (fitting < settings.plannedNodes()) {
                    findings.add(Finding.of(
                            WARNING,
                            Rule.NO_ROOM_TO_GROW,
                            network.variable(),
                            network.range(),
                            fitting,
                            settings.plannedNodes()));
                }
            });
            network.podsOnNode()
                    .ifPresent(addresses -> findings.addAll(Finding.onEach(cluster.nodes(), node -> {
                        VariableValues values = cluster.values(node);
                        return values.number("kubelet_max_pods").filter(pods -> pods > addresses).stream()
                                .map(pods -> Finding.of(
                                                Finding.severityOfAssertion(values),
                                                Rule.FEW_POD_ADDRESSES,
                                                pods,
                                                addresses)
                                        .about("kubelet_max_pods", values));
                    })));
        }
    }
}
