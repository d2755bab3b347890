package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.storage.ClusterStorage;
import dev.jangada.kube.cluster.storage.StorageClassFacts;
import dev.jangada.kube.cluster.storage.StorageLocation;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.problem.Problem;
import dev.jangada.restore.ExistingPolicy;
import dev.jangada.restore.NodeDirectories;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.VolumeBackups;
import dev.jangada.restore.VolumePolicy;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.data.ReservedVolumes;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.restore.source.DesiredState;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.RestoreTarget;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Decides which PVCs get a new volume, which keep the volume that they have, and which get their backed-up files. The rules are in
 * {@code docs/design/volume-restore.md}. Thread-safe.
 */
final class DataRules {
    private static final Verdict UNAFFECTED = new Verdict(false, Optional.empty(), Optional.empty(), Optional.empty());

    private final Optional<VolumeBackups> backups;
    private final NodeDirectories directories;
    private final RestoreOptions options;
    private final SourceObjects objects;
    private final Transform transform;
    private final RestoreTarget target;
    private final TargetInventory inventory;
    private final boolean sameCluster;
    private final Map<ObjectKey, Verdict> verdicts = new ConcurrentHashMap<>();
    private final Set<ObjectKey> kept = ConcurrentHashMap.newKeySet();

    private final VolumeNodes nodes;
    private final StorageClasses classes;
    private @Nullable Boolean hasFreeVolume;
    private boolean hasAskedHosts;
    private Optional<Reason> hostObstacle = Optional.empty();

    /**
     * The decision about a PVC and its former volume.
     *
     * @param volumeIsGone whether the PersistentVolume of the source is skipped, because it would point to nothing
     * @param obstacle why the PVC cannot be restored
     * @param warning what the user must know about its data
     */
    record Verdict(
            boolean volumeIsGone,
            Optional<PlannedData> data,
            Optional<Reason> obstacle,
            Optional<Consequence> warning) {
        private static Verdict cannot(boolean volumeIsGone, Reason obstacle) {
            return new Verdict(volumeIsGone, Optional.empty(), Optional.of(obstacle), Optional.empty());
        }

        boolean getsNewVolume() {
            return data.filter(planned -> planned.use() == PlannedData.Use.NEW_VOLUME)
                    .isPresent();
        }

        Optional<Reason> whyVolumeIsSkipped() {
            RestoreMessage why = getsNewVolume() ? RestoreMessage.VOLUME_REPLACED : RestoreMessage.VOLUME_NOT_NEEDED;
            return Optional.of(Reason.of(obstacle.isPresent() ? RestoreMessage.VOLUME_OF_UNRESTORED_PVC : why))
                    .filter(_ -> volumeIsGone);
        }

        boolean hasLostItsData() {
            return warning.filter(found -> found.type() == ConsequenceType.VOLUME_DATA_GONE)
                    .isPresent();
        }
    }

    /**
     * The rules of one plan.
     *
     * @param backups empty if the source has no volume data, or the user wants none
     */
    DataRules(
            Optional<VolumeBackups> backups,
            NodeDirectories directories,
            RestoreOptions options,
            SourceObjects objects,
            Transform transform,
            RestoreTarget target,
            TargetInventory inventory,
            boolean sameCluster) {
        this.backups = backups.filter(_ -> options.volumes() != VolumePolicy.SKIP);
        this.directories = directories;
        this.options = options;
        this.objects = objects;
        this.transform = transform;
        this.target = target;
        this.inventory = inventory;
        this.sameCluster = sameCluster;
        this.nodes = new VolumeNodes(target, objects);
        this.classes = new StorageClasses(target, objects);
    }

    /** Why an object of a storage system is not for this target. A user who names it may be adopting disks that have survived. */
    Optional<Reason> whyStateIsSkipped(KubeObject source) {
        return !sameCluster
                        && !options.has(RestoreFlag.VERBATIM)
                        && options.selection().names().isEmpty()
                        && ClusterStorage.isInternal(source)
                ? Optional.of(Reason.of(RestoreMessage.STORAGE_STATE))
                : Optional.empty();
    }

    /** The verdict about an object of the source, if it is a PVC. */
    Verdict ofClaim(KubeObject source) {
        if (!source.groupKind().equals(RestoredKinds.PVC)) {
            return UNAFFECTED;
        }
        return sharesOriginal(source)
                .orElseGet(() -> applies()
                        ? verdicts.computeIfAbsent(source.key(), _ -> decide(source))
                        : ofProvisioned(source));
    }

