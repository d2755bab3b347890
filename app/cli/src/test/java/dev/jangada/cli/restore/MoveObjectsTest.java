package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.CliResult;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.restore.data.Application;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What controllers remember and announce, in moves and restores between two API servers. The tests write what those controllers would. */
@Tag("release")
@Tag("restore")
@Standalone
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start() sets the field
class MoveObjectsTest {

    @AutoClose
    private final ControlPlane source = controlPlane();

    @AutoClose
    private final ControlPlane target = controlPlane();

    private Path home;

    private static ControlPlane controlPlane() {
        return ControlPlane.start(
                options -> options.withoutControllerManager().apiServerFlags("--feature-gates=HPAScaleToZero=true"));
    }

    @BeforeAll
    void start(@TempDir Path folder) {
        home = folder;
        Map.of("old", source, "new", target).forEach((name, cluster) -> {
            CliResult setup = run("setup --no-schedule --cluster %s --kubeconfig %s -r %s"
                    .formatted(name, cluster.kubeconfig(), folder.resolve(name)));
            assertThat(setup.code()).as(setup.err()).isIn(0, 3);
        });
    }

    @Test
    void anIdleWorkloadCanWakeAfterARestore() throws IOException {
        createWorker("idle");
        scale(source, "idle", 0);
        must("backup create --cluster old");
        String restore = "restore --from backup:latest -n idle --cluster old --wait-for-pods 0s";

        scale(source, "idle", 2);
        must(restore + " --existing replace");
        assertThat(canWake(source, "idle")).isTrue();

        kubectl(source, "delete hpa,deployment worker -n idle");
        must(restore);
        assertThat(canWake(source, "idle")).isTrue();

        kubectl(source, "delete hpa,deployment worker -n idle");
        String report = must(restore + " --stopped");
        assertThat(canWake(source, "idle")).isFalse();
        must(report.replaceFirst("(?s).*jangada (restore start \\S+).*", "$1 --cluster old --wait-for-pods 0s"));
        assertThat(canWake(source, "idle")).isTrue();
    }

    @Test
    void anIdleWorkloadWakesOnlyOnTheRunningSide() throws IOException {
        createWorker("queue");
        scale(source, "queue", 2);
        String move = "move -n queue --cluster old";
        must(move + " --to new");
        scale(source, "queue", 0);

        must(move + " --switch");
        assertThat(List.of(canWake(source, "queue"), canWake(target, "queue"))).containsExactly(false, true);

        must(move + " --back");
        assertThat(List.of(canWake(source, "queue"), canWake(target, "queue"))).containsExactly(true, false);
    }

    @Test
    void kedaScalesOnlyOnTheRunningSide() throws IOException {
        define("keda.sh", "ScaledObject");
        kubectl(source, "create namespace keda");
        kubectl(source, "create deployment worker --image worker --replicas 0 -n keda");
        apply(
                source,
                "keda",
                "{apiVersion: keda.sh/v1, kind: ScaledObject, metadata: {name: worker}, spec: {scaleTargetRef: {name: worker}}}");
        Supplier<List<String>> paused = () -> Stream.of(source, target)
                .map(cluster -> get(
                        cluster,
                        "keda",
                        "scaledobject/worker",
                        "{.metadata.annotations.autoscaling\\.keda\\.sh/paused}"))
                .toList();
        String move = "move -n keda --cluster old";

        must(move + " --to new");
        assertThat(paused.get()).containsExactly("", "true");
        must(move + " --switch");
        assertThat(paused.get()).containsExactly("true", "");
        must(move + " --back");
        assertThat(paused.get()).containsExactly("", "true");
    }

    @Test
    void anOperatorWithoutOwnerReferencesIsRefused() throws IOException {
        define("acid.zalan.do", "postgresql");
        kubectl(source, "create namespace zalando");
        apply(source, "zalando", """
                {apiVersion: acid.zalan.do/v1, kind: postgresql, metadata: {name: db}}
                ---
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db, labels: {application: spilo, cluster-name: db}}
                spec:
                  selector: {matchLabels: {application: spilo}}
                  template: {metadata: {labels: {application: spilo}}, spec: {containers: [{name: postgres, image: spilo}]}}
                """);

        assertThat(obstacles("move -n zalando --cluster old --to new")).containsExactly("move-operator");
    }

    @Test
    void goingBackBeforeTheSwitchStopsACopyThatWasStarted() {
        kubectl(source, "create namespace early");
        kubectl(source, "create deployment worker --image worker -n early");
        must("move -n early --cluster old --to new");
        kubectl(target, "scale deployment/worker -n early --replicas 1");

        must("move -n early --cluster old --back");

        assertThat(List.of(source, target))
                .map(cluster -> get(cluster, "early", "deployment/worker", "{.spec.replicas}"))
                .containsExactly("1", "0");
    }

