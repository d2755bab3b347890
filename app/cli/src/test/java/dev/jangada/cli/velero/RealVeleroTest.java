package dev.jangada.cli.velero;

import static dev.jangada.cli.velero.VeleroSample.SAMPLE;
import static dev.jangada.cli.velero.VeleroSample.must;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Velero;
import dev.jangada.lab.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups that the real Velero writes now, with every sort of selection. */
@Tag("nightly")
@Tag("objects")
@Standalone
class RealVeleroTest {

    /**
     * A backup.
     *
     * @param added which of the objects that are created later it covers
     */
    private record Case(String name, String options, List<String> added) {
        Case(String name, String options, String... added) {
            this(name, options, List.of(added));
        }
    }

    private static final String MAP = "shop/new";
    private static final String OTHER_MAP = "other/new-elsewhere";
    private static final String ROLE = "new-role";

    private static final List<Case> CASES = List.of(
            new Case("shop", "--include-namespaces=shop", MAP),
            new Case("pattern", "--include-namespaces=sh*", MAP),
            new Case("except", "--exclude-namespaces=shop", OTHER_MAP),
            new Case("cluster", "--include-namespaces=shop --include-cluster-resources", MAP, ROLE),
            new Case("no-cluster", "--include-cluster-resources=false", MAP, OTHER_MAP),
            new Case("kinds", "--include-resources=deploy,pods,clusterroles", ROLE),
            new Case("except-kinds", "--exclude-resources=cm,wd,rs", ROLE),
            new Case("scoped", "--include-namespace-scoped-resources=cm", MAP, OTHER_MAP),
            new Case(
                    "scoped-cluster",
                    "--include-namespaces=other --include-cluster-scoped-resources=*",
                    OTHER_MAP,
                    ROLE),
            new Case("label", "--selector=app=web", MAP),
            new Case("labels", "--or-selector=app=db or app in (web,shop)", MAP));

    @TempDir
    private Path folder;

    @Test
    void backupsAreComparedWithinTheirSelectionAndRestored() throws IOException {
        try (ControlPlane source = ControlPlane.start();
                S3Gateway s3 = S3Gateway.start()) {
            createSample(source);
            s3.createBucket("velero");
            Path downloaded = folder.resolve("shop-data.tar.gz");
            try (var velero = new Velero(source, s3, "velero", "prod")) {
                assertThat(velero.backUp("all")).isEqualTo("Completed");
                for (Case each : CASES) {
                    assertThat(velero.backUp(each.name(), each.options().split(" (?=--)")))
                            .as(each.name())
                            .isEqualTo("Completed");
                }
                assertThat(velero.backUp("partial", "--include-namespaces=shop,missing"))
                        .isEqualTo("PartiallyFailed");
                var _ = velero.run("backup", "download", "shop", "--output=" + downloaded)
                        .orFail();
                var _ = Files.writeString(
                        folder.resolve("backup.json"),
                        velero.run("backup", "get", "shop", "--output=json").orFail());
            }
            Path location = s3.data().resolve("velero/prod");
            if ("1".equals(System.getenv("JANGADA_WRITE_VELERO"))) {
                Path golden = Files.createDirectories(SAMPLE.resolve("backups/shop"));
                for (String file : List.of("shop.tar.gz", "velero-backup.json")) {
                    Files.copy(
                            location.resolve("backups/shop/" + file),
                            golden.resolve(file),
                            StandardCopyOption.REPLACE_EXISTING);
                }
            }

            var _ = must(source, "diff", "velero:" + location + "#all", "live", "--exclude-namespaces=velero");
            create(source, "create configmap new -n shop");
            create(source, "label configmap new -n shop app=web");
            create(source, "create configmap new-elsewhere -n other");
            create(source, "create clusterrole new-role --verb=get --resource=pods");
            for (Case each : CASES) {
                assertThat(VeleroSample.differences(source, "velero:" + location + "#" + each.name()))
                        .as(each.name())
                        .containsExactlyInAnyOrderElementsOf(each.added());
            }
            // Without filters, Velero 1.18.3 stores only the cluster-scoped objects that others need: its own exclusion
            // of
            // VolumeSnapshotContents turns off its default. So a new ClusterRole is no difference.
            assertThat(must(source, "get", "clusterroles", "-o", "name", "--from", "velero:" + location + "#all")
                            .out())
                    .contains("/shop\n")
                    .doesNotContain("/other\n");
            assertThat(VeleroSample.differences(source, "velero:" + location + "#all"))
                    .containsExactlyInAnyOrder(MAP, OTHER_MAP);
            assertThat(CliResult.jangada(source.kubeconfig(), "diff", "velero:" + location + "#partial", "live")
                            .code())
                    .isEqualTo(3);
            assertThat(VeleroSample.differences(source, "velero:" + downloaded)).isEmpty();
            Files.move(folder.resolve("backup.json"), folder.resolve("velero-backup.json"));
            assertThat(VeleroSample.differences(source, "velero:" + downloaded)).containsExactly(MAP);

            try (ControlPlane target = ControlPlane.start()) {
                VeleroSample.assertRestores("velero:" + location + "#shop", target);
            }
        }
    }

    private static void createSample(ControlPlane cluster) {
        var _ = cluster.kubectl(
                        "create", "-f", SAMPLE.resolve("definition.yaml").toString())
                .orFail();
        cluster.awaitEstablished("widgets.shop.example");
        var _ = cluster.kubectl("create", "-f", SAMPLE.resolve("objects.yaml").toString())
                .orFail();
        String shop = "/api/v1/namespaces/shop/";
        Wait.until(
                Duration.ofMinutes(2),
                () -> !cluster.api().get(shop + "pods").path("items").isEmpty()
                        && cluster.api()
                                .get(shop + "persistentvolumeclaims/data")
                                .at("/status/phase")
                                .asText()
                                .equals("Bound"),
                () -> new IllegalStateException("the sample has no Pod, or its PVC is not bound"));
    }

    private static void create(ControlPlane cluster, String command) {
        var _ = cluster.kubectl(command.split(" ")).orFail();
    }
}
