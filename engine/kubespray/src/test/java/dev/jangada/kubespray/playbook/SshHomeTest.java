package dev.jangada.kubespray.playbook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real {@code ssh} prints its effective options, without connecting. */
@Tag("release")
@Tag("installation")
@Tag("lab")
class SshHomeTest {

    @TempDir
    private Path folder;

    @Test
    void sshUsesTheFilesOfHomeAndTheUsersOwnSettingsWin() throws IOException {
        Path home = folder.resolve("other home");
        Path ssh = Files.createDirectories(home.resolve(".ssh"));
        Files.writeString(ssh.resolve("config"), "Host node2\n  UserKnownHostsFile /own/known_hosts\n");
        Files.createFile(ssh.resolve("id_ed25519"));
        assertThat(SshHome.configuration(home, home, folder)).isEmpty();
        Path file = SshHome.configuration(home, folder, folder).orElseThrow();
        assertThat(options(file, "node1"))
                .contains(
                        "userknownhostsfile " + ssh.resolve("known_hosts"),
                        "identityfile " + ssh.resolve("id_ed25519"));
        assertThat(options(file, "node2")).contains("userknownhostsfile /own/known_hosts\n");
    }

    private static String options(Path file, String host) {
        return CommandResult.of(List.of(Parts.path("ssh").toString(), "-G", "-F", file.toString(), host), new byte[0])
                .orFail();
    }
}
