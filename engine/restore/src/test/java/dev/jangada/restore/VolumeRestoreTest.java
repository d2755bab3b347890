package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.problem.Problem;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.volumes.VolumeBodies;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Volumes and claims that come back: which claim gets which volume, and what is left alone. */
@Tag("release")
@Tag("volume-restore")
@Standalone
class VolumeRestoreTest extends VolumeTarget {

    @Test
    void aClaimGetsTheVolumeThatItHad() {
        FakeSource source = pair("plain");
        try (FaultProxy proxy = FaultProxy.before(cluster)) {
            var before = new java.util.concurrent.CopyOnWriteArrayList<String>();
            proxy.inject(request -> {
                if (request.method().equals("PATCH") && request.path().contains(VOLUMES + "pv-plain")) {
                    JsonNode volume = volume("pv-plain");
                    before.add(volume.at("/spec/persistentVolumeReclaimPolicy").asText() + " "
                            + volume.at("/status/phase").asText());
                }
                return Fault.NONE;
            });
            Plan plan = restoring.plan(source, cluster, in("plain"));
            RestoreReport report = restoring.apply(plan, source, proxy.kubeconfig());
            assertThat(report.failures()).isEmpty();
            assertThat(before).as("until it is bound").containsExactly("Retain Bound");
            isSettled("plain");
            assertThat(restoring.plan(source, cluster, in("plain")).header().writes())
                    .isZero();
            assertThat(restoring
                            .undo(plan, new FakeSource("dump:nothing"), cluster)
                            .failures())
                    .isEmpty();
            until(() -> !api.answers(VOLUMES + "pv-plain"), "the volume's object is gone");
        }
    }

    @Test
    void aVolumeOfAnUnknownClusterKeepsRetain() {
        FakeSource source = pair("unknown");

        Plan plan = restoring.plan(source, cluster, RestoreTarget.in("unknown"));

        assertThat(restoring.apply(plan, source, cluster.kubeconfig()).failures())
                .isEmpty();
        bound("unknown", "data");
        assertThat(VolumeBodies.isRetained(KubeObject.of(volume("pv-unknown")))).isTrue();
        assertThat(Restoring.entries(plan)).anyMatch(entry -> entry.has(ConsequenceType.SHARED_VOLUME));
    }

    @Test
    void aRestoreThatIsCutOffBetweenVolumeAndClaimGoesOn() {
        FakeSource source = pair("cut");
        try (FaultProxy proxy = FaultProxy.before(cluster)) {
            Plan plan = restoring.plan(source, cluster, in("cut"));
            // The claim, the volume and then the policy do not come through, one after the other.
            for (String stop : List.of("/persistentvolumeclaims", "/persistentvolumes", VOLUMES + "pv-cut")) {
                proxy.inject(request ->
                        request.isWrite() && request.path().endsWith(stop) ? Fault.breakBefore() : Fault.NONE);
                assertThatThrownBy(() -> restoring.apply(plan, source, proxy.kubeconfig(), Duration.ofSeconds(2)))
                        .isInstanceOf(Problem.class);
            }
            assertThat(volume("pv-cut")
                            .at("/spec/persistentVolumeReclaimPolicy")
                            .asText())
                    .isEqualTo("Retain");
            proxy.heal();
            assertThat(restoring.apply(plan, source, proxy.kubeconfig()).failures())
                    .isEmpty();
            isSettled("cut");
        }
    }

    /** As plans of earlier versions have it: the volume first, which then does not know its claim. */
    @Test
    void aPlanWithVolumesBeforeClaimsBindsThemToo() throws IOException {
        FakeSource source = pair("before");
        Plan plan = restoring.plan(source, cluster, in("before"));
        List<String> lines = new ArrayList<>(Files.readAllLines(plan.file()));
        lines.add(2, lines.remove(3));
        assertThat(lines.get(2)).contains("PersistentVolume\"");
        Files.write(plan.file(), lines);
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
        isSettled("before");
    }

