package dev.jangada.kubespray.run;

import static dev.jangada.kubespray.run.InstalledHost.FILES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.plan.WrittenInventories;
import dev.jangada.kubespray.playbook.Playbook;
import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An inventory with three hosts for control plane and etcd, and three workers. */
@Tag("gate")
@Tag("installation")
class RunPlannerTest {

    private static final Path INVENTORY =
            Path.of(System.getProperty("jangada.root"), "engine/kubespray/src/test/inventories/right-ha.yaml");

    /**
     * Plans an action.
     *
     * @param installed letters for each host: {@code n} is a node, {@code c} has a control plane, {@code e} a member of etcd, {@code s} one
     *     that is stopped; {@code o} belongs to another cluster, {@code f} trusts the CA of another etcd, {@code a} has another address,
     *     {@code d} has old data of etcd, {@code r} is being recovered, {@code -} has nothing, and {@code x} does not
     *     answer. etcd lists a host with {@code m} as a dead member, and one with {@code h} as healthy; {@code q} has no quorum, {@code i}
     *     has another node address, {@code k} an admin.conf for node1, {@code l} a link as its sysctl file; then the versions of Kubernetes, if they matter
     * @param expected the playbooks with limits and variables, or the code of the problem
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "install           | - - - - - -         | cluster.yml",
                "install           | nce - - - - -       | cluster.yml",
                "install           | - nce - - - -       | first-host-is-new",
                "install           | - - - x - -         | silent-new-host",
                "install           | nce nce nce x - -   | host-needed",
                "remove node6      | - - - - - x         | not-installed",
                "install           | - - d - - -         | old-etcd-data",
                "install           | nce nce nce n n no  | other-cluster",
                "install           | nce nce nce n n n 1.34.3 1.35.4 | other-version",
                "install           | nce nce nce n n n 1.35.4 1.36.0 | other-version",
                "scale             | - - - - - -         | not-installed",
                "scale             | nce nce nce n n no  | other-cluster",
                "install           | nce ncea nce n n n  | changed-address",
                "upgrade           | nce ncea nce n n n  | changed-address",
                "scale             | nce nce nce n n n   | ",
                "scale             | nce nce nce n - -   | playbooks/facts.yml, scale.yml on node5 node6",
                "scale             | nce ne ne n n n     | cluster.yml",
                "scale             | nce - - n n n       | cluster.yml {etcd_retries=10}, upgrade-cluster.yml on etcd"
                        + " kube_control_plane {etcd_retries=10}",
                "scale             | nce nce m n n n     | empty-member",
                "scale             | nce ns - n n n      | etcd-stopped",
                "install           | nce nce nce n ni n  | changed-node-address",
                "scale             | nce n n n n n       | other-role",
                "remove node6      | nce nce nce n n n   | playbooks/facts.yml, remove-node.yml {node=node6,"
                        + " skip_confirmation=true}",
                "remove node5 node6 | nce nce nce n n x  | playbooks/facts.yml on all !node6, remove-node.yml on all"
                        + " !node6 {node=node5, skip_confirmation=true}, remove-node.yml {allow_ungraceful_removal=true,"
                        + " node=node6, reset_nodes=false, skip_confirmation=true}",
                "remove node6      | nce nce nce n x n   | host-needed",
                "remove node1      | nce nce nce n n n   | removes-first-host",
                "remove node2      | nce nce nce n n n   | leaves-even-etcd",
                "remove node2 node3 | nce nce nce n n n  | forget-hosts.yml on all !node2 !node3, playbooks/facts.yml,"
                        + " remove-node.yml {node=node2,node3, skip_confirmation=true}",
                "remove node2 node3 | nce xm nce n n n   | forget-hosts.yml on all !node2 !node3, playbooks/facts.yml on"
                        + " all !node2, remove-node.yml on all !node2 {node=node3, skip_confirmation=true}",
                "remove node1      | x nce nce n n n     | forget-hosts.yml on all !node1",
                "remove node1      | xm nce nce n n x    | forget-hosts.yml on all !node1 !node6",
                "remove node1      | m nce nce n n n     | forget-hosts.yml on all !node1",
                "remove node1      | xh nce nce n n n    | member-still-runs",
                "remove node1      | xm x nce n n n      | host-needed",
                "remove node1 node2 | xm xm nceq n n n   | no-quorum",
                "remove node1 node2 node3 | x x x n n n  | removes-last-host",
                "remove node1 node6 | x nce nce n n n    | removes-first-host",
                "remove node6      | nce nce nce n n nl  | playbooks/facts.yml, remove-node.yml {node=node6,"
                        + " skip_confirmation=true, sysctl_file_path=/etc/sysctl.d/99-kubespray.conf}",
                "reset             | ncel nce nce n n n  | reset.yml {reset_confirmation=true,"
                        + " sysctl_file_path=/etc/sysctl.d/99-kubespray.conf}",
                "remove node2 node3 | ns nce nce n n n   | etcd-stopped",
                "remove node2 node3 | nce ns nce n n n   | forget-hosts.yml on all !node2 !node3, playbooks/facts.yml,"
                        + " remove-node.yml {node=node2,node3, skip_confirmation=true}",
                "remove node6      | nce ns nce n n n    | playbooks/facts.yml, remove-node.yml {node=node6,"
                        + " skip_confirmation=true}",
                "remove kube_node  | nce nce nce n n n   | unknown-host",
                "upgrade           | nce nce nce n n n 1.34.3 | upgrade-cluster.yml",
                "upgrade           | nce nce ncs n n n 1.34.3 | etcd-stopped",
                "upgrade etcd      | nce nce nce n n n   | cluster.yml tagged download etcd",
                "upgrade           | - - - - - -         | not-installed",
                "upgrade           | nce nce nce n n -   | new-hosts",
                "upgrade           | nce nce nce n n x   | host-needed",
                "install           | nce nce nce n n n 1.35.4 | cluster.yml",
                "install           | nce nce nce n n n 1.34.3 | other-version",
                "scale             | nce nce nce n n - 1.34.3 | other-version",
                "reset             | nce nce nce n n n   | reset.yml {reset_confirmation=true}",
                "reset             | nce nce nce n n x   | host-keeps-cluster",
                "reset             | nce nce nce n n no  | other-cluster",
                "reset             | nce nce ncef n n n  | other-cluster",
                "reset             | nce nce nce - - ef  | other-cluster",
                "install           | nce ncer nce n n n  | unfinished-recovery",
                "reset             | nce ncer nce n n n  | unfinished-recovery",
            })
    void choosesPlaybooksOrSaysWhatIsInTheWay(String action, String installed, String expected) {
        var cluster = new PlannedCluster(WrittenInventories.read(INVENTORY), KubesprayReleases.of("2.31.0"));
        var planner = new RunPlanner(cluster, hosts(cluster.hosts(), installed.split(" ")));
        String result;
        try {
            List<String> words = List.of(action.split(" "));
            RunPlan plan = switch (words.getFirst()) {
                case "install" -> planner.install();
                case "scale" -> planner.scale();
                case "upgrade" -> planner.upgrade(words.size() > 1);
                case "reset" -> planner.reset();
                default -> planner.removeNode(words.subList(1, words.size()));
            };
            result = String.join(
                    ", ",
                    plan.playbooks().stream()
                            .map(playbook -> playbook.file()
                                    + (playbook.limit().isEmpty() ? "" : " on " + String.join(" ", playbook.limit()))
                                    + (playbook.tags().isEmpty() ? "" : " tagged " + String.join(" ", playbook.tags()))
                                    + (playbook.variables().isEmpty()
                                                    || !playbook.files().isEmpty()
                                            ? ""
                                            : " " + new TreeMap<>(playbook.variables())))
                            .toList());
        } catch (Problem problem) {
            result = problem.code();
        }
        assertThat(result).isEqualTo(expected == null ? "" : expected);
    }

    /** Ansible would take the name for all members of etcd. */
    @Test
    void aHostWithTheNameOfAGroupIsNotRemoved() {
        var cluster = new PlannedCluster(
                WrittenInventories.read(INVENTORY.resolveSibling("host-named-like-group.yaml")),
                KubesprayReleases.of("2.31.0"));
        var planner = new RunPlanner(cluster, hosts(cluster.hosts(), "nce nce nce n n n".split(" ")));
        assertThatThrownBy(() -> planner.removeNode(List.of("etcd")))
                .hasMessageContaining("would remove all hosts of the group");
    }

