package dev.jangada.kubespray.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.inventory.KubesprayInventory;
import dev.jangada.hosts.inventory.ansible.AnsibleVault;
import dev.jangada.kubespray.cluster.PlannedCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("installation")
class ImportedInventoryTest {

    private static final Path INVENTORIES =
            Path.of(System.getProperty("jangada.root"), "drivers/hosts/src/test/inventories");

    @TempDir
    private Path folder;

    /** Writes an inventory again, and returns the new one. */
    static Path write(ImportedInventory imported, Path folder) throws IOException {
        for (Map.Entry<String, byte[]> file : imported.files(Locale.ENGLISH).entrySet()) {
            Path target = folder.resolve(file.getKey());
            Files.createDirectories(Objects.requireNonNull(target.getParent()));
            Files.write(target, file.getValue());
        }
        return folder.resolve(ClusterDirectory.INVENTORY);
    }

    @Test
    void theInventoryOfTheGuideOf2017BecomesARightOne() throws IOException {
        Path old = INVENTORIES.resolve("guide-2017/inventory.cfg");
        var imported = new ImportedInventory(WrittenInventories.read(old), AnsibleVault.LOCKED);
        Path written = write(imported, folder);
        PlannedCluster cluster = WrittenInventories.read(written, "2.31.0");
        assertThat(cluster.groups().get("kube_control_plane")).containsExactly("node1", "node2");
        assertThat(cluster.groups().get("k8s_cluster")).contains("node1", "node2", "node3", "node4");
        assertThat(cluster.groups()).doesNotContainKeys("kube-master", "kube-node", "k8s-cluster");
        assertThat(cluster.values("node1").text("ansible_host")).hasValue("95.54.0.12");
        assertThat(cluster.values("node1").text("access_ip")).hasValue("10.3.0.1");
        assertThat(cluster.memberName("node3")).hasValue("etcd3");
        assertThat(imported.changes())
                .extracting(change -> change.in(Locale.ENGLISH))
                .contains(
                        "Renamed the group kube-master to kube_control_plane.",
                        "Renamed ansible_ssh_host to ansible_host (node1, node2, node3, node4).",
                        "Renamed group_vars/k8s-cluster.yml to group_vars/k8s_cluster.yml.");
    }

    /** Encrypted values, templates, quoted texts and files in any encoding mean the same as before. */
    @Test
    void everyVariableKeepsItsValue() throws IOException {
        for (String name : List.of(
                "encrypted/inventory.ini", "sample/inventory.ini", "builder/hosts.yaml", "substrings/inventory.ini")) {
            Path old = INVENTORIES.resolve(name);
            KubesprayInventory before = WrittenInventories.read(old);
            Path written = write(new ImportedInventory(before, AnsibleVault.LOCKED), folder.resolve(name));
            KubesprayInventory after = WrittenInventories.read(written);
            assertThat(after.names()).isEqualTo(before.names());
            for (HostRole role : HostRole.values()) {
                assertThat(after.names(role)).isEqualTo(before.names(role));
            }
            for (String host : before.ansible().hosts()) {
                var values = before.ansible().variables(host);
                assertThat(values.names())
                        .allSatisfy(variable -> assertThat(
                                        after.ansible().variables(host).value(variable))
                                .as("%s: %s of %s", name, variable, host)
                                .isEqualTo(values.value(variable)));
            }
        }
    }

    /** Without it, encrypted Secrets in backups of etcd could not be read. */
    @Test
    void theKeyOfEncryptedSecretsIsCopied() throws IOException {
        Path old = folder.resolve("hosts.ini");
        Files.writeString(old, "[kube_control_plane]\nnode1\n[etcd]\nnode1\n[kube_node]\nnode1\n");
        Path key = Files.createDirectory(folder.resolve("credentials")).resolve("kube_encrypt_token.creds");
        Files.writeString(key, "a key");
        write(new ImportedInventory(WrittenInventories.read(old), AnsibleVault.LOCKED), folder.resolve("new"));
        assertThat(folder.resolve("new/inventory/credentials/kube_encrypt_token.creds"))
                .hasContent("a key");
    }

