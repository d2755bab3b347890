package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.compare.Converter;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import dev.jangada.lab.fault.Request;
import dev.jangada.lab.fault.WrongAnswer;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.lab.volume.FakeProvisioner;
import dev.jangada.lab.volume.ProvisionedVolume;
import dev.jangada.lab.volume.StorageKind;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.plan.Planner;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Restores that give PVCs new volumes with their data. */
@Tag("release")
@Tag("volume-restore")
@Standalone
final class VolumeFillTest extends VolumeDataTarget {

    @Test
    void replicasGetTheirDataOnTheirOwnNodesBeforeTheyStart() {
        ObjectNode set = statefulSet("shop", 2, "data", "wal");
        set.withObject("/spec/template/spec").set("affinity", Made.yaml("""
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: [fake-0]}]}]
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]
                """));
        FakeSource source = backup("shop", "disk", "data-db-0", "wal-db-0", "data-db-1", "wal-db-1")
                .add(set);
        files.whileWriting = () -> {
            until(() -> !pods("shop").isEmpty(), "the StatefulSet has its first Pod");
            assertNoPodOnIncompleteData("shop");
        };

        Plan plan = plan(source, "shop");
        RestoreReport report = apply(plan, source);

        assertThat(entry(plan, "pv-shop-data-db-0").hasReason(RestoreMessage.VOLUME_REPLACED))
                .isTrue();
        assertThat(report.failures()).isEmpty();
        assertThat(DataResult.of(report)).isEqualTo(new DataResult(4, 400, 0, List.of(), List.of(), List.of()));
        assertRestored("shop", 2);
        assertThat(KubeObject.of(api.get("/api/v1/persistentvolumes/" + volumeOf("shop", "wal-db-1"))))
                .matches(DataMarks::hasRestoredFiles);
        Function<String, String> node = pvc -> files.nodes.getOrDefault(volumeOf("shop", pvc), "");
        assertThat(Stream.of("data-db-0", "data-db-1").map(node)).containsExactlyInAnyOrder("fake-1", "fake-2");
        assertThat(Stream.of("wal-db-0", "wal-db-1").map(node))
                .containsExactly(node.apply("data-db-0"), node.apply("data-db-1"));
        assertThat(files.hooks).containsExactly(Set.of("data-db-0", "wal-db-0", "data-db-1", "wal-db-1"));
        // Releases without volume data do not know this flag, and refuse the plan.
        assertThat(Plan.open(plan.file()).header().options().has(RestoreFlag.VOLUME_DATA))
                .isTrue();

        Plan again = plan(source, "shop");
        assertThat(again.header().writes()).isZero();
        assertThat(again.header().options().has(RestoreFlag.VOLUME_DATA)).isFalse();
        assertThat(entry(again, "pv-shop-data-db-0").hasReason(RestoreMessage.VOLUME_NOT_NEEDED))
                .isTrue();
        assertThat(entry(again, "data-db-0").has(PlannedData.Use.KEPT)).isTrue();
        assertThat(entry(again, "data-db-0").action()).isEqualTo(Action.SAME);

        ObjectNode labelled = claim("shop", "data-db-0", "disk");
        labelled.withObject("/metadata/labels").put("tier", "db");
        source.add(labelled);
        Plan replacing = plan(source, in("shop").with(ExistingPolicy.REPLACE));
        assertThat(entry(replacing, "data-db-0").action()).isEqualTo(Action.CHANGE);
        assertThat(apply(replacing, source).failures()).isEmpty();
        assertRestored("shop", 2);
    }

    @Test
    void aStatefulSetWaitsForAPvcThatCannotBeRestored() {
        var source = new FakeSource().add(Made.namespace("empty")).add(claim("empty", "data-db-1", "disk"));
        source.add(statefulSet("empty", 2, "data"));

        Plan plan = planObjects(source, in("empty"));

        assertThat(entry(plan, "data-db-1").action()).isEqualTo(Action.CANNOT);
        assertThat(entry(plan, "db").action()).isEqualTo(Action.CANNOT);
        assertThat(entry(plan, "db").reason()).contains(Reason.of(RestoreMessage.CREATES_EMPTY_PVC, "empty/data-db-1"));
        for (VolumePolicy chosen : List.of(VolumePolicy.SKIP, VolumePolicy.PROVISION)) {
            assertThat(entry(planObjects(source, in("empty").with(chosen)), "db")
                            .action())
                    .isEqualTo(Action.CREATE);
        }
        // No replica needs that PVC, as with --stopped.
        source.add(statefulSet("empty", 1, "data"));
        assertThat(entry(planObjects(source, in("empty")), "db").action()).isEqualTo(Action.CREATE);
    }

