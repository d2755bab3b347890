package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.CustomResourceDefinitions;
import dev.jangada.kube.cluster.storage.NodeAffinity;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.apply.DriftDetector;
import dev.jangada.restore.apply.TerminationWait;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.volumes.VolumeBodies;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The target's Namespaces, PersistentVolumes, claims and CustomResourceDefinitions, which matter to many other objects. They are read once.
 * Kinds that the user may not list are ignored.
 */
final class TargetInventory {

    private final RestoreTarget target;
    /** Whether each namespace is being deleted. */
    private final Map<String, Boolean> namespaces = new HashMap<>();

    private final boolean namespacesKnown;
    private final Map<String, String> blockers = new HashMap<>();
    private final Map<String, ClaimRef> volumes = new HashMap<>();
    private final Map<String, JsonNode> affinities = new HashMap<>();
    private final Set<String> retainedVolumes = new HashSet<>();
    private final boolean volumesKnown;
    private final Set<GroupKind> webhookConvertedKinds = new HashSet<>();
    private final Set<GroupKind> terminatingKinds = new HashSet<>();
    /** Names of claims by namespace, read when they are first needed. */
    private @Nullable Map<String, Set<String>> claims;

    private boolean claimsKnown;

    /**
     * The claim that a volume names.
     *
     * @param namespace empty if it names none
     */
    record ClaimRef(String namespace, String name) {
        boolean isNamed(String otherNamespace, String otherName) {
            return namespace.equals(otherNamespace) && name.equals(otherName);
        }
    }

    private TargetInventory(RestoreTarget target) {
        this.target = target;
        this.namespacesKnown = readAll(target.source(), RestoredKinds.NAMESPACE, namespace -> {
            boolean terminating = DriftDetector.isTerminating(namespace);
            namespaces.put(namespace.name(), terminating);
            if (terminating) {
                blockers.put(namespace.name(), TerminationWait.blockerOf(namespace));
            }
        });
        this.volumesKnown = readAll(target.source(), RestoredKinds.PV, volume -> {
            ObjectNode tree = volume.tree();
            JsonNode claimRef = tree.path("spec").path("claimRef");
            if (VolumeBodies.isRetained(volume)) {
                retainedVolumes.add(volume.name());
            }
            if (NodeAffinity.isRequired(tree)) {
                tree.withObjectProperty("spec").retain("nodeAffinity");
                affinities.put(volume.name(), tree.retain("spec"));
            }
            volumes.put(
                    volume.name(),
                    new ClaimRef(
                            claimRef.path("namespace").asText(""),
                            claimRef.path("name").asText("")));
        });
        readAll(target.source(), RestoredKinds.CRD, definition -> {
            Optional<GroupKind> kind =
                    CustomResourceDefinitions.kind(definition).map(ResourceKind::groupKind);
            if (DriftDetector.isTerminating(definition)) {
                blockers.put(definition.name(), TerminationWait.blockerOf(definition));
                kind.ifPresent(terminatingKinds::add);
            }
            if (CustomResourceDefinitions.isConvertedByWebhook(definition)) {
                kind.ifPresent(webhookConvertedKinds::add);
            }
        });
    }

    static TargetInventory read(RestoreTarget target) {
        return new TargetInventory(target);
    }

    /** Reads a kind; false if the user may not list it. */
    static boolean readAll(ObjectSource source, GroupKind kind, Consumer<KubeObject> consumer) {
        try {
            source.kinds().find(kind).ifPresent(served -> {
                var _ = source.read(served, Selection.ALL, consumer::accept);
            });
            return true;
        } catch (Problem e) {
            System.getLogger(TargetInventory.class.getName()).log(System.Logger.Level.DEBUG, "not read: " + kind, e);
            return false;
        }
    }

    /** Whether a namespace exists and is not being deleted. True if the user may not list namespaces. */
    boolean hasNamespace(String name) {
        return !namespacesKnown || (namespaces.containsKey(name) && !isTerminating(name));
    }

    /** Whether a namespace is being deleted, with everything in it. */
    boolean isTerminating(String namespace) {
        return namespaces.getOrDefault(namespace, false);
    }

    /** Whether the definition of a kind is being deleted, with all objects of the kind. */
    boolean isTerminating(GroupKind kind) {
        return terminatingKinds.contains(kind);
    }

    /** What blocks the deletion of a namespace or definition; empty if nothing does, or it is not known. */
    String blockerOf(String name) {
        return blockers.getOrDefault(name, "");
    }

    boolean hasVolume(String name) {
        return volumes.containsKey(name);
    }

    /** Whether a volume exists, and Retain is its own reclaim policy. */
    boolean isRetained(String volume) {
        return retainedVolumes.contains(volume);
    }

    /** Whether the user may list volumes. If not, a volume may exist although {@link #hasVolume} is false. */
    boolean knowsVolumes() {
        return volumesKnown;
    }

    /** A volume of the target with nothing but its node affinity. */
    JsonNode affinityOf(String volume) {
        return affinities.getOrDefault(volume, MissingNode.getInstance());
    }

    /** The claim that a volume of the target names; empty if it names none, or does not exist. */
    Optional<ClaimRef> claimOf(String volume) {
        @Nullable ClaimRef claim = volumes.get(volume);
        return Optional.ofNullable(claim).filter(named -> !named.namespace().isEmpty());
    }

    /** Whether a claim exists. True if the user may not list claims. */
    synchronized boolean hasClaim(String namespace, String name) {
        Map<String, Set<String>> known = claims;
        if (known == null) {
            var read = new HashMap<String, Set<String>>();
            claimsKnown = readAll(
                    target.source(),
                    RestoredKinds.PVC,
                    claim -> read.computeIfAbsent(claim.namespace(), _ -> new HashSet<>())
                            .add(claim.name()));
            known = read;
            claims = known;
        }
        return !claimsKnown || known.getOrDefault(namespace, Set.of()).contains(name);
    }

    /** The kinds that a webhook converts between versions. */
    Set<GroupKind> webhookConvertedKinds() {
        return webhookConvertedKinds;
    }
}