    /** What a claim without a volume's name is to get must be there before it, or it would get a new one. */
    @Test
    void aClaimThatNamesNoVolumeGetsTheOneThatNamesIt() {
        ObjectNode claim = Made.claim("unnamed", "data", "");
        FakeSource source = FakeSource.of(
                Made.namespace("unnamed"), Made.volume("pv-unnamed", "Delete", DRIVER, "unnamed", "data"), claim);
        assertThat(restoring.run(source, cluster, in("unnamed")).failures()).isEmpty();
        isSettled("unnamed");
        assertThat(claim("unnamed", "data").at("/spec/volumeName").asText()).isEqualTo("pv-unnamed");
    }

    @Test
    void aReleasedVolumeIsPointedToItsClaimAgain() {
        for (String name : List.of("released", "stale", "available")) {
            FakeSource source = pair(name);
            ObjectNode there = Made.volume("pv-" + name, "Retain", DRIVER, name, "data");
            if (name.equals("available")) {
                ((ObjectNode) there.at("/spec/claimRef")).remove("uid");
            }
            api.post("/api/v1/persistentvolumes", there);
            until(
                    () -> volume("pv-" + name)
                            .at("/status/phase")
                            .asText()
                            .equals(name.equals("available") ? "Available" : "Released"),
                    name);
            if (name.equals("stale")) {
                api.post("/api/v1/namespaces", Made.namespace(name));
                api.post(
                        "/api/v1/namespaces/" + name + "/persistentvolumeclaims",
                        Made.claim(name, "data", "pv-" + name));
                until(() -> claim(name, "data").at("/status/phase").asText().equals("Lost"), "the claim is lost");
            }
            RestoreReport report = restoring.run(source, cluster, in(name));
            assertThat(report.failures()).as(name).isEmpty();
            bound(name, "data");
            // The target's own policy stays.
            assertThat(volume("pv-" + name)
                            .at("/spec/persistentVolumeReclaimPolicy")
                            .asText())
                    .isEqualTo("Retain");
        }
    }

    @Test
    void aLostClaimIsFoundByItsVolume() {
        api.post("/api/v1/namespaces", Made.namespace("lost"));
        api.post("/api/v1/namespaces/lost/persistentvolumeclaims", Made.claim("lost", "data", "pv-lost"));
        until(() -> claim("lost", "data").at("/status/phase").asText().equals("Lost"), "the claim is lost");
        assertThat(restoring.run(pair("lost"), cluster, in("lost")).failures()).isEmpty();
        isSettled("lost");
    }

    @Test
    void whatAnotherClaimHasIsNotTouched() {
        // The volume is bound to another claim that lives.
        api.post("/api/v1/namespaces", Made.namespace("other"));
        ObjectNode held = Made.volume("pv-held", "Delete", DRIVER, "other", "theirs");
        ((ObjectNode) held.at("/spec/claimRef")).remove("uid");
        api.post("/api/v1/persistentvolumes", held);
        ObjectNode theirs = Made.claim("other", "theirs", "pv-held");
        theirs.withObjectProperty("metadata").remove("annotations");
        api.post("/api/v1/namespaces/other/persistentvolumeclaims", theirs);
        bound("other", "theirs");
        JsonNode before = volume("pv-held").path("spec");
        for (ExistingPolicy existing : ExistingPolicy.values()) {
            Plan plan = restoring.plan(pair("held"), cluster, in("held").with(existing));
            assertThat(cannot(plan))
                    .extracting(entry -> entry.reason().orElseThrow().message())
                    .containsExactly(RestoreMessage.VOLUME_HELD, RestoreMessage.VOLUME_OF_OTHER);
            assertThat(restoring.apply(plan, pair("held"), cluster).complete()).isFalse();
            assertThat(volume("pv-held").path("spec")).isEqualTo(before);
            assertThat(api.answers("/api/v1/namespaces/held/persistentvolumeclaims/data"))
                    .isFalse();
        }
        // A claim of the same name has another volume.
        api.post("/api/v1/namespaces", Made.namespace("foreign"));
        ObjectNode foreign = Made.claim("foreign", "data", "");
        foreign.withObjectProperty("metadata").remove("annotations");
        api.post("/api/v1/namespaces/foreign/persistentvolumeclaims", foreign);
        bound("foreign", "data");
        Plan plan = restoring.plan(pair("foreign"), cluster, in("foreign"));
        assertThat(cannot(plan))
                .extracting(entry -> entry.reason().orElseThrow().message())
                .containsExactly(RestoreMessage.CLAIM_HAS_OTHER);
        restoring.apply(plan, pair("foreign"), cluster);
        assertThat(api.answers(VOLUMES + "pv-foreign")).isFalse();
    }

