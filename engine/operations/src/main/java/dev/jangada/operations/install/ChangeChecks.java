package dev.jangada.operations.install;

import dev.jangada.kubespray.check.ClusterCheck;
import dev.jangada.kubespray.check.Finding;
import dev.jangada.kubespray.preflight.Preflight;
import dev.jangada.kubespray.release.VersionNumber;
import dev.jangada.kubespray.run.ClusterRun;
import dev.jangada.kubespray.run.RunPlan;
import dev.jangada.kubespray.toolchain.Toolchain;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Severity;
import dev.jangada.settings.NetworkSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The checks that refuse a change before any host is touched. Each throws a {@link Problem} if it finds an error that is not ignored.
 *
 * @param inventory the inventory of the cluster
 * @param ignored the selectors of the errors that the user accepts
 * @param listener receives the findings
 */
public record ChangeChecks(ClusterInventory inventory, List<String> ignored, Listener listener) {

    /** The ID of the preflight finding about files of an earlier installation. */
    private static final String REMAINS = "remains";

    /** Receives the findings of a check that has any. */
    @FunctionalInterface
    public interface Listener {
        /** Reports findings about the hosts, or about the inventory only. */
        void found(List<Finding> findings, boolean withHosts);
    }

    /** Checks the inventory. For a removal, it only has to lead to the right hosts. */
    void requireValidInventory(ChangeRequest request) {
        NetworkSettings networks = inventory.cluster().settings().networks();
        refuseErrors(
                request.isRemoval()
                        ? ClusterCheck.ofTargets(inventory.planned())
                        : ClusterCheck.of(inventory.planned(), networks, Optional.empty()));
    }

    /** Refuses what the running cluster would not survive: older versions, steps that Kubespray does not support, other networks. */
    void requireContinuity(TargetCluster target, boolean onlyEtcd) {
        Optional<ClusterRun> before = target.runs().installed(target.name(), target.installed());
        refuseErrors(ClusterCheck.ofRunning(
                inventory.planned(),
                before.flatMap(run -> VersionNumber.of(run.release())),
                before.map(ClusterRun::values).orElse(Map.of()),
                onlyEtcd ? List.of() : target.installed().kubernetes(),
                target.installed().etcd()));
    }

    /** Runs the preflight checks on the hosts that are not in the cluster yet. The inventory can tell Kubespray to ignore their errors. */
    void requirePreflight(TargetCluster target) {
        List<String> unused = target.installed().unused();
        if (unused.isEmpty()) {
            return;
        }
        inventory.report(ChangeMessage.CHECKING_NEW, unused.size());
        List<Finding> findings =
                Preflight.check(inventory.planned(), target.hosts().hosts(), unused, target.ssh()::connect).stream()
                        // A failed install leaves files too, and Kubespray continues with them.
                        .filter(finding -> !finding.id().equals(REMAINS))
                        .toList();
        if (report(findings, true) && !inventory.planned().values().isTrue("ignore_assert_errors")) {
            throw new Problem(ExitCode.REFUSED, ChangeMessage.BAD_HOSTS);
        }
    }

    /** Tries the downloads of a plan from its hosts, if there is a mirror. */
    void requireDownloads(RunPlan plan) {
        if (report(inventory.checkDownloads(plan.hosts()), true)) {
            throw new Problem(ExitCode.REFUSED, ChangeMessage.BAD_DOWNLOADS);
        }
    }

    /** Checks that Ansible finds the same hosts, groups and values in the inventory as those that were checked. */
    void requireSameForAnsible(Toolchain toolchain) {
        refuseErrors(inventory.compareWithAnsible(toolchain));
    }

    private void refuseErrors(List<Finding> findings) {
        if (report(findings, false)) {
            throw new Problem(ExitCode.REFUSED, ChangeMessage.NOT_BEGUN);
        }
    }

    /** Returns whether there are errors that are not ignored. Warnings are reported only about hosts. */
    private boolean report(List<Finding> all, boolean withHosts) {
        List<Finding> findings = all.stream()
                .map(finding -> finding.ignoring(ignored))
                .filter(finding -> withHosts || finding.severity() == Severity.ERROR || finding.isIgnored())
                .toList();
        if (!findings.isEmpty()) {
            listener.found(findings, withHosts);
        }
        return findings.stream().anyMatch(finding -> finding.severity() == Severity.ERROR);
    }
}