    private Plan planObjects(FakeSource source, RestoreOptions options) {
        Restores restores = restoring.restores();
        return new Planner(source, live, options, Converter.NONE, Transform.NONE, restores.key())
                .plan(restores.create());
    }

    @Test
    void aStatefulSetWaitsForARejectedPvcUntilTheRestoreIsResumed() {
        FakeSource source = backup("rejected", "fast", "data-db-0").add(statefulSet("rejected", 1, "data"));
        post(Made.namespace("rejected"));
        ObjectNode limit = Made.yaml("""
                {apiVersion: v1, kind: LimitRange, metadata: {namespace: rejected, name: tiny},
                 spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 1Ki}}]}}
                """);
        post(limit);
        until(() -> !acceptsPvcs("rejected"), "the LimitRange applies");
        Plan plan = plan(source, "rejected");

        assertThat(reasons(apply(plan, source))).hasSize(2).contains(RestoreMessage.CREATES_EMPTY_PVC);
        assertThat(api.answers(setPath("rejected"))).isFalse();

        api.patch(
                api.resources().path(limit),
                Made.yaml("{spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 1Ti}}]}}"));
        until(() -> acceptsPvcs("rejected"), "the new limit applies");
        assertThat(apply(plan, source).failures()).isEmpty();
        assertRestored("rejected", 1);
    }

    private boolean acceptsPvcs(String namespace) {
        ObjectNode pvc = claim(namespace, "probe", "fast");
        return api.send("POST", api.resources().collection(pvc) + "?dryRun=All", Json.bytes(pvc), "application/json")
                        .status()
                == 201;
    }

    @Test
    void aStatefulSetAndAppliedManifestsWaitForTheData() {
        FakeSource source = backup("gitops", "disk", "data-db-0", "data-db-1").add(parallelSet("gitops", 2, "data"));
        post(Made.namespace("gitops"));
        post(parallelSet("gitops", 0, "data"));
        ObjectNode manifest = claim("gitops", "data-db-0", "disk");
        manifest.withObjectProperty("spec").remove("volumeName");
        manifest.withObjectProperty("metadata").remove("annotations");
        cluster.apply(manifest);
        Plan plan = plan(source, "gitops");
        // Someone else is faster with the second PVC.
        ObjectNode second = manifest.deepCopy();
        second.withObjectProperty("metadata").put("name", "data-db-1");
        post(second);
        files.whileWriting = () -> {
            cluster.apply(manifest);
            api.patch(setPath("gitops"), Made.yaml("{spec: {replicas: 2}}"));
            until(() -> pods("gitops").size() == 2, "the StatefulSet has its Pods");
            assertNoPodOnIncompleteData("gitops");
        };

        assertThat(entry(plan, "data-db-0").action()).isEqualTo(Action.CHANGE);
        assertThat(apply(plan, source).failures()).isEmpty();
        assertRestored("gitops", 2);
    }

    @Test
    @Tag("nightly")
    void aPvcThatGotAnotherVolumeSinceThePlanIsReported() {
        FakeSource source = backup("taken", "fast", "data");
        post(Made.namespace("taken"));
        Plan plan = plan(source, "taken");
        bind("taken", "data");

        RestoreReport report = apply(plan, source);

        assertThat(reasons(report)).containsExactly(RestoreMessage.DATA_PVC_TAKEN);
        assertThat(DataResult.of(report).waiting()).isZero();
        assertThat(names("taken", "persistentvolumeclaims")).containsExactly("data");
        assertThat(files.contents).containsOnlyKeys(volumeOf("taken", "data")).containsValue(CURRENT);
    }

