package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CheapKey;
import dev.jangada.cli.CliResult;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.Answer;
import dev.jangada.lab.Api;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups of real old Kubernetes versions restore into the current one, without the old version's built-in objects. */
@Tag("release")
@Tag("restore")
@Standalone
class OldClustersTest {

    private static final String PASSPHRASE = "a-passphrase-for-old-clusters";

    private static final String POD = "spec: {restartPolicy: %s, containers: [{name: c, image: 'app:1'}]}";

    @TempDir
    Path folder;

    @Test
    void theOldestSupportedVersionIsRestored() throws IOException {
        isRestored(17);
    }

    @Tag("nightly")
    @ParameterizedTest
    @ValueSource(ints = {21, 25, 29})
    void isRestored(int minor) throws IOException {
        CompletableFuture<ControlPlane> starting = CompletableFuture.supplyAsync(ControlPlane::start);
        try (ControlPlane old = ControlPlane.start(options -> options.kubernetesMinor(minor))) {
            assertThat(old.api().get("/version").path("minor").asText()).isEqualTo(Integer.toString(minor));
            populate(old.api(), minor);
            Path password = Files.writeString(folder.resolve("password"), PASSPHRASE);
            Files.setPosixFilePermissions(password, PosixFilePermissions.fromString("rw-------"));
            run(old, "repository", "init");
            CheapKey.replaceIn(folder.resolve("repository"), PASSPHRASE);
            run(
                    old,
                    "backup",
                    "create",
                    "--cluster",
                    "old",
                    "--etcd-endpoints",
                    old.etcd().endpoint());
            ControlPlane current = starting.join();
            List<String> apis = current.api()
                    .get("/apis/apiregistration.k8s.io/v1/apiservices")
                    .findValuesAsText("name");

            JsonNode plan = Json.mapper()
                    .readTree(run(
                            current, "restore", "plan", "--from", "backup:latest", "--cluster", "old", "-o", "json"));
            run(current, "restore", "--from", "backup:latest", "--cluster", "old", "--yes");

            assertThat(plan.findValuesAsText("name"))
                    .contains("web", "widgets.example.org")
                    .noneMatch(name -> name.startsWith("system") || name.matches("v\\d.*|default|exempt|catch-all"));
            run(current, "diff", "backup:latest", "live", "--cluster", "old");
            current.kubectl("api-resources").orFail();
            assertThat(current.api()
                            .get("/apis/apiregistration.k8s.io/v1/apiservices")
                            .findValuesAsText("name"))
                    .filteredOn(name -> !apis.contains(name))
                    .containsExactly("v1.example.org");
            assertThat(current.api()
                            .get("/apis/example.org/v1/namespaces/shop/widgets/first")
                            .at("/spec/size")
                            .asInt())
                    .isEqualTo(3);
            assertThat(current.api()
                            .get("/apis/rbac.authorization.k8s.io/v1/clusterroles")
                            .findValuesAsText("manager"))
                    .filteredOn("jangada"::equals)
                    .isEmpty();
        } finally {
            starting.join().close();
        }
    }

    private String run(ControlPlane cluster, String... arguments) {
        List<String> common = List.of(
                "--kubeconfig", cluster.kubeconfig().toString(),
                "-r", folder.resolve("repository").toString(),
                "--password-file", folder.resolve("password").toString());
        CliResult result = CliResult.withEnvironment(
                Map.of(
                        "XDG_STATE_HOME",
                        folder.resolve("state").toString(),
                        "XDG_CACHE_HOME",
                        folder.resolve("cache").toString()),
                false,
                Stream.concat(Stream.of(arguments), common.stream()).toArray(String[]::new));
        assertThat(result.code())
                .as("%s\n%s%s", List.of(arguments), result.out(), result.err())
                .isZero();
        return result.out();
    }