    /** A PVC that exists has got its new volume already, so a copy can be refreshed with the command that made it. */
    private Verdict ofProvisioned(KubeObject pvc) {
        String namespace = options.namespaceMapping().getOrDefault(pvc.namespace(), pvc.namespace());
        return options.volumes() == VolumePolicy.PROVISION
                        && inventory.hasNamespace(namespace)
                        && inventory.hasClaim(namespace, pvc.name())
                ? new Verdict(
                        true,
                        Optional.of(PlannedData.of(PlannedData.Use.KEPT, Optional.empty())),
                        Optional.empty(),
                        Optional.empty())
                : UNAFFECTED;
    }

    /** Refuses a copy that would get the directory of its original. Deleting the copy would delete the original's files. */
    private Optional<Verdict> sharesOriginal(KubeObject pvc) {
        String namespace = options.namespaceMapping().getOrDefault(pvc.namespace(), pvc.namespace());
        if (namespace.equals(pvc.namespace())
                || options.volumes() == VolumePolicy.SKIP
                || !inventory.hasClaim(pvc.namespace(), pvc.name())
                || inventory.hasClaim(namespace, pvc.name())) {
            return Optional.empty();
        }
        ObjectNode copy = transformed(pvc).deepCopy();
        copy.withObjectProperty("metadata").put("namespace", namespace);
        StorageClassFacts storageClass = classes.of(copy);
        return storageClass.name().equals(classes.of(pvc.tree()).name())
                        && storageClass.givesSameDirectory(pvc.tree(), copy)
                ? Optional.of(Verdict.cannot(
                        true,
                        Reason.of(
                                RestoreMessage.DATA_COPY_SHARES_DIRECTORY,
                                storageClass.name(),
                                pvc.key().path())))
                : Optional.empty();
    }

    /** An undo puts objects back as they were, together with the volumes that it has retained. */
    private boolean applies() {
        return backups.isPresent()
                || (options.volumes() == VolumePolicy.REATTACH
                        && !options.has(RestoreFlag.VERBATIM)
                        && inventory.knowsVolumes());
    }

    /** A desired object without its former volume, if it is a PVC that gets a new one or has got one. */
    KubeObject withPlannedVolume(KubeObject source, KubeObject desired) {
        Verdict verdict = ofClaim(source);
        if (verdict.getsNewVolume()) {
            return DesiredState.withoutVolume(desired);
        }
        return verdict.volumeIsGone() && verdict.data().isPresent()
                ? find(desired.key())
                        .map(live -> DesiredState.withVolumeOf(live, desired))
                        .orElse(desired)
                : desired;
    }

    /** What the entry of an object of the source says about data. */
    Optional<PlannedData> dataOf(KubeObject source) {
        return ofClaim(source)
                .data()
                .or(() -> ofVolume(source)
                        .data()
                        .filter(data -> data.use() == PlannedData.Use.IF_EMPTY)
                        .map(data -> PlannedData.of(data.use(), Optional.empty())));
    }

    /** The verdict about the PVC of an object of the source, if it is a bound PersistentVolume. */
    Verdict ofVolume(KubeObject source) {
        if (!applies() || !source.groupKind().equals(RestoredKinds.PV)) {
            return UNAFFECTED;
        }
        JsonNode claimRef = source.tree().at("/spec/claimRef");
        var pvc = new ObjectKey(
                RestoredKinds.PVC,
                claimRef.path("namespace").asText(""),
                claimRef.path("name").asText(""));
        return pvc.name().isEmpty() || !objects.isRestored(pvc)
                ? UNAFFECTED
                : objects.get(pvc)
                        .filter(claim -> volumeName(claim).equals(source.name()))
                        .map(this::ofClaim)
                        .orElse(UNAFFECTED);
    }

    private ObjectKey keyInTarget(KubeObject pvc) {
        return new ObjectKey(
                RestoredKinds.PVC,
                options.namespaceMapping().getOrDefault(pvc.namespace(), pvc.namespace()),
                pvc.name());
    }

