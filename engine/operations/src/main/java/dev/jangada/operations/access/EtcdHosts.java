package dev.jangada.operations.access;

import dev.jangada.backup.hosts.EtcdThroughHosts;
import dev.jangada.backup.hosts.EtcdThroughHosts.Member;
import dev.jangada.backup.hosts.HostDatabase;
import dev.jangada.concurrent.Workers;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.facts.RancherInstallation;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The hosts with etcd, connected for as long as etcd is read through them. */
public final class EtcdHosts implements AutoCloseable {

    private static final Duration FACTS = Duration.ofSeconds(10);

    private final boolean isComparing;
    private final SshConnector ssh;
    private final List<Member> members = Collections.synchronizedList(new ArrayList<>());
    private final List<HostDatabase> databases = Collections.synchronizedList(new ArrayList<>());
    private final List<Problem> problems = Collections.synchronizedList(new ArrayList<>());

    private EtcdHosts(boolean isComparing, SshConnector ssh) {
        this.isComparing = isComparing;
        this.ssh = ssh;
    }

    /**
     * Connects to the hosts with etcd. Those that do not answer are left out. If no host has that role, the control plane nodes may be
     * servers of k3s or RKE2, which have the datastore.
     */
    public static EtcdHosts connect(HostFinder finder, ClusterHosts cluster) {
        List<Host> hosts = cluster.with(cluster.with(HostRole.ETCD).isEmpty() ? HostRole.CONTROL_PLANE : HostRole.ETCD);
        var connected = new EtcdHosts(
                finder.user().settings().get().cluster().etcd().compareHashes(),
                finder.connector(cluster, SshConnector.USUAL_LIMIT));
        try {
            Workers.forEach(hosts, Math.max(1, hosts.size()), connected::add);
            return connected;
        } catch (RuntimeException e) {
            connected.close();
            throw e;
        }
    }

    private void add(Host host) {
        // What is wrong with other hosts is reported with their files.
        boolean isExpected = host.roles().contains(HostRole.ETCD);
        try {
            ConnectedHost open = ssh.connect(host);
            if (!isExpected && RancherInstallation.on(open).isEmpty()) {
                return;
            }
            isExpected = true;
            HostFacts facts = HostFacts.read(open, FACTS);
            facts.clusterEtcd().ifPresent(installation -> members.add(new Member(open, installation)));
            facts.rancher()
                    .filter(server -> server.has(RancherInstallation.Store.SQLITE))
                    .ifPresent(server -> databases.add(new HostDatabase(open, server)));
            facts.withoutRoot().ifPresent(problems::add);
            facts.rancher()
                    .filter(server -> server.has(RancherInstallation.Store.NONE)
                            || server.store().isEmpty())
                    .ifPresent(server -> problems.add(new Problem(
                            ExitCode.FAILED, AccessMessage.NO_DATASTORE, host.name(), server.serverDirectory())));
        } catch (Problem problem) {
            if (isExpected) {
                problems.add(problem);
            }
        }
    }

    /** The SQLite database, if a host has one and none has etcd. */
    public Optional<HostDatabase> database() {
        return databases.stream().filter(_ -> members.isEmpty()).findFirst();
    }

    /**
     * The hosts on which etcd was found.
     *
     * @throws Problem if there is none, and a host could not be reached or read
     */
    public List<Member> members() {
        if (members.isEmpty() && databases.isEmpty() && !problems.isEmpty()) {
            throw problems.getFirst();
        }
        return List.copyOf(members);
    }

    /**
     * How to connect to etcd.
     *
     * @return empty if there is none on these hosts
     * @throws Problem if no host can be reached, or lets its certificates be read
     */
    public Optional<EtcdAccess> access() {
        if (members().isEmpty()) {
            return Optional.empty();
        }
        EtcdAccess access = EtcdThroughHosts.access(members);
        return Optional.of(isComparing ? access : access.withoutHashComparison());
    }

    @Override
    public void close() {
        ssh.close();
    }
}
