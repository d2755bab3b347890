package dev.jangada.kubespray.check;

import static dev.jangada.problem.Severity.ERROR;
import static dev.jangada.problem.Severity.WARNING;

import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.inventory.KubesprayInventory;
import dev.jangada.hosts.inventory.ansible.AnsibleInventory;
import dev.jangada.kube.model.SpellingSuggestion;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Severity;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Groups of the inventory: which there must be, and how many hosts they have. */
final class GroupRules {

    private static final String NODES = "k8s_cluster";
    private static final List<String> OLD_NAMES =
            List.of("kube-master", "kube_master", "kube-node", "calico-rr", "k8s-cluster");

    private static final List<String> ROLE_GROUPS =
            List.of("kube_control_plane", "kube_node", "etcd", "calico_rr", NODES);

    /** From this release on, Kubespray makes its groups itself, and does not map the old name of k8s_cluster. */
    private static final int DYNAMIC_GROUPS = 27;

    /** Up to the release before this one, an empty group kube_node is refused. */
    private static final int WORKERS_OPTIONAL = 26;

    /** From this release on, an empty group etcd counts as an even number of members. */
    private static final int COUNTS_EMPTY_GROUP = 28;

    /** Fewer hosts cannot survive the loss of one anyway. */
    private static final int FEW_HOSTS = 3;

    private static final int MOST_MEMBERS = 7;

    private GroupRules() {}

    static List<Finding> check(PlannedCluster cluster) {
        var findings = new ArrayList<Finding>();
        names(cluster, findings);
        int masters = cluster.hosts(HostRole.CONTROL_PLANE).size();
        if (masters == 1 && cluster.hosts().size() >= FEW_HOSTS) {
            findings.add(Finding.of(WARNING, Rule.SINGLE_CONTROL_PLANE));
        }
        if (cluster.hosts(HostRole.WORKER).isEmpty()) {
            findings.add(Finding.of(cluster.release().isSince(WORKERS_OPTIONAL) ? WARNING : ERROR, Rule.NO_WORKERS));
        }
        etcd(cluster, findings);
        hostsWithoutRole(cluster, findings);
        return findings;
    }

    /** Groups with which Kubespray passes over hosts, or begins on another one. */
    static void names(PlannedCluster cluster, List<Finding> findings) {
        if (cluster.hosts(HostRole.CONTROL_PLANE).isEmpty()) {
            findings.add(Finding.of(ERROR, Rule.NO_CONTROL_PLANE));
        }
        Map<String, List<String>> groups = cluster.groups();
        boolean isDynamic = cluster.release().isSince(DYNAMIC_GROUPS);
        List<String> old = OLD_NAMES.stream().filter(groups::containsKey).toList();
        if (!old.isEmpty()) {
            findings.add(Finding.of(
                    isDynamic ? ERROR : WARNING,
                    isDynamic ? Rule.UNKNOWN_GROUPS : Rule.OLD_GROUPS,
                    cluster.release(),
                    String.join(", ", old)));
        }
        if (groups.containsKey(NODES)) {
            List<String> declared = groups.getOrDefault(NODES, List.of());
            cluster.nodes().stream()
                    .filter(host -> !declared.contains(host))
                    .forEach(host -> findings.add(
                            Finding.on(host, isDynamic ? WARNING : ERROR, Rule.OUTSIDE_K8S_CLUSTER, host)));
        } else if (old.isEmpty()) {
            findings.add(
                    isDynamic
                            ? Finding.of(WARNING, Rule.UNDECLARED_K8S_CLUSTER)
                            : Finding.of(ERROR, Rule.NO_K8S_CLUSTER, cluster.release()));
        }
    }

    /** Hosts that Kubespray leaves alone, most likely because of a typing error in the name of their group. */
    private static void hostsWithoutRole(PlannedCluster cluster, List<Finding> findings) {
        AnsibleInventory ansible = cluster.inventory().ansible();
        var idle = new LinkedHashSet<>(ansible.hosts());
        cluster.hosts().forEach(idle::remove);
        idle.remove(KubesprayInventory.BASTION);
        cluster.groups().forEach((group, hosts) -> {
            List<String> missed = hosts.stream().filter(idle::contains).toList();
            if (!missed.isEmpty()) {
                SpellingSuggestion.of(group.toLowerCase(Locale.ROOT), ROLE_GROUPS.stream())
                        .ifPresent(meant -> {
                            findings.add(Finding.of(WARNING, Rule.MISSPELLED_GROUP, group, meant, NameList.of(missed))
                                    .in(ansible.fileOf(missed.getFirst())));
                            missed.forEach(idle::remove);
                        });
            }
        });
        if (!idle.isEmpty()) {
            findings.add(Finding.of(WARNING, Rule.HOST_WITHOUT_ROLE, NameList.of(idle))
                    .in(ansible.fileOf(idle.getFirst())));
        }
    }

    private static void etcd(PlannedCluster cluster, List<Finding> findings) {
        List<String> group = cluster.groups().getOrDefault("etcd", List.of());
        List<String> members = cluster.hosts(HostRole.ETCD);
        Severity refused = Finding.severityOfAssertion(cluster.values());
        if (group.isEmpty()) {
            if (!cluster.inventory().hasKubeadmEtcd() && !cluster.values().isUnknown("etcd_deployment_type")) {
                findings.add(Finding.of(ERROR, Rule.NO_ETCD));
                return;
            }
            if (cluster.groups().containsKey("etcd") && cluster.release().isSince(COUNTS_EMPTY_GROUP)) {
                findings.add(Finding.of(refused, Rule.EMPTY_ETCD_GROUP));
                return;
            }
        } else if (!Set.copyOf(group).equals(Set.copyOf(members))) {
            findings.add(Finding.of(WARNING, Rule.ETCD_GROUP_NOT_USED, NameList.of(members), NameList.of(group)));
        }
        // Kubespray counts the hosts of the group, even if kubeadm runs etcd elsewhere.
        int counted = group.isEmpty() ? members.size() : group.size();
        if (counted % 2 == 0 && counted > 0) {
            findings.add(Finding.of(refused, Rule.EVEN_ETCD, counted));
        } else if (members.size() % 2 == 0 && !members.isEmpty()) {
            findings.add(Finding.of(WARNING, Rule.EVEN_KUBEADM_ETCD, members.size()));
        } else if (members.size() > MOST_MEMBERS) {
            findings.add(Finding.of(WARNING, Rule.MANY_ETCD, members.size()));
        } else if (members.size() == 1
                && cluster.hosts().size() >= FEW_HOSTS
                && !cluster.inventory().hasKubeadmEtcd()) {
            findings.add(Finding.of(WARNING, Rule.SINGLE_ETCD));
        }
    }
}