    private Verdict decide(KubeObject pvc) {
        ObjectKey key = keyInTarget(pvc);
        String name = volumeName(pvc);
        if (backups.isEmpty() && (name.isEmpty() || inventory.hasVolume(name))) {
            return new Verdict(false, Optional.empty(), Optional.empty(), aboutExistingVolume(key, name));
        }
        Optional<KubeObject> live =
                inventory.hasNamespace(key.namespace()) && inventory.hasClaim(key.namespace(), key.name())
                        ? find(key)
                        : Optional.empty();
        String waitsFor = live.map(DataMarks::restoreOf).orElse("");
        if (!waitsFor.isEmpty()) {
            return Verdict.cannot(true, Reason.of(RestoreMessage.DATA_AWAITED, waitsFor, key.namespace()));
        }
        var claim =
                new Claim(pvc, key, live, backups.flatMap(stored -> stored.find(pvc.key())), former(pvc, key, live));
        return claim.files().isPresent() ? withFiles(claim) : withoutFiles(claim);
    }

    /** What the user must know about the volume that the target has for a PVC. The usual case needs no request. */
    private Optional<Consequence> aboutExistingVolume(ObjectKey pvc, String name) {
        if (inventory
                .claimOf(name)
                .filter(claim -> claim.isNamed(pvc.namespace(), pvc.name()))
                .isEmpty()) {
            return Optional.empty();
        }
        if (!nodes.hasNode(inventory.affinityOf(name))) {
            return warning(ConsequenceType.VOLUME_WITHOUT_NODE, pvc, name);
        }
        return inventory.hasClaim(pvc.namespace(), pvc.name())
                ? Optional.empty()
                : find(new ObjectKey(RestoredKinds.PV, "", name)).flatMap(volume -> checkDirectory(pvc, volume.tree()));
    }

    private Optional<Consequence> checkDirectory(ObjectKey pvc, JsonNode volume) {
        return StorageLocation.of(volume.path("spec"))
                .filter(StorageLocation::isOnNode)
                .flatMap(_ -> directories.check(pvc, volume));
    }

    /** @param key its key in the target */
    private record Claim(
            KubeObject source,
            ObjectKey key,
            Optional<KubeObject> live,
            Optional<StoredData> files,
            FormerVolume former) {
        /** The name of its volume in the target; empty if it has none. */
        String bound() {
            return live.map(DataRules::volumeName).orElse("");
        }

        boolean isCopy() {
            return !key.equals(source.key());
        }
    }

    private FormerVolume former(KubeObject pvc, ObjectKey key, Optional<KubeObject> live) {
        String name = volumeName(pvc);
        var volume = new ObjectKey(RestoredKinds.PV, "", name);
        boolean isStillBound =
                live.map(DataRules::volumeName).filter(name::equals).isPresent();
        Optional<KubeObject> existing = inventory.hasVolume(name) ? find(volume) : Optional.empty();
        Optional<KubeObject> known = name.isEmpty() ? Optional.empty() : existing.or(() -> objects.get(volume));
        if (known.isEmpty()) {
            return new FormerVolume(name, FormerVolume.Fate.UNKNOWN, MissingNode.getInstance(), true);
        }
        JsonNode tree = existing.isPresent() ? known.get().tree() : transformed(known.get());
        FormerVolume.Fate fate;
        if (existing.isPresent()) {
            fate = isStillBound ? FormerVolume.Fate.USABLE : FormerVolume.ofLive(existing.get(), key);
        } else {
            // A provisioner deletes storage only after its PVC, so the original PVC proves that only the object is
            // gone.
            boolean wasReleased =
                    sameCluster && !(isStillBound && live.orElseThrow().uid().equals(pvc.uid()));
            fate = wasReleased ? FormerVolume.ofReleased(tree, classes) : FormerVolume.Fate.RESTORABLE;
        }
        return new FormerVolume(name, fate, tree, nodes.hasNode(tree));
    }

