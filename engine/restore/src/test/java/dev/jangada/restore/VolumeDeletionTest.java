package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import dev.jangada.lab.fault.Faults;
import dev.jangada.lab.fault.WrongAnswer;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.problem.Problem;
import dev.jangada.restore.volumes.VolumeBodies;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What becomes of volumes when something is deleted: no data goes with it. */
@Tag("release")
@Tag("volume-restore")
@Standalone
class VolumeDeletionTest extends VolumeTarget {

    private static final List<WrongAnswer.Type> ABSENT = List.of(WrongAnswer.Type.NOT_FOUND, WrongAnswer.Type.EMPTY);

    @Test
    void pruningKeepsTheDataAndUndoBringsBackTheClaim() {
        assertThat(restoring.run(pair("pruned"), cluster, in("pruned")).failures())
                .isEmpty();
        isSettled("pruned");
        FakeSource source = FakeSource.of(Made.namespace("pruned"));
        RestoreOptions all = RestoreOptions.DEFAULT
                .with(Selection.ALL
                        .withKinds(List.of(Glob.of("persistentvolume*"), Glob.of("namespaces")), List.of())
                        .withNames(List.of(Glob.of("pv-pruned"), Glob.of("pruned")), List.of()))
                .with(Set.of(RestoreFlag.PRUNE, RestoreFlag.PRUNE_VOLUMES));
        Plan claims = restoring.plan(
                source, cluster, in("pruned").with(Set.of(RestoreFlag.PRUNE, RestoreFlag.PRUNE_VOLUMES)));
        FakeSource saved = Restoring.saved(claims, cluster);
        assertThat(claims.header().count(Action.DELETE)).isEqualTo(1);
        assertThat(restoring.apply(claims, source, cluster).failures()).isEmpty();
        until(() -> volume("pv-pruned").at("/status/phase").asText().equals("Released"), "the volume is released");
        assertThat(restoring.undo(claims, saved, cluster).failures()).isEmpty();
        // Its volume was kept for it, and waits to be pointed to it.
        assertThat(restoring.run(pair("pruned"), cluster, in("pruned")).failures())
                .isEmpty();
        isSettled("pruned");

        Plan volumes = restoring.plan(source, cluster, all);
        FakeSource savedVolume = Restoring.saved(volumes, cluster);
        assertThat(volumes.header().count(Action.DELETE)).isEqualTo(1);
        assertThat(restoring.apply(volumes, source, cluster).failures()).isEmpty();
        // Deleted when its claim goes.
        api.delete("/api/v1/namespaces/pruned/persistentvolumeclaims/data");
        until(() -> !api.answers(VOLUMES + "pv-pruned"), "the volume's object is gone");
        assertThat(restoring.undo(volumes, savedVolume, cluster).failures())
                .extracting(RestoreReport.Failure::reason)
                .containsExactly(Reason.of(RestoreMessage.NOT_CLAIMED));
        assertThat(volume("pv-pruned").at("/spec/claimRef").has("uid")).isFalse();
        assertThat(volume("pv-pruned").at("/spec/persistentVolumeReclaimPolicy").asText())
                .isEqualTo("Retain");
    }

    @Test
    void aStatefulSetThatTakesItsClaimsAlongLeavesTheData() {
        String volume = createWithVolume(statefulSet("sts", "whenDeleted"));
        until(() -> claim("sts", "data-db-0").at("/metadata").has("ownerReferences"), "the claim is owned");
        FakeSource source = FakeSource.of(Made.namespace("sts"));
        Plan plan = restoring.plan(source, cluster, in("sts").with(Set.of(RestoreFlag.PRUNE)));
        assertThat(Restoring.entries(plan).stream().filter(entry -> entry.action() == Action.DELETE))
                .extracting(PlanEntry::name)
                .containsExactly("db");
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
        until(() -> volume(volume).at("/status/phase").asText().equals("Released"), "the claim is collected");
        assertThat(volume(volume).at("/spec/persistentVolumeReclaimPolicy").asText())
                .isEqualTo("Retain");
    }