    /** Or else the report after it would complain that the nodes have another version than the inventory. */
    @Test
    void anUpgradeOfEtcdAloneLeavesTheVersionOfTheNodes() {
        var cluster = new PlannedCluster(WrittenInventories.read(INVENTORY), KubesprayReleases.of("2.31.0"));
        var planner = new RunPlanner(cluster, hosts(cluster.hosts(), "nce nce nce n n n 1.34.3".split(" ")));
        assertThat(planner.upgrade(true).setsVersions()).isFalse();
        assertThat(planner.upgrade(false).setsVersions()).isTrue();
    }

    /** It could have a kubelet, and nothing else of a node. */
    @Test
    void aHostWhoseInstallHasFailedIsAddedAgain() {
        var cluster = new PlannedCluster(WrittenInventories.read(INVENTORY), KubesprayReleases.of("2.31.0"));
        InstalledHosts installed = hosts(cluster.hosts(), "nce nce nce n n n".split(" "));
        assertThat(new RunPlanner(cluster, installed).scale().playbooks()).isEmpty();
        RunPlan plan = new RunPlanner(cluster, installed.without(List.of("node6", "gone"))).scale();
        assertThat(plan.hosts()).containsExactly("node6");
        assertThat(plan.playbooks().getLast().words()).containsExactly("scale.yml", "--limit", "node6");
    }

