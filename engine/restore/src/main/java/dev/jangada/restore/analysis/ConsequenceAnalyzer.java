package dev.jangada.restore.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.sanitize.ChosenAddresses;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.target.RestoreTarget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Adds to each planned write what the cluster does next, and holds back writes that would break the target. One instance serves one plan.
 * Thread-safe.
 *
 * <p>The rules use the trees that the planner has parsed already, and read other objects of the target only for writes that can affect
 * them.
 */
public final class ConsequenceAnalyzer {
    /** Where the source was taken from, seen from the target. */
    public enum Origin {
        SAME_CLUSTER,
        OTHER_CLUSTER,
        /** Manifests, or a user who may not read the UID of the cluster. */
        UNKNOWN;

        /** Compares the cluster UIDs of a source and a target. */
        public static Origin of(ObjectSource source, ObjectSource target) {
            return source.provenance()
                    .clusterUid()
                    .flatMap(from ->
                            target.provenance().clusterUid().map(to -> from.equals(to) ? SAME_CLUSTER : OTHER_CLUSTER))
                    .orElse(UNKNOWN);
        }
    }

    private final RestoreOptions options;

    private final TargetState state;
    private final BackendRules backends;
    private final StorageRules storage;
    private final WorkloadRules workloads;
    private final AccessRules access;
    private final NodeRules nodes;
    private final DeletionRules deletions;
    private final GitOpsRules gitOps;
    private final MappingRules mappings;

    /**
     * Creates the analyzer of one plan.
     *
     * @param namespaceExists whether the target has a namespace; nothing is looked up in one that it lacks
     */
    public ConsequenceAnalyzer(
            RestoreTarget target, RestoreOptions options, Origin origin, Predicate<String> namespaceExists) {
        this.options = options;

        this.state = new TargetState(target, namespaceExists);
        this.backends = new BackendRules(state);
        this.storage = new StorageRules(state);
        this.workloads = new WorkloadRules(state, storage, backends);
        this.access = new AccessRules(state, backends, origin);
        this.nodes = new NodeRules(target);
        this.deletions = new DeletionRules(state);
        this.gitOps = new GitOpsRules(state, origin, options);
        this.mappings = new MappingRules(options);
    }

    /** Whether the consequences of a kind depend on the planned workloads and Services, so that it must be planned after them. */
    public static boolean dependsOnWorkloads(GroupKind kind) {
        return kind.equals(RestoredKinds.HPA) || Kinds.API_EXTENSIONS.contains(kind);
    }

    /**
     * Analyzes an entry.
     *
     * @param live the object in the target; empty if it is created
     * @param desired the object that is written; a missing node if it is deleted
     * @param original the object as the source has it, if the entry restores one
     * @return the entry with its consequences, or an entry that skips the object if it is held back
     */
    public PlanEntry analyze(
            PlanEntry entry, Optional<KubeObject> live, JsonNode desired, Optional<KubeObject> original) {
        if (!entry.action().writes()) {
            return entry;
        }
        var write = new Write(entry, live.isPresent() ? live.get().tree() : MissingNode.getInstance(), desired);
        Optional<Reason> incomplete = storage.incompleteData(write);
        if (incomplete.isPresent()) {
            return PlanEntry.builder(Action.CANNOT, entry.kind(), entry.source(), entry.target())
                    .live(entry.live())
                    .reason(incomplete)
                    .build();
        }
        var heldBack = new ArrayList<Consequence>(0);
        check(write, () -> holdBack(write).ifPresent(heldBack::add));
        if (!heldBack.isEmpty()) {
            return PlanEntry.builder(Action.SKIP, entry.kind(), entry.source(), entry.target())
                    .live(entry.live())
                    .reason(Reason.of(RestoreMessage.HELD_BACK))
                    .consequences(heldBack)
                    .build();
        }
        boolean isCopy = isCopy(entry);
        check(write, () -> analyzeKind(write, isCopy, original));
        check(write, () -> deletions.analyze(write));
        check(write, () -> gitOps.analyze(write));
        check(write, () -> original.ifPresent(object -> mappings.analyze(write, object)));
        List<Consequence> found = write.consequences();
        return found.isEmpty() ? entry : entry.toBuilder().consequences(found).build();
    }

