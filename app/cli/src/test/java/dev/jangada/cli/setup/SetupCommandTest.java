package dev.jangada.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.TestObjects;
import dev.jangada.files.PrivateFiles;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeControlPlaneNode;
import dev.jangada.lab.FakeReceiver;
import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.SftpHost;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The setup with real API servers and a real sshd in front of a stand-in node. It installs no units on the machine of the test. */
@Tag("release")
@Tag("setup")
@Standalone
final class SetupCommandTest {

    private static final String CONTEXT = "kubernetes-admin@kubernetes";

    @TempDir
    Path home;

    /** Not a shared one, whose Node objects would be contacted with SSH. */
    @AutoClose
    private final ControlPlane cluster = start();

    private static ControlPlane start() {
        return ControlPlane.start(options -> options.withoutControllerManager());
    }

    private CliResult run(String line) {
        return CliResult.withEnvironment(Map.of("HOME", home.toString()), false, words(line));
    }

    private String[] words(String line) {
        // The setup creates keys of the usual cost. On a busy machine, status needs more than its default timeout to
        // open them.
        return line.replaceFirst("^setup.*", "$0 --no-schedule")
                .replaceFirst("^status", "status --timeout 2m")
                .replace("~", home.toString())
                .split(" ");
    }

    private String succeeds(String line) {
        CliResult result = run(line);
        assertThat(result.code()).as(result.out() + result.err()).isZero();
        return result.out();
    }

