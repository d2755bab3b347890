package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiRequest;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.cluster.storage.StorageClassFacts;
import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.target.Refusal;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.target.Throttle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads and writes single objects of the target. A refusal of the API server is a {@link DataFailure}. */
final class TargetObjects {
    /** How long a create is repeated that a new namespace or a busy quota refuses for the moment. */
    private static final Duration ADMISSION_TIMEOUT = Duration.ofSeconds(15);

    private static final int MAX_CONFLICTS = 20;

    /** Has the fields of {@link #updateKeepingManagers} between its two writes. After a kill there, the next call drops it. */
    static final String INTERIM_MANAGER = Requests.FIELD_MANAGER + "-stop";

    private final RestoreTarget target;
    private final Requests requests;

    TargetObjects(RestoreTarget target, Requests requests) {
        this.target = target;
        this.requests = requests;
    }

    TargetObjects(LiveSource cluster) {
        this(new RestoreTarget(cluster), new Requests(cluster.client(), new Throttle()));
    }

    RestoreTarget target() {
        return target;
    }

    Optional<KubeObject> find(ObjectKey key) {
        try {
            // A PV that is overlooked is not retained before its PVC is deleted.
            return key.groupKind().equals(RestoredKinds.PV)
                    ? target.findConfirmed(kind(key), "", key.name())
                    : target.find(kind(key), key.namespace(), key.name());
        } catch (ApiStatusException failure) {
            throw refused(failure);
        }
    }

    /** The PersistentVolume of a name; empty if the name is. */
    Optional<KubeObject> volume(String name) {
        return name.isEmpty() ? Optional.empty() : find(new ObjectKey(RestoredKinds.PV, "", name));
    }

    /** Whether a PersistentVolume exists and {@link DataMarks#isOnEveryNode}. */
    boolean isOnEveryNode(String volume) {
        return volume(volume)
                .filter(found -> DataMarks.isOnEveryNode(found.tree()))
                .isPresent();
    }

    /** Whether two volumes of a class can be one directory. For a class that is gone, that is assumed. */
    boolean mayShareDirectories(String storageClass) {
        return storageClass.isEmpty()
                || find(new ObjectKey(StorageClassFacts.KIND, "", storageClass))
                        .map(found -> StorageClassFacts.of(found.tree()).choosesDirectory())
                        .orElse(true);
    }

    /** Whether a class exists, and its volumes are not created by hand. */
    boolean provisions(String storageClass) {
        return !storageClass.isEmpty()
                && find(new ObjectKey(StorageClassFacts.KIND, "", storageClass))
                        .flatMap(found -> StorageClassFacts.provisioner(found.tree()))
                        .isPresent();
    }

    /** Changes a PersistentVolume, as {@link #update}. */
    void updateVolume(String name, Consumer<ObjectNode> change) {
        if (!name.isEmpty()) {
            update(new ObjectKey(RestoredKinds.PV, "", name), change);
        }
    }

    /** Creates an object whose name belongs to this restore, unless it exists, and returns its uid. */
    String create(ObjectNode object) {
        ObjectKey key = KubeObject.of(object).key();
        ResourceKind kind = kind(key);
        ApiRequest request = ApiRequest.of(
                "POST",
                ResourcePath.collection(kind, key.namespace()) + Requests.QUERY,
                ApiClient.JSON,
                Json.bytes(object));
        Backoff.Pauses pauses =
                RestoreTarget.POLLING.withLimit(ADMISSION_TIMEOUT).start();
        while (true) {
            try {
                return requests.sendNonIdempotent(request, () -> target.find(kind, key.namespace(), key.name()))
                        .object()
                        .uid();
            } catch (ApiStatusException failure) {
                Optional<KubeObject> existing = failure.status() == Refusal.CONFLICT ? find(key) : Optional.empty();
                if (existing.isPresent()) {
                    return existing.get().uid();
                }
                boolean passes = Refusal.isOfQuotaUpdate(failure)
                        || Refusal.isOfDefaultServiceAccount(failure)
                        || Refusal.uncountedQuota(failure).isPresent();
                if (!passes || pauses.isOver()) {
                    throw refused(failure);
                }
            }
            pauses.sleep();
        }
    }

    /** Whether admission would accept the creation of an object, if its name were free. */
    boolean mayCreate(ObjectNode object) {
        ObjectKey key = KubeObject.of(object).key();
        String path = ResourcePath.collection(kind(key), key.namespace()) + Requests.QUERY + "&dryRun=All";
        return isAdmitted(ApiRequest.of("POST", path, ApiClient.JSON, Json.bytes(object)));
    }

    /** Whether the account may delete an object, and admission would accept that. */
    boolean mayDelete(ObjectKey key) {
        ObjectNode options = Json.object().put("apiVersion", "v1").put("kind", "DeleteOptions");
        options.putArray("dryRun").add("All");
        return isAdmitted(ApiRequest.of("DELETE", path(key), ApiClient.JSON, Json.bytes(options)));
    }

    private boolean isAdmitted(ApiRequest dryRun) {
        try {
            var _ = requests.sendIdempotent(dryRun);
            return true;
        } catch (ApiStatusException failure) {
            return failure.status() == Refusal.CONFLICT;
        }
    }

    /** Changes the newest version of an object, if it exists. The change is made again if someone else has written it meanwhile. */
    void update(ObjectKey key, Consumer<ObjectNode> change) {
        put(key, Requests.QUERY, change);
    }

