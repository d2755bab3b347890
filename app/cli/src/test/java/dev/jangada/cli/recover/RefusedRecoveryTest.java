package dev.jangada.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.lab.SshServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code recover} does not do, also with {@code --yes}. */
@Tag("gate")
@Tag("recovery")
class RefusedRecoveryTest {

    @TempDir
    Path folder;

    private Path inventory(int port) throws IOException {
        return Files.writeString(folder.resolve("hosts.yaml"), """
            all:
              vars: {ansible_port: %d, ansible_ssh_common_args: -F none -o UserKnownHostsFile=%s}
              children:
                kube_control_plane: {hosts: {node1: {ansible_host: 127.0.0.1}}}
                etcd: {hosts: {node1: {}}}
            """.formatted(port, folder.resolve("known_hosts")));
    }

    private CliResult run(Path inventory) {
        return CliResult.withEnvironment(
                Map.of("HOME", folder.toString(), "XDG_STATE_HOME", folder.toString()),
                false,
                "recover",
                "run",
                "--yes",
                "--inventory",
                inventory.toString());
    }

    @Tag("lab")
    @Test
    @Tag("release")
    void anUnknownHostIsNotConnected() throws IOException {
        try (SshServer server = SshServer.start()) {
            CliResult refused = run(inventory(server.port()));
            assertThat(refused.code()).as(refused.err()).isEqualTo(5);
            assertThat(refused.out()).contains("! ", "node1", "SHA256:");
            assertThat(folder.resolve("known_hosts")).doesNotExist();
        }
    }

    @Test
    void anInventoryOfOthersIsNotRead() throws IOException {
        Path inventory = inventory(1);
        Files.setPosixFilePermissions(inventory, PosixFilePermissions.fromString("rw-rw-rw-"));
        CliResult refused = run(inventory);
        assertThat(refused.code()).as(refused.err()).isEqualTo(5);
        assertThat(refused.err()).contains(inventory.toString());
    }
}
