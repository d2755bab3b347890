package dev.jangada.recovery.proof;

import dev.jangada.etcd.client.StoredKey;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.facts.ControlPlaneSettings;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.MemberConnection;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The leases that controllers and nodes of a Kubernetes cluster renew every few seconds, as keys of etcd: no API server is needed to delete
 * them, and each renewal changes the key's revision.
 *
 * @param member a running member
 */
public record Leases(MemberConnection member) {

    private static final String PREFIX = "/registry/leases/";
    private static final String CONTROLLERS = PREFIX + "kube-system/";
    private static final String NODES = PREFIX + "kube-node-lease/";
    private static final Set<String> NAMES =
            Set.of(ControlPlaneSettings.CONTROLLER_MANAGER, ControlPlaneSettings.SCHEDULER);

    private static final Duration RENEWAL_TIMEOUT = Duration.ofMinutes(3);

    /** Nodes renew every 10 s, and try again for some seconds when the API was away. */
    private static final Duration LAST_NODES = Duration.ofSeconds(45);

    /**
     * Who has renewed a lease.
     *
     * @param renewed names of controllers and nodes
     * @param missing those that have not
     */
    public record Renewal(List<String> renewed, List<String> missing) {

        /** Whether no controller's lease is among the missing ones. */
        public boolean hasControllers() {
            return missing.stream().noneMatch(NAMES::contains);
        }
    }

    /**
     * Deletes the leases of controllers that have ended, for whose end new ones would wait.
     *
     * @param start the revision with which the cluster began; whoever has renewed a lease since then is alive
     */
    public void deleteOfControllers(long start) {
        controllers().stream()
                .filter(lease -> lease.revision() <= start)
                .forEach(lease -> lease.delete(member.client(), member.endpoint()));
    }

    private List<StoredKey> controllers() {
        return list(CONTROLLERS).stream()
                .filter(lease -> NAMES.contains(name(lease)))
                .toList();
    }

    private List<StoredKey> list(String prefix) {
        return StoredKey.list(member.client(), member.endpoint(), prefix);
    }

    private static String name(StoredKey lease) {
        return lease.name().substring(lease.name().lastIndexOf('/') + 1);
    }

    /**
     * Waits until the leases are renewed.
     *
     * @param start the revision with which the cluster began
     * @param gone nodes for which there is no need to wait
     * @param controlPlane the control plane nodes; a controller without leader election there has no lease
     * @return empty lists if there are no leases, because etcd does not serve Kubernetes
     * @throws Problem if the control plane does not come back in three minutes
     */
    public Renewal awaitRenewed(
            long start, Collection<String> gone, List<ConnectedHost> controlPlane, Waiting waiting) {
        if (list(PREFIX).isEmpty()) {
            return new Renewal(List.of(), List.of());
        }
        Set<String> elected = controlPlane.stream()
                .findFirst()
                .map(root -> ControlPlaneSettings.on(root).electedControllers())
                .orElse(NAMES);
        Renewal alive = waiting.until(
                LocalizedMessage.of(ProofMessage.WAIT_CONTROLLERS),
                RENEWAL_TIMEOUT,
                () -> Optional.of(now(start))
                        .filter(renewal -> !renewal.renewed().isEmpty()
                                && renewal.renewed().containsAll(elected)),
                last -> Optional.of(now(start))
                        // A configuration file can switch off leader election too.
                        .filter(renewal -> !renewal.renewed().isEmpty())
                        .orElseThrow(() -> new Problem(
                                last.orElse(null),
                                ExitCode.FAILED,
                                ProofMessage.NO_LEASE,
                                RENEWAL_TIMEOUT.toSeconds())));
        return gone.containsAll(alive.missing())
                ? alive
                : waiting.until(
                        LocalizedMessage.of(
                                ProofMessage.WAIT_NODES,
                                String.join(
                                        ", ",
                                        alive.missing().stream()
                                                .filter(node -> !gone.contains(node))
                                                .toList())),
                        LAST_NODES,
                        () -> Optional.of(now(start)).filter(renewal -> gone.containsAll(renewal.missing())),
                        last -> now(start));
    }

    private Renewal now(long start) {
        List<StoredKey> leases =
                Stream.concat(controllers().stream(), list(NODES).stream()).toList();
        return new Renewal(
                leases.stream()
                        .filter(lease -> lease.revision() > start)
                        .map(Leases::name)
                        .toList(),
                leases.stream()
                        .filter(lease -> lease.revision() <= start)
                        .map(Leases::name)
                        .toList());
    }
}
