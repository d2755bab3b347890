package dev.jangada.cli.velero;

import static dev.jangada.cli.velero.VeleroSample.SAMPLE;
import static dev.jangada.cli.velero.VeleroSample.differences;
import static dev.jangada.cli.velero.VeleroSample.must;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores a stored backup that the real Velero wrote. */
@Tag("release")
@Tag("objects")
@Standalone
class VeleroRestoreTest {

    @TempDir
    private Path folder;

    @Test
    void restoresWithAnEmptyDiffAndPrunesOnlyWhatItCovers() throws IOException {
        String backup = "velero:" + SAMPLE + "#latest";
        String dump = "dump:" + folder.resolve("dump");
        String unknown =
                "velero:" + Files.copy(SAMPLE.resolve("backups/shop/shop.tar.gz"), folder.resolve("shop-data.tar.gz"));
        try (ControlPlane cluster = ControlPlane.start()) {
            VeleroSample.assertRestores(backup, cluster);
            for (String command : new String[] {
                "create configmap extra -n shop",
                "create configmap cache -n shop",
                "label configmap cache -n shop velero.io/exclude-from-backup=true",
                "create configmap elsewhere -n default",
                "create clusterrole other --verb=get --resource=pods"
            }) {
                var _ = cluster.kubectl(command.split(" ")).orFail();
            }
            var _ = must(cluster, "dump", folder.resolve("dump").toString(), "--all-kinds", "--from", backup);

            assertThat(differences(cluster, backup)).containsExactly("shop/extra");
            assertThat(folder.resolve("dump/dump.json")).content().contains("\"formatVersion\": 2");
            assertThat(differences(cluster, dump)).containsExactly("shop/extra");
            assertThat(differences(cluster, unknown)).isEmpty();

            assertThat(must(cluster, "restore", "--from", unknown, "--prune", "--yes")
                            .err())
                    .contains("velero-backup.json", "--volumes provision");
            assertThat(differences(cluster, backup)).containsExactly("shop/extra");

            String plan = folder.resolve("plan").toString();
            var _ = CliResult.jangada(
                    cluster.kubeconfig(), "restore", "plan", "--from", backup, "--prune", "--save", plan);
            var _ = must(cluster, "restore", "--plan-file", plan, "--yes", "--confirm", "1");
            assertThat(differences(cluster, backup)).isEmpty();
            assertThat(cluster.api().answers("/api/v1/namespaces/shop/configmaps/cache"))
                    .isTrue();
        }
    }
}
