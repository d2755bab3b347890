package dev.jangada.restore.source;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.sanitize.OwnerReferences;
import dev.jangada.kube.model.transform.HelmRelease;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which objects of a source belong to a Helm release: its records, what Helm has annotated, its hooks, the PVCs that its workloads
 * mount, and whatever one of those owns. Thread-safe.
 */
public final class ReleaseScope {
    private static final Pattern KIND = Pattern.compile("(?m)^kind:[ \\t]*[\"']?(\\w+)");
    private static final Pattern NAMESPACE = Pattern.compile("(?m)^[ \\t]{1,4}namespace:[ \\t]*[\"']?([a-z0-9-]+)");
    private static final int MAX_OWNER_DEPTH = 5;
    private static final int MAX_LISTED = 10;

    private final ObjectSource source;
    private final Predicate<KubeObject> isMarked;
    private final Optional<JsonNode> record;
    private final String namespace;
    private final Set<String> definitions;
    private final Set<String> kinds;
    private final Set<String> hooks;
    private final List<KubeObject> workloads = new ArrayList<>();

    /** Reads the newest record and the workloads of the release in the options. */
    ReleaseScope(ObjectSource source, RestoreOptions options) {
        this.source = source;
        String release = options.release();
        this.record = newestRecord(source, release);
        this.namespace = namespace(record, release);
        this.isMarked = marks(record, release);
        this.definitions = record.map(HelmRelease::definitionsOf).orElse(Set.of());
        this.kinds = found(KIND, record);
        this.hooks = record.map(HelmRelease::hooksOf).orElse(Set.of());
        Selection inNamespaces =
                Selection.ALL.withNamespaces(options.selection().namespaces(), List.of());
        Stream.concat(PodTemplates.WORKLOADS.stream(), Stream.of(PodTemplates.POD))
                .distinct()
                .flatMap(kind -> source.kinds().find(kind).stream())
                .filter(kind -> source.coverage().covers(kind.groupKind()))
                .forEach(kind -> {
                    var _ = source.read(kind, inNamespaces, workload -> {
                        if (isMember(workload, 0)) {
                            workloads.add(workload);
                        }
                    });
                });
    }

    private static Optional<JsonNode> newestRecord(ObjectSource source, String release) {
        List<Glob> namespace = List.of(Glob.of(release.substring(0, release.indexOf('/'))));
        return Optional.ofNullable(HelmRevision.newest(source, namespace).get(release))
                .flatMap(revision -> revision.read(source))
                .map(KubeObject::tree);
    }

    private static String namespace(Optional<JsonNode> record, String release) {
        return record.flatMap(HelmRelease::namespaceOf).orElse(release.substring(0, release.indexOf('/')));
    }

    /** The kinds in the newest revision of a release, which is given as {@code NAMESPACE/NAME}. */
    public static Set<String> kinds(ObjectSource source, String release) {
        return found(KIND, newestRecord(source, release));
    }