    @Test
    void theLostFirstNodeIsRemovedThroughTheSecond() {
        var cluster = new PlannedCluster(WrittenInventories.read(INVENTORY), KubesprayReleases.of("2.31.0"));
        RunPlan plan = new RunPlanner(cluster, hosts(cluster.hosts(), "xm ncek ncek n n n".split(" ")))
                .removeNode(List.of("node1"));
        assertThat(plan.playbooks().getFirst().variables())
                .isEqualTo(Map.of(
                        "control_host",
                        "node2",
                        "etcd_host",
                        "node2",
                        "new_address",
                        "10.0.0.12",
                        "old_addresses",
                        List.of("10.0.0.11"),
                        "lost_members",
                        List.of("10.0.0.11"),
                        "lost_nodes",
                        List.of("node1")));
        assertThat(plan.afterwards().getLast().in(Locale.ENGLISH)).contains("etcd_member_name: etcd4");
    }

    /** The administrator has replaced node1 by node7 in the inventory, without remove-node. */
    @Test
    void aReplacementNeedsTheOldMemberRemovedAndANewName(@TempDir Path folder) throws IOException {
        var names = List.of("node1", "node2", "node3", "node4", "node5", "node6", "node7");
        PlannedCluster sameName = replaced(folder, "etcd1", "2.31.0");
        assertThatThrownBy(() -> new RunPlanner(sameName, hosts(names, "m nce nce n n n -".split(" "))).scale())
                .hasMessageContaining("still has the member etcd1 at 10.0.0.11");
        InstalledHosts installed = hosts(names, "- ncek ncek n n n -".split(" "));
        assertThatThrownBy(() -> new RunPlanner(sameName, installed).scale())
                .hasMessageContaining("Set etcd_member_name of node7 to etcd4");
        var planner = new RunPlanner(replaced(folder, "etcd4", "2.31.0"), installed);
        RunPlan plan = planner.scale();
        assertThat(plan.playbooks())
                .extracting(Playbook::file)
                .containsExactly("forget-hosts.yml", "cluster.yml", "upgrade-cluster.yml");
        assertThat(plan.playbooks().getFirst().variables()).containsEntry("old_addresses", List.of("10.0.0.11"));
        assertThat(planner.confirmations(plan)).containsExactly("upgrade_node_confirm");
    }

    /** In 2.28, facts.yml does not create k8s_cluster, and remove-node.yml gathers facts on localhost. */
    @Test
    void olderReleasesGetTheirOwnCalls(@TempDir Path folder) throws IOException {
        var names = List.of("node1", "node2", "node3", "node4", "node5", "node6", "node7");
        var planner =
                new RunPlanner(replaced(folder, "etcd4", "2.28.1"), hosts(names, "- nce nce n n n nce".split(" ")));
        List<Playbook> playbooks = planner.removeNode(List.of("node4")).playbooks();
        assertThat(playbooks.getFirst().words()).containsExactly("playbooks/boilerplate.yml", "playbooks/facts.yml");
        assertThat(playbooks.getLast().limit()).containsExactly("all");
    }