    private void isRefused(String line, String... said) {
        CliResult result = run(line);
        assertThat(result.code()).as(result.out() + result.err()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(result.err()).contains(said);
    }

    private Path settings(String name) {
        return home.resolve(".config/jangada/clusters/" + name + "/jangada.yaml");
    }

    /** Copies a cluster's kubeconfig over ~/.kube/config, as kubeadm advises, and with its context name. */
    private void use(ControlPlane current) throws IOException {
        var config = (ObjectNode) Json.mapper()
                .readTree(current.kubectl("config", "view", "--raw", "--flatten", "-o", "json")
                        .orFail());
        ((ObjectNode) config.put("current-context", CONTEXT).at("/contexts/0")).put("name", CONTEXT);
        Files.writeString(Files.createDirectories(home.resolve(".kube")).resolve("config"), config.toString());
    }

    private void addNode(String name, String address, String label) {
        ObjectNode node = TestObjects.object("Node", name);
        node.withObject("/metadata/labels").put(label, "");
        node.withObject("/status")
                .putArray("addresses")
                .addObject()
                .put("type", "InternalIP")
                .put("address", address);
        cluster.api().post("/api/v1/nodes", node);
    }

    @Test
    void aSecondClusterWithTheSameContextDoesNotDisturbTheFirst() throws IOException {
        cluster.api().post("/api/v1/namespaces/default/configmaps", TestObjects.object("ConfigMap", "of-the-first"));
        use(cluster);

        assertThat(succeeds("setup -r ~/first --cluster first --dry-run")).contains("14 daily", "needs SSH");
        isRefused("setup -r ~/first --cluster first", "--yes");
        assertThat(home.resolve(".config")).doesNotExist();
        assertThat(home.resolve("first")).doesNotExist();
        assertThat(succeeds("setup -r ~/first --cluster first --yes"))
                .containsPattern("The setup of first is complete.\\s+on +objects, verification\\s+off +etcd")
                .doesNotContain("jangada backup verify")
                .containsPattern("schedule +off")
                .contains("first.recovery-sheet.txt");
        String written = Files.readString(settings("first"));
        assertThat(written.lines().count()).isLessThan(30);
        assertThat(succeeds("get configmaps --from backup:latest")).contains("of-the-first");

        try (ControlPlane second = start()) {
            use(second);
            isRefused("setup -r ~/second --cluster first --yes", "repository.url");
            isRefused("setup --cluster first --kubeconfig ~/.kube/config --yes", "belongs to another cluster");
            isRefused("setup -r ~/first --yes", "--password-file");
            isRefused(
                    "setup -r ~/first --password-file ~/.config/jangada/first.passphrase --yes",
                    "already has backups of first");
            succeeds("setup -r ~/second --yes");

            assertThat(settings("first")).hasContent(written);
            assertThat(run("backup list").err()).contains("first", "kubernetes-", "--cluster");
            assertThat(succeeds("setup --dry-run"))
                    .contains(home.resolve("second").toString())
                    .containsPattern("To add +nothing");
            succeeds("backup create --cluster first");
            assertThat(succeeds("get configmaps --from backup:latest --cluster first"))
                    .contains("of-the-first");
        }

        // A new workstation: the old backups were not made under new retention rules.
        use(cluster);
        assertThat(
                        succeeds(
                                "setup --config ~/new.yaml -r ~/first --cluster first --password-file ~/.config/jangada/first.passphrase --dry-run"))
                .contains("(exists)", "all backups, until you set retention");
    }

    @Test
    void withoutSshJobsAreProposedAndSetUpOnlyIfOneStarts() throws IOException {
        use(cluster);
        addTalosNode("elsewhere", "other.test/jangada:" + version());
        assertThat(succeeds("setup -r ~/r --cluster prod --dry-run")).containsPattern("volumes +off +no PVCs");
        cluster.api().post("/api/v1/persistentvolumes", Json.mapper().readTree("""
    {"metadata": {"name": "data"}, "spec": {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"],
     "hostPath": {"path": "/srv/data"}, "claimRef": {"namespace": "default", "name": "data"}}}
    """));
        String claims = "/api/v1/namespaces/default/persistentvolumeclaims";
        cluster.api().post(claims, Json.mapper().readTree("""
    {"metadata": {"name": "data"},
     "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}, "volumeName": "data"}}
    """));
        var _ = cluster.kubectl(
                        "patch",
                        "pvc",
                        "data",
                        "-n",
                        "default",
                        "--subresource=status",
                        "-p",
                        "{\"status\": {\"phase\": \"Bound\"}}")
                .orFail();
        assertThat(succeeds("setup -r ~/r --cluster prod --dry-run"))
                .containsPattern("volumes +off")
                .contains("--image")
                .doesNotContain("other.test");

        addTalosNode("imported", "localhost/jangada:" + version());
        assertThat(run("setup -r ~/r --cluster prod --dry-run").out().replaceAll("\\s+", " "))
                .contains("through Jobs", "privileged Job with the image localhost/jangada:", "kube-system");
        assertThat(cluster.api().get("/apis/batch/v1/jobs").path("items")).isEmpty();

        CliResult notReady = run("setup -r ~/r --cluster prod --image registry.test/jangada:1 --yes");
        assertThat(notReady.code()).as(notReady.err()).isEqualTo(ExitCode.INCOMPLETE.code());
        assertThat(notReady.out().replaceAll("\\s+", " "))
                .contains("Jobs are not set up", "No node is ready", "objects on");
        assertThat(settings("prod")).content().doesNotContain("volumes");

        Files.writeString(settings("prod"), "volumes: {transport: ssh}\n", StandardOpenOption.APPEND);
        isRefused("setup --image registry.test/jangada:1 --dry-run", "--image conflicts with volumes");
    }

    private String version() {
        return succeeds("--version").strip().split("\\s+", -1)[1];
    }

    private void addTalosNode(String name, String image) {
        ObjectNode node = TestObjects.object("Node", name);
        node.withObject("/status/nodeInfo").put("osImage", "Talos (v1.9.1)");
        node.withArray("/status/images").addObject().putArray("names").add(image);
        cluster.api().post("/api/v1/nodes", node);
    }

    @Test
    void theDialogAddsWhatWasOffAndKeepsEdits() throws IOException {
        try (var node = new FakeControlPlaneNode(cluster);
                FakeReceiver receiver = FakeReceiver.start()) {
            use(cluster);
            addNode("node1", "127.0.0.1", "node-role.kubernetes.io/control-plane");
            Path ssh = Files.createDirectories(home.resolve(".ssh"));
            Files.writeString(
                    ssh.resolve("config"),
                    "Host node2\n  HostName 127.0.0.1\nHost *\n  Port " + node.port() + "\n  User nobody-here\n");
            Path knownHosts = ssh.resolve("known_hosts");
            Files.writeString(
                    home.resolve("other.ini"),
                    "[kube_control_plane]\nother ansible_host=127.0.0.3\n[etcd]\nother\n[kube_node]\nother\n");
            isRefused("setup -r ~/backups --inventory ~/other.ini --yes", "none of the nodes");

            CliResult unattended = run("setup -r ~/backups --cluster prod --yes");
            assertThat(unattended.code()).as(unattended.err()).isEqualTo(ExitCode.INCOMPLETE.code());
            assertThat(unattended.out())
                    .contains("--host-key node1=SHA256:")
                    .containsPattern("host files +off")
                    .containsPattern("objects +on");
            assertThat(knownHosts).as("--yes trusts no key").doesNotExist();

            String edited = Files.readString(settings("prod")).replace("keepDaily: 14", "keepDaily: 3 # audit")
                    + "volumes: false\n";
            Files.writeString(settings("prod"), edited);
            CliResult dialog = CliResult.typing(
                    Map.of("HOME", home.toString()),
                    String.join("\n", "", "s", System.getProperty("user.name"), "no URL", receiver.url(), "s", ""),
                    words("setup --lang pt-BR --ssh-key " + node.keyFile()));

            assertThat(dialog.code()).as(dialog.out() + dialog.err()).isZero();
            assertThat(dialog.err())
                    .contains("São iguais?", "Usuário SSH", "não é uma URL")
                    .doesNotContain(FakeReceiver.SECRET);
            assertThat(dialog.out())
                    .containsPattern("ativo +objetos, arquivos dos hosts")
                    .containsPattern("volumes +inativo +desativado");
            assertThat(knownHosts).isNotEmptyFile();
            assertThat(receiver.await(1).getFirst().json().path("topic").asText())
                    .isEqualTo("test");
            assertThat(Files.readString(settings("prod")))
                    .startsWith(edited)
                    .contains("node1", "webhookUrlFile")
                    .doesNotContain(FakeReceiver.SECRET);
            try (Stream<Path> files = Files.walk(home.resolve(".config"))) {
                assertThat(files.filter(file -> !file.toString().endsWith(".json")))
                        .noneMatch(PrivateFiles::isOpenToOthers);
            }

            addNode("node2", "127.0.0.2", "worker");
            assertThat(run("status").out())
                    .contains("1 of 2 hosts", "selection.includeWorkers in jangada.yaml, or run: jangada setup");
            assertThat(succeeds("setup --dry-run")).contains("hosts[node2]", "selection.includeWorkers");
            cluster.api()
                    .patch(
                            "/api/v1/nodes/node2/status",
                            Json.mapper().readTree("{\"status\": {\"nodeInfo\": {\"bootID\": \"another\"}}}"));
            isRefused("setup --dry-run", "node2");
        }
    }

    @Test
    void anEmptyMachineGetsItsSettingsBackAndWaitsForTheCluster() throws IOException {
        try (var node = new FakeControlPlaneNode(cluster)) {
            use(cluster);
            addNode("node1", "127.0.0.1", "node-role.kubernetes.io/control-plane");
            Files.writeString(Files.createDirectories(home.resolve(".ssh")).resolve("config"), "Port " + node.port());
            String login = " --ssh-key " + node.keyFile() + " "
                    + hostKey(run("setup -r ~/first --dry-run").out());
            Files.writeString(home.resolve("typed"), "a senha do farol");
            succeeds("repository init -r ~/first --password-file ~/typed");
            Files.createDirectories(settings("prod").getParent());
            Files.writeString(
                    settings("prod"), "# Ask Ana first\nonFailure: [/bin/true]\nvolumes: false\ndrill: false\n");
            succeeds("setup -r ~/first --cluster prod --password-file ~/typed --yes" + login);
            assertThat(succeeds("backup export --settings ~/exported.yaml")).contains("onFailure: /bin/true");
            assertThat(succeeds("get namespaces --config ~/exported.yaml")).contains("kube-system");

            String passphrase = printSheet(
                    "node1 (127.0.0.1): control-plane",
                    node.keyFile().toString(),
                    "jangada recover run --from backup:latest");
            Files.writeString(home.resolve("typed"), passphrase);
            lose(".config", ".kube", ".cache", ".ssh/known_hosts");
            Files.move(home.resolve("first"), home.resolve("rescued"));
            cluster.apiServer().kill();
            isRefused("setup -r ~/rescued --yes", "--password-file");
            assertThat(succeeds("setup -r ~/rescued --password-file ~/typed --dry-run"))
                    .contains("node1", "onFailure: /bin/true");
            assertThat(home.resolve(".config")).doesNotExist();

            CliResult away = CliResult.typing(
                    Map.of("HOME", home.toString()), passphrase + "\nn\ny\n", words("setup -r ~/rescued" + login));
            assertThat(away.code()).as(away.out() + away.err()).isZero();
            assertThat(away.out()).contains("retention stay off");
            assertThat(settings("prod")).content().contains("# Ask Ana first", "# onFailure");
            assertThat(run("setup --yes --address node1=127.0.0.9").code()).isEqualTo(ExitCode.INCOMPLETE.code());
            CliResult moved = CliResult.typing(Map.of("HOME", home.toString()), "y\n127.0.0.1\n", words("setup"));
            assertThat(moved.code()).as(moved.out() + moved.err()).isZero();
            assertThat(moved.err()).contains("New address of node1");
            assertThat(run("hosts list --connect").out()).containsPattern("node1 .* known +not ready for recovery");

            try (ControlPlane reinstalled = start()) {
                use(reinstalled);
                isRefused(
                        "backup create --config " + settings("prod") + " --kubeconfig ~/.kube/config",
                        "recover run --from backup:latest");
                assertThat(succeeds("setup --yes")).contains("retention stay off", "--cluster prod");
                Files.delete(home.resolve(".kube/config"));
            }
            assertThat(succeeds("backup list -o json")).containsOnlyOnce("\"complete\"");

            cluster.apiServer().restart();
            assertThat(succeeds("get namespaces")).contains("kube-system");
            assertThat(succeeds("setup --yes"))
                    .containsPattern("host files +on")
                    .contains(home + "/first", "--copy");
            var _ = printSheet("jangada setup -r " + home + "/rescued");
            assertThat(succeeds("setup --yes")).doesNotContain(home + "/first", "sheet");
        }
    }

    @Test
    void aPassphraseInTheEnvironmentIsStoredForTheTimer() throws IOException {
        use(cluster);

        CliResult result = CliResult.withEnvironment(
                Map.of(
                        "HOME",
                        home.toString(),
                        "JANGADA_PASSWORD",
                        "a senha do farol",
                        "JANGADA_REPOSITORY",
                        home + "/backups"),
                false,
                words("setup --cluster prod --yes"));

        assertThat(result.code()).as(result.out() + result.err()).isZero();
        assertThat(home.resolve(".config/jangada/prod.passphrase")).hasContent("a senha do farol");
        succeeds("backup verify");
    }

    /** Returns the passphrase of the sheet, and deletes the file as a user does after printing it. */
    private String printSheet(String... content) throws IOException {
        Path file = home.resolve(".config/jangada/prod.recovery-sheet.txt");
        String sheet = Files.readString(file);
        assertThat(PrivateFiles.isOpenToOthers(file)).isFalse();
        assertThat(sheet).contains(content);
        assertThat(sheet.lines().count()).as("one page").isLessThan(60);
        Files.delete(file);
        return sheet.replaceFirst("(?s).*\\s((\\w{5}-){5}\\w{5})\\s.*", "$1");
    }

    private int opens(String repository, String passphrase) {
        return CliResult.withEnvironment(
                        Map.of("HOME", home.toString(), "JANGADA_PASSWORD", passphrase),
                        false,
                        words("backup show -r ~/" + repository))
                .code();
    }

    @Test
    void aLaterCopyGetsANewSheetThatLeadsBackFromIt() throws IOException {
        use(cluster);
        Files.writeString(home.resolve("typed"), "a senha do farol");
        succeeds("repository init -r ~/first --password-file ~/typed");
        assertThat(succeeds("setup -r ~/first --cluster prod --password-file ~/typed --yes"))
                .contains("Print the recovery sheet");
        assertThat(run("status").err()).contains("Print it, then delete");
        String older = printSheet("jangada setup -r " + home + "/first", "Kubernetes v1.");
        assertThat(run("status").err()).doesNotContain("sheet");

        String written = Files.readString(settings("prod"));
        Files.writeString(settings("prod"), written + "copies: [{name: usb, url: " + home + "/usb}]\n");
        assertThat(run("status").err()).contains("does not list " + home + "/usb");
        Files.writeString(settings("prod"), written);
        assertThat(run("setup --copy ~/first/inside --yes").err()).contains("the first repository is there");
        Path alias = Files.createDirectory(home.resolve("alias"));
        for (String part : List.of("config", "keys", "locks", "snapshots", "index", "data")) {
            Files.createSymbolicLink(alias.resolve(part), home.resolve("first").resolve(part));
        }
        assertThat(run("setup --copy ~/alias --yes").err()).contains("the same storage as " + home + "/first");

        assertThat(succeeds("setup --copy ~/usb --dry-run")).contains("same disk as the first");

        try (SftpHost nas = SftpHost.start()) {
            String url = nas.url(home.resolve("copy"));
            CliResult unknown = run("setup --yes --copy " + url);
            assertThat(unknown.code()).as("--yes trusts no key").isNotZero();
            String login = " --ssh-key " + nas.key() + " " + hostKey(unknown.err());
            assertThat(succeeds("setup --yes --lang pt-BR --copy " + url + login))
                    .containsPattern("segunda cópia +ativo")
                    .contains("nova folha de recuperação");
            String newer = printSheet("COMO RECUPERAR", "jangada setup -r " + url);
            assertThat(opens("first", older)).isZero();
            assertThat(opens("first", newer)).isZero();
            assertThat(opens("copy", "a senha do farol")).isNotZero();

            lose(".config", ".kube", ".cache", ".ssh", "first");
            Files.writeString(home.resolve("typed"), newer);
            assertThat(succeeds("setup --yes --password-file ~/typed -r " + url + login))
                    .as("the cluster is running, so one command is enough")
                    .containsSubsequence(
                            "The settings are restored", "Creating a backup", "no longer to " + home + "/first");
        }
    }

    @Test
    @Tag("nightly")
    void aClusterThatIsNotRecoveredCanBeReplaced() throws IOException {
        cluster.api().post("/api/v1/namespaces/default/configmaps", TestObjects.object("ConfigMap", "of-the-first"));
        use(cluster);
        succeeds("setup -r ~/first --cluster prod --yes");
        Files.writeString(home.resolve("typed"), printSheet("jangada setup -r"));
        lose(".config", ".kube");
        cluster.apiServer().kill();
        assertThat(succeeds("setup -r ~/first --password-file ~/typed --yes"))
                .contains("jangada restore --from backup:latest --kubeconfig FILE --context NAME --config "
                        + settings("prod"))
                .contains("jangada setup --new-cluster --kubeconfig FILE");

        try (ControlPlane second = start()) {
            succeeds("restore --from backup:latest -n default --yes --context lab --kubeconfig " + second.kubeconfig()
                    + " --config " + settings("prod"));
            succeeds("setup --new-cluster --yes --kubeconfig " + second.kubeconfig());
            assertThat(succeeds("get configmaps -n default")).contains("of-the-first");
            assertThat(run("backup create").err()).doesNotContain("another cluster", "not back");
        }
    }

    @Test
    @Tag("nightly")
    void aBucketIsLockedOnlyIfAPersonSaysSo() throws IOException {
        use(cluster);
        try (S3Gateway s3 = S3Gateway.start()) {
            s3.createLockableBucket("locked");
            String url = "s3:" + s3.endpoint() + "/locked/prod";
            CliResult dialog = CliResult.typing(
                    Map.of("HOME", home.toString()),
                    String.join("\n", url, s3.accessKey(), s3.secretKey(), "y", "", "y", ""),
                    words("setup -r ~/first --cluster prod"));
            assertThat(dialog.code()).as(dialog.out() + dialog.err()).isZero();
            assertThat((dialog.out() + dialog.err()).replaceAll("\\s+", " "))
                    .containsOnlyOnce("nobody can shorten it")
                    .doesNotContain(s3.secretKey());
            assertThat(settings("prod")).content().contains("protectFor: 30d").doesNotContain(s3.secretKey());
            assertThat(run("status -r copy1").out()).contains("protected until");
            assertThat(printSheet("jangada repository rescue -r " + url, "AWS_SECRET_ACCESS_KEY"))
                    .hasSize(35);

            Files.writeString(
                    settings("prod"), Files.readString(settings("prod")).replaceFirst("copies:\n( .*\n)+", ""));
            assertThat(succeeds("setup --yes --dry-run --copy " + url))
                    .contains("does not use it", "keeps all of them");
        }
    }

    /** The option that trusts the key in a message about an unknown host. */
    private static String hostKey(String output) {
        return output.replaceFirst("(?s).*(SHA256:[\\w+/]+).*", "--host-key 127.0.0.1=$1");
    }

    private void lose(String... files) throws IOException {
        for (String file : files) {
            Files.move(
                    home.resolve(file), Files.createTempDirectory(home, "lost").resolve("it"));
        }
    }
}
