package dev.jangada.operations.move;

import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.transform.MappingType;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import dev.jangada.operations.backup.BackupVolumes;
import dev.jangada.operations.move.progress.MovePhase;
import dev.jangada.operations.restore.TargetNodes;
import dev.jangada.operations.source.RequiredNamespaces;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanHeader.ClusterIdentity;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.consequence.Handling;
import dev.jangada.restore.data.Application;
import dev.jangada.restore.data.ClaimTemplates;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.data.Operators;
import dev.jangada.restore.plan.OverwritePlanner;
import dev.jangada.settings.SelectionSettings;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.plan.VolumeSurvey;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Makes one {@link MovePlan}. Changes nothing in either cluster. */
final class MovePlanner {

    private final Sides sides;
    private final MoveRequest request;
    private final boolean isForced;
    private final List<LocalizedMessage> obstacles = new ArrayList<>();
    private final List<LocalizedMessage> warnings = new ArrayList<>();
    private final Set<ObjectKey> omitted = new TreeSet<>();
    private int heldBack;

    /** @param isForced whether the user insists */
    MovePlanner(Sides sides, boolean isForced) {
        this.sides = sides;
        this.request = sides.request();
        this.isForced = isForced;
    }

    /** @param scratch gets the plan of the objects */
    MovePlan plan(RestoreFolder scratch, boolean switches) {
        try (LiveSource source = sides.openSource();
                LiveSource target = sides.openTarget()) {
            RequiredNamespaces.check(request.options(), source, source);
            Application application = sides.application(source);
            List<KubeObject> workloads = application.workloads();
            checkStopping(source, application, workloads);
            List<MovePlan.Volume> volumes = volumes(source);
            if (!volumes.isEmpty()) {
                TargetNodes.obstacle(sides.target(), target)
                        .map(MovePlanner::quoted)
                        .ifPresent(obstacles::add);
            }
            Optional<Plan> objects = Optional.empty();
            if (!sides.isOneCluster()) {
                objects = objects(scratch, source, target);
                checkWhatStaysBehind(workloads);
                checkDns(source, target);
                application
                        .addresses()
                        .forEach((service, addresses) -> warnings.add(LocalizedMessage.of(
                                MoveWarning.MOVE_ADDRESS_FOLLOWS, service.path(), String.join(", ", addresses))));
            } else if (volumes.isEmpty() && obstacles.isEmpty()) {
                obstacles.add(LocalizedMessage.of(MoveMessage.MOVE_NO_VOLUME, request.names()));
            } else {
                volumes.stream()
                        .filter(volume -> !volume.newClass().equals(volume.storageClass()))
                        .map(MovePlan.Volume::newClass)
                        .distinct()
                        .forEach(name -> warnings.add(LocalizedMessage.of(MoveWarning.MOVE_CLASS_CHANGES, name)));
            }
            if (sides.isOneCluster()) {
                checkUnbound(application);
                checkTemplates(source, workloads);
            }
            var analyzer = new OverwritePlanner(source, sides.key());
            List<Consequence> ofStopping = workloads.stream()
                    .flatMap(workload -> analyzer.ofStopping(workload).stream())
                    .distinct()
                    .toList();
            if (switches
                    && ofStopping.stream().anyMatch(each -> each.type() != ConsequenceType.EPHEMERAL_DATA_DELETED)) {
                holdBack(LocalizedMessage.of(MoveWarning.MOVE_CANNOT_STAY_STOPPED, sides.sourceName()));
            }
            return new MovePlan(
                    volumes,
                    omitted,
                    workloads.stream().map(KubeObject::key).toList(),
                    ofStopping,
                    objects,
                    obstacles,
                    heldBack == obstacles.size(),
                    warnings);
        }
    }

    /** An operator would start its Pods in the target as soon as it sees the custom resource, and again in the source. */
    private void checkStopping(LiveSource source, Application application, List<KubeObject> workloads) {
        for (KubeObject object :
                Stream.concat(workloads.stream(), application.pods().stream()).toList()) {
            Optional<ObjectKey> controller = PodTemplates.controller(object);
            if (controller.isEmpty() && object.groupKind().equals(PodTemplates.POD)) {
                obstacles.add(LocalizedMessage.of(
                        MoveMessage.MOVE_BARE_POD, object.key().path()));
            }
            controller
                    .filter(owner -> !WorkloadSuspension.canStop(owner.groupKind()))
                    // Within a cluster, the user can pause the operator.
                    .or(() -> Optional.of(object)
                            .filter(_ -> controller.isEmpty() && !sides.isOneCluster())
                            .flatMap(workload -> Operators.managerOf(source, workload)))
                    .ifPresent(owner -> obstacles.add(LocalizedMessage.of(
                            MoveMessage.MOVE_OPERATOR, object.key().toString(), owner.toString())));
        }
        application
                .stopped()
                .forEach(workload -> obstacles.add(LocalizedMessage.of(
                        MoveMessage.MOVE_STOPPED_ALREADY, workload.key().toString())));
    }

