package dev.jangada.hosts.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.hosts.inventory.ansible.AnsibleVault;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.settings.TrustedWriters;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("hosts")
class KubesprayInventoryTest {

    private static final Path INVENTORIES =
            Path.of(System.getProperty("jangada.root"), "drivers/hosts/src/test/inventories");
    private static final Path HOME = Path.of("/home/me");

    private final List<Problem> warnings = new ArrayList<>();

    @TempDir
    Path folder;

    private KubesprayInventory read(Path place) {
        return KubesprayInventory.read(
                place, HOME, TrustedWriters.ofThisUser(Map.of()), AnsibleVault.LOCKED, warnings::add);
    }

    private KubesprayInventory read(String text) throws IOException {
        return read(Files.writeString(folder.resolve("inventory.ini"), text));
    }

    private Host host(String variables) throws IOException {
        return read("[kube_control_plane]\nnode1 " + variables + "\n").host("node1");
    }

    @Test
    void kubespraysSampleIsReadWithItsOrder() {
        KubesprayInventory inventory = read(INVENTORIES.resolve("sample/inventory.ini"));
        assertThat(inventory.names()).containsExactly("node1", "node2", "node3", "node4", "node5", "node6");
        assertThat(inventory.names(HostRole.ETCD)).containsExactly("node1", "node2", "node3");
        Host first = inventory.hosts().getFirst();
        assertThat(first.roles()).containsExactlyInAnyOrder(HostRole.CONTROL_PLANE, HostRole.ETCD);
        assertThat(first.address()).isEqualTo("10.0.0.11");
        assertThat(first.ip().get()).contains("10.0.0.11");
        assertThat(first.etcdMemberName().get()).contains("etcd1");
        assertThat(first.port()).isEmpty();
        assertThat(first.user()).isEmpty();
        assertThat(first.become().isAllowed()).isTrue();
        assertThat(inventory.host("node4").roles()).containsExactly(HostRole.WORKER);
        assertThat(inventory.host("node4").etcdMemberName().get()).isEmpty();
        assertThat(inventory.bastion()).isEmpty();
        assertThat(inventory
                        .ansible()
                        .variables("node4")
                        .value("etcd_data_dir")
                        .orElseThrow()
                        .asText())
                .isEqualTo("/var/lib/etcd");
    }

    @Test
    void oldNamesOfGroupsAndVariablesAreKnown() {
        KubesprayInventory inventory = read(INVENTORIES.resolve("guide-2017/inventory.cfg"));
        assertThat(inventory.names(HostRole.CONTROL_PLANE)).containsExactly("node1", "node2");
        assertThat(inventory.names(HostRole.WORKER)).containsExactly("node2", "node3", "node4");
        Host third = inventory.host("node3");
        assertThat(third.address()).isEqualTo("95.54.0.14");
        assertThat(third.user())
                .as("a host's own value counts more than group_vars/all.yml")
                .contains("root");
        assertThat(third.etcdMemberName().get()).as("by its place in the group").contains("etcd3");
    }

    @Test
    void yamlAndItsGroupsAreRead() {
        KubesprayInventory inventory = read(INVENTORIES.resolve("builder/hosts.yaml"));
        Host second = inventory.hosts().get(1);
        assertThat(second.roles()).containsExactlyInAnyOrder(HostRole.values());
        assertThat(second.user()).contains("ubuntu");
        assertThat(second.keyFile()).contains(HOME.resolve(".ssh/id_ed25519"));
        assertThat(second.accessIp().get()).contains("95.54.0.13");
    }

