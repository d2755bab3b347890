package dev.jangada.restore.source;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.transform.HelmRelease;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The record of one revision of a Helm release. Helm stores a Secret or ConfigMap for each, and reads the one with the highest number
 * (pkg/storage of Helm).
 *
 * @param release the name of the release
 * @param status Helm's word, such as {@code deployed}
 */
public record HelmRevision(ObjectKey key, String release, int number, String status) {
    private static final String PREFIX = "sh.helm.release.v1.";

    /** The kinds in which Helm stores records. */
    public static final List<GroupKind> KINDS = List.of(new GroupKind("", "Secret"), new GroupKind("", "ConfigMap"));

    /** Empty for any other object; only records are parsed. */
    public static Optional<HelmRevision> of(KubeObject object) {
        if (!object.name().startsWith(PREFIX)) {
            return Optional.empty();
        }
        JsonNode labels = object.tree().at("/metadata/labels");
        return labels.path("owner").asText().equals("helm")
                ? Optional.of(new HelmRevision(
                        object.key(),
                        labels.path("name").asText(),
                        labels.path("version").asInt(),
                        labels.path("status").asText()))
                : Optional.empty();
    }

    /**
     * The records of one kind.
     *
     * @param namespaces none for all
     */
    public static List<HelmRevision> in(ObjectSource source, ResourceKind kind, List<Glob> namespaces) {
        return in(source, kind, namespaces, "*");
    }

    private static List<HelmRevision> in(ObjectSource source, ResourceKind kind, List<Glob> namespaces, String names) {
        Selection records = Selection.ALL
                .withNamespaces(namespaces, List.of())
                .withNames(List.of(Glob.of(PREFIX + names)), List.of())
                .withSelectors(LabelSelector.of("owner=helm"), FieldSelector.ALL);
        var revisions = new ArrayList<HelmRevision>();
        var _ = source.read(kind, records, object -> of(object).ifPresent(revisions::add));
        return revisions;
    }

    /** The records of both kinds. */
    static Stream<HelmRevision> all(ObjectSource source, List<Glob> namespaces) {
        return all(source, namespaces, "*");
    }

    private static Stream<HelmRevision> all(ObjectSource source, List<Glob> namespaces, String names) {
        return KINDS.stream()
                .flatMap(kind -> source.kinds().find(kind).stream())
                .filter(kind -> source.coverage().covers(kind.groupKind()))
                .flatMap(kind -> in(source, kind, namespaces, names).stream());
    }

    /** The newest record of each release, by {@link #path}. One that is {@link #pending} counts only if there is no other. */
    public static SortedMap<String, HelmRevision> newest(ObjectSource source, List<Glob> namespaces) {
        return newest(all(source, namespaces));
    }

    private static SortedMap<String, HelmRevision> newest(Stream<HelmRevision> records) {
        var newest = new TreeMap<String, HelmRevision>();
        records.forEach(one -> newest.merge(
                one.path(),
                one,
                BinaryOperator.maxBy(Comparator.comparing((HelmRevision each) -> !each.pending())
                        .thenComparingInt(HelmRevision::number))));
        return newest;
    }

    /**
     * The newest record of a release that has none in its own namespace, as under Flux. Empty too if only some namespaces can be read.
     *
     * @param namespace that of the release's objects
     */
    public static Optional<HelmRevision> storedElsewhere(ObjectSource source, String namespace, String name) {
        return named(source, name).stream()
                .filter(one -> one.releaseNamespace(source).equals(namespace))
                .findFirst();
    }

    /** The newest records of the releases of a name, in all namespaces; none if only some can be read. */
    static List<HelmRevision> named(ObjectSource source, String name) {
        try {
            return List.copyOf(newest(all(source, List.of(), name + ".v*").filter(one -> one.release.equals(name)))
                    .values());
        } catch (Problem forbidden) {
            return List.of();
        }
    }

    /** The release that an object belongs to, as {@link #path}, by the annotations that Helm sets since version 3.2. */
    public static Optional<String> releaseOf(KubeObject object) {
        JsonNode annotations = object.tree().at("/metadata/annotations");
        return Optional.of(annotations.path("meta.helm.sh/release-namespace").asText() + "/"
                        + annotations.path("meta.helm.sh/release-name").asText())
                // The names appear in commands that users copy.
                .filter(path -> path.matches("[a-z0-9][-a-z0-9]*/[a-z0-9][-a-z0-9.]*"));
    }

    public boolean deployed() {
        return status.equals("deployed");
    }

    /** Whether an installation, upgrade or rollback is in progress. Helm starts no other one while such a record is the newest. */
    boolean pending() {
        return status.startsWith("pending-");
    }

    /** The namespace of the release's objects, which need not be that of its records. */
    String releaseNamespace(ObjectSource source) {
        return read(source)
                .map(KubeObject::tree)
                .flatMap(HelmRelease::namespaceOf)
                .orElse(key.namespace());
    }

    /** The release as {@code NAMESPACE/NAME}, with the namespace of its records. */
    public String path() {
        return key.namespace() + "/" + release;
    }

    /** The whole record. */
    public Optional<KubeObject> read(ObjectSource source) {
        return source.find(key);
    }
}