    @Test
    void aBoundVolumeThatIsReplacedOrMergedStaysBound() {
        FakeSource source = pair("merged");
        assertThat(restoring.run(source, cluster, in("merged")).failures()).isEmpty();
        isSettled("merged");
        for (ExistingPolicy existing : List.of(ExistingPolicy.MERGE, ExistingPolicy.REPLACE, ExistingPolicy.RECREATE)) {
            ObjectNode labelled = Made.volume("pv-merged", "Delete", DRIVER, "merged", "data");
            labelled.withObjectProperty("metadata").putObject("labels").put("mode", existing.name());
            source.add(labelled);
            Plan plan = restoring.plan(
                    source, cluster, in("merged").with(existing).with(Set.of(RestoreFlag.FORCE_CONFLICTS)));
            assertThat(plan.header().count(Action.CHANGE)).isEqualTo(1);
            assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
            assertThat(volume("pv-merged").at("/metadata/labels/mode").asText()).isEqualTo(existing.name());
            isSettled("merged");
            assertThat(volume("pv-merged").at("/status/phase").asText()).isEqualTo("Bound");
        }
    }

    @Test
    void newVolumesOrNone() {
        // It was made of a snapshot that is gone: the new volume would wait for it for ever.
        ObjectNode made = Made.claim("fresh", "data", "pv-fresh");
        for (String field : List.of("dataSource", "dataSourceRef")) {
            made.withObjectProperty("spec")
                    .putObject(field)
                    .put("apiGroup", "snapshot.storage.k8s.io")
                    .put("kind", "VolumeSnapshot")
                    .put("name", "gone");
        }
        FakeSource source = pair("fresh").add(made);
        RestoreOptions options = in("fresh").with(VolumePolicy.PROVISION);
        Plan plan = restoring.plan(source, cluster, options);
        assertThat(Restoring.entries(plan))
                .anySatisfy(entry -> assertThat(entry.reason()).contains(Reason.of(RestoreMessage.VOLUME_PROVISIONED)));
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
        bound("fresh", "data");
        assertThat(claim("fresh", "data").path("spec").properties())
                .extracting(Map.Entry::getKey)
                .doesNotContain("dataSource", "dataSourceRef");
        assertThat(api.answers(VOLUMES + "pv-fresh")).isFalse();

        Plan none = restoring.plan(pair("none"), cluster, in("none").with(VolumePolicy.SKIP));
        assertThat(none.header().count(Action.SKIP)).isEqualTo(2);
        assertThat(restoring.apply(none, pair("none"), cluster).failures()).isEmpty();
        assertThat(api.answers(VOLUMES + "pv-none")).isFalse();
    }

    @Test
    void aClaimWithoutItsVolumeIsSaid() {
        FakeSource source = pair("alone");
        RestoreOptions options = RestoreOptions.DEFAULT.with(
                in("alone").selection().withKinds(List.of(), List.of(Glob.of("persistentvolumes"))));
        Plan plan = restoring.plan(source, cluster, options);
        assertThat(cannot(plan))
                .extracting(entry -> entry.reason().orElseThrow())
                .containsExactly(Reason.of(RestoreMessage.VOLUME_MISSING, "pv-alone"));
    }

    @Test
    void aVolumeWhoseClaimFailsKeepsWhatIsOnIt() {
        FakeSource source = FakeSource.of(
                Made.namespace("unclaimed"), Made.volume("pv-unclaimed", "Delete", DRIVER, "unclaimed", "data"));
        RestoreOptions options = in("unclaimed").with(Set.of(RestoreFlag.INCLUDE_CLUSTER_RESOURCES));
        RestoreReport report = restoring.run(source, cluster, options);
        assertThat(report.failures())
                .extracting(RestoreReport.Failure::reason)
                .containsExactly(Reason.of(RestoreMessage.NOT_CLAIMED));
        assertThat(volume("pv-unclaimed")
                        .at("/spec/persistentVolumeReclaimPolicy")
                        .asText())
                .isEqualTo("Retain");
    }