    @Test
    void undoOfARepointingLosesNothing() {
        ObjectNode there = Made.volume("pv-back", "Retain", DRIVER, "back", "data");
        api.post("/api/v1/persistentvolumes", there);
        until(() -> volume("pv-back").at("/status/phase").asText().equals("Released"), "released");
        FakeSource source = pair("back");
        Plan plan = restoring.plan(source, cluster, in("back"));
        ObjectSource saved = Restoring.saved(plan, cluster);
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
        bound("back", "data");
        // Somebody gives it the policy that it should have had.
        ObjectNode policy = Json.object();
        policy.putObject("spec").put("persistentVolumeReclaimPolicy", "Delete");
        api.patch(VOLUMES + "pv-back", policy);
        assertThat(restoring.undo(plan, saved, cluster).failures()).isEmpty();
        until(
                () -> volume("pv-back").at("/status/phase").asText().equals("Available")
                        || volume("pv-back").at("/status/phase").asText().equals("Released"),
                "waits again");
        assertThat(api.answers("/api/v1/namespaces/back/persistentvolumeclaims/data"))
                .isFalse();
    }

    @Test
    void aScaleDownRetainsAVolumeThatGetsItsPolicyBackAtTheSameTime() {
        ObjectNode set = statefulSet("racing", "whenScaled");
        String volume = createWithVolume(set);
        api.patch(VOLUMES + volume, policyPatch("Retain", "Delete"));
        set.withObjectProperty("spec").put("replicas", 0);
        FakeSource source = FakeSource.of(Made.namespace("racing"), set);
        Plan plan = restoring.plan(source, cluster, in("racing").with(ExistingPolicy.REPLACE));

        try (FaultProxy proxy =
                beforeFirstPatch(volume, () -> api.patch(VOLUMES + volume, policyPatch("Delete", "null")))) {
            assertThat(restoring.apply(plan, source, proxy.kubeconfig()).failures())
                    .isEmpty();
        }

        assertThat(volume(volume).at("/spec/persistentVolumeReclaimPolicy").asText())
                .isEqualTo("Retain");
        assertThat(volume(volume)
                        .at("/metadata/annotations")
                        .path(VolumeBodies.RECLAIM_POLICY)
                        .asText())
                .isEqualTo("Delete");
    }

    @Test
    void aPvcIsDeletedOnlyAfterItsVolumeIsRetainedEvenIfThatGetsItsPolicyBackAtTheSameTime() {
        assertThat(restoring.run(pair("direct"), cluster, in("direct")).failures())
                .isEmpty();
        isSettled("direct");
        api.patch(VOLUMES + "pv-direct", policyPatch("Retain", "Delete"));
        FakeSource source = FakeSource.of(Made.namespace("direct"));
        Plan plan = restoring.plan(
                source, cluster, in("direct").with(Set.of(RestoreFlag.PRUNE, RestoreFlag.PRUNE_VOLUMES)));
        var hasRaced = new AtomicBoolean();

        try (FaultProxy proxy = FaultProxy.before(cluster)) {
            // The first write comes after the volume was read as retained.
            proxy.inject(request -> {
                if (!request.method().equals("GET")
                        && request.path().contains("/persistentvolume")
                        && !hasRaced.getAndSet(true)) {
                    api.patch(VOLUMES + "pv-direct", policyPatch("Delete", "null"));
                }
                return Fault.NONE;
            });
            assertThat(restoring.apply(plan, source, proxy.kubeconfig()).failures())
                    .isEmpty();
        }

        assertThat(hasRaced).isTrue();
        until(() -> volume("pv-direct").at("/status/phase").asText().equals("Released"), "the volume is released");
        assertThat(volume("pv-direct").at("/spec/persistentVolumeReclaimPolicy").asText())
                .isEqualTo("Retain");
    }

    @Test
    void aVolumeThatIsRetainedForTheDeletionOfItsPvcDoesNotGetItsPolicyBack() {
        FakeSource empty = FakeSource.of(Made.namespace("marked"));
        FakeSource source = pair("marked");
        Plan plan = restoring.plan(source, cluster, in("marked"));

        // The finalizer keeps the volume bound while the first restore tries again, as a Pod that still uses the PVC
        // does.
        String pvc = "/api/v1/namespaces/marked/persistentvolumeclaims/data";
        try (FaultProxy proxy = beforeFirstPatch("pv-marked", () -> {
            api.patch(pvc, Made.yaml("{metadata: {finalizers: [example.com/in-use]}}"));
            RestoreOptions prune = in("marked").with(Set.of(RestoreFlag.PRUNE, RestoreFlag.PRUNE_VOLUMES));
            var _ = restoring.run(empty, cluster, prune);
        })) {
            var _ = restoring.apply(plan, source, proxy.kubeconfig());
        }

        assertThat(claim("marked", "data").path("metadata").has("deletionTimestamp"))
                .isTrue();
        api.patch(pvc, Made.yaml("{metadata: {finalizers: null}}"));
        until(() -> volume("pv-marked").at("/status/phase").asText().equals("Released"), "the volume is released");
        assertThat(volume("pv-marked").at("/spec/persistentVolumeReclaimPolicy").asText())
                .isEqualTo("Retain");
    }

