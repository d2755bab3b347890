package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.storage.ClusterStorage;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.Provenance;
import dev.jangada.kube.model.compare.Converter;
import dev.jangada.kube.model.transform.Mappings;
import dev.jangada.kube.model.transform.NamespaceMapping;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.lab.volume.ProvisionedVolume;
import dev.jangada.lab.volume.StorageKind;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.plan.Planner;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plans a restore for each kind of storage, reclaim policy and accident, with and without volume backups. The plan is judged by what has
 * really happened to the data, which the table of provisioners tells.
 */
@Tag("gate")
@Tag("volume-restore")
@Tag("long")
class StorageMatrixTest {
    private static final ObjectKey PVC = new ObjectKey(RestoredKinds.PVC, "shop", "data");

    private static final RestoreOptions MAPPED = new RestoreOptions(
            RestoreTarget.namespaces("shop"),
            ExistingPolicy.SKIP,
            VolumePolicy.REATTACH,
            Set.of(),
            List.of(),
            Map.of("shop", "copy"),
            Map.of(),
            "",
            "default",
            "",
            Mappings.NONE);

    @TempDir
    Path state;

    enum Accident {
        NAMESPACE_DELETED,
        PVC_RECREATED,
        NODE_LOST,
        /** The step after {@link #NODE_LOST} that the plan asks for. The provisioner cannot remove the volume without its node. */
        NODE_LOST_AND_PVC_DELETED,
        /** As when a volume is deleted in Longhorn, which also deletes its PV and PVC. */
        BACKEND_VOLUME_DELETED,
        PVC_AND_PV_DELETED,
        OTHER_NAMESPACE,
        OTHER_CLUSTER
    }

    /** Where the latest data is after an accident. */
    enum Data {
        IN_PLACE,
        ARCHIVED,
        ON_LOST_NODE,
        GONE
    }