    /** Without files to restore, a PVC gives up only a volume that was surely removed. */
    private Verdict withoutFiles(Claim claim) {
        FormerVolume former = claim.former();
        if (!former.isRemoved() && options.volumes() != VolumePolicy.PROVISION) {
            return new Verdict(false, Optional.empty(), Optional.empty(), rebinding(claim));
        }
        if (claim.bound().equals(former.name()) && former.isRemoved()) {
            return Verdict.cannot(true, Reason.of(RestoreMessage.DATA_PVC_WITHOUT_VOLUME, former.name()));
        }
        PlannedData.Use use = claim.live().isEmpty() ? PlannedData.Use.NEW_VOLUME : PlannedData.Use.KEPT;
        return new Verdict(
                true,
                Optional.of(PlannedData.of(use, Optional.empty())),
                Optional.empty(),
                former.fate() == FormerVolume.Fate.DELETED && options.volumes() != VolumePolicy.PROVISION
                        ? warning(ConsequenceType.VOLUME_DATA_GONE, claim.key(), "")
                        : survival(claim));
    }

    private Verdict withFiles(Claim claim) {
        FormerVolume former = claim.former();
        String bound = claim.bound();
        boolean isGone = options.volumes() == VolumePolicy.PROVISION
                || !isWorthBinding(former)
                || wasReplaced(claim)
                || leavesItsStorage(claim);
        if (!bound.isEmpty()) {
            if (isGone && !inventory.hasVolume(bound)) {
                return Verdict.cannot(true, Reason.of(RestoreMessage.DATA_PVC_WITHOUT_VOLUME, bound));
            }
            if (!nodes.hasNode(inventory.affinityOf(bound))) {
                return Verdict.cannot(isGone, Reason.of(RestoreMessage.DATA_NODE_GONE, bound));
            }
            kept.add(claim.key());
            return planned(
                    isGone,
                    PlannedData.Use.KEPT,
                    claim,
                    isGone || !bound.equals(former.name()) ? Optional.empty() : rebinding(claim));
        }
        if (isGone) {
            return newVolume(claim);
        }
        if (former.fate() == FormerVolume.Fate.RESTORABLE && !former.hasNode()) {
            return Verdict.cannot(true, Reason.of(RestoreMessage.DATA_MANUAL_VOLUME_WITHOUT_NODE, former.name()));
        }
        boolean mayMount = former.isReleased()
                ? hostObstacle().isEmpty()
                : claim.live().isEmpty() && former.fate() == FormerVolume.Fate.RESTORABLE;
        return mayMount && isMountedFirst(former)
                ? planned(false, PlannedData.Use.IF_EMPTY, claim, Optional.empty())
                : planned(false, PlannedData.Use.KEPT, claim, rebinding(claim));
    }

    /**
     * The data for a PVC of a copy whose objects are replaced. Only a volume that a restore has filled is overwritten, because the mapping
     * may also lead to a namespace with data of its own.
     */
    Optional<PlannedData> refresh(KubeObject pvc, KubeObject live) {
        return ofClaim(pvc)
                .data()
                .filter(data -> replaces()
                        && options.volumes() == VolumePolicy.PROVISION
                        && !pvc.key().equals(live.key())
                        && data.files().isPresent())
                .filter(_ -> hasRestoredFiles(volumeName(live)))
                .map(data ->
                        new PlannedData(PlannedData.Use.OVERWRITE, data.files(), List.of(), /* savesCurrent= */ true));
    }

    private boolean replaces() {
        return options.existing() == ExistingPolicy.REPLACE || options.existing() == ExistingPolicy.RECREATE;
    }

    private boolean hasRestoredFiles(String volume) {
        return find(new ObjectKey(RestoredKinds.PV, "", volume))
                .filter(DataMarks::hasRestoredFiles)
                .isPresent();
    }

    /** The former volume of such a PVC is retained only for an undo. */
    private boolean wasReplaced(Claim claim) {
        return !List.of("", claim.former().name()).contains(claim.bound())
                && find(new ObjectKey(RestoredKinds.PV, "", claim.bound()))
                        .filter(ReservedVolumes::wasFilled)
                        .isPresent();
    }

    /**
     * Whether a mapping or a modifier gives a PVC a class that its former volume cannot have. A PersistentVolume that is restored gets the
     * new name too, which is right if the class has the same provisioner.
     */
    private boolean leavesItsStorage(Claim claim) {
        String wanted = classOf(transformed(claim.source()));
        if (!claim.bound().isEmpty() || wanted.equals(classOf(claim.source().tree()))) {
            return false;
        }
        JsonNode volume = claim.former().tree();
        return classes.provisioner(wanted)
                .filter(provisioner -> !wanted.equals(classOf(volume))
                        || !List.of(
                                        volume.at("/metadata/annotations")
                                                .path("pv.kubernetes.io/provisioned-by")
                                                .asText(),
                                        volume.at("/spec/csi/driver").asText())
                                .contains(provisioner))
                .isPresent();
    }

