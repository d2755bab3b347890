package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.SmallCluster;
import dev.jangada.cli.TestObjects;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Manifests that do not say their namespace, against a cluster: they mean what kubectl makes of them. */
@Tag("release")
@Tag("restore")
@Standalone
class ManifestsTest {

    private static final String NAMESPACE = "of-charts";
    private static final String CONFIG_MAPS = "/api/v1/namespaces/" + NAMESPACE + "/configmaps";

    private final ControlPlane cluster;

    @TempDir
    private Path folder;

    private String manifests = "";

    @SuppressWarnings("NullAway.Init") // JUnit fills the folder in
    ManifestsTest(@SmallCluster ControlPlane cluster) {
        this.cluster = cluster;
    }

    @BeforeEach
    void write() throws IOException {
        manifests = "dump:" + Files.writeString(folder.resolve("chart.yaml"), """
                # Source: shop/templates/settings.yaml
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: settings
                data: {currency: BRL, locale: pt-BR}
                """);
        if (!cluster.api().answers("/api/v1/namespaces/" + NAMESPACE)) {
            cluster.api().post("/api/v1/namespaces", TestObjects.object("Namespace", NAMESPACE));
        }
        for (String name : new String[] {"settings", "other"}) {
            if (isThere(name)) {
                cluster.api().delete(CONFIG_MAPS + "/" + name);
            }
        }
    }

    private CliResult restore(String... arguments) {
        return new RestoreCli(folder.resolve("state"), cluster.kubeconfig()).run(arguments);
    }

    private boolean isThere(String name) {
        return cluster.api().answers(CONFIG_MAPS + "/" + name);
    }

    @Test
    void pruningDeletesWhatIsNotInThemAndNothingElse() {
        JsonNode settings = RestoreCli.settings("BRL");
        cluster.api().post(CONFIG_MAPS, settings);
        cluster.api().post(CONFIG_MAPS, TestObjects.object("ConfigMap", "other"));

        CliResult diff = CliResult.jangada(
                cluster.kubeconfig(), "diff", manifests, "live", "-n", NAMESPACE, "--include-names", "settings");
        assertThat(diff.out()).contains("No differences");
        CliResult pruned = restore(
                "--from",
                manifests,
                "-n",
                NAMESPACE,
                "--include-names",
                "settings,other",
                "--prune",
                "--yes",
                "--confirm=1");

        assertThat(pruned.code()).as("%s\n%s", pruned.out(), pruned.err()).isZero();
        assertThat(isThere("settings")).isTrue();
        assertThat(isThere("other")).isFalse();
    }

    @Test
    void aPlanKnowsWhereTheyGo() {
        Path plan = folder.resolve("plan.jsonl");
        CliResult planned = restore("plan", "--from", manifests, "-n", NAMESPACE, "--save", plan.toString());
        assertThat(planned.out()).contains("+ ConfigMap " + NAMESPACE + "/settings");

        CliResult applied = restore("--plan-file", plan.toString(), "--yes");

        assertThat(applied.code()).as("%s\n%s", applied.out(), applied.err()).isZero();
        assertThat(isThere("settings")).isTrue();
    }

    @Test
    void lookingIntoAFileChoosesByNamespace() {
        assertThat(CliResult.jangada("get", "cm", "--from", manifests).out()).contains("settings");
        assertThat(CliResult.jangada("get", "cm", "-n", NAMESPACE, "--from", manifests)
                        .out())
                .doesNotContain("settings");
    }
}
