package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.TestObjects;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.problem.ExitCode;
import dev.jangada.restore.source.HelmRevision;
import dev.jangada.server.data.NamespaceContents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores of releases that the real Helm has installed, and what Helm does afterwards. */
@Tag("release")
@Tag("restore")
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
        return helm(cluster, line).orFail();
    }

    private CommandResult helm(ControlPlane in, String line) {
        var words = new ArrayList<>(List.of(
                "env",
                "HOME=" + folder,
                Parts.path("helm").toString(),
                "--kubeconfig=" + in.kubeconfig(),
                "--namespace=docs"));
        words.addAll(List.of(
                line.replace("CHART", folder.resolve("chart").toString()).split(" ", -1)));
        return CommandResult.of(words, new byte[0]);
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

    /** Adds revision 3 of wiki, whose objects name their namespace in every style, and backs it up. */
    private void upgradeToEveryStyle() throws IOException {
        Files.writeString(folder.resolve("chart/templates/styles.yaml"), """
            apiVersion: v1
            kind: Secret
            metadata: {name: flow, namespace: {{ .Release.Namespace }}}
            stringData: {answer: "yes", mode: "0644", text: "a\\n---\\nb\\n"}
            ---
            {{ dict "apiVersion" "v1" "kind" "ConfigMap" "metadata" (dict "name" "json" "namespace" .Release.Namespace) | toJson }}
            ---
            apiVersion: v1
            kind: List
            items:
            - apiVersion: rbac.authorization.k8s.io/v1
              kind: RoleBinding
              metadata: {name: listed, namespace: {{ .Release.Namespace }}}
              roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
              subjects: [{kind: ServiceAccount, name: default, namespace: {{ .Release.Namespace }}}]
            - apiVersion: rbac.authorization.k8s.io/v1
              kind: ClusterRole
              metadata: {name: wiki-of-{{ .Release.Namespace }}, namespace: {{ .Release.Namespace }}}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: hook, namespace: {{ .Release.Namespace }}, annotations: {helm.sh/hook: "pre-upgrade,pre-rollback,pre-delete"}}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: wiki-hook-of-{{ .Release.Namespace }}, annotations: {helm.sh/hook: "pre-upgrade,pre-rollback,pre-delete"}}
            """);
        helm("upgrade wiki CHART --set mode=styled");
        user.must("backup", "create");
    }

    /** Any write to one of these, and any deletion, changes the result. */
    private static String versions(ControlPlane in, String namespace) {
        String versions = "--output=custom-columns=NAME:.metadata.name,VERSION:.metadata.resourceVersion";
        return in.kubectl(
                                "get",
                                "-n",
                                namespace,
                                versions,
                                "secret/flow",
                                "cm/json",
                                "cm/hook",
                                "cm/wiki",
                                "rolebinding/listed")
                        .orFail()
                + in.kubectl(
                                "get",
                                "-n",
                                "default",
                                versions,
                                "sa/wiki",
                                "clusterrole/wiki",
                                "clusterrole/wiki-of-docs",
                                "clusterrole/wiki-hook-of-docs")
                        .orFail();
    }

    @Test
    void nothingThatHelmDoesToACopyChangesTheOriginal() throws IOException {
        upgradeToEveryStyle();
        String original = versions(cluster, "docs");
        String staging = "/api/v1/namespaces/staging";

        assertThat(restore("-n docs --namespace-mapping docs=staging --dry-run"))
                .containsIgnoringWhitespaces(
                        "The copied Helm release staging/wiki does not get these objects",
                        "ServiceAccount default/wiki",
                        "ClusterRole.rbac.authorization.k8s.io wiki-of-docs",
                        "ClusterRole.rbac.authorization.k8s.io wiki-hook-of-docs");
        restore("-n docs --namespace-mapping docs=staging");

        helm("rollback wiki 1 -n staging");
        assertThat(cluster.api().answers(staging + "/secrets/flow")).isFalse();
        helm("rollback wiki 3 -n staging");
        assertThat(cluster.api().get(staging + "/secrets/flow").path("data"))
                .isEqualTo(cluster.api().get(DOCS + "/secrets/flow").path("data"));
        assertThat(cluster.kubectl("get", "rolebinding/listed", "-n", "staging", "-o=jsonpath={.subjects[*].namespace}")
                        .orFail())
                .isEqualTo("staging");
        assertThat(helm(cluster, "upgrade wiki CHART -n staging").stderr()).contains("invalid ownership metadata");
        Files.delete(folder.resolve("chart/templates/all.yaml"));
        helm("upgrade wiki CHART -n staging");
        helm("uninstall wiki -n staging");
        assertThat(cluster.api().answers(staging + "/configmaps/json")).isFalse();
        assertThat(versions(cluster, "docs")).isEqualTo(original);

        // Uninstalled at once, after selections that reach the objects of the original.
        for (String options : List.of("--release wiki", "-n docs,default --include-cluster-resources")) {
            String copy = options.startsWith("--release") ? "release" : "everything";
            restore(options + " --namespace-mapping docs=" + copy);
            helm("uninstall wiki -n " + copy);
            assertThat(versions(cluster, "docs")).as(options).isEqualTo(original);
        }
    }

    @Test
    void inAnotherClusterOnlyTheCopyThatGotTheSharedObjectsOwnsThem() throws IOException {
        upgradeToEveryStyle();
        try (ControlPlane other = ControlPlane.start(options -> options.withoutControllerManager())) {
            Path both = TwoClusterKubeconfig.write(folder.resolve("both"), cluster, other);
            String move = "restore --from live:source --to live:target --yes --kubeconfig " + both
                    + " -n docs,default --include-cluster-resources --namespace-mapping docs=";
            var mover = BackupFixture.onDirectory(folder.resolve("mover"), both);
            assertThat(mover.must((move + "first").split(" ", -1))).doesNotContain("does not get");
            String first = versions(other, "first");

            assertThat(mover.must((move + "second").split(" ", -1)))
                    .containsIgnoringWhitespaces("second/wiki does not get");
            helm(other, "uninstall wiki -n second").orFail();
            assertThat(versions(other, "first")).isEqualTo(first);

            helm(other, "upgrade wiki CHART -n first").orFail();
            helm(other, "rollback wiki 3 -n first").orFail();
            helm(other, "uninstall wiki -n first").orFail();
            assertThat(other.kubectl("get", "clusterroles,serviceaccounts", "-n", "default", "-o=name")
                            .orFail())
                    .contains("/blog\n")
                    .doesNotContain("/wiki\n", "/wiki-of-");
        }
    }

    @Test
    void aRecordThatCannotBeParsedIsNotCopied() {
        String path = DOCS + "/secrets/sh.helm.release.v1.blog.v1";
        byte[] release =
                Json.bytes(Json.object().put("namespace", "docs").put("manifest", "metadata: {namespace: docs"));
        ObjectNode record = cluster.api().get(path);
        record.withObjectProperty("data").put("release", Base64.getEncoder().encode(release));
        cluster.api().put(path, record);

        CliResult result =
                user.run("restore --from live -n docs --namespace-mapping docs=staging --yes".split(" ", -1));

        assertThat(result.code()).isEqualTo(3);
        assertThat(result.out()).containsIgnoringWhitespaces("this Helm release record cannot be parsed");
        assertThat(helm("list -n staging")).contains("wiki").doesNotContain("blog");
        assertThat(cluster.api().answers(path.replace("docs", "staging"))).isFalse();
    }

    @Test
    void aBackupFromInsideAnUpgradeNeitherLocksTheReleaseNorRepeatsItsHook() throws IOException {
        Path hook = Files.writeString(folder.resolve("chart/templates/hook.yaml"), """
            apiVersion: v1
            kind: Pod
            metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade, helm.sh/hook-delete-policy: hook-succeeded}}
            spec: {restartPolicy: Never, containers: [{name: migrate, image: migrate}]}
            """);
        CompletableFuture<String> upgrade =
                CompletableFuture.supplyAsync(() -> helm("upgrade wiki CHART --set mode=bad"));
        await(() -> cluster.api().answers(DOCS + "/pods/migrate"));
        user.must("backup", "create");
        cluster.kubectl(
                        "patch",
                        "pod/migrate",
                        "-n=docs",
                        "--subresource=status",
                        "-p={\"status\":{\"phase\":\"Succeeded\"}}")
                .orFail();
        assertThat(upgrade.join()).contains("deployed");

        assertThat(restore("-n docs --existing replace"))
                .containsIgnoringWhitespaces("in progress", "Pod docs/migrate", "sh.helm.release.v1.wiki.v3");

        assertThat(mode("wiki")).isEqualTo("good");
        assertThat(cluster.api().answers(DOCS + "/pods/migrate")).isFalse();
        Files.delete(hook);
        helm("upgrade wiki CHART --set mode=fixed");
        assertThat(mode("wiki")).isEqualTo("fixed");
    }

    @Test
    void theRecordOfAFailedUpgradeIsRolledBackToo() throws IOException {
        String history = helm("history wiki");
        Files.writeString(
                folder.resolve("chart/templates/invalid.yaml"),
                "{apiVersion: v1, kind: Service, metadata: {name: no-ports}}");
        assertThat(helm(cluster, "upgrade wiki CHART --reuse-values").exit()).isNotZero();
        assertThat(helm("history wiki")).contains("failed");

        restore("--release wiki --existing replace");

        assertThat(helm("history wiki")).isEqualTo(history);
    }

    /** As Flux labels the objects of a HelmRelease with a target namespace, and keeps the records beside the HelmRelease. */
    private void handToFlux(String... records) {
        cluster.apply(TestObjects.object("Namespace", "flux-system"));
        for (String name : records) {
            String path = DOCS + "/secrets/sh.helm.release.v1." + name;
            ObjectNode record = cluster.api().get(path);
            record.withObjectProperty("metadata").retain("name", "labels").put("namespace", "flux-system");
            cluster.apply(record);
            cluster.api().delete(path);
        }
        cluster.kubectl(
                        "label",
                        "configmaps,statefulsets,secrets",
                        "--all",
                        "-n=docs",
                        "helm.toolkit.fluxcd.io/name=docs")
                .orFail();
    }

    @Test
    void recordsInAnotherNamespaceDecideWhatHelmDoesNext() {
        handToFlux("wiki.v1", "wiki.v2", "blog.v1");
        user.must("backup", "create");
        String plan = "-n docs --existing replace --dry-run";
        cluster.api().delete(DOCS + "/configmaps/wiki");
        assertThat(restore(plan)).doesNotContain("Helm");

        cluster.kubectl("delete", "secret/sh.helm.release.v1.wiki.v2", "-n=flux-system")
                .orFail();
        assertThat(restore(plan))
                .containsIgnoringWhitespaces("Helm keeps its current revision", "--release wiki -n docs");

        cluster.kubectl("delete", "secret/sh.helm.release.v1.wiki.v1", "-n=flux-system")
                .orFail();
        assertThat(restore(plan)).containsIgnoringWhitespaces("Helm has no record of the release");
        assertThat(restore("-n docs,flux-system --dry-run")).doesNotContain("Helm has no record");
    }

    @Test
    void aCopyTakesNothingFromAReleaseWithRecordsInAnotherNamespace() {
        handToFlux("blog.v1");
        user.must("backup", "create");
        String path = "/api/v1/namespaces/flux-system/secrets/sh.helm.release.v1.blog.v1";
        ObjectNode original = cluster.api().get(path);

        restore("-n docs,flux-system --namespace-mapping docs=staging --existing replace");
        assertThat(cluster.api().get(path)).isEqualTo(original);

        restore("-n docs,flux-system --namespace-mapping docs=test,flux-system=flux-test");
        assertThat(helm("get manifest blog -n flux-test")).contains("ConfigMap").doesNotContain("ClusterRole");
    }

    @Test
    void theWebUiListsAReleaseWithRecordsInAnotherNamespace() {
        handToFlux("blog.v1");
        try (LiveSource live =
                LiveCluster.open(new KubeconfigContext(Optional.of(cluster.kubeconfig()), Optional.empty(), "live"))) {
            assertThat(NamespaceContents.read(live, "docs").releases())
                    .map(HelmRevision::path)
                    .containsExactly("flux-system/blog", "docs/wiki");
        }
    }

    @Test
    void aReleaseIsInTheNamespaceThatItsRecordNames() {
        String name = "/secrets/sh.helm.release.v1.blog.v1";
        String flux = "/api/v1/namespaces/flux-system";
        handToFlux("blog.v1");
        user.must("backup", "create");

        for (String options : List.of("--release blog", "--release blog -n docs", "--release docs/blog")) {
            cluster.api().delete(flux + name);
            cluster.api().delete(DOCS + "/configmaps/blog");
            assertThat(restore(options)).contains("2 created").doesNotContain("wiki");
            assertThat(mode("blog")).isEqualTo("first");
        }

        ObjectNode original = cluster.api().get(flux + name);
        restore("--release blog --namespace-mapping docs=staging --existing replace");
        assertThat(cluster.api().answers("/api/v1/namespaces/staging/configmaps/blog"))
                .isTrue();
        assertThat(cluster.api().get(flux + name)).isEqualTo(original);
    }

    @Test
    void whatAReleaseNeedsIsRestoredOrNamed() throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("chart/crds")).resolve("pages.yaml"), """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: pages.example.org}
            spec:
              group: example.org
              scope: Namespaced
              names: {kind: Page, plural: pages}
              versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
            """);
        Files.writeString(folder.resolve("chart/templates/web.yaml"), """
            apiVersion: v1
            kind: Pod
            metadata: {name: web}
            spec: {containers: [{name: web, image: web, envFrom: [{secretRef: {name: login}}, {secretRef: {name: extra, optional: true}}]}]}
            """);
        cluster.kubectl("create", "secret", "generic", "login", "-n=docs").orFail();
        helm("install news CHART");
        cluster.api().delete(DOCS + "/configmaps/news");
        user.must("backup", "create");
        helm("uninstall news");
        cluster.kubectl("delete", "crd/pages.example.org", "secret/login", "-n=docs")
                .orFail();

        CliResult restored = user.run("restore --from backup:latest --yes --release news".split(" ", -1));

        assertThat(restored.code()).as(restored.out() + restored.err()).isEqualTo(ExitCode.INCOMPLETE.code());
        assertThat(restored.out())
                .containsIgnoringWhitespaces(
                        "+ CustomResourceDefinition.apiextensions.k8s.io pages.example.org",
                        "Secret docs/login (Pod docs/web)",
                        "neither the source nor the target has: ConfigMap docs/news.")
                .doesNotContain("extra");
    }

    @Test
    void anObjectOfTheCurrentRevisionNeedsNoWordAboutHelm() {
        cluster.api().delete(DOCS + "/configmaps/wiki");

        assertThat(restore("cm/wiki -n docs")).contains("1 created").doesNotContainIgnoringCase("helm");
    }
}