    @Test
    void aMoveIsNotOverUntilItsBackupsCanBeTheLatest() throws IOException {
        kubectl(source, "create namespace last");
        String move = "move -n last --cluster old";
        must(move + " --to new");
        must("backup create --new-cluster --config %s --kubeconfig %s"
                .formatted(home.resolve(".config/jangada/clusters/new/jangada.yaml"), source.kubeconfig()));

        CliResult unconfirmed = run(move + " --switch");
        must("backup create --cluster new --new-cluster");
        apply(target, "default", """
                apiVersion: apiregistration.k8s.io/v1
                kind: APIService
                metadata: {name: v1.nowhere.example}
                spec:
                  {group: nowhere.example, version: v1, groupPriorityMinimum: 1000, versionPriority: 15,
                   service: {name: nowhere, namespace: default}}
                """);
        awaitBrokenApi(true);
        CliResult partial = run(move + " --switch");
        kubectl(target, "delete apiservice v1.nowhere.example");
        awaitBrokenApi(false);

        assertThat(List.of(unconfirmed, partial)).allSatisfy(result -> {
            assertThat(result.code()).as(result.err()).isEqualTo(3);
            assertThat(result.err()).containsIgnoringWhitespaces("The cluster new has no backup from after the move");
        });
        assertThat(partial.err()).contains("nowhere.example");
        must(move + " --switch");
    }

    private void awaitBrokenApi(boolean isAnnounced) {
        Wait.until(
                Duration.ofMinutes(1),
                () -> (run("get orders --cluster new").code() == 3) == isAnnounced,
                () -> new IllegalStateException("the discovery of the target has not changed"));
    }

    private void define(String group, String kind) throws IOException {
        String plural = kind.toLowerCase(Locale.ROOT) + "s";
        for (ControlPlane cluster : List.of(source, target)) {
            apply(cluster, "default", """
                    apiVersion: apiextensions.k8s.io/v1
                    kind: CustomResourceDefinition
                    metadata: {name: %1$s.%2$s}
                    spec:
                      group: %2$s
                      scope: Namespaced
                      names: {kind: %3$s, plural: %1$s}
                      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
                    """.formatted(plural, group, kind));
            cluster.awaitEstablished(plural + "." + group);
        }
    }

    @Test
    void onlyTheRunningSideClaimsAFixedAddress() throws IOException {
        kubectl(source, "create namespace front");
        apply(source, "front", """
                apiVersion: v1
                kind: Service
                metadata:
                  name: cilium
                  annotations: {lbipam.cilium.io/ips: 192.0.2.10, service.beta.kubernetes.io/load-balancer-source-ranges: 192.0.2.0/24}
                spec: {type: LoadBalancer, ports: [{port: 80}], allocateLoadBalancerNodePorts: false, loadBalancerClass: io.cilium/l2-announcer}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: dynamic}
                spec: {type: LoadBalancer, ports: [{port: 80}]}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: external}
                spec: {ports: [{port: 80}], externalIPs: [192.0.2.12]}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: kube-vip, annotations: {kube-vip.io/loadbalancerIPs: 192.0.2.11}}
                spec:
                  {type: LoadBalancer, loadBalancerIP: 192.0.2.11, ports: [{port: 25}], externalTrafficPolicy: Local,
                   loadBalancerSourceRanges: [192.0.2.0/24]}
                """);
        List<JsonNode> running = services(source);
        String claims = "{.items[*].spec.type}{.items[*].spec.externalIPs}";
        String stopped = "ClusterIP LoadBalancer ClusterIP NodePort";
        String move = "move -n front --cluster old";

        assertThat(must(move + " --to new")).contains("192.0.2.10", "192.0.2.11", "192.0.2.12");
        assertThat(get(target, "front", "services", claims)).isEqualTo(stopped);
        assertThat(services(source)).isEqualTo(running);
        for (int attempt = 1; attempt <= 2; attempt++) {
            must(move + " --switch");
            assertThat(get(source, "front", "services", claims)).isEqualTo(stopped);
            assertThat(services(target)).isEqualTo(running);

            must(move + " --back");
            assertThat(get(target, "front", "services", claims)).isEqualTo(stopped);
            assertThat(services(source)).isEqualTo(running);
        }
        assertThat(get(source, "front", "services", "{..manager}")).doesNotContain("jangada");
    }

