package dev.jangada.kubespray.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.KubesprayInventory;
import dev.jangada.kubespray.check.Finding;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.plan.Topology;
import dev.jangada.kubespray.plan.WrittenInventories;
import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("gate")
@Tag("installation")
class PreflightTest {

    @TempDir
    private Path folder;

    private List<Finding> check(String hosts, String variables, Function<Host, ConnectedHost> connect)
            throws IOException {
        return check(hosts, variables, PlannedCluster::hosts, connect);
    }

    private List<Finding> check(
            String hosts,
            String variables,
            Function<PlannedCluster, List<String>> wanted,
            Function<Host, ConnectedHost> connect)
            throws IOException {
        Path file = WrittenInventories.write(
                WrittenInventories.cluster(Topology.HA, "2.31.0", List.of(hosts), variables),
                folder.resolve("cluster"),
                Locale.ENGLISH);
        KubesprayInventory inventory = WrittenInventories.read(file);
        var cluster = new PlannedCluster(inventory, KubesprayReleases.of("2.31.0"));
        return Preflight.check(cluster, inventory.hosts(), wanted.apply(cluster), connect);
    }

    /** The other three have a cluster already. The new one is compared with them, and they must reach it. */
    @Test
    void onlyWhatConcernsANewHostIsFound() throws IOException {
        List<Finding> findings = check("10.0.0.[11:14]", "", _ -> List.of("node4"), host -> {
            List<String> changes = host.name().equals("node4")
                    ? List.of("mtu eth0 1500=>mtu eth0 9000")
                    : List.of("swap 0=>swap 1000", "+10.0.0.14 10250");
            return new FakeHost(host.name(), host.address(), changes);
        });
        assertThat(findings)
                .extracting(finding -> finding.sentence(Locale.ENGLISH))
                .containsExactly(
                        "node1, node2, node3 cannot connect to node4 on port 10250.",
                        "The MTU on node4 is 9000, but 1500 on most hosts. Large packets can be dropped.");
    }

