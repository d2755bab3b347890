package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.cluster.storage.ClusterStorage;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlanWriter;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.VolumeBackups;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.data.ReservedVolumes;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.RestoreTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans new volumes for PVCs whose storage is lost, or whose cluster is rebuilt by other means. For one plan. */
public final class ReplacementPlanner {

    private final RestoreTarget target;
    private final ObjectSource source;
    private final FingerprintKey key;
    private final VolumeBackups backups;
    private final Request request;
    private final OverwritePlanner overwrites;
    private final StorageClasses classes;

    private final ReservedVolumes reserved;
    private final Set<Reason> notes = new LinkedHashSet<>();

    /**
     * What the user asks for.
     *
     * @param isNewCluster whether the PVCs are those of the backup, instead of those of the target
     * @param selection of namespaces and names
     * @param storageClasses only PVCs of these; empty for all
     * @param newClass for the new volumes, if it is another one
     * @param withSecrets whether a new cluster gets the Secrets that Git does not have
     * @param isForced whether volumes are also restored for operators that may not use their files, and under GitOps
     */
    public record Request(
            boolean isNewCluster,
            Selection selection,
            List<String> storageClasses,
            Optional<String> newClass,
            boolean withSecrets,
            boolean isForced) {}

    /** @param source the backup for a new cluster, and otherwise the target */
    public ReplacementPlanner(
            ObjectSource source, ObjectSource target, FingerprintKey key, VolumeBackups backups, Request request) {
        this.target = new RestoreTarget(target);
        this.source = source;
        this.key = key;
        this.backups = backups;
        this.request = request;
        this.overwrites = new OverwritePlanner(target, key);
        this.classes = new StorageClasses(this.target, new SourceObjects(source, OverwritePlanner.OPTIONS));

        this.reserved = new ReservedVolumes(target);
    }

    /**
     * Makes the plan.
     *
     * @param origin the name of the backup or moment
     * @throws Problem if no PVC is selected, or the plan cannot be written
     */
    public Plan plan(RestoreFolder folder, String origin) {
        request.newClass.filter(name -> classes.provisioner(name).isEmpty()).ifPresent(name -> {
            throw new Problem(ExitCode.USAGE, RestoreMessage.NO_SUCH_CLASS, name, classes.dynamic());
        });
        notes.add(Reason.of(RestoreMessage.OVERWRITES, origin));
        List<PlanEntry> entries = selected().stream()
                .map(request.isNewCluster ? this::ofNewCluster : this::ofLostStorage)
                .toList();
        List<PlanEntry> written = entries.stream().filter(PlanEntry::writesData).toList();
        note(
                RestoreMessage.DATA_WITHOUT_BACKUP,
                entries.stream()
                        .filter(entry ->
                                entry.action() == Action.SKIP && entry.hasReason(RestoreMessage.DATA_NO_BACKUP)));
        for (PlanEntry entry : written) {
            notes.add(
                    entry.has(PlannedData.Use.RESERVE)
                            ? Reason.of(RestoreMessage.DATA_SHOW_CLAIMS)
                            : Reason.of(RestoreMessage.DATA_OLD_VOLUMES));
            request.newClass
                    .filter(entry.replacement().orElseThrow().storageClass()::equals)
                    .ifPresent(name -> notes.add(Reason.of(RestoreMessage.DATA_OTHER_CLASS, name)));
        }
        notes.addAll(backups.notes(entries));
        try (var writer = new PlanWriter(folder.plan())) {
            if (request.isNewCluster) {
                new DataPrerequisites(source, target, key)
                        .plan(
                                writer,
                                entries.stream()
                                        .filter(entry -> entry.writesData()
                                                || entry.hasReason(RestoreMessage.DATA_RESERVED_ALREADY))
                                        .toList(),
                                request.withSecrets);
            }
            entries.forEach(writer.block()::add);
            return writer.finish(PlanHeader.builder(source, target.identity(), OverwritePlanner.OPTIONS)
                    .counts(writer.counts())
                    .notes(List.copyOf(notes))
                    .obstacles(written.isEmpty() ? List.of() : obstacles(written))
                    .build());
        } catch (IOException | UncheckedIOException e) {
            throw JournalFolder.cannotWrite(folder.path(), e);
        }
    }

    /** A webhook's backend is no obstacle here, because it does not work without its volume anyway. */
    private List<Reason> obstacles(List<PlanEntry> written) {
        var obstacles = new ArrayList<>(UnmetRequests.refusals(written.stream()
                .flatMap(entry -> entry.consequences().stream())
                .filter(consequence -> !request.isForced && consequence.type() != ConsequenceType.BACKEND_STOPS)));
        backups.obstacle().ifPresent(obstacles::add);
        return obstacles;
    }

