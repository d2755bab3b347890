package dev.jangada.operations.install;

import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.kubespray.check.ClusterCheck;
import dev.jangada.kubespray.check.Finding;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.preflight.Preflight;
import dev.jangada.kubespray.toolchain.Toolchain;
import dev.jangada.kubespray.validation.KubesprayValidation;
import dev.jangada.operations.access.HostFinder;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds what is wrong with an inventory before Kubespray runs. Changes nothing. */
public final class CheckInventory {

    /** The findings after which nothing else can be checked on a host. */
    private static final Set<String> NO_ACCESS = Set.of("unreachable-host", "no-root");

    private CheckInventory() {}

    /**
     * Runs the checks, and also those of Kubespray itself if the inventory names a checkout of it.
     *
     * @param installed the cluster as it is running, to check whether it can be changed into the planned one
     * @param withHosts whether the hosts and their downloads are checked too
     */
    public static List<Finding> run(ClusterInventory inventory, Optional<PlannedCluster> installed, boolean withHosts) {
        PlannedCluster planned = inventory.planned();
        var findings = new ArrayList<>(
                ClusterCheck.of(planned, inventory.cluster().settings().networks(), installed));
        if (withHosts) {
            HostFinder finder = inventory.cluster().hosts();
            ClusterHosts hosts = finder.require();
            inventory.report(ChangeMessage.CONNECTING, hosts.hosts().size());
            try (SshConnector ssh = finder.connector(hosts, SshConnector.USUAL_LIMIT)) {
                findings.addAll(Preflight.check(planned, hosts.hosts(), planned.hosts(), ssh::connect));
            }
            if (findings.stream().map(Finding::id).noneMatch(NO_ACCESS::contains)) {
                findings.addAll(inventory.checkDownloads(planned.hosts()));
            }
        }
        if (inventory.checkout().isPresent()) {
            findings.addAll(validateWithKubespray(inventory, withHosts));
        }
        return findings;
    }

    private static List<Finding> validateWithKubespray(ClusterInventory inventory, boolean withHosts) {
        Toolchain toolchain = inventory.toolchain();
        List<Finding> differences;
        try {
            differences = inventory.compareWithAnsible(toolchain);
        } catch (Problem unreadable) {
            return List.of(KubesprayValidation.failed(unreadable));
        }
        if (!differences.isEmpty()) {
            // Kubespray's checks could connect to hosts that the user does not expect.
            return differences;
        }
        return inventory.withRunner(
                toolchain,
                (runner, folder) ->
                        KubesprayValidation.run(runner, inventory.planned().release(), folder, withHosts));
    }
}