    @Test
    @Tag("nightly")
    void aQuotaNeedsNoRoomForTemporaryPvcs() {
        FakeSource source = backup("quota", "disk", "data-db-0", "data-db-1").add(statefulSet("quota", 2, "data"));
        post(Made.namespace("quota"));
        ObjectNode quota = Made.yaml(
                "{apiVersion: v1, kind: ResourceQuota, metadata: {namespace: quota, name: q}, spec: {hard: {persistentvolumeclaims: 2}}}");
        post(quota);
        until(() -> live(quota).at("/status/used").has("persistentvolumeclaims"), "the quota counts");

        assertThat(apply(plan(source, "quota"), source).failures()).isEmpty();
        assertRestored("quota", 2);
    }

    @Test
    @Tag("nightly")
    void anAvailableVolumeIsUsedOnlyIfItIsEmpty() {
        FakeSource source = backup("static", "kubernetes", "data-db-0").add(statefulSet("static", 1, "data"));
        post(Made.yaml("""
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: by-hand}, spec: {storageClassName: kubernetes,
                 persistentVolumeReclaimPolicy: Delete, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}}
                """));
        files.contents.put("by-hand", CURRENT);
        Plan plan = plan(source, "static");

        assertThat(reasons(apply(plan, source))).containsExactly(RestoreMessage.DATA_VOLUME_NOT_EMPTY);
        assertThat(files.contents).containsEntry("by-hand", CURRENT);

        files.contents.clear();
        assertThat(apply(plan, source).failures()).isEmpty();
        assertRestored("static", 1);
        assertThat(volumeOf("static", "data-db-0")).isEqualTo("by-hand");
    }

    @Test
    @Tag("nightly")
    void aDirectoryThatWasSetUpByHandIsFilledOnlyIfItIsEmpty() {
        FakeSource source = backup("manual", "", "empty", "used");
        for (String name : List.of("empty", "used")) {
            ObjectNode volume = Made.volume("pv-manual-" + name, "Retain", DRIVER, "manual", name);
            volume.withObjectProperty("metadata").remove("annotations");
            volume.withObjectProperty("spec").put("storageClassName", "").remove("csi");
            volume.withObject("/spec/hostPath").put("path", "/data/" + name);
            pin(volume, "fake-0");
            source.add(volume);
        }
        files.contents.put("pv-manual-used", CURRENT);
        files.whileWriting = () -> assertThat(api.get("/api/v1/namespaces/manual/persistentvolumeclaims/empty")
                        .at("/status/phase")
                        .asText())
                .isEqualTo("Pending");
        Plan plan = plan(source, "manual");

        RestoreReport report = apply(plan, source);

        assertThat(report.failures()).isEmpty();
        assertThat(files.contents)
                .isEqualTo(Map.of("pv-manual-empty", FakeVolumes.BACKED_UP, "pv-manual-used", CURRENT));
        assertThat(DataResult.of(report))
                .isEqualTo(new DataResult(1, 100, 0, List.of("manual/used"), List.of(), List.of()));
        assertThat(list("manual", "persistentvolumeclaims"))
                .extracting(pvc -> pvc.at("/spec/volumeName").asText())
                .containsExactly("pv-manual-empty", "pv-manual-used");
        assertThat(plan(source, "manual").header().writes()).isZero();
        assertThat(undo(plan).failures()).isEmpty();
    }

    @Test
    @Tag("nightly")
    void podsWaitIfTheVolumeIsFullUntilTheRestoreIsResumed() {
        FakeSource source = backup("full", "fast", "data-db-0").add(statefulSet("full", 1, "data"));
        Plan plan = plan(source, "full");
        files.whileWriting = FULL_DISK;

        RestoreReport report = apply(plan, source);

        assertThat(reasons(report)).containsExactly(RestoreMessage.DATA_FAILED);
        assertThat(DataResult.of(report).waiting()).isOne();
        until(
                () -> pods("full").stream()
                        .anyMatch(pod ->
                                pod.at("/status/conditions/0/reason").asText().equals("Unschedulable")),
                "the Pod waits");
        assertThat(entry(plan(source, "full"), "data-db-0").hasReason(RestoreMessage.DATA_AWAITED))
                .isTrue();

        files.whileWriting = () -> {};
        assertThat(apply(plan, source).failures()).isEmpty();
        assertRestored("full", 1);
    }

