package dev.jangada.kubespray.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.hosts.inventory.KubesprayInventory;
import dev.jangada.hosts.inventory.ansible.AnsibleVault;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.kubespray.check.Finding;
import dev.jangada.kubespray.playbook.Passwords;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import dev.jangada.settings.TrustedWriters;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real {@code ansible-inventory} reads what is written: all groups, and all variables with their types. */
@Tag("release")
@Tag("installation")
@Tag("lab")
class SameForAnsibleTest {

    private static final Path TESTS = Path.of(System.getProperty("jangada.root"), "drivers/hosts/src/test");

    @TempDir
    private Path folder;

    @Test
    void ansibleSeesAllGroupsAndVariables() throws IOException, InterruptedException {
        Path old = TESTS.resolve("inventories/guide-2017/inventory.cfg");
        Path vault = TESTS.resolve("inventories/encrypted/inventory.ini");
        var written = new ArrayList<Path>();
        for (Topology topology : Topology.values()) {
            NewCluster cluster = WrittenInventories.cluster(
                    topology, "2.31.0", List.of("10.0.0.[11:17]"), "helm_enabled: true, own_text: '0644'");
            written.add(WrittenInventories.write(cluster, folder.resolve(topology.word()), Locale.of("pt", "BR")));
        }
        written.add(ImportedInventoryTest.write(
                new ImportedInventory(WrittenInventories.read(old), AnsibleVault.LOCKED), folder.resolve("old")));
        written.add(ImportedInventoryTest.write(
                new ImportedInventory(WrittenInventories.read(vault), AnsibleVault.LOCKED), folder.resolve("vault")));
        written.add(old);
        written.add(vault);
        JsonNode seen = ansible(written);
        for (Path inventory : written.subList(0, 3)) {
            JsonNode groups = seen.get(inventory.toString()).get("groups");
            assertThat(groups.get("k8s_cluster")).isNotEmpty();
            assertThat(groups.get("kube_control_plane").get(0).asText()).isEqualTo("node1");
            JsonNode variables = hosts(seen, inventory).get("node1");
            assertThat(variables.get("helm_enabled").isBoolean()).isTrue();
            assertThat(variables.get("own_text").textValue()).isEqualTo("0644");
            assertThat(variables.get("ip").asText()).isEqualTo("10.0.0.11");
        }
        JsonNode node = hosts(seen, written.get(3)).get("node1");
        hosts(seen, old).get("node1").properties().stream()
                .filter(variable -> !variable.getKey().startsWith("ansible_ssh_"))
                .forEach(variable -> assertThat(node.get(variable.getKey())).isEqualTo(variable.getValue()));
        assertThat(node.get("ansible_host").asText()).isEqualTo("95.54.0.12");
        hosts(seen, vault)
                .properties()
                .forEach(host -> host.getValue()
                        .properties()
                        .forEach(variable -> assertThat(hosts(seen, written.get(4))
                                        .get(host.getKey())
                                        .get(variable.getKey()))
                                .as(variable.getKey())
                                .isEqualTo(variable.getValue())));
    }

    private static JsonNode hosts(JsonNode seen, Path inventory) {
        return seen.get(inventory.toString()).at("/list/_meta/hostvars");
    }

    private JsonNode ansible(List<Path> inventories) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(
                Parts.path("ansible-core").resolve("bin/python").toString(),
                TESTS.resolve("ansible-inventories.py").toString()));
        inventories.forEach(inventory -> command.add(inventory.toString()));
        var builder = new ProcessBuilder(command);
        builder.environment().put("ANSIBLE_CONFIG", TESTS.resolve("ansible.cfg").toString());
        builder.environment().put("ANSIBLE_HOME", folder.resolve("ansible").toString());
        Path said = folder.resolve("stderr");
        Process process = builder.redirectError(said.toFile()).start();
        String results = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(Files.readString(said)).isZero();
        return KubeYaml.readLastOfFields(results);
    }

    @Test
    void ansibleConfirmsAnImport() throws IOException {
        Path script = Files.writeString(
                folder.resolve("ansible-inventory"),
                "#!" + Parts.path("ansible-core").resolve("bin/python") + "\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        Path python = AnsibleOnPath.python(Map.of("PATH", "/missing:" + folder)).orElseThrow();
        for (String name : List.of("guide-2017/inventory.cfg", "builder/hosts.yaml")) {
            Path old = TESTS.resolve("inventories").resolve(name);
            var imported = new ImportedInventory(WrittenInventories.read(old), AnsibleVault.LOCKED);
            assertThat(imported.compareWithAnsible(python, old, Passwords.NONE))
                    .as(name)
                    .hasValue(List.of());
        }
    }

    /** The password is not text: a byte order mark and random bytes, all of which count for Ansible. */
    @Test
    void anEncryptedInventoryIsImportedEncrypted() throws IOException {
        Path python = Parts.path("ansible-core").resolve("bin/python");
        Path password = Files.write(folder.resolve("password"), HexFormat.of().parseHex("efbbbf00ff80c30d0a"));
        Path old = Files.writeString(
                folder.resolve("hosts"),
                "[kube-master]\ncp1 ansible_host=10.0.0.11 ansible_become_password=Planted-Secret-31\n[etcd]\ncp1\n");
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
                                old.toString()),
                        new byte[0])
                .orFail();
        var passwords = new Passwords(Map.of(Passwords.Kind.VAULT, password), Map.of());
        AnsibleVault vault = passwords.vault();

        var imported = new ImportedInventory(
                KubesprayInventory.read(old, folder, TrustedWriters.ofThisUser(Map.of()), vault, _ -> {}), vault);

        assertThat(imported.files(Locale.ENGLISH).get(ClusterDirectory.INVENTORY))
                .asString(StandardCharsets.UTF_8)
                .startsWith("$ANSIBLE_VAULT;1.1;AES256\n")
                .doesNotContain("Planted-Secret-31");
        assertThat(imported.compareWithAnsible(python, old, passwords)).hasValue(List.of());
    }

    /** The file changes after Jangada has read it, so the two readers differ. */
    @Test
    void aValueThatAnsibleReadsDifferentlyIsReported() throws IOException {
        String text = "[kube_control_plane]\ncp1 own=%s\n[etcd]\ncp1\n";
        Path old = Files.writeString(folder.resolve("hosts"), text.formatted("one"));
        var imported = new ImportedInventory(WrittenInventories.read(old), AnsibleVault.LOCKED);
        Files.writeString(old, text.formatted("two"));
        assertThat(imported.compareWithAnsible(Parts.path("ansible-core").resolve("bin/python"), old, Passwords.NONE)
                        .orElseThrow())
                .extracting(Finding::id)
                .containsExactly("ansible-has-other-value");
    }
}