    /** The labels and annotations by which Argo CD or Flux would take a copy of an object for its own. */
    public List<String> trackingKeys(KubeObject original) {
        return gitOps.trackingKeys(original.tree().path("metadata"));
    }

    /** The name of a Pod in the target that uses a Secret or ConfigMap. */
    public Optional<ObjectKey> podThatUses(ObjectKey object) {
        return state.pods(object.namespace()).stream()
                .filter(pod -> pod.uses().contains(object))
                .map(pod -> new ObjectKey(Kinds.POD, object.namespace(), pod.name()))
                .findFirst();
    }

    /** Whether each Pod that uses a Secret or ConfigMap also mounts one of some PVCs. */
    public boolean isUsedOnlyWith(ObjectKey object, Set<ObjectKey> pvcs) {
        return state.pods(object.namespace()).stream()
                .filter(pod -> pod.uses().contains(object))
                .noneMatch(pod -> Collections.disjoint(pod.uses(), pvcs));
    }

    /** A rule that cannot read the target says so in the plan; the other rules still run. */
    private static void check(Write write, Runnable rule) {
        try {
            rule.run();
        } catch (Problem problem) {
            write.add(ConsequenceType.UNKNOWN, String.valueOf(problem.getMessage()));
        }
    }

    private Optional<Consequence> holdBack(Write write) {
        if (write.isCreate() && options.has(RestoreFlag.STOPPED) && write.kind().equals(Kinds.POD)) {
            return Optional.of(new Consequence(ConsequenceType.CREATED_AT_START, write.key(), ""));
        }
        return Kinds.API_EXTENSIONS.contains(write.kind()) && !options.has(RestoreFlag.IGNORE_WEBHOOKS)
                ? backends.holdBack(write)
                : Optional.empty();
    }

    /** Whether an object is created in another namespace of the cluster that has its original. */
    private boolean isCopy(PlanEntry entry) {
        String from = entry.source().namespace();
        return entry.action() == Action.CREATE
                && options.namespaceMapping().containsKey(from)
                && state.hasNamespace(from);
    }

    private void analyzeKind(Write write, boolean isCopy, Optional<KubeObject> original) {
        if (Kinds.isThirdParty(write.kind())) {
            // Nothing starts with a deletion, and DeletionRules names the finalizers.
            if (!write.isDelete()) {
                write.add(ConsequenceType.OPERATOR_ACTS);
            }
            return;
        }
        switch (write.kind().kind()) {
            case "Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController", "Job", "Pod" ->
                workloads.workload(write);
            case "CronJob" -> workloads.cronJob(write);
            case "HorizontalPodAutoscaler" -> workloads.autoscaler(write);
            case "PersistentVolumeClaim" -> storage.pvc(write);
            case "PersistentVolume" -> storage.volume(write);
            case "CustomResourceDefinition" -> StorageRules.definition(write);
            case "Node" -> nodes.node(write);
            case "Service" -> {
                access.service(write, isCopy, () -> keepsClusterIp(original));
                original.filter(_ -> isCopy).ifPresent(service -> AccessRules.copiedNodePorts(write, service.tree()));
            }
            case "Ingress", "HTTPRoute", "GRPCRoute", "TLSRoute" -> AccessRules.route(write);
            case "NetworkPolicy" -> access.networkPolicy(write);
            case "ConfigMap", "Secret" -> access.configuration(write, isCopy);
            case "ServiceAccount", "Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding" ->
                AccessRules.permissions(write);
            case "ResourceQuota",
                    "LimitRange",
                    "ValidatingAdmissionPolicy",
                    "ValidatingAdmissionPolicyBinding",
                    "MutatingAdmissionPolicy",
                    "MutatingAdmissionPolicyBinding",
                    "ValidatingWebhookConfiguration",
                    "MutatingWebhookConfiguration" -> access.admission(write);
            case "Namespace" -> AccessRules.namespace(write);
            case "StorageClass", "IngressClass", "PriorityClass" -> AccessRules.defaultClass(write);
            default -> {}
        }
    }

    private boolean keepsClusterIp(Optional<KubeObject> original) {
        return original.filter(service -> options.has(RestoreFlag.KEEP_SERVICE_ADDRESSES)
                        ? service.tree().path("spec").has("clusterIP")
                        : !ChosenAddresses.of(service).isEmpty())
                .isPresent();
    }
}