    @Test
    void aVolumeThatIsReleasedJustBeforeItGetsItsPolicyBackStaysRetained() {
        FakeSource source = pair("released");
        Plan plan = restoring.plan(source, cluster, in("released"));

        try (FaultProxy proxy = beforeFirstPatch("pv-released", () -> {
            api.delete("/api/v1/namespaces/released/persistentvolumeclaims/data");
            until(
                    () -> volume("pv-released").at("/status/phase").asText().equals("Released"),
                    "the volume is released");
        })) {
            assertThat(restoring.apply(plan, source, proxy.kubeconfig()).failures())
                    .extracting(RestoreReport.Failure::reason)
                    .containsExactly(Reason.of(RestoreMessage.NOT_BOUND));
        }

        assertThat(volume("pv-released")
                        .at("/spec/persistentVolumeReclaimPolicy")
                        .asText())
                .isEqualTo("Retain");
    }

    @Test
    void noWrongAnswerLetsAPvcGoBeforeItsVolumeIsRetained() {
        assertThat(restoring.run(pair("unseen"), cluster, in("unseen")).failures())
                .isEmpty();
        isSettled("unseen");

        restoreWithWrongAnswers(
                FakeSource.of(Made.namespace("unseen")),
                workloadsIn("unseen").with(Set.of(RestoreFlag.PRUNE, RestoreFlag.PRUNE_VOLUMES)),
                "pv-unseen");
    }

    @Test
    void noWrongAnswerLetsAStatefulSetGoBeforeItsVolumeIsRetained() {
        String volume = createWithVolume(statefulSet("owner", "whenDeleted"));
        until(() -> claim("owner", "data-db-0").at("/metadata").has("ownerReferences"), "the claim is owned");

        restoreWithWrongAnswers(
                FakeSource.of(Made.namespace("owner")), workloadsIn("owner").with(Set.of(RestoreFlag.PRUNE)), volume);
    }

    @Test
    void noWrongAnswerLetsAStatefulSetShrinkBeforeItsVolumeIsRetained() {
        ObjectNode set = statefulSet("shrunk", "whenScaled");
        String volume = createWithVolume(set);
        set.withObjectProperty("spec").put("replicas", 0);

        restoreWithWrongAnswers(
                FakeSource.of(Made.namespace("shrunk"), set),
                workloadsIn("shrunk").with(ExistingPolicy.REPLACE),
                volume);
    }

    private RestoreOptions workloadsIn(String namespace) {
        return in(namespace)
                .with(in(namespace)
                        .selection()
                        .withKinds(List.of(Glob.of("persistentvolumeclaims"), Glob.of("statefulsets")), List.of()));
    }

    private void restoreWithWrongAnswers(FakeSource source, RestoreOptions options, String volume) {
        var deletions = new AtomicInteger();
        try (FaultProxy proxy = FaultProxy.before(cluster)) {
            int trials = WrongAnswer.forEachRead(
                    api, read -> read.path().matches(".*/(persistentvolume|statefulset).*"), ABSENT, wrong -> {
                        api.patch(VOLUMES + volume, policyPatch("Delete", "null"));
                        Plan plan = restoring.plan(source, cluster, options);
                        var policies = new CopyOnWriteArrayList<String>();

                        applyToVolumesOnly(
                                plan,
                                source,
                                proxy,
                                wrong,
                                () -> policies.add(volume(volume)
                                        .at("/spec/persistentVolumeReclaimPolicy")
                                        .asText()));

                        deletions.addAndGet(policies.size());
                        assertThat(policies).doesNotContain("Delete");
                    });
            assertThat(trials).isGreaterThan(1);
        }
        assertThat(deletions).hasPositiveValue();
    }

