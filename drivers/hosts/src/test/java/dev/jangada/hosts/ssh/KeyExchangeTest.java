package dev.jangada.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.SshServer;
import dev.jangada.lab.Standalone;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys of a cluster's CAs are transferred, so a recorded connection must stay safe from quantum computers. */
@Tag("release")
@Tag("hosts")
@Standalone
class KeyExchangeTest {
    @Test
    void postQuantumExchangesComeFirstAndTheCheapOneBeforeTheOther(@TempDir Path home) {
        // The plus sign adds to OpenSSH's defaults, and so overrides the lab's limit.
        try (SshServer server = SshServer.start("KexAlgorithms +curve25519-sha256", "LogLevel DEBUG2");
                var user = new TestUser(home)) {
            user.newKey("id_ed25519", "ed25519", "", server);

            assertThat(user.connect(server).output("echo", "connected")).isEqualTo("connected");

            assertThat(server.log())
                    .contains("KEX algorithms: mlkem768x25519-sha256,sntrup761x25519-sha512,")
                    .containsPattern("kex: algorithm: (mlkem768|sntrup761)x25519");
        }
    }
}
