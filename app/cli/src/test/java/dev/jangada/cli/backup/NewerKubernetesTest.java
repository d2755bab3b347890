package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.PackagedProgram;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.JavaCommand;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that is newer than Jangada. The API server is real, and the program's tables lack a kind and a field that it stores. */
@Tag("release")
@Tag("backup")
@Standalone
final class NewerKubernetesTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @Test
    void whatCannotBeDecodedFromEtcdIsReadFromTheApiServerEveryNight(@TempDir Path folder) throws IOException {
        Path tables = folder.resolve("tables");
        writeWithout(
                tables,
                "dev/jangada/kube/storage/proto/wire-schema.txt",
                "(?m)^kind \\S+ PriorityClass .*\n| 2\\?:data:\\{s(?= 3\\?:binaryData)");
        writeWithout(tables, "dev/jangada/kube/model/builtin-kinds.txt", "(?m)^PriorityClass .*\n");
        JavaCommand older = PackagedProgram.command().withOptions("-Xbootclasspath/a:" + tables);
        try (ControlPlane cluster = ControlPlane.start()) {
            BackupFixture fixture = BackupFixture.onDirectory(folder, cluster);
            fixture.init();
            var _ = cluster.kubectl("create", "priorityclass", "urgent", "--value=4711")
                    .orFail();
            var _ = cluster.kubectl("create", "configmap", "fruit", "--from-literal=name=caju")
                    .orFail();

            cluster.etcd().save(folder.resolve("snapshot.db"));
            try (ChildJvm get = fixture.start(
                    older,
                    "get",
                    "--from",
                    "etcd:" + folder.resolve("snapshot.db"),
                    "configmaps,priorityclasses",
                    "-n",
                    "default",
                    "-o",
                    "yaml")) {
                assertThat(get.awaitEnd(TIMEOUT).stdout())
                        .contains("name: fruit")
                        .doesNotContain("caju", "value: 4711");
            }

            // The second backup takes unchanged objects from the first.
            for (int night = 0; night < 2; night++) {
                try (ChildJvm create = fixture.start(older, "backup", "create")) {
                    CommandResult result = create.awaitEnd(TIMEOUT);
                    assertThat(result.exit())
                            .as(result.stdout() + result.stderr())
                            .isZero();
                }
                assertThat(fixture.must("get", "--from", "backup:latest", "priorityclass", "urgent", "-o", "yaml"))
                        .contains("value: 4711");
                assertThat(fixture.must(
                                "get", "--from", "backup:latest", "configmap", "fruit", "-n", "default", "-o", "yaml"))
                        .contains("name: caju");
            }
        }
    }

    private static void writeWithout(Path directory, String resource, String regex) throws IOException {
        try (InputStream in = Objects.requireNonNull(ClassLoader.getSystemResourceAsStream(resource))) {
            Path file = directory.resolve(resource);
            Files.createDirectories(file.getParent());
            Files.writeString(file, new String(in.readAllBytes(), StandardCharsets.UTF_8).replaceAll(regex, ""));
        }
    }
}
