package dev.jangada.cli.cluster;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.kube.model.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("installation")
class ClusterCommandsTest {

    private static final Path ROOT = Path.of(System.getProperty("jangada.root"));

    @TempDir
    private Path folder;

    private static String inventory(String name) {
        return ROOT.resolve("engine/kubespray/src/test/inventories")
                .resolve(name)
                .toString();
    }

    @Test
    void threeMastersAndThreeWorkersAreOneCommand() throws IOException {
        Path cluster = folder.resolve("production");
        String settings = cluster.resolve("jangada.yaml").toString();
        CliResult made = jangada(
                "cluster", "init", cluster.toString(), "--hosts", "10.0.0.[11:16]", "--reserved", "10.233.0.0/16");
        assertThat(made.code()).as(made.err()).isZero();
        assertThat(made.err()).contains("6 hosts", "jangada cluster check --config " + settings);
        assertThat(Path.of(settings)).content().contains("\n  kubeconfig: inventory/artifacts/admin.conf\n");
        assertThat(jangada("config", "check", settings).code()).isZero();

        CliResult checked = jangada("cluster", "check", "--config", settings);
        assertThat(checked.code()).as(checked.out()).isZero();
        assertThat(checked.out()).contains("The inventory is valid", "6 hosts");

        Path picture = folder.resolve("topology.svg");
        Path page = folder.resolve("network.html");
        CliResult shown = jangada(
                "cluster",
                "show",
                "--config",
                settings,
                "--picture",
                picture.toString(),
                "--network-plan",
                page.toString());
        assertThat(shown.out())
                .contains("node1", "control-plane, etcd", "etcd3")
                .doesNotContain("10.233.");
        assertThat(picture).content().startsWith("<svg").contains("node6");
        assertThat(page).content().contains("Network plan of production", "10.233.0.0/16");

        CliResult again = jangada("cluster", "init", cluster.toString(), "--hosts", "10.0.0.11");
        assertThat(again.code()).isEqualTo(5);
        assertThat(again.err()).contains("already exists");
        assertThat(jangada("cluster", "check", "--config", settings).code()).isZero();
    }

    @Test
    void aCheckOfOverlappingNetworksSuggestsOneCommand() throws IOException {
        Path cluster = folder.resolve("overlap");
        assertThat(jangada("cluster", "init", cluster.toString(), "--hosts", "10.0.0.11", "--reserved", "10.20.0.0/16")
                        .code())
                .isZero();
        Path settings = cluster.resolve("jangada.yaml");
        Files.writeString(settings, Files.readString(settings).replace("10.20.0.0/16", "10.233.0.0/16"));

        CliResult checked = jangada("cluster", "check", "--config", settings.toString());

        assertThat(checked.code()).as(checked.out()).isEqualTo(5);
        assertThat(checked.err()).containsOnlyOnce("jangada cluster ").contains("--network-plan");
    }

    @Test
    void aPersonIsAskedForWhatIsMissing() {
        Path cluster = folder.resolve("asked");
        CliResult made = CliResult.typing(
                Map.of(),
                "10.0.0.300\n10.0.0.11, 10.0.0.12 10.0.0.[13:16]\nbig\nexternal-etcd\nubuntu\noffice\n10.20.0.0/16\n",
                "cluster",
                "init",
                cluster.toString());
        assertThat(made.code()).as(made.err()).isZero();
        assertThat(made.err())
                .contains("single, ha, external-etcd [ha]", "topology external-etcd")
                .containsSubsequence("10.0.0.300", "is not a topology", "is not a network", "Created");
        assertThat(cluster.resolve("inventory/hosts.yaml")).content().contains("ansible_user: ubuntu", "node6");
        assertThat(cluster.resolve("jangada.yaml")).content().contains("reserved: [10.20.0.0/16]");
    }

