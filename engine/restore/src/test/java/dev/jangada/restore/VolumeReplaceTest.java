package dev.jangada.restore;

import static dev.jangada.restore.FakeVolumes.BACKED_UP;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.restore.data.ReservedVolumes;
import dev.jangada.restore.plan.ReplacementPlanner;
import dev.jangada.restore.readiness.ReadinessCheck;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** New volumes for lost storage and for rebuilt clusters. A scheduling gate and an Event stand in for a mount that fails. */
@Tag("release")
@Tag("volume-restore")
@Standalone
final class VolumeReplaceTest extends VolumeDataTarget {

    private static final Duration MOUNT_TIMEOUT = Duration.ofSeconds(8);

    /** The volumes and classes that cannot be mounted, with the reason of the Event. */
    private final Map<String, String> unmountable = new ConcurrentHashMap<>();

    @BeforeEach
    void failMounts() {
        unmountable.clear();
        files.beforeHelper = (pod, pvc) -> Stream.of("volumeName", "storageClassName")
                .map(field ->
                        unmountable.get(pvc.tree().path("spec").path(field).asText()))
                .filter(Objects::nonNull)
                .findFirst()
                .ifPresent(reason -> {
                    pod.withArray("/spec/schedulingGates").addObject().put("name", "mount");
                    post(Made.yaml(
                            "{apiVersion: v1, kind: Event, metadata: {namespace: %s, name: %s}, involvedObject: {kind: Pod, namespace: %1$s, name: %2$s}, reason: %s, message: failed}"
                                    .formatted(
                                            pvc.namespace(),
                                            pod.at("/metadata/name").asText(),
                                            reason)));
                });
    }

    /** Starts a StatefulSet with current data, and returns its volumes. */
    private List<String> deploy(String namespace, int replicas) {
        post(Made.namespace(namespace));
        List<String> volumes = IntStream.range(0, replicas)
                .mapToObj(i -> bind(namespace, "data-db-" + i))
                .toList();
        post(statefulSet(namespace, replicas, "data"));
        awaitRunning(namespace, replicas);
        return volumes;
    }

    private Plan plan(ObjectSource source, Optional<String> newClass, String... namespaces) {
        return plan(source, newClass, /* isForced= */ false, namespaces);
    }

    private Plan plan(ObjectSource source, Optional<String> newClass, boolean isForced, String... namespaces) {
        Restores restores = restoring.restores();
        var request = new ReplacementPlanner.Request(
                source instanceof FakeSource, namespaces(namespaces), List.of(), newClass, true, isForced);
        return new ReplacementPlanner(source, live, restores.key(), files, request)
                .plan(restores.create(), "backup:test");
    }

    private RestoreReport replace(Plan plan) {
        return apply(plan, live, live, MOUNT_TIMEOUT);
    }

    private List<String> contents(String namespace) {
        return names(namespace, "persistentvolumeclaims").stream()
                .map(pvc -> files.contents.getOrDefault(volumeOf(namespace, pvc), ""))
                .toList();
    }

    private String policy(String volume) {
        return api.get("/api/v1/persistentvolumes/" + volume)
                .at("/spec/persistentVolumeReclaimPolicy")
                .asText();
    }

