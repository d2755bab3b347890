package dev.jangada.kubespray.preflight;

import dev.jangada.concurrent.Workers;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostsMessage;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.kubespray.Tables;
import dev.jangada.kubespray.check.Finding;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Checks the hosts of a cluster over SSH, before Kubespray changes them. Nothing is installed or changed. */
public final class Preflight {

    /** More logins at a time make each of them too slow for the host's time limit. */
    private static final int PARALLEL = 10;

    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final PlannedCluster cluster;
    private final HostFindings findings;

    private Preflight(PlannedCluster cluster, HostFindings findings) {
        this.cluster = cluster;
        this.findings = findings;
    }

    /**
     * Checks hosts, and the connections between them. A host that fails does not stop the others.
     *
     * @param hosts the hosts of the cluster
     * @param wanted the names of those that are checked; the others have a cluster already, and are only compared with
     * @param connect connects to a host; the caller closes all connections
     * @return what is wrong, errors first
     */
    public static List<Finding> check(
            PlannedCluster cluster,
            List<Host> hosts,
            Collection<String> wanted,
            Function<? super Host, ? extends ConnectedHost> connect) {
        return new Preflight(cluster, new HostFindings(wanted)).check(hosts, connect);
    }

    private List<Finding> check(List<Host> hosts, Function<? super Host, ? extends ConnectedHost> connect) {
        var wanted = new LinkedHashMap<String, Host>();
        hosts.forEach(host -> wanted.put(host.name(), host));
        Map<String, ConnectedHost> connected = each(wanted, connect::apply, PreflightRule.UNREACHABLE_HOST);
        Map<String, ConnectedHost> asRoot = each(
                connected,
                host -> {
                    ConnectedHost root = host.asRoot();
                    var _ = root.output("id", "-u");
                    return root;
                },
                PreflightRule.NO_ROOT);
        Map<String, CheckedHost> checked = each(asRoot, this::read, PreflightRule.HOST_NOT_CHECKED);
        MachineRules.check(cluster, checked.values(), findings);
        AddressRules.check(cluster, checked.values(), findings);
        DnsRules.check(cluster, checked.values(), findings);
        ConnectionTest.run(cluster, asRoot, findings);
        return findings.all();
    }

    /** Does the same for several hosts at a time. One for which it fails becomes a finding, and is left out of the result. */
    private <T, R> Map<String, R> each(Map<String, T> hosts, Function<T, R> work, PreflightRule failure) {
        record Result<R>(String name, List<R> value, List<Problem> problem) {}
        var results = new LinkedHashMap<String, R>();
        Workers.<Map.Entry<String, T>, Result<R>>inOrder(
                new ArrayList<>(hosts.entrySet()),
                PARALLEL,
                host -> {
                    try {
                        return new Result<>(host.getKey(), List.of(work.apply(host.getValue())), List.of());
                    } catch (Problem problem) {
                        return new Result<>(host.getKey(), List.of(), List.of(problem));
                    }
                },
                result -> {
                    result.value().forEach(value -> results.put(result.name(), value));
                    result.problem().forEach(problem -> findings.add(Severity.ERROR, failure, result.name(), problem));
                });
        return results;
    }

    private CheckedHost read(ConnectedHost host) {
        String address = cluster.values(host.name()).text("ip").orElse("");
        CommandResult result = host.run(script("preflight.sh", host.name(), address));
        var details = new HostDetails(result.text());
        if (!details.isWhole()) {
            throw new Problem(
                    ExitCode.FAILED,
                    HostsMessage.COMMAND_FAILED,
                    host.name(),
                    "preflight.sh",
                    result.exit(),
                    result.lastError());
        }
        return new CheckedHost(host.name(), HostFacts.read(host, LIMIT), details);
    }

    /** A command that runs a script of this package; its text is an argument, so that nothing is written on the host. */
    static Command script(String name, String... arguments) {
        var words = new ArrayList<>(List.of("sh", "-c", Tables.text(Preflight.class, name), name));
        words.addAll(List.of(arguments));
        return Command.of(words.toArray(String[]::new)).within(LIMIT);
    }
}