    @Test
    void onlyHostsOfTheClusterCount() {
        KubesprayInventory inventory = read(INVENTORIES.resolve("mixed/hosts"));
        assertThat(inventory.names()).containsExactlyInAnyOrder("node1", "node2");
        assertThat(inventory.bastion().orElseThrow()).hasToString("bastion (203.0.113.1)");
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> inventory.host("node5"))
                .withMessage("The inventory has no host node5 in the cluster. Available hosts: node1, node2");
    }

    @Test
    void etcdIsOnTheControlPlaneIfItHasNoGroup() throws IOException {
        assertThat(host("").roles()).containsExactlyInAnyOrder(HostRole.CONTROL_PLANE, HostRole.ETCD);
    }

    @Test
    void olderNamesOfAVariableWinAsInAnsible() throws IOException {
        Host host = host(
                "ansible_host=new ansible_ssh_host=old ansible_user=new ansible_ssh_user=old"
                        + " ansible_port=1 ansible_ssh_port=2 ansible_private_key_file=new ansible_ssh_private_key_file=old"
                        + " ansible_become_user=new ansible_sudo_user=old ansible_become=no"
                        + " ansible_ssh_extra_args=-4 ansible_ssh_common_args=\"-o ProxyCommand='ssh -W %h:%p jump'\" ansible_ssh_args=-C");
        assertThat(host.address()).isEqualTo("old");
        assertThat(host.port()).contains(2);
        assertThat(host.user()).contains("old");
        assertThat(host.keyFile()).contains(Path.of("old"));
        assertThat(host.become().user()).isEqualTo("old");
        assertThat(host.become().isAllowed()).isFalse();
        assertThat(host.sshArguments()).containsExactly("-C", "-o", "ProxyCommand=ssh -W %h:%p jump", "-4");
    }

    @Test
    void referencesAreReplaced() throws IOException {
        Host host = host("ansible_host='{{ ip }}' ip='{{net}}.1' net=10.0.0 ansible_port='{{ port }}' port=2222"
                + " ansible_private_key_file='{{ inventory_dir }}/keys/{{ inventory_hostname }}'"
                + " ansible_user='{{ nobody }}' nobody=''");
        assertThat(host.address()).isEqualTo("10.0.0.1");
        assertThat(host.port()).contains(2222);
        assertThat(host.keyFile()).contains(folder.toAbsolutePath().resolve("keys/node1"));
        assertThat(host.user()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "ansible_host=\"{{ lookup('pipe', 'touch MARK') }}\"|ansible_host uses the lookup pipe",
                "ansible_host=\"{{ query('ansible.builtin.env', 'HOME') }}\"|uses the lookup ansible.builtin.env",
                "ansible_host=\"{{ hostvars['node2'].ip }}\"|ansible_host is a template that only Ansible can evaluate",
                "ansible_host=\"{% if true %}a{% endif %}\"|ansible_host is a template",
                "ansible_user=\"{{ login }}\"|cannot read the variable ansible_user, because no inventory file defines login",
                "ansible_user=\"{{ a }}\" a=\"{{ b }}\" b=\"{{ a }}\"|because a refers to itself",
                "ansible_user=\"['a']\"|ansible_user is a list or a map",
                "ansible_port=many|ansible_port is not a port from 1 to 65535",
                "ansible_port=65536|ansible_port is not a port",
                "ansible_become=perhaps|ansible_become is neither true nor false",
                "ansible_connection=local|ansible_connection is local, and Jangada connects to hosts only with SSH",
                "ansible_ssh_common_args=\"-o 'hunter2\"|has an unclosed quotation mark",
                "ansible_host=-oProxyCommand=x|Invalid host address \"-oProxyCommand=x\"",
                "ansible_host='a b'|Invalid host address",
                "ansible_user=\"'root;\\x1b[2J'\"|Invalid SSH user \"root;?[2J\"",
            })
    void whatCannotBeUsedIsNamedWithHostAndVariable(String variables, String sentence) throws IOException {
        String marked = variables.replace("MARK", folder.resolve("mark").toString());
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> host(marked))
                .withMessageContaining(sentence)
                .satisfies(problem -> {
                    assertThat(problem.exitCode()).isEqualTo(ExitCode.USAGE);
                    assertThat(problem.in(Locale.ENGLISH)).doesNotContain("hunter2");
                });
        assertThat(folder.resolve("mark")).doesNotExist();
    }

    @Test
    void allHostsWithAProblemAreNamedAtOnce() throws IOException {
        KubesprayInventory inventory = read("""
                [kube_node]
                node1 ansible_host="{{ a | b }}"
                node2
                node3 ansible_port=x
                """);
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(inventory::hosts)
                .satisfies(
                        problem -> assertThat(problem.in(Locale.of("pt", "BR")).lines())
                                .satisfiesExactly(
                                        line -> assertThat(line)
                                                .startsWith("Host node1: não é possível ler a variável ansible_host"),
                                        line -> assertThat(line).startsWith("Host node3: ")));
        assertThat(inventory.host("node2").address())
                .as("the others can be used")
                .isEqualTo("node2");
    }

    @Test
    void whatIsNotNeededToConnectIsAProblemOnlyWhereItIsUsed() throws IOException {
        Host host = host("ip=\"{{ ansible_default_ipv4.address }}\"");
        assertThat(host.accessIp().get()).isEmpty();
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(host.ip()::get)
                .withMessageContaining("Host node1: cannot read the variable ip");
    }

    @Test
    void passwordsAreThereAndNeverPrinted() throws IOException {
        Host host = host("ansible_password=hunter2 ansible_become_pass='{{ other }}' other=hunter3"
                + " ansible_ssh_common_args=\"-o ProxyCommand='sshpass -p hunter4 ssh jump'\"");
        assertThat(host.password().get()).contains("hunter2");
        assertThat(host.become().password().get()).contains("hunter3");
        KubesprayInventory inventory = read(folder.resolve("inventory.ini"));
        assertThat(List.of(
                        host,
                        host.password(),
                        host.become(),
                        inventory,
                        inventory.ansible().variables("node1")))
                .allSatisfy(printed -> assertThat(String.valueOf(printed)).doesNotContain("hunter"));
    }

    @Test
    void encryptedPasswordsAreNamedWhenTheyAreNeeded() throws IOException {
        Path variables = Files.createDirectories(folder.resolve("group_vars/all"));
        Files.writeString(variables.resolve("vault.yml"), "$ANSIBLE_VAULT;1.1;AES256\n3162\n");
        Files.writeString(variables.resolve("vars.yml"), """
                ansible_password: !vault |
                  $ANSIBLE_VAULT;1.1;AES256
                  3162
                ansible_become_password: "{{ vault_become_password }}"
                """);
        Host host = host("");
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(host.password()::get)
                .withMessage(
                        "Host node1: cannot read the password in ansible_password, because ansible_password is"
                                + " encrypted with Ansible Vault (to decrypt it, set cluster.vaultPasswordFile in jangada.yaml).");
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(host.become().password()::get)
                .withMessage(
                        "Host node1: cannot read the password in ansible_become_password, because"
                                + " vault_become_password is in none of the readable files, and "
                                + folder.toAbsolutePath().resolve("group_vars/all/vault.yml")
                                + " is encrypted with Ansible Vault (to decrypt it, set cluster.vaultPasswordFile in jangada.yaml).");
    }

    /** A marked password stands in every place where a mistake can be, and in no message, also not in its causes. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "i.ini|[kube_node]\\nansible_password=hunter2",
                "i.ini|[kube_node]\\nnode1 ansible_password='hunter2",
                "i.ini|[kube_node]\\nnode1 ansible_password= hunter2",
                "i.ini|[kube_node:vars]\\nansible_password hunter2",
                "i.ini|[kube_node:children]\\nansible_password = hunter2",
                "i.ini|[kube_node:children]\\nansible_password=hunter2",
                "i.yml|all: {vars: {ansible_password: \"hunter2}}",
                "i.yml|all: {vars: {ansible_password: !secret hunter2}}",
                "i.yml|all: {vars: {ansible_password: hunter2: x}}",
                "i.yml|all: {vars: [ansible_password, hunter2]}",
                "i.yml|kube_node: {hosts: {node1: hunter2}}",
                "i.json|{\"all\": {\"vars\": {\"ansible_password\": \"hunter2}}}",
            })
    void noMistakeShowsAPassword(String name, String text) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text.replace("\\n", "\n"));
        assertThatExceptionOfType(Problem.class).isThrownBy(() -> read(file)).satisfies(problem -> {
            var trace = new StringWriter();
            problem.printStackTrace(new PrintWriter(trace));
            assertThat(trace.toString()).doesNotContain("hunter2").contains(name);
        });
    }

    @Test
    void filesThatOthersCanWriteAreReported() throws IOException {
        Path variables = Files.createDirectories(folder.resolve("group_vars"));
        Path all = Files.writeString(variables.resolve("all.yml"), "ansible_user: ubuntu\n");
        Files.setPosixFilePermissions(all, PosixFilePermissions.fromString("rw-rw-rw-"));
        assertThat(host("").user()).contains("ubuntu");
        assertThat(warnings).singleElement().satisfies(warning -> {
            assertThat(warning.exitCode()).isEqualTo(ExitCode.REFUSED);
            assertThat(warning).hasMessageContaining("group_vars/all.yml").hasMessageContaining("chmod go-w");
        });
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThatExceptionOfType(Problem.class)
                .as("who did not name the inventory refuses it")
                .isThrownBy(() -> KubesprayInventory.read(
                        folder.resolve("inventory.ini"),
                        HOME,
                        TrustedWriters.ofThisUser(Map.of()),
                        AnsibleVault.LOCKED,
                        warning -> {
                            throw warning;
                        }))
                .matches(problem -> problem.exitCode() == ExitCode.REFUSED);
    }

    @Test
    void anInventoryOfOtherMachinesIsRefused() {
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> read("[web]\nserver1\n"))
                .withMessageContaining("no hosts in the groups kube_control_plane, etcd and kube_node");
    }
}
