package dev.jangada.kubespray.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.inventory.KubesprayInventory;
import dev.jangada.hosts.inventory.ansible.AnsibleVault;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.kubespray.release.VersionNumber;
import dev.jangada.problem.Severity;
import dev.jangada.settings.NetworkSettings;
import dev.jangada.settings.TrustedWriters;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each inventory in {@code src/test/inventories} says in its first lines what must be found. */
@Tag("gate")
@Tag("installation")
class ClusterCheckTest {

    private static final Path INVENTORIES =
            Path.of(System.getProperty("jangada.root"), "engine/kubespray/src/test/inventories");
    private static final NetworkSettings NOTHING = new NetworkSettings(List.of(), 0);

    static Stream<Path> inventories() throws IOException {
        try (Stream<Path> files = Files.list(INVENTORIES)) {
            return files.sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("inventories")
    void findsWhatIsWrongAndNothingElse(Path file) throws IOException {
        List<String> expected = header(file, "expected");
        expected.remove("nothing");
        assertThat(findings(file).stream().map(ClusterCheckTest::written).toList())
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    /** The verdicts are those of Kubespray 2.31.0 itself; see docs/design/kubespray.md. */
    @ParameterizedTest
    @MethodSource("inventories")
    void whatKubesprayRefusesIsAnError(Path file) throws IOException {
        if (header(file, "kubespray").contains("refuses")) {
            // A template is evaluated by Ansible alone.
            assertThat(findings(file))
                    .anyMatch(finding -> finding.severity() == Severity.ERROR
                            || finding.text().message() == Rule.NOT_CHECKED);
        }
    }

    @Test
    void thereAreEnoughCasesAndOneForEachRuleThatCanStopAnInstall() throws IOException {
        Set<String> found = new HashSet<>();
        for (Path file : inventories().toList()) {
            findings(file).forEach(finding -> found.add(finding.id()));
        }
        assertThat(inventories()).hasSizeGreaterThan(50);
        assertThat(found).hasSizeGreaterThan(45);
    }

    @Test
    void variablesThatAnsibleDoesNotReadAreFound(@TempDir Path folder) throws IOException {
        Path inventory = Files.copy(INVENTORIES.resolve("right-ha.yaml"), folder.resolve("hosts.yaml"));
        for (String file : List.of("all/own.yml", "all.yml", "k8s-cluster.yml", "kube_node.yaml", ".etcd.yml.swp")) {
            Path variables = folder.resolve("group_vars").resolve(file);
            Files.createDirectories(variables.resolveSibling(""));
            Files.writeString(variables, "own_variable: true\n");
        }
        assertThat(ClusterCheck.of(cluster(inventory, "2.31.0"), NOTHING, Optional.empty()))
                .extracting(finding -> finding.id() + " " + finding.text().arguments())
                .containsExactly("file-not-read [group_vars/all.yml]", "file-not-read [group_vars/k8s-cluster.yml]");
    }

    @Test
    void reservedNetworksAndPlannedGrowthCount() throws IOException {
        PlannedCluster cluster = cluster(INVENTORIES.resolve("right-ha.yaml"), "2.31.0");
        var networks = new NetworkSettings(List.of("10.233.96.0/20", "192.168.0.0/16"), 300);
        assertThat(ClusterCheck.of(cluster, networks, Optional.empty()).stream().map(ClusterCheckTest::written))
                .containsExactly("error reserved-network", "warning no-room-to-grow");
    }

    /** The inventory asks for Kubespray 2.31.0, Kubernetes 1.35.4 and etcd 3.6.10. */
    @ParameterizedTest
    @CsvSource({
        "2.30.0, 1.34.3, 3.5.26, ",
        "2.31.0, 1.35.4, 3.6.10, ",
        "2.30.0, 1.34.3, 3.5.25, old-etcd",
        "2.29.1, 1.33.7, 3.5.26, skipped-release skipped-kubernetes",
        "2.31.0, 1.36.1, 3.6.10, older-kubernetes",
        "2.30.0, 1.34.3 1.35.4, 3.5.26 3.6.10, ",
        "2.30.0, 1.34.3 1.36.1, 3.5.26, older-kubernetes",
        "2.31.0, 1.35.4, 3.6.14, ",
        "2.31.0, , 3.7.0, older-etcd",
    })
    void anUpgradeGoesOneStepAtATime(
            String release, @Nullable String kubernetes, String etcd, @Nullable String expected) {
        List<Finding> findings = ClusterCheck.ofRunning(
                cluster(INVENTORIES.resolve("right-ha.yaml"), "2.31.0"),
                VersionNumber.of(release),
                Map.of("kube_pods_subnet", "10.233.64.0/18", "gone", "1"),
                versions(kubernetes),
                versions(etcd));
        assertThat(findings.stream().map(Finding::id))
                .containsExactlyElementsOf(expected == null ? List.of() : List.of(expected.split(" ")));
    }

    @Test
    void theNetworksOfARunningClusterStay() {
        assertThat(ClusterCheck.ofRunning(
                        cluster(INVENTORIES.resolve("right-ha.yaml"), "2.31.0"),
                        Optional.empty(),
                        Map.of("kube_service_addresses", "10.96.0.0/12"),
                        List.of(),
                        List.of()))
                .extracting(Finding::id)
                .containsExactly("changed-value");
    }

    private static List<VersionNumber> versions(@Nullable String texts) {
        return texts == null
                ? List.of()
                : Stream.of(texts.split(" "))
                        .map(text -> VersionNumber.of(text).orElseThrow())
                        .toList();
    }

    /** With a byte order mark, Ansible takes the first line of an INI file for another host. */
    @Test
    void filesThatAnsibleMisreadsAreErrors(@TempDir Path folder) throws IOException {
        for (String name : List.of("right-ini.ini", "right-ha.yaml")) {
            String text = Files.readString(INVENTORIES.resolve(name));
            Path marked = Files.writeString(folder.resolve(name), "\uFEFF" + text.replace("\n", "\r\n"));
            assertThat(ClusterCheck.ofTargets(cluster(marked, "2.31.0"))).hasSize(name.endsWith(".ini") ? 1 : 0);
            Path wide = Files.write(folder.resolve("wide-" + name), text.getBytes(StandardCharsets.UTF_16));
            assertThat(ClusterCheck.ofTargets(cluster(wide, "2.31.0")))
                    .extracting(Finding::id)
                    .containsExactly("misread-file");
        }
    }

    /** A removal and a reset need no inventory that could be installed, but one that leads to the right hosts, and to all of them. */
    @ParameterizedTest
    @CsvSource({
        "right-ha.yaml, 2.31.0, ",
        "even-etcd.yaml, 2.31.0, ",
        "duplicate-ssh-address.yaml, 2.31.0, duplicate-address",
        "old-names.ini, 2.31.0, unknown-groups",
        "no-k8s-cluster-2.26.yaml, 2.26.0, no-k8s-cluster",
        "outside-k8s-cluster.ini, 2.26.0, outside-k8s-cluster",
        "outside-k8s-cluster.ini, 2.31.0, ",
        "no-control-plane.yaml, 2.31.0, no-control-plane",
    })
    void whatLeadsToOtherHostsIsAlwaysAnError(String file, String release, @Nullable String expected) {
        assertThat(ClusterCheck.ofTargets(cluster(INVENTORIES.resolve(file), release)).stream()
                        .filter(finding -> finding.severity() == Severity.ERROR)
                        .map(Finding::id))
                .containsExactlyElementsOf(expected == null ? List.of() : List.of(expected));
    }

    @Test
    void noTextHoldsThePasswordOfAnInventory() throws IOException {
        for (Finding finding : findings(INVENTORIES.resolve("password.yaml"))) {
            assertThat(finding + finding.sentence(Locale.ENGLISH) + finding.fix(Locale.ENGLISH))
                    .doesNotContain("Planted-Secret-17");
        }
    }

    @Test
    void eachRuleOfTheTableSaysInBothLanguagesWhatIsWrongAndWhatToDo() {
        Set<String> ids = Stream.of(Rule.values()).map(Rule::code).collect(Collectors.toSet());
        for (Requirement rule : Requirement.all()) {
            assertThat(ids.add(rule.code())).as(rule.code()).isTrue();
            assertThat(rule.severity()).isNotNull();
            assertThat(rule.in(Locale.ENGLISH).split("\n")).hasSize(2);
            assertThat(rule.in(Locale.of("pt", "BR")).split("\n"))
                    .hasSize(2)
                    .isNotEqualTo(rule.in(Locale.ENGLISH).split("\n"));
        }
        for (Rule rule : Rule.values()) {
            for (Locale locale : List.of(Locale.ENGLISH, Locale.of("pt", "BR"))) {
                assertThat(rule.in(locale, 1, 2, 3, 4).split("\n"))
                        .as(rule.name())
                        .hasSize(2);
            }
        }
    }

    private static String written(Finding finding) {
        return finding.severity().word() + " " + finding.id()
                + finding.host().map(host -> " on " + host).orElse("");
    }

    private static List<Finding> findings(Path file) throws IOException {
        Optional<PlannedCluster> installed = Optional.empty();
        for (String line : header(file, "installed")) {
            String[] words = line.split(" ", 2);
            installed = Optional.of(cluster(INVENTORIES.resolve(words[1]), words[0]));
        }
        return ClusterCheck.of(cluster(file, header(file, "release").getFirst()), NOTHING, installed);
    }

    private static PlannedCluster cluster(Path file, String release) {
        KubesprayInventory inventory = KubesprayInventory.read(
                file, Path.of("/home/user"), TrustedWriters.ofThisUser(Map.of()), AnsibleVault.LOCKED, _ -> {});
        return new PlannedCluster(inventory, KubesprayReleases.of(release));
    }

    private static List<String> header(Path file, String word) throws IOException {
        var values = new ArrayList<String>();
        var line = Pattern.compile("[#;] " + word + ": (.*)");
        for (String text : Files.readAllLines(file)) {
            var match = line.matcher(text);
            if (match.matches()) {
                values.add(match.group(1));
            }
        }
        return values;
    }
}
