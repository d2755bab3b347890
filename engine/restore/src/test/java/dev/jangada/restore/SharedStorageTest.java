package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.plan.OverwritePlanner;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What else reaches the files that {@code volumes restore} would overwrite. */
@Tag("gate")
@Tag("restore")
class SharedStorageTest {
    private static final String MEDIA = "hostPath: {path: /srv/shop/}";
    private static final String SHARE = "nfs: {server: NFS.test, path: /export/shop}";

    @TempDir
    Path state;

    private final FakeSource cluster =
            new FakeSource("dump:cluster").add(node("node1", "192.0.2.1")).add(node("node2", "192.0.2.2"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
  hostPath: {path: /srv/shop}                   | local: {path: /srv//shop/./db}                   | true
  hostPath: {path: /srv/shop}                   | hostPath: {path: /srv/shop-billing}              | false
  hostPath: {path: /srv/shop}                   | nfs: {server: 192.0.2.1, path: /srv/shop/db}     | true
  hostPath: {path: /srv/shop}                   | nfs: {server: 192.0.2.2, path: /srv/shop/db}     | false
  nfs: {server: 192.0.2.1, path: /srv}          | local: {path: /srv/db}                           | true
  nfs: {server: nfs.test, path: /}              | nfs: {server: nfs.test, path: /db}               | true
  nfs: {server: nfs.test, path: /export}        | nfs: {server: other.test, path: /export/db}      | false
  nfs: {server: nfs.test, path: /export}        | csi: {driver: nfs.csi.k8s.io, volumeAttributes: {server: nfs.test, share: /export, subdir: db}} | true
  csi: {driver: disk.test, volumeHandle: a}     | csi: {driver: disk.test, volumeHandle: b}        | false
  """)
    void aVolumeThatContainsAnotherIsNotOverwritten(String own, String other, boolean isRefused) {
        bind("shop", own, "node1");
        bind("billing", other, "node1");

        assertThat(plan().hasReason(RestoreMessage.DATA_CONTAINS_OTHER_VOLUME)).isEqualTo(isRefused);
        assertThat(plan().writesData()).isEqualTo(!isRefused);
    }

    @Test
    void pathsOutsideTheOtherVolumeCanBeRestored() {
        bind("shop", MEDIA, "node1");
        bind("billing", "hostPath: {path: /srv/shop/data/db}", "node1");

        assertThat(plan().reason())
                .contains(Reason.of(
                        RestoreMessage.DATA_CONTAINS_OTHER_VOLUME,
                        "PersistentVolumeClaim billing/data",
                        "/srv/shop/data/db"));
        assertThat(Stream.of("logo", "data/dbx", "data", "data/db/orders")
                        .map(path -> plan(path).writesData()))
                .containsExactly(true, true, false, false);
    }

    @Test
    void theSamePathOnAnotherNodeIsAnotherDirectory() {
        bind("shop", MEDIA, "node1");
        bind("billing", "local: {path: /srv/shop/db}", "node2");
        pod("billing", "node2", MEDIA, false);

        assertThat(plan().consequences())
                .extracting(Consequence::type)
                .containsExactly(ConsequenceType.DATA_OVERWRITTEN);
    }

    @ParameterizedTest
    @ValueSource(strings = {SHARE, "csi: {driver: disk.test, volumeHandle: a}"})
    void aSecondPvcOfTheSameStorageIsNamedAndItsWritersMustStop(String source) {
        bind("shop", source, "");
        bind("billing", source, "");
        assertThat(sharers()).containsExactly("billing/data");

        pod("billing", "node2", "persistentVolumeClaim: {claimName: data}", true);
        assertThat(sharers()).containsExactly("billing/data", "billing/other");

        pod("billing", "node2", "persistentVolumeClaim: {claimName: data}", false);
        assertThat(plan().hasReason(RestoreMessage.DATA_USED_BY_OTHER_POD)).isTrue();
    }

    @Test
    void inlineVolumesCountAndThoseOfAParentDirectoryAreOnlyNamed() {
        bind("shop", SHARE, "");
        pod("monitoring", "node1", "nfs: {server: nfs.test, path: /}", true);
        pod("provisioner", "node1", "nfs: {server: nfs.test, path: /export}", false);
        assertThat(sharers()).containsExactly("provisioner/other");

        pod("billing", "node2", "nfs: {server: nfs.test, path: /export/shop/db}", false);
        assertThat(plan().reason())
                .contains(
                        Reason.of(RestoreMessage.DATA_USED_BY_OTHER_POD, "billing/other", "nfs.test:/export/shop/db"));
    }

    @Test
    void anEphemeralVolumeIsNotOverwrittenUnderItsPod() {
        bind("shop", MEDIA, "node1");
        cluster.add(
                Made.yaml(
                        "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: shop, name: other-v}, spec: {volumeName: pv-shop}, status: {phase: Bound}}"));
        pod("shop", "node1", "ephemeral: {}", false);

        assertThat(planFor("other-v").reason()).contains(Reason.of(RestoreMessage.DATA_EPHEMERAL, "shop/other"));
    }

    private List<String> sharers() {
        return plan().consequences().stream()
                .filter(each -> each.type() == ConsequenceType.FILES_SHARED)
                .map(each -> each.object().path())
                .toList();
    }

    private static ObjectNode node(String name, String address) {
        return Made.yaml(
                "{apiVersion: v1, kind: Node, metadata: {name: %s, labels: {zone: %s}}, status: {addresses: [{address: %s}]}}",
                name, name, address);
    }

    private void bind(String namespace, String source, String node) {
        ObjectNode volume = Made.yaml(
                "{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-%s}, spec: {%s, claimRef: {namespace: %s, name: data}}, status: {phase: Bound}}",
                namespace, source, namespace);
        if (!node.isEmpty()) {
            volume.withObject("/spec/nodeAffinity")
                    .set(
                            "required",
                            Made.yaml(
                                    "{nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [%s]}]}]}",
                                    node));
        }
        ObjectNode claim = Made.claim(namespace, "data", "pv-" + namespace);
        claim.putObject("status").put("phase", "Bound");
        cluster.add(volume).add(claim);
    }

    private void pod(String namespace, String node, String source, boolean isReadOnly) {
        cluster.add(Made.yaml(
                "{apiVersion: v1, kind: Pod, metadata: {namespace: %s, name: other}, spec: {nodeName: %s, volumes: [{name: v, %s}], containers: [{volumeMounts: [{name: v, readOnly: %s}]}]}}",
                namespace, node, source, isReadOnly));
    }

    private PlanEntry plan(String... paths) {
        return planFor("data", paths);
    }

    private PlanEntry planFor(String name, String... paths) {
        var restores = new Restores(state);
        var files = new FakeVolumes();
        var pvc = new ObjectKey(RestoredKinds.PVC, "shop", name);
        var data = new PlannedData(PlannedData.Use.OVERWRITE, files.find(pvc), List.of(paths), true);
        return Restoring.entries(new OverwritePlanner(cluster, restores.key())
                        .plan(
                                restores.create(),
                                "backup:test",
                                List.of(new OverwritePlanner.Overwrite(pvc, pvc, data)),
                                List.of(),
                                files))
                .getFirst();
    }
}
