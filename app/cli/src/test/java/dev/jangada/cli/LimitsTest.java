package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.JavaCommand;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.crypto.ScryptCost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** At the limits of this program, the message names the limit and a way on that destroys nothing. */
@Tag("gate")
@Tag("objects")
class LimitsTest {

    @TempDir
    Path folder;

    @Test
    @Tag("lab")
    @Tag("release")
    void aSmallHeapIsNotBlamedOnTheKey() throws IOException {
        Path password = Files.writeString(folder.resolve("password"), "a-long-enough-passphrase");
        Files.setPosixFilePermissions(password, PosixFilePermissions.fromString("rw-------"));
        String repository = folder.resolve("repository").toString();
        Repository.init(
                        new LocalBackend(Path.of(repository)),
                        Files.readString(password).toCharArray(),
                        RepositoryOptions.defaults().withNewKeyCost(ScryptCost.DEFAULT))
                .repository()
                .close();

        try (ChildJvm child = JavaCommand.of(Main.class)
                .withOptions("-Xmx48m", "-XX:TieredStopAtLevel=1")
                .withEnvironment("XDG_STATE_HOME", folder.resolve("state").toString())
                .withEnvironment("XDG_CACHE_HOME", folder.resolve("cache").toString())
                .start("backup", "list", "-r", repository, "--password-file", password.toString(), "--lang", "en")) {
            CommandResult ended = child.awaitEnd(Duration.ofMinutes(1));

            assertThat(ended.exit()).isEqualTo(1);
            assertThat(ended.stderr()).contains("JANGADA_JAVA_OPTS=-Xmx128m").doesNotContain("delete");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.3.0", "3.8.0", "4.0.0"})
    void anUnsupportedEtcdIsReadWithAWarningAndWrittenOnlyOnRequest(String version)
            throws IOException, NoSuchAlgorithmException {
        String sample = Files.readString(SampleDumps.unpack().resolve("etcd.db"), StandardCharsets.ISO_8859_1);
        byte[] data = sample.substring(0, sample.length() - 32)
                .replaceAll("(storageVersion|clusterVersion)3\\.\\d\\.0", "$1" + version)
                .getBytes(StandardCharsets.ISO_8859_1);
        Path snapshot = Files.write(folder.resolve("snapshot.db"), data);
        Files.write(snapshot, MessageDigest.getInstance("SHA-256").digest(data), StandardOpenOption.APPEND);
        Path restored = folder.resolve("restored");

        CliResult read = CliResult.jangada("get", "namespaces", "--from", "etcd:" + snapshot);
        CliResult refused =
                CliResult.jangada("etcd", "restore", snapshot.toString(), "--data-dir", restored.toString());

        assertThat(read.code()).isZero();
        assertThat(read.err()).contains("etcd " + version, "3.4 to 3.7");
        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.err()).contains("--allow-unsupported-version");
        assertThat(restored).doesNotExist();
        assertThat(CliResult.jangada(
                                "etcd",
                                "restore",
                                snapshot.toString(),
                                "--data-dir",
                                restored.toString(),
                                "--allow-unsupported-version")
                        .code())
                .isZero();
    }
}
