package dev.jangada.volumes.mount;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.ApiErrors;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.RestoreStart;
import dev.jangada.restore.target.ClusterWriter;
import dev.jangada.restore.target.RestoreTarget;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The requests to the API server that volume backups and restores need, with objects as JSON trees. Every method throws a {@link Problem}
 * if the server refuses the request or does not respond. Safe for use by several threads.
 */
public final class VolumeApi {

    private static final String SNAPSHOT_GROUP = "snapshot.storage.k8s.io";

    public static final ResourceKind POD = kind("", "Pod", "pods", true);
    public static final ResourceKind PVC = kind("", "PersistentVolumeClaim", "persistentvolumeclaims", true);
    public static final ResourceKind PV = kind("", "PersistentVolume", "persistentvolumes", false);
    public static final ResourceKind NAMESPACE = kind("", "Namespace", "namespaces", false);
    public static final ResourceKind NODE = kind("", "Node", "nodes", false);

    public static final ResourceKind JOB = kind("batch", "Job", "jobs", true);
    public static final ResourceKind SECRET = kind("", "Secret", "secrets", true);
    public static final ResourceKind CONFIG_MAP = kind("", "ConfigMap", "configmaps", true);
    public static final ResourceKind NETWORK_POLICY =
            kind("networking.k8s.io", "NetworkPolicy", "networkpolicies", true);
    public static final ResourceKind SNAPSHOT = kind(SNAPSHOT_GROUP, "VolumeSnapshot", "volumesnapshots", true);
    public static final ResourceKind SNAPSHOT_CLASS =
            kind(SNAPSHOT_GROUP, "VolumeSnapshotClass", "volumesnapshotclasses", false);

    private static final ResourceKind EVENT = kind("", "Event", "events", true);

    private final LiveSource live;
    private final ClusterWriter writer;

    /** Uses a running cluster, which the caller closes. */
    public VolumeApi(LiveSource live) {
        this.live = live;
        this.writer = new ClusterWriter(live);
    }

    private static ResourceKind kind(String group, String kind, String plural, boolean namespaced) {
        return new ResourceKind(
                group, "v1", kind, plural, kind.toLowerCase(Locale.ROOT), List.of(), List.of(), namespaced, List.of());
    }

    public LiveSource live() {
        return live;
    }

    /** Whether the cluster has a kind. The snapshot kinds are CRDs, which many clusters lack. */
    public boolean serves(ResourceKind kind) {
        return live.versions(kind.groupKind()).contains(kind.version());
    }

    /** One object; the namespace is empty for a cluster-scoped kind. */
    public Optional<ObjectNode> get(ResourceKind kind, String namespace, String name) {
        return live.get(kind, namespace, name).map(KubeObject::tree);
    }

    /** The current state of an object; empty if it was deleted, even if another object has its name now. */
    public Optional<ObjectNode> refresh(ResourceKind kind, JsonNode object) {
        return get(kind, namespace(object), name(object)).filter(now -> uid(now).equals(uid(object)));
    }

    /** Passes the selected objects to a consumer, one at a time. */
    public void list(ResourceKind kind, Selection selection, Consumer<ObjectNode> consumer) {
        var _ = live.read(kind, selection, object -> consumer.accept(object.tree()));
    }

    /**
     * Lists a kind that backups can do without.
     *
     * @return false if the cluster lacks the kind, or the account may not list it
     */
    public boolean listIfAllowed(GroupKind kind, Selection selection, Consumer<KubeObject> consumer) {
        try {
            return live.kinds()
                    .find(kind)
                    .map(found -> live.read(found, selection, consumer::accept))
                    .isPresent();
        } catch (Problem refused) {
            if (!ApiErrors.isForbidden(refused)) {
                throw refused;
            }
            return false;
        }
    }

    /** Selects all objects of one namespace. */
    public static Selection in(String namespace) {
        return Selection.ALL.withNamespaces(List.of(Glob.of(namespace)), List.of());
    }

    /**
     * Creates an object whose name nobody else uses.
     *
     * @return at least the metadata of the new object
     */
    public ObjectNode create(ResourceKind kind, ObjectNode object) {
        return writer.create(
                        kind,
                        KubeObject.of(object),
                        reason -> new Problem(
                                ExitCode.FAILED, MountMessage.CREATE_REFUSED, kind.kind(), namespace(object), reason))
                .tree();
    }

    /** Applies a JSON merge patch. Does nothing if the object does not exist. */
    public void patch(ResourceKind kind, String namespace, String name, ObjectNode patch) {
        writer.patch(kind, namespace, name, patch);
    }

    /** Deletes an object, without waiting. Does nothing if it is gone, even if another object has its name now. */
    public void delete(ResourceKind kind, JsonNode object) {
        writer.delete(kind, namespace(object), name(object), uid(object));
    }

    /** Deletes an object, without waiting, and returns whether it was still exactly as it had been read. If not, it stays. */
    boolean deleteUnchanged(ResourceKind kind, ObjectNode object) {
        return writer.deleteUnchanged(kind, KubeObject.of(object));
    }

    /** The text of the newest warning event about an object; empty if there is none, or if events cannot be listed. */
    public Optional<String> lastWarning(JsonNode object) {
        var events = new ArrayList<ObjectNode>();
        FieldSelector about = FieldSelector.of("type=Warning,involvedObject.uid=" + uid(object));
        try {
            list(EVENT, in(namespace(object)).withSelectors(LabelSelector.ALL, about), events::add);
        } catch (Problem onlyAnExplanation) {
            return Optional.empty();
        }
        return events.stream()
                .max(Comparator.comparing(event -> event.path("lastTimestamp").asText("")))
                .map(event -> event.path("message").asText());
    }

    /** The time of the API server, which all machines that run Jangada agree on; empty if its answer has none. */
    Optional<Instant> now() {
        return new RestoreTarget(live).now().map(RestoreStart::time);
    }

    public static String name(JsonNode object) {
        return object.at("/metadata/name").asText("");
    }

    public static String namespace(JsonNode object) {
        return object.at("/metadata/namespace").asText("");
    }

    public static String uid(JsonNode object) {
        return object.at("/metadata/uid").asText("");
    }

    /** {@code NAMESPACE/NAME}. */
    public static String fullName(JsonNode object) {
        return namespace(object) + "/" + name(object);
    }

    /** The value of an annotation; empty if the object does not have it. */
    public static String annotation(JsonNode object, String key) {
        return object.at("/metadata/annotations").path(key).asText("");
    }

    /** The value of a label; empty if the object does not have it. */
    public static String label(JsonNode object, String key) {
        return object.at("/metadata/labels").path(key).asText("");
    }

    /** Whether the object has been deleted, and only waits for its finalizers or its grace period. */
    public static boolean isTerminating(JsonNode object) {
        return object.path("metadata").hasNonNull("deletionTimestamp");
    }
}
