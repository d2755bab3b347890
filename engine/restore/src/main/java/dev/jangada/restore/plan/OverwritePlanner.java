package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.DataStep;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlanWriter;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoreProgress;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.VolumeBackups;
import dev.jangada.restore.analysis.ConsequenceAnalyzer;
import dev.jangada.restore.apply.DriftDetector;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.data.Operators;
import dev.jangada.restore.data.SharedStorage;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.restore.target.RestoreTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plans to write backed-up files into the volumes of existing PVCs. The plan has one entry for each. */
public final class OverwritePlanner {
    static final RestoreOptions OPTIONS =
            RestoreOptions.DEFAULT.with(Set.of(RestoreFlag.MANAGED_FIELDS, RestoreFlag.VOLUME_DATA));

    /** Of what follows from stopping a workload, what the user must know besides the stop itself. */
    private static final Set<ConsequenceType> NOTABLE = Set.of(
            ConsequenceType.ARGO_CD_SELF_HEALS,
            ConsequenceType.FLUX_RECONCILES,
            ConsequenceType.ARGO_CD_REVERTS,
            ConsequenceType.FLUX_REVERTS,
            ConsequenceType.BACKEND_STOPS);

    private final RestoreTarget target;
    private final FingerprintKey key;
    private final boolean refusesDangers;

    /** A planner for the PVCs of a cluster. */
    public OverwritePlanner(ObjectSource target, FingerprintKey key) {
        this(target, key, /* refusesDangers= */ false);
    }

    /** @param refusesDangers whether it is an obstacle that a workload would not stay stopped, or that a webhook needs it */
    public OverwritePlanner(ObjectSource target, FingerprintKey key, boolean refusesDangers) {
        this.target = new RestoreTarget(target);
        this.key = key;
        this.refusesDangers = refusesDangers;
    }

    /**
     * One volume of a plan.
     *
     * @param from the PVC in the source
     * @param to the PVC in the target
     */
    public record Overwrite(ObjectKey from, ObjectKey to, PlannedData data) {}

    /**
     * Makes the plan.
     *
     * @param source the backup or moment that the files belong to, as the user wrote it. The plan needs none of its objects
     * @param volumes of one namespace
     * @param remarks further notes
     * @param backups has the notes and the obstacle of the plan
     * @throws Problem if the target lacks one of the PVCs, or the plan cannot be written
     */
    public Plan plan(
            RestoreFolder folder, String source, List<Overwrite> volumes, List<Reason> remarks, VolumeBackups backups) {
        List<KubeObject> pvcs =
                volumes.stream().map(volume -> boundPvc(volume.to())).toList();
        List<PlanEntry> entries = IntStream.range(0, pvcs.size())
                .mapToObj(i -> entry(volumes.get(i), pvcs.get(i)))
                .toList();
        List<PlanEntry> written = entries.stream().filter(PlanEntry::writesData).toList();
        var notes = new ArrayList<>(List.of(Reason.of(RestoreMessage.OVERWRITES, source)));
        var obstacles = new ArrayList<>(obstacles(entries));
        if (refusesDangers) {
            obstacles.addAll(UnmetRequests.refusals(entries.stream().flatMap(entry -> entry.consequences().stream())));
        }
        if (volumes.getFirst().data().savesCurrent()) {
            unfinishedRestore(pvcs).ifPresent(obstacles::add);
        }
        if (!written.isEmpty()) {
            notes.addAll(aboutOtherRestores(pvcs));
            notes.addAll(remarks);
            notes.addAll(backups.notes(written));
            backups.obstacle().ifPresent(obstacles::add);
        }
        try (var writer = new PlanWriter(folder.plan())) {
            entries.forEach(writer.block()::add);
            return writer.finish(PlanHeader.builder(target.source(), target.identity(), OPTIONS)
                    .counts(writer.counts())
                    .notes(notes)
                    .obstacles(obstacles)
                    .build());
        } catch (IOException | UncheckedIOException e) {
            throw JournalFolder.cannotWrite(folder.path(), e);
        }
    }

    /** What unfinished restores have left: data that this one completes, and workloads that it cannot start. */
    private List<Reason> aboutOtherRestores(List<KubeObject> pvcs) {
        var notes = new LinkedHashSet<Reason>();
        List<String> names = pvcs.stream().map(KubeObject::name).toList();
        var usersOf = VolumeUsers.inNamespace(target.source(), pvcs.getFirst().namespace());
        for (KubeObject pvc : pvcs) {
            if (!DataMarks.incompleteSince(pvc).isEmpty()) {
                notes.add(Reason.of(RestoreMessage.DATA_COMPLETED, pvc.key().path(), DataMarks.incompleteSince(pvc)));
            }
            VolumeUsers users = usersOf.apply(pvc.key());
            users.awaitedPvcs()
                    .filter(other -> !names.contains(other))
                    .flatMap(other ->
                            target.get(target.kind(RestoredKinds.PVC).orElseThrow(), pvc.namespace(), other).stream())
                    .forEach(other -> notes.add(Reason.of(
                            RestoreMessage.DATA_OTHER_AWAITED,
                            pvc.key().path(),
                            other.key().path())));
        }
        return List.copyOf(notes);
    }

