package dev.jangada.restore.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.target.RestoreTarget;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Waits until an object that is being deleted is gone, reports what blocks the deletion, and gives up if that does not change. */
public final class TerminationWait {

    /** A namespace with many objects takes minutes. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(10);

    private final RestoreTarget target;
    private final Consumer<Reason> listener;

    /** Waits for objects of one target; the listener receives what blocks them. */
    TerminationWait(RestoreTarget target, Consumer<Reason> listener) {
        this.target = target;
        this.listener = listener;
    }

    /**
     * Waits until an object is gone.
     *
     * @param uid its uid; empty for any object of that name
     * @return why it still exists; empty if it is gone
     */
    Optional<Reason> await(ResourceKind kind, String namespace, String name, String uid) throws ApiStatusException {
        Instant end = Instant.now().plus(MAX_WAIT);
        Instant unchangedUntil = Instant.MAX;
        String blocker = "";
        Backoff.Pauses pauses = RestoreTarget.POLLING.start();
        while (true) {
            Optional<KubeObject> live = target.find(kind, namespace, name)
                    .filter(now -> uid.isEmpty() || now.uid().equals(uid));
            if (live.isEmpty()) {
                return Optional.empty();
            }
            String now = blockerOf(live.get());
            if (unchangedUntil.equals(Instant.MAX) || !now.equals(blocker)) {
                blocker = now;
                unchangedUntil = Instant.now().plus(target.client().timeout());
                if (!blocker.isEmpty()) {
                    listener.accept(Reason.of(
                            RestoreMessage.AWAITING_DELETION, live.get().key().toString(), blocker));
                }
            }
            if (Instant.now().isAfter(unchangedUntil) || Instant.now().isAfter(end)) {
                return Optional.of(
                        blocker.isEmpty()
                                ? Reason.of(RestoreMessage.BEING_DELETED)
                                : Reason.of(RestoreMessage.HELD_IN_DELETION, blocker));
            }
            pauses.sleep();
        }
    }

    /** Whether a restore waits for deleted objects of a kind, because other objects that it restores are deleted with them. */
    public static boolean isAwaited(GroupKind kind) {
        return kind.equals(RestoredKinds.NAMESPACE) || kind.equals(RestoredKinds.CRD);
    }

    /** What keeps a deleted object from disappearing: a namespace's conditions, or finalizers; empty if nothing does. */
    public static String blockerOf(KubeObject object) {
        JsonNode tree = object.tree();
        if (object.groupKind().equals(RestoredKinds.CRD)) {
            // A definition waits for its objects, whose finalizers the user must look at.
            return "kubectl get " + object.name() + " -A";
        }
        if (object.groupKind().equals(RestoredKinds.NAMESPACE)) {
            return tree.path("status")
                    .path("conditions")
                    .valueStream()
                    .filter(condition -> condition.path("status").asText().equals("True"))
                    .map(condition -> condition.path("message").asText())
                    .sorted()
                    .collect(Collectors.joining(" "));
        }
        return tree.path("metadata")
                .path("finalizers")
                .valueStream()
                .map(JsonNode::asText)
                .collect(Collectors.joining(", "));
    }
}
