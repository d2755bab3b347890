package dev.jangada.volumes.plan;

import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Remark;
import dev.jangada.volumes.database.DatabaseDump;
import dev.jangada.volumes.exec.WorkloadName;
import dev.jangada.volumes.plan.VolumePlan.Dump;
import dev.jangada.volumes.plan.Workloads.Annotated;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun.Missing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which database dumps run. One that is not allowed or has no Pod is only skipped while all PVCs of its Pods are copied.
 * Otherwise it is a gap, because nothing shows which PVC has the database.
 */
final class DumpPlanner {
    /** The kinds after which dumps are named. */
    private static final Set<String> WORKLOAD_KINDS = Set.of("StatefulSet", "Deployment", "DaemonSet", "CronJob");

    private final VolumeOptions options;
    private final ClaimSelector selector;
    private final Set<VolumeName> includedClaims;

    private final List<Dump> dumps = new ArrayList<>();
    private final List<Missing> gaps = new ArrayList<>();
    private final List<Missing> notCovered = new ArrayList<>();

    private DumpPlanner(VolumeOptions options, ClaimSelector selector, Set<VolumeName> includedClaims) {
        this.options = options;
        this.selector = selector;
        this.includedClaims = includedClaims;
    }

    /**
     * The part of a plan that is about dumps.
     *
     * @param includedClaims the PVCs that are not excluded
     */
    static VolumePlan plan(
            Workloads workloads, VolumeOptions options, ClaimSelector selector, Set<VolumeName> includedClaims) {
        var planner = new DumpPlanner(options, selector, includedClaims);
        List<Annotated> asking = workloads.annotated().stream()
                .filter(each -> DatabaseDump.isIn(each.object()))
                .toList();
        List<Annotated> pods = asking.stream().filter(Annotated::isPod).toList();
        DatabaseDump.of(pods.stream()
                        .filter(selector::wants)
                        .map(Annotated::object)
                        .toList())
                .forEach(command -> planner.planDump(new Dump(command)));
        Set<VolumeName> withPods = pods.stream()
                .map(Annotated::object)
                .flatMap(pod -> Stream.of(WorkloadName.ofController(pod.tree()), WorkloadName.ofPod(pod.name()))
                        .map(name -> new VolumeName(pod.namespace(), name)))
                .collect(Collectors.toSet());
        asking.stream()
                .filter(each -> WORKLOAD_KINDS.contains(each.object().kind()) && selector.wants(each))
                .forEach(workload -> planner.planWithoutPods(workload, withPods));
        return new VolumePlan(List.of(), planner.dumps, planner.gaps, planner.notCovered);
    }

    private void planDump(Dump dump) {
        if (skipIfExcluded(dump.name())) {
            return;
        }
        DatabaseDump command = dump.command();
        Optional<LocalizedMessage> obstacle = command.obstacle(options.hooks());
        if (obstacle.isEmpty()) {
            dumps.add(dump);
            planOtherReplicas(command);
        } else if (options.hooks()) {
            gaps.add(new Missing(dump.name(), Remark.of(obstacle.get())));
        } else {
            List<String> claims =
                    command.claims().values().stream().flatMap(List::stream).toList();
            skip(dump.name(), obstacle.get(), claims.isEmpty() || !areIncluded(command.namespace(), claims));
        }
    }

    /** Other replicas may be shards. */
    private void planOtherReplicas(DatabaseDump command) {
        List<String> covered = command.claimsCoveredBy(command.pod());
        command.claims().forEach((pod, claims) -> {
            var name = new VolumeName(command.namespace(), WorkloadName.ofPod(pod));
            List<String> own =
                    claims.stream().filter(claim -> !covered.contains(claim)).toList();
            if (!areIncluded(command.namespace(), own) && !skipIfExcluded(name)) {
                skip(name, LocalizedMessage.of(PlanMessage.REPLICA_NOT_DUMPED, command.pod()), true);
            }
        });
    }

    private void planWithoutPods(Annotated workload, Set<VolumeName> withPods) {
        KubeObject object = workload.object();
        boolean isScaledToZero = object.tree().at("/spec/replicas").asInt(1) == 0;
        boolean isOnlyCopy =
                workload.claims().isEmpty() ? !isScaledToZero : !includedClaims.containsAll(workload.claims());
        for (String dump : DatabaseDump.expectedOf(object)) {
            var name = new VolumeName(object.namespace(), dump);
            if (!withPods.contains(name) && !skipIfExcluded(name)) {
                skip(name, LocalizedMessage.of(PlanMessage.DUMP_WITHOUT_POD), isOnlyCopy);
            }
        }
    }

    private boolean areIncluded(String namespace, List<String> claims) {
        return claims.stream().allMatch(claim -> includedClaims.contains(new VolumeName(namespace, claim)));
    }

    /** Only the exact name counts: {@code shop/*} is a way to keep nothing but the dumps. */
    private boolean skipIfExcluded(VolumeName name) {
        boolean isExcluded = options.excludedClaims().contains(Glob.of(name.toString()));
        if (isExcluded) {
            skip(name, LocalizedMessage.of(PlanMessage.EXCLUDED_BY_SETTINGS), false);
        }
        return isExcluded;
    }

    private void skip(VolumeName name, LocalizedMessage why, boolean isOnlyCopy) {
        if (isOnlyCopy && selector.wantsData()) {
            gaps.add(new Missing(
                    name, Remark.of(LocalizedMessage.of(PlanMessage.DUMP_IS_ONLY_COPY, why, name.toString()))));
        } else {
            notCovered.add(new Missing(name, Remark.of(why)));
        }
    }
}