    private static ObjectNode snapshots(String plural, String kind, String scope) {
        return Made.yaml("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata:
                  name: %s.snapshot.storage.k8s.io
                  annotations: {api-approved.kubernetes.io: "https://github.com/kubernetes-csi/external-snapshotter/pull/814"}
                spec:
                  group: snapshot.storage.k8s.io
                  scope: %s
                  names: {plural: %s, kind: %s}
                  versions:
                  - name: v1
                    served: true
                    storage: true
                    subresources: {status: {}}
                    schema:
                      openAPIV3Schema:
                        type: object
                        properties:
                          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
                          spec:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                            properties:
                              source:
                                type: object
                                x-kubernetes-validations: [{rule: self == oldSelf, message: source is immutable}]
                                properties:
                                  volumeHandle: {type: string}
                                  snapshotHandle: {type: string}
                                  persistentVolumeClaimName: {type: string}
                                  volumeSnapshotContentName: {type: string}
                """, plural, scope, plural, kind);
    }

    /** Somebody deleted the VolumeSnapshot; the storage, and the content, have kept what it was. */
    @Test
    void aVolumeSnapshotIsTheSnapshotThatItWas() {
        post(snapshots("volumesnapshots", "VolumeSnapshot", "Namespaced"));
        post(snapshots("volumesnapshotcontents", "VolumeSnapshotContent", "Cluster"));
        String group = "/apis/snapshot.storage.k8s.io/v1/";
        until(() -> api.answers(group + "volumesnapshots") && api.answers(group + "volumesnapshotcontents"), "served");
        ObjectNode content = Made.yaml("""
                apiVersion: snapshot.storage.k8s.io/v1
                kind: VolumeSnapshotContent
                metadata: {name: snapcontent-1}
                spec:
                  deletionPolicy: Delete
                  driver: %s
                  source: {volumeHandle: vol-1}
                  volumeSnapshotRef: {name: monday, namespace: snapped, uid: 11111111-2222-3333-4444-555555555555}
                """, DRIVER);
        post(content);
        content.putObject("status").put("snapshotHandle", "snap-of-monday");
        ObjectNode monday = Made.yaml("""
                apiVersion: snapshot.storage.k8s.io/v1
                kind: VolumeSnapshot
                metadata: {name: monday, namespace: snapped}
                spec: {source: {persistentVolumeClaimName: data}}
                status: {boundVolumeSnapshotContentName: snapcontent-1}
                """);
        FakeSource source = FakeSource.of(
                snapshots("volumesnapshots", "VolumeSnapshot", "Namespaced"),
                snapshots("volumesnapshotcontents", "VolumeSnapshotContent", "Cluster"),
                Made.namespace("snapped"),
                content,
                monday);
        Plan plan = restoring.plan(source, cluster, in("snapped"));
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();
        JsonNode restored = live(content);
        assertThat(restored.at("/spec/source").toString()).isEqualTo("{\"snapshotHandle\":\"snap-of-monday\"}");
        assertThat(restored.at("/spec/volumeSnapshotRef").has("uid")).isFalse();
        assertThat(restored.at("/spec/deletionPolicy").asText()).isEqualTo("Delete");
        assertThat(live(monday).at("/spec/source").toString())
                .isEqualTo("{\"volumeSnapshotContentName\":\"snapcontent-1\"}");
        assertThat(restoring.plan(source, cluster, in("snapped")).header().writes())
                .isZero();

        assertThat(restoring.undo(plan, source, cluster).failures()).isEmpty();
        assertThat(isThere(monday)).isFalse();
        assertThat(live(content).at("/spec/deletionPolicy").asText()).isEqualTo("Retain");

        monday.remove("status");
        Plan unknown = restoring.plan(source.add(monday), cluster, in("snapped"));
        assertThat(cannot(unknown))
                .extracting(entry -> entry.reason().orElseThrow())
                .containsExactly(Reason.of(RestoreMessage.SNAPSHOT_UNKNOWN));
    }
}
