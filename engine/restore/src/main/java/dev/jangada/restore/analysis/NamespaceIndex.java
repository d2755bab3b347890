package dev.jangada.restore.analysis;

import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import dev.jangada.restore.target.RestoreTarget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What the rules need to know about one kind in the target, by namespace. Nothing is read until a rule asks, so a plan without such writes
 * costs no requests. Thread-safe.
 *
 * @param <T> the part of an object that is kept in memory
 */
final class NamespaceIndex<T> {
    /** After this many namespaces, one list of the whole cluster is cheaper than a list for each. */
    private static final int MAX_NAMESPACE_LISTS = 8;

    private final RestoreTarget target;
    private final GroupKind kind;
    private final Function<KubeObject, Optional<T>> extract;
    private final Map<String, List<T>> namespaces = new HashMap<>();
    private final Map<String, Problem> failures = new HashMap<>();
    private boolean complete;

    NamespaceIndex(RestoreTarget target, GroupKind kind, Function<KubeObject, Optional<T>> extract) {
        this.target = target;
        this.kind = kind;
        this.extract = extract;
    }

    /**
     * The objects in a namespace.
     *
     * @throws Problem if they cannot be listed
     */
    synchronized List<T> in(String namespace) {
        if (!complete && !namespaces.containsKey(namespace) && namespaces.size() == MAX_NAMESPACE_LISTS) {
            try {
                readAll();
            } catch (Problem forbidden) {
                // The user may still have access to single namespaces.
                System.getLogger(NamespaceIndex.class.getName())
                        .log(System.Logger.Level.DEBUG, kind.toString(), forbidden);
            }
        }
        if (!complete && !namespaces.containsKey(namespace)) {
            namespaces.put(namespace, read(namespace).getOrDefault(namespace, List.of()));
        }
        return namespaces.getOrDefault(namespace, List.of());
    }

    /**
     * The objects in the whole cluster.
     *
     * @throws Problem if they cannot be listed
     */
    synchronized List<T> all() {
        readAll();
        return namespaces.values().stream().flatMap(List::stream).toList();
    }

    private void readAll() {
        if (!complete) {
            namespaces.putAll(read(""));
            complete = true;
        }
    }

    private Map<String, List<T>> read(String namespace) {
        Problem earlier = failures.get(namespace);
        if (earlier != null) {
            throw earlier;
        }
        Selection selection = namespace.isEmpty()
                ? Selection.ALL
                : Selection.ALL.withNamespaces(List.of(Glob.of(namespace)), List.of());
        var found = new HashMap<String, List<T>>();
        try {
            target.kind(kind)
                    .filter(_ -> target.source().coverage().covers(kind))
                    .ifPresent(served -> {
                        var _ = target.source()
                                .read(
                                        served,
                                        selection,
                                        object -> extract.apply(object)
                                                .ifPresent(item -> found.computeIfAbsent(
                                                                object.namespace(), _ -> new ArrayList<>())
                                                        .add(item)));
                    });
        } catch (Problem problem) {
            failures.put(namespace, problem);
            throw problem;
        }
        return found;
    }
}
