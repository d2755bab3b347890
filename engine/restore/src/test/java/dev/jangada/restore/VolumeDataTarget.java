package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Provenance;
import dev.jangada.kube.model.compare.Converter;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import dev.jangada.lab.fault.Request;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.lab.volume.FakeProvisioner;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.apply.Applier;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.plan.OverwritePlanner;
import dev.jangada.restore.plan.Planner;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A target with real controllers and a real scheduler, and with fake nodes, provisioner and files. */
@SuppressWarnings("NullAway.Init") // start() runs before all tests
abstract class VolumeDataTarget extends RestoreTarget {
    static final String DRIVER = "disk.example.com";
    static final Duration TIMEOUT = Duration.ofSeconds(60);
    static final String CURRENT = "current";
    static final Runnable FULL_DISK = () -> {
        throw new Problem(ExitCode.FAILED, RestoreMessage.BECAUSE, "No space left on device");
    };

    FakeProvisioner disk;
    FakeVolumes files;
    LiveSource live;

    @BeforeAll
    void start(@TempDir Path state) {
        use(ControlPlane.start(options -> options.fakeNodes(3)), state);
        disk = FakeProvisioner.start(cluster, DRIVER);
        disk.addClass("fast", "Delete");
        for (String provisioner : List.of(DRIVER, "absent.example.com", "kubernetes.io/no-provisioner")) {
            post(Made.yaml(
                    "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: %s}, provisioner: %s, volumeBindingMode: WaitForFirstConsumer}",
                    provisioner.replaceAll("\\..*", ""), provisioner));
        }
        live = Restoring.open(cluster);
    }

    @BeforeEach
    void newFiles() {
        files = new FakeVolumes();
    }

    @AfterAll
    void stop() {
        live.close();
        disk.close();
        cluster.close();
    }

    /** How many writes there are before a run is no longer killed. */
    static int steps(IntPredicate isKilledAt) {
        int step = 1;
        while (isKilledAt.test(step)) {
            step++;
        }
        return step - 1;
    }

    /** Applies a plan until the server has done a number of writes. Nothing gets through afterwards, as after a kill. */
    boolean applyUntil(Plan plan, ObjectSource source, int writes) {
        return applyUntil(plan, source, writes, TIMEOUT);
    }

    boolean applyUntil(Plan plan, ObjectSource source, int writes, Duration wait) {
        return applyUntil(plan, source, writes, wait, Request::isWrite);
    }

    /** @param counts which requests are counted */
    boolean applyUntil(Plan plan, ObjectSource source, int writes, Duration wait, Predicate<Request> counts) {
        var count = new AtomicInteger();
        try (FaultProxy proxy = FaultProxy.before(cluster);
                LiveSource target = LiveCluster.open(
                        new KubeconfigContext(Optional.of(proxy.kubeconfig()), Optional.empty(), "live"),
                        Duration.ofMillis(200))) {
            proxy.inject(request -> {
                if (count.get() >= writes) {
                    return Fault.breakBefore();
                }
                return counts.test(request) && count.incrementAndGet() == writes ? Fault.loseAnswer() : Fault.NONE;
            });
            Throwable thrown = catchThrowable(() -> apply(plan, source, target, wait));
            assertThat(thrown == null || (thrown instanceof Problem && count.get() >= writes))
                    .as("%s", thrown)
                    .isTrue();
        }
        return count.get() >= writes;
    }

    void assertNoPodOnIncompleteData(String namespace) {
        for (JsonNode pod : pods(namespace)) {
            if (pod.at("/spec").has("nodeName")) {
                pod.at("/spec/volumes")
                        .findValuesAsText("claimName")
                        .forEach(pvc -> assertThat(files.contents.get(volumeOf(namespace, pvc)))
                                .isIn(FakeVolumes.BACKED_UP, CURRENT));
            }
        }
    }

    void awaitRunning(String namespace, int count) {
        until(
                () -> pods(namespace).stream()
                                .filter(pod -> pod.at("/status/phase").asText().equals("Running")
                                        && !pod.path("metadata").has("deletionTimestamp"))
                                .count()
                        == count,
                count + " Pods run in " + namespace);
    }

    List<JsonNode> pods(String namespace) {
        return list(namespace, "pods").stream()
                .filter(pod -> !pod.at("/metadata/labels").has(DataMarks.RESTORE_LABEL))
                .toList();
    }

    List<JsonNode> list(String namespace, String plural) {
        return api.get("/api/v1/namespaces/" + namespace + "/" + plural)
                .path("items")
                .valueStream()
                .toList();
    }

    List<String> names(String namespace, String plural) {
        return list(namespace, plural).stream()
                .map(object -> object.at("/metadata/name").asText())
                .toList();
    }

    String volumeOf(String namespace, String pvc) {
        return api.get("/api/v1/namespaces/" + namespace + "/persistentvolumeclaims/" + pvc)
                .at("/spec/volumeName")
                .asText();
    }

    /** Creates a bound PVC with current data, and returns the name of its volume. */
    String bind(String namespace, String name) {
        ObjectNode pvc = Made.claim(namespace, name, "");
        pvc.withObjectProperty("metadata").remove("annotations");
        post(pvc);
        until(() -> live(pvc).at("/status/phase").asText().equals("Bound"), name + " is bound");
        files.contents.put(volumeOf(namespace, name), CURRENT);
        return volumeOf(namespace, name);
    }