    @Test
    void aHundredHostsThatAreWell() throws IOException {
        long begin = System.nanoTime();
        assertThat(check("10.0.0.[11:110]", "", host -> new FakeHost(host.name(), host.address(), List.of())))
                .isEmpty();
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofMinutes(1));
    }

    /** The second of four hosts, which is in the control plane, is different. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "system debian=>system arch                    | error unknown-system           |",
                "version 12=>version 9                         | warning unlisted-system-version |",
                "MemTotal:        4000000=>MemTotal: 1600000   | error little-memory            |",
                "processors 4=>processors 1                    | error few-processors           |",
                "90000000000=>5000000000                       | warning little-disk-space      |",
                "6.1.0-13=>4.18.0-553                          | warning old-kernel             |",
                "6.1.0-13=>5.10.0-30                           | error old-kernel               | kube_proxy_mode:"
                        + " nftables",
                "cgroup2fs=>tmpfs                              | error old-cgroups              |",
                "python 3.11=>python 3.6                       | error old-python               |",
                "swap 0=>swap 1000                             | note swap                      |",
                "late clock                                    | error different-clock          |",
                "no sudo                                       | error no-root                  |",
                "address eth0 10.0.0.12=>address eth0 10.9.0.12 | error foreign-address         |",
                "24 fixed=>24 dynamic                          | warning dynamic-address        |",
                "mtu eth0 1500=>mtu eth0 9000                  | warning different-mtu          |",
                "nameserver 10.0.0.2=>nothing                  | error no-nameserver            |",
                "nameserver 10.0.0.2=>nameserver 127.0.0.53    | error looping-nameserver       |",
                "+nameserver 10.233.0.3                        | error looping-nameserver       |",
                "+nameserver 169.254.25.10                     | error looping-nameserver       |",
                "forward 127.0.1.1=>nothing                    | warning unresolved-inventory-name |",
                "+unresolved localhost.example                 | warning unresolved-host-name   |",
                "127.0.1.1=>10.0.0.77                          | warning name-leads-elsewhere   |",
                "reverse node2=>reverse node3                  | warning address-of-other-name  |",
                "+proxy https_proxy                            | warning proxy-without-exceptions |",
                "+address docker0 10.0.0.1/16 fixed            | error docker-network           |",
                "+port 10250 k3s                               | error port-in-use              |",
                "+remains /etc/kubernetes/kubelet.conf         | error remains                  |",
                "LoadState=not-found=>LoadState=loaded         | note running-node              |",
            })
    void oneHostIsDifferent(String change, String expected, String variables) throws IOException {
        // A clock is compared with that of the others.
        List<String> others = change.equals("late clock") ? List.of("right clock") : List.of();
        List<Finding> findings = check(
                "10.0.0.[11:14]",
                variables == null ? "" : variables,
                host -> new FakeHost(
                        host.name(), host.address(), host.name().equals("node2") ? List.of(change) : others));
        assertThat(findings)
                .extracting(finding -> finding.severity().word() + " " + finding.id() + " " + finding.host())
                .containsExactly(expected + " Optional[node2]");
    }

    /** Source: Kubespray 2.31, coredns-config.yml.j2 and roles/kubernetes/node/vars. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "debian 12    | 127.0.0.53 | resolvconf_mode: none            | with upstream_dns_servers: [10.0.0.9]",
                "ubuntu 24.04 | 127.0.0.53 | resolvconf_mode: none            |",
                "debian 12    | 127.0.0.53 | upstream_dns_servers: [10.0.0.9] |",
                "debian 12    | 10.0.0.2   | resolvconf_mode: host_resolvconf | : upstream_dns_servers: [10.0.0.2, 10.0.0.9]",
            })
    void theNameServersOfTheHostsAreSuggestedIfCoreDnsWouldLoop(
            String system, String nameServer, String variables, @Nullable String fix) throws IOException {
        List<String> changes = List.of(
                "debian\nversion 12=>" + system.replace(" ", "\nversion "),
                "nameserver 10.0.0.2=>nameserver " + nameServer + "\nuplink 10.0.0.9");
        List<Finding> findings =
                check("10.0.0.[11:13]", variables, host -> new FakeHost(host.name(), host.address(), changes));
        assertThat(findings)
                .hasSize(fix == null ? 0 : 1)
                .allSatisfy(finding -> assertThat(finding.fix(Locale.ENGLISH)).endsWith(fix));
    }

    @Test
    void aNameThatTheHostResolvesItselfNeedsNoEntry() throws IOException {
        List<String> changes = List.of("forward 127.0.1.1=>myhostname yes");
        assertThat(check("10.0.0.[11:13]", "", host -> new FakeHost(host.name(), host.address(), changes)))
                .isEmpty();
    }

    @Test
    void aClosedPortIsOneFindingForAllWhoCannotConnect() throws IOException {
        List<Finding> findings = check(
                "10.0.0.[11:14]",
                "",
                host -> new FakeHost(
                        host.name(),
                        host.address(),
                        host.name().equals("node1") ? List.of() : List.of("+10.0.0.11 6443")));
        assertThat(findings)
                .extracting(finding -> finding.sentence(Locale.ENGLISH))
                .containsExactly("node2, node3, node4 cannot connect to node1 on port 6443.");
    }

    /** Else a hundred hosts would try ten thousand connections. All of these would report that the host is closed. */
    @Test
    void inALargeClusterOnlyTheNeighbourTriesAWorker() throws IOException {
        List<Finding> findings = check(
                "10.0.0.[11:40]",
                "",
                host -> new FakeHost(host.name(), host.address(), List.of("+10.0.0.14 10250", "+10.0.0.30 10250")));
        assertThat(findings)
                .extracting(finding -> finding.sentence(Locale.ENGLISH))
                .containsExactly("node03 cannot connect to node04 on port 10250.");
    }

    @Test
    void aHostThatDoesNotAnswerDoesNotStopTheOthers() throws IOException {
        List<Finding> findings = check("10.0.0.[11:14]", "", host -> {
            if (host.name().equals("node3")) {
                throw new Problem(ExitCode.FAILED, PreflightRule.SWAP, "planted");
            }
            return new FakeHost(host.name(), host.address(), List.of("swap 0=>swap 1"));
        });
        assertThat(findings)
                .extracting(Finding::id, finding -> finding.sentence(Locale.ENGLISH))
                .satisfiesExactly(
                        first -> assertThat(first.toList().toString())
                                .contains("unreachable-host", "Cannot connect to node3. Swap is enabled on planted"),
                        second -> assertThat(second.toList().toString()).contains("node1, node2, node4"));
    }

    @ParameterizedTest
    @EnumSource(PreflightRule.class)
    void eachRuleSaysInBothLanguagesWhatIsWrongAndWhatToDo(PreflightRule rule) {
        for (Locale locale : List.of(Locale.ENGLISH, Locale.of("pt", "BR"))) {
            assertThat(Arrays.asList(rule.in(locale, "node1", "b", "c", "d").split("\n")))
                    .hasSize(2);
        }
    }
}
