package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.cluster.storage.StorageLocation;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.sanitize.NeededStatus;
import dev.jangada.kube.model.transform.FixedAddresses;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import dev.jangada.problem.Problem;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.volumes.VolumeBodies;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The workloads and PVCs of some namespaces, which are stopped and started together. Every method reads the cluster again, can be
 * repeated, and throws a {@link Problem} if the API server refuses.
 */
public final class Application {

    private static final GroupKind DEPLOYMENT = new GroupKind("apps", "Deployment");
    private static final GroupKind CRON_JOB = new GroupKind("batch", "CronJob");
    private static final String LAST_RUN = "lastScheduleTime";

    private final LiveSource cluster;
    private final List<String> namespaces;
    private final TargetObjects objects;
    private final WorkloadStopper stopper;

    /** Present if only the users of these PVCs are stopped and checked. */
    private final Optional<Set<ObjectKey>> usedPvcs;

    /** Makes no request yet. */
    public Application(LiveSource cluster, List<String> namespaces) {
        this(cluster, namespaces, Optional.empty());
    }

    private Application(LiveSource cluster, List<String> namespaces, Optional<Set<ObjectKey>> usedPvcs) {
        this.cluster = cluster;
        this.namespaces = List.copyOf(namespaces);
        this.objects = new TargetObjects(cluster);
        this.stopper = new WorkloadStopper(objects);
        this.usedPvcs = usedPvcs;
    }

    /** The same application, with only those {@link #workloads} and {@link #pods} that use some of its PVCs. */
    public Application using(Set<ObjectKey> pvcs) {
        return new Application(cluster, namespaces, Optional.of(pvcs));
    }

    /** The workloads, without finished Jobs and the ReplicaSets of Deployments. */
    public List<KubeObject> workloads() {
        return usedPvcs.isEmpty()
                ? allWorkloads().toList()
                : distinct(users().stream().flatMap(users -> users.workloads().stream()));
    }

    private Stream<KubeObject> allWorkloads() {
        return PodTemplates.WORKLOADS.stream()
                .flatMap(this::list)
                .filter(workload ->
                        !VolumeUsers.isFinishedJob(workload.tree()) && !isControlledBy(workload, DEPLOYMENT));
    }

    private List<VolumeUsers> users() {
        var byNamespace = new HashMap<String, Function<ObjectKey, VolumeUsers>>();
        return usedPvcs.orElseThrow().stream()
                .sorted()
                .map(pvc -> byNamespace
                        .computeIfAbsent(pvc.namespace(), namespace -> VolumeUsers.inNamespace(cluster, namespace))
                        .apply(pvc))
                .toList();
    }

    private static List<KubeObject> distinct(Stream<KubeObject> objects) {
        var seen = new HashSet<ObjectKey>();
        return objects.filter(object -> seen.add(object.key())).toList();
    }

    /** The autoscalers that can start Pods of the {@link #workloads} from zero. */
    private List<KubeObject> autoscalers() {
        Optional<List<VolumeUsers>> users = usedPvcs.map(_ -> users());
        return allAutoscalers()
                .filter(each -> WorkloadSuspension.scalesFromZero(each.groupKind(), each.tree()))
                .filter(each -> users.isEmpty() || users.get().stream().anyMatch(some -> some.isScaledBy(each)))
                .toList();
    }

    private Stream<KubeObject> allAutoscalers() {
        return WorkloadSuspension.AUTOSCALERS.stream().flatMap(this::list);
    }

    /** The workloads of the namespaces that {@link #stop} or a stopped restore has stopped. */
    public List<KubeObject> stopped() {
        return allWorkloads()
                .filter(workload -> WorkloadSuspension.isStopped(workload.groupKind(), workload.tree()))
                .toList();
    }

    /** The Pods that have not ended. */
    public List<KubeObject> pods() {
        return list(PodTemplates.POD)
                .filter(pod -> !PodTemplates.hasEnded(pod.tree()))
                .filter(pod -> usedPvcs.isEmpty()
                        || PodTemplates.namedPvcs(pod.tree()).stream()
                                .map(name -> new ObjectKey(RestoredKinds.PVC, pod.namespace(), name))
                                .anyMatch(usedPvcs.get()::contains))
                .toList();
    }