    /** The kubelet cannot unmount the volume while it is being written. */
    @Test
    void aWriteStopsWhenItsHelperPodIsEvicted() {
        FakeSource source = backup("drained", "fast", "data-db-0").add(statefulSet("drained", 1, "data"));
        Plan plan = plan(source, "drained");
        var isStopped = new AtomicBoolean();
        files.whileWriting = () -> {
            api.delete("/api/v1/namespaces/drained/pods?labelSelector=" + DataMarks.RESTORE_LABEL);
            try {
                Backoff.sleep(Duration.ofMinutes(2));
            } finally {
                isStopped.set(Thread.currentThread().isInterrupted());
            }
        };

        assertThat(reasons(apply(plan, source))).containsExactly(RestoreMessage.DATA_HELPER_LOST);
        assertThat(isStopped).isTrue();

        files.whileWriting = () -> {};
        assertThat(apply(plan, source).failures()).isEmpty();
        assertRestored("drained", 1);
    }

    @Test
    @Tag("nightly")
    void anAbsentProvisionerIsNamedAndAnUndoLeavesNothing() {
        FakeSource source = backup("absent", "absent", "data-db-0").add(statefulSet("absent", 1, "data"));
        post(Made.namespace("absent"));
        Plan plan = plan(source, "absent");

        RestoreReport report = apply(plan, source, live, Duration.ofSeconds(1));

        assertThat(reasons(report)).containsExactly(RestoreMessage.DATA_HELPER_WAITS);
        assertThat(undo(plan).failures()).isEmpty();
        until(
                () -> names("absent", "persistentvolumeclaims").isEmpty()
                        && names("absent", "pods").isEmpty(),
                "nothing is left");
    }

    @Test
    void onlyVolumesThatAreGoneAreReplaced() {
        FakeSource source =
                backup("which", "fast", "deleted", "retained", "on-lost-node", "nfs", FakeVolumes.WITHOUT_BACKUP);
        for (String name : List.of("retained", "on-lost-node")) {
            ObjectNode volume = Made.volume("pv-which-" + name, "Retain", DRIVER, "which", name);
            pin(volume, name.equals("retained") ? "fake-0" : "gone");
            post(volume);
        }
        ObjectNode nfs = Made.volume("pv-which-nfs", "Retain", DRIVER, "which", "nfs");
        nfs.withObjectProperty("metadata").remove("annotations");
        source.add(nfs);

        Plan plan = plan(source, "which");

        assertThat(Restoring.entries(plan).stream()
                        .filter(entry -> entry.data().isPresent())
                        .map(entry -> entry.name() + " "
                                + entry.data().orElseThrow().use().code() + " " + entry.writesData()))
                .containsExactlyInAnyOrder(
                        "deleted new-volume true",
                        "on-lost-node new-volume true",
                        "retained if-empty true",
                        "pv-which-retained if-empty false",
                        "nfs if-empty true",
                        "pv-which-nfs if-empty false",
                        "lost new-volume false");
        assertThat(entry(plan, "lost").hasReason(RestoreMessage.DATA_MISSING)).isTrue();
        files.contents.put("pv-which-nfs", CURRENT);
        files.contents.put("pv-which-retained", CURRENT);
        assertThat(apply(plan, source).failures()).isEmpty();
        assertThat(volumeOf("which", "retained")).isEqualTo("pv-which-retained");
        assertThat(files.contents)
                .isEqualTo(Map.of(
                        volumeOf("which", "deleted"),
                        FakeVolumes.BACKED_UP,
                        volumeOf("which", "on-lost-node"),
                        FakeVolumes.BACKED_UP,
                        "pv-which-retained",
                        CURRENT,
                        volumeOf("which", "nfs"),
                        CURRENT));
    }

