package dev.jangada.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a password for etcd travels. The host is one that no name server knows, so it goes nowhere here. */
@Tag("gate")
@Tag("cli")
class EtcdPasswordTest {

    @TempDir
    private Path folder;

    private String told(String endpoint) {
        CliResult ran = CliResult.withEnvironment(
                Map.of("ETCDCTL_USER", "root:caju"),
                false,
                "etcd",
                "save",
                folder.resolve("x.db").toString(),
                "--endpoints",
                endpoint);
        assertThat(ran.code()).isEqualTo(1);
        assertThat(ran.err()).doesNotContain("caju");
        return ran.err();
    }

    @Test
    void whoSendsItUnencryptedIsWarned() {
        assertThat(told("http://etcd.invalid:2379"))
                .contains("The connection to http://etcd.invalid:2379 is not encrypted");
        assertThat(told("https://etcd.invalid:2379")).doesNotContain("not encrypted");
        assertThat(told("http://127.0.0.1:1")).doesNotContain("not encrypted");
    }

    @Test
    void anEmptyFileIsNamed() throws IOException {
        Path empty = Files.writeString(folder.resolve("password"), "\r\n");
        CliResult ran = CliResult.jangada(
                "etcd",
                "save",
                folder.resolve("x.db").toString(),
                "--endpoints",
                "127.0.0.1:1",
                "--user",
                "root",
                "--password-file",
                empty.toString());
        assertThat(ran.code()).isEqualTo(1);
        assertThat(ran.err()).contains("The etcd password file " + empty + " is empty");
    }

    @Test
    void anAddressThatDoesNotSayIsTriedWithTls() {
        assertThat(told("etcd.invalid:2379"))
                .contains("https://etcd.invalid:2379")
                .doesNotContain("not encrypted");
    }
}