    /** Incomplete data is not saved, so the previous data of a set would be spread over two restores. */
    private static Optional<Reason> unfinishedRestore(List<KubeObject> pvcs) {
        List<KubeObject> begun = pvcs.stream()
                .filter(pvc -> !DataMarks.incompleteSince(pvc).isEmpty())
                .toList();
        return begun.stream()
                .findFirst()
                .filter(_ -> begun.size() < pvcs.size())
                .map(first -> Reason.of(
                        RestoreMessage.DATA_SET_BEGUN,
                        DataMarks.incompleteSince(first),
                        begun.stream().map(KubeObject::name).collect(Collectors.joining(" "))));
    }

    /** No volume of a set is written while another one has an obstacle that the user can remove. */
    static List<Reason> obstacles(List<PlanEntry> set) {
        if (set.stream()
                .allMatch(entry -> entry.data().flatMap(PlannedData::files).isEmpty())) {
            return List.of();
        }
        return set.stream()
                .filter(entry -> entry.action() == Action.CANNOT
                        && !entry.hasReason(RestoreMessage.CHANGED_SINCE)
                        && !entry.hasReason(RestoreMessage.DATA_NOT_SAVED))
                .map(entry -> Reason.quoting(
                        RestoreMessage.DATA_SET_BLOCKED,
                        locale -> List.of(
                                entry.target().path(),
                                entry.reason().orElseThrow().in(locale))))
                .toList();
    }

    /** The entry that undoes a put-back, or its undo; empty if it has changed nothing. */
    Optional<PlanEntry> undoWithoutStop(Plan.Numbered done, RestoreProgress progress, KubeObject pvc) {
        PlannedData data = done.entry().data().orElseThrow();
        if (!isSamePvc(done, pvc)) {
            return Optional.of(cannot(pvc.key(), pvc, Reason.of(RestoreMessage.CHANGED_SINCE)));
        }
        Optional<PlannedData> reverse = data.use() == PlannedData.Use.TAKE_BACK
                ? data.files().map(saved -> data.ofSaved(PlannedData.Use.PUT_BACK, saved))
                : progress.dataStep(done.number(), DataStep.SAVED)
                        .map(saved -> data.ofSaved(PlannedData.Use.TAKE_BACK, StoredData.of(saved)));
        return reverse.map(other -> entry(pvc.key(), pvc, other))
                .or(() -> Optional.of(cannot(pvc.key(), pvc, Reason.of(RestoreMessage.DATA_NOT_SAVED)))
                        .filter(_ -> !data.savesCurrent()));
    }

    private static boolean isSamePvc(Plan.Numbered done, KubeObject pvc) {
        return done.entry()
                .live()
                .filter(planned -> planned.uid().equals(pvc.uid()))
                .isPresent();
    }

    /** The entry that undoes an overwrite; empty if it has changed nothing. */
    Optional<PlanEntry> undo(Plan.Numbered done, RestoreProgress progress, KubeObject pvc) {
        if (!isSamePvc(done, pvc)) {
            return Optional.of(cannot(pvc.key(), pvc, Reason.of(RestoreMessage.CHANGED_SINCE)));
        }
        boolean hasWritten = progress.dataStep(done.number(), DataStep.WRITING).isPresent();
        Optional<StoredData> saved =
                progress.dataStep(done.number(), DataStep.SAVED).map(StoredData::of);
        if (hasWritten && saved.isPresent()) {
            List<String> paths = done.entry().data().orElseThrow().paths();
            return Optional.of(entry(pvc.key(), pvc, new PlannedData(PlannedData.Use.OVERWRITE, saved, paths, true)));
        }
        if (DataMarks.incompleteSince(pvc).isEmpty()
                && !VolumeUsers.withAutoscalers(target.source(), pvc.key())
                        .stopped()
                        .isEmpty()) {
            return Optional.of(entry(pvc.key(), pvc, PlannedData.of(PlannedData.Use.OVERWRITE, Optional.empty())));
        }
        return Optional.of(cannot(pvc.key(), pvc, Reason.of(RestoreMessage.DATA_NOT_SAVED)))
                .filter(_ -> hasWritten);
    }

    private KubeObject boundPvc(ObjectKey to) {
        return target.kind(RestoredKinds.PVC)
                .flatMap(kind -> target.get(kind, to.namespace(), to.name()))
                .filter(live ->
                        live.tree().at("/status/phase").asText().equals("Bound") && !DriftDetector.isTerminating(live))
                .orElseThrow(() ->
                        new Problem(ExitCode.REFUSED, RestoreMessage.DATA_PVC_NOT_BOUND, to.path(), to.namespace()));
    }

    private PlanEntry entry(Overwrite volume, KubeObject pvc) {
        String incomplete = DataMarks.incompleteSince(pvc);
        // Some paths do not make an incomplete volume complete.
        return incomplete.isEmpty()
                        || (volume.data().paths().isEmpty() && !volume.data().needsNoStop())
                ? entry(volume.from(), pvc, volume.data())
                : cannot(volume.from(), pvc, Reason.of(RestoreMessage.DATA_INCOMPLETE, incomplete));
    }