    private static ObjectNode fromGit(String namespace, String name, String size) {
        return Made.yaml(
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: %s, name: %s}, spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: %s}}}}",
                namespace, name, size);
    }

    private void createBound(ObjectNode pvc) {
        post(pvc);
        until(() -> live(pvc).at("/status/phase").asText().equals("Bound"), "the PVC is bound");
    }

    @Test
    void onlyLostAndEmptyVolumesGetTheBackupAndAnUndoReturns() {
        List<String> old = deploy("shop", 3);
        String other = deploy("blog", 1).getFirst();
        unmountable.putAll(Map.of(old.get(0), "FailedMount", other, "FailedAttachVolume"));
        files.contents.remove(old.get(1));
        ObjectNode finished = Made.yaml("""
                {apiVersion: v1, kind: Pod, metadata: {namespace: blog, name: migration},
                 spec: {nodeName: other, containers: [{name: c, image: c}], volumes: [{name: v, persistentVolumeClaim: {claimName: data-db-0}}]}}
                """);
        post(finished);
        api.patch(api.resources().path(finished) + "/status", Made.yaml("{status: {phase: Succeeded}}"));
        FakeSource earlier = backup("blog", "fast")
                .add(api.get("/api/v1/namespaces/blog/persistentvolumeclaims/data-db-0"))
                .add(api.get("/api/v1/persistentvolumes/" + other));
        files.whileWriting = () -> assertThat(pods("shop")).isEmpty();
        Plan plan = plan(live, Optional.empty(), "shop", "blog");

        RestoreReport report = replace(plan);

        assertThat(report.failures()).isEmpty();
        assertThat(DataResult.of(report))
                .isEqualTo(new DataResult(
                        3,
                        300,
                        0,
                        List.of("shop/data-db-2"),
                        List.of("shop/data-db-1"),
                        List.of("blog/data-db-0", "shop/data-db-0")));
        assertThat(contents("shop")).containsExactly(BACKED_UP, BACKED_UP, CURRENT);
        assertThat(contents("blog")).containsExactly(BACKED_UP);
        assertThat(plan(earlier, "blog").header().count(Action.CANNOT)).isZero();
        String filled = volumeOf("shop", "data-db-0");
        assertThat(volumeOf("shop", "data-db-1")).isEqualTo(old.get(1));
        assertThat(Stream.of(old.get(0), filled).map(this::policy)).containsExactly("Retain", "Delete");
        awaitRunning("shop", 3);

        assertThat(undo(plan).failures()).isEmpty();

        assertThat(contents("shop")).containsExactly(CURRENT, BACKED_UP, CURRENT);
        assertThat(Stream.of(old.get(0), filled).map(this::policy)).containsExactly("Delete", "Retain");
        awaitRunning("shop", 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void volumesAreWrittenTogetherAndEachWorkloadStartsWithItsOwn(boolean canBeMounted) {
        List<String> namespaces = List.of("first-" + canBeMounted, "second-" + canBeMounted);
        for (String namespace : namespaces) {
            String volume = deploy(namespace, 1).getFirst();
            files.contents.remove(volume);
            if (!canBeMounted) {
                unmountable.put(volume, "FailedMount");
            }
        }
        var writes = new AtomicInteger();
        // The first write ends only after the workload of the second has started.
        files.whileWriting = () -> {
            if (writes.incrementAndGet() == 1) {
                until(
                        () -> namespaces.stream()
                                .anyMatch(namespace -> !pods(namespace).isEmpty()),
                        "one workload runs");
                namespaces.forEach(this::assertNoPodOnIncompleteData);
            }
        };

        assertThat(replace(plan(live, Optional.empty(), namespaces.toArray(String[]::new)))
                        .failures())
                .isEmpty();

        assertThat(namespaces).flatMap(this::contents).containsExactly(BACKED_UP, BACKED_UP);
        namespaces.forEach(namespace -> awaitRunning(namespace, 1));
    }

    @Test
    void twoVolumesOfOneExportAreFilledOnce() {
        post(Made.namespace("export"));
        Stream.of("data-db-0", "data-db-1").forEach(pvc -> bindTo("export", pvc, "nfs: {server: nas, path: /export}"));
        post(statefulSet("export", 2, "data"));
        awaitRunning("export", 2);
        var writes = new AtomicInteger();
        files.whileWriting = () -> {
            writes.incrementAndGet();
            until(
                    () -> list("export", "pods").stream()
                                    .filter(pod ->
                                            pod.at("/status/phase").asText().equals("Running"))
                                    .count()
                            == 2,
                    "both are mounted");
        };

        RestoreReport report = replace(plan(live, Optional.empty(), "export"));

        assertThat(report.failures()).isEmpty();
        assertThat(writes).hasValue(1);
        assertThat(DataResult.of(report).kept()).hasSize(1);
        awaitRunning("export", 2);
    }

    @Test
    void aPodWithALostAndASurvivingVolumeStartsOnlyAfterAResume() {
        post(Made.namespace("mixed"));
        List<String> old = Stream.of("data-db-0", "data-db-1", "wal-db-0", "wal-db-1")
                .map(pvc -> bind("mixed", pvc))
                .toList();
        post(statefulSet("mixed", 2, "data", "wal"));
        awaitRunning("mixed", 2);
        unmountable.put(old.get(2), "FailedMount");
        Plan plan = plan(live, Optional.empty(), "mixed");

        assertThat(replace(plan).failures())
                .singleElement()
                .extracting(failure -> failure.reason())
                .isEqualTo(Reason.of(RestoreMessage.DATA_MIXED, "wal-db-0", "data-db-0", "mixed", "backup:test"));
        assertThat(api.get(setPath("mixed")).at("/spec/replicas").asInt()).isZero();

        assertThat(replace(plan).failures()).isEmpty();
        assertThat(contents("mixed")).containsExactly(CURRENT, CURRENT, BACKED_UP, CURRENT);
        awaitRunning("mixed", 2);
    }

    @Test
    void nothingIsReplacedWithoutAWorkingClassAndAFailedMount() {
        String old = deploy("outage", 1).getFirst();
        unmountable.put("fast", "FailedMount");
        Plan plan = plan(live, Optional.empty(), "outage");

        assertThat(reasons(apply(plan, live, live, Duration.ofSeconds(1))))
                .containsExactly(RestoreMessage.DATA_CLASS_BROKEN);
        assertThat(api.get(setPath("outage")).at("/spec/replicas").asInt())
                .as("not stopped for nothing")
                .isOne();

        unmountable.clear();
        unmountable.put(old, "FailedScheduling");
        assertThat(reasons(replace(plan))).containsExactly(RestoreMessage.DATA_LOSS_UNKNOWN);

        // The storage returns while a failed fill waits to be resumed.
        unmountable.put(old, "FailedMount");
        files.whileWriting = FULL_DISK;
        assertThat(reasons(replace(plan))).containsExactly(RestoreMessage.DATA_FAILED);
        unmountable.clear();
        assertThat(replace(plan).failures()).isEmpty();

        assertThat(contents("outage")).containsExactly(CURRENT);
        awaitRunning("outage", 1);
    }

    @Test
    void aPartlyFilledVolumeKeepsItsWorkloadStoppedUntilItIsFilledAgain() {
        files.contents.remove(deploy("partial", 1).getFirst());
        files.whileWriting = () -> {
            api.patch(setPath("partial"), Made.yaml("{spec: {replicas: 1}}"));
            FULL_DISK.run();
        };
        Plan plan = plan(live, Optional.empty(), "partial");

        assertThat(replace(plan).failures()).hasSize(1);
        assertThat(reasons(undo(plan))).containsExactly(RestoreMessage.DATA_NOT_SAVED);
        assertThat(api.get(setPath("partial")).at("/spec/replicas").asInt()).isZero();

        files.whileWriting = () -> {};
        assertThat(replace(plan(live, Optional.empty(), "partial")).failures()).isEmpty();
        assertThat(contents("partial")).containsExactly(BACKED_UP);
        awaitRunning("partial", 1);
    }

    @Test
    void aDirectoryThatAnotherVolumeCanHaveIsNeverDeleted() {
        post(Made.yaml("{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: by-name}, provisioner: "
                + DRIVER + ", parameters: {subDir: '${pvc.metadata.name}'}}"));
        FakeSource source = backup("named", "by-name", "data");
        Plan plan = plan(source, Optional.empty(), "named");
        assertThat(apply(plan, source).failures()).isEmpty();
        String reserved = new ReservedVolumes(live)
                .waitingFor(entry(plan, "data").target())
                .orElseThrow()
                .name();
        ObjectNode larger = fromGit("named", "data", "2Gi");
        larger.withObjectProperty("spec").put("storageClassName", "by-name");
        createBound(larger);

        assertThat(entry(plan(source, Optional.empty(), "named"), "data").hasReason(RestoreMessage.DATA_SAME_DIRECTORY))
                .isTrue();
        assertThat(undo(plan).failures()).isEmpty();
        assertThat(policy(reserved)).isEqualTo("Retain");

        unmountable.put(volumeOf("named", "data"), "FailedMount");
        assertThat(replace(plan(live, Optional.empty(), "named")).failures()).isEmpty();
        assertThat(contents("named")).containsExactly(BACKED_UP);
    }

    @Test
    void anotherClassWorksWhileTheFirstIsDown() {
        var _ = deploy("moved", 1);
        unmountable.put("fast", "FailedMount");
        Plan waiting = plan(live, Optional.empty(), "moved");
        assertThat(apply(waiting, live, live, Duration.ZERO).failures()).hasSize(1);
        assertThat(undo(waiting).failures()).isEmpty();
        awaitRunning("moved", 1);

        assertThat(replace(plan(live, Optional.of("disk"), "moved")).failures()).isEmpty();

        assertThat(contents("moved")).containsExactly(BACKED_UP);
        assertThat(list("moved", "persistentvolumeclaims")
                        .getFirst()
                        .at("/spec/storageClassName")
                        .asText())
                .isEqualTo("disk");
        awaitRunning("moved", 1);
    }

    @Test
    void pvcsThatAreCreatedLaterClaimTheirVolumesOrSayWhyNot() {
        FakeSource source = backup("git", "fast", "files", "grown", "dropped", FakeVolumes.WITHOUT_BACKUP)
                .add(claim("git", "data-db-0", "disk"))
                .add(
                        Made.yaml(
                                "{apiVersion: v1, kind: Secret, metadata: {namespace: git, name: generated}, data: {password: b2xk}}"))
                .add(
                        Made.yaml(
                                "{apiVersion: v1, kind: Secret, metadata: {namespace: git, name: sops, labels: {kustomize.toolkit.fluxcd.io/name: apps}}}"));
        Plan plan = plan(source, Optional.empty(), "git");

        assertThat(apply(plan, source).failures()).isEmpty();

        assertThat(names("git", "persistentvolumeclaims")).isEmpty();
        assertThat(names("git", "secrets")).containsExactly("generated");
        assertThat(plan(source, Optional.empty(), "git").header().writes()).isZero();

        post(statefulSet("git", 1, "data"));
        createBound(fromGit("git", "files", "1Gi"));
        createBound(fromGit("git", "grown", "2Gi"));
        awaitRunning("git", 1);

        assertThat(contents("git")).containsExactly(BACKED_UP, BACKED_UP, "");
        assertThat(policy(volumeOf("git", "files"))).isEqualTo("Delete");
        assertThat(new ReadinessCheck(plan).check(live).notReady())
                .map(each -> each.reason().orElseThrow().message())
                .containsExactly(RestoreMessage.DATA_NOT_CLAIMED_YET, RestoreMessage.DATA_NOT_CLAIMED);
        assertThat(new ReadinessCheck(plan).check(live).notReady().getLast().detail(Locale.ENGLISH))
                .contains("2Gi", "1Gi");

        Plan again = plan(source, Optional.empty(), "git");
        assertThat(again.header().writes()).isOne();
        assertThat(apply(again, source).failures()).isEmpty();
        assertThat(reasons(undo(plan))).containsOnly(RestoreMessage.DATA_NO_PREVIOUS_VOLUME);

        assertThat(contents("git")).containsExactly(BACKED_UP, BACKED_UP, BACKED_UP);
        assertThat(names("git", "secrets")).containsExactly("generated");
        var reserved = new ReservedVolumes(live);
        assertThat(Stream.of("grown", "dropped"))
                .allMatch(name -> reserved.waitingFor(new ObjectKey(RestoredKinds.PVC, "git", name))
                        .isEmpty());
    }

    private ObjectNode ownedBy(String apiVersion, String kind, ObjectNode object) {
        object.withArray("/metadata/ownerReferences")
                .add(Made.yaml("{apiVersion: %s, kind: %s, name: db, uid: old, controller: true}", apiVersion, kind));
        return object;
    }

    // Source: reconcileRestoredCluster and getOrphanPVCs of CloudNativePG.
    @Test
    void cloudNativePgGetsItsPvcsWithoutAnOwnerUnlessItHasBegun() {
        FakeSource source = backup("bank", "fast");
        for (String name : List.of("db-1", "db-2")) {
            ObjectNode pvc = ownedBy("postgresql.cnpg.io/v1", "Cluster", claim("bank", name, "fast"));
            pvc.withObject("/metadata/labels").put("cnpg.io/cluster", "db");
            pvc.withObject("/metadata/annotations").put("cnpg.io/nodeSerial", name.substring(3));
            source.add(pvc);
        }
        post(Made.namespace("bank"));
        createBound(fromGit("bank", "db-2", "1Gi"));
        files.beforeHelper = (_, temporary) -> assertThat(
                        temporary.tree().at("/metadata/labels").has("cnpg.io/cluster"))
                .isFalse();

        RestoreReport report = apply(plan(source, Optional.empty(), "bank"), source);

        assertThat(report.failures())
                .map(failure -> failure.object().name() + " " + failure.reason().message())
                .containsExactly("db-2 DATA_OPERATOR_HAS_BEGUN");
        JsonNode created = api.get("/api/v1/namespaces/bank/persistentvolumeclaims/db-1");
        assertThat(created.path("metadata").has("ownerReferences")).isFalse();
        assertThat(created.at("/metadata/labels/cnpg.io~1cluster").asText()).isEqualTo("db");
        assertThat(created.at("/metadata/annotations/cnpg.io~1nodeSerial").asText())
                .isEqualTo("1");
        assertThat(created.at("/status/phase").asText()).isEqualTo("Bound");
        assertThat(contents("bank")).containsExactly(BACKED_UP, "");
    }

    @Test
    void theVolumesOfOtherOperatorsAreReservedOnlyIfTheUserInsists() {
        FakeSource source = backup("queue", "fast", "broker", "uploads")
                .add(ownedBy("example.org/v1", "Search", claim("queue", "index", "fast")))
                .add(ownedBy("core.strimzi.io/v1", "StrimziPodSet", Made.yaml("""
                        {apiVersion: v1, kind: Pod, metadata: {namespace: queue, name: broker},
                         spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: broker}}]}}
                        """)));

        assertThat(apply(plan(source, Optional.empty(), "queue"), source).failures())
                .map(failure -> failure.object().name() + " " + failure.reason().message())
                .containsExactlyInAnyOrder("broker DATA_OF_OPERATOR", "index DATA_OF_OPERATOR");
        assertThat(apply(plan(source, Optional.empty(), /* isForced= */ true, "queue"), source)
                        .failures())
                .isEmpty();

        Stream.of("broker", "index", "uploads").forEach(name -> createBound(fromGit("queue", name, "1Gi")));
        assertThat(contents("queue")).containsExactly(BACKED_UP, BACKED_UP, BACKED_UP);
    }

    @Test
    void aReleasedVolumeIsMountedBeforeItIsBoundAgain() {
        post(Made.namespace("released"));
        String old = bind("released", "data");
        String path = "/api/v1/namespaces/released/persistentvolumeclaims/data";
        api.patch("/api/v1/persistentvolumes/" + old, Made.yaml("{spec: {persistentVolumeReclaimPolicy: Retain}}"));
        FakeSource source =
                backup("released", "fast").add(api.get(path)).add(api.get("/api/v1/persistentvolumes/" + old));
        api.delete(path);
        until(() -> !api.answers(path), "the PVC is gone");
        unmountable.put(old, "FailedMount");
        Plan plan = plan(source, "released");

        assertThat(reasons(apply(plan, source, live, Duration.ofSeconds(1))))
                .containsExactly(RestoreMessage.DATA_VOLUME_UNMOUNTABLE);

        assertThat(apply(restoring.planUndo(plan, source, cluster.kubeconfig()), source)
                        .failures())
                .isEmpty();
        until(() -> names("released", "persistentvolumeclaims").isEmpty(), "the PVCs are gone");
        Plan again = plan(source, "released");
        assertThat(entry(again, "data").has(PlannedData.Use.IF_EMPTY)).isTrue();

        unmountable.clear();
        assertThat(apply(again, source).failures()).isEmpty();
        assertThat(contents("released")).containsExactly(CURRENT);
    }

    /** Between the kill and the resume, a controller creates the PVC again if it is missing. */
    @Test
    @Tag("nightly")
    @Timeout(1800)
    void aReplacementSurvivesAKillAfterEachWrite() {
        assertThat(steps(step -> {
                    String namespace = "killed-" + step;
                    String old = deploy(namespace, 1).getFirst();
                    unmountable.put(old, "FailedMount");
                    Plan plan = plan(live, Optional.empty(), namespace);
                    // On a busy machine, a run can also end early because a mount takes too long.
                    boolean isKilled = applyUntil(plan, live, step, MOUNT_TIMEOUT)
                            || !RestoreReport.of(Restoring.folder(plan)).complete();
                    until(
                            () -> list(namespace, "persistentvolumeclaims").stream()
                                    .noneMatch(pvc -> pvc.path("metadata").has("deletionTimestamp")),
                            "deletions end");
                    if (!names(namespace, "persistentvolumeclaims").contains("data-db-0")) {
                        createBound(fromGit(namespace, "data-db-0", "1Gi"));
                    }
                    assertNoPodOnIncompleteData(namespace);

                    assertThat(replace(plan).failures()).as(namespace).isEmpty();

                    assertThat(contents(namespace)).as(namespace).containsExactly(BACKED_UP);
                    assertThat(Stream.of(old, volumeOf(namespace, "data-db-0")).map(this::policy))
                            .containsExactly("Retain", "Delete");
                    awaitRunning(namespace, 1);
                    return isKilled;
                }))
                .isGreaterThan(15);
    }
}
