package dev.jangada.kubespray.run;

import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.playbook.Playbook;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * Chooses playbooks for the difference between an inventory and what is installed, and refuses what Kubespray does not survive.
 *
 * <p>Source: Kubespray 2.31, docs/operations/nodes.md.
 */
public final class RunPlanner {

    /** The variables with which {@code upgrade-cluster.yml} waits for a person before it drains a node, or uncordons it. */
    private static final List<String> CONFIRMATIONS =
            List.of("upgrade_node_confirm", "upgrade_node_post_upgrade_confirm");

    private final PlannedCluster cluster;
    private final InstalledHosts installed;
    private final RunGuards guards;
    private final Playbooks kubespray;

    /** Compares an inventory with the hosts. */
    public RunPlanner(PlannedCluster cluster, InstalledHosts installed) {
        this.cluster = cluster;
        this.installed = installed;
        this.guards = new RunGuards(cluster, installed);
        this.kubespray = new Playbooks(cluster, installed);
    }

    /**
     * Installs the whole cluster, or what is missing of it.
     *
     * @throws Problem if a host does not answer, Kubespray would begin another cluster, or this would be an upgrade: {@code cluster.yml}
     *     replaces the kubelets without moving the pods away
     */
    public RunPlan install() {
        guards.requireAnswers(_ -> true);
        guards.requireOneCluster();
        guards.requireKnownMembers();
        guards.requireGrowth();
        return plan(Action.INSTALL, cluster.hosts(), List.of(Playbooks.INSTALL));
    }

    /**
     * Adds the hosts that are in the inventory and not in the cluster.
     *
     * @throws Problem also if there is no cluster yet
     */
    public RunPlan scale() {
        guards.requireAnswers(_ -> true);
        guards.requireOneCluster();
        guards.requireInstalled();
        List<String> members = missing(HostRole.ETCD);
        List<String> controlPlane = missing(HostRole.CONTROL_PLANE);
        if (!members.isEmpty() || !controlPlane.isEmpty()) {
            guards.requireKnownMembers();
        }
        guards.requireGrowth();
        installed.among(members, HostRole.WORKER).stream().findFirst().ifPresent(host -> {
            throw new Problem(ExitCode.REFUSED, RunMessage.OTHER_ROLE, host);
        });
        var playbooks = new ArrayList<Playbook>();
        // Members join one after the other, and each has to learn of the others.
        Map<String, Object> retries = members.isEmpty() ? Map.of() : Map.of("etcd_retries", 10);
        List<String> servers = List.of("etcd", "kube_control_plane");
        if (!controlPlane.isEmpty()) {
            // Without a limit: it also adds new workers, and gives all workers the new list of API servers.
            playbooks.add(Playbooks.INSTALL.with(retries));
        } else if (!members.isEmpty()) {
            playbooks.add(kubespray.facts());
            playbooks.add(Playbooks.INSTALL.on(servers).with(retries));
        }
        if (!members.isEmpty()) {
            guards.requireEtcd(cluster.hosts(HostRole.ETCD));
            // It gives the API servers the new list of etcd members.
            playbooks.add(Playbooks.UPGRADE.on(servers).with(retries));
        }
        List<String> workers = missing(HostRole.WORKER);
        if (controlPlane.isEmpty() && !workers.isEmpty()) {
            playbooks.add(kubespray.facts());
            playbooks.add(Playbook.of("scale.yml").on(workers));
        }
        return plan(Action.SCALE, newHosts(), playbooks);
    }

    /**
     * Removes hosts from the cluster, while they are still in the inventory.
     *
     * @throws Problem if the cluster does not survive that, or Kubespray cannot do it
     */
    public RunPlan removeNode(List<String> names) {
        return new RemovalPlanner(cluster, installed, names).plan();
    }

