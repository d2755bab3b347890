package dev.jangada.operations.install;

import dev.jangada.kubespray.run.Action;
import dev.jangada.operations.Cluster;
import java.util.List;
import java.util.Optional;

/**
 * A change of a cluster, as a user asks for it.
 *
 * @param action what to do
 * @param removedHosts the hosts to remove, for {@link Action#REMOVE_NODE}
 * @param onlyEtcd whether an upgrade leaves Kubernetes as it is
 * @param sweep whether the files that Kubespray leaves on removed hosts are deleted, and not only listed
 * @param backups the cluster with the repository that must have a recent verified backup before a change that cannot be undone; empty if
 *     the user has waived that
 */
public record ChangeRequest(
        Action action, List<String> removedHosts, boolean onlyEtcd, boolean sweep, Optional<Cluster> backups) {

    /** Installs a cluster, continues a failed install, or applies changed variables. */
    public static ChangeRequest install() {
        return new ChangeRequest(Action.INSTALL, List.of(), false, false, Optional.empty());
    }

    /** Adds the hosts that are in the inventory and not yet in the cluster. */
    public static ChangeRequest scale() {
        return new ChangeRequest(Action.SCALE, List.of(), false, false, Optional.empty());
    }

    /** Upgrades to the versions of the inventory and the release of Kubespray. */
    public static ChangeRequest upgrade(boolean onlyEtcd, Optional<Cluster> backups) {
        return new ChangeRequest(Action.UPGRADE, List.of(), onlyEtcd, false, backups);
    }

    public static ChangeRequest removeNodes(List<String> hosts, boolean sweep, Optional<Cluster> backups) {
        return new ChangeRequest(Action.REMOVE_NODE, List.copyOf(hosts), false, sweep, backups);
    }

    /** Uninstalls the cluster. */
    public static ChangeRequest reset(boolean sweep, Optional<Cluster> backups) {
        return new ChangeRequest(Action.RESET, List.of(), false, sweep, backups);
    }

    /** Whether hosts leave the cluster. Otherwise software is installed on hosts. */
    boolean isRemoval() {
        return action == Action.REMOVE_NODE || action == Action.RESET;
    }
}
