package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Background;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.consequence.Handling;
import dev.jangada.restore.data.Application;
import dev.jangada.restore.data.ClaimTemplates;
import dev.jangada.restore.plan.OverwritePlanner;
import dev.jangada.restore.plan.VolumeMovePlanner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stops for restores and moves, with Kubernetes' defaults, its real controllers and the real Helm. A finalizer stands in for the time that a
 * Pod takes to end. KEDA and Zalando's operator do not run; only their objects are there.
 */
@Tag("release")
@Tag("volume-restore")
@Standalone
final class WorkloadStopTest extends VolumeDataTarget {

    private static final String CHART = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              replicas: {{ .Values.replicas }}
              persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete}
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec: {containers: [{name: db, image: db}], volumes: [{name: tmp, emptyDir: {}}, {name: shm, emptyDir: {medium: Memory}}]}
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {storageClassName: {{ .Values.class }}, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: db}
            spec: {maxUnavailable: 0, selector: {matchLabels: {app: db}}}
            """;

    @TempDir
    private Path folder;

    @Test
    void unreadyPodsOfAStatefulSetStopFromTheHighestDown() {
        post(Made.namespace("unready"));
        String volume = bind("unready", "data-db-0");
        post(statefulSet("unready", 3, "data"));
        awaitRunning("unready", 3);
        makeUnready("unready");
        hold("unready", "db-2");

        try (var restore = Background.start(() -> apply(planOverwrite("unready"), live))) {
            until(() -> isTerminating("unready", "db-2"), "the highest Pod ends");
            assertThat(Stream.of("db-0", "db-1")).noneMatch(pod -> isTerminating("unready", pod));
            release("unready", "db-2");
            assertThat(restore.await().failures()).isEmpty();
        }

        assertThat(files.contents).containsEntry(volume, FakeVolumes.BACKED_UP);
        awaitRunning("unready", 3);
    }

    @Test
    void theStuckPodsOfAStatefulSetThatTheUserHasScaledDownEndWithoutTheirPvcs() {
        String volume = application("stuck");
        api.patch(setPath("stuck"), Made.yaml("{spec: {replicas: 2}}"));
        awaitRunning("stuck", 2);
        makeUnready("stuck");
        until(() -> api.get(setPath("stuck")).at("/status/readyReplicas").asInt() == 0, "the controller has noticed");
        api.patch(setPath("stuck"), Made.yaml("{spec: {replicas: 0}}"));

        assertThat(apply(planOverwrite("stuck"), live).failures()).isEmpty();

        assertThat(files.contents).containsEntry(volume, FakeVolumes.BACKED_UP);
        assertThat(names("stuck", "persistentvolumeclaims")).containsExactly("data-db-0", "data-db-1");
    }

    @Test
    void aJobThatIsCreatedDuringTheStopIsSuspendedToo() {
        application("cron");
        String pod =
                "{restartPolicy: Never, containers: [{name: c, image: c}], volumes: [{name: v, persistentVolumeClaim: {claimName: data-db-0}}]}";
        // The label keeps the stand-in for the kubelet from ending the Pod.
        post(Made.yaml(
                "{apiVersion: batch/v1, kind: CronJob, metadata: {namespace: cron, name: report}, spec: {schedule: '0 0 29 2 *',"
                        + " jobTemplate: {spec: {template: {metadata: {labels: {jangada.dev/job: long}}, spec: %s}}}}}",
                pod));
        hold("cron", "db-0");
        files.whileWriting = () -> assertThat(pods("cron")).isEmpty();

        try (var restore = Background.start(() -> apply(planOverwrite("cron"), live))) {
            until(() -> isTerminating("cron", "db-0"), "the Pod ends");
            var _ = cluster.kubectl("create", "job", "late", "--namespace=cron", "--from=cronjob/report")
                    .orFail();
            until(
                    () -> api.get("/apis/batch/v1/namespaces/cron/jobs/late")
                            .at("/spec/suspend")
                            .asBoolean(),
                    "the Job is suspended");
            release("cron", "db-0");
            assertThat(restore.await().failures()).isEmpty();
        }

        awaitRunning("cron", 2);
    }

    private void makeUnready(String namespace) {
        for (String pod : names(namespace, "pods")) {
            api.patch(
                    podPath(namespace, pod) + "/status",
                    Made.yaml("{status: {conditions: [{type: Ready, status: 'False'}]}}"));
        }
    }

    @Test
    void helmChangesTheReplicasAfterARestoreAndItsUndo() throws IOException {
        install("helm");
        JsonNode managers = managersOfSpec("helm");
        Plan plan = planOverwrite("helm");

        assertThat(entry(plan, "data-db-0").consequences())
                .contains(new Consequence(ConsequenceType.EPHEMERAL_DATA_DELETED, setKey("helm"), "tmp"));
        assertThat(apply(plan, live).failures()).isEmpty();
        assertThat(undo(plan).failures()).isEmpty();

        assertThat(managersOfSpec("helm")).isEqualTo(managers);
        helm("helm", "upgrade", "replicas=2,class=fast");
        awaitRunning("helm", 2);
    }

    @Test
    void aKillBeforeTheManagersAreBackLeavesNoConflict() throws IOException {
        install("cut");
        Plan plan = planOverwrite("cut");
        assertThat(applyUntil(
                        plan,
                        live,
                        1,
                        TIMEOUT,
                        request -> request.isWrite() && request.path().equals(setPath("cut"))))
                .isTrue();
        assertThat(managersOfSpec("cut").findValuesAsText("manager")).contains("jangada-stop");

        assertThat(apply(plan, live).failures()).isEmpty();

        assertThat(managersOfSpec("cut").findValuesAsText("manager")).containsExactly("helm");
        helm("cut", "upgrade", "replicas=2,class=fast");
    }

    @Test
    void aSyncThatPutsThePolicyDeleteBackDeletesNoPvc() throws IOException {
        install("sync");
        String pvc = "/api/v1/namespaces/sync/persistentvolumeclaims/data-db-0";
        JsonNode before = api.get(pvc).path("metadata");
        hold("sync", "db-0");

        try (var restore = Background.start(() -> apply(planOverwrite("sync"), live))) {
            until(() -> isTerminating("sync", "db-0"), "the Pod ends");
            api.patch(
                    setPath("sync"), Made.yaml("{spec: {persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}}}"));
            until(() -> owners(api.get(pvc).path("metadata")).contains("Pod"), "the Pod owns the PVC");
            release("sync", "db-0");
            assertThat(restore.await().failures()).isEmpty();
        }

        awaitRunning("sync", 1);
        assertThat(api.get(pvc).at("/metadata/uid")).isEqualTo(before.path("uid"));
        assertThat(owners(api.get(pvc).path("metadata"))).doesNotContain("Namespace", "Pod");
        assertThat(files.contents).containsEntry(volumeOf("sync", "data-db-0"), FakeVolumes.BACKED_UP);
        assertThat(disk.lost()).isEmpty();
    }

    @Test
    void kedaIsPausedForTheUsersOfThePvcOnly() {
        define("keda.sh", "ScaledObject");
        define("keda.sh", "ScaledJob");
        post(Made.namespace("keda"));
        bind("keda", "data-db-0");
        post(statefulSet("keda", 0, "data"));
        String head = "{apiVersion: keda.sh/v1, kind: %s, metadata: {namespace: keda, name: %s}, spec: %s}";
        List<ObjectNode> scalers = List.of(
                Made.yaml(head, "ScaledObject", "idle", "{scaleTargetRef: {kind: StatefulSet, name: db}}"),
                Made.yaml(
                        head,
                        "ScaledJob",
                        "jobs",
                        "{jobTargetRef: {template: {spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: data-db-0}}]}}}}"),
                Made.yaml(head, "ScaledObject", "other", "{scaleTargetRef: {name: db}}"));
        scalers.forEach(this::post);
        Supplier<List<String>> paused = () -> scalers.stream()
                .map(scaler -> live(scaler)
                        .at("/metadata/annotations")
                        .path("autoscaling.keda.sh/paused")
                        .asText())
                .toList();
        files.whileWriting = () -> assertThat(paused.get()).containsExactly("true", "true", "");

        try (LiveSource withKeda = Restoring.open(cluster)) {
            assertThat(apply(planOverwrite("keda"), live, withKeda, TIMEOUT).failures())
                    .isEmpty();
            assertThat(scalers)
                    .allMatch(scaler -> live(scaler).at("/metadata/annotations").isEmpty());

            var application = new Application(withKeda, List.of("keda"));
            application.stop();
            assertThat(paused.get()).containsOnly("true");
            application.start(List.of());
            assertThat(paused.get()).containsOnly("");
        }
    }

    @Test
    void theStatefulSetOfAnOperatorWithoutOwnerReferencesIsRefused() {
        define("acid.zalan.do", "postgresql");
        post(Made.namespace("zalando"));
        ObjectNode set = statefulSet("zalando", 1, "data");
        set.withObject("/metadata/labels").put("application", "spilo").put("cluster-name", "db");
        KubeObject workload = KubeObject.of((ObjectNode) post(set));

        try (LiveSource withOperator = Restoring.open(cluster)) {
            var planner =
                    new OverwritePlanner(withOperator, restoring.restores().key());
            assertThat(planner.ofStopping(workload)).as("Spilo from a chart").isEmpty();
            post(Made.yaml(
                    "{apiVersion: acid.zalan.do/v1, kind: postgresql, metadata: {namespace: zalando, name: db}}"));
            assertThat(planner.ofStopping(workload))
                    .map(each -> each.type().handling())
                    .containsExactly(Handling.REFUSE);
        }
    }

    @Test
    void anApplicationThatUsesSomePvcsLeavesTheOtherWorkloadsRunning() {
        application("part");
        ObjectNode boards = Made.deployment("part", "boards", "boards");
        boards.withObjectProperty("spec").put("replicas", 1);
        post(boards);
        awaitRunning("part", 2);
        Application users = new Application(live, List.of("part"))
                .using(Set.of(new ObjectKey(RestoredKinds.PVC, "part", "data-db-0")));

        users.stop();

        assertThat(users.awaitStopped()).isEmpty();
        assertThat(names("part", "pods")).singleElement().asString().startsWith("boards-");
        users.start(List.of(setKey("part")));
        awaitRunning("part", 2);
    }

    @Test
    void helmUpgradesWithTheClassOfReplacedClaimTemplates() throws IOException {
        install("class");
        List<JsonNode> before = uids("class");
        ObjectNode changed = withClass("class", "disk");
        var templates = new ClaimTemplates(live);

        assertThat(templates.isAdmitted(changed)).isTrue();
        templates.replace(changed);
        templates.replace(changed);

        helm("class", "upgrade", "replicas=2,class=disk");
        awaitRunning("class", 2);
        assertThat(uids("class")).containsAll(before);
        assertThat(list("class", "persistentvolumeclaims"))
                .map(pvc -> pvc.at("/spec/storageClassName").asText())
                .containsExactly("fast", "disk");
    }

    @Test
    void aPvcReturnsToItsOldVolumeAfterItsOwnerWasCreatedAgain() throws IOException {
        install("owner");
        String old = volumeOf("owner", "data-db-0");
        String path = "/api/v1/namespaces/owner/persistentvolumeclaims/data-db-0";
        until(() -> owners(api.get(path).path("metadata")).contains("StatefulSet"), "the StatefulSet owns its PVC");
        var application = new Application(live, List.of("owner"));
        application.stop();
        assertThat(application.awaitStopped()).isEmpty();
        Plan move = new VolumeMovePlanner(
                        live, in("owner"), restoring.restores().key())
                .plan(
                        restoring.restores().create(),
                        "backup:test",
                        PlannedData.Use.MOVE,
                        List.of(new PlannedData.Replacement(api.get(path), "disk")),
                        files);
        assertThat(apply(move, live).failures()).isEmpty();
        new ClaimTemplates(live).replace(withClass("owner", "disk"));

        assertThat(undo(move).failures()).isEmpty();

        assertThat(volumeOf("owner", "data-db-0")).isEqualTo(old);
        assertThat(api.get(path).at("/metadata/ownerReferences/0/uid"))
                .isEqualTo(api.get(setPath("owner")).at("/metadata/uid"));
        assertThat(disk.lost()).isEmpty();
    }

    @Test
    void claimTemplatesStayIfTheStatefulSetMayNotBeDeleted() throws IOException {
        install("protected");
        var _ = cluster.kubectl(
                        "create",
                        "role",
                        "creator",
                        "--namespace=protected",
                        "--verb=create",
                        "--resource=statefulsets")
                .orFail();
        var _ = cluster.kubectl(
                        "create", "rolebinding", "creator", "--namespace=protected", "--role=creator", "--user=ana")
                .orFail();
        until(
                () -> cluster.kubectl("auth", "can-i", "create", "statefulsets", "--namespace=protected", "--as=ana")
                                .exit()
                        == 0,
                "the role counts");

        try (LiveSource limited = Restoring.open(cluster.kubeconfig("ana"))) {
            assertThat(new ClaimTemplates(limited).isAdmitted(withClass("protected", "disk")))
                    .isFalse();
        }
    }

    @Test
    void anApplicationDoesNotStartWhatWaitsForARestore() {
        application("waits");
        files.whileWriting = FULL_DISK;
        assertThat(reasons(apply(planOverwrite("waits"), live))).containsExactly(RestoreMessage.DATA_FAILED);

        new Application(live, List.of("waits")).start(List.of(setKey("waits")));

        assertThat(api.get(setPath("waits")).at("/spec/replicas").asInt()).isZero();
    }

    private ObjectNode withClass(String namespace, String storageClass) {
        return ClaimTemplates.withClasses(KubeObject.of(api.get(setPath(namespace))), (_, _) -> storageClass)
                .orElseThrow();
    }

    private List<JsonNode> uids(String namespace) {
        return Stream.of("pods", "persistentvolumeclaims")
                .flatMap(plural -> list(namespace, plural).stream())
                .map(object -> object.at("/metadata/uid"))
                .toList();
    }

    private void install(String namespace) throws IOException {
        post(Made.namespace(namespace));
        Files.writeString(
                Files.createDirectories(folder.resolve("db/templates")).resolve("db.yaml"), CHART);
        Files.writeString(folder.resolve("db/Chart.yaml"), "{apiVersion: v2, name: db, version: 1.0.0}");
        helm(namespace, "install", "replicas=1,class=fast");
        awaitRunning(namespace, 1);
        files.contents.put(volumeOf(namespace, "data-db-0"), CURRENT);
    }

    private void helm(String namespace, String command, String values) {
        var _ = CommandResult.of(
                        List.of(
                                "env",
                                "HOME=" + folder,
                                Parts.path("helm").toString(),
                                "--kubeconfig=" + cluster.kubeconfig(),
                                "--namespace=" + namespace,
                                command,
                                "db",
                                folder.resolve("db").toString(),
                                "--set=" + values),
                        new byte[0])
                .orFail();
    }

    private void define(String group, String kind) {
        String plural = kind.toLowerCase(Locale.ROOT) + "s";
        ObjectNode definition = Made.definition(group, "Namespaced", "v1");
        definition.withObjectProperty("metadata").put("name", plural + "." + group);
        definition
                .withObjectProperty("spec")
                .putObject("names")
                .put("plural", plural)
                .put("kind", kind);
        post(definition);
        cluster.awaitEstablished(plural + "." + group);
    }

    private JsonNode managersOfSpec(String namespace) {
        return api.get(setPath(namespace))
                .withArray("/metadata/managedFields")
                .removeIf(each -> each.has("subresource"));
    }

    private static List<String> owners(JsonNode metadata) {
        return metadata.path("ownerReferences").findValuesAsText("kind");
    }

    private static ObjectKey setKey(String namespace) {
        return new ObjectKey(new GroupKind("apps", "StatefulSet"), namespace, "db");
    }

    private static String podPath(String namespace, String pod) {
        return "/api/v1/namespaces/" + namespace + "/pods/" + pod;
    }

    private boolean isTerminating(String namespace, String pod) {
        return api.get(podPath(namespace, pod)).path("metadata").has("deletionTimestamp");
    }

    private void hold(String namespace, String pod) {
        api.patch(podPath(namespace, pod), Made.yaml("{metadata: {finalizers: [example.org/shutdown]}}"));
    }

    private void release(String namespace, String pod) {
        api.patch(podPath(namespace, pod), Made.yaml("{metadata: {finalizers: null}}"));
    }
}