    /**
     * Installs newer versions on all hosts, one control plane node after the other, and drains each node first.
     *
     * @param onlyEtcd upgrades etcd and leaves Kubernetes as it is
     * @throws Problem if a host does not answer, or is not in the cluster yet, or a member of etcd does not run: each is restarted
     */
    public RunPlan upgrade(boolean onlyEtcd) {
        guards.requireAnswers(_ -> true);
        guards.requireOneCluster();
        guards.requireInstalled();
        if (!newHosts().isEmpty()) {
            throw new Problem(ExitCode.REFUSED, RunMessage.NEW_HOSTS, String.join(", ", newHosts()));
        }
        guards.requireEtcd(cluster.hosts(HostRole.ETCD));
        guards.requireAddresses();
        guards.requireKnownMembers();
        if (!onlyEtcd) {
            return plan(Action.UPGRADE, cluster.hosts(), List.of(Playbooks.UPGRADE));
        }
        if (guards.isEtcdOfKubeadm()) {
            throw new Problem(ExitCode.REFUSED, RunMessage.ETCD_OF_KUBEADM);
        }
        // With the tag etcd alone, as in Kubespray's documentation, the files of the new version would not be there
        // yet.
        return plan(
                Action.UPGRADE, cluster.hosts(HostRole.ETCD), List.of(Playbooks.INSTALL.withTags("download", "etcd")));
    }

    /**
     * Uninstalls the cluster on all hosts.
     *
     * @throws Problem if a host does not answer, because it would keep its part of the cluster, or belongs to another one
     */
    public RunPlan reset() {
        installed.silent().forEach((host, problem) -> {
            throw new Problem(ExitCode.FAILED, RunMessage.HOST_KEEPS_CLUSTER, problem, host);
        });
        guards.requireOneCluster();
        Playbook reset = Playbook.of("reset.yml")
                .with(Map.of("reset_confirmation", true))
                .with(kubespray.sparingSysctlFile());
        return new RunPlan(Action.RESET, cluster.hosts(), List.of(reset), List.of(), List.of(), cluster.fixedValues());
    }

    /** The variables of the inventory that make a plan pause until a person confirms. */
    public List<String> confirmations(RunPlan plan) {
        if (plan.playbooks().stream().noneMatch(playbook -> playbook.file().equals(Playbooks.UPGRADE.file()))) {
            return List.of();
        }
        List<String> drained = plan.action() == Action.SCALE ? cluster.hosts(HostRole.CONTROL_PLANE) : cluster.nodes();
        return CONFIRMATIONS.stream()
                .filter(name ->
                        drained.stream().anyMatch(host -> cluster.values(host).isTrue(name)))
                .toList();
    }

    /** A plan that first repairs kubeconfig files that point to a former control plane node, because Kubespray uses them. */
    private RunPlan plan(Action action, List<String> hosts, List<Playbook> playbooks) {
        var endpoints = new Endpoints(cluster, installed);
        List<String> former = endpoints.formerApiServers(
                installed.among(cluster.hosts(HostRole.CONTROL_PLANE), HostRole.CONTROL_PLANE));
        var all = new ArrayList<>(playbooks);
        var notes = new ArrayList<LocalizedMessage>();
        if (!former.isEmpty() && !all.isEmpty()) {
            all.addFirst(endpoints.forget(installed.unused(), former, List.of(), List.of()));
            notes.add(LocalizedMessage.of(RunWarning.FORMER_API_SERVER, String.join(", ", former)));
        }
        return new RunPlan(action, hosts, all, notes, List.of(), cluster.fixedValues());
    }

    private List<String> newHosts() {
        var hosts = new LinkedHashSet<>(missing(HostRole.ETCD));
        hosts.addAll(missing(HostRole.CONTROL_PLANE));
        hosts.addAll(missing(HostRole.WORKER));
        return List.copyOf(hosts);
    }

    /** The hosts that lack a role that the inventory gives them; {@link HostRole#WORKER} stands for all nodes. */
    private List<String> missing(HostRole role) {
        return installed.missing(role == HostRole.WORKER ? cluster.nodes() : cluster.hosts(role), role);
    }
}
