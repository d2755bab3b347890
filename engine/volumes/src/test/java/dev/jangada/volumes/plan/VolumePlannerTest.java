package dev.jangada.volumes.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.volumes.mount.FakeStorage;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.pause.PauseRules;
import dev.jangada.volumes.store.VolumeRun.Missing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Plans against a real API server. Each test has a namespace of its own. */
@Tag("release")
@Tag("volumes")
@Standalone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VolumePlannerTest {
    private static final String NFS = "nfs: {server: nfs.invalid, path: /export}";

    private static final String INCLUDES = "backup.velero.io/backup-volumes: ";
    private static final String EXCLUDES = "backup.velero.io/backup-volumes-excludes: ";
    private static final String DUMP = "k8up.io/backupcommand: pg_dumpall";

    private final FakeStorage storage = new FakeStorage();

    @BeforeAll
    void addSnapshotClasses() {
        for (String kind : List.of("VolumeSnapshot", "VolumeSnapshotClass")) {
            String plural = kind.toLowerCase(Locale.ROOT) + (kind.endsWith("s") ? "es" : "s");
            var _ = storage.create("""
                    {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
                     metadata: {name: %s.snapshot.storage.k8s.io, annotations: {api-approved.kubernetes.io: unapproved}},
                     spec: {group: snapshot.storage.k8s.io, scope: %s, names: {plural: %1$s, kind: %s}, versions: [{name: v1, served: true,
                       storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}""", plural, kind.endsWith("s") ? "Cluster" : "Namespaced", kind);
            storage.cluster().awaitEstablished(plural + ".snapshot.storage.k8s.io");
        }
        snapshotClass("a-first", "good", "Delete", "");
        snapshotClass("b-default", "good", "Delete", "snapshot.storage.kubernetes.io/is-default-class: 'true'");
        snapshotClass("kept", "retaining", "Retain", "");
        snapshotClass("backup", "driver.longhorn.io", "Delete", "");
        snapshotClass("tar", "nfs.csi.k8s.io", "Delete", "");
        Wait.until(
                Duration.ofMinutes(1),
                this::servesSnapshotClasses,
                () -> new IllegalStateException("not in discovery"));
    }

    private boolean servesSnapshotClasses() {
        try (LiveSource live = storage.open()) {
            return new VolumeApi(live).serves(VolumeApi.SNAPSHOT_CLASS);
        }
    }

    private void snapshotClass(String name, String driver, String policy, String annotation) {
        storage.cluster()
                .api()
                .post("/apis/snapshot.storage.k8s.io/v1/volumesnapshotclasses", KubeYaml.read("""
                {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: {name: %s, annotations: {%s}},
                 driver: %s, deletionPolicy: %s}""".formatted(
                                name, annotation, driver, policy)));
    }

    @AfterAll
    void stop() {
        storage.close();
    }

    private static VolumeOptions options(Selection backup, boolean onlyAnnotated, boolean hooks) {
        return new VolumeOptions(
                backup,
                Selection.ALL,
                List.of(Glob.of("*/cache-*"), Glob.of("dumps/k8up.pod"), Glob.of("*/velero.pod.*")),
                List.of(Glob.of("scratch*")),
                ExcludedPaths.of(List.of("lost+found")),
                onlyAnnotated,
                hooks,
                true,
                new PauseRules(Optional.empty(), false),
                false,
                SystemDirectories.NONE);
    }

    private Map<String, String> plan(String namespace) {
        return plan(options(VolumeApi.in(namespace), false, true));
    }

    /** For each volume, its method, node, consistency and warnings, or why it is missing. */
    private Map<String, String> plan(VolumeOptions options) {
        return plan(options, storage.cluster().kubeconfig());
    }

    private Map<String, String> plan(VolumeOptions options, Path kubeconfig) {
        try (LiveSource live =
                LiveCluster.open(new KubeconfigContext(Optional.of(kubeconfig), Optional.empty(), "live"))) {
            var api = new VolumeApi(live);
            VolumePlan plan = VolumePlanner.plan(api, FakeStorage.hosts(api), options);
            var lines = new TreeMap<String, String>();
            plan.copies()
                    .forEach(copy -> lines.put(
                            copy.name().name(),
                            Stream.concat(
                                            Stream.of(
                                                    copy.snapshotClass()
                                                            .or(copy::node)
                                                            .orElse("helper"),
                                                    copy.consistency().code()),
                                            Stream.of(copy.hooks(), copy.hookWarnings(), copy.warnings())
                                                    .flatMap(List::stream)
                                                    .map(LocalizedMessage::code))
                                    .collect(Collectors.joining(" "))));
            plan.dumps().forEach(dump -> lines.put(dump.name().name(), "dump"));
            plan.gaps()
                    .forEach(gap ->
                            lines.put(gap.name().name(), "GAP " + gap.reason().code()));
            for (Missing skipped : plan.notCovered()) {
                lines.put(skipped.name().name(), skipped.reason().code());
            }
            return lines;
        }
    }

    private static String on(String node) {
        return ", nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]}]}}"
                .formatted(node);
    }

    private static String csi(String driver) {
        return "csi: {driver: %s, volumeHandle: h}".formatted(driver);
    }

    /** Creates a PVC, and a Pod of the same name on each node. */
    private void volume(String namespace, String name, String source, String... nodes) {
        var _ = storage.claim(namespace, name, "", source);
        for (String node : nodes) {
            var _ = storage.pod(namespace, name + "-" + node, node, name, "");
        }
    }

    @Test
    void findsTheNodeOfAPath() {
        storage.namespace("paths", "");
        volume("paths", "local-path", "hostPath: {path: /opt/local-path-provisioner/a}" + on("node1"), "node1");
        volume("paths", "local", "local: {path: /mnt/a}" + on("ip-192-0-2-3"));
        volume("paths", "by-pod", "hostPath: {path: /data}", "node2.example.org");
        volume("paths", "everywhere", "hostPath: {path: /data}", "node1", "node2.example.org");
        volume("paths", "anywhere", "hostPath: {path: /data}");
        volume("paths", "removed", "local: {path: /mnt/a}" + on("gone"));
        volume("paths", "unreachable", "local: {path: /mnt/a}" + on("no-host"));
        volume("paths", "system", "hostPath: {path: /etc}" + on("node1"));

        assertThat(plan("paths"))
                .isEqualTo(Map.of(
                        "local-path", "node1 live",
                        "local", "ip-192-0-2-3 unchanged",
                        "by-pod", "node2.example.org live",
                        "everywhere", "node1 live path-on-several-nodes",
                        "anywhere", "GAP node-unknown",
                        "removed", "GAP node-gone",
                        "unreachable", "GAP node-without-host",
                        "system", "GAP system-directory"));
    }

    @Test
    void choosesBetweenSnapshotsMountsAndHelperPods() {
        storage.namespace("mounts", "");
        volume("mounts", "snapshot", csi("good"), "no-host");
        volume("mounts", "retained", csi("retaining"), "node1");
        volume("mounts", "longhorn", csi("driver.longhorn.io"), "node1");
        volume("mounts", "nfs-csi", csi("nfs.csi.k8s.io"), "node1");
        volume("mounts", "unmounted", NFS);
        volume("mounts", "elsewhere", csi("plain"), "no-host");
        volume("mounts", "not-ready", csi("plain") + on("down"));
        volume("mounts", "busy-block", csi("plain") + ", volumeMode: Block", "node1");
        volume("mounts", "idle-block", csi("plain") + ", volumeMode: Block");

        assertThat(plan("mounts"))
                .isEqualTo(Map.of(
                        "snapshot", "b-default snapshot",
                        "retained", "node1 live snapshot-class-retains",
                        "longhorn", "node1 live snapshot-class-of-longhorn",
                        "nfs-csi", "node1 live",
                        "unmounted", "helper unchanged",
                        "elsewhere", "GAP node-without-host",
                        "not-ready", "GAP no-ready-node",
                        "busy-block", "GAP block-in-use",
                        "idle-block", "helper unchanged"));
    }

    @Test
    void followsTheAnnotationsOfVeleroAndK8up() {
        storage.namespace("chosen", "");
        var _ = storage.claim("chosen", "k8up-no", "annotations: {k8up.io/backup: ' False '}", NFS);
        var _ = storage.claim("chosen", "k8up-yes", "annotations: {k8up.io/backup: 'true'}, labels: {tier: db}", NFS);
        var _ = storage.claim("chosen", "labeled", "labels: {velero.io/exclude-from-backup: 'true'}", NFS);
        var _ = storage.claim("chosen", "a-jangada-0123abcd", "labels: {jangada.dev/temporary: run}", NFS);
        Stream.of("cache-1", "plain", "velero-no", "velero-yes", "by-claim-name")
                .forEach(name -> volume("chosen", name, NFS));
        var _ = storage.pod("chosen", "a", "node1", "velero-no", "backup.velero.io/backup-volumes-excludes: 'x, v'");
        var _ = storage.pod("chosen", "b", "node1", "velero-yes", "backup.velero.io/backup-volumes: v");
        var _ = storage.pod(
                "chosen", "c", "node1", "by-claim-name", "backup.velero.io/backup-volumes-excludes: by-claim-name");
        var _ = storage.create("""
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: chosen, name: pending},
                 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}""");

        assertThat(plan("chosen"))
                .isEqualTo(Map.of(
                        "k8up-no", "excluded-by-key",
                        "k8up-yes", "helper unchanged",
                        "labeled", "excluded-by-key",
                        "cache-1", "excluded-by-settings",
                        "plain", "helper unchanged",
                        "velero-no", "excluded-by-key",
                        "velero-yes", "node1 live",
                        "by-claim-name", "node1 live",
                        "pending", "claim-not-bound"));
        assertThat(plan(options(VolumeApi.in("chosen"), true, true)))
                .containsEntry("plain", "not-annotated")
                .containsEntry("k8up-yes", "helper unchanged")
                .containsEntry("velero-yes", "node1 live");
        Selection limited = VolumeApi.in("chosen").withSelectors(LabelSelector.of("tier=db"), FieldSelector.ALL);
        assertThat(plan(options(limited, false, true))).containsOnlyKeys("k8up-yes");
    }

    @Test
    void plansHooksAndDumpsOnlyIfTheyAreAllowed() {
        storage.namespace("apps", "");
        volume("apps", "files", NFS);
        var _ = storage.claim("apps", "only-dump", "annotations: {k8up.io/backup: 'false'}", NFS);
        var _ = storage.pod("apps", "web", "node1", "files", "pre.hook.backup.velero.io/command: sync");
        var _ = storage.pod("apps", "db", "node1", "only-dump", "k8up.io/backupcommand: pg_dumpall");

        assertThat(plan("apps"))
                .isEqualTo(Map.of("files", "node1 live hook-pre", "only-dump", "excluded-by-key", "db.pod", "dump"));
        assertThat(plan(options(VolumeApi.in("apps"), false, false)))
                .containsEntry("files", "node1 live hooks-not-allowed")
                .containsEntry("db.pod", "GAP dump-is-only-copy");
    }

    /** Creates a workload without Pods. Its template has the PVC of its name as the volume {@code v}, and an inline NFS volume. */
    private void workload(String namespace, String kind, String name, String annotations, String metadata) {
        boolean isJob = kind.endsWith("Job");
        String template = """
     template: {metadata: {labels: {a: b}, annotations: {%s}}, spec: {restartPolicy: %s, containers: [{name: c, image: i}],
       volumes: [{name: v, persistentVolumeClaim: {claimName: %s}}, {name: tmp, emptyDir: {}}, {name: share, %s}]}}""".formatted(annotations, isJob ? "Never" : "Always", name, NFS);
        String spec = switch (kind) {
            case "CronJob" -> "schedule: '@daily', jobTemplate: {spec: {" + template + "}}";
            case "Job" -> template;
            default -> "replicas: 0, selector: {matchLabels: {a: b}}, " + template;
        };
        var _ = storage.create(
                "{apiVersion: %s/v1, kind: %s, metadata: {namespace: %s, name: %s, %s}, spec: {%s}}",
                isJob ? "batch" : "apps", kind, namespace, name, metadata, spec);
        volume(namespace, name, NFS);
    }

    private static String ownedBy(String kind, String name) {
        return "ownerReferences: [{apiVersion: apps/v1, kind: %s, name: %s, uid: u, controller: true}]"
                .formatted(kind, name);
    }

    /** Creates a StatefulSet with the claim template {@code data}, and some of its Pods with PVCs that are excluded or not. */
    private void statefulSet(
            String namespace, String name, int replicas, int pods, String annotations, boolean isExcluded) {
        var _ = storage.create("""
     {apiVersion: apps/v1, kind: StatefulSet, metadata: {namespace: %s, name: %s}, spec: {replicas: %d, selector: {matchLabels: {a: b}},
      template: {metadata: {labels: {a: b}, annotations: {%s}}, spec: {containers: [{name: c, image: i}]}},
      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}""", namespace, name, replicas, annotations);
        for (int i = 0; i < Math.max(1, replicas); i++) {
            String pod = name + "-" + i;
            var _ = storage.claim(
                    namespace, "data-" + pod, isExcluded ? "annotations: {k8up.io/backup: 'false'}" : "", NFS);
            if (i < pods) {
                var _ = storage.patch(
                        storage.pod(namespace, pod, "node1", "data-" + pod, annotations),
                        "",
                        KubeYaml.read("{metadata: {%s}}".formatted(ownedBy("StatefulSet", name))));
            }
        }
    }

    @Test
    void readsTheAnnotationsOfPodTemplates() {
        storage.namespace("templates", "");
        workload("templates", "CronJob", "reports", INCLUDES + "v", "");
        workload("templates", "Job", "import", INCLUDES + "v", "");
        workload("templates", "Deployment", "idle", "k8up.io/backup: 'true'", "");
        workload("templates", "Deployment", "unwanted", EXCLUDES + "v", "");
        workload("templates", "Deployment", "typo", INCLUDES + "typo", "");
        workload("templates", "ReplicaSet", "old", INCLUDES + "v", ownedBy("Deployment", "idle"));
        workload("templates", "Deployment", "by-hand", "", "");
        var _ = storage.pod("templates", "by-hand-1", "node1", "by-hand", EXCLUDES + "v");
        statefulSet("templates", "db", 0, 0, INCLUDES + "data", false);
        volume("templates", "data-db-other-0", NFS);

        assertThat(plan(options(VolumeApi.in("templates"), true, true)))
                .isEqualTo(Map.of(
                        "reports", "helper unchanged",
                        "import", "helper unchanged",
                        "idle", "helper unchanged",
                        "unwanted", "excluded-by-key",
                        "typo", "GAP unknown-pod-volume",
                        "old", "not-annotated",
                        "by-hand", "excluded-by-key",
                        "data-db-0", "helper unchanged",
                        "data-db-other-0", "not-annotated"));
        assertThat(plan("templates"))
                .containsEntry("unwanted", "excluded-by-key")
                .containsEntry("typo", "helper unchanged");
    }

    @Test
    void aDumpThatDoesNotRunIsAGapUnlessItsFilesAreCopied() {
        storage.namespace("dumps", "");
        statefulSet("dumps", "copied", 1, 1, DUMP, false);
        statefulSet("dumps", "only", 1, 1, DUMP, true);
        statefulSet("dumps", "idle-copied", 0, 0, DUMP, false);
        statefulSet("dumps", "idle-only", 0, 0, DUMP, true);
        workload("dumps", "CronJob", "nightly", DUMP, "");
        for (String name : List.of("client", "k8up", "cache-db")) {
            var _ = storage.create(
                    "{apiVersion: v1, kind: Pod, metadata: {namespace: dumps, name: %s, annotations: {%s}}, spec: {containers: [{name: c, image: i}]}}",
                    name, DUMP);
        }

        Map<String, String> plan = plan(options(VolumeApi.in("dumps"), false, false));
        plan.keySet().removeIf(name -> !name.contains("."));
        assertThat(plan)
                .isEqualTo(Map.of(
                        "copied.statefulset", "dump-not-allowed",
                        "only.statefulset", "GAP dump-is-only-copy",
                        "idle-copied.statefulset", "dump-without-pod",
                        "idle-only.statefulset", "GAP dump-is-only-copy",
                        "nightly.cronjob", "dump-without-pod",
                        "client.pod", "GAP dump-is-only-copy",
                        "k8up.pod", "excluded-by-settings",
                        "cache-db.pod", "GAP dump-is-only-copy"));
        Selection configMaps = VolumeApi.in("dumps").withKinds(List.of(Glob.of("configmaps")), List.of());
        assertThat(plan(options(configMaps, false, false)).values()).noneMatch(line -> line.startsWith("GAP"));
    }

    @Test
    void aReplicaWithoutADumpOrACopyIsAGap() {
        storage.namespace("shards", "");
        statefulSet("shards", "unknown", 2, 2, DUMP, true);
        statefulSet("shards", "copied", 2, 2, DUMP, false);
        statefulSet("shards", "same", 2, 2, DUMP + ", jangada.dev/dump-replicas: one", true);
        statefulSet("shards", "each", 3, 2, DUMP + ", jangada.dev/dump-replicas: all", true);

        Map<String, String> plan = plan("shards");
        plan.keySet().removeIf(name -> !name.contains("."));
        assertThat(plan)
                .isEqualTo(Map.of(
                        "unknown.statefulset", "dump",
                        "unknown-1.pod", "GAP dump-is-only-copy",
                        "copied.statefulset", "dump",
                        "same.statefulset", "dump",
                        "each-0.pod", "dump",
                        "each-1.pod", "dump",
                        "each-2.pod", "GAP dump-is-only-copy"));
    }

    @Test
    void aRequestedVolumeWithoutAPvcIsAGap() {
        storage.namespace("inline", "");
        for (String name : List.of("db", "velero")) {
            var _ = storage.create("""
       {apiVersion: v1, kind: Pod, metadata: {namespace: inline, name: %s, annotations: {%s}}, spec: {containers: [{name: c, image: i}],
        volumes: [{name: sql, emptyDir: {}}, {name: media, %s}, {name: tmp, emptyDir: {}}, {name: conf, configMap: {name: c}}]}}""", name, INCLUDES + "'sql, media,conf'", NFS);
        }
        workload("inline", "CronJob", "reports", INCLUDES + "'v,tmp,share'", "");

        assertThat(plan("inline"))
                .isEqualTo(Map.of(
                        "db.pod.sql", "GAP volume-without-claim",
                        "db.pod.media", "GAP volume-without-claim",
                        "velero.pod.sql", "excluded-by-settings",
                        "velero.pod.media", "excluded-by-settings",
                        "reports", "helper unchanged",
                        "reports.cronjob.share", "GAP volume-without-claim"));
    }

    @Test
    void excludesPathsAndStorageClasses() {
        storage.namespace("parts", "");
        volume("parts", "plain", NFS);
        volume("parts", "block", csi("plain") + ", volumeMode: Block");
        var _ = storage.claim(
                "parts",
                "annotated",
                "annotations: {jangada.dev/exclude-paths: \"/cache/, **/*.tmp\\r\\nold logs\\n\"}",
                NFS);
        var _ = storage.claim("parts", "invalid", "annotations: {jangada.dev/exclude-paths: ../other}", NFS);
        var _ = storage.claim("parts", "old", "annotations: {volume.beta.kubernetes.io/storage-class: scratch}", NFS);
        claimOfClass("parts", "scratch-ssd", "");

        assertThat(plan("parts"))
                .containsEntry("invalid", "GAP paths-annotation-invalid")
                .containsEntry("old", "excluded-by-storage-class")
                .containsEntry("scratch-ssd", "excluded-by-storage-class");
        try (LiveSource live = storage.open()) {
            var api = new VolumeApi(live);
            assertThat(VolumePlanner.plan(api, FakeStorage.hosts(api), options(VolumeApi.in("parts"), false, true))
                            .copies())
                    .extracting(VolumePlan.Copy::excludedPaths)
                    .containsExactly(
                            List.of("lost+found", "cache", "**/*.tmp", "old logs"), List.of(), List.of("lost+found"));
        }
    }

    /** Creates a StorageClass whose driver has snapshots, and a bound PVC of the same name. */
    private void claimOfClass(String namespace, String name, String parameters) {
        var _ = storage.create(
                "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: %s}, provisioner: good, parameters: {%s}}",
                name, parameters);
        var _ = storage.create(
                "{apiVersion: v1, kind: PersistentVolume, metadata: {name: %s}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], %s}}",
                name, csi("good"));
        var _ = storage.create("""
     {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: %s, name: %s}, status: {phase: Bound},
      spec: {accessModes: [ReadWriteOnce], storageClassName: %2$s, volumeName: %2$s, resources: {requests: {storage: 1Gi}}}}""", namespace, name);
    }

    @Test
    void copiesTheFilesIfAStorageClassRefersToThePvc() {
        storage.namespace("classes", "");
        claimOfClass("classes", "key-per-pvc", "csi.storage.k8s.io/node-stage-secret-name: '${pvc.name}'");
        claimOfClass(
                "classes", "key-per-namespace", "csi.storage.k8s.io/node-stage-secret-namespace: '${pvc.namespace}'");

        assertThat(plan("classes"))
                .isEqualTo(Map.of(
                        "key-per-pvc",
                        "helper unchanged class-refers-to-claim",
                        "key-per-namespace",
                        "b-default snapshot"));
    }

    @Test
    void needsNoPermissionForStorageClassesOrCronJobs() {
        storage.namespace("restricted", "");
        claimOfClass("restricted", "unread", "csi.storage.k8s.io/node-stage-secret-name: '${pvc.name}'");
        workload("restricted", "CronJob", "reports", INCLUDES + "v", "");
        var _ = storage.create("""
   {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: older}, rules: [
    {apiGroups: ['', snapshot.storage.k8s.io], resources: ['*'], verbs: [get, list]},
    {apiGroups: [apps], resources: [statefulsets, deployments], verbs: [list]}]}""");
        ControlPlane cluster = storage.cluster();
        var _ = cluster.kubectl("create", "clusterrolebinding", "older", "--clusterrole=older", "--user=older")
                .orFail();
        Wait.until(
                Duration.ofMinutes(1),
                () -> cluster.kubectl("auth", "can-i", "list", "pods", "--as=older")
                                .exit()
                        == 0,
                () -> new IllegalStateException("not authorized"));
        Path kubeconfig = cluster.kubeconfig("older");

        assertThat(plan(options(VolumeApi.in("restricted"), false, true), kubeconfig))
                .isEqualTo(Map.of("unread", "b-default snapshot", "reports", "helper unchanged"));
        assertThat(plan(options(VolumeApi.in("restricted"), true, true), kubeconfig))
                .containsEntry("reports", "templates-not-read");
    }

    @Test
    void namesDumpsWithoutPodsAndPvcsThatWaitForARestore() {
        storage.namespace("idle", "");
        for (String kind : List.of("StatefulSet", "Deployment")) {
            var _ = storage.create("""
                    {apiVersion: apps/v1, kind: %s, metadata: {namespace: idle, name: db}, spec: {replicas: 0, selector: {matchLabels: {a: b}},
                     template: {metadata: {labels: {a: b}, annotations: {k8up.io/backupcommand: pg_dumpall}},
                       spec: {containers: [{name: db, image: db}]}}}}""", kind);
        }
        var _ = storage.create("""
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: idle, name: waits, labels: {jangada.dev/restore: r1}},
                 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}""");

        assertThat(plan("idle"))
                .isEqualTo(Map.of(
                        "db.statefulset", "dump-without-pod",
                        "db.deployment", "dump-without-pod",
                        "waits", "GAP claim-awaits-data"));
    }
}
