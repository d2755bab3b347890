package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores of releases that the real Helm has installed, and what Helm does afterwards. */
@Standalone
@Timeout(600)
@SuppressWarnings("NullAway.Init") // start() sets the field
class HelmReleaseTest {
    private static final String DOCS = "/api/v1/namespaces/docs";

    @TempDir
    Path folder;

    @AutoClose
    private final ControlPlane cluster = ControlPlane.start();

    private BackupFixture user;

    @BeforeEach
    void start() throws IOException {
        Path templates = Files.createDirectories(folder.resolve("chart/templates"));
        Files.writeString(folder.resolve("chart/Chart.yaml"), "{apiVersion: v2, name: wiki, version: 0.1.0}");
        Files.writeString(folder.resolve("chart/values.yaml"), "mode: first");
        Files.writeString(templates.resolve("all.yaml"), """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: "{{ .Release.Name }}", labels: {app.kubernetes.io/instance: "{{ .Release.Name }}"}}
            data: {mode: "{{ .Values.mode }}"}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: "{{ .Release.Name }}"}
            ---
            apiVersion: v1
            kind: ServiceAccount
            metadata:
              name: "{{ .Release.Name }}"
              namespace: default
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: "{{ .Release.Name }}-hook", annotations: {helm.sh/hook: pre-install}}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: "{{ .Release.Name }}"}
            spec:
              selector: {matchLabels: {app: "{{ .Release.Name }}"}}
              template:
                metadata: {labels: {app: "{{ .Release.Name }}"}}
                spec: {containers: [{name: wiki, image: wiki}]}
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            {{- if eq .Values.mode "broken" }}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: "{{ .Release.Name }}-added"}
            ---
            apiVersion: scheduling.k8s.io/v1
            kind: PriorityClass
            metadata: {name: "{{ .Release.Name }}-added"}
            value: 1
            {{- end }}
            """);
        helm("install wiki CHART --create-namespace");
        helm("upgrade wiki CHART --set mode=good");
        helm("install blog CHART");
        await(() -> cluster.api().answers(DOCS + "/persistentvolumeclaims/data-wiki-0")
                && cluster.api().answers(DOCS + "/persistentvolumeclaims/data-blog-0"));
        user = BackupFixture.onDirectory(folder, cluster);
        user.init();
        user.must("backup", "create");
    }

    private String helm(String line) {
        var words = new ArrayList<>(List.of(
                "env",
                "HOME=" + folder,
                Parts.path("helm").toString(),
                "--kubeconfig=" + cluster.kubeconfig(),
                "--namespace=docs"));
        words.addAll(List.of(
                line.replace("CHART", folder.resolve("chart").toString()).split(" ", -1)));
        return CommandResult.of(words, new byte[0]).orFail();
    }

    private String restore(String options) {
        return user.must(("restore --from backup:latest --yes " + options).split(" ", -1));
    }

    private String mode(String release) {
        return cluster.api()
                .get(DOCS + "/configmaps/" + release)
                .at("/data/mode")
                .asText();
    }

    private static void await(BooleanSupplier condition) {
        Wait.until(
                Duration.ofMinutes(2), condition, () -> new IllegalStateException("the controllers have not finished"));
    }

    @Test
    void afterABadUpgradeHelmContinuesFromTheRestoredRevision() {
        String history = helm("history wiki");
        helm("upgrade wiki CHART --set mode=broken");
        helm("upgrade blog CHART --set mode=broken");

        assertThat(restore("-n docs -l app.kubernetes.io/instance=wiki --existing replace --dry-run"))
                .contains(
                        "the next helm upgrade or helm rollback overwrites these objects",
                        "--release wiki -n docs --existing replace");
        assertThat(restore("--release wiki")).contains("add: --existing replace");
        assertThat(user.run("restore --from backup:latest --release wiki --existing replace --confirm=9".split(" "))
                        .err())
                .contains("deletes 1 object");
        assertThat(user.run("restore --from backup:latest --release wiki --existing replace --confirm=1".split(" "))
                        .err())
                .as("the number that the plan shows is accepted")
                .contains("--yes");
        assertThat(restore("--release wiki -n docs --existing replace --prune --confirm=3"))
                .doesNotContain("Helm keeps", "blog");

        assertThat(helm("history wiki")).isEqualTo(history);
        assertThat(cluster.api().answers(DOCS + "/configmaps/wiki-added")).isFalse();
        assertThat(cluster.kubectl("get", "priorityclasses").orFail())
                .contains("blog-added")
                .doesNotContain("wiki-added");
        assertThat(mode("blog")).isEqualTo("broken");
        helm("upgrade wiki CHART --reuse-values");
        assertThat(mode("wiki")).isEqualTo("good");
        helm("rollback wiki 1");
        assertThat(mode("wiki")).isEqualTo("first");
    }

    @Test
    void aReleaseComesBackAloneFromADeletedNamespace() {
        helm("uninstall wiki");
        cluster.api().delete(DOCS);
        await(() -> !cluster.api().answers(DOCS));

        assertThat(restore("-n docs -l app.kubernetes.io/instance=wiki --dry-run"))
                .contains("helm list omits it");
        assertThat(user.run("restore", "--from", "backup:latest", "--release", "wikki")
                        .err())
                .contains("docs/blog, docs/wiki");
        assertThat(restore("--release wiki"))
                .contains(
                        "ClusterRole.rbac.authorization.k8s.io wiki",
                        "ServiceAccount default/wiki",
                        "Secret docs/wiki-hook",
                        "PersistentVolumeClaim docs/data-wiki-0")
                .doesNotContain("blog");

        assertThat(helm("list"))
                .containsPattern("wiki\\s+docs\\s+2\\s.*deployed")
                .doesNotContain("blog");
        helm("upgrade wiki CHART --set mode=newer");
        assertThat(mode("wiki")).isEqualTo("newer");
        helm("rollback wiki");
        assertThat(mode("wiki")).isEqualTo("good");
    }

    @Test
    void anObjectOfTheCurrentRevisionNeedsNoWordAboutHelm() {
        cluster.api().delete(DOCS + "/configmaps/wiki");

        assertThat(restore("cm/wiki -n docs")).contains("1 created").doesNotContainIgnoringCase("helm");
    }
}
