package dev.jangada.kubespray.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.kube.model.Json;
import dev.jangada.kubespray.check.Finding;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.plan.WrittenInventories;
import dev.jangada.kubespray.playbook.ListedInventory;
import dev.jangada.kubespray.playbook.Passwords;
import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.kubespray.toolchain.Toolchain;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real Ansible reads an inventory that has changed since Jangada read it. */
@Tag("release")
@Tag("installation")
@Tag("lab")
class InventoryComparisonTest {

    private static final Path ROOT = Path.of(System.getProperty("jangada.root"));

    private static final String HOSTS = """
        [kube_control_plane]
        node1 ip=10.0.0.11
        node2 ip=10.0.0.12
        [etcd:children]
        kube_control_plane
        [kube_node]
        node3 ip=10.0.0.13 kubelet_max_pods=30
        node4 ip=10.0.0.14
        """;

    private static final String VARIABLES = """
        kube_network_plugin: cilium
        kube_version: "{{ own_version }}"
        own_values: [1.30, 0644, yes, null, 2026-01-31, !unsafe "{{", {1: one}]
        """;

    private final Path python = Parts.path("ansible-core").resolve("bin/python");

    @TempDir
    private Path inventory;

    private PlannedCluster cluster;
    private Path variables;

    @BeforeEach
    void read() throws IOException {
        Files.writeString(inventory.resolve("hosts"), HOSTS);
        variables = Files.createDirectory(inventory.resolve("group_vars")).resolve("k8s_cluster.yml");
        Files.writeString(variables, VARIABLES);
        cluster = new PlannedCluster(WrittenInventories.read(inventory), KubesprayReleases.of("2.31.0"));
    }

    private List<String> differences(Passwords passwords) {
        var toolchain = new Toolchain(
                cluster.release(), ROOT.resolve("app/cli/src/test/fake-kubespray"), "0", python, Json.object());
        return InventoryComparison.of(cluster, inventory, toolchain, passwords, _ -> true).stream()
                .map(finding -> finding.sentence(Locale.ENGLISH))
                .toList();
    }

    @Test
    void otherHostsOrderAndValuesAreReportedWithoutTheValues() throws IOException {
        Files.writeString(inventory.resolve("a-retired.txt"), "[kube_node]\nold\n[kube_control_plane]\nnode2\n");
        Files.writeString(inventory.resolve("hosts"), HOSTS.replace("node4 ip=10.0.0.14\n", ""));
        Files.writeString(variables, VARIABLES.replace("cilium", "flannel"));
        assertThat(differences(Passwords.NONE))
                .containsExactlyInAnyOrder(
                        "Ansible finds hosts in the group all that Jangada does not: old.",
                        "Ansible does not find these hosts in the group all: node4.",
                        "Ansible and Jangada order the hosts of the group kube_control_plane differently. Ansible"
                                + " has: node2, node1.",
                        "Ansible and Jangada order the hosts of the group etcd differently. Ansible has: node2, node1.",
                        "Ansible and Jangada read different values of kube_network_plugin for node1, node2, node3.");
    }

    @Test
    void anEncryptedFileNeedsThePassword(@TempDir Path folder) throws IOException {
        Path password = Files.writeString(folder.resolve("password"), "vault-pass-9");
        CommandResult.of(
                        List.of(
                                "env",
                                "LC_ALL=C.UTF-8",
                                python.toString(),
                                "-m",
                                "ansible",
                                "vault",
                                "encrypt",
                                "--vault-password-file=" + password,
                                variables.toString()),
                        new byte[0])
                .orFail();
        assertThatThrownBy(() -> differences(Passwords.NONE)).hasMessageContaining("--ask-vault-pass");
        assertThat(differences(new Passwords(Map.of(), Map.of(Passwords.Kind.VAULT, "vault-pass-9"))))
                .isEmpty();
    }

    @Test
    void withoutACheckoutAnsibleIgnoresTheSameFiles() throws IOException {
        Files.writeString(inventory.resolve("old.ini"), "[kube_node]\nold\n");
        Files.writeString(Files.createDirectory(inventory.resolve("artifacts")).resolve("admin.conf"), "- a\n");
        ListedInventory listed = ListedInventory.read(python, Optional.empty(), inventory, Passwords.NONE, Map.of());
        assertThat(InventoryComparison.of(WrittenInventories.read(inventory).ansible(), listed, _ -> true))
                .extracting(Finding::text)
                .isEmpty();
    }

    @Test
    void aFileThatAnsibleCannotParseIsNamed() throws IOException {
        Files.writeString(inventory.resolve("README.md"), "Our hosts, and how to use them\n");
        assertThatThrownBy(() -> differences(Passwords.NONE)).hasMessageContaining("README.md");
    }
}