    @Test
    void cronJobsRepeatOnlyAnInterruptedRun() {
        kubectl(source, "create namespace cron");
        List<String> names = List.of("done", "interrupted");
        names.forEach(
                name -> kubectl(source, "create cronjob %s -n cron --image job --schedule @daily".formatted(name)));
        String move = "move -n cron --cluster old";
        String times = "{.items[*].status.lastScheduleTime}";
        must(move + " --to new");
        names.forEach(
                name -> setStatus(source, "cron", "cronjob/" + name, "{'lastScheduleTime':'2026-01-02T00:00:00Z'}"));
        kubectl(source, "create job running -n cron --from cronjob/interrupted");

        must(move + " --switch");
        assertThat(get(target, "cron", "cronjobs", times)).isEqualTo("2026-01-02T00:00:00Z 2026-01-01T23:59:59Z");

        setStatus(target, "cron", "cronjob/done", "{'lastScheduleTime':'2026-01-03T00:00:00Z'}");
        must(move + " --back");
        assertThat(get(source, "cron", "cronjobs", times)).isEqualTo("2026-01-03T00:00:00Z 2026-01-02T00:00:00Z");
    }

    @Test
    void knownDangersAreHeldBackUntilTheUserInsists() throws IOException {
        for (ControlPlane cluster : List.of(source, target)) {
            kubectl(cluster, "create deployment dns --image registry.k8s.io/external-dns/external-dns:v0.19.0");
        }
        kubectl(source, "create namespace risky");
        kubectl(source, "create ingress web -n risky --rule shop.example.org/=web:80");
        apply(source, "risky", """
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: web
                  labels: {kustomize.toolkit.fluxcd.io/name: apps, kustomize.toolkit.fluxcd.io/namespace: flux-system}
                spec:
                  selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}}
                    spec:
                      containers: [{name: web, image: web}]
                      volumes: [{name: time, hostPath: {path: /etc/localtime}}, {name: uploads, hostPath: {path: /srv/uploads}}]
                """);
        String move = "move -n risky --cluster old --to new";
        assertThat(obstacles(move + " --switch"))
                .containsExactly("move-host-path", "move-same-dns-owner", "move-cannot-stay-stopped");
        assertThat(obstacles(move + " --map host:example.org=example.net")).containsExactly("move-host-path");
        assertThat(target.api().answers("/api/v1/namespaces/risky")).isFalse();

        must(run(move + " --map host:example.org=example.net")
                .err()
                .replaceFirst("(?s).*regardless:\\s+jangada ", "")
                .replaceAll("\\s+", " ")
                .strip());

        assertThat(get(target, "risky", "ingress/web", "{..host}")).isEqualTo("shop.example.net");
    }

    @Test
    void theSourceRetainsTheDisksOnWhichTheTargetStarts() throws IOException {
        kubectl(source, "create namespace disks");
        kubectl(source, "create deployment db --image db -n disks");
        apply(source, "disks", """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: disk}
                spec:
                  {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Delete,
                   csi: {driver: disks.example.org, volumeHandle: one}, claimRef: {namespace: disks, name: data}}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: disk}
                """);
        try (ControlPlane binding = ControlPlane.start()) {
            TwoClusterKubeconfig.write(
                    Files.createDirectories(home.resolve(".kube")).resolve("config"), source, binding);
            String options = " --cluster old --to live:target --wait-for-pods 0s";
            String policy = "{.spec.persistentVolumeReclaimPolicy}";

            assertThat(run("backup create --cluster old").code()).isIn(0, 3);
            String report = must("restore --from backup:latest -n disks --stopped" + options);
            assertThat(get(source, "disks", "pv/disk", policy)).isEqualTo("Delete");

            CliResult start = run(report.replaceFirst("(?s).*jangada (restore start \\S+).*", "$1 --force") + options);
            assertThat(get(source, "disks", "pv/disk", policy))
                    .as(report + start.err())
                    .isEqualTo("Retain");

            // As after a move in which the provisioner has chosen the directory of the source.
            List<ControlPlane> both = List.of(source, binding);
            both.forEach(cluster ->
                    kubectl(cluster, "patch pv/disk -p {\"spec\":{\"persistentVolumeReclaimPolicy\":\"Delete\"}}"));
            try (LiveSource one = open(source);
                    LiveSource other = open(binding)) {
                new Application(one, List.of("disks"))
                        .retainVolumesSharedWith(new Application(other, List.of("disks")));
            }
            assertThat(both)
                    .map(cluster -> get(cluster, "disks", "pv/disk", policy))
                    .containsOnly("Retain");
        }
    }

