package dev.jangada.cli.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Manifests have what somebody chose to write down, and say nothing of other namespaces. */
@Tag("gate")
@Tag("objects")
class ManifestsBesideADumpTest {

    private static final String MAP = "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: %s}}\n";

    private static final String JSON =
            "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"%s\", \"namespace\":"
                    + " \"%s\"}}\n";

    @Test
    void areComparedWhereTheyHaveObjects(@TempDir Path folder) throws IOException {
        Path all = Files.writeString(
                folder.resolve("all.yaml"),
                MAP.formatted("one", "shop") + MAP.formatted("two", "shop") + MAP.formatted("one", "other"));
        Path some = Files.writeString(folder.resolve("some.yaml"), MAP.formatted("one", "shop"));
        // As the guide's script wrote it; what Jangada dumps from manifests are manifests again.
        Path dump = Files.createDirectory(folder.resolve("dump"));
        Files.writeString(
                dump.resolve("cluster-dump.json"),
                JSON.formatted("one", "shop") + JSON.formatted("two", "shop") + JSON.formatted("one", "other"));

        CliResult beside = CliResult.jangada("diff", "dump:" + some, "dump:" + dump);
        assertThat(beside.code()).isEqualTo(6);
        assertThat(beside.out()).startsWith("+ ConfigMap shop/two\n1 added").contains("objects excluded by: -n shop");
        assertThat(CliResult.jangada("diff", "dump:" + some, "dump:" + dump, "-n", "*")
                        .out())
                .contains("+ ConfigMap other/one");
        // Two of them are what their authors wanted, wherever that is.
        assertThat(CliResult.jangada("diff", "dump:" + some, "dump:" + all).out())
                .contains("+ ConfigMap other/one");
    }

    /** {@code --quiet} is for hints, and this is none. */
    @Test
    void whatIsNoObjectIsSaidToWhoWantsNoHints(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("all.yaml"), MAP.formatted("one", "shop"));
        Files.writeString(folder.resolve("values.yaml"), "replicas: 3\n");
        CliResult ran = CliResult.jangada("-q", "get", "cm", "-A", "--from", "dump:" + folder);
        assertThat(ran.code()).isZero();
        assertThat(ran.err()).contains("warning: ", "one document is not a Kubernetes object");
    }
}