    private void note(RestoreMessage message, Stream<PlanEntry> entries) {
        String names = entries.map(entry -> entry.target().path()).collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            notes.add(Reason.of(message, names));
        }
    }

    private List<KubeObject> selected() {
        var pvcs = new ArrayList<KubeObject>();
        source.kinds().find(RestoredKinds.PVC).ifPresent(kind -> {
            var _ = source.read(kind, request.selection, pvcs::add);
        });
        pvcs.removeIf(pvc -> DataMarks.isHelper(pvc)
                || ClusterStorage.isInternal(pvc)
                || PodTemplates.controller(pvc)
                        .filter(owner -> owner.groupKind().equals(PodTemplates.POD))
                        .isPresent());
        String inUse = pvcs.stream()
                .map(ReplacementPlanner::classOf)
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        pvcs.removeIf(pvc -> !request.storageClasses.isEmpty() && !request.storageClasses.contains(classOf(pvc)));
        // Without a selection, every application with a volume would be stopped.
        if (pvcs.isEmpty()
                || (!request.isNewCluster && request.selection.isAll() && request.storageClasses.isEmpty())) {
            throw new Problem(ExitCode.USAGE, RestoreMessage.NO_PVC_SELECTED, inUse.isEmpty() ? "-" : inUse);
        }
        pvcs.sort(Comparator.comparing(KubeObject::key));
        return pvcs;
    }

    private PlanEntry ofLostStorage(KubeObject pvc) {
        Optional<KubeObject> volume = volumeOf(target.source(), pvc);
        if (backups.find(pvc.key()).isEmpty()) {
            VolumeUsers users = VolumeUsers.of(target.source(), pvc.key());
            return !users.running().isEmpty() || !users.toStop().isEmpty()
                    ? unwritten(Action.CANNOT, pvc, RestoreMessage.DATA_LOST_WITHOUT_BACKUP)
                    : unwritten(Action.SKIP, pvc, RestoreMessage.DATA_NO_BACKUP);
        }
        classes.provisioner(classOf(pvc))
                .flatMap(ClusterStorage::of)
                .ifPresent(system -> notes.addAll(steps(system, pvc)));
        boolean isManual = volume.filter(found -> !FormerVolume.isProvisioned(found.tree()))
                .isPresent();
        String storageClass = request.newClass.orElse(
                isManual || classes.provisioner(classOf(pvc)).isEmpty() ? "" : classOf(pvc));
        return replacing(PlannedData.Use.IF_LOST, pvc, storageClass);
    }

    private List<Reason> steps(ClusterStorage system, KubeObject pvc) {
        return switch (system) {
            case LONGHORN ->
                List.of(Reason.of(RestoreMessage.STEPS_OF_LONGHORN), Reason.of(RestoreMessage.OLD_VOLUMES_OF_LONGHORN));
            case ROOK ->
                List.of(Reason.of(
                        RestoreMessage.STEPS_OF_ROOK,
                        Optional.ofNullable(classes.of(pvc.tree()).parameters().get("clusterid"))
                                .filter(name -> name.matches("[a-z0-9-]+"))
                                .orElse("rook-ceph")));
            case OTHER -> List.of();
        };
    }

    private PlanEntry ofNewCluster(KubeObject stored) {
        if (backups.find(stored.key()).isEmpty()) {
            return unwritten(Action.SKIP, stored, RestoreMessage.DATA_NO_BACKUP);
        }
        Optional<KubeObject> live = target.get(kind(), stored.namespace(), stored.name());
        Optional<KubeObject> former = volumeOf(source, stored);
        Optional<KubeObject> volume = live.flatMap(pvc -> volumeOf(target.source(), pvc));
        if (volume.filter(ReservedVolumes::wasFilled).isPresent()) {
            return unwritten(Action.SKIP, stored, RestoreMessage.DATA_CLAIMED);
        }
        if (live.isEmpty() && reserved.waitingFor(stored.key()).isPresent()) {
            return unwritten(
                    Action.SKIP,
                    stored,
                    RestoreMessage.DATA_RESERVED_ALREADY,
                    ReservedVolumes.filledBy(reserved.waitingFor(stored.key()).orElseThrow()));
        }
        Optional<ObjectKey> owner = OperatorPvcs.owner(source, stored);
        boolean isAdopted = owner.filter(OperatorPvcs::adoptsPvcs)
                .filter(cluster -> live.isEmpty() && !exists(cluster))
                .isPresent();
        // Git has such a PV too, and its storage may have survived.
        if (volume.or(() -> former.filter(_ -> request.newClass.isEmpty()))
                .filter(found -> !FormerVolume.isProvisioned(found.tree()))
                .isPresent()) {
            return unwritten(Action.CANNOT, stored, RestoreMessage.DATA_MANUAL_VOLUME);
        }
        if (volume.map(KubeObject::name)
                .filter(stored.tree().at("/spec/volumeName").asText()::equals)
                .isPresent()) {
            return unwritten(Action.SKIP, stored, RestoreMessage.DATA_SAME_VOLUME);
        }
        if (owner.isPresent() && !isAdopted && !request.isForced) {
            return unwritten(
                    Action.CANNOT,
                    stored,
                    OperatorPvcs.adoptsPvcs(owner.get())
                            ? RestoreMessage.DATA_OPERATOR_HAS_BEGUN
                            : RestoreMessage.DATA_OF_OPERATOR,
                    owner.get().toString(),
                    stored.namespace());
        }
        // A PVC that exists has what Git asks for.
        String storageClass = live.map(ReplacementPlanner::classOf)
                .filter(name -> classes.provisioner(name).isPresent())
                .or(request::newClass)
                .orElse(classOf(live.orElse(stored)));
        if (classes.provisioner(storageClass).isEmpty()) {
            return unwritten(Action.CANNOT, stored, RestoreMessage.DATA_CLASS_MISSING, storageClass, classes.dynamic());
        }
        if (volume.filter(found -> classes.of(found.tree()).choosesDirectory()).isPresent()) {
            return unwritten(Action.CANNOT, stored, RestoreMessage.DATA_SAME_DIRECTORY);
        }
        if (live.isPresent()) {

            return replacing(PlannedData.Use.REPLACE, live.get(), storageClass);
        }
        return PlanEntry.builder(Action.CREATE, kind(), stored.key(), stored.key())
                .data(Optional.of(
                        data(PlannedData.Use.RESERVE, isAdopted ? OperatorPvcs.orphan(stored) : stored, storageClass)))
                .consequences(List.of(new Consequence(
                        isAdopted ? ConsequenceType.PVC_FOR_OPERATOR : ConsequenceType.VOLUME_RESERVED,
                        stored.key(),
                        storageClass)))
                .build();
    }

    private boolean exists(ObjectKey object) {
        return target.kind(object.groupKind())
                .flatMap(kind -> target.get(kind, object.namespace(), object.name()))
                .isPresent();
    }

    private PlanEntry replacing(PlannedData.Use use, KubeObject pvc, String storageClass) {
        VolumeUsers users = VolumeUsers.withAutoscalers(target.source(), pvc.key());
        // A StatefulSet that starts would create that PVC empty.
        Optional<Reason> obstacle = users.obstacle()
                .or(() -> users.awaitedPvcs()
                        .filter(name -> target.get(kind(), pvc.namespace(), name)
                                .map(DataMarks::isHelper)
                                .orElse(true))
                        .findFirst()
                        .map(name -> Reason.of(RestoreMessage.DATA_SWAP_BEGUN, name)));
        if (obstacle.isPresent()) {
            return overwrites.cannot(pvc.key(), pvc, obstacle.get());
        }
        var consequences = new ArrayList<>(List.of(new Consequence(
                use == PlannedData.Use.IF_LOST ? ConsequenceType.LOST_VOLUME_REPLACED : ConsequenceType.VOLUME_REPLACED,
                pvc.key(),
                pvc.tree().at("/spec/volumeName").asText(""))));
        reserved.waitingFor(pvc.key())
                .ifPresent(other ->
                        consequences.add(new Consequence(ConsequenceType.RESERVATION_ENDS, pvc.key(), other.name())));
        consequences.addAll(overwrites.ofSwapping(users));
        return overwrites
                .builder(Action.CHANGE, pvc.key(), pvc)
                .data(Optional.of(data(use, pvc, storageClass)))
                .consequences(consequences)
                .build();
    }

    private PlannedData data(PlannedData.Use use, KubeObject pvc, String storageClass) {
        PlannedData data = PlannedData.of(use, backups.find(pvc.key()))
                .with(new PlannedData.Replacement(pvc.tree(), storageClass));
        ObjectNode desired = pvc.tree();
        desired.withObjectProperty("spec").put("storageClassName", storageClass);
        return classes.of(desired).refersToPvcName() ? data.forRealPvc() : data;
    }

    private PlanEntry unwritten(Action action, KubeObject pvc, RestoreMessage why, String... arguments) {
        return PlanEntry.builder(action, kind(), pvc.key(), pvc.key())
                .reason(Reason.of(why, arguments))
                .build();
    }

    private ResourceKind kind() {
        return target.kind(RestoredKinds.PVC).orElseThrow();
    }

    private static Optional<KubeObject> volumeOf(ObjectSource cluster, KubeObject pvc) {
        String name = pvc.tree().at("/spec/volumeName").asText("");
        return cluster.kinds()
                .find(RestoredKinds.PV)
                .filter(_ -> !name.isEmpty())
                .flatMap(kind -> cluster.get(kind, "", name));
    }

    private static String classOf(KubeObject pvc) {
        return pvc.tree().at("/spec/storageClassName").asText("");
    }
}