    @Test
    void answersCanComeFromAFileAndOptionsOverrideIt() throws IOException {
        Path answers = folder.resolve("answers.yaml");
        Files.writeString(answers, """
            name: shop
            topology: single
            hosts:
            - db1=10.0.0.11
            - 10.0.0.12
            plannedNodes: 40
            variables:
              kube_network_plugin: cilium
            """);
        Path cluster = folder.resolve("answered");
        CliResult made = jangada(
                "cluster",
                "init",
                cluster.toString(),
                "--answers",
                answers.toString(),
                "--set",
                "kube_proxy_mode=iptables");
        assertThat(made.code()).as(made.err()).isZero();
        assertThat(cluster.resolve("inventory/hosts.yaml")).content().contains("db1: {ansible_host: 10.0.0.11");
        assertThat(cluster.resolve("inventory/group_vars/all.yml"))
                .content()
                .contains("kube_network_plugin: cilium", "kube_owner: root", "kube_proxy_mode: iptables");
        assertThat(cluster.resolve("jangada.yaml")).content().contains("  name: shop", "plannedNodes: 40\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "init DIR|No hosts",
                "init DIR --hosts 10.0.0.11 --topology ha|at least 3 hosts",
                "init DIR --hosts 10.0.0.11 --topology big|is not a topology",
                "init DIR --hosts 10.0.0.11,10.0.0.11|occurs twice",
                "init DIR --hosts 10.0.0.11 --release 1.0|not a supported Kubespray release",
                "init DIR --hosts 10.0.0.11 --reserved office|is not a network",
                "init DIR --hosts 10.0.0.11 --set helm_enabled|NAME=VALUE",
                "init DIR --hosts 10.0.0.11 --user -l|is not a name",
                "init DIR --hosts 10.0.0.[11:17] --topology external-etcd --set etcd_deployment_type=kubeadm|cannot be combined",
                "check --inventory DIR/missing|missing",
                "show|No inventory",
            })
    void aWrongCommandWritesNothingAndSaysWhy(String words, String reason) {
        Path cluster = folder.resolve("none");
        CliResult ran =
                jangada(("cluster " + words).replace("DIR", cluster.toString()).split(" "));
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).contains(reason).doesNotContain("Exception");
        assertThat(cluster).doesNotExist();
    }

    @Test
    void scriptsGetEachFindingWithItsIdHostAndFix() throws IOException {
        CliResult ran = jangada("cluster", "check", "--inventory", inventory("duplicate-ip.yaml"), "-o", "json");
        assertThat(ran.code()).isEqualTo(5);
        JsonNode json = Json.mapper().readTree(ran.out());
        assertThat(json.get("installable").asBoolean()).isFalse();
        JsonNode finding = json.get("findings").get(0);
        assertThat(finding.get("id").asText()).isEqualTo("duplicate-address");
        assertThat(finding.get("severity").asText()).isEqualTo("error");
        assertThat(finding.get("host").asText()).isEqualTo("node5");
        assertThat(finding.get("text").asText()).contains("node4", "10.0.0.14");
        assertThat(finding.get("fix").asText()).isNotBlank();
    }

    @Test
    void anUpgradeIsComparedWithWhatIsInstalled() {
        CliResult ran = jangada(
                "cluster",
                "check",
                "--lang",
                "pt",
                "--inventory",
                inventory("right-ha.yaml"),
                "--installed-release",
                "2.28.1");
        assertThat(ran.code()).isEqualTo(5);
        assertThat(ran.out()).contains("Faça primeiro o upgrade para o 2.29.1", "O Kubespray falharia");
        assertThat(jangada(
                                "cluster",
                                "check",
                                "--inventory",
                                inventory("upgrade-order.yaml"),
                                "--installed-inventory",
                                inventory("right-ha.yaml"))
                        .out())
                .contains("Put node1 first again");
    }

    /** With wrong addresses, a connection could reach other machines. */
    @Test
    void nothingIsConnectedToWithAWrongInventory() {
        CliResult ran = jangada("cluster", "install", "--yes", "--inventory", inventory("duplicate-ip.yaml"));
        assertThat(ran.code()).isEqualTo(5);
        assertThat(ran.out()).contains("node4 and node5 have the same address");
        assertThat(ran.err()).contains("Nothing was changed").doesNotContain("Checking");
    }

    @ParameterizedTest
    @ValueSource(strings = {"check --connect", "install", "scale", "upgrade", "remove-node node2", "reset"})
    void aWrongFingerprintIsRefusedBeforeAnythingIsConnectedTo(String command) throws IOException {
        Path inventory = folder.resolve("hosts.yaml");
        Files.writeString(
                inventory,
                Files.readString(Path.of(inventory("right-ha.yaml"))).replaceAll("10\\.0\\.0\\.", "127.0.0."));
        CliResult ran = jangada(
                ("cluster " + command + " --inventory " + inventory + " --host-key node1=SHA256:short").split(" "));
        assertThat(ran.code()).as(ran.out()).isEqualTo(2);
        assertThat(ran.err()).contains("node1=SHA256:short").doesNotContain("Checking");
    }

    @Test
    void anOldInventoryIsWrittenAgainWithItsPasswordsAndShowsNone() throws IOException {
        Path old = folder.resolve("old.ini");
        Files.writeString(old, """
            node1 ansible_ssh_host=10.0.0.11 ansible_sudo_pass=Planted-Secret-23
            [kube-master]
            node1
            [etcd]
            node1
            [kube-node]
            node1
            """);
        Path cluster = folder.resolve("imported");
        CliResult ran = jangada("cluster", "import", old.toString(), cluster.toString());
        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ran.out()).contains("kube-master to kube_control_plane", "ansible_sudo_pass");
        assertThat(cluster.resolve("inventory/hosts.yaml"))
                .content()
                .contains("ansible_become_password: Planted-Secret-23", "etcd_member_name: etcd1");
        String settings = cluster.resolve("jangada.yaml").toString();
        CliResult checked = jangada("cluster", "check", "--config", settings);
        assertThat(checked.out()).contains("ansible-vault");
        CliResult shown = jangada("cluster", "show", "--config", settings, "-o", "json");
        assertThat(ran.out() + ran.err() + checked.out() + checked.err() + shown.out() + shown.err())
                .doesNotContain("Planted-Secret-23");
    }

    @Test
    void initWritesNothingThatCheckWouldRefuse() {
        Path cluster = folder.resolve("refused");
        String command = "cluster init " + cluster + " --hosts 10.0.0.11 --set kube_version=1.30";
        CliResult refused = jangada(command.split(" "));
        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.out())
                .contains("cannot install Kubernetes 1.30.", "--ignore-finding unsupported-kubernetes:kube_version");
        assertThat(cluster).doesNotExist();
        assertThat(jangada((command + " --ignore-finding unsupported-kubernetes:kube_version").split(" "))
                        .code())
                .isZero();
        assertThat(cluster.resolve("inventory/group_vars/all.yml")).content().contains("kube_version: '1.30'");
    }

    @Test
    void anErrorNamesHostAndFileAndCanBeIgnored() throws IOException {
        Path inventory = Files.writeString(
                folder.resolve("hosts.yaml"),
                Files.readString(Path.of(inventory("right-ha.yaml"))).replace(" ip: 10.0.0.15", " ip: x.x.x.x"));
        String command = "cluster check --inventory " + inventory;
        assertThat(jangada(command.split(" ")).out())
                .contains("(host: node5, file: " + inventory + ", ID: not-an-address:ip)");
        assertThat(jangada((command + " --ignore-finding not-an-address:node4").split(" "))
                        .code())
                .isEqualTo(5);
        CliResult ignored = jangada((command + " --ignore-finding not-an-address:node5").split(" "));
        assertThat(ignored.code()).isZero();
        assertThat(ignored.out()).contains("ignored error: not-an-address:ip");
    }

    /** The file was encrypted by ansible-vault. It has Flannel, a Pod network that contains the hosts, and a sudo password. */
    @Test
    void anEncryptedFileIsReadWithItsPasswordAndNamedWithout() throws IOException {
        Path inventory = Files.copy(Path.of(inventory("right-ha.yaml")), folder.resolve("hosts.yaml"));
        Files.writeString(Files.createDirectory(folder.resolve("group_vars")).resolve("k8s_cluster.yml"), """
            $ANSIBLE_VAULT;1.1;AES256
            65633439303039383630613432376264666234393065373863376336393338313364623565333839
            6334353662653166643166643836616136643062623530610a613561366236663462353333396664
            39313662666661373464636636333761316466303664333933633661333430303765303866623635
            3936336330363330390a383664643761303231313565616132306666353833663534613662336137
            35303539643763623865373566333639386166396331363633653336303165343631616164393063
            30373263363538636630386562313364656433643231313630326261333132306630623462326131
            63346261616564336435343130373837386333313538303935633462346561326535383739623365
            34613664363931656366393165323635666264393364386333393062366334656336343236373031
            39363534633236306337633631663830313835343133633038323634306561373031
            """);
        String show = "cluster show --inventory " + inventory;
        CliResult locked = jangada(show.split(" "));
        assertThat(locked.out()).doesNotContain("calico", "10.233.");
        assertThat(locked.err()).contains("k8s_cluster.yml is encrypted");

        Path password = Files.writeString(folder.resolve("password"), "vault-password\n");
        Path program = Files.writeString(folder.resolve("password.sh"), "#!/bin/sh\necho vault-password\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        assertThat(jangada((show + " --vault-password-file " + program).split(" "))
                        .out())
                .contains("flannel");
        CliResult checked = jangada(
                "cluster", "check", "--inventory", inventory.toString(), "--vault-password-file", password.toString());
        assertThat(checked.out())
                .contains("host-in-network")
                .doesNotContain("encrypted", "plaintext", "Planted-Secret-29");

        Files.writeString(password, "wrong");
        CliResult wrong = jangada((show + " --vault-password-file " + password).split(" "));
        assertThat(wrong.code()).isEqualTo(2);
        assertThat(wrong.err()).contains("the vault password is wrong");
    }
}
