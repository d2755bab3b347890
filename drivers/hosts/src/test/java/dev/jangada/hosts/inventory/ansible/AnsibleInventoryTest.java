package dev.jangada.hosts.inventory.ansible;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.problem.Problem;
import dev.jangada.problem.SavedForm;
import dev.jangada.settings.TrustedWriters;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("gate")
@Tag("hosts")
class AnsibleInventoryTest {

    private final List<Problem> warnings = new ArrayList<>();

    @TempDir
    Path folder;

    private AnsibleInventory read(Path place) {
        return AnsibleInventory.read(place, TrustedWriters.ofThisUser(Map.of()), AnsibleVault.LOCKED, warnings::add);
    }

    /** Groups, and each host with all its variables. */
    private static String summary(AnsibleInventory inventory) {
        return inventory.groups()
                + inventory.hosts().stream()
                        .map(inventory::variables)
                        .map(host -> host.names().stream()
                                .map(name -> name + "=" + host.value(name).orElseThrow())
                                .collect(Collectors.joining(" ")))
                        .collect(Collectors.joining("\n"));
    }

    private static final String YAML = """
            all:
              vars:
                ansible_user: ubuntu
                city: "São Paulo"
              hosts:
                node1:
                  ansible_host: 10.0.0.1
                node2:
              children:
                kube_control_plane:
                  hosts:
                    node1:
                etcd:
                  hosts:
                    node1: {etcd_member_name: etcd1}
            """;

    static Stream<SavedForm> forms() {
        return SavedForm.of(YAML, 11);
    }

    @ParameterizedTest
    @MethodSource("forms")
    void yamlMeansTheSameHoweverItIsSaved(SavedForm form) throws IOException {
        String expected = summary(read(Files.writeString(folder.resolve("plain.yaml"), YAML)));
        assertThat(expected).contains("São Paulo");
        assertThat(summary(read(Files.write(folder.resolve("hosts.yaml"), form.bytes()))))
                .isEqualTo(expected);
        assertThat(summary(read(Files.write(folder.resolve("hosts"), form.bytes()))))
                .as("without an extension")
                .isEqualTo(expected);
    }

    private static final String INI = """
            # hosts
            [kube_control_plane]
            node1 ansible_host=10.0.0.1 city="São Paulo"

            [etcd:children]
            kube_control_plane

            [all:vars]
            ansible_user = ubuntu
            """;

    @ParameterizedTest
    @CsvSource({
        "UTF-8, false, false", "UTF-8, true, false", "UTF-8, true, true", "UTF-8, false, true",
        "UTF-16LE, true, true", "UTF-16LE, true, false", "UTF-16BE, true, false", "UTF-16BE, true, true"
    })
    void iniMeansTheSameHoweverItIsSaved(Charset charset, boolean isMarked, boolean isWindows) throws IOException {
        String expected = summary(read(Files.writeString(folder.resolve("plain.ini"), INI)));
        String text = (isMarked ? "\ufeff" : "") + (isWindows ? INI.replace("\n", " \r\n") : INI.stripTrailing());
        assertThat(summary(read(Files.write(folder.resolve("inventory.ini"), text.getBytes(charset)))))
                .isEqualTo(expected);
        assertThat(summary(read(Files.write(folder.resolve("hosts"), text.getBytes(charset)))))
                .isEqualTo(expected);
    }

