package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import dev.jangada.restore.ExistingPolicy;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.source.HelmRevision;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.RestoreTarget;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Finds what Helm does next if objects of a release are restored without its record. Thread-safe. */
final class HelmConsequences {
    private final ObjectSource source;
    private final RestoreTarget target;
    private final SourceObjects objects;
    private final RestoreOptions options;
    private final Predicate<String> targetHasNamespace;
    private final Map<String, Map<String, HelmRevision>> inSource = new ConcurrentHashMap<>();
    private final Map<String, Map<String, HelmRevision>> inTarget = new ConcurrentHashMap<>();
    private final Map<String, Optional<ConsequenceType>> byRelease = new ConcurrentHashMap<>();

    HelmConsequences(
            ObjectSource source,
            RestoreTarget target,
            SourceObjects objects,
            RestoreOptions options,
            Predicate<String> targetHasNamespace) {
        this.source = source;
        this.target = target;
        this.objects = objects;
        this.options = options;
        this.targetHasNamespace = targetHasNamespace;
    }

    /**
     * The consequence of one write.
     *
     * @param object as the source has it
     */
    Optional<Consequence> of(KubeObject object, ObjectKey written) {
        return HelmRevision.releaseOf(object)
                .filter(_ -> !options.has(RestoreFlag.VERBATIM))
                .flatMap(release -> {
                    String[] parts = release.split("/", -1);
                    return byRelease
                            .computeIfAbsent(release, _ -> judge(parts[0], parts[1], isOfFlux(object)))
                            .map(type -> new Consequence(type, written, parts[1] + " -n " + parts[0]));
                });
    }

    private static boolean isOfFlux(KubeObject object) {
        return object.tree().at("/metadata/labels").has("helm.toolkit.fluxcd.io/name");
    }

    /** @param isOfFlux whether the records may be in another namespace */
    private Optional<ConsequenceType> judge(String namespace, String name, boolean isOfFlux) {
        String targetNamespace = options.namespaceMapping().getOrDefault(namespace, namespace);
        boolean overwrites = options.existing() != ExistingPolicy.SKIP;
        boolean exists = targetHasNamespace.test(targetNamespace);
        Selection selection = options.selection();
        boolean hasWholeNamespace = selection.wantsNamespace(namespace)
                && selection
                        .withNamespaces(List.of(), List.of())
                        .withClusterScoped(true)
                        .isAll();
        // Records are large, and most restores need not read them for this.
        if (hasWholeNamespace && !isOfFlux && (overwrites || !exists)) {
            return Optional.empty();
        }
        try {
            Optional<HelmRevision> stored = newest(inSource, source, namespace, name);
            Optional<HelmRevision> live =
                    exists ? newest(inTarget, target.source(), targetNamespace, name) : Optional.empty();
            // Flux does not manage a copy, so no record outside its namespace is its own.
            if (isOfFlux && targetNamespace.equals(namespace)) {
                stored = stored.or(() -> HelmRevision.storedElsewhere(source, namespace, name));
                live = live.or(() -> HelmRevision.storedElsewhere(target.source(), namespace, name));
            }
            boolean writesRecord = overwrites || live.isEmpty();
            if (stored.filter(record -> writesRecord && objects.isRestored(record.key()))
                    .isPresent()) {
                return Optional.empty();
            }
            if (live.isEmpty()) {
                return stored.map(_ -> ConsequenceType.HELM_RELEASE_MISSING);
            }
            // A release that was installed again has the same numbers.
            boolean isSame =
                    stored.flatMap(record -> content(record, source)).equals(content(live.get(), target.source()));
            return isSame ? Optional.empty() : Optional.of(ConsequenceType.HELM_REVERTS);
        } catch (Problem forbidden) {
            return Optional.of(ConsequenceType.HELM_REVERTS);
        }
    }

    private static Optional<HelmRevision> newest(
            Map<String, Map<String, HelmRevision>> cache, ObjectSource from, String namespace, String name) {
        return Optional.ofNullable(cache.computeIfAbsent(
                        namespace, _ -> HelmRevision.newest(from, List.of(Glob.of(namespace))))
                .get(namespace + "/" + name));
    }

    private static Optional<JsonNode> content(HelmRevision record, ObjectSource from) {
        return record.read(from).map(object -> object.tree().path("data"));
    }
}
