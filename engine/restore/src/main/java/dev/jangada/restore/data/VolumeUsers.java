package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.target.Requests;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Pods that mount a PVC, and the workloads that create such Pods.
 *
 * @param workloads those that no other workload controls, and unfinished Jobs; after them, any {@link #withAutoscalers autoscalers}
 * @param pods those that have not ended, without helper Pods
 */
public record VolumeUsers(ObjectKey pvc, List<KubeObject> workloads, List<KubeObject> pods) {

    public VolumeUsers {
        workloads = List.copyOf(workloads);
        pods = List.copyOf(pods);
    }

    /**
     * Reads the users of a PVC.
     *
     * @throws dev.jangada.problem.Problem if the cluster cannot be read
     */
    public static VolumeUsers of(ObjectSource cluster, ObjectKey pvc) {
        return of(pvc, (kind, wanted) -> TargetObjects.list(cluster, kind, pvc.namespace(), wanted));
    }

    /**
     * As {@link #of}, for a stop or a start: the workloads include the autoscalers that can give them Pods from zero.
     *
     * @throws dev.jangada.problem.Problem if the cluster cannot be read
     */
    public static VolumeUsers withAutoscalers(ObjectSource cluster, ObjectKey pvc) {
        VolumeUsers users = of(cluster, pvc);
        Stream<KubeObject> autoscalers = WorkloadSuspension.AUTOSCALERS.stream()
                .flatMap(kind -> TargetObjects.list(cluster, kind, pvc.namespace(), users::isScaledBy).stream());
        return new VolumeUsers(
                pvc, Stream.concat(users.workloads.stream(), autoscalers).toList(), users.pods);
    }

    /** Whether an autoscaler can start Pods that mount the PVC, or is stopped for it. */
    boolean isScaledBy(KubeObject autoscaler) {
        ObjectNode tree = autoscaler.tree();
        JsonNode target = tree.at("/spec/scaleTargetRef");
        Predicate<KubeObject> isTarget =
                workload -> workload.kind().equals(target.path("kind").asText("Deployment"))
                        && workload.name().equals(target.path("name").asText());
        return autoscaler.namespace().equals(pvc.namespace())
                && (stoppedFor(tree).contains(pvc.name())
                        || (WorkloadSuspension.scalesFromZero(autoscaler.groupKind(), tree)
                                && (PodTemplates.mounts(tree, pvc.name())
                                        || workloads.stream().anyMatch(isTarget))));
    }

    /** For the PVCs of one namespace, of which it reads each kind only once. Thread-safe. */
    public static Function<ObjectKey, VolumeUsers> inNamespace(ObjectSource cluster, String namespace) {
        var read = new ConcurrentHashMap<GroupKind, List<KubeObject>>();
        return pvc -> of(
                pvc,
                (kind, wanted) ->
                        read
                                .computeIfAbsent(kind, _ -> TargetObjects.list(cluster, kind, namespace, _ -> true))
                                .stream()
                                .filter(wanted)
                                .toList());
    }

    private static VolumeUsers of(ObjectKey pvc, BiFunction<GroupKind, Predicate<KubeObject>, List<KubeObject>> list) {
        List<KubeObject> pods =
                list.apply(PodTemplates.POD, pod -> PodTemplates.mounts(pod.tree(), pvc.name()) && isUser(pod));
        // During a rollout, Pods mount what the template no longer names.
        var controllers = new HashSet<ObjectKey>();
        pods.forEach(pod -> PodTemplates.controller(pod).ifPresent(controllers::add));
        var workloads = new ArrayList<KubeObject>();
        for (GroupKind kind : PodTemplates.WORKLOADS.reversed()) {
            Predicate<KubeObject> uses = workload -> controllers.contains(workload.key())
                    || PodTemplates.mounts(workload.tree(), pvc.name())
                    || stoppedFor(workload.tree()).contains(pvc.name());
            for (KubeObject workload : list.apply(kind, uses)) {
                Optional<ObjectKey> deployment = PodTemplates.controller(workload)
                        .filter(owner -> owner.groupKind().equals(new GroupKind("apps", "Deployment")));
                if (deployment.isEmpty() && !isFinishedJob(workload.tree())) {
                    workloads.addFirst(workload);
                } else if (controllers.contains(workload.key())) {
                    deployment.ifPresent(controllers::add);
                }
            }
        }
        return new VolumeUsers(pvc, workloads, pods);
    }

    static List<KubeObject> pods(ObjectSource cluster, ObjectKey pvc) {
        return pods(cluster, List.of(pvc));
    }

    /** The Pods that have ended, and still name a PVC. */
    public static List<KubeObject> endedPods(ObjectSource cluster, ObjectKey pvc) {
        return TargetObjects.list(
                cluster,
                PodTemplates.POD,
                pvc.namespace(),
                pod -> PodTemplates.mounts(pod.tree(), pvc.name()) && PodTemplates.hasEnded(pod.tree()));
    }

    /** The names of all PVCs for which its workloads are stopped. */
    public Stream<String> awaitedPvcs() {
        return workloads.stream().flatMap(workload -> stoppedFor(workload.tree()).stream());
    }

    /** The Pods that mount any of some PVCs of one namespace. */
    static List<KubeObject> pods(ObjectSource cluster, List<ObjectKey> pvcs) {
        return TargetObjects.list(
                cluster,
                PodTemplates.POD,
                pvcs.getFirst().namespace(),
                pod -> pvcs.stream().anyMatch(pvc -> PodTemplates.mounts(pod.tree(), pvc.name())) && isUser(pod));
    }

    static boolean isUser(KubeObject pod) {
        return !PodTemplates.hasEnded(pod.tree()) && !DataMarks.isHelper(pod);
    }

    static boolean isFinishedJob(JsonNode workload) {
        return workload.path("kind").asText().equals("Job") && PodTemplates.hasFinished(workload);
    }

    /** Why the users cannot be stopped and started again: a Pod has no controller or one that is not built in, or it owns the PVC. */
    public Optional<Reason> obstacle() {
        for (KubeObject pod : pods) {
            if (PodTemplates.isEphemeral(pod.tree(), pvc.name())) {
                return Optional.of(
                        Reason.of(RestoreMessage.DATA_EPHEMERAL, pod.key().path()));
            }
            Optional<ObjectKey> controller = PodTemplates.controller(pod);
            if (pod.tree().path("metadata").has("deletionTimestamp")) {
                continue;
            }
            if (controller.isEmpty()) {
                return Optional.of(
                        Reason.of(RestoreMessage.DATA_BARE_POD, pod.key().path()));
            }
            if (!WorkloadSuspension.canStop(controller.get().groupKind())) {
                return Optional.of(Reason.of(
                        RestoreMessage.DATA_OPERATOR_POD,
                        pod.key().path(),
                        controller.get().toString()));
            }
        }
        return Optional.empty();
    }

    /** The workloads that are stopped for the PVC already, or will be. Those that someone else has stopped stay as they are. */
    public List<KubeObject> toStop() {
        return workloads.stream()
                .filter(workload ->
                        isActive(workload) || !stoppedFor(workload.tree()).isEmpty())
                .toList();
    }

    /** The Pods, and the workloads that will have one soon. */
    public List<KubeObject> running() {
        return Stream.concat(pods.stream(), workloads.stream().filter(VolumeUsers::runsPods))
                .toList();
    }

    /** Whether a workload has Pods now, or is about to. */
    public static boolean runsPods(KubeObject workload) {
        return isActive(workload)
                && !workload.kind().equals("CronJob")
                && !WorkloadSuspension.isAutoscaler(workload.groupKind());
    }

    /** A Pod that has the volume mounted. Those of a Job come last, because they may end at any moment. */
    public Optional<KubeObject> runningPod() {
        return pods.stream()
                .filter(DataRun::isRunning)
                .min(Comparator.comparing(
                        pod -> !pod.tree().at("/spec/restartPolicy").asText().equals("Always")));
    }

    /** The node on which all Pods run; empty if there are none, or several. */
    public String node() {
        List<String> nodes = pods.stream()
                .map(DataRun::node)
                .filter(node -> !node.isEmpty())
                .distinct()
                .toList();
        return nodes.size() == 1 ? nodes.getFirst() : "";
    }

    /** Whether one of its workloads gives the same Pod this PVC and another. */
    boolean sharesPodWith(ObjectKey other) {
        return other.namespace().equals(pvc.namespace())
                && workloads.stream()
                        .map(KubeObject::tree)
                        .anyMatch(workload -> PodTemplates.mounts(workload, other.name())
                                && Stream.of(pvc, other)
                                                .flatMap(each -> PodTemplates.ordinal(workload, each.name()).stream())
                                                .distinct()
                                                .count()
                                        <= 1);
    }

    /** The workloads that wait for the PVC's data. */
    public List<KubeObject> stopped() {
        return workloads.stream()
                .filter(workload -> stoppedFor(workload.tree()).contains(pvc.name()))
                .toList();
    }

    /** Whether a workload has Pods or may create some. */
    public static boolean isActive(KubeObject workload) {
        return isActive(workload.groupKind(), workload.tree());
    }

    private static boolean isActive(GroupKind kind, JsonNode workload) {
        if (WorkloadSuspension.isAutoscaler(kind) && !kind.equals(RestoredKinds.HPA)) {
            return WorkloadSuspension.scalesFromZero(kind, workload);
        }
        if (kind.kind().equals("DaemonSet") || kind.equals(RestoredKinds.HPA)) {
            return !WorkloadSuspension.isStopped(kind, workload);
        }
        return workload.at("/spec/replicas").asInt(1) > 0
                && !workload.at("/spec/suspend").asBoolean();
    }

    /** Whether an object is a Pod, or a workload that is not stopped, and mounts any PVC. */
    public static boolean startsPodsWithPvcs(GroupKind kind, JsonNode object) {
        return (kind.equals(PodTemplates.POD) || PodTemplates.WORKLOADS.contains(kind))
                && isActive(kind, object)
                && (!PodTemplates.namedPvcs(object).isEmpty()
                        || !object.at("/spec/volumeClaimTemplates").isEmpty());
    }

    /** Notes in a workload that is being stopped that it waits for the PVC. */
    void mark(ObjectNode workload) {
        Set<String> pvcs = stoppedFor(workload);
        pvcs.add(pvc.name());
        DataMarks.annotations(workload).put(DataMarks.STOPPED_FOR, String.join(",", pvcs));
    }

    /** Takes back {@link #mark}, and returns whether the workload can start, because it waits for no other PVC that still exists. */
    boolean unmark(ObjectNode workload, Predicate<ObjectKey> exists) {
        Set<String> pvcs = stoppedFor(workload);
        if (!pvcs.remove(pvc.name())) {
            return false;
        }
        if (pvcs.stream().anyMatch(other -> exists.test(new ObjectKey(pvc.groupKind(), pvc.namespace(), other)))) {
            DataMarks.annotations(workload).put(DataMarks.STOPPED_FOR, String.join(",", pvcs));
            return false;
        }
        DataMarks.annotations(workload).remove(DataMarks.STOPPED_FOR);
        return true;
    }

    private static Set<String> stoppedFor(JsonNode workload) {
        return Pattern.compile(",")
                .splitAsStream(DataMarks.annotation(workload, DataMarks.STOPPED_FOR))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Who has started a workload or a Pod: its controller, or else the field manager that wrote it last. */
    public static String startedBy(KubeObject object) {
        return PodTemplates.controller(object)
                .map(ObjectKey::toString)
                .orElseGet(() -> object.tree()
                        .at("/metadata/managedFields")
                        .valueStream()
                        .filter(entry -> !entry.path("subresource").asText().equals("status")
                                && !List.of(Requests.FIELD_MANAGER, TargetObjects.INTERIM_MANAGER)
                                        .contains(entry.path("manager").asText()))
                        .max(Comparator.comparing((JsonNode entry) ->
                                        entry.at("/fieldsV1/f:spec").has("f:replicas"))
                                .thenComparing(entry -> entry.path("time").asText()))
                        .map(entry -> entry.path("manager").asText())
                        .orElse("?"));
    }
}