    /** As {@link #update}, and the fields keep their managers. Otherwise, the next server-side apply that changes one has a conflict. */
    void updateKeepingManagers(ObjectKey key, Consumer<ObjectNode> change) {
        var before = new AtomicReference<ObjectNode>(Json.object());
        var isChanged = new AtomicBoolean();
        put(key, "?fieldManager=" + INTERIM_MANAGER, tree -> {
            before.set(tree.deepCopy());
            change.accept(tree);
            isChanged.set(!tree.equals(before.get()));
        });
        if (before.get().at("/metadata/managedFields") instanceof ArrayNode managers
                && (isChanged.get() || managers.findValuesAsText("manager").contains(INTERIM_MANAGER))) {
            setManagers(
                    key, managers.removeIf(each -> each.path("manager").asText().equals(INTERIM_MANAGER)));
        }
    }

    /** Replaces the field managers of an object, unless none are given. The server accepts that only in a write that changes nothing else. */
    void setManagers(ObjectKey key, JsonNode managers) {
        if (!managers.isEmpty()) {
            update(key, tree -> tree.withObjectProperty("metadata").set("managedFields", managers));
        }
    }

    /** As {@link #update}, for the subresource {@code status}. */
    void updateStatus(ObjectKey key, Consumer<ObjectNode> change) {
        put(key, "/status" + Requests.QUERY, tree -> change.accept(tree.withObjectProperty("status")));
    }

    private void put(ObjectKey key, String suffix, Consumer<ObjectNode> change) {
        for (int attempt = 1; ; attempt++) {
            Optional<KubeObject> live = find(key);
            if (live.isEmpty()) {
                return;
            }
            ObjectNode tree = live.get().tree();
            change.accept(tree);
            if (tree.equals(live.get().tree())) {
                return;
            }
            try {
                var _ = requests.sendIdempotent(
                        ApiRequest.of("PUT", path(key) + suffix, ApiClient.JSON, Json.bytes(tree)));
                return;
            } catch (ApiStatusException failure) {
                if (failure.status() != Refusal.CONFLICT || attempt == MAX_CONFLICTS) {
                    throw refused(failure);
                }
            }
        }
    }

    /**
     * Deletes an object and waits until it is gone. A later object of the same name stays.
     *
     * @throws DataFailure if it still exists after the timeout
     */
    void delete(KubeObject object, Duration timeout) {
        requestDeletion(object);
        awaitDeletion(object, timeout);
    }

    /** As {@link #delete}, and what the object owns stays. */
    void deleteAlone(KubeObject object, Duration timeout) {
        requestDeletion(object, Json.object().put("propagationPolicy", "Orphan"));
        awaitDeletion(object, timeout);
    }

    private void awaitDeletion(KubeObject object, Duration timeout) {
        Backoff.Pauses pauses = RestoreTarget.POLLING.withLimit(timeout).start();
        while (find(object.key())
                .filter(live -> live.uid().equals(object.uid()))
                .isPresent()) {
            if (pauses.isOver()) {
                throw new DataFailure(
                        RestoreMessage.DATA_OBJECT_STAYS, object.key().toString());
            }
            pauses.sleep();
        }
    }

    /** Deletes a Pod without waiting for its node. */
    void deleteAtOnce(KubeObject pod) {
        requestDeletion(pod, Json.object().put("gracePeriodSeconds", 0));
    }

    /** Deletes an object without waiting. */
    void requestDeletion(KubeObject object) {
        requestDeletion(object, Json.object());
    }

    private void requestDeletion(KubeObject object, ObjectNode options) {
        options.put("apiVersion", "v1").put("kind", "DeleteOptions");
        options.putObject("preconditions").put("uid", object.uid());
        try {
            var _ = requests.sendIdempotent(
                    ApiRequest.of("DELETE", path(object.key()), ApiClient.JSON, Json.bytes(options)));
        } catch (ApiStatusException failure) {
            if (failure.status() != Refusal.NOT_FOUND && failure.status() != Refusal.CONFLICT) {
                throw refused(failure);
            }
        }
    }

    /** The objects of a kind in a namespace that pass a test. */
    static List<KubeObject> list(ObjectSource source, GroupKind kind, String namespace, Predicate<KubeObject> wanted) {
        return list(source, kind, namespace, LabelSelector.ALL, wanted);
    }

    static List<KubeObject> list(
            ObjectSource source, GroupKind kind, String namespace, LabelSelector labels, Predicate<KubeObject> wanted) {
        var found = new ArrayList<KubeObject>();
        Selection selection = Selection.ALL
                .withNamespaces(namespace.isEmpty() ? List.of() : List.of(Glob.of(namespace)), List.of())
                .withSelectors(labels, FieldSelector.ALL);
        source.kinds().find(kind).filter(_ -> source.coverage().covers(kind)).ifPresent(served -> {
            var _ = source.read(served, selection, object -> {
                if (wanted.test(object)) {
                    found.add(object);
                }
            });
        });
        return found;
    }

    private String path(ObjectKey key) {
        return ResourcePath.object(kind(key), key.namespace(), key.name());
    }

    private ResourceKind kind(ObjectKey key) {
        return target.kind(key.groupKind())
                .orElseThrow(() -> new DataFailure(
                        RestoreMessage.NOT_SERVED, key.groupKind().toString()));
    }

    private static DataFailure refused(ApiStatusException failure) {
        return new DataFailure(RestoreMessage.REFUSED, failure.getMessage());
    }
}
