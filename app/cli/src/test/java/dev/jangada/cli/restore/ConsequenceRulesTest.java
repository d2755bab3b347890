package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The consequences of single writes, planned against manifests. {@link ConsequencesInClusterTest} checks the rules against real controllers,
 * and docs/design/consequences.md names the source of each.
 */
@Tag("gate")
@Tag("restore")
class ConsequenceRulesTest {
    private static final String REPLACE = "--existing replace";
    private static final String DELETES_PVCS =
            "persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}, volumeClaimTemplates: [{metadata: {name: data}}]";
    private static final String WEBHOOK =
            "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: policy},"
                    + " webhooks: [{name: a.example.org, failurePolicy: %s, clientConfig: {service: {namespace: shop, name: web}}}]}";
    private static final String SERVICE = object("v1", "Service", "web", "", "spec: {selector: {app: web}}");
    private static final String OWNED =
            ", ownerReferences: [{apiVersion: example.org/v1, kind: Database, name: pg, uid: u1}]";

    @TempDir
    Path folder;

    private static String object(String apiVersion, String kind, String name, String metadata, String rest) {
        return "{apiVersion: %s, kind: %s, metadata: {namespace: shop, name: %s%s}, %s}"
                .formatted(apiVersion, kind, name, metadata, rest);
    }

    private static String workload(String kind, String image, String spec) {
        return object(
                kind.equals("Job") ? "batch/v1" : "apps/v1",
                kind,
                "web",
                "",
                "spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: '%s'}]}}, %s}"
                        .formatted(image, spec));
    }

    private static String pvc(String name, String metadata) {
        return object("v1", "PersistentVolumeClaim", name, metadata, "spec: {volumeName: pv-" + name + "}");
    }

    private static String configMap(String value, String metadata) {
        return object("v1", "ConfigMap", "settings", metadata, "data: {a: " + value + "}");
    }

    private static String cronJob(String spec) {
        return object("batch/v1", "CronJob", "report", "", "spec: {" + spec + "}");
    }

    private static String autoscaler(String kind, int max) {
        return object(
                "autoscaling/v2",
                "HorizontalPodAutoscaler",
                "hpa",
                "",
                "spec: {maxReplicas: %d, scaleTargetRef: {apiVersion: apps/v1, kind: %s, name: web}}"
                        .formatted(max, kind));
    }

    private static String helm(int revision, String status) {
        return object(
                "v1",
                "Secret",
                "sh.helm.release.v1.app.v" + revision,
                ", labels: {owner: helm, name: app, version: '%d', status: %s}".formatted(revision, status),
                "type: helm.sh/release.v1");
    }

    private static String database(String metadata) {
        return object("example.org/v1", "Database", "pg", metadata, "spec: {}");
    }

    private static String definition(String properties) {
        return "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: databases.example.org}, spec: {group: example.org, scope: Namespaced,"
                + " names: {kind: Database, plural: databases}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {properties: {"
                + properties + "}}}}]}}";
    }

    private static String all(String... objects) {
        return String.join("\n---\n", objects);
    }

    /** A case; each expected consequence is its code, the name of its object, and its detail. */
    private static Arguments rule(String name, String source, String target, String options, String... expected) {
        return Arguments.argumentSet(name, source, target, options, List.of(expected));
    }