    /** A workload that may create Pods, or else a Pod; empty if nothing runs. */
    public Optional<KubeObject> running() {
        return workloads().stream()
                .filter(VolumeUsers::isActive)
                .findFirst()
                .or(() -> pods().stream().findFirst());
    }

    /** The PVCs that have a volume, and outlive their Pods. */
    public List<KubeObject> pvcs() {
        return list(RestoredKinds.PVC)
                .filter(pvc -> !DataMarks.volumeName(pvc).isEmpty() && !isControlledBy(pvc, PodTemplates.POD))
                .toList();
    }

    /** The PVCs that have no volume yet. */
    public List<KubeObject> unboundPvcs() {
        return list(RestoredKinds.PVC)
                .filter(pvc -> DataMarks.volumeName(pvc).isEmpty())
                .toList();
    }

    /** The PersistentVolume of a PVC. */
    public Optional<KubeObject> volumeOf(KubeObject pvc) {
        return cluster.kinds().find(RestoredKinds.PV).flatMap(kind -> cluster.get(kind, "", DataMarks.volumeName(pvc)));
    }

    /**
     * Sets the policy Retain on both sides where a PVC has the storage of its namesake in another cluster, as with a provisioner that names
     * directories after PVCs.
     */
    public void retainVolumesSharedWith(Application other) {
        Map<ObjectKey, KubeObject> theirs =
                other.pvcs().stream().collect(Collectors.toMap(KubeObject::key, pvc -> pvc));
        for (KubeObject pvc : pvcs()) {
            Optional<KubeObject> own = volumeOf(pvc);
            Optional<KubeObject> twin =
                    Optional.ofNullable(theirs.get(pvc.key())).flatMap(other::volumeOf);
            Optional<StorageLocation> location = own.flatMap(Application::onNetwork);
            if (location.isPresent() && location.equals(twin.flatMap(Application::onNetwork))) {
                var _ = retainShared(own.orElseThrow().name());
                var _ = other.retainShared(twin.orElseThrow().name());
            }
        }
    }

    /** Gives a PersistentVolume the policy Retain for good, if another cluster can reach its storage. Returns whether that has changed it. */
    public boolean retainShared(String name) {
        String policy = "persistentVolumeReclaimPolicy";
        Optional<KubeObject> volume = cluster.kinds()
                .find(RestoredKinds.PV)
                .flatMap(kind -> cluster.get(kind, "", name))
                .filter(found -> onNetwork(found).isPresent())
                .filter(found ->
                        !found.tree().path("spec").path(policy).asText().equals("Retain")
                                || found.tree().at("/metadata/annotations").has(VolumeBodies.RECLAIM_POLICY));
        volume.ifPresent(found -> update(found.key(), tree -> {
            tree.withObjectProperty("spec").put(policy, "Retain");
            tree.withObject("/metadata/annotations").remove(VolumeBodies.RECLAIM_POLICY);
        }));
        return volume.isPresent();
    }

    private static Optional<StorageLocation> onNetwork(KubeObject volume) {
        return StorageLocation.of(volume.tree().path("spec")).filter(location -> !location.isOnNode());
    }

    /** Stops all workloads as {@code --stopped} does, without waiting for their Pods. */
    public void stop() {
        DataFailure.run(() -> stopper.stop(
                Stream.concat(autoscalers().stream(), workloads().stream()).toList(), _ -> {}));
    }

    /** Waits until all Pods are gone, and returns what {@link #running runs} if a workload is started again or the time is over. */
    public Optional<KubeObject> awaitStopped() {
        List<KubeObject> workloads = workloads();
        DataFailure.run(() -> {
            // A CronJob may have created one more Job before it was suspended.
            stopper.stop(
                    workloads.stream()
                            .filter(each -> isControlledBy(each, CRON_JOB))
                            .toList(),
                    _ -> {});
            var _ = stopper.awaitStopped(workloads, this::pods, _ -> {});
        });
        return running();
    }

