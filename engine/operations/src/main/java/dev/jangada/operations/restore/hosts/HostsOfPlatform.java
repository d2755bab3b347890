package dev.jangada.operations.restore.hosts;

import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Platform;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.Optional;

/** The hosts for a command that cannot do without. If there are none, the advice depends on what runs the cluster. */
public final class HostsOfPlatform {

    private static final Duration API_TIMEOUT = Duration.ofSeconds(2);

    private HostsOfPlatform() {}

    /** @throws Problem if no hosts are configured */
    public static ClusterHosts require(Cluster cluster) {
        return cluster.hosts().find().orElseGet(() -> {
            requireSsh(cluster);
            return cluster.hosts().require();
        });
    }

    /** @throws Problem if the platform has no control plane hosts with SSH */
    static void requireSsh(Cluster cluster) {
        platform(cluster).filter(Platform::lacksSsh).ifPresent(found -> {
            throw new Problem(
                    ExitCode.USAGE, HostFilesMessage.NO_HOSTS_ON_PLATFORM, found.title(), found.isManaged() ? 1 : 0);
        });
    }

    /** Asks the API server; empty if it does not respond or names none. */
    public static Optional<Platform> platform(Cluster cluster) {
        try (LiveSource live = cluster.api().open(API_TIMEOUT)) {
            return Platform.of(live);
        } catch (Problem onlyNeededForAdvice) {
            return Optional.empty();
        }
    }
}