    @Test
    void oldEncodingsAreForCommentsOnly() throws IOException {
        Path file = folder.resolve("hosts.ini");
        Files.write(file, "# produção\nnode1\n".getBytes(StandardCharsets.ISO_8859_1));
        assertThat(read(file).hosts()).containsExactly("node1");
        Files.write(file, "# hosts\nnode1 city=Brasília\n".getBytes(StandardCharsets.ISO_8859_1));
        assertThatExceptionOfType(Problem.class).isThrownBy(() -> read(file)).withMessageContaining("line 2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "i.ini|[all]\\nnode1 ansible_host = 10.0.0.1|line 2: after the host node1, only variable assignments",
                "i.ini|ansible_user=root|line 1: a host is expected here, but this is a variable. Group variables belong below [ungrouped:vars]",
                "i.ini|node1 a='b|line 1: a quotation mark is not closed",
                "i.ini|node[1:x]|line 1: invalid host range [1:x]",
                "i.ini|node[1-3]|line 1: invalid host range node[1-3]",
                "i.ini|node[3:1]|line 1: invalid host range [3:1]",
                "i.ini|node[01:100]|line 1: invalid host range [01:100]",
                "i.ini|node[1:99999999]|line 1: the range has more than 10,000 hosts",
                "i.ini|n[1:999][1:999]|line 1: the range has more than 10,000 hosts",
                "i.ini|[a:hosts]\\n[a:childs]|line 2: unknown section [a:childs]. Use [a], [a:children] or [a:vars]",
                "i.ini|[a:children]\\nb|line 2: the group b does not exist. Correct its name, or add the section [b]",
                "i.ini|[a:vars]\\nb=c|line 1: the group a does not exist",
                "i.ini|[a:children]\\nb c|line 2: a group name is expected below [a:children]",
                "i.ini|[a]\\n[b:children]\\na\\n[a:children]\\nb|line 5: the group b cannot be a child of a",
                "i.ini|[a]\\n[a:vars]\\nb|line 3: a variable with its value is expected here",
                "i.ini|[a]\\n[a:vars]\\nansible_group_priority=high|line 3: ansible_group_priority of the group a must be an integer",
                "i.yml|all:\\n  hosts: [node1]|i.yml: hosts of the group all must contain keys",
                "i.yml|all:\\n  hosts: {node1: 10.0.0.1}|i.yml: the variables of host node1 must be key-value pairs",
                "i.txt|all:\\n  hosts:|line 1: all: ends with a colon, after which a port is expected. In a YAML inventory, check",
                "i.yml|all:\\n\\thosts:|line 2 is indented with a tab",
                "i.yml|all: {vars: {a: !vaul x}}|line 1 has the tag !vaul, which Ansible does not know",
                "i.yml|all: {vars: {<<: 1}}|line 1: only keys with values can be merged",
                "i.yml|all: {vars: {? [a] : b}}|line 1: a key must be a single word",
                "i.yml|all: &a {vars: {b: *a}}|line 1 is nested too deeply",
                "i.yml|a: {children: {all: }}|the group a cannot be a child of all",
                "i.yml|plugin: amazon.aws.aws_ec2|is generated by the plugin amazon.aws.aws_ec2, which Jangada does not run",
                "i|$ANSIBLE_VAULT;1.1;AES256\\n3162|is encrypted with Ansible Vault",
                "none/i.ini||(no such file or directory)",
            })
    void mistakesAreToldWithWhereAndWhatToDo(String name, String text, String sentence) throws IOException {
        Path file = folder.resolve(name);
        if (text != null) {
            Files.writeString(file, text.replace("\\n", "\n").replace("\\t", "\t"));
        }
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> read(file))
                .withMessageContaining(sentence)
                .withMessageContaining(file.toString());
    }

    @Test
    void aliasesCannotFillTheMemory() throws IOException {
        var text = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
        for (int i = 1; i < 10; i++) {
            text.append("a%d: &a%d [%s]\n".formatted(i, i, String.join(", ", Collections.nCopies(10, "*a" + (i - 1)))));
        }
        Path file = Files.writeString(folder.resolve("hosts.yml"), text);
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> read(file))
                .withMessageContaining("expands too many aliases");
    }

    @Test
    void aProgramIsNotRun() throws IOException {
        Path mark = folder.resolve("mark");
        Path program = Files.writeString(folder.resolve("hosts"), "#!/bin/sh\ntouch " + mark + "\necho '{}'\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> read(program))
                .withMessageContaining("is a script, which Jangada does not run");
        assertThat(mark).doesNotExist();
        Path table = Files.writeString(folder.resolve("inventory.ini"), "node1\n");
        Files.setPosixFilePermissions(table, PosixFilePermissions.fromString("rwx------"));
        assertThat(read(table).hosts())
                .as("files on Windows shares are all executable")
                .containsExactly("node1");
    }

    @Test
    void aDirectoryWithoutAnInventorySaysWhichFileIsMeant() throws IOException {
        Files.writeString(folder.resolve("inventory.ini"), "node1\n");
        Files.createDirectories(folder.resolve("group_vars"));
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> read(folder))
                .withMessageContaining("ignores .ini and .cfg files in it. Specify the file itself: "
                        + folder.resolve("inventory.ini"));
    }

    @Test
    void whatIsPassedOverIsReported() throws IOException {
        read(Files.writeString(folder.resolve("hosts.yml"), """
                all:
                  host: {node1: }
                  hosts: {node2: }
                kube_node: node1
                """));
        assertThat(warnings)
                .extracting(Problem::getMessage)
                .satisfiesExactly(
                        first -> assertThat(first).contains("host in the group all is ignored"),
                        second -> assertThat(second).contains("kube_node is not a group and is ignored"));
    }

    @Test
    void namesLeadToNoFilesElsewhere() throws IOException {
        Path inventory = Files.createDirectories(folder.resolve("inventory"));
        Files.createDirectories(inventory.resolve("host_vars"));
        Files.writeString(folder.resolve("secret.yml"), "found: true\n");
        Path file = Files.writeString(inventory.resolve("hosts.ini"), "../../secret\n..\n");
        assertThat(read(file).variables("../../secret").names()).isEmpty();
        assertThat(read(file).variables("..").names()).isEmpty();
    }
}