    @Test
    void aClassThatRefersToThePvcSeesItsNameAndLabels() {
        try (var nfs = FakeProvisioner.start(cluster, StorageKind.Provisioner.NFS_SUBDIR.id);
                var _ = FakeProvisioner.start(cluster, StorageKind.Provisioner.LONGHORN.id)) {
            FakeSource source = backup("real", "fast").add(statefulSet("real", 1, "data"));
            addDeleted(source, "real", "data-db-0", StorageKind.LONGHORN_WITH_KEY_PER_VOLUME);
            addDeleted(source, "real", "files", StorageKind.NFS_SUBDIR_BY_LABEL);
            source.add(Made.yaml("{apiVersion: v1, kind: Secret, metadata: {namespace: real, name: data-db-0}}"));
            files.contents.put("/export/real/neighbour", CURRENT);
            files.whileWriting = () -> assertNoPodOnIncompleteData("real");

            assertThat(apply(plan(source, "real"), source).failures()).isEmpty();

            awaitRunning("real", 1);
            assertThat(files.contents)
                    .isEqualTo(Map.of(
                            "/export/real/neighbour",
                            CURRENT,
                            "/export/real/db",
                            FakeVolumes.BACKED_UP,
                            volumeOf("real", "data-db-0"),
                            FakeVolumes.BACKED_UP));
            assertThat(list("real", "persistentvolumeclaims"))
                    .hasSize(2)
                    .allSatisfy(pvc -> assertThat(pvc.at("/metadata/labels")).hasToString("{\"app\":\"db\"}"));
            assertThat(nfs.made()).containsExactly(volumeOf("real", "files"));
            assertThat(nfs.lost()).isEmpty();
        }
    }

    @Test
    @Tag("nightly")
    void aDirectoryThatTheProvisionerReturnsKeepsItsNewerFiles() {
        try (var nfs = FakeProvisioner.start(cluster, StorageKind.Provisioner.NFS_SUBDIR.id)) {
            FakeSource source = backup("again", "fast");
            addDeleted(source, "again", "files", StorageKind.NFS_SUBDIR_BY_LABEL);
            files.contents.put("/export/again/db", CURRENT);

            assertThat(DataResult.of(apply(plan(source, "again"), source)))
                    .isEqualTo(new DataResult(0, 0, 0, List.of("again/files"), List.of(), List.of()));
            assertThat(files.contents).isEqualTo(Map.of("/export/again/db", CURRENT));
            assertThat(nfs.lost()).isEmpty();
        }
    }

    @Test
    @Tag("nightly")
    void aNewVolumeThatIsTheParentOfAnotherIsNotFilled() {
        try (var _ = FakeProvisioner.start(cluster, StorageKind.Provisioner.NFS_SUBDIR.id)) {
            FakeSource source = backup("parent", "fast");
            addDeleted(source, "parent", "files", StorageKind.NFS_SUBDIR_BY_LABEL);
            post(
                    Made.yaml(
                            "{apiVersion: v1, kind: PersistentVolume, metadata: {name: child}, spec: {accessModes: [ReadWriteMany], capacity: {storage: 1Gi}, nfs: {server: nfs.test, path: /export/parent/db/child}}}"));

            assertThat(reasons(apply(plan(source, "parent"), source)))
                    .containsExactly(RestoreMessage.DATA_CONTAINS_OTHER_VOLUME);
            assertThat(files.contents).isEmpty();
        }
    }

    @Test
    @Tag("nightly")
    void workloadsWaitForAProvisionerThatNeedsTheRealPvcUntilTheRestoreIsResumed() {
        FakeSource source = backup("late", "fast").add(statefulSet("late", 1, "data"));
        addDeleted(source, "late", "data-db-0", StorageKind.LOCAL_PATH_PATTERN);
        Plan plan = plan(source, "late");

        assertThat(reasons(apply(plan, source, live, Duration.ofSeconds(1))))
                .containsExactly(RestoreMessage.DATA_NOT_PROVISIONED, RestoreMessage.AWAITS_PROVISIONING);
        assertThat(api.answers(setPath("late"))).isFalse();

        try (var _ = FakeProvisioner.start(cluster, StorageKind.Provisioner.LOCAL_PATH.id)) {
            assertThat(apply(plan, source).failures()).isEmpty();
            assertRestored("late", 1);
        }
    }

    @Test
    @Tag("nightly")
    @Timeout(900)
    void aRestoreForTheRealPvcContinuesAfterAKillAtEveryWrite() {
        try (var paths = FakeProvisioner.start(cluster, StorageKind.Provisioner.LOCAL_PATH.id)) {
            assertThat(steps(step -> {
                        String namespace = "real-" + step;
                        FakeSource source = backup(namespace, "fast").add(statefulSet(namespace, 1, "data"));
                        addDeleted(source, namespace, "data-db-0", StorageKind.LOCAL_PATH_PATTERN);
                        return killRestoreAt(namespace, source, step);
                    }))
                    .isGreaterThan(14);
            assertThat(paths.lost()).isEmpty();
        }
    }