    static Stream<Arguments> cases() {
        return Stream.of(StorageKind.values())
                .flatMap(kind -> Stream.of(Accident.values()).map(accident -> Arguments.of(kind, accident)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void thePlanGivesThePvcItsDataOrSaysWhatIsMissing(StorageKind kind, Accident accident) {
        for (String policy : List.of("Delete", "Retain")) {
            ObjectNode storageClass = kind.storageClass(policy);
            var world = new World(
                    storageClass,
                    kind.claim("1"),
                    ProvisionedVolume.of(kind.claim("1"), storageClass, "node1"),
                    policy.equals("Retain") ? StorageKind.Remains.DIRECTORY : kind.remains,
                    !kind.provisioner.nodeLabel.isEmpty());
            world.suffer(accident);
            for (boolean hasFiles : List.of(true, false)) {
                judge(world, accident, hasFiles, kind.needsRealPvc);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Accident.class)
    void volumesThatWereCreatedByHandAreNeverReplacedUnasked(Accident accident) {
        for (StorageKind like : List.of(StorageKind.LOCAL_PATH, StorageKind.NFS_SUBDIR)) {
            ObjectNode storageClass = like.storageClass("Retain").put("provisioner", "kubernetes.io/no-provisioner");
            ObjectNode volume = ProvisionedVolume.of(like.claim("1"), like.storageClass("Retain"), "node1");
            volume.withObjectProperty("metadata").remove(List.of("annotations", "finalizers"));
            var world = new World(
                    storageClass,
                    like.claim("1"),
                    volume,
                    StorageKind.Remains.DIRECTORY,
                    like == StorageKind.LOCAL_PATH);
            world.suffer(accident);
            for (boolean hasFiles : List.of(true, false)) {
                PlanEntry pvc = judge(world, accident, hasFiles, false);
                if (accident != Accident.OTHER_NAMESPACE && accident != Accident.NODE_LOST_AND_PVC_DELETED) {
                    assertThat(pvc.has(PlannedData.Use.NEW_VOLUME)).isFalse();
                }
            }
        }
    }

    @Test
    void aVolumeWhosePvcStillExistsWasNotDeletedByItsProvisioner() {
        World world = world(StorageKind.LONGHORN);
        world.target.remove(KubeObject.of(world.volume).key());

        for (boolean hasFiles : List.of(true, false)) {
            Plan plan = world.plan(hasFiles, RestoreOptions.DEFAULT);
            assertThat(RestoreTarget.entry(plan, "pvc-1").action()).isEqualTo(Action.CREATE);
            assertThat(warnings(RestoreTarget.entry(plan, "data"))).containsExactly(ConsequenceType.VOLUME_NOT_CHECKED);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NAMESPACE_DELETED", "PVC_AND_PV_DELETED"})
    void noWorkloadStartsOnADirectoryThatItsNodeHasLost(Accident accident) {
        for (StorageKind kind : List.of(StorageKind.LOCAL_PATH, StorageKind.NFS_SUBDIR)) {
            ObjectNode storageClass = kind.storageClass("Retain");
            var world = new World(
                    storageClass,
                    kind.claim("1"),
                    ProvisionedVolume.of(kind.claim("1"), storageClass, "node1"),
                    StorageKind.Remains.DIRECTORY,
                    false);
            world.backup.add(
                    Made.yaml(
                            "{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: shop, name: web}, spec: {replicas: 1, template: {spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}}}"));
            world.suffer(accident);
            for (boolean isLost : List.of(true, false)) {
                world.directories =
                        (pvc, _) -> Optional.of(new Consequence(ConsequenceType.VOLUME_DIRECTORY_LOST, pvc, ""))
                                .filter(_ -> isLost);
                boolean isHeldBack = isLost && kind == StorageKind.LOCAL_PATH;

                Plan plan = world.plan(false, RestoreOptions.DEFAULT);

                assertThat(RestoreTarget.entry(plan, "data").has(ConsequenceType.VOLUME_DIRECTORY_LOST))
                        .isEqualTo(isHeldBack);
                assertThat(RestoreTarget.entry(plan, "web").has(ConsequenceType.HELD_STOPPED))
                        .isEqualTo(isHeldBack);
                assertThat(plan.header().hasNote(RestoreMessage.OBJECTS_HELD_BACK))
                        .isEqualTo(isHeldBack);
                assertThat(world.plan(false, RestoreOptions.DEFAULT.and(RestoreFlag.FORCE))
                                .header()
                                .hasNote(RestoreMessage.OBJECTS_HELD_BACK))
                        .isFalse();
            }
        }
    }

    @Test
    void aVolumeThatIsRestoredOnItsOwnIsBoundAgainEvenIfItsPolicyIsDelete() {
        World world = world(StorageKind.LONGHORN);
        world.suffer(Accident.NAMESPACE_DELETED);
        ObjectNode restored = world.volume.deepCopy();
        restored.withObject("/spec/claimRef").remove("uid");
        world.target.add(restored);

        assertThat(RestoreTarget.entry(world.plan(false, RestoreOptions.DEFAULT), "data")
                        .consequences())
                .extracting(Consequence::type)
                .containsExactly(ConsequenceType.VOLUME_REATTACHED);
    }

    @Test
    void aClassThatRefersToThePvcNeedsItsWorkloadsStopped() {
        World world = world(StorageKind.NFS_SUBDIR_BY_LABEL);
        world.suffer(Accident.PVC_AND_PV_DELETED);
        ObjectNode web = Made.yaml(
                "{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: shop, name: web}, spec: {replicas: 1, template: {spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}}}");
        world.target.add(web);

        assertThat(RestoreTarget.entry(world.plan(true, RestoreOptions.DEFAULT), "data")
                        .reason())
                .contains(Reason.of(RestoreMessage.DATA_STARTS_TOO_EARLY, "Deployment.apps shop/web"));

        web.withObjectProperty("spec").put("replicas", 0);
        world.target.add(web);
        assertThat(RestoreTarget.entry(world.plan(true, RestoreOptions.DEFAULT), "data")
                        .writesData())
                .isTrue();

        world.target.add(StorageKind.NFS_SUBDIR_BY_LABEL.claim("2"));
        assertThat(RestoreTarget.entry(world.plan(true, RestoreOptions.DEFAULT), "data")
                        .hasReason(RestoreMessage.DATA_PVC_EXISTS_ALREADY))
                .isTrue();
    }

    @Test
    void aNewVolumeInPlaceOfOneThatExistsNamesWhereTheNewerDataIs() {
        World retained = world(StorageKind.NFS_SUBDIR_BY_NAME);
        retained.suffer(Accident.NAMESPACE_DELETED);
        World archived = world(StorageKind.NFS_SUBDIR);
        archived.suffer(Accident.NAMESPACE_DELETED);

        assertThat(RestoreTarget.entry(retained.plan(true, RestoreOptions.DEFAULT.with(VolumePolicy.PROVISION)), "data")
                        .consequences())
                .containsExactly(
                        new Consequence(ConsequenceType.VOLUME_DATA_ELSEWHERE, PVC, "nfs.test:/export/shop/data"));
        assertThat(RestoreTarget.entry(archived.plan(true, RestoreOptions.DEFAULT), "data")
                        .consequences())
                .containsExactly(new Consequence(
                        ConsequenceType.VOLUME_DATA_ELSEWHERE, PVC, "nfs.test:/export/archived-shop-data-pvc-1"));
    }

    @Test
    void aCopyNeverGetsTheDirectoryOfItsOriginal() {
        ObjectNode storageClass = StorageKind.NFS_SUBDIR_BY_NAME.storageClass("Delete");
        storageClass.withObjectProperty("parameters").put("pathPattern", "${.PVC.name}");
        ObjectNode claim = StorageKind.NFS_SUBDIR_BY_NAME.claim("1");
        var world = new World(
                storageClass, claim, ProvisionedVolume.of(claim, storageClass, ""), StorageKind.Remains.NOTHING, false);

        assertThat(List.of(
                        world.plan(true, MAPPED),
                        world.plan(false, MAPPED),
                        world.plan(false, MAPPED.with(VolumePolicy.PROVISION))))
                .extracting(plan -> RestoreTarget.entry(plan, "data"))
                .allMatch(entry ->
                        entry.action() == Action.CANNOT && entry.hasReason(RestoreMessage.DATA_COPY_SHARES_DIRECTORY));
    }

    @Test
    void anotherClusterDoesNotGetTheStateOfTheStorageSystem() {
        for (Accident accident : List.of(Accident.OTHER_CLUSTER, Accident.NAMESPACE_DELETED)) {
            World world = world(StorageKind.CEPH_RBD);
            ObjectNode monitor = StorageKind.CEPH_RBD.claim("9");
            monitor.withObjectProperty("metadata")
                    .put("name", "mon-a")
                    .putArray("ownerReferences")
                    .add(Made.yaml(
                            "{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook, uid: u, controller: true}"));
            world.backup.add(monitor);
            world.suffer(accident);

            assertThat(RestoreTarget.entry(world.plan(true, RestoreOptions.DEFAULT), "mon-a")
                            .hasReason(RestoreMessage.STORAGE_STATE))
                    .isEqualTo(accident == Accident.OTHER_CLUSTER);
        }
    }

    @ParameterizedTest
    @EnumSource(StorageKind.class)
    void csiStorageOnTheHostsIsRecognized(StorageKind kind) {
        assertThat(ClusterStorage.hasVolume(world(kind).volume))
                .isEqualTo(kind.name().matches("(LONGHORN|CEPH|OPENEBS|TOPOLVM).*"));
    }

    private World world(StorageKind kind) {
        ObjectNode storageClass = kind.storageClass("Delete");
        return new World(
                storageClass,
                kind.claim("1"),
                ProvisionedVolume.of(kind.claim("1"), storageClass, "node1"),
                kind.remains,
                false);
    }

    private static List<ConsequenceType> warnings(PlanEntry entry) {
        return entry.consequences().stream().map(Consequence::type).toList();
    }

    private PlanEntry judge(World world, Accident accident, boolean hasFiles, boolean needsRealPvc) {
        Plan plan = world.plan(hasFiles, accident == Accident.OTHER_NAMESPACE ? MAPPED : RestoreOptions.DEFAULT);
        PlanEntry pvc = RestoreTarget.entry(plan, "data");
        PlanEntry volume = RestoreTarget.entry(plan, "pvc-1");
        List<ConsequenceType> warnings = warnings(pvc);
        String what = "%s, data %s, files %s: %s"
                .formatted(world.storageClass.path("reclaimPolicy"), world.data, hasFiles, pvc);
        boolean hasSurvived = world.data == Data.IN_PLACE || world.data == Data.ARCHIVED;
        // Objects do not show whether storage was deleted behind them, or has survived the forced deletion of its PV.
        boolean isKnown = accident != Accident.BACKEND_VOLUME_DELETED;

        if (accident == Accident.OTHER_NAMESPACE) {
            assertThat(volume.action().writes())
                    .as("the original keeps its volume; %s", what)
                    .isFalse();
            assertThat(
                            hasFiles
                                    ? pvc.writesData() && pvc.has(PlannedData.Use.NEW_VOLUME)
                                    : pvc.action() == Action.CANNOT)
                    .as(what)
                    .isTrue();
        } else if (pvc.action() == Action.CANNOT) {
            assertThat(world.data).as("only a lost node is refused; %s", what).isEqualTo(Data.ON_LOST_NODE);
        } else if (pvc.has(PlannedData.Use.NEW_VOLUME)) {
            assertThat(volume.action().writes())
                    .as("the former volume is left out; %s", what)
                    .isFalse();
            assertThat(pvc.writesData()).as(what).isEqualTo(hasFiles);
            if (world.data == Data.IN_PLACE) {
                assertThat(hasFiles && accident == Accident.OTHER_CLUSTER)
                        .as("surviving data is not given up; %s", what)
                        .isTrue();
            }
            if (hasSurvived) {
                assertThat(warnings)
                        .as(what)
                        .contains(
                                hasFiles ? ConsequenceType.VOLUME_DATA_ELSEWHERE : ConsequenceType.VOLUME_DATA_ARCHIVED)
                        .doesNotContain(ConsequenceType.VOLUME_DATA_GONE);
            } else if (!hasFiles && isKnown) {
                assertThat(warnings).as(what).containsExactly(ConsequenceType.VOLUME_DATA_GONE);
            } else if (!hasFiles) {
                assertThat(warnings)
                        .as(what)
                        .containsAnyOf(ConsequenceType.VOLUME_DATA_GONE, ConsequenceType.VOLUME_DATA_ARCHIVED);
            }
        } else if (accident == Accident.PVC_RECREATED) {
            // A bound PVC is never overwritten unasked. With files, the plan prints the command that does.
            assertThat(pvc.action().writes()).as(what).isFalse();
            assertThat(
                            hasFiles
                                    ? pvc.has(PlannedData.Use.KEPT)
                                    : pvc.hasReason(RestoreMessage.PVC_HAS_OTHER_VOLUME) || !warnings.isEmpty())
                    .as(what)
                    .isTrue();
            assertThat(warnings.contains(ConsequenceType.VOLUME_DATA_GONE))
                    .as(what)
                    .isEqualTo(!hasFiles && world.data == Data.GONE);
        } else {
            // It gets its former volume.
            switch (world.data) {
                case IN_PLACE ->
                    assertThat(warnings)
                            .as(what)
                            .doesNotContain(ConsequenceType.VOLUME_DATA_GONE, ConsequenceType.VOLUME_WITHOUT_NODE);
                case ON_LOST_NODE ->
                    assertThat(!hasFiles && warnings.contains(ConsequenceType.VOLUME_WITHOUT_NODE))
                            .as(what)
                            .isTrue();
                case GONE, ARCHIVED ->
                    assertThat(!isKnown
                                    && (hasFiles
                                            ? pvc.has(PlannedData.Use.IF_EMPTY)
                                            : warnings.contains(ConsequenceType.VOLUME_NOT_CHECKED)))
                            .as("it is not bound to deleted storage; %s", what)
                            .isTrue();
            }
        }
        if (pvc.writesData() && pvc.has(PlannedData.Use.NEW_VOLUME)) {
            assertThat(pvc.data().orElseThrow().isForRealPvc()).as(what).isEqualTo(needsRealPvc);
        }
        return pvc;
    }

    /** A backup of a cluster with one bound PVC, the cluster as it is now, and the truth about the data. */
    private final class World {
        final ObjectNode storageClass;
        final ObjectNode claim;
        final ObjectNode volume;
        final FakeSource backup = cluster("backup:test", "first");
        FakeSource target = cluster("dump:target", "first");
        Data data = Data.IN_PLACE;
        NodeDirectories directories = NodeDirectories.UNKNOWN;

        private final StorageKind.Remains remains;
        private final boolean isOnNode;

        World(
                ObjectNode storageClass,
                ObjectNode claim,
                ObjectNode volume,
                StorageKind.Remains remains,
                boolean isOnNode) {
            this.storageClass = storageClass;
            this.claim = claim;
            this.volume = volume;
            this.remains = remains;
            this.isOnNode = isOnNode;
            claim.withObjectProperty("spec").put("volumeName", "pvc-1");
            volume.putObject("status").put("phase", "Bound");
            Stream.of(backup, target)
                    .forEach(source -> source.add(Made.namespace("shop"))
                            .add(storageClass)
                            .add(claim)
                            .add(volume));
            target.add(node("node1"));
        }

        void suffer(Accident accident) {
            switch (accident) {
                case NAMESPACE_DELETED -> {
                    deletePvc();
                    target.remove(new ObjectKey(RestoredKinds.NAMESPACE, "", "shop"));
                }
                case PVC_RECREATED -> {
                    deletePvc();
                    ObjectNode again = claim.deepCopy();
                    again.withObjectProperty("metadata").put("uid", "2");
                    again.withObjectProperty("spec").put("volumeName", "pvc-2");
                    target.add(again).add(ProvisionedVolume.of(again, storageClass, "node1"));
                }
                case NODE_LOST -> loseNode();
                case NODE_LOST_AND_PVC_DELETED -> {
                    loseNode();
                    if (isOnNode) {
                        release();
                    } else {
                        deletePvc();
                    }
                }
                case BACKEND_VOLUME_DELETED -> {
                    target.remove(PVC).remove(KubeObject.of(volume).key());
                    data = Data.GONE;
                }
                case PVC_AND_PV_DELETED -> {
                    deletePvc();
                    target.remove(KubeObject.of(volume).key());
                }
                case OTHER_NAMESPACE -> {}
                case OTHER_CLUSTER -> {
                    target = cluster("dump:target", "second").add(storageClass).add(node("node2"));
                    data = isOnNode ? Data.ON_LOST_NODE : data;
                }
            }
        }

        private void release() {
            ObjectNode released = volume.deepCopy();
            released.putObject("status").put("phase", "Released");
            target.remove(PVC).add(released);
        }

        private void deletePvc() {
            release();
            if (storageClass.path("reclaimPolicy").asText().equals("Delete")) {
                target.remove(KubeObject.of(volume).key());
            }
            data = switch (remains) {
                case NOTHING -> Data.GONE;
                case DIRECTORY -> Data.IN_PLACE;
                case ARCHIVE -> Data.ARCHIVED;
            };
        }

        private void loseNode() {
            target.remove(new ObjectKey(RestoredKinds.NODE, "", "node1")).add(node("node2"));
            data = isOnNode ? Data.ON_LOST_NODE : data;
        }

        Plan plan(boolean hasFiles, RestoreOptions options) {
            var restores = new Restores(state);
            return new Planner(
                            backup,
                            target,
                            options,
                            Converter.NONE,
                            NamespaceMapping.of(options.namespaceMapping()),
                            restores.key(),
                            Optional.<VolumeBackups>of(new FakeVolumes()).filter(_ -> hasFiles),
                            directories)
                    .plan(restores.create());
        }
    }

    private static ObjectNode node(String name) {
        ObjectNode node = Made.yaml("{apiVersion: v1, kind: Node, metadata: {name: %s}}", name);
        Stream.of(StorageKind.Provisioner.values())
                .filter(each -> !each.nodeLabel.isEmpty())
                .forEach(each -> node.withObject("/metadata/labels").put(each.nodeLabel, name));
        return node;
    }

    private static FakeSource cluster(String name, String uid) {
        return new FakeSource(name) {
            @Override
            public Provenance provenance() {
                return new Provenance(
                        name, Optional.empty(), Optional.empty(), Optional.of(uid), Optional.empty(), Instant.EPOCH);
            }
        };
    }
}
