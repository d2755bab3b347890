package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.FakeKineDatabase;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.hosts.HostCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The archive needs nothing but a Linux: not even root could install something on this host. */
@Tag("release")
@Tag("packages")
@Standalone
@Tag("root")
@Timeout(300)
final class ArchiveTest {

    @Test
    void itNeedsNothingElse(@TempDir Path folder) throws IOException, SQLException {
        try (HostCluster hosts = HostCluster.start(options -> options.masters(1).sshOnly())) {
            var host = new PackageHost(hosts.host("node1"));
            host.take(".tar.gz", "tar", "-xz", "-C", "/opt");
            host.must("mv /opt/jangada-* /opt/jangada");
            String jangada = "/opt/jangada/bin/jangada ";

            assertThat(host.must(jangada + "--version"))
                    .matches("jangada \\Q" + PackageHost.VERSION
                            + "\\E \\(commit \\p{XDigit}{9,}(-dirty)?, 20\\d\\d-\\d\\d-\\d\\d\\) with Java 25\\S*\\R");
            assertThat(host.must(jangada + "demo --lang pt-BR")).contains("backup");
            byte[] kubectl = Files.readAllBytes(Parts.path("kubectl"));
            var _ = host.host()
                    .run(kubectl, "sh", "-c", "cat >/usr/local/bin/kubectl; chmod +x /usr/local/bin/kubectl")
                    .orFail();
            assertThat(host.must(jangada
                            + "serve --from etcd:/root/.cache/jangada/demo/today.db -- kubectl get namespaces -o name"))
                    .contains("namespace/");
            // SQLite's native library must not need a temporary directory that allows programs.
            var _ = host.host()
                    .run(sqliteDatabase(folder), "sh", "-c", "cat >/root/state.db")
                    .orFail();
            host.must("mkdir /noexec && mount -t tmpfs -o noexec tmpfs /noexec");
            assertThat(host.must(
                            "TMPDIR=/noexec " + jangada + "get namespaces -o name --from etcd:/root/state.db 2>&1"))
                    .isEqualTo("namespace/default\n");
            host.must("ls /opt/jangada/docs/en/backup.md /opt/jangada/share/man/pt_BR/man1/jangada-backup-create.1");
            assertThat(host.must("cat /opt/jangada/share/sbom.cdx.json"))
                    .contains("\"openjdk\"", "\"jackson-databind\"", "\"sqlite-jdbc\"", "\"name\" : \"jangada\"");
        }
    }

    private static byte[] sqliteDatabase(Path folder) throws IOException, SQLException {
        try (var kine = new FakeKineDatabase(folder.resolve("state.db"))) {
            kine.create("/registry/namespaces/default", """
                    {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"default"}}""".getBytes(StandardCharsets.UTF_8));
            kine.execute("PRAGMA journal_mode = DELETE");
        }
        return Files.readAllBytes(folder.resolve("state.db"));
    }
}