    /** Adds a PVC whose volume was deleted since the backup, and creates its StorageClass. */
    private void addDeleted(FakeSource source, String namespace, String name, StorageKind kind) {
        ObjectNode storageClass = kind.storageClass("Delete");
        if (kind == StorageKind.LOCAL_PATH_PATTERN) {
            storageClass.put("volumeBindingMode", "WaitForFirstConsumer");
        }
        if (!isThere(storageClass)) {
            post(storageClass);
        }
        ObjectNode pvc = kind.claim(namespace + "-" + name);
        pvc.withObjectProperty("metadata").put("namespace", namespace).put("name", name);
        pvc.withObjectProperty("spec").put("volumeName", "pvc-" + namespace + "-" + name);
        source.add(pvc).add(ProvisionedVolume.of(pvc, storageClass, "fake-0"));
    }

    @Test
    @Tag("nightly")
    void aRestoredVolumeThatCannotBeMountedNamesTheWayToANewOne() {
        FakeSource source = backup("unmountable", "fast", "data");
        source.add(Made.volume("pv-unmountable-data", "Retain", DRIVER, "unmountable", "data"));
        // Fake nodes mount anything, so the helper Pod is kept from starting in another way.
        ObjectNode set = statefulSet("unmountable", 0);
        set.withObject("/spec/template/spec")
                .setAll(Made.yaml(
                        "{nodeSelector: {absent: x}, volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}"));
        source.add(set);
        Plan plan = plan(source, "unmountable");

        assertThat(reasons(apply(plan, source, live, Duration.ofSeconds(1))))
                .containsExactly(RestoreMessage.DATA_VOLUME_UNMOUNTABLE);
        assertThat(undo(plan).failures()).isEmpty();
        until(() -> names("unmountable", "persistentvolumeclaims").isEmpty(), "the PVCs are gone");
        assertThat(entry(plan(source, in("unmountable").with(VolumePolicy.PROVISION)), "data")
                        .has(PlannedData.Use.NEW_VOLUME))
                .isTrue();
    }

    @Test
    void aKilledRestoreContinues() {
        int step = 3 + new Random(Long.getLong("jangada.seed", 1)).nextInt(8);
        assertThat(killRestoreAt("killed", step)).isTrue();
    }

    @Test
    @Tag("nightly")
    @Timeout(600)
    void aRestoreContinuesAfterAKillAtEveryWrite() {
        assertThat(steps(step -> killRestoreAt("killed-" + step, step))).isGreaterThan(10);
    }

    private boolean killRestoreAt(String namespace, int step) {
        return killRestoreAt(
                namespace, backup(namespace, "disk", "data-db-0").add(statefulSet(namespace, 1, "data")), step);
    }

    private boolean killRestoreAt(String namespace, FakeSource source, int step) {
        Plan plan = plan(source, namespace);
        boolean killed = applyUntil(plan, source, step);
        assertNoPodOnIncompleteData(namespace);
        assertThat(apply(plan, source).failures()).as("after write %d", step).isEmpty();
        assertRestored(namespace, 1);
        assertThat(disk.lost()).noneMatch(handle -> files.contents.containsKey(handle.replace("data-of-", "")));
        return killed;
    }

    @Test
    @Tag("nightly")
    void aResumedFillOfAHostPathWithoutAffinityStaysOnItsNode() {
        post(Made.yaml("""
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: resumed}, spec: {storageClassName: resumed,
                 accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}}
                """));
        FakeSource source = backup("resumed", "resumed", "data");
        Plan plan = plan(source, "resumed");
        var problem = new Problem(ExitCode.FAILED, RestoreMessage.DRIFTED);
        files.whileWriting = () -> {
            throw problem;
        };
        Reason reason = apply(plan, source).failures().getFirst().reason();
        Locale portuguese = Locale.of("pt", "BR");
        assertThat(reason.in(portuguese)).isEqualTo(RestoreMessage.DATA_FAILED.in(portuguese, problem.in(portuguese)));
        String node = files.nodes.getOrDefault("resumed", "");

        // The scheduler now prefers the other nodes.
        api.patch("/api/v1/nodes/" + node, Made.yaml("{spec: {taints: [{key: busy, effect: PreferNoSchedule}]}}"));
        try {
            files.whileWriting = () -> {};
            assertThat(apply(plan, source).failures()).isEmpty();
        } finally {
            api.patch("/api/v1/nodes/" + node, Made.yaml("{spec: {taints: []}}"));
        }
        assertThat(files.nodes).containsEntry("resumed", node);
        assertThat(files.contents).containsEntry("resumed", FakeVolumes.BACKED_UP);
    }

