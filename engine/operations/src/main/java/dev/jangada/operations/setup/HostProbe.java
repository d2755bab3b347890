package dev.jangada.operations.setup;

import dev.jangada.concurrent.Workers;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostCheck;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.facts.RancherInstallation;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.procedure.ProcedureMessage;
import dev.jangada.hosts.ssh.HostKey;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.hosts.ssh.SshLogin;
import dev.jangada.hosts.ssh.SshMessage;
import dev.jangada.hosts.ssh.SshPrompt;
import dev.jangada.hosts.ssh.SshUser;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.setup.SetupDialog.UnknownKey;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.MountMessage;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.VolumeApi;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Tests SSH and sudo as a scheduled run uses them: without a password or a passphrase. Unknown host keys are confirmed together. */
final class HostProbe implements SshPrompt {

    private static final int MAX_PARALLEL_HOSTS = 16;
    private static final Duration FACTS_TIMEOUT = Duration.ofSeconds(30);

    /**
     * What was found on a host.
     *
     * @param failure why backups cannot use it
     * @param recoveryFaults what only a recovery would miss there
     */
    record Result(
            Host host,
            boolean hasEtcd,
            Optional<RancherInstallation> rancher,
            Optional<Problem> failure,
            List<Problem> recoveryFaults) {

        boolean isUsable() {
            return failure.isEmpty();
        }

        boolean isLoginRefused() {
            return failure.filter(why -> why.is(SshMessage.NOT_ACCEPTED, SshMessage.LOGIN_NEEDS_ANSWER))
                    .isPresent();
        }
    }

    private final UserSetup user;
    private final Map<String, String> givenKeys;
    private final SetupDialog dialog;
    private final Optional<VolumeApi> api;
    private final Set<UnknownKey> unknown = ConcurrentHashMap.newKeySet();
    private final Set<UnknownKey> trusted = ConcurrentHashMap.newKeySet();

    /** @param api compares each host with its node; empty if the cluster is down */
    HostProbe(UserSetup user, Map<String, String> givenKeys, SetupDialog dialog, Optional<VolumeApi> api) {
        this.user = user;
        this.givenKeys = givenKeys;
        this.dialog = dialog;
        this.api = api;
    }

    /** Whether the user's SSH configuration or {@code known_hosts} has an entry for the address of a host. */
    boolean isFamiliar(Host host) {
        SshLogin login = login(host);
        return login.isKeyKnown() || !login.address().contains(host.address());
    }

    /** Whether the name of a host has an IP address, or the user's SSH configuration gives it another name. */
    boolean resolves(Host host) {
        return !login(host).address().contains(host.address())
                || !new InetSocketAddress(host.address(), 0).isUnresolved();
    }

    private SshLogin login(Host host) {
        try (var ssh = new SshConnector(
                SshUser.current(user.environment()), this, Map.of(), Optional.empty(), SshConnector.USUAL_LIMIT)) {
            return ssh.login(host);
        }
    }

    /** The results, in the order of the hosts. */
    List<Result> run(ClusterHosts hosts) {
        while (true) {
            unknown.clear();
            List<Result> results = probe(hosts);
            // The keys behind a bastion host are seen only in the next round.
            List<UnknownKey> keys = unknown.stream()
                    .sorted(Comparator.comparing(UnknownKey::host))
                    .toList();
            if (keys.isEmpty() || !dialog.trusts(keys)) {
                return results;
            }
            trusted.addAll(keys);
        }
    }

    private List<Result> probe(ClusterHosts hosts) {
        try (var ssh = new SshConnector(
                        SshUser.current(user.environment()),
                        this,
                        givenKeys,
                        hosts.bastion(),
                        SshConnector.USUAL_LIMIT);
                NodeHosts nodes = api.map(live -> new NodeHosts(live, hosts.hosts(), ssh::connect))
                        .orElse(null)) {
            var results = new ArrayList<Result>();
            Workers.<Host, Result>inOrder(
                    hosts.hosts(), MAX_PARALLEL_HOSTS, host -> probe(ssh, nodes, host), results::add);
            return results;
        }
    }

    private static Result probe(SshConnector ssh, @Nullable NodeHosts nodes, Host host) {
        try (ConnectedHost connected = ssh.connect(host)) {
            List<Problem> faults = HostCheck.run(connected);
            if (nodes != null) {
                nodes.requireSameMachine(host, connected);
            }
            HostFacts facts = HostFacts.read(connected, FACTS_TIMEOUT);
            // Jangada does not recover k3s or RKE2, so nothing is missing for that.
            return new Result(
                    host,
                    facts.clusterEtcd().isPresent(),
                    facts.rancher(),
                    Optional.empty(),
                    facts.rancher().isPresent() ? List.of() : faults);
        } catch (Problem problem) {
            if (problem.is(ProcedureMessage.OTHER_MACHINE, MountMessage.OTHER_MACHINE)) {
                // Backups would mix the objects of one cluster with the etcd of another.
                throw problem;
            }
            return new Result(host, false, Optional.empty(), Optional.of(problem), List.of());
        }
    }

    @Override
    public boolean isRight(String host, HostKey key) {
        var seen = new UnknownKey(host, key);
        if (!trusted.contains(seen)) {
            unknown.add(seen);
        }
        return trusted.contains(seen);
    }

    @Override
    public Optional<String> passphrase(Path keyFile) {
        return Optional.empty();
    }

    @Override
    public Optional<String> sudoPassword(String host, String login) {
        return Optional.empty();
    }

    @Override
    public void warn(LocalizedMessage message) {
        user.notices().warn(new Problem(null, ExitCode.DONE, message));
    }
}