    private static String classOf(JsonNode object) {
        return object.at("/spec/storageClassName").asText("");
    }

    /** Whether a volume is better than a new one with backed-up files. Nothing can replace one that was set up by hand. */
    private boolean isWorthBinding(FormerVolume former) {
        return switch (former.fate()) {
            case USABLE -> former.hasNode();
            case RESTORABLE -> !former.isProvisioned() || (sameCluster && former.hasNode());
            case UNKNOWN, TAKEN, UNUSABLE, DELETED, ARCHIVED -> false;
        };
    }

    /** Whether a restored or released PersistentVolume is mounted before its PVC gets it, which shows that its storage exists. */
    private boolean isMountedFirst(FormerVolume former) {
        if (!former.tree().path("spec").has("claimRef")
                || !objects.isRestored(new ObjectKey(RestoredKinds.PV, "", former.name()))) {
            return false;
        }
        if (former.isDirectoryOnNode()) {
            return !DataMarks.isOnEveryNode(former.tree()) || nodes.count() == 1;
        }
        // Another cluster may still have the disk attached. Without hosts, binding it unchecked is better than no
        // restore.
        boolean isShareable =
                former.location().filter(place -> !place.path().isEmpty()).isPresent()
                        && !former.tree().path("spec").has("iscsi");
        return (sameCluster || isShareable || former.isReleased())
                && hostObstacle().isEmpty();
    }

    private Verdict newVolume(Claim claim) {
        JsonNode pvc = claim.live().<JsonNode>map(KubeObject::tree).orElseGet(() -> transformed(claim.source()));
        if (target.isLive()
                && "".equals(pvc.at("/spec/storageClassName").textValue())
                && !hasFreeVolumeWithoutClass()) {
            return Verdict.cannot(true, Reason.of(RestoreMessage.DATA_WITHOUT_CLASS, classes.dynamic()));
        }
        StorageClassFacts storageClass = classes.of(pvc);
        if (!storageClass.refersToPvcName()) {
            return planned(true, PlannedData.Use.NEW_VOLUME, claim, survival(claim));
        }
        Optional<KubeObject> inTheWay = claim.live()
                .or(() -> inventory.hasNamespace(claim.key().namespace())
                        ? VolumeUsers.of(target.source(), claim.key()).running().reversed().stream()
                                .findFirst()
                        : Optional.empty());
        return inTheWay.map(object -> Verdict.cannot(
                        true,
                        claim.live().isPresent()
                                ? Reason.of(RestoreMessage.DATA_PVC_EXISTS_ALREADY, storageClass.name())
                                : Reason.of(
                                        RestoreMessage.DATA_STARTS_TOO_EARLY,
                                        object.key().toString())))
                .orElseGet(() -> new Verdict(
                        true,
                        Optional.of(PlannedData.of(PlannedData.Use.NEW_VOLUME, claim.files())
                                .forRealPvc()),
                        Optional.empty(),
                        survival(claim)));
    }

    private synchronized boolean hasFreeVolumeWithoutClass() {
        if (hasFreeVolume == null) {
            var found = new AtomicBoolean();
            TargetInventory.readAll(target.source(), RestoredKinds.PV, volume -> {
                JsonNode tree = volume.tree();
                found.compareAndSet(
                        false, classOf(tree).isEmpty() && !tree.path("spec").has("claimRef"));
            });
            hasFreeVolume = found.get();
        }
        return hasFreeVolume;
    }

    private static Verdict planned(
            boolean volumeIsGone, PlannedData.Use use, Claim claim, Optional<Consequence> warning) {
        return new Verdict(volumeIsGone, Optional.of(PlannedData.of(use, claim.files())), Optional.empty(), warning);
    }