    private List<MovePlan.Volume> volumes(LiveSource source) {
        List<KubeObject> pvcs = sides.pvcs(source);
        if (pvcs.isEmpty()) {
            return List.of();
        }
        VolumeSurvey survey = new BackupVolumes(sides.source()).survey();
        Map<ObjectKey, PlannedData.Replacement> replacements =
                sides.isOneCluster() ? sides.replacements(source) : Map.of();
        var volumes = new ArrayList<MovePlan.Volume>();
        for (KubeObject pvc : pvcs) {
            VolumeName name = VolumeName.of(pvc);
            Optional<VolumeSurvey.Content> content = survey.contents().stream()
                    .filter(each -> each.copy().name().equals(name))
                    .findFirst();
            Optional<LocalizedMessage> gap = reason(survey.plan().gaps(), name);
            if (gap.isPresent()) {
                obstacles.add(LocalizedMessage.of(MoveMessage.MOVE_NOT_READ, name.toString(), gap.get()));
            } else if (content.isEmpty()) {
                omitted.add(pvc.key());
                staysBehind(LocalizedMessage.of(
                        MoveWarning.MOVE_PVC_EXCLUDED,
                        name.toString(),
                        reason(survey.plan().notCovered(), name)
                                .orElse(LocalizedMessage.of(MoveMessage.MOVE_NOT_SELECTED))));
            } else {
                List<String> excluded = content.get().copy().excludedPaths();
                if (!excluded.isEmpty()) {
                    staysBehind(LocalizedMessage.of(
                            MoveWarning.MOVE_PATHS_EXCLUDED, name.toString(), String.join(", ", excluded)));
                }
                String storageClass = pvc.tree().at("/spec/storageClassName").asText("");
                volumes.add(new MovePlan.Volume(
                        pvc.key(),
                        content.get().bytes(),
                        content.get().isMeasured(),
                        storageClass,
                        request.mappings().of(MappingType.STORAGE_CLASS).getOrDefault(storageClass, storageClass),
                        Optional.ofNullable(replacements.get(pvc.key()))
                                .map(PlannedData.Replacement::node)
                                .orElse("")));
            }
        }
        return volumes;
    }

    private void checkUnbound(Application application) {
        for (KubeObject pvc : application.unboundPvcs()) {
            String storageClass = pvc.tree().at("/spec/storageClassName").asText("");
            if (request.mappings().of(MappingType.STORAGE_CLASS).containsKey(storageClass)) {
                holdBack(LocalizedMessage.of(
                        MoveWarning.MOVE_PVC_NOT_BOUND, pvc.key().path(), storageClass));
            }
        }
    }

    private void checkTemplates(LiveSource source, List<KubeObject> workloads) {
        Map<String, String> classes = request.mappings().of(MappingType.STORAGE_CLASS);
        for (KubeObject workload : workloads) {
            ClaimTemplates.withClasses(workload, (_, old) -> classes.getOrDefault(old, old))
                    .filter(changed -> !new ClaimTemplates(source).isAdmitted(changed))
                    .ifPresent(_ -> holdBack(LocalizedMessage.of(
                            MoveWarning.MOVE_TEMPLATES_STAY, workload.key().path())));
        }
    }

    private static Optional<LocalizedMessage> reason(List<VolumeRun.Missing> missing, VolumeName name) {
        return missing.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .map(each -> each.reason().localized());
    }

    private void staysBehind(LocalizedMessage what) {
        holdBack(isForced ? what : LocalizedMessage.of(MoveMessage.MOVE_IS_PARTIAL, what));
    }

    private void holdBack(LocalizedMessage danger) {
        if (isForced) {
            warnings.add(danger);
        } else {
            obstacles.add(danger);
            heldBack++;
        }
    }