    @Test
    void theVariablesOfAHostWithDotsInItsNameAreCopied() throws IOException {
        Path old = folder.resolve("hosts.ini");
        String host = "node1.example.com";
        Files.writeString(old, "[kube_control_plane]\n%1$s\n[etcd]\n%1$s\n[kube_node]\n%1$s\n".formatted(host));
        Files.writeString(Files.createDirectory(folder.resolve("host_vars")).resolve(host), "ip: 10.0.0.11\n");
        Path written =
                write(new ImportedInventory(WrittenInventories.read(old), AnsibleVault.LOCKED), folder.resolve("new"));
        assertThat(WrittenInventories.read(written, "2.31.0").values(host).text("ip"))
                .hasValue("10.0.0.11");
    }

    /** Ansible takes the old name of a variable before the new one, wherever it stands. */
    @Test
    void aVariableIsNotRenamedIfACopiedFileHasItsOldName() throws IOException {
        Path old = folder.resolve("hosts.ini");
        Files.writeString(old, "[kube-master]\nnode1 ansible_ssh_user=root\n[etcd]\nnode1\n[kube-node]\nnode1\n");
        Files.createDirectory(folder.resolve("group_vars"));
        Files.writeString(folder.resolve("group_vars/all"), "ansible_ssh_user: ubuntu\n");
        var imported = new ImportedInventory(WrittenInventories.read(old), AnsibleVault.LOCKED);
        assertThat(new String(
                        Objects.requireNonNull(imported.files(Locale.ENGLISH).get(ClusterDirectory.INVENTORY)),
                        StandardCharsets.UTF_8))
                .contains("ansible_ssh_user: root");
    }

    private static final String HOSTS = "[kube_control_plane]\ncp1\n[etcd]\ncp1\n[kube_node]\nw1\n";
    private static final String NODES = "[k8s_cluster:children]\nkube_control_plane\nkube_node\n";

    /** An imported inventory, read again, and the sentences about it. */
    private record Result(KubesprayInventory inventory, String changes) {
        Optional<String> text(String host, String variable) {
            return inventory.variables(host).text(variable);
        }
    }

    /** Imports an INI inventory; the other arguments are pairs of a file beside it and its content. */
    private Result imported(String hosts, String... files) throws IOException {
        Path old = Files.createDirectories(folder.resolve("old"));
        for (int i = 0; i < files.length; i += 2) {
            Files.createDirectories(old.resolve(files[i]).resolveSibling(""));
            Files.writeString(old.resolve(files[i]), files[i + 1]);
        }
        var imported = new ImportedInventory(
                WrittenInventories.read(Files.writeString(old.resolve("hosts"), hosts)), AnsibleVault.LOCKED);
        return new Result(
                WrittenInventories.read(write(imported, folder.resolve("new"))),
                imported.changes().stream().map(String::valueOf).collect(Collectors.joining("\n")));
    }

    @Test
    void declaringK8sClusterKeepsThePrecedenceOfGroups() throws IOException {
        Result result = imported(
                HOSTS + "[storage]\nw1\n",
                "group_vars/kube_node.yml",
                "kubelet_max_pods: 110",
                "group_vars/storage.yml",
                "kubelet_max_pods: 30");
        assertThat(result.text("w1", "kubelet_max_pods")).hasValue("30");
        assertThat(result.inventory().ansible().groups().get("k8s_cluster")).containsExactly("cp1", "w1");
        assertThat(result.changes()).contains("Added the hosts cp1, w1").doesNotContain("kubelet_max_pods");
    }