    PlanEntry entry(ObjectKey from, KubeObject pvc, PlannedData data) {
        VolumeUsers users = VolumeUsers.withAutoscalers(target.source(), pvc.key());
        var consequences = new ArrayList<Consequence>();
        if (data.needsNoStop()) {
            consequences.add(new Consequence(
                    data.use() == PlannedData.Use.PUT_BACK
                            ? ConsequenceType.FILES_PUT_BACK
                            : ConsequenceType.FILES_TAKEN_BACK,
                    pvc.key(),
                    String.join(", ", data.targetPaths())));
        } else if (data.files().isEmpty()) {
            users.stopped()
                    .forEach(workload ->
                            consequences.add(new Consequence(ConsequenceType.PODS_START, workload.key(), "")));
        } else {
            String volume = pvc.tree().at("/spec/volumeName").asText();
            Optional<SharedStorage.Neighbours> neighbours = target.kind(RestoredKinds.PV)
                    .flatMap(kind -> target.get(kind, "", volume))
                    .map(found -> new SharedStorage(target.source()).of(found, data.paths(), users.node()));
            Optional<Reason> obstacle = new VolumeNodes(target)
                    .obstacle(volume)
                    .or(users::obstacle)
                    .or(() -> neighbours.flatMap(SharedStorage.Neighbours::obstacle));
            if (obstacle.isPresent()) {
                return cannot(from, pvc, obstacle.get());
            }
            consequences.add(new Consequence(overwriting(data, pvc), pvc.key(), String.join(", ", data.paths())));
            users.toStop().forEach(workload -> consequences.addAll(ofStoppingForData(workload)));
            neighbours.ifPresent(found -> consequences.addAll(found.sharers()));
        }
        return builder(Action.CHANGE, from, pvc)
                .data(Optional.of(data))
                .consequences(consequences)
                .build();
    }

    private static ConsequenceType overwriting(PlannedData data, KubeObject pvc) {
        boolean saves = data.savesCurrent() && DataMarks.incompleteSince(pvc).isEmpty();
        if (data.paths().isEmpty()) {
            return saves ? ConsequenceType.DATA_OVERWRITTEN : ConsequenceType.DATA_OVERWRITTEN_UNSAVED;
        }
        return saves ? ConsequenceType.PATHS_OVERWRITTEN : ConsequenceType.PATHS_OVERWRITTEN_UNSAVED;
    }

    /** What happens to the users of a PVC that is created again. */
    List<Consequence> ofSwapping(VolumeUsers users) {
        return Stream.concat(
                        users.toStop().stream().flatMap(workload -> ofStoppingForData(workload).stream()),
                        VolumeUsers.endedPods(target.source(), users.pvc()).stream()
                                .map(pod -> new Consequence(ConsequenceType.ENDED_POD_DELETED, pod.key(), "")))
                .toList();
    }

    private List<Consequence> ofStoppingForData(KubeObject workload) {
        return Stream.concat(
                        Stream.of(new Consequence(ConsequenceType.STOPPED_FOR_DATA, workload.key(), "")),
                        ofStopping(workload).stream())
                .toList();
    }

    /** What the user must know before a workload is stopped, such as a GitOps tool that will start it again. */
    public List<Consequence> ofStopping(KubeObject workload) {
        ObjectNode stopped = workload.tree();
        WorkloadSuspension.stopAll().apply(workload.key(), stopped);
        PlanEntry write = builder(Action.CHANGE, workload.key(), workload)
                .updateStrategy(Optional.of(UpdateStrategy.REPLACE))
                .build();
        List<Consequence> all = new ConsequenceAnalyzer(
                        target, OPTIONS, ConsequenceAnalyzer.Origin.SAME_CLUSTER, _ -> true)
                .analyze(write, Optional.of(workload), stopped, Optional.empty())
                .consequences();
        var notable = new ArrayList<>(all);
        notable.removeIf(consequence -> !NOTABLE.contains(consequence.type()));
        Operators.managerOf(target.source(), workload)
                .ifPresent(manager -> notable.add(
                        new Consequence(ConsequenceType.OPERATOR_RESTARTS, workload.key(), manager.toString())));
        List<String> ephemeral = PodTemplates.ephemeralVolumes(stopped);
        if (!ephemeral.isEmpty() && VolumeUsers.runsPods(workload)) {
            notable.add(new Consequence(
                    ConsequenceType.EPHEMERAL_DATA_DELETED, workload.key(), String.join(", ", ephemeral)));
        }
        return notable;
    }

    PlanEntry cannot(ObjectKey from, KubeObject pvc, Reason reason) {
        return builder(Action.CANNOT, from, pvc).reason(reason).build();
    }

    PlanEntry.Builder builder(Action action, ObjectKey from, KubeObject live) {
        return PlanEntry.builder(action, target.kind(live.groupKind()).orElseThrow(), from, live.key())
                .live(Optional.of(new PlanEntry.Live(live.uid(), live.resourceVersion(), key.of(live))));
    }
}