    @Test
    void outdatedListsOfServersAreReported() {
        var cluster = new PlannedCluster(WrittenInventories.read(INVENTORY), KubesprayReleases.of("2.31.0"));
        Function<String, InstalledHost> using = servers -> InstalledHost.of(List.of(servers.split(",")));
        var installed = new InstalledHosts(
                Map.of(
                        "node1", using.apply("etcd-server https://10.0.0.11:2379"),
                        "node2", using.apply("etcd-server https://127.0.0.1:2379"),
                        "node4", using.apply("upstream 10.0.0.11:6443,upstream 10.0.0.12:6443,upstream 10.0.0.13:6443"),
                        "node5", using.apply("upstream 10.0.0.9:6443,upstream 10.0.0.12:6443,upstream 10.0.0.13:6443")),
                Map.of());
        assertThat(new Endpoints(cluster, installed).outdated())
                .map(message -> message.in(Locale.ENGLISH))
                .satisfiesExactly(
                        text -> assertThat(text).startsWith("The local load balancer on node5 does"),
                        text -> assertThat(text).startsWith("The API server on node1 does"));
    }

    private static PlannedCluster replaced(Path folder, String memberName, String release) throws IOException {
        Path inventory = Files.writeString(folder.resolve("hosts.yaml"), """
            all:
              vars: {upgrade_node_confirm: true}
              children:
                kube_control_plane:
                  hosts:
                    node2: {ip: 10.0.0.12, etcd_member_name: etcd2}
                    node3: {ip: 10.0.0.13, etcd_member_name: etcd3}
                    node7: {ip: 10.0.0.17, etcd_member_name: %s}
                etcd: {children: {kube_control_plane: {}}}
                kube_node: {hosts: {node4: {ip: 10.0.0.14}}}
            """.formatted(memberName));
        return new PlannedCluster(WrittenInventories.read(inventory), KubesprayReleases.of(release));
    }

    private static InstalledHosts hosts(List<String> names, String... installed) {
        var common = new ArrayList<String>();
        Stream.of(installed).skip(names.size()).forEach(version -> common.add("kubernetes " + version));
        var members = new ArrayList<String>();
        for (int i = 0; i < names.size(); i++) {
            if (installed[i].matches(".*[esmh].*")) {
                members.add(
                        "etcd-member %d, started, etcd%1$d, https://10.0.0.1%1$d:2380, https://10.0.0.1%1$d:2379, false"
                                .formatted(i + 1));
            }
            if (installed[i].matches("[^q]*[eh][^q]*")) {
                members.add("etcd-healthy https://10.0.0.1%d:2379".formatted(i + 1));
            }
        }
        var hosts = new LinkedHashMap<String, InstalledHost>();
        var silent = new LinkedHashMap<String, Problem>();
        for (int i = 0; i < names.size(); i++) {
            String marks = installed[i];
            if (marks.startsWith("x")) {
                silent.put(names.get(i), new Problem(ExitCode.FAILED, RunMessage.NOT_INSTALLED));
                continue;
            }
            var lines = new ArrayList<>(common);
            String member = "member " + (marks.contains("a") ? "10.9.0.1" : "10.0.0.1" + (i + 1));
            for (int mark : marks.chars().toArray()) {
                lines.addAll(
                        switch (mark) {
                            case 'n' -> List.of(FILES.get(0), "ca " + marks.contains("o"));
                            case 'c' -> List.of(FILES.get(1));
                            case 'e' -> List.of(FILES.get(2), member, "runs etcd", "etcd-ca " + marks.contains("f"));
                            case 's' -> List.of(FILES.get(2), member);
                            case 'd' -> List.of("data /var/lib/etcd");
                            case 'r' -> List.of("recovery 2 ana@laptop");
                            case 'i' -> List.of("node-ip 10.9.0.1");
                            case 'k' -> List.of("admin-server https://10.0.0.11:6443");
                            case 'l' -> List.of("links sysctl");
                            default -> List.<String>of();
                        });
            }
            if (marks.contains("e")) {
                lines.addAll(members);
            }
            hosts.put(names.get(i), InstalledHost.of(lines));
        }
        return new InstalledHosts(hosts, silent);
    }
}
