package dev.jangada.operations.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("objects")
class SourceNameTest {

    @TempDir
    Path folder;

    @Test
    void readsWhatAUserWrites() {
        assertThat(SourceName.parse("live")).isEqualTo(new SourceName.Live(Optional.empty()));
        assertThat(SourceName.parse("live:admin@prod")).isEqualTo(new SourceName.Live(Optional.of("admin@prod")));
        assertThat(SourceName.parse("dump:-")).isEqualTo(new SourceName.Dump(Path.of("/dev/stdin")));
        assertThat(SourceName.parse("backup:latest@7")).isEqualTo(SourceName.StoredBackup.LATEST.atRevision(7));
    }

    @Test
    void aFileThatEndsLikeARevisionIsMeantIfItExists() throws IOException {
        Path file = Files.writeString(folder.resolve("snap.db"), "");
        assertThat(SourceName.parse("etcd:" + file + "@12"))
                .isEqualTo(new SourceName.EtcdFile(file, OptionalLong.of(12)));
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> SourceName.parse("etcd:" + file + "@noon"))
                .matches(problem -> problem.code().equals("no-revision"));
        Path other = Files.writeString(folder.resolve("snap.db@12"), "");
        assertThat(SourceName.parse("etcd:" + other)).isEqualTo(new SourceName.EtcdFile(other, OptionalLong.empty()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "live",
                "live:admin@prod",
                "dump:a@now",
                "etcd:a@now",
                "etcd:me@host/a.db",
                "etcd:a.db@3",
                "backup:1f@3",
                "backup:latest@3",
                "backup:@3",
                "backup:@now",
                "backup:1f@2026-12-24T17:32:05Z"
            })
    void aNameIsPrintedAsItWasWritten(String text) {
        assertThat(SourceName.parse(text)).hasToString(text);
    }

    @Test
    void aFileThatEndsLikeATimeIsMeantIfItExists() throws IOException {
        Files.writeString(folder.resolve("snap.db"), "");
        Path file = Files.writeString(folder.resolve("snap.db@now"), "");

        assertThat(SourceName.parse("etcd:" + file)).isEqualTo(new SourceName.EtcdFile(file));
    }

    @Test
    void anAbsoluteNameMeansTheSameEverywhere() {
        Path here = Path.of("").toAbsolutePath();
        assertThat(SourceName.parse("dump:a/../b").absolute()).hasToString("dump:" + here.resolve("b"));
        assertThat(SourceName.parse("etcd:x.db@3").absolute()).hasToString("etcd:" + here.resolve("x.db") + "@3");
        assertThat(SourceName.parse("live:a").absolute()).hasToString("live:a");
    }
}
