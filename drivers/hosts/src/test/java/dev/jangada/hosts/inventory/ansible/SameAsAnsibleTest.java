package dev.jangada.hosts.inventory.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.Parts;
import dev.jangada.settings.TrustedWriters;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The real {@code ansible-inventory} makes the same of every inventory in {@code src/test/inventories}. */
@Tag("release")
@Tag("hosts")
@Tag("lab")
class SameAsAnsibleTest {

    private static final Path TESTS = Path.of(System.getProperty("jangada.root"), "drivers/hosts/src/test");

    @TempDir
    Path folder;

    @TestFactory
    Stream<DynamicTest> groupsHostsAndVariables() throws IOException, InterruptedException {
        List<Path> inventories = inventories();
        assertThat(inventories).hasSizeGreaterThan(12);
        JsonNode ansible = ansible(inventories);
        return inventories.stream()
                .map(inventory -> DynamicTest.dynamicTest(
                        TESTS.relativize(inventory).toString(),
                        () -> compare(inventory, ansible.get(inventory.toString()))));
    }

    private static void compare(Path inventory, JsonNode ansible) {
        var read = AnsibleInventory.read(inventory, TrustedWriters.ofThisUser(Map.of()), AnsibleVault.LOCKED, _ -> {});
        ObjectNode listed = ((ObjectNode) ansible.get("list")).deepCopy();
        JsonNode variables = listed.remove("_meta").get("hostvars");
        assertThat(written(read.graph())).isEqualTo(listed);
        for (String host : read.hosts()) {
            HostVariables own = read.variables(host);
            ObjectNode values = Json.object();
            own.names().forEach(name -> values.set(name, own.value(name).orElseThrow()));
            assertThat(values)
                    .as(host)
                    .isEqualTo(variables.path(host).isMissingNode() ? Json.object() : variables.get(host));
        }
        ObjectNode groups = Json.object();
        read.groups().forEach((name, hosts) -> groups.set(name, list(hosts)));
        assertThat(groups).isEqualTo(ansible.get("groups"));
    }

    /** The groups as {@code ansible-inventory --list} has them: without empty lists and empty groups. */
    private static ObjectNode written(InventoryGraph graph) {
        ObjectNode groups = Json.object();
        for (Group group : graph.groups()) {
            ObjectNode fields = Json.object();
            if (!group.hosts().isEmpty() && !group.name().equals(InventoryGraph.ALL)) {
                fields.set("hosts", list(group.hosts()));
            }
            if (!group.children().isEmpty()) {
                fields.set(
                        "children",
                        list(group.children().stream().map(Group::name).toList()));
            }
            if (!fields.isEmpty()) {
                groups.set(group.name(), fields);
            }
        }
        return groups;
    }

    private static ArrayNode list(Collection<String> texts) {
        ArrayNode list = Json.mapper().createArrayNode();
        texts.forEach(list::add);
        return list;
    }

    /** The file of each inventory; one is a directory. */
    private static List<Path> inventories() throws IOException {
        var found = new ArrayList<Path>();
        try (Stream<Path> folders = Files.list(TESTS.resolve("inventories"))) {
            for (Path each : folders.sorted().toList()) {
                if (each.endsWith("directory")) {
                    found.add(each);
                } else {
                    try (Stream<Path> files = Files.list(each)) {
                        found.addAll(files.filter(Files::isRegularFile).toList());
                    }
                }
            }
        }
        return found;
    }

    private JsonNode ansible(List<Path> inventories) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(
                Parts.path("ansible-core").resolve("bin/python").toString(),
                TESTS.resolve("ansible-inventories.py").toString()));
        inventories.forEach(inventory -> command.add(inventory.toString()));
        var builder = new ProcessBuilder(command);
        builder.environment().put("ANSIBLE_CONFIG", TESTS.resolve("ansible.cfg").toString());
        builder.environment().put("ANSIBLE_HOME", folder.toString());
        Path said = folder.resolve("stderr");
        Process process = builder.redirectError(said.toFile()).start();
        String results = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(Files.readString(said)).isZero();
        return AnsibleYaml.read(results);
    }
}
