package dev.jangada.kubespray.playbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.kube.model.Json;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.plan.WrittenInventories;
import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.kubespray.toolchain.Toolchain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fake Python records how it was started, and prints what the test wants. */
@Tag("release")
@Tag("installation")
@Tag("lab")
class PlaybookRunnerTest {

    private static final Path INVENTORY =
            Path.of(System.getProperty("jangada.root"), "engine/kubespray/src/test/inventories/password.yaml");

    private static final String FAKE_PYTHON = """
        #!/bin/bash
        cd "${0%/*}"
        printf '%s\\n' "$@" >arguments
        env >environment
        while [ $# -gt 0 ]; do
          [ "$1" != --become-password-file ] || cp --preserve=mode "$2" password
          shift
        done
        cat <<END
        fatal: [node1]: FAILED! => {"stdout_lines": [
            "-----BEGIN EC PRIVATE KEY-----",
            "MHcCAQEEIPlanted",
            "-----END EC PRIVATE KEY-----"], "cmd": "echo Planted-Secret-17"}
        $JANGADA_EVENTS{"event": "task", "name": "Join with abcdef.0123456789abcdef"}
        $JANGADA_EVENTS{"event": "ta[WARNING]: something else
        $JANGADA_EVENTS{"event": "result", "host": "node1", "status": "failed", "cause": {"msg": "no: Planted-Secret-17"}}
        END
        # More than a pipe holds.
        head -c 100000 /dev/zero | tr '\\0' x && echo && touch finished
        exit 2
        """;

    @TempDir
    private Path folder;

    private final List<String> printed = new ArrayList<>();
    private final List<PlaybookEvent> events = new ArrayList<>();

    @BeforeEach
    void run() throws IOException {
        int exit = run(new PlaybookListener() {
            @Override
            public void on(PlaybookEvent event) {
                events.add(event);
            }

            @Override
            public void printed(String line) {
                printed.add(line);
            }
        });
        assertThat(exit).isEqualTo(2);
    }

    private int run(PlaybookListener listener) throws IOException {
        Path python = Files.writeString(folder.resolve("python"), FAKE_PYTHON);
        Files.setPosixFilePermissions(python, PosixFilePermissions.fromString("rwx------"));
        var release = KubesprayReleases.of("2.31.0");
        var runner = new PlaybookRunner(
                new Toolchain(release, folder, "0", python, Json.object()),
                INVENTORY,
                folder.resolve("facts"),
                new Passwords(Map.of(), Map.of(Passwords.Kind.BECOME, "Typed-Secret-61")),
                SecretMask.of(new PlannedCluster(WrittenInventories.read(INVENTORY), release)));
        return runner.run(
                Playbook.of("cluster.yml").on(List.of("node1", "node2")).with(Map.of("reset_nodes", false)),
                folder.resolve("run"),
                listener);
    }

    /** Without a reader, Ansible would break off in the middle of a task. */
    @Test
    void ansibleEndsItsTaskIfTheDiskIsFullHere() throws IOException {
        Files.delete(folder.resolve("finished"));
        var fullDisk = new PlaybookListener() {
            @Override
            public void on(PlaybookEvent event) {
                throw new IllegalStateException("no space left");
            }

            @Override
            public void printed(String line) {
                // Only events are written.
            }
        };
        assertThatThrownBy(() -> run(fullDisk)).hasMessage("no space left");
        assertThat(folder.resolve("finished")).exists();
    }

    @Test
    void noSecretIsPrintedReportedOrAnArgument() throws IOException {
        assertThat(events).extracting(event -> event.text("message")).containsExactly("", "no: ********");
        assertThat(printed).hasSize(6).contains("********");
        assertThat(String.valueOf(printed) + events + Files.readString(folder.resolve("arguments")))
                .doesNotContain("Planted", "Typed-Secret-61", "abcdef.0123456789abcdef");
    }

    /** A password that was typed is in a file that only this user can read, and only until Ansible has read it. */
    @Test
    void aTypedPasswordIsDeletedWhenAnsibleHasReadIt() throws IOException {
        Path password = folder.resolve("password");
        assertThat(password).hasContent("Typed-Secret-61");
        assertThat(Files.getPosixFilePermissions(password)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        try (Stream<Path> files = Files.walk(folder.resolve("run"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .extracting(file -> file.getFileName().toString())
                    .containsExactlyInAnyOrder("supervise.py", "jangada_events.py");
        }
    }

    @Test
    void ansibleChecksHostKeysAndHasItsOwnConfigurationAndFacts() throws IOException {
        assertThat(Files.readAllLines(folder.resolve("environment")))
                .contains(
                        "ANSIBLE_HOST_KEY_CHECKING=True",
                        "ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED=True",
                        "ANSIBLE_CONFIG=" + folder.resolve("ansible.cfg"),
                        "ANSIBLE_CACHE_PLUGIN_CONNECTION=" + folder.resolve("facts"))
                .noneMatch(variable -> variable.startsWith("JANGADA_PASSWORD") || variable.startsWith("AWS_"));
        assertThat(Files.readAllLines(folder.resolve("arguments")))
                .containsSequence("--limit", "node1,node2")
                .containsSequence("--extra-vars", "{\"reset_nodes\":false}")
                .endsWith(folder.resolve("cluster.yml").toString());
    }
}