    /** What the user must know if a PVC gets its former volume, and nothing mounts that before. */
    private Optional<Consequence> rebinding(Claim claim) {
        FormerVolume former = claim.former();
        if (former.fate() == FormerVolume.Fate.TAKEN
                || !List.of("", former.name()).contains(claim.bound())) {
            return Optional.empty();
        }
        if (!former.hasNode()) {
            return warning(ConsequenceType.VOLUME_WITHOUT_NODE, claim.key(), former.name());
        }
        if (former.fate() == FormerVolume.Fate.RESTORABLE
                && former.isDirectoryOnNode()
                && nodes.areOtherMachines(former.tree(), objects)) {
            return warning(ConsequenceType.VOLUME_ON_OTHER_MACHINE, claim.key(), former.whereabouts());
        }
        boolean isBoundAnew = former.fate() == FormerVolume.Fate.RESTORABLE
                || (former.fate() == FormerVolume.Fate.USABLE && claim.bound().isEmpty());
        if (!isBoundAnew) {
            return Optional.empty();
        }
        return checkDirectory(claim.key(), former.tree())
                .or(() -> former.fate() == FormerVolume.Fate.RESTORABLE
                                || claim.files().isPresent()
                        ? warning(ConsequenceType.VOLUME_NOT_CHECKED, claim.key(), former.whereabouts())
                        : Optional.empty());
    }

    /** What the user must know if a PVC does not get its former volume. A copy is not meant to. */
    private Optional<Consequence> survival(Claim claim) {
        FormerVolume former = claim.former();
        if (former.fate() == FormerVolume.Fate.ARCHIVED) {
            String archive = classes.of(former.tree())
                    .archiveOf(former.tree())
                    .map(StorageLocation::toString)
                    .orElse(former.name());
            return warning(
                    claim.files().isEmpty() && options.volumes() != VolumePolicy.PROVISION
                            ? ConsequenceType.VOLUME_DATA_ARCHIVED
                            : ConsequenceType.VOLUME_DATA_ELSEWHERE,
                    claim.key(),
                    archive);
        }
        boolean isLost = former.fate() == FormerVolume.Fate.DELETED || former.fate() == FormerVolume.Fate.UNKNOWN;
        return isLost || claim.isCopy() || options.has(RestoreFlag.REHEARSAL)
                ? Optional.empty()
                : warning(ConsequenceType.VOLUME_DATA_ELSEWHERE, claim.key(), former.whereabouts());
    }

    private static Optional<Consequence> warning(ConsequenceType type, ObjectKey pvc, String detail) {
        return Optional.of(new Consequence(type, pvc, detail));
    }

    /** A PersistentVolume of the source as the target has it, or as it would be restored. */
    JsonNode inTarget(KubeObject volume) {
        return (inventory.hasVolume(volume.name()) ? find(volume.key()) : Optional.<KubeObject>empty())
                .<JsonNode>map(KubeObject::tree)
                .orElseGet(() -> transformed(volume));
    }

    /** An object that cannot be transformed is reported by its own entry. */
    private JsonNode transformed(KubeObject object) {
        try {
            ObjectNode tree = object.tree();
            transform.apply(object.key(), tree);
            return tree;
        } catch (Problem reportedByItsEntry) {
            return object.tree();
        }
    }

    private Optional<KubeObject> find(ObjectKey key) {
        return target.kind(key.groupKind()).flatMap(kind -> target.get(kind, key.namespace(), key.name()));
    }

    private static String volumeName(KubeObject pvc) {
        return pvc.tree().at("/spec/volumeName").asText("");
    }

    /** The volume backups that this restore may write. */
    Optional<VolumeBackups> backups() {
        return backups;
    }

    /** Whether a PVC of the target is bound and keeps its data, although the backup has files for it. */
    boolean keepsCurrentData(ObjectKey pvc) {
        return kept.contains(pvc);
    }

    /** Whether a PVC of the source has its current files afterwards. One that is filled only if it is empty does, as a rule, in the cluster that has released it. */
    boolean keepsItsFiles(KubeObject pvc) {
        return ofClaim(pvc)
                        .data()
                        .filter(data -> data.use() == PlannedData.Use.KEPT
                                || (data.use() == PlannedData.Use.IF_EMPTY && sameCluster))
                        .isPresent()
                && find(keyInTarget(pvc)).flatMap(live -> refresh(pvc, live)).isEmpty();
    }

    /** Why no files can be written. Finding out takes a login. */
    synchronized Optional<Reason> hostObstacle() {
        if (!hasAskedHosts) {
            hasAskedHosts = true;
            hostObstacle = backups.filter(_ -> target.isLive()).flatMap(VolumeBackups::obstacle);
        }
        return hostObstacle;
    }
}
