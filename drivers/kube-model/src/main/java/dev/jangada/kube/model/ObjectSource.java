package dev.jangada.kube.model;

import dev.jangada.problem.Problem;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A source of Kubernetes objects: a running cluster, a dump or manifests, an etcd file, a backup. Every command that reads objects is
 * written against this interface.
 *
 * <p>Implementations are safe for use by several threads; different kinds may be read at the same time.
 */
public interface ObjectSource extends AutoCloseable {

    /** The origin of the objects, and the time they are of. */
    Provenance provenance();

    /** The kinds and objects that this source holds, and the gaps in it. */
    Coverage coverage();

    /**
     * Whether a source with {@link CoverageLimits} has an object, or would have it if it had existed. If not, its absence means nothing, so
     * it must be neither reported nor pruned. Always true for a source without limits.
     *
     * @param object an object of this or another source
     */
    default boolean isWithinLimits(KubeObject object) {
        Coverage coverage = coverage();
        if (coverage.limits().isNone()) {
            return true;
        }
        return coverage.selection().matches(object)
                && kinds().find(object.groupKind())
                        .filter(kind -> has(kind, object.namespace(), object.name())
                                || coverage.limits().include(object))
                        .isPresent();
    }

    /** The gaps in what a selection wants of this source. */
    default List<Gap> gaps(Selection selection) {
        return coverage().gaps().stream()
                .filter(gap -> gap.group()
                        .map(group -> selection.mayWant(group, kinds()))
                        .orElse(true))
                .toList();
    }

    /**
     * The gaps that matter to a comparison with another source, or to a restore into it. An API group that did not answer is a gap only
     * if the other source has kinds of this group, or has the same gap.
     */
    default List<Gap> gaps(Selection selection, ObjectSource other) {
        return gaps(selection).stream()
                .filter(gap -> gap.group()
                        .map(group -> Stream.concat(
                                        other.coverage().kinds().stream().map(GroupKind::group),
                                        other.coverage().gaps().stream().flatMap(each -> each.group().stream()))
                                .anyMatch(group::equals))
                        .orElse(true))
                .toList();
    }

    /** The kinds of this source, each at its preferred version. */
    KindCatalog kinds();

    /**
     * Reads the objects of a kind, each once, in the order that is fastest for this source.
     *
     * @param kind a kind of {@link #kinds()}, at that or at another version
     * @param selection which objects; the source may leave the filtering by label and field to its server
     * @param sink receives each object; stops the reading by {@link ObjectSink#remaining}
     * @return what was read, up to where the sink stopped it
     * @throws Problem if the kind cannot be read completely; the sink may already have received some of its objects
     */
    ReadResult read(ResourceKind kind, Selection selection, ObjectSink sink);

    /**
     * Reads the objects of a kind after a name, in the order of an API server's lists ({@link NamespacedName}). To read page by page, begin
     * each page after the last object of the one before.
     *
     * <p>A running cluster, an etcd file and a dump read only what they return, a backup also the directories of the namespaces. This default
     * is for sources without an order: it reads the whole kind for each 16 MiB of objects that the sink accepts.
     *
     * @param after the name after which to begin, whether there is such an object or not; {@link NamespacedName#START} for the beginning
     * @param sink receives each object; stops the reading by {@link ObjectSink#remaining}
     * @return what was read, up to where the sink stopped it
     * @throws Problem as {@link #read}
     */
    default ReadResult readInOrder(ResourceKind kind, Selection selection, NamespacedName after, ObjectSink sink) {
        return new OrderedPasses(this, kind, selection).read(after, sink);
    }

    /**
     * Finds an object of a kind that fulfils a condition, and stops reading there.
     *
     * @param wanted decides on each object that is selected
     * @throws Problem if the kind cannot be read up to such an object
     */
    default Optional<KubeObject> findAny(ResourceKind kind, Selection selection, Predicate<KubeObject> wanted) {
        var found = new FirstMatch(wanted);
        try {
            var _ = read(kind, selection, found);
        } catch (Problem problem) {
            // What could not be read before or beside the object does not matter then.
            if (found.result().isEmpty()) {
                throw problem;
            }
        }
        return found.result();
    }