    /** Starts those of some workloads that are stopped, and the autoscalers, unless they wait for a restore. Services get their addresses back. */
    public void start(Collection<ObjectKey> workloads) {
        list(RestoredKinds.SERVICE).forEach(service -> update(service.key(), FixedAddresses::claim));
        DataFailure.run(() -> Stream.concat(workloads.stream(), allAutoscalers().map(KubeObject::key))
                .forEach(workload -> stopper.start(
                        workload,
                        tree -> DataMarks.annotation(tree, DataMarks.STOPPED_FOR)
                                .isEmpty())));
    }

    /** Gives these CronJobs and autoscalers what those of a stopped application in another cluster remember in their status. */
    public void continueFrom(Application other) {
        skipRunsOf(other);
        other.list(RestoredKinds.HPA)
                .filter(autoscaler -> NeededStatus.hasScaledToZero(RestoredKinds.HPA, autoscaler.tree()))
                .forEach(autoscaler -> updateStatus(
                        autoscaler.key(),
                        status -> status.set("conditions", autoscaler.tree().at("/status/conditions"))));
    }

    /** Keeps these CronJobs from repeating the runs of another cluster. A run that was stopped there is repeated, because its Job is not copied. */
    public void skipRunsOf(Application other) {
        Set<ObjectKey> interrupted = other.workloads().stream()
                .flatMap(workload -> PodTemplates.controller(workload).stream())
                .collect(Collectors.toSet());
        other.list(CRON_JOB)
                .forEach(cronJob -> lastRun(cronJob.tree().path("status"))
                        .map(time -> interrupted.contains(cronJob.key()) ? time.minusSeconds(1) : time)
                        .ifPresent(time -> updateStatus(cronJob.key(), status -> {
                            if (lastRun(status).filter(time::isBefore).isEmpty()) {
                                status.put(LAST_RUN, time.toString());
                            }
                        })));
    }

    private static Optional<Instant> lastRun(JsonNode status) {
        return Optional.ofNullable(status.path(LAST_RUN).textValue()).map(Instant::parse);
    }

    /** The Services that claim fixed addresses, with those. */
    public SortedMap<ObjectKey, List<String>> addresses() {
        var claimed = new TreeMap<ObjectKey, List<String>>();
        list(RestoredKinds.SERVICE).forEach(service -> claimed.put(service.key(), FixedAddresses.of(service.tree())));
        claimed.values().removeIf(List::isEmpty);
        return claimed;
    }

    /** Changes the annotations of the Namespace objects. */
    public void annotateNamespaces(Consumer<ObjectNode> change) {
        namespaces.forEach(name -> update(new ObjectKey(RestoredKinds.NAMESPACE, "", name), tree -> {
            change.accept(DataMarks.annotations(tree));
            if (DataMarks.annotations(tree).isEmpty()) {
                tree.withObjectProperty("metadata").remove("annotations");
            }
        }));
    }

    /** Makes all Services give up their fixed addresses. */
    public void withdrawAddresses() {
        addresses().keySet().forEach(service -> update(service, FixedAddresses::withdraw));
    }

    /** Makes those Services give up their fixed addresses that have one which the application will claim in another cluster. */
    public void leaveAddressesTo(Application other) {
        var wanted = new HashSet<String>();
        other.list(RestoredKinds.SERVICE).map(KubeObject::tree).forEach(service -> {
            FixedAddresses.claim(service);
            wanted.addAll(FixedAddresses.of(service));
        });
        addresses().forEach((service, own) -> {
            if (!Collections.disjoint(own, wanted)) {
                update(service, FixedAddresses::withdraw);
            }
        });
    }

    private void updateStatus(ObjectKey object, Consumer<ObjectNode> change) {
        DataFailure.run(() -> objects.updateStatus(object, change));
    }

    private void update(ObjectKey object, Consumer<ObjectNode> change) {
        DataFailure.run(() -> objects.updateKeepingManagers(object, change));
    }

    private Stream<KubeObject> list(GroupKind kind) {
        return namespaces.stream()
                .flatMap(namespace ->
                        TargetObjects.list(cluster, kind, namespace, object -> !DataMarks.isHelper(object)).stream());
    }

    private static boolean isControlledBy(KubeObject object, GroupKind kind) {
        return PodTemplates.controller(object)
                .filter(owner -> owner.groupKind().equals(kind))
                .isPresent();
    }
}
