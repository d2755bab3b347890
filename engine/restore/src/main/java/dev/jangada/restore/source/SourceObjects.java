package dev.jangada.restore.source;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.CustomResourceDefinitions;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.sanitize.NeededStatus;
import dev.jangada.kube.model.sanitize.OwnerReferences.Owner;
import dev.jangada.kube.model.sanitize.RunningRevisions;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.kube.model.sanitize.SourceOwners;
import dev.jangada.problem.Problem;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Knows which objects of the source are restored, so that references between them can be kept. Safe for use by several threads. */
public final class SourceObjects {

    private static final int CACHED = 20_000;

    private final ObjectSource source;
    private final RestoreOptions options;
    private final Sanitizer sanitizer;
    private final ClusterScope clusterScope;
    private final ObjectNotes notes;
    private final PendingRevisions pending;
    private final Map<String, Boolean> statusSubresources = new ConcurrentHashMap<>();

    private final Map<ObjectKey, Boolean> restored = new LinkedHashMap<>(64, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<ObjectKey, Boolean> eldest) {
            return size() > CACHED;
        }
    };

    /** The objects that the options select. */
    public SourceObjects(ObjectSource source, RestoreOptions options) {
        this.source = source;
        this.options = options;
        this.clusterScope = new ClusterScope(source, options, this::isRestored);
        this.notes = new ObjectNotes(source, this, options);
        this.pending = new PendingRevisions(source);
        SanitizeOptions leftOut = options.sanitizeOptions();
        this.sanitizer = new Sanitizer(leftOut, new SourceOwners(source, leftOut, this::isSelected));
    }

    /** Removes what must not be restored, by the options and the owners in this source. */
    public Sanitizer sanitizer() {
        return sanitizer;
    }

    private boolean isSelected(KubeObject object) {
        return source.kinds()
                        .find(object.groupKind())
                        .filter(options.selection()::wants)
                        .filter(kind -> clusterScope.includes(object, kind))
                        .isPresent()
                && options.selection().matches(object);
    }

    /** Decides which cluster-scoped objects are restored. */
    public ClusterScope clusterScope() {
        return clusterScope;
    }

    /**
     * The key of an owner in the source.
     *
     * @param namespace the namespace of the object that is owned
     */
    public ObjectKey key(Owner owner, String namespace) {
        GroupKind kind = owner.groupKind();
        boolean namespaced =
                source.kinds().find(kind).map(ResourceKind::namespaced).orElse(true);
        return new ObjectKey(kind, namespaced ? namespace : "", owner.name());
    }

    /** Whether an object exists in the source and is restored. */
    public boolean isRestored(ObjectKey key) {
        @Nullable Boolean known;
        synchronized (restored) {
            known = restored.get(key);
        }
        if (known != null) {
            return known;
        }
        boolean answer = get(key).filter(this::isSelected)
                .filter(object -> sanitize(sanitizer, options, object) instanceof Sanitizer.Kept
                        && !isFinishedResource(object)
                        && !isOfPendingRevision(object))
                .isPresent();
        synchronized (restored) {
            restored.put(key, answer);
        }
        return answer;
    }

    /** Collects what the plan must say about these objects. */
    public ObjectNotes notes() {
        return notes;
    }

    /** The revisions that an object of the source was running besides its template. */
    public List<RunningRevisions.Revision> runningRevisions(KubeObject object) {
        return RunningRevisions.of(source, object);
    }

    /**
     * Whether an object is a finished custom resource that is left out. With a status subresource it would exist without its status for a
     * moment, in which its operator may start the work again.
     */
    boolean isFinishedResource(KubeObject object) {
        return NeededStatus.isCustom(object.groupKind())
                && !options.has(RestoreFlag.FINISHED_JOBS)
                && !options.has(RestoreFlag.VERBATIM)
                && NeededStatus.isFinished(object.groupKind(), object.tree())
                && source.kinds()
                        .find(object.groupKind())
                        .filter(kind -> options.statusKinds().contains(kind.resourceName()))
                        .isEmpty()
                && hasStatusSubresource(object);
    }

    /** Whether an object is left out because it belongs to a Helm operation that was in progress. */
    boolean isOfPendingRevision(KubeObject object) {
        return !options.has(RestoreFlag.VERBATIM) && pending.includes(object);
    }

    /** Whether the status of a custom resource needs a request of its own; true if the source does not have its definition. */
    boolean hasStatusSubresource(KubeObject object) {
        return statusSubresources.computeIfAbsent(object.apiVersion() + " " + object.kind(), _ -> {
            try {
                return source.kinds()
                        .find(object.groupKind())
                        .flatMap(kind -> get(new ObjectKey(RestoredKinds.CRD, "", kind.resourceName())))
                        .map(definition ->
                                CustomResourceDefinitions.hasStatusSubresource(definition, object.apiVersion()))
                        .orElse(true);
            } catch (Problem unreadable) {
                return true;
            }
        });
    }

    /** An object of the source; empty if there is none. */
    public Optional<KubeObject> get(ObjectKey key) {
        return source.find(key);
    }

    /** A Namespace with nothing but its name, for one that the source does not have. */
    public static KubeObject emptyNamespace(String name) {
        ObjectNode tree = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
        tree.putObject("metadata").put("name", name);
        return KubeObject.of(tree);
    }

    /** What a restore takes of an object. The control plane creates the namespace {@code default}, but not a copy of it. */
    public static Sanitizer.Outcome sanitize(Sanitizer sanitizer, RestoreOptions options, KubeObject object) {
        Sanitizer.Outcome result = sanitizer.apply(object);
        boolean isCopied = object.groupKind().equals(RestoredKinds.NAMESPACE)
                && !options.namespaceMapping()
                        .getOrDefault(object.name(), object.name())
                        .equals(object.name());
        return isCopied && result.equals(new Sanitizer.LeftOut(Sanitizer.Reason.MADE_BY_SYSTEM))
                ? new Sanitizer.Kept(emptyNamespace(object.name()))
                : result;
    }

    /**
     * The kind at the version in which it is read from a source: the version that is written, if the source has it, else its preferred one.
     *
     * @param kind the kind as the source has it
     * @param written the kind at the version that is written
     */
    public static ResourceKind readVersion(ObjectSource source, ResourceKind kind, ResourceKind written) {
        boolean available = kind.group().equals(written.group())
                && source.versions(kind.groupKind()).contains(written.version());
        return available ? kind.atVersion(written.version()) : kind;
    }
}