    /** Creates a PVC with a volume that was set up by hand, and has no files. */
    void bindTo(String namespace, String name, String source) {
        String volume = namespace + "-" + name;
        post(Made.yaml(
                "{apiVersion: v1, kind: PersistentVolume, metadata: {name: %s}, spec: {storageClassName: '', accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, %s}}",
                volume, source));
        ObjectNode pvc = claim(namespace, name, "");
        pvc.withObjectProperty("spec").put("volumeName", volume);
        pvc.withObjectProperty("metadata").remove("annotations");
        post(pvc);
        until(() -> live(pvc).at("/status/phase").asText().equals("Bound"), name + " is bound");
    }

    List<JsonNode> leases(String namespace) {
        return api.get(leasesPath(namespace)).path("items").valueStream().toList();
    }

    private static String leasesPath(String namespace) {
        return "/apis/coordination.k8s.io/v1/namespaces/" + namespace + "/leases";
    }

    /** Moves the server's time of the last renewals into the past. The server would ignore a change of the time alone. */
    void expire(String namespace) {
        for (JsonNode lease : leases(namespace)) {
            lease.at("/metadata/managedFields")
                    .forEach(entry -> ((ObjectNode) entry)
                            .put("time", "2020-01-01T00:00:00Z")
                            .put("manager", "earlier-" + UUID.randomUUID()));
            lease.withObject("/metadata").remove("resourceVersion");
            api.patch(leasesPath(namespace) + "/" + lease.at("/metadata/name").asText(), lease);
        }
    }

    static String setPath(String namespace) {
        return "/apis/apps/v1/namespaces/" + namespace + "/statefulsets/db";
    }

    static ObjectNode statefulSet(String namespace, int replicas, String... templates) {
        ObjectNode set = Made.yaml("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {namespace: %s, name: db}
                spec:
                  replicas: %d
                  selector: {matchLabels: {app: db}}
                  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: db}]}}
                """, namespace, replicas);
        for (String template : templates) {
            set.withArray("/spec/volumeClaimTemplates")
                    .add(Made.yaml(
                            "{metadata: {name: %s}, spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}",
                            template));
        }
        return set;
    }

    static ObjectNode claim(String namespace, String name, String storageClass) {
        ObjectNode pvc = Made.claim(namespace, name, "pv-" + namespace + "-" + name);
        pvc.withObjectProperty("spec").put("storageClassName", storageClass);
        return pvc;
    }

    /** A backup of this cluster, with PVCs whose provisioned volumes were deleted since. */
    FakeSource backup(String namespace, String storageClass, String... pvcs) {
        Optional<String> uid = live.provenance().clusterUid();
        var source = new FakeSource() {
            @Override
            public Provenance provenance() {
                return new Provenance(
                        "backup:test", Optional.empty(), Optional.empty(), uid, Optional.empty(), Instant.EPOCH);
            }
        };
        source.add(Made.namespace(namespace));
        for (String name : pvcs) {
            source.add(claim(namespace, name, storageClass))
                    .add(Made.volume("pv-" + namespace + "-" + name, "Delete", DRIVER, namespace, name));
        }
        return source;
    }

    Plan plan(ObjectSource source, String namespace) {
        return plan(source, in(namespace));
    }

    Plan plan(ObjectSource source, RestoreOptions options) {
        Restores restores = restoring.restores();
        return new Planner(
                        source,
                        live,
                        options,
                        Converter.NONE,
                        Transform.NONE,
                        restores.key(),
                        Optional.of(files),
                        NodeDirectories.UNKNOWN)
                .plan(restores.create());
    }

    /** Starts a StatefulSet that would lose its PVC if it were only scaled down, and returns the name of its volume. */
    String application(String namespace) {
        post(Made.namespace(namespace));
        String volume = bind(namespace, "data-db-0");
        ObjectNode set = statefulSet(namespace, 1, "data");
        set.withObject("/spec/persistentVolumeClaimRetentionPolicy").put("whenScaled", "Delete");
        post(set);
        awaitRunning(namespace, 1);
        return volume;
    }

    Plan planOverwrite(String namespace, String... paths) {
        return planOverwrite(namespace, List.of("data-db-0"), List.of(paths));
    }

    Plan planOverwrite(String namespace, List<String> pvcs, List<String> paths) {
        return planOverwrite(restoring.restores(), namespace, pvcs, paths);
    }

    Plan planOverwrite(Restores restores, String namespace, List<String> pvcs, List<String> paths) {
        List<OverwritePlanner.Overwrite> volumes = pvcs.stream()
                .map(name -> new ObjectKey(RestoredKinds.PVC, namespace, name))
                .map(pvc -> new OverwritePlanner.Overwrite(
                        pvc, pvc, new PlannedData(PlannedData.Use.OVERWRITE, files.find(pvc), paths, true)))
                .toList();
        return new OverwritePlanner(live, restores.key())
                .plan(restores.create(), "backup:test", volumes, List.of(), files);
    }

    RestoreReport undo(Plan plan) {
        return apply(restoring.planUndo(plan, live, cluster.kubeconfig()), live);
    }

    RestoreReport apply(Plan plan, ObjectSource source) {
        return apply(plan, source, live, TIMEOUT);
    }

    RestoreReport apply(Plan plan, ObjectSource source, LiveSource target, Duration wait) {
        return apply(restoring.restores(), files, plan, source, target, wait);
    }

    RestoreReport apply(
            Restores restores, FakeVolumes volumes, Plan plan, ObjectSource source, LiveSource target, Duration wait) {
        new Applier(
                        plan,
                        Restoring.folder(plan),
                        source,
                        target,
                        Converter.NONE,
                        Transform.NONE,
                        restores.key(),
                        wait,
                        new RestoreListener() {})
                .run(Optional.of(volumes), () -> {}, () -> {});
        return RestoreReport.of(Restoring.folder(plan));
    }
}