    /**
     * One object, or empty if this source does not have it.
     *
     * @param namespace the namespace, empty for a cluster-scoped kind
     * @throws Problem if the source cannot be asked
     */
    Optional<KubeObject> get(ResourceKind kind, String namespace, String name);

    /** The same by its key; also empty if this source lacks the kind. */
    default Optional<KubeObject> find(ObjectKey key) {
        return kinds().find(key.groupKind()).flatMap(kind -> get(kind, key.namespace(), key.name()));
    }

    /**
     * Whether this source has an object. Quicker than {@link #get} where an object can be found without reading it.
     *
     * @param namespace the namespace, empty for a cluster-scoped kind
     * @throws Problem if the source cannot be asked
     */
    default boolean has(ResourceKind kind, String namespace, String name) {
        return get(kind, namespace, name).isPresent();
    }

    /**
     * This source as a more specific type, for example as a running cluster. A source that wraps another one answers for that one too.
     *
     * @param type the class or interface with the further methods
     * @return empty if this source is not of that type
     */
    default <T> Optional<T> as(Class<T> type) {
        return type.isInstance(this) ? Optional.of(type.cast(this)) : Optional.empty();
    }

    /**
     * The versions in which {@link #read} can return a kind, the preferred one first; empty if there is none. A source that keeps objects
     * as they were written has only the versions it holds.
     */
    List<String> versions(GroupKind kind);

    /**
     * The namespaces that are named in full and exist in none of the sources; most likely they are mistyped.
     *
     * @param wanted globs over namespaces
     */
    static List<String> namespacesNowhere(List<Glob> wanted, List<? extends ObjectSource> sources) {
        return wanted.stream()
                .filter(Glob::isLiteral)
                .map(Glob::toString)
                .filter(name -> sources.stream().noneMatch(source -> source.mayHaveNamespace(name)))
                .toList();
    }

    /** Whether a namespace exists, or may exist because this source cannot tell. */
    default boolean mayHaveNamespace(String name) {
        try {
            return kinds().find(new GroupKind("", "Namespace"))
                    .map(kind -> get(kind, "", name).isPresent()
                            || !coverage().selection().names().isEmpty())
                    .orElse(true);
        } catch (Problem unknown) {
            return true;
        }
    }

    /** The namespaces that have objects. Reads every namespaced kind, so it suits small sources, as manifests are. */
    default Set<String> usedNamespaces() {
        var names = new HashSet<String>();
        kinds().all().stream().filter(ResourceKind::namespaced).forEach(kind -> {
            var _ = read(kind, Selection.ALL, object -> names.add(object.namespace()));
        });
        return names;
    }

    /**
     * The hashes of the objects of a kind, if this source knows them without reading the objects.
     *
     * @param hashes receives the {@link KubeObject#sha256} of objects, perhaps not of all
     */
    default void hashes(ResourceKind kind, BiConsumer<NamespacedName, byte[]> hashes) {}

    /**
     * This source with the given kinds, or as many of them as possible, at one revision. {@link ReadResult#resourceVersions} says for each
     * kind whether that worked. Only a running cluster changes while it is read, so other sources return themselves.
     *
     * @param revision that of an etcd snapshot of this cluster; empty for the newest, whose kinds may differ from those of this source
     * @param wanted the kinds that will be read
     * @return a view that is valid until this source is closed, and is not closed itself
     */
    default ObjectSource atOneRevision(OptionalLong revision, Selection selection, Predicate<ResourceKind> wanted) {
        return this;
    }

    /** The hash of all objects of a kind, if this source knows it without reading them. */
    default Optional<KindContent> content(ResourceKind kind) {
        return Optional.empty();
    }

    /** The SHA-256 of the files that the objects are read from, in hexadecimal; empty for a running cluster. */
    default Optional<String> digest() {
        return Optional.empty();
    }

    /** Releases what the source holds; never fails. */
    @Override
    void close();
}
