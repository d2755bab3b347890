package dev.jangada.operations.restore.hosts;

import dev.jangada.hosts.HostCheck;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.hosts.ssh.SshLogin;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.Problem;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How a host is reached, and whether that works.
 *
 * @param login its user and address
 * @param isConnected whether commands ran as root
 * @param problems why the host cannot be used, or not for a recovery; empty if it can, or was not contacted
 */
public record HostAccess(Host host, SshLogin login, boolean isConnected, List<Problem> problems) {

    private static final int PARALLEL_HOSTS = 5;

    private record Outcome(boolean isConnected, List<Problem> problems) {}

    /**
     * Lists the hosts of a cluster.
     *
     * @param connect whether each host is contacted and checked
     */
    public static List<HostAccess> list(Cluster cluster, boolean connect) {
        ClusterHosts found = HostsOfPlatform.require(cluster);
        List<Host> hosts = found.hosts();
        try (SshConnector ssh = cluster.hosts().connector(found, SshConnector.USUAL_LIMIT)) {
            List<Outcome> outcomes = connect
                    ? ssh.onEach(
                            hosts,
                            PARALLEL_HOSTS,
                            host -> new Outcome(true, HostCheck.run(host)),
                            (_, problem) -> new Outcome(false, List.of(problem)))
                    : Collections.nCopies(hosts.size(), new Outcome(false, List.of()));
            return IntStream.range(0, hosts.size())
                    .mapToObj(i -> of(ssh, hosts.get(i), outcomes.get(i)))
                    .toList();
        }
    }

    /** A host with unsupported SSH options is listed too. */
    private static HostAccess of(SshConnector ssh, Host host, Outcome outcome) {
        try {
            return new HostAccess(host, ssh.login(host), outcome.isConnected(), outcome.problems());
        } catch (Problem problem) {
            return new HostAccess(
                    host, new SshLogin(host.user().orElse(""), host.address(), false), false, List.of(problem));
        }
    }

    /** Whether connecting needs no confirmation of the host key. */
    public boolean isKeyKnown() {
        return login.isKeyKnown() || isConnected;
    }
}