    private static LiveSource open(ControlPlane cluster) {
        return LiveCluster.open(new KubeconfigContext(Optional.of(cluster.kubeconfig()), Optional.empty(), "live"));
    }

    @Test
    void aResourceOutsideTheClusterDoesNotGetASecondController() throws IOException {
        kubectl(source, "create namespace cloud");
        apply(source, "cloud", """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: buckets.example.org}
                spec:
                  group: example.org
                  scope: Namespaced
                  names: {kind: Bucket, plural: buckets}
                  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
                """);
        source.awaitEstablished("buckets.example.org");
        apply(
                source,
                "cloud",
                "{apiVersion: example.org/v1, kind: Bucket, metadata: {name: photos, annotations: {crossplane.io/external-name: photos}}}");

        assertThat(obstacles("move -n cloud --cluster old --to new")).containsExactly("move-copy-acts");
    }

    private List<String> obstacles(String move) throws IOException {
        CliResult result = run(move + " -o json");
        assertThat(result.code()).as(result.err()).isEqualTo(5);
        return Json.mapper().readTree(result.out()).path("obstacles").findValuesAsText("code");
    }

    @Test
    void whatTheTargetWroteIsBackedUpBeforeItIsOverwritten() {
        kubectl(source, "create namespace again");
        String move = "move -n again --cluster old";
        must(move + " --to new --switch");
        kubectl(target, "create configmap written -n again");
        must(move + " --back");

        String saved =
                run(move).err().replaceAll("\\s+", " ").replaceFirst(".*use: (--cluster new --from \\S+).*", "$1");

        assertThat(must("get configmaps -n again " + saved)).contains("written");
    }

    private static List<JsonNode> services(ControlPlane cluster) {
        return cluster.api()
                .get("/api/v1/namespaces/front/services")
                .path("items")
                .valueStream()
                .flatMap(service -> Stream.of(
                        service.at("/metadata/annotations"),
                        service.<ObjectNode>deepCopy()
                                .withObjectProperty("spec")
                                .remove(List.of("clusterIP", "clusterIPs"))))
                .toList();
    }

    private void createWorker(String namespace) throws IOException {
        kubectl(source, "create namespace " + namespace);
        kubectl(source, "create deployment worker --image worker -n " + namespace);
        apply(source, namespace, """
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: worker}
                spec:
                  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: worker}
                  minReplicas: 0
                  maxReplicas: 5
                  metrics: [{type: External, external: {metric: {name: queue}, target: {type: Value, value: 10}}}]
                """);
    }

    /** As the autoscaler of Kubernetes 1.37 scales. */
    private static void scale(ControlPlane cluster, String namespace, int replicas) {
        kubectl(cluster, "scale deployment/worker -n %s --replicas %d".formatted(namespace, replicas));
        setStatus(
                cluster,
                namespace,
                "hpa/worker",
                "{'conditions':[{'type':'ScaledToZero','status':'%s'}]}".formatted(replicas == 0 ? "True" : "False"));
    }

    private static boolean canWake(ControlPlane cluster, String namespace) {
        return get(
                        cluster,
                        namespace,
                        "hpa/worker",
                        "{.spec.scaleTargetRef.name},{.status.conditions[?(@.type=='ScaledToZero')].status}")
                .equals("worker,True");
    }

    private static void setStatus(ControlPlane cluster, String namespace, String object, String status) {
        kubectl(
                cluster,
                "patch %s -n %s --subresource status --type merge -p {\"status\":%s}"
                        .formatted(object, namespace, status.replace('\'', '"')));
    }

    private static String get(ControlPlane cluster, String namespace, String object, String fields) {
        return kubectl(cluster, "get %s -n %s -o jsonpath=%s".formatted(object, namespace, fields));
    }

    private void apply(ControlPlane cluster, String namespace, String manifest) throws IOException {
        kubectl(
                cluster,
                "apply --server-side -n %s -f %s"
                        .formatted(namespace, Files.writeString(home.resolve("manifest.yaml"), manifest)));
    }

    private static String kubectl(ControlPlane cluster, String line) {
        return cluster.kubectl(line.split(" ", -1)).orFail().strip();
    }

    private CliResult run(String line) {
        return CliResult.withEnvironment(
                Map.of("HOME", home.toString()), false, (line + " --yes --lang en").split(" ", -1));
    }

    private String must(String line) {
        CliResult result = run(line);
        assertThat(result.code()).as(result.out() + result.err()).isZero();
        return result.out().replaceAll("\\s+", " ");
    }
}
