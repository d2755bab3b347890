package dev.jangada.kubespray.preflight;

import dev.jangada.kubespray.cluster.ClusterNetwork;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.network.AddressRange;
import dev.jangada.kubespray.preflight.HostDetails.OwnAddress;
import dev.jangada.problem.Severity;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Addresses, names and proxies of the hosts, as the hosts themselves see them. */
final class AddressRules {

    static final List<AddressRange> LOOPBACK = Stream.of("127.0.0.0/8", "::1/128")
            .map(AddressRange::network)
            .flatMap(Optional::stream)
            .toList();

    private final PlannedCluster cluster;
    private final HostFindings findings;

    private AddressRules(PlannedCluster cluster, HostFindings findings) {
        this.cluster = cluster;
        this.findings = findings;
    }

    static void check(PlannedCluster cluster, Collection<CheckedHost> hosts, HostFindings findings) {
        var rules = new AddressRules(cluster, findings);
        hosts.forEach(rules::address);
        rules.mtu(hosts);
        hosts.forEach(rules::names);
        hosts.forEach(rules::proxy);
        hosts.forEach(rules::docker);
    }

    /** The address of the inventory, if the host has it. */
    private Optional<OwnAddress> own(CheckedHost host) {
        Optional<AddressRange> address = cluster.address(host.name());
        return host.details().addresses().stream()
                .filter(one -> address.filter(one.address()::equals).isPresent())
                .findFirst();
    }

    private void address(CheckedHost host) {
        Optional<OwnAddress> own = own(host);
        if (own.isEmpty()) {
            cluster.values(host.name())
                    .text("ip")
                    .ifPresent(ip -> findings.add(Severity.ERROR, PreflightRule.FOREIGN_ADDRESS, host.name(), ip));
        }
        own.filter(OwnAddress::isDynamic)
                .filter(address -> address.address().bits() == Integer.SIZE)
                .ifPresent(_ -> findings.add(Severity.WARNING, PreflightRule.DYNAMIC_ADDRESS, host.name()));
    }

    private void mtu(Collection<CheckedHost> hosts) {
        var counts = new HashMap<String, Integer>();
        hosts.forEach(host -> mtu(host).ifPresent(mtu -> counts.merge(mtu, 1, Integer::sum)));
        counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .ifPresent(usual -> hosts.forEach(host -> mtu(host)
                        .filter(mtu -> !mtu.equals(usual))
                        .ifPresent(mtu ->
                                findings.add(Severity.WARNING, PreflightRule.DIFFERENT_MTU, host.name(), mtu, usual))));
    }

    private Optional<String> mtu(CheckedHost host) {
        return own(host).flatMap(address -> host.details().mtu(address.device()));
    }

    private void names(CheckedHost host) {
        List<AddressRange> addresses = host.details().words("forward").stream()
                .flatMap(text -> AddressRange.address(text).stream())
                .toList();
        boolean isItself = addresses.stream()
                .anyMatch(address -> LOOPBACK.stream().anyMatch(address::overlaps)
                        || host.details().addresses().stream()
                                .anyMatch(own -> own.address().equals(address)));
        if (!addresses.isEmpty() && !isItself) {
            findings.add(
                    Severity.WARNING,
                    PreflightRule.NAME_LEADS_ELSEWHERE,
                    host.name(),
                    String.join(", ", addresses.stream().map(String::valueOf).toList()));
        }
        host.details().words("reverse").stream()
                .map(name -> name.split("\\.", 2)[0])
                .filter(name -> !name.equals(host.name()) && cluster.hosts().contains(name))
                .findFirst()
                .ifPresent(
                        name -> findings.add(Severity.WARNING, PreflightRule.ADDRESS_OF_OTHER_NAME, host.name(), name));
    }

    private void proxy(CheckedHost host) {
        List<String> variables = host.details().words("proxy");
        if (!variables.isEmpty() && variables.stream().noneMatch("no_proxy"::equalsIgnoreCase)) {
            findings.add(Severity.WARNING, PreflightRule.PROXY_WITHOUT_EXCEPTIONS, host.name());
        }
    }

    /** Packets to addresses in the network of Docker's bridge never leave the host. */
    private void docker(CheckedHost host) {
        for (OwnAddress bridge : host.details().addresses()) {
            if (!bridge.device().equals("docker0")) {
                continue;
            }
            Stream<String> others = cluster.hosts().stream()
                    .filter(other -> cluster.address(other)
                            .filter(bridge.network()::contains)
                            .isPresent());
            Stream<String> networks = ClusterNetwork.of(cluster).stream()
                    .filter(network -> network.range().overlaps(bridge.network()))
                    .map(network -> network.variable() + " (" + network.range() + ")");
            Stream.concat(others, networks)
                    .findFirst()
                    .ifPresent(what -> findings.add(
                            Severity.ERROR, PreflightRule.DOCKER_NETWORK, host.name(), bridge.network(), what));
        }
    }
}
