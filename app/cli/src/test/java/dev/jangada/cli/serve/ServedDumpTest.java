package dev.jangada.cli.serve;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.SampleDumps;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jangada itself as a client of its server: every object arrives as it is in the source. */
@Tag("gate")
@Tag("serve")
class ServedDumpTest {

    @Test
    void aServedDumpIsAClusterWithoutDifferences(@TempDir Path folder) {
        String before = "dump:" + SampleDumps.unpack().resolve("before");
        String after = "dump:" + SampleDumps.unpack().resolve("after");
        try (RunningServe server = RunningServe.start(folder, Map.of(), "--from", before)) {
            CliResult same = jangada(server.kubeconfig(), "diff", before, "live", "--all");
            assertThat(same.code()).as(same.out() + same.err()).isZero();
            CliResult other = jangada(server.kubeconfig(), "diff", after, "live");
            assertThat(other.code()).as(other.err()).isEqualTo(6);
            assertThat(server.end()).isZero();
            assertThat(server.kubeconfig()).doesNotExist();
        }
    }

    /** The command in a refusal is there to be copied into a shell, and a client may ask for any name. */
    @Test
    void commandsInRefusalsAreQuoted(@TempDir Path folder) throws Exception {
        String before = "dump:" + SampleDumps.unpack().resolve("before");
        try (RunningServe server = RunningServe.start(folder, Map.of(), "--from", before)) {
            HttpResponse<String> refused = server.get("/api/v1/namespaces/shop/pods/a%3B%24(reboot)/exec");
            assertThat(refused.statusCode()).isEqualTo(405);
            assertThat(refused.body()).contains("--include-names 'a;$(reboot)'");
        }
    }
}