    private static Set<String> found(Pattern field, Optional<JsonNode> record) {
        return field.matcher(record.flatMap(HelmRelease::manifestOf).orElse(""))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Limits options to a release, and selects the namespaces in which it has objects.
     *
     * @param name {@code NAME}, which is looked for in the selected namespaces, or {@code NAMESPACE/NAME}
     * @throws Problem if the source has no such release, or several
     */
    public static RestoreOptions select(ObjectSource source, RestoreOptions options, String name) {
        Selection selection = options.selection();
        SortedMap<String, HelmRevision> all = HelmRevision.newest(source, selection.namespaces());
        List<HelmRevision> named = all.values().stream()
                .filter(one -> one.release().equals(name) || one.path().equals(name))
                .toList();
        if (named.isEmpty()) {
            named = storedElsewhere(source, selection, name);
        }
        if (named.isEmpty()) {
            throw new Problem(
                    ExitCode.USAGE,
                    RestoreMessage.NO_SUCH_RELEASE,
                    source.provenance().source(),
                    name,
                    listed(all.values()),
                    all.size());
        }
        if (named.size() > 1) {
            throw new Problem(ExitCode.USAGE, RestoreMessage.WHICH_RELEASE, name, listed(named));
        }
        HelmRevision revision = named.getFirst();
        String own = revision.releaseNamespace(source);
        // A copy in another namespace must not overwrite what its original has elsewhere.
        Stream<String> ofRecords = Stream.of(revision.key().namespace());
        Stream<String> others = options.namespaceMapping().isEmpty()
                ? Stream.concat(
                        ofRecords,
                        found(NAMESPACE, revision.read(source).map(KubeObject::tree)).stream()
                                .filter(source::mayHaveNamespace))
                : ofRecords.filter(options.namespaceMapping()::containsKey);
        List<Glob> namespaces =
                Stream.concat(Stream.of(own), others).distinct().map(Glob::of).toList();
        return options.with(selection.withNamespaces(namespaces, selection.exceptNamespaces()))
                .withRelease(revision.path());
    }

    /** The releases whose objects are where the user looks, while their records are not. */
    private static List<HelmRevision> storedElsewhere(ObjectSource source, Selection selection, String name) {
        return HelmRevision.named(source, name.substring(name.indexOf('/') + 1)).stream()
                .filter(one -> {
                    String namespace = one.releaseNamespace(source);
                    return selection.wantsNamespace(namespace)
                            && (!name.contains("/") || name.startsWith(namespace + "/"));
                })
                .toList();
    }

    private static String listed(Collection<HelmRevision> releases) {
        return NameList.of(releases.stream().map(HelmRevision::path).toList(), MAX_LISTED);
    }

    /** Whether Helm has marked an object as part of a release, or it is one of the records. */
    public static Predicate<KubeObject> marks(ObjectSource source, String release) {
        return marks(newestRecord(source, release), release);
    }

    private static Predicate<KubeObject> marks(Optional<JsonNode> record, String release) {
        Optional<String> annotated = Optional.of(namespace(record, release) + release.substring(release.indexOf('/')));
        return object -> HelmRevision.of(object)
                .map(revision -> revision.path().equals(release))
                .orElseGet(() -> HelmRevision.releaseOf(object).equals(annotated));
    }

    /** The objects in the manifest, which a complete release has. Hooks are not among them. */
    List<ObjectKey> listed() {
        return record.flatMap(HelmRelease::objectsOf).stream()
                .flatMap(Set::stream)
                .filter(key -> !hooks.contains(key.groupKind().kind() + "/" + key.name()))
                .toList();
    }

    /** Whether the chart installs a CRD without owning it. */
    boolean installs(KubeObject definition) {
        return definitions.contains(definition.name());
    }

    /** Whether the chart has objects of a kind. */
    boolean has(ResourceKind kind) {
        return kinds.contains(kind.kind());
    }

    boolean includes(KubeObject object) {
        return isMember(object, 0)
                || (object.groupKind().equals(RestoredKinds.PVC)
                        && workloads.stream()
                                .anyMatch(workload -> workload.namespace().equals(object.namespace())
                                        && PodTemplates.mounts(workload.tree(), object.name())));
    }

    private boolean isMember(KubeObject object, int depth) {
        if (isMarked.test(object)
                || (object.namespace().equals(namespace) && hooks.contains(object.kind() + "/" + object.name()))) {
            return true;
        }
        return depth < MAX_OWNER_DEPTH
                && OwnerReferences.of(object.tree()).stream()
                        .flatMap(owner -> source
                                .kinds()
                                .find(owner.groupKind())
                                .flatMap(kind ->
                                        source.get(kind, kind.namespaced() ? object.namespace() : "", owner.name()))
                                .stream())
                        .anyMatch(owner -> isMember(owner, depth + 1));
    }
}
