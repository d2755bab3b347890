package dev.jangada.cli.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.kube.model.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which cluster {@code etcd restore} makes, and what it says is left to do. */
@Tag("gate")
@Tag("etcd")
class EtcdRestoreCommandTest {

    private static final String THREE = "a=https://10.0.0.1:2380,b=https://10.0.0.2:2380,c=https://10.0.0.3:2380";

    @TempDir
    private Path folder;

    /** A snapshot of Kubernetes' data. */
    private Path snapshot;

    @BeforeEach
    void unpack() throws IOException {
        snapshot = folder.resolve("snap.db");
        try (InputStream packed = Objects.requireNonNull(CliResult.class.getResourceAsStream("samples/etcd.db.gz"));
                InputStream plain = new GZIPInputStream(packed)) {
            Files.copy(plain, snapshot);
        }
    }

    private JsonNode restored(String... more) throws IOException {
        CliResult ran = CliResult.jangada(Stream.concat(
                        Stream.of("etcd", "restore", snapshot.toString(), "-o", "json", "--initial-cluster", THREE),
                        Stream.of(more))
                .toArray(String[]::new));
        assertThat(ran.code()).as(ran.err()).isZero();
        return Json.mapper().readTree(ran.out());
    }

    private JsonNode all(String directory, String... more) throws IOException {
        return restored(Stream.concat(
                        Stream.of("--all-members", folder.resolve(directory).toString()), Stream.of(more))
                .toArray(String[]::new));
    }

    private JsonNode one(String name, String... more) throws IOException {
        return restored(Stream.concat(
                        Stream.of(
                                "--name",
                                name,
                                "--data-dir",
                                folder.resolve(name).toString()),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    /** Or a host that still has the data of an earlier one would be let in. */
    @Test
    void everyRestoreMakesAClusterOfItsOwn() throws IOException {
        JsonNode first = all("first");
        JsonNode second = all("second");
        assertThat(first.path("clusterId")).isNotEqualTo(second.path("clusterId"));
        assertThat(first.path("token")).isNotEqualTo(second.path("token"));
        assertThat(all("named", "--initial-cluster-token", "k8s_etcd")
                        .path("token")
                        .asText())
                .isEqualTo("k8s_etcd");
    }

    @Test
    void hostsThatRestoreTheirOwnMemberMakeOneCluster() throws IOException {
        JsonNode a = one("a");
        assertThat(one("b").path("clusterId")).isEqualTo(a.path("clusterId"));
        // Other revisions are other data, which must not meet.
        assertThat(one("c", "--bump-revision", "0").path("clusterId")).isNotEqualTo(a.path("clusterId"));
    }

    @Test
    void whatIsLeftToDoNamesTheSourceAsItWasGiven() throws IOException {
        var _ = all("new");
        String directory = folder.resolve("new/a").toString();
        CliResult ran = CliResult.jangada(
                "etcd",
                "restore",
                directory,
                "--data-dir",
                folder.resolve("again").toString());
        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ran.out())
                .contains("jangada diff etcd:" + directory + " live")
                // Kubelet ends the pods of manifests that are gone, so it must still be running then.
                .containsSubsequence(
                        "/etc/kubernetes/manifests", "systemctl stop kubelet", "--no-block", "start kubelet");
    }

    /** A person must say yes; a script has said it with the option. */
    @Test
    void theOnlyCopyIsRestoredAfterAQuestion() throws IOException {
        byte[] bytes = Files.readAllBytes(snapshot);
        bytes[bytes.length - 1] ^= 1;
        Path only = Files.write(folder.resolve("only.db"), bytes);
        Path data = folder.resolve("data");
        String[] command = {"etcd", "restore", only.toString(), "--data-dir", data.toString(), "--skip-hash-check"};
        CliResult no = CliResult.typing(Map.of(), "\n", command);
        assertThat(no.code()).isEqualTo(5);
        assertThat(no.err()).contains("does not match its content:").contains("Restore it anyway?");
        assertThat(data).doesNotExist();
        assertThat(CliResult.typing(Map.of(), "y\n", command).code()).isZero();
        assertThat(data).isNotEmptyDirectory();
    }
}
