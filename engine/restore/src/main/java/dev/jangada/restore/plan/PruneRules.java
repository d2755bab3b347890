package dev.jangada.restore.plan;

import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.sanitize.AccountToken;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.kube.model.sanitize.SourceOwners;
import dev.jangada.kube.model.sanitize.VolumeSnapshots;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.apply.DriftDetector;
import dev.jangada.restore.source.ReleaseScope;
import dev.jangada.restore.target.RestoreTarget;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which objects of the target are deleted because the source does not have them ({@code --prune}). The source must cover them, and a
 * user must have created them: objects of the system and of controllers stay.
 */
final class PruneRules {

    /** The kubelet registers Nodes again, and snapshots are deleted on the storage too. */
    private static final Set<GroupKind> NEVER =
            Set.of(RestoredKinds.NODE, VolumeSnapshots.SNAPSHOT, VolumeSnapshots.CONTENT);

    private static final Set<GroupKind> DEFINITIONS = Set.of(RestoredKinds.NAMESPACE, RestoredKinds.CRD);
    private static final Set<GroupKind> VOLUMES = Set.of(RestoredKinds.PV, RestoredKinds.PVC);

    private final RestoreOptions options;
    private final ObjectSource source;
    private final Selection covered;
    private final Sanitizer sanitizer;
    private final Set<String> releaseKinds;
    private final Predicate<KubeObject> isOfRelease;

    /** The namespaces of an excerpt, such as manifests, which says nothing about others. Empty for a source that is complete. */
    private final Optional<Set<String>> namespaces;

    PruneRules(RestoreOptions options, ObjectSource source, RestoreTarget target) {
        this.namespaces = Optional.of(source)
                .filter(from ->
                        options.has(RestoreFlag.PRUNE) && from.coverage().excerpt())
                .map(ObjectSource::usedNamespaces);
        this.options = options;
        // A copy in another namespace shares its cluster-scoped objects with the original.
        this.releaseKinds = options.has(RestoreFlag.PRUNE)
                        && !options.release().isEmpty()
                        && options.namespaceMapping().isEmpty()
                ? ReleaseScope.kinds(target.source(), options.release())
                : Set.of();
        this.isOfRelease = options.has(RestoreFlag.PRUNE) && !options.release().isEmpty()
                ? ReleaseScope.marks(source, options.release())
                : _ -> true;
        this.source = source;
        this.covered = source.coverage().selection();
        // Only objects that users have created are pruned. Those of operators are deleted with their owners.
        SanitizeOptions leftOut =
                options.sanitizeOptions().and(source.coverage().sanitized()).withoutOperatorMade();
        this.sanitizer = new Sanitizer(leftOut, new SourceOwners(target.source(), leftOut, _ -> true));
    }

    /** Whether the target's revision of the pruned Helm release has a kind, which the restored revision may lack. */
    boolean isInRelease(ResourceKind kind) {
        return releaseKinds.contains(kind.kind()) && !kind.groupKind().equals(RestoredKinds.NAMESPACE);
    }

    /** Whether some objects of a kind may be pruned. */
    boolean mayPrune(ResourceKind kind) {
        GroupKind groupKind = kind.groupKind();
        Selection selection = options.selection();
        // A selection of namespaces does not mean cluster-scoped objects.
        boolean narrowed = !selection.namespaces().isEmpty()
                || !selection.exceptNamespaces().isEmpty();
        // An excerpt has only some cluster-scoped objects, unless the user selects their kind.
        boolean incomplete = namespaces.isPresent() && selection.kinds().isEmpty();
        return options.has(RestoreFlag.PRUNE)
                && !NEVER.contains(groupKind)
                && (kind.namespaced() || isInRelease(kind) || (!narrowed && !incomplete))
                && (!DEFINITIONS.contains(groupKind) || options.has(RestoreFlag.PRUNE_DEFINITIONS))
                && (!VOLUMES.contains(groupKind) || options.has(RestoreFlag.PRUNE_VOLUMES))
                && selection.wants(kind)
                && covered.wants(kind);
    }

    /** Whether an object of the target that the source does not have is pruned. */
    boolean prunes(KubeObject live) {
        return options.selection().matches(original(live))
                && isOfRelease.test(original(live))
                && covered.matches(original(live))
                && source.isWithinLimits(original(live))
                && (live.namespace().isEmpty()
                        || namespaces
                                .map(known -> known.contains(original(live).namespace()))
                                .orElse(true))
                && !DriftDetector.isTerminating(live)
                && !isSystemObject(live)
                && !isToken(live)
                && sanitizer.apply(live) instanceof Sanitizer.Kept;
    }

    /** Dumps of the first release have no token Secrets at all. */
    private static boolean isToken(KubeObject live) {
        return live.kind().equals("Secret") && AccountToken.isAccountToken(live.tree());
    }

    /** Whether the system creates the object, even if a user has changed it. */
    private static boolean isSystemObject(KubeObject live) {
        return Sanitizer.isSystemObject(live.key())
                || live.tree().path("metadata").path("labels").has("kube-aggregator.kubernetes.io/automanaged");
    }

    /** The object with the namespace that it has in the source. */
    private KubeObject original(KubeObject live) {
        return options.namespaceMapping().entrySet().stream()
                .filter(entry -> entry.getValue().equals(live.namespace()))
                .findFirst()
                .map(entry -> {
                    var tree = live.tree();
                    tree.withObjectProperty("metadata").put("namespace", entry.getKey());
                    return KubeObject.of(tree);
                })
                .orElse(live);
    }
}
