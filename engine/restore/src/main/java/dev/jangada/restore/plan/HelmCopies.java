package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.transform.HelmRelease;
import dev.jangada.problem.Problem;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.analysis.ConsequenceAnalyzer.Origin;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.source.HelmRevision;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.RestoreTarget;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which objects are removed from the record of a Helm release that is restored to another namespace. Helm deletes and overwrites
 * what a record lists without checking whose it is, so a copy may list only its own objects. Thread-safe.
 */
final class HelmCopies {
    private final ObjectSource source;
    private final RestoreTarget target;
    private final SourceObjects objects;
    private final RestoreOptions options;
    private final Origin origin;

    /** The revisions of a release list mostly the same objects. */
    private final Map<Consequence, Boolean> isNeeded = new ConcurrentHashMap<>();

    HelmCopies(ObjectSource source, RestoreTarget target, SourceObjects objects, RestoreOptions options) {
        this.source = source;
        this.target = target;
        this.objects = objects;
        this.options = options;
        this.origin = Origin.of(source, target.source());
    }

    /**
     * One consequence for each object that is removed from a record; none for any other object of the source.
     *
     * @return empty if it is unknown what the record lists
     */
    Optional<List<Consequence>> omissions(KubeObject object) {
        Map<String, String> mapping = options.namespaceMapping();
        if (mapping.isEmpty() || !HelmRevision.KINDS.contains(object.groupKind())) {
            return Optional.of(List.of());
        }
        JsonNode record = object.tree();
        String namespace = HelmRelease.namespaceOf(record).map(mapping::get).orElse(mapping.get(object.namespace()));
        if (namespace == null) {
            return Optional.of(List.of());
        }
        String name = record.at("/metadata/labels/name").asText();
        String release = namespace + "/" + name;
        return HelmRelease.objectsOf(record)
                .map(listed -> listed.stream()
                        .map(this::inItsScope)
                        .distinct()
                        .map(key -> new Consequence(ConsequenceType.HELM_COPY_OMITS, key, release))
                        .filter(omission ->
                                isNeeded.computeIfAbsent(omission, _ -> !belongsTo(release, omission.object())))
                        .toList());
    }

    /** Charts also give cluster-scoped objects a namespace, which Helm ignores. A kind that nobody knows may be cluster-scoped. */
    private ObjectKey inItsScope(ObjectKey key) {
        boolean namespaced = kindOf(key).map(ResourceKind::namespaced).orElse(false);
        return namespaced ? key : new ObjectKey(key.groupKind(), "", key.name());
    }

    private Optional<ResourceKind> kindOf(ObjectKey key) {
        return target.kind(key.groupKind()).or(() -> source.kinds().find(key.groupKind()));
    }

    private boolean belongsTo(String release, ObjectKey key) {
        boolean isNamespace = key.groupKind().equals(RestoredKinds.NAMESPACE);
        if (options.namespaceMapping().containsKey(isNamespace ? key.name() : key.namespace())) {
            return true;
        }
        if (key.name().isEmpty()) {
            return false;
        }
        try {
            Optional<KubeObject> live =
                    target.kind(key.groupKind()).flatMap(kind -> target.get(kind, key.namespace(), key.name()));
            if (live.isPresent()) {
                return HelmRevision.releaseOf(live.get()).equals(Optional.of(release));
            }
            // The source lacks hooks that have ended, and the objects of earlier revisions.
            return objects.get(key).isPresent()
                    ? objects.isRestored(key)
                    : origin == Origin.OTHER_CLUSTER && isInScope(key);
        } catch (Problem unreadable) {
            return false;
        }
    }

    /** Whether the restore covers the place of an object. */
    private boolean isInScope(ObjectKey key) {
        return kindOf(key).filter(options.selection()::wants).isPresent()
                && (key.namespace().isEmpty()
                        ? !objects.clusterScope().onlyRequired()
                        : options.selection().wantsNamespace(key.namespace()));
    }
}
