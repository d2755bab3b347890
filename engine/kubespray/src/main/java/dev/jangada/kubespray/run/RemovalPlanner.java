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
import java.util.function.Predicate;

/**
 * Plans the removal of hosts. Kubespray removes those that still run, and workers. A control plane node or etcd member that is lost, because
 * it does not answer or was reinstalled, is removed by {@code forget-hosts.yml}.
 */
final class RemovalPlanner {

    private final PlannedCluster cluster;
    private final InstalledHosts installed;
    private final RunGuards guards;
    private final Endpoints endpoints;
    private final Playbooks kubespray;
    private final List<String> removed;

    private final List<Playbook> playbooks = new ArrayList<>();
    private final List<LocalizedMessage> notes = new ArrayList<>();
    private final List<LocalizedMessage> afterwards = new ArrayList<>();

    RemovalPlanner(PlannedCluster cluster, InstalledHosts installed, List<String> names) {
        this.cluster = cluster;
        this.installed = installed;
        this.guards = new RunGuards(cluster, installed);
        this.endpoints = new Endpoints(cluster, installed);
        this.kubespray = new Playbooks(cluster, installed);
        this.removed = names.stream().distinct().toList();
    }

    RunPlan plan() {
        requireNames();
        guards.requireInstalled();
        List<String> servers = select(removed, host -> has(host, HostRole.CONTROL_PLANE) || has(host, HostRole.ETCD));
        // Kubespray's playbook may need a lost server, so workers that were lost with it are removed in the same way.
        List<String> lost = servers.stream().anyMatch(this::isLost) ? select(removed, this::isLost) : List.of();
        List<String> byKubespray = select(removed, host -> !lost.contains(host));
        requireRemaining(HostRole.CONTROL_PLANE, "kube_control_plane", !byKubespray.isEmpty());
        requireRemaining(HostRole.ETCD, "etcd", byKubespray.stream().anyMatch(host -> has(host, HostRole.ETCD)));
        guards.requireOneCluster();
        guards.requireAnswers(host -> !removed.contains(host)
                && (!byKubespray.isEmpty() || has(host, HostRole.CONTROL_PLANE) || has(host, HostRole.ETCD)));
        List<String> lostMembers = planMembers(lost);
        if (!servers.isEmpty()) {
            forget(servers, lost, lostMembers);
        }
        if (!byKubespray.isEmpty()) {
            remove(byKubespray);
        }
        List<String> silent = select(removed, installed.silent()::containsKey);
        if (!silent.isEmpty()) {
            afterwards.add(LocalizedMessage.of(RunMessage.AFTER_UNREACHABLE, String.join(", ", silent)));
        }
        afterwards.add(LocalizedMessage.of(
                !lost.isEmpty()
                        ? RunMessage.AFTER_LOSS
                        : servers.isEmpty() ? RunMessage.AFTER_REMOVAL : RunMessage.AFTER_SERVER_REMOVAL,
                String.join(", ", removed),
                guards.freeMemberName()));
        return new RunPlan(Action.REMOVE_NODE, removed, playbooks, notes, afterwards, cluster.fixedValues());
    }

    private void requireNames() {
        for (String host : removed) {
            if (!cluster.hosts().contains(host)) {
                throw new Problem(ExitCode.USAGE, RunMessage.UNKNOWN_HOST, host, String.join(", ", cluster.hosts()));
            }
            if (cluster.groups().containsKey(host)) {
                throw new Problem(ExitCode.REFUSED, RunMessage.NAME_OF_GROUP, host);
            }
        }
    }

    /** @param needsFirst whether Kubespray delegates tasks to the first host of the group */
    private void requireRemaining(HostRole role, String group, boolean needsFirst) {
        List<String> hosts = cluster.hosts(role);
        if (hosts.stream().noneMatch(removed::contains)) {
            return;
        }
        if (remaining(role).stream().allMatch(host -> installed.isBlank(host) || installed.isUnfinished(host))) {
            throw new Problem(ExitCode.REFUSED, RunMessage.REMOVES_LAST_HOST, String.join(", ", removed), group);
        }
        if (needsFirst && removed.contains(hosts.getFirst())) {
            throw new Problem(ExitCode.REFUSED, RunMessage.REMOVES_FIRST_HOST, hosts.getFirst(), group);
        }
    }