    @Test
    void noWrongAnswerLetsAnUndoDeleteANamespaceWithAPvcOfTheUser() {
        FakeSource source = FakeSource.of(Made.namespace("filled"));
        Plan plan = restoring.plan(source, cluster, in("filled"));
        FakeSource saved = Restoring.saved(plan, cluster);
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
        Plan undo = restoring.planUndo(plan, saved, cluster.kubeconfig());
        assertThat(undo.header().count(Action.DELETE)).isOne();
        api.post("/api/v1/namespaces/filled/persistentvolumeclaims", Made.claim("filled", "mine", "none"));

        try (FaultProxy proxy = FaultProxy.before(cluster)) {
            proxy.inject(Faults.next(
                            1,
                            new Fault.Answer(
                                    "{\"kind\": \"PersistentVolumeClaimList\", \"apiVersion\": \"v1\", \"metadata\": {\"resourceVersion\": \"1\"}, \"items\": []}"))
                    .where(request -> request.path().endsWith("/filled/persistentvolumeclaims")));

            assertThat(restoring
                            .apply(undo, saved, proxy.kubeconfig(), Duration.ofMillis(500))
                            .failures())
                    .extracting(failure -> failure.reason().code())
                    .containsExactly(RestoreMessage.NOT_EMPTY.code());
        }
    }

    @Test
    void anUndoKeepsANamespaceWhileAnApiCannotSayWhatItHasThere() {
        FakeSource source = FakeSource.of(Made.namespace("unlisted"));
        Plan plan = restoring.plan(source, cluster, in("unlisted"));
        FakeSource saved = Restoring.saved(plan, cluster);
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
        String services = "/apis/apiregistration.k8s.io/v1/apiservices";
        api.post(services, Made.yaml("""
                {apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.down.example.com},
                 spec: {group: down.example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 1,
                        insecureSkipTLSVerify: true, service: {namespace: default, name: down}}}"""));
        try {
            until(() -> !hasAllApis(), "the API is known to be down");

            assertThat(restoring.undo(plan, saved, cluster).failures())
                    .extracting(failure -> failure.reason().code())
                    .containsExactly("content-unknown");
        } finally {
            api.delete(services + "/v1.down.example.com");
            until(this::hasAllApis, "the API is gone");
        }
    }

    private boolean hasAllApis() {
        try (var live = Restoring.open(cluster)) {
            return live.coverage().complete();
        }
    }

    /** Applies a plan, and runs an action in place of each write that is not to a PV, so that the objects serve for the next trial too. */
    private void applyToVolumesOnly(
            Plan plan, ObjectSource source, FaultProxy proxy, WrongAnswer wrong, Runnable instead) {
        proxy.inject(wrong.faults().or(request -> {
            if (!request.isWrite() || request.path().startsWith(VOLUMES)) {
                return Fault.NONE;
            }
            instead.run();
            return new Fault.Refuse(403, "Forbidden", Duration.ZERO);
        }));
        try {
            var _ = restoring.apply(plan, source, proxy.kubeconfig());
        } catch (Problem stopped) {
            // A restore may stop at a wrong answer.
        }
    }

    /** A proxy that runs an action after a restore has read a volume, and before the server gets its patch. */
    private FaultProxy beforeFirstPatch(String volume, Runnable action) {
        FaultProxy proxy = FaultProxy.before(cluster);
        proxy.inject(request -> {
            if (request.method().equals("PATCH") && request.path().equals(VOLUMES + volume) && request.count() == 1) {
                action.run();
            }
            return Fault.NONE;
        });
        return proxy;
    }

    private static ObjectNode policyPatch(String policy, String deferred) {
        return Made.yaml(
                "{metadata: {annotations: {%s: %s}}, spec: {persistentVolumeReclaimPolicy: %s}}",
                VolumeBodies.RECLAIM_POLICY, deferred, policy);
    }

    private static ObjectNode statefulSet(String namespace, String whenPvcsAreDeleted) {
        return Made.yaml("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {namespace: %s, name: db}
                spec:
                  serviceName: db
                  replicas: 1
                  persistentVolumeClaimRetentionPolicy: {%s: Delete}
                  selector: {matchLabels: {app: db}}
                  template:
                    metadata: {labels: {app: db}}
                    spec: {containers: [{name: db, image: "example.com/db:1"}]}
                  volumeClaimTemplates:
                  - metadata: {name: data}
                    spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """, namespace, whenPvcsAreDeleted);
    }

    /** Creates a StatefulSet and its namespace, and returns the name of the volume that its Pod gets. */
    private String createWithVolume(ObjectNode set) {
        String namespace = set.at("/metadata/namespace").asText();
        api.post("/api/v1/namespaces", Made.namespace(namespace));
        api.post("/apis/apps/v1/namespaces/" + namespace + "/statefulsets", set);
        until(
                () -> api.answers("/api/v1/namespaces/" + namespace + "/persistentvolumeclaims/data-db-0"),
                "the PVC is created");
        bound(namespace, "data-db-0");
        return claim(namespace, "data-db-0").at("/spec/volumeName").asText();
    }
}
