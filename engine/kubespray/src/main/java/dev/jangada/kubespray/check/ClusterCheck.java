package dev.jangada.kubespray.check;

import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.release.VersionNumber;
import dev.jangada.problem.Severity;
import dev.jangada.settings.NetworkSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the cluster that an inventory describes, without its hosts. */
public final class ClusterCheck {

    private ClusterCheck() {}

    /**
     * What is wrong, errors first.
     *
     * @param networks the networks that the cluster must leave free, and how many nodes it is to have
     * @param installed the cluster as it is running, from the inventory and with the release that installed it; empty for a
     *     new one
     */
    public static List<Finding> of(
            PlannedCluster cluster, NetworkSettings networks, Optional<PlannedCluster> installed) {
        var findings = new ArrayList<Finding>();
        files(cluster, findings);
        cluster.unreadFiles().forEach(file -> findings.add(Finding.of(Severity.WARNING, Rule.ENCRYPTED_FILE, file)));
        findings.addAll(GroupRules.check(cluster));
        findings.addAll(HostRules.check(cluster));
        findings.addAll(NameRules.check(cluster));
        findings.addAll(VariableRules.check(cluster));
        findings.addAll(VersionRules.checkRelease(cluster));
        findings.addAll(VersionRules.check(cluster));
        findings.addAll(DownloadRules.check(cluster));
        findings.addAll(Requirement.check(cluster));
        findings.addAll(NetworkRules.check(cluster, networks));
        installed.ifPresent(before -> findings.addAll(UpgradeRules.check(before, cluster)));
        findings.sort(Comparator.comparing(Finding::severity).reversed());
        return List.copyOf(findings);
    }

    /**
     * What a running cluster would not survive: Kubespray supports only the step to the next minor version and none back, and some values stay
     * as they are.
     *
     * @param release the release of Kubespray that installed the cluster, if it is known
     * @param values the {@link PlannedCluster#fixedValues} with which it was installed, as far as they are known
     * @param kubernetes the installed versions; none if it stays as it is
     * @param etcd the installed versions
     */
    public static List<Finding> ofRunning(
            PlannedCluster cluster,
            Optional<VersionNumber> release,
            Map<String, String> values,
            List<VersionNumber> kubernetes,
            List<VersionNumber> etcd) {
        return UpgradeRules.check(release, values, kubernetes, etcd, cluster);
    }

    /** What makes Kubespray run on other hosts than the inventory seems to say. Everything else can be wrong when a cluster is reset. */
    public static List<Finding> ofTargets(PlannedCluster cluster) {
        var findings = new ArrayList<Finding>();
        files(cluster, findings);
        GroupRules.names(cluster, findings);
        HostRules.sshAddresses(cluster, findings);
        return List.copyOf(findings);
    }

    /** Files that Ansible reads in another way than this program: it could miss hosts. */
    private static void files(PlannedCluster cluster, List<Finding> findings) {
        cluster.misreadFiles().forEach(file -> findings.add(Finding.of(Severity.ERROR, Rule.MISREAD_FILE, file)));
        cluster.inventory()
                .ansible()
                .unparsableFiles()
                .forEach(file -> findings.add(Finding.of(Severity.ERROR, Rule.UNPARSABLE_FILE, file)));
    }
}
