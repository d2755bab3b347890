package dev.jangada.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.HostClusterOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The life of a cluster, by the commands of the page {@code cluster.md}. Host, etcd and Kubernetes are real; a stand-in for Kubespray installs
 * them.
 */
@Tag("release")
@Tag("recovery")
@Standalone
@Order(1) // Mostly waits, which would otherwise leave the CPUs idle at the end.
@Tag("root")
final class WholeLifeTest {

    private static final Path PAGE = Path.of(System.getProperty("jangada.root"), "docs/en/cluster.md");

    @TempDir
    private Path folder;

    private final Map<String, String> environment = new HashMap<>();
    private HostCluster hosts;
    private FakeKubespray kubespray;

    @BeforeEach
    void start() throws IOException {
        kubespray = new FakeKubespray(folder);
        hosts = HostCluster.start(HostClusterOptions::stopped);
        FakeKubespray.uninstall(hosts);
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    @Test
    void fromTheFirstHostToTheLast() throws IOException {
        environment.putAll(kubespray.environment());
        environment.put("JANGADA_PASSWORD", "a passphrase");
        for (String command : commands()) {
            run(command.replace("$PWD", folder.toString())
                    .replace("10.0.0.11", hosts.host("node1").address())
                    .replaceAll("(?<= )shop", folder + "/shop"));
        }
        assertThat(hosts.host("node1").has("/etc/kubernetes")).isFalse();
        assertThat(hosts.host("node1").has("/tmp/releases")).isFalse();
    }

    /** Runs a line of the page. What it does not have to say to a person is added: keys of the hosts, and the stand-in. */
    private void run(String command) throws IOException {
        List<String> words = List.of(command.split(" "));
        switch (words.getFirst()) {
            case "export" -> {
                String[] variable = words.get(1).split("=", 2);
                environment.put(variable[0], variable[1]);
            }
            case "jangada" -> jangada(words.subList(1, words.size()));
            case "ssh" -> shell(command.replaceFirst("ssh", "ssh -F " + hosts.sshConfiguration()));
            case "kubectl" -> {
                String result = shell(command.replaceFirst(
                        "kubectl", Parts.path("kubectl") + " --kubeconfig=" + environment.get("KUBECONFIG")));
                assertThat(result).contains("greeting");
            }
            default -> throw new AssertionError("the page has another program: " + command);
        }
    }

    private static String shell(String command) {
        return CommandResult.of(List.of("bash", "-c", command), new byte[0]).orFail();
    }

    private void jangada(List<String> given) throws IOException {
        var words = new ArrayList<>(given);
        words.add("--yes");
        // It is read from the environment of the process, which is that of the tests.
        Optional.ofNullable(environment.get("KUBECONFIG"))
                .ifPresent(file -> words.addAll(List.of("--kubeconfig", file)));
        boolean isInit = given.subList(0, 2).equals(List.of("cluster", "init"));
        if (isInit) {
            words.addAll(List.of("--set", "ansible_ssh_private_key_file=" + hosts.privateKey()));
            // The lab may run on a machine with the old control groups, and its kubelets are told so too.
            words.addAll(List.of("--set", "kubelet_fail_cgroup_v1=false"));
            words.addAll(List.of("--set", "ansible_ssh_common_args=-o UserKnownHostsFile=" + hosts.knownHosts()));
        }
        CliResult ran = CliResult.withEnvironment(environment, false, words.toArray(String[]::new));
        String said = String.join(" ", words) + "\n" + ran.out() + ran.err();
        if (given.subList(0, 2).equals(List.of("cluster", "install"))) {
            // The lab's Kubernetes is newer than that of the release.
            assertThat(ran.code()).as(said).isEqualTo(3);
            assertThat(ran.out())
                    .as(said)
                    .containsPattern("Nodes +1 of 1 ready")
                    .containsPattern("System Pods +3 of 3 ready")
                    .containsPattern("DNS +responds")
                    .containsPattern("etcd +1 of 1 ready")
                    .contains("(the inventory specifies 1.35.4)");
        } else {
            assertThat(ran.code()).as(said).isZero();
        }
        if (given.subList(0, 2).equals(List.of("cluster", "reset"))) {
            // That of the page is not verified, and the one that the first reset makes is of a cluster that is gone.
            assertThat(ran.err()).as(said).contains("Created and verified backup", "is pinned until");
        }
        if (isInit) {
            Path settings = folder.resolve("shop/jangada.yaml");
            Files.writeString(
                    settings,
                    Files.readString(settings)
                            .replaceFirst("(?m)^kubespray:$", "")
                            .replaceFirst("(?m)^  release: .*$", kubespray.settings("2.31.0")));
        }
    }

    private static List<String> commands() throws IOException {
        var commands = new ArrayList<String>();
        boolean isShell = false;
        for (String line : Files.readAllLines(PAGE)) {
            if (line.startsWith("```")) {
                isShell = line.equals("```sh");
            } else if (isShell) {
                commands.add(line);
            }
        }
        assertThat(commands).hasSizeGreaterThan(15);
        return commands;
    }
}
