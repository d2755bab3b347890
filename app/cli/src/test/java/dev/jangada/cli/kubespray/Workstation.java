package dev.jangada.cli.kubespray;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.Main;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.JavaCommand;
import dev.jangada.lab.Parts;
import dev.jangada.lab.kubespray.KubesprayLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The administrator's machine: Jangada, kubectl, and the directory of one cluster on the hosts of a {@link KubesprayLab}. */
final class Workstation {

    private static final Duration COMMAND_TIMEOUT = Duration.ofHours(2);

    private final KubesprayLab lab;
    private final Path home;
    private final Path directory;

    Workstation(KubesprayLab lab) {
        this(lab, lab.home(), "shop");
    }

    /** @param directory the cluster's directory, relative to the home directory */
    Workstation(KubesprayLab lab, Path home, String directory) {
        this.lab = lab;
        this.home = home;
        this.directory = home.resolve(directory);
    }

    /** A file in the cluster's directory. */
    Path file(String name) {
        return directory.resolve(name);
    }

    /** Creates the cluster's directory for one host, and adds what the lab's hosts need. */
    void init(String host, String kubernetesVersion) throws IOException {
        succeed(List.of(
                "cluster",
                "init",
                directory.toString(),
                "--hosts",
                lab.address(host),
                "--user",
                KubesprayLab.USER,
                "--set",
                "kube_version=" + kubernetesVersion));
        Files.writeString(
                file("inventory/group_vars/all.yml"), Files.readString(lab.variables()), StandardOpenOption.APPEND);
        replace("jangada.yaml", "\nkubespray:\n", "\nkubespray:\n" + Files.readString(lab.settings()));
    }

    void awaitApiServer() {
        Scenario.await(
                "the API server is ready", () -> kubectl("get", "--raw=/readyz").exit() == 0);
    }

    /** Writes the hosts of the inventory. Control plane nodes run etcd and Pods too. */
    void writeInventory(List<String> controlPlane, List<String> workers) throws IOException {
        List<String> nodes =
                Stream.concat(controlPlane.stream(), workers.stream()).toList();
        var hosts = new StringBuilder();
        for (String node : nodes) {
            String member = controlPlane.contains(node) ? ", etcd_member_name: " + node.replace("node", "etcd") : "";
            hosts.append("    %s: {ansible_host: %s, ip: %<s, access_ip: %<s%s}\n"
                    .formatted(node, lab.address(node), member));
        }
        Files.writeString(file("inventory/hosts.yaml"), """
                all:
                  vars:
                    ansible_user: %s
                  hosts:
                %s  children:
                    kube_control_plane: {hosts: {%s}}
                    etcd: {hosts: {%<s}}
                    kube_node: {hosts: {%s}}
                    k8s_cluster: {children: {kube_control_plane: {}, kube_node: {}}}
                """.formatted(
                        KubesprayLab.USER, hosts, group(controlPlane), group(nodes)));
    }

    private static String group(List<String> hosts) {
        return hosts.stream().map(host -> host + ": {}").collect(Collectors.joining(", "));
    }

    /** Adds a backup repository in the cluster's directory to the settings. */
    void addRepository() throws IOException {
        Path passphrase =
                Files.writeString(file("repository-password"), UUID.randomUUID().toString());
        Files.setPosixFilePermissions(passphrase, PosixFilePermissions.fromString("rw-------"));
        Files.writeString(
                file("jangada.yaml"),
                "repository:\n  url: backups\n  passwordFile: repository-password\n",
                StandardOpenOption.APPEND);
    }

    /** Edits a file in the cluster's directory. */
    void replace(String name, String text, String replacement) throws IOException {
        String content = Files.readString(file(name));
        assertThat(content).contains(text);
        Files.writeString(file(name), content.replace(text, replacement));
    }

    /** Runs a command of Jangada that must succeed, and returns its standard output. */
    String jangada(String... arguments) {
        return succeed(withConfig(arguments)).stdout();
    }

    /** Runs a command of Jangada that may fail. */
    CommandResult tryJangada(String... arguments) {
        return run(withConfig(arguments));
    }

    /** Runs kubectl with the kubeconfig that the manual names. */
    CommandResult kubectl(String... arguments) {
        var words = new ArrayList<>(List.of(Parts.path("kubectl").toString(), "--request-timeout=30s"));
        words.add("--kubeconfig=" + file("inventory/artifacts/admin.conf"));
        words.add("--cache-dir=" + home.resolve(".kube"));
        words.addAll(List.of(arguments));
        return CommandResult.of(words, new byte[0]);
    }

    /** Runs the last command in an output that begins like this, as it is printed, and returns all its output. */
    String follow(String output, String beginning, String... more) {
        String line =
                output.lines().filter(text -> text.contains(beginning)).toList().getLast();
        var words = new ArrayList<>(
                List.of(line.substring(line.indexOf(beginning)).strip().split(" +")));
        words.removeFirst();
        words.addAll(List.of(more));
        CommandResult result = succeed(words);
        return result.stderr() + result.stdout();
    }

    private List<String> withConfig(String... arguments) {
        var words = new ArrayList<>(List.of(arguments));
        words.addAll(List.of("--config", file("jangada.yaml").toString()));
        return words;
    }

    private CommandResult succeed(List<String> words) {
        CommandResult result = run(words);
        assertThat(result.exit())
                .as("exit code of %s:%n%s%s", words, result.stdout(), result.stderr())
                .isZero();
        return result;
    }

    private CommandResult run(List<String> words) {
        JavaCommand command = JavaCommand.of(Main.class)
                .withOptions("--enable-native-access=ALL-UNNAMED", "-XX:TieredStopAtLevel=1")
                .withEnvironment("HOME", home.toString())
                .withEnvironment("LC_ALL", "C.UTF-8");
        for (String kind : List.of("CONFIG", "DATA", "STATE", "CACHE")) {
            command = command.withEnvironment("XDG_" + kind + "_HOME", "");
        }
        System.out.println("$ jangada " + String.join(" ", words));
        try (ChildJvm child = command.start(words.toArray(String[]::new))) {
            CommandResult result = child.awaitEnd(COMMAND_TIMEOUT);
            System.out.print(result.stderr() + result.stdout());
            return result;
        }
    }
}
