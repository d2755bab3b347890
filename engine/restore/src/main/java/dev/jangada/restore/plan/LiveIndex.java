package dev.jangada.restore.plan;

import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.PlanEntry.Live;
import dev.jangada.restore.apply.DriftDetector;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The objects of one kind that the target has, by name: about 200 bytes an object, kept while the kind is planned. */
final class LiveIndex {

    private final Map<Name, Found> objects = new HashMap<>();

    /** A name within a kind. */
    record Name(String namespace, String name) {}

    /**
     * An object of the target.
     *
     * @param terminating whether it is being deleted
     */
    record Found(Live live, boolean terminating) {}

    private LiveIndex() {}

    /** The index of a kind that the target does not serve yet. */
    static LiveIndex empty() {
        return new LiveIndex();
    }

    /**
     * Reads a kind.
     *
     * @throws dev.jangada.problem.Problem if it cannot be read completely
     */
    static LiveIndex read(
            ObjectSource target, ResourceKind kind, Selection selection, Sanitizer sanitizer, FingerprintKey key) {
        var index = new LiveIndex();
        var _ = target.read(
                        kind,
                        selection,
                        object -> index.objects.put(
                                new Name(object.namespace(), object.name()),
                                new Found(live(object, sanitizer, key), DriftDetector.isTerminating(object))))
                .requireVersion(kind);
        return index;
    }

    /** What a plan says of a live object. */
    static Live live(KubeObject object, Sanitizer sanitizer, FingerprintKey key) {
        return new Live(object.uid(), object.resourceVersion(), key.of(DriftDetector.content(object, sanitizer)));
    }

    /** Removes an object from the index; empty if there is none. */
    Optional<Found> take(String namespace, String name) {
        return Optional.ofNullable(objects.remove(new Name(namespace, name)));
    }

    /** Whether the index still has an object that is not being deleted. */
    boolean has(String namespace, String name) {
        Found found = objects.get(new Name(namespace, name));
        return found != null && !found.terminating();
    }

    /** Gives the names of all objects that were not taken. */
    void remaining(Consumer<Name> consumer) {
        objects.keySet().forEach(consumer);
    }
}