    /** Checks that etcd survives, and returns the addresses of the lost members. etcd knows its members; the inventory may be outdated. */
    private List<String> planMembers(List<String> lost) {
        List<String> leaving = select(cluster.hosts(HostRole.ETCD), removed::contains);
        if (leaving.isEmpty()) {
            return List.of();
        }
        List<String> remaining = remaining(HostRole.ETCD);
        guards.requireEtcd(remaining);
        List<String> running = select(leaving, host -> !lost.contains(host));
        if (!running.isEmpty() && remaining.size() % 2 == 0) {
            throw new Problem(
                    ExitCode.REFUSED, RunMessage.LEAVES_EVEN_ETCD, String.join(", ", leaving), remaining.size());
        }
        if (running.size() == leaving.size()) {
            return List.of();
        }
        if (installed.members().stream().noneMatch(EtcdMember::isHealthy)) {
            throw new Problem(ExitCode.REFUSED, RunMessage.NO_QUORUM, String.join(", ", lost));
        }
        List<String> kept = select(cluster.hosts(HostRole.ETCD), host -> !lost.contains(host));
        var addresses = new LinkedHashSet<String>();
        for (EtcdMember member : endpoints.membersOutside(kept)) {
            if (member.isHealthy()) {
                throw new Problem(ExitCode.REFUSED, RunMessage.MEMBER_STILL_RUNS, member.name(), member.address());
            }
            notes.add(LocalizedMessage.of(RunWarning.REMOVES_MEMBER, member.name(), member.address()));
            addresses.add(member.address());
        }
        // The etcd cluster for events can still have a member that the main one has lost.
        addresses.addAll(addressesOnlyOf(lost));
        return List.copyOf(addresses);
    }

    /** Runs before Kubespray's playbook, whose last tasks would otherwise use the API server that it has just removed. */
    private void forget(List<String> servers, List<String> lost, List<String> lostMembers) {
        var old = new LinkedHashSet<>(addressesOnlyOf(servers));
        old.addAll(lostMembers);
        old.addAll(endpoints.formerApiServers(remaining(HostRole.CONTROL_PLANE)));
        playbooks.add(endpoints.forget(removed, List.copyOf(old), lost, lostMembers));
        if (!lost.isEmpty()) {
            notes.addFirst(LocalizedMessage.of(RunWarning.REMOVES_LOST_HOSTS, String.join(", ", lost)));
        }
    }

    /** Hosts behind one gateway share the address for SSH. */
    private List<String> addressesOnlyOf(List<String> hosts) {
        List<String> others = endpoints.of(select(cluster.hosts(), host -> !hosts.contains(host)));
        return select(endpoints.of(hosts), address -> !others.contains(address));
    }

    private void remove(List<String> hosts) {
        List<String> silent = select(hosts, installed.silent()::containsKey);
        List<String> answering = select(hosts, host -> !silent.contains(host));
        // With a host that does not answer, Ansible would fail at the end, and the next playbook would never begin.
        playbooks.add(kubespray.facts().without(installed.silent().keySet()));
        if (!answering.isEmpty()) {
            playbooks.add(kubespray
                    .removeNode(answering)
                    .with(kubespray.sparingSysctlFile())
                    .without(installed.silent().keySet()));
        }
        if (!silent.isEmpty()) {
            playbooks.add(
                    kubespray.removeNode(silent).with(Map.of("reset_nodes", false, "allow_ungraceful_removal", true)));
        }
    }

    private boolean isLost(String host) {
        return installed.silent().containsKey(host) || installed.isBlank(host);
    }

    private boolean has(String host, HostRole role) {
        return cluster.hosts(role).contains(host);
    }

    private List<String> remaining(HostRole role) {
        return select(cluster.hosts(role), host -> !removed.contains(host));
    }

    private static List<String> select(List<String> all, Predicate<String> condition) {
        return all.stream().filter(condition).toList();
    }
}