    @Test
    @Tag("nightly")
    void aNewVolumeThatHasFilesIsNeitherOverwrittenNorDeleted() {
        FakeSource source = backup("shared", "fast", "data");
        post(Made.namespace("shared"));
        Plan plan = plan(source, "shared");
        files.newVolumesHaveFiles = true;

        RestoreReport report = apply(plan, source);

        assertThat(reasons(report)).containsExactly(RestoreMessage.DATA_VOLUME_NOT_EMPTY);
        String volume = "/api/v1/persistentvolumes/"
                + report.failures().getFirst().reason().arguments().getFirst();
        assertThat(undo(plan).failures()).isEmpty();
        until(() -> api.get(volume).at("/status/phase").asText().equals("Released"), "the volume is released");
        assertThat(api.get(volume).at("/spec/persistentVolumeReclaimPolicy").asText())
                .isEqualTo("Retain");
        assertThat(files.contents).isEmpty();
    }

    @Test
    @Tag("nightly")
    void noWrongAnswerLetsAPvcGoBeforeItsVolumeWithFilesIsRetained() {
        post(Made.yaml(
                "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: by-name}, provisioner: %s, parameters: {pathPattern: '${.PVC.name}'}}",
                DRIVER));
        files.newVolumesHaveFiles = true;
        var numbers = new AtomicInteger();
        Predicate<Request> ofVolume = read -> read.path().startsWith("/api/v1/persistentvolumes/pvc-");
        try (FaultProxy proxy = FaultProxy.before(cluster);
                LiveSource target = Restoring.open(proxy.kubeconfig())) {
            int trials = WrongAnswer.forEachRead(api, ofVolume, List.of(WrongAnswer.Type.NOT_FOUND), wrong -> {
                String namespace = "survivor-" + numbers.incrementAndGet();
                FakeSource source = backup(namespace, "by-name", "data");
                post(Made.namespace(namespace));
                Plan plan = plan(source, namespace);
                var policies = new CopyOnWriteArrayList<String>();
                proxy.inject(wrong.faults().or(request -> {
                    if (request.method().equals("DELETE") && request.path().contains("/persistentvolumeclaims/")) {
                        String volume =
                                api.get(request.path()).at("/spec/volumeName").asText();
                        policies.add(api.get("/api/v1/persistentvolumes/" + volume)
                                .at("/spec/persistentVolumeReclaimPolicy")
                                .asText());
                    }
                    return Fault.NONE;
                }));

                var _ = apply(plan, source, target, TIMEOUT);

                assertThat(policies).containsOnly("Retain");
            });
            assertThat(trials).isGreaterThan(1);
        }
    }

    private void assertRestored(String namespace, int pods) {
        awaitRunning(namespace, pods);
        assertThat(names(namespace, "pods")).hasSize(pods);
        for (JsonNode pvc : list(namespace, "persistentvolumeclaims")) {
            String name = pvc.at("/spec/volumeName").asText();
            JsonNode volume = api.get("/api/v1/persistentvolumes/" + name);
            assertThat(pvc.at("/metadata/labels").has(DataMarks.RESTORE_LABEL)).isFalse();
            assertThat(files.contents).containsEntry(name, FakeVolumes.BACKED_UP);
            assertThat(volume.at("/spec/claimRef/uid")).isEqualTo(pvc.at("/metadata/uid"));
            assertThat(volume.at("/spec/persistentVolumeReclaimPolicy").asText())
                    .isEqualTo("Delete");
        }
    }

    private static void pin(ObjectNode volume, String node) {
        volume.withObject("/spec/nodeAffinity")
                .set(
                        "required",
                        Made.yaml(
                                "{nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]}]}",
                                node));
    }

    /** All its Pods exist while the volumes are written. */
    private static ObjectNode parallelSet(String namespace, int replicas, String... templates) {
        ObjectNode set = statefulSet(namespace, replicas, templates);
        set.withObjectProperty("spec").put("podManagementPolicy", "Parallel");
        return set;
    }
}