    static Stream<Arguments> rules() {
        String pvcs = all(pvc("data-web-0", ""), pvc("data-web-1", ""), pvc("data-web-7", ""), pvc("data-web-x-1", ""));
        String twoReplicas = all(workload("StatefulSet", "db:1", "replicas: 2, " + DELETES_PVCS), pvcs);
        String deployment = workload("Deployment", "web:1", "replicas: 2");
        String argo = ", annotations: {argocd.argoproj.io/tracking-id: 'store:/ConfigMap:shop/settings'}";
        String flux = ", labels: {kustomize.toolkit.fluxcd.io/name: apps, kustomize.toolkit.fluxcd.io/namespace: shop}";
        String instance = ", labels: {app.kubernetes.io/instance: store}";
        String copy = "--namespace-mapping shop=copy";
        return Stream.of(
                rule(
                        "scale-down deletes only the PVCs of condemned Pods",
                        workload("StatefulSet", "db:1", "replicas: 1, " + DELETES_PVCS),
                        twoReplicas,
                        REPLACE,
                        "scaled-down web 2 → 1",
                        "pvc-deleted-by-scale-down data-web-1 pv-data-web-1"),
                rule(
                        "a merge keeps the live policy",
                        workload("StatefulSet", "db:1", "replicas: 1"),
                        twoReplicas,
                        "--existing merge",
                        "scaled-down web 2 → 1",
                        "pvc-deleted-by-scale-down data-web-1 pv-data-web-1"),
                rule(
                        "another first ordinal",
                        workload("StatefulSet", "db:1", "replicas: 2, ordinals: {start: 1}, " + DELETES_PVCS),
                        twoReplicas,
                        REPLACE,
                        "pods-restart web",
                        "pvc-deleted-by-scale-down data-web-0 pv-data-web-0"),
                rule(
                        "an autoscaler scales down",
                        autoscaler("StatefulSet", 1),
                        twoReplicas + "\n---\n" + autoscaler("StatefulSet", 5),
                        REPLACE,
                        "autoscaler-scales web 2 → 1",
                        "pvc-deleted-by-scale-down data-web-1 pv-data-web-1"),
                rule(
                        "scaling to zero keeps PVCs",
                        workload("StatefulSet", "db:1", "replicas: 1, " + DELETES_PVCS),
                        twoReplicas,
                        REPLACE + " --stopped",
                        "stopped web",
                        "pods-stop web 2 → 0"),
                rule(
                        "an existing autoscaler",
                        deployment,
                        all(workload("Deployment", "web:1", "replicas: 1"), autoscaler("Deployment", 5)),
                        REPLACE,
                        "pods-start web 1 → 2",
                        "autoscaler-overrides web hpa"),
                rule(
                        "another image",
                        deployment,
                        workload("Deployment", "web:2", "replicas: 2"),
                        REPLACE,
                        "version-changes web web:2 → web:1"),
                rule(
                        "a default is no change",
                        workload("Deployment", "web:1", "replicas: 2, minReadySeconds: 5"),
                        deployment.replace("name: c,", "name: c, terminationMessagePolicy: File,"),
                        REPLACE),
                rule(
                        "a paused rollout",
                        workload("Deployment", "web:1", "paused: true"),
                        workload("Deployment", "web:2", "paused: true"),
                        REPLACE,
                        "rollout-held web web:2 → web:1"),
                rule(
                        "a partition is removed",
                        workload("StatefulSet", "db:1", "replicas: 2"),
                        workload("StatefulSet", "db:1", "replicas: 2, updateStrategy: {rollingUpdate: {partition: 2}}"),
                        REPLACE,
                        "rollout-continues web"),
                rule(
                        "a CronJob is resumed",
                        cronJob("schedule: '@daily'"),
                        cronJob("schedule: '@daily', suspend: true"),
                        REPLACE,
                        "cron-job-catches-up report"),
                rule(
                        "a webhook without its Service",
                        WEBHOOK.formatted("Fail"),
                        WEBHOOK.formatted("Ignore").replace("policy", "other"),
                        "",
                        "backend-missing policy shop/web"),
                rule(
                        "a webhook that fails open",
                        WEBHOOK.formatted("Ignore"),
                        WEBHOOK.formatted("Ignore").replace("policy", "other"),
                        "",
                        "admission-changes policy"),
                rule(
                        "a webhook whose backend is stopped",
                        all(WEBHOOK.formatted("Fail"), SERVICE, deployment),
                        all(
                                WEBHOOK.formatted("Ignore").replace("policy", "other"),
                                SERVICE,
                                workload("Deployment", "web:1", "replicas: 0")),
                        REPLACE + " --stopped",
                        "stopped web",
                        "created-at-start policy shop/web"),
                rule(
                        "the backend of an existing webhook stops",
                        deployment,
                        all(WEBHOOK.formatted("Fail"), SERVICE, deployment),
                        REPLACE + " --stopped",
                        "stopped web",
                        "pods-stop web 2 → 0",
                        "backend-stops policy shop/web"),
                rule(
                        "pruning an owner with a finalizer",
                        all(definition(""), database("").replace("pg", "kept")),
                        all(
                                definition(""),
                                database("").replace("pg", "kept"),
                                database(", uid: u1, finalizers: [example.org/drop]"),
                                pvc("data", OWNED),
                                configMap("x", OWNED)),
                        "--prune",
                        "finalizer-runs pg example.org/drop",
                        "pvc-deleted-with-owner data pv-data",
                        "dependent-deleted settings"),
                rule(
                        "a copy of a custom resource",
                        all(definition(""), database(", annotations: {crossplane.io/external-name: prod}")),
                        all(definition(""), database("")),
                        copy,
                        "held-omitted pg",
                        "shared-external-resource pg prod"),
                rule(
                        "a copy of an Ingress",
                        object(
                                "networking.k8s.io/v1",
                                "Ingress",
                                "web",
                                argo,
                                "spec: {rules: [{host: shop.example.org}]}"),
                        object("networking.k8s.io/v1", "Ingress", "web", "", "spec: {}"),
                        copy,
                        "shared-host web shop.example.org",
                        "held-omitted web",
                        "copy-untracked web argocd.argoproj.io/tracking-id"),
                rule(
                        "a CRD loses a field",
                        definition("a: {type: string}"),
                        definition("a: {type: string}, b: {type: string}"),
                        REPLACE,
                        "schema-fields-removed databases.example.org v1.b"),
                rule("Argo CD", configMap("x", argo), configMap("z", argo), REPLACE, "argo-cd-reverts settings store"),
                rule(
                        "Helm's instance label is not Argo CD",
                        configMap("x", instance),
                        configMap("z", instance),
                        REPLACE),
                rule(
                        "Argo CD tracks by that label",
                        configMap("x", instance),
                        all(
                                configMap("z", instance),
                                object(
                                        "argoproj.io/v1alpha1",
                                        "Application",
                                        "store",
                                        "",
                                        "spec: {syncPolicy: {automated: {}}}")),
                        REPLACE,
                        "argo-cd-reverts settings store"),
                rule(
                        "Flux",
                        configMap("x", flux),
                        configMap("z", flux),
                        REPLACE,
                        "flux-reverts settings kustomization apps -n shop"),
                rule(
                        "Flux is suspended",
                        configMap("x", flux),
                        all(
                                configMap("z", flux),
                                object(
                                        "kustomize.toolkit.fluxcd.io/v1",
                                        "Kustomization",
                                        "apps",
                                        "",
                                        "spec: {suspend: true}")),
                        REPLACE),
                rule(
                        "a ConfigMap in use",
                        configMap("x", ""),
                        all(
                                configMap("z", ""),
                                object(
                                        "v1",
                                        "Pod",
                                        "p",
                                        "",
                                        "spec: {containers: [{name: c, envFrom: [{configMapRef: {name: settings}}]}]}")),
                        REPLACE,
                        "config-in-use settings"),
                rule(
                        "an autoscaler that would start a copy which is held back",
                        all(
                                object(
                                        "apps/v1",
                                        "Deployment",
                                        "web",
                                        "",
                                        "spec: {template: {spec: {containers: [{name: c, env: [{name: NAMESPACE, value: shop}]}]}}}"),
                                object(
                                        "autoscaling/v2",
                                        "HorizontalPodAutoscaler",
                                        "zero",
                                        "",
                                        "spec: {minReplicas: 0, maxReplicas: 2, scaleTargetRef: {kind: Deployment, name: web}}"),
                                object(
                                        "autoscaling/v2",
                                        "HorizontalPodAutoscaler",
                                        "one",
                                        "",
                                        "spec: {maxReplicas: 2, scaleTargetRef: {kind: Deployment, name: web}}")),
                        all(
                                object("apps/v1", "Deployment", "other", "", "spec: {}"),
                                object("autoscaling/v2", "HorizontalPodAutoscaler", "other", "", "spec: {}")),
                        "--namespace-mapping shop=copy",
                        "copy-names-original web spec.template.spec.containers[c].env[NAMESPACE].value",
                        "held-stopped web",
                        "held-stopped zero Deployment.apps copy/web"),
                rule(
                        "a token",
                        object(
                                "v1",
                                "Secret",
                                "ci",
                                ", annotations: {kubernetes.io/service-account.name: deployer}",
                                "type: kubernetes.io/service-account-token"),
                        helm(1, "deployed"),
                        "",
                        "new-token ci"),
                rule(
                        "a load balancer is removed",
                        SERVICE,
                        object("v1", "Service", "web", "", "spec: {type: LoadBalancer, selector: {app: web}}"),
                        REPLACE,
                        "load-balancer-released web",
                        "traffic-changes web"));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void thePlanNamesExactlyTheseConsequences(String source, String target, String options, List<String> expected)
            throws IOException {
        JsonNode entries = plan(source, target, options).path("entries");
        assertThat(entries.valueStream()
                        .flatMap(entry -> entry.path("consequences").valueStream())
                        .map(each -> (each.path("code").asText() + " "
                                        + each.at("/object/name").asText() + " "
                                        + each.path("detail").asText(""))
                                .strip()))
                .as(entries.toString())
                .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(actions(entries))
                .as(entries.toString())
                .noneMatch(action -> action.startsWith("cannot"))
                .isNotEmpty();
    }

    @Test
    void aHelmReleaseEndsWithOneDeployedRevision() throws IOException {
        String upgraded = all(helm(1, "superseded"), helm(2, "deployed"), helm(3, "failed"));
        JsonNode rollback = plan(helm(1, "deployed"), upgraded, REPLACE);
        assertThat(actions(rollback.path("entries")))
                .containsExactlyInAnyOrder(
                        "change sh.helm.release.v1.app.v1",
                        "delete sh.helm.release.v1.app.v2",
                        "delete sh.helm.release.v1.app.v3");
        assertThat(rollback.path("deletionsToConfirm").asInt(-1)).isZero();
        assertThat(plan(helm(1, "deployed"), upgraded, REPLACE + " --prune")
                        .path("deletionsToConfirm")
                        .asInt())
                .isEqualTo(2);

        // Helm has removed the old record from its history, and existing objects are not changed.
        assertThat(plan(helm(1, "deployed"), helm(12, "deployed"), "")
                        .at("/entries/0/why/code")
                        .asText())
                .isEqualTo("helm-release-exists");
    }

    @Test
    void aPvcWithAnotherVolumeGetsStepsThatWork() throws IOException {
        String recreated = pvc("data", "").replace("pv-data", "new-empty");
        for (String options : List.of("", REPLACE)) {
            JsonNode why = plan(pvc("data", ""), recreated, options).at("/entries/0/why");
            assertThat(why.path("code").asText()).isEqualTo("pvc-has-other-volume");
            assertThat(why.path("text").asText()).contains("new-empty", "pv-data");
        }
    }

    @Test
    void whatUsersPutIntoKubeSystemIsListed() throws IOException {
        String key = "{apiVersion: v1, kind: Secret, metadata: {namespace: kube-system, name: %s}}";
        JsonNode notes = plan(all(key.formatted("key"), key.formatted("present")), key.formatted("present"), "")
                .path("notes");
        assertThat(notes)
                .filteredOn(note -> note.path("code").asText().equals("system-objects-missing"))
                .singleElement()
                .satisfies(note -> assertThat(note.path("text").asText())
                        .contains("Secret kube-system/key", "--system-namespaces")
                        .doesNotContain("present"));
    }

    private static List<String> actions(JsonNode entries) {
        return entries.valueStream()
                .map(entry ->
                        entry.path("action").asText() + " " + entry.path("name").asText())
                .filter(action -> !action.startsWith("same"))
                .toList();
    }

    private JsonNode plan(String source, String target, String options) throws IOException {
        String namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}";
        Path from = Files.writeString(folder.resolve("from.yaml"), "---\n" + source);
        Path to = Files.writeString(folder.resolve("to.yaml"), "---\n" + all(namespace, target));
        String[] command = {"restore", "plan", "--from", "dump:" + from, "--to", "dump:" + to, "-o", "json"};
        return RestoreCli.tree(CliResult.jangada(
                        options.isEmpty() ? command : RestoreCli.with(command, options.split(" ", -1))))
                .path("plan");
    }
}