    private void checkWhatStaysBehind(List<KubeObject> workloads) {
        SelectionSettings selection = sides.source().settings().selection();
        if (!Stream.of(
                                selection.includeKinds(),
                                selection.includeNames(),
                                selection.excludeKinds(),
                                selection.excludeNames())
                        .allMatch(List::isEmpty)
                || !selection.selector().isAll()
                || !selection.fieldSelector().isAll()) {
            staysBehind(LocalizedMessage.of(MoveWarning.MOVE_OBJECTS_EXCLUDED));
        }
        for (KubeObject workload : workloads) {
            PodTemplates.of(workload.tree())
                    .at("/spec/volumes")
                    .valueStream()
                    .map(volume -> volume.at("/hostPath/path").asText())
                    .filter(path -> !path.isEmpty() && !SystemDirectories.isOfSystem(path))
                    .forEach(path -> holdBack(LocalizedMessage.of(
                            MoveWarning.MOVE_HOST_PATH, workload.key().toString(), path)));
        }
    }

    private void checkDns(LiveSource source, LiveSource target) {
        ExternalDns.sharedHost(source, request.options())
                .ifPresent(host -> ExternalDns.owners(source).stream()
                        .filter(ExternalDns.owners(target)::contains)
                        .forEach(owner -> holdBack(LocalizedMessage.of(
                                MoveWarning.MOVE_SAME_DNS_OWNER, owner, host, sides.targetName()))));
    }

    private Optional<Plan> objects(RestoreFolder scratch, LiveSource source, LiveSource target) {
        ClusterIdentity one = ClusterIdentity.of(source);
        ClusterIdentity other = ClusterIdentity.of(target);
        if (one.uid().isEmpty()
                ? one.server().equals(other.server())
                : one.uid().equals(other.uid())) {
            throw new Problem(ExitCode.USAGE, MoveMessage.MOVE_SAME_CLUSTER, sides.targetName());
        }
        List<RestoreFolder> earlier = sides.journal()
                .map(journal -> new Steps(journal.folder()).begun(Steps.Kind.OBJECTS))
                .orElse(List.of());
        var copier = new ObjectCopier(request, sides.key(), earlier);
        Application there = sides.application(target);
        Stream.concat(there.workloads().stream(), there.pvcs().stream())
                .filter(object -> !copier.owns(object.key()) && !copier.isMadeByCopy(object))
                .findFirst()
                .map(object -> LocalizedMessage.of(
                        MoveMessage.MOVE_TARGET_IN_USE,
                        sides.targetName(),
                        object.key().toString()))
                .or(() -> there.running().map(object -> Sides.runs(object, sides.targetName())))
                .ifPresent(obstacles::add);
        sides.journal()
                .filter(MoveJournal::hasTargetWritten)
                .ifPresent(journal -> warnings.add(LocalizedMessage.of(
                        MoveWarning.MOVE_OVERWRITES_WRITES,
                        sides.targetName(),
                        journal.time(MovePhase.STARTING).orElseThrow())));

        boolean isPartlyWritten = there.pvcs().stream()
                .anyMatch(pvc -> !DataMarks.incompleteSince(pvc).isEmpty());
        if (!earlier.isEmpty() && (isPartlyWritten || Steps.holdsPvcs(earlier.getLast()))) {
            // A plan would only say that its PVCs are in the way.
            warnings.add(LocalizedMessage.of(MoveWarning.MOVE_FINISHES_FIRST));
            return Optional.empty();
        }
        Plan plan = copier.plan(scratch, source, target, Optional.empty());
        plan.header().obstacles().forEach(obstacle -> obstacles.add(quoted(obstacle)));
        checkEffects(plan);
        int impossible = copier.impossible(plan).size();
        if (impossible > 0) {
            obstacles.add(LocalizedMessage.of(MoveMessage.MOVE_IMPOSSIBLE, impossible, sides.targetName()));
        }
        return Optional.of(plan);
    }

    /** The restores of a move insist, because only one side runs. That does not help against what acts without a workload. */
    private void checkEffects(Plan plan) {
        var acting = new TreeSet<ObjectKey>();
        plan.entries((entry, _) -> {
            if (entry.action().writes()
                    && entry.consequences().stream()
                            .map(consequence -> consequence.type().handling())
                            .anyMatch(handling -> handling == Handling.OMIT || handling == Handling.REFUSE)) {
                acting.add(entry.target());
            }
        });
        if (!acting.isEmpty()) {
            holdBack(LocalizedMessage.of(
                    MoveWarning.MOVE_COPY_ACTS, acting.first().toString(), sides.targetName()));
        }
    }

    private static LocalizedMessage quoted(Reason reason) {
        return new Remark(reason.code(), reason.in(Locale.ENGLISH), reason.in(Locale.of("pt", "BR"))).localized();
    }
}
