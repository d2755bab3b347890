package dev.jangada.kubespray.preflight;

import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.cluster.VariableValues;
import dev.jangada.kubespray.network.AddressRange;
import dev.jangada.problem.Severity;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Name resolution on the hosts: their name servers, to which CoreDNS forwards, and their own names. */
final class DnsRules {

    /** On these systems, Pods get the name servers behind systemd-resolved. Source: Kubespray 2.31, roles/kubernetes/node/vars. */
    private static final Set<String> SYSTEMS_WITH_RESOLVED = Set.of("ubuntu", "fedora");

    /** Earlier releases write the names of all hosts into {@code /etc/hosts}. */
    private static final int FIRST_MINOR_WITHOUT_ETC_HOSTS = 29;

    private static final String NODE_LOCAL_DNS = "169.254.25.10";

    private final PlannedCluster cluster;
    private final HostFindings findings;

    private DnsRules(PlannedCluster cluster, HostFindings findings) {
        this.cluster = cluster;
        this.findings = findings;
    }

    static void check(PlannedCluster cluster, Collection<CheckedHost> hosts, HostFindings findings) {
        var rules = new DnsRules(cluster, findings);
        hosts.forEach(rules::nameServers);
        hosts.forEach(rules::ownName);
    }

    /** Without {@code upstream_dns_servers}, CoreDNS forwards to the name servers of its node. */
    private void nameServers(CheckedHost host) {
        VariableValues values = cluster.values(host.name());
        boolean hasUpstream = values.written("upstream_dns_servers")
                .filter(servers -> !servers.isArray() || !servers.isEmpty())
                .isPresent();
        if (hasUpstream) {
            return;
        }
        List<String> configured = host.details().words("nameserver");
        if (configured.isEmpty()) {
            findings.add(Severity.ERROR, PreflightRule.NO_NAMESERVER, host.name());
            return;
        }
        boolean forwardsToNode = cluster.nodes().contains(host.name())
                && values.text("dns_mode")
                        .filter(Set.of("none", "manual")::contains)
                        .isEmpty()
                && values.written("kube_resolv_conf").isEmpty();
        if (!forwardsToNode) {
            return;
        }
        List<String> behindResolved = host.details().words("uplink");
        List<String> ofPods = SYSTEMS_WITH_RESOLVED.contains(host.details().word("system")) && !behindResolved.isEmpty()
                ? behindResolved
                : configured;
        List<String> usable = Stream.concat(configured.stream(), behindResolved.stream())
                .filter(server -> !loops(values, server))
                .distinct()
                .toList();
        String suggestion = usable.isEmpty() ? "upstream_dns_servers" : "upstream_dns_servers: " + usable;
        Optional<String> looping =
                ofPods.stream().filter(server -> loops(values, server)).findFirst();
        if (looping.isPresent()) {
            findings.add(Severity.ERROR, PreflightRule.LOOPING_NAMESERVER, host.name(), looping.get(), suggestion);
        } else if (values.text("resolvconf_mode").equals(Optional.of("host_resolvconf"))) {
            findings.add(
                    Severity.NOTE,
                    PreflightRule.UPSTREAM_NAMESERVERS,
                    host.name(),
                    String.join(", ", usable),
                    suggestion);
        }
    }

    /** Whether a query that CoreDNS sends to this address comes back to CoreDNS. */
    private static boolean loops(VariableValues values, String server) {
        Stream<AddressRange> networks =
                Stream.concat(AddressRules.LOOPBACK.stream(), values.network("kube_service_addresses").stream());
        return server.equals(values.text("nodelocaldns_ip").orElse(NODE_LOCAL_DNS))
                || networks.anyMatch(network ->
                        AddressRange.address(server).filter(network::overlaps).isPresent());
    }

    /** sudo looks up the host's name for every task, and waits for the name servers if it is not in {@code /etc/hosts}. */
    private void ownName(CheckedHost host) {
        HostDetails details = host.details();
        boolean getsUnknownName = details.words("forward").isEmpty()
                && details.words("myhostname").isEmpty()
                && cluster.values(host.name())
                        .text("override_system_hostname")
                        .filter("false"::equalsIgnoreCase)
                        .isEmpty()
                && cluster.release().isSince(FIRST_MINOR_WITHOUT_ETC_HOSTS);
        if (getsUnknownName) {
            findings.add(Severity.WARNING, PreflightRule.UNRESOLVED_INVENTORY_NAME, host.name());
        } else if (!details.words("unresolved").isEmpty()) {
            findings.add(Severity.WARNING, PreflightRule.UNRESOLVED_HOST_NAME, host.name(), details.word("unresolved"));
        }
    }
}