    /** An application in the API versions that were usual at the time. */
    private static void populate(Api api, int minor) {
        String beta = minor < 22 ? "v1beta1" : "v1";
        String template = "selector: {matchLabels: {app: %1$s}}, template: {metadata: {labels: {app: %1$s}}, "
                + POD.formatted("Always") + "}";
        create(api, "v1", "Namespace", "shop", "");
        create(
                api,
                "apiextensions.k8s.io/" + beta,
                "CustomResourceDefinition",
                "widgets.example.org",
                "spec: {group: example.org, scope: Namespaced, names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true, storage: true"
                        + (minor < 22
                                ? ""
                                : ", schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}")
                        + "}]}");
        create(api, "v1", "ConfigMap", "settings", "data: {currency: BRL}");
        create(api, "v1", "Secret", "db", "stringData: {password: caju}");
        create(api, "v1", "ServiceAccount", "web", "");
        create(
                api,
                "rbac.authorization.k8s.io/v1",
                "RoleBinding",
                "web",
                "roleRef: {kind: ClusterRole, name: view}, subjects: [{kind: ServiceAccount, name: web, namespace: shop}]");
        create(api, "v1", "Service", "web", "spec: {type: NodePort, selector: {app: web}, ports: [{port: 80}]}");
        create(
                api,
                "v1",
                "PersistentVolumeClaim",
                "uploads",
                "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}");
        create(api, "apps/v1", "Deployment", "web", "spec: {replicas: 2, " + template.formatted("web") + "}");
        create(
                api,
                "apps/v1",
                "StatefulSet",
                "db",
                "spec: {serviceName: db, " + template.formatted("db")
                        + ", volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}");
        create(api, "apps/v1", "DaemonSet", "agent", "spec: {" + template.formatted("agent") + "}");
        create(api, "batch/v1", "Job", "migrate", "spec: {template: {" + POD.formatted("Never") + "}}");
        create(
                api,
                "batch/" + beta,
                "CronJob",
                "nightly",
                "spec: {schedule: '0 0 1 1 *', jobTemplate: {spec: {template: {" + POD.formatted("Never") + "}}}}");
        create(
                api,
                "policy/" + beta,
                "PodDisruptionBudget",
                "web",
                "spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}");
        create(
                api,
                "autoscaling/v1",
                "HorizontalPodAutoscaler",
                "web",
                "spec: {maxReplicas: 4, targetCPUUtilizationPercentage: 70, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}");
        create(
                api,
                "networking.k8s.io/" + beta,
                "Ingress",
                "web",
                "spec: {rules: [{host: shop.example.org, http: {paths: [{path: /, "
                        + (minor < 22
                                ? "backend: {serviceName: web, servicePort: 80}"
                                : "pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}")
                        + "}]}}]}");
        create(api, "networking.k8s.io/v1", "NetworkPolicy", "deny", "spec: {podSelector: {}}");
        for (String path : List.of("/apis/example.org/v1/widgets", "/api/v1/namespaces/shop/pods/db-0")) {
            Wait.until(Duration.ofMinutes(1), () -> api.answers(path), () -> new LabException("no " + path));
        }
        create(api, "example.org/v1", "Widget", "first", "spec: {size: 3}");
    }

    private static void create(Api api, String apiVersion, String kind, String name, String fields) {
        String plural = kind.toLowerCase(Locale.ROOT).replaceFirst("s$", "se").replaceFirst("y$", "ie") + "s";
        boolean namespaced = !kind.equals("Namespace") && !kind.equals("CustomResourceDefinition");
        String path = (apiVersion.equals("v1") ? "/api/" : "/apis/")
                + apiVersion
                + (namespaced ? "/namespaces/shop/" : "/")
                + plural;
        String yaml = "{apiVersion: %s, kind: %s, metadata: {name: %s}, %s}".formatted(apiVersion, kind, name, fields);
        Answer answer = api.send("POST", path, yaml.getBytes(StandardCharsets.UTF_8), "application/yaml");
        assertThat(answer.status()).as("%s: %s", yaml, answer).isEqualTo(201);
    }
}