    /** Among groups of the same depth the last name wins, and an underscore sorts after a hyphen. */
    @Test
    void aValueThatARenamedGroupWouldOverrideIsKeptAndNamed() throws IOException {
        Result result = imported(
                HOSTS.replace("kube_node", "kube-node") + "[kube-storage]\nw1\n",
                "group_vars/kube-node.yml",
                "kubelet_max_pods: 110",
                "group_vars/kube-storage.yml",
                "kubelet_max_pods: 30");
        assertThat(result.text("w1", "kubelet_max_pods")).hasValue("30");
        assertThat(result.changes())
                .contains("Set kubelet_max_pods directly on w1")
                .doesNotContain("Warning");
    }

    @Test
    void aFileThatAnsibleDidNotReadStaysUnread() throws IOException {
        Result result = imported(HOSTS + NODES, "group_vars/k8s-cluster/main.yml", "kube_pods_subnet: 10.50.0.0/16");
        assertThat(result.text("cp1", "kube_pods_subnet")).isEmpty();
        assertThat(result.changes())
                .contains("does not read group_vars/k8s-cluster")
                .doesNotContain("Added to the group");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[k8s_cluster]\nn1\n[kube_control_plane:children]\nk8s_cluster\n[etcd:children]\nk8s_cluster\n[kube_node:children]\nk8s_cluster\n",
                "[k8s_cluster]\nn1\n[kube_control_plane:children]\nk8s_cluster\n[etcd:children]\nk8s_cluster\n[kube_node]\nn2\n",
                "[kube_control_plane]\nn1\n[kube-master:children]\nkube_control_plane\n[etcd]\nn1\n[kube_node]\nn2\n"
            })
    void nestedGroupsKeepTheirRolesAndGetNoLoop(String hosts) throws IOException {
        Result result = imported(hosts);
        assertThat(result.inventory().names(HostRole.CONTROL_PLANE)).containsExactly("n1");
        assertThat(result.inventory().names(HostRole.ETCD)).containsExactly("n1");
        assertThat(result.changes()).doesNotContain("Warning");
    }

    @Test
    void whatVariablesReferToIsCopiedOrNamed() throws IOException {
        Result result = imported(
                HOSTS + NODES,
                "patches/kube-apiserver.yaml",
                "kind: Pod",
                "secrets/key.creds",
                "a key",
                "group_vars/all.yml",
                """
            kubeadm_patches: {enabled: true, source_dir: "{{ inventory_dir }}/patches"}
            credentials_dir: "{{ inventory_dir + '/secrets' }}"
            own_ca: "{{ inventory_dir }}/../ca.pem"
            """);
        assertThat(folder.resolve("new/inventory/patches/kube-apiserver.yaml")).hasContent("kind: Pod");
        assertThat(folder.resolve("new/inventory/secrets/key.creds")).hasContent("a key");
        assertThat(result.changes()).contains("Copied patches", "Copied secrets", "own_ca uses inventory_dir");
    }

    @Test
    void templatesThatUseOldNamesKeepWorkingOrAreNamed() throws IOException {
        Result result = imported(
                "cp1 ansible_ssh_host=10.0.0.11 ip='{{ ansible_ssh_host }}'\n"
                        + HOSTS.replace("kube_control_plane", "kube-master"),
                "group_vars/all.yml",
                "first: \"{{ groups['kube-master'][0] }}\"");
        assertThat(result.text("cp1", "ip")).hasValue("10.0.0.11");
        assertThat(result.changes()).contains("first refers to the group kube-master");
    }

    @Test
    void nothingOverridesAnEncryptedFileThatWasNotRead() throws IOException {
        Result result = imported(
                "cp1 ansible_host=10.0.0.11\n" + HOSTS, "group_vars/etcd.yml", "$ANSIBLE_VAULT;1.1;AES256\n3031\n");
        assertThat(result.inventory().variables("cp1").names()).containsExactly("ansible_host");
        assertThat(result.changes()).contains("etcd.yml is encrypted", "Added the hosts");
    }
}
