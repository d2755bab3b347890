package dev.jangada.restore.source;

import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.transform.HelmRelease;
import dev.jangada.problem.Problem;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds what belongs to a Helm operation that was in progress in the source. Its record would lock the release, and its hooks would run
 * again. Helm writes the record first, so the moment before a bad upgrade changed anything is such a state. Thread-safe.
 */
final class PendingRevisions {

    /** Hooks of other kinds, such as a Secret with a generated password, stay in use after the operation. */
    private static final Set<GroupKind> RUNNING_HOOKS = Set.of(new GroupKind("", "Pod"), new GroupKind("batch", "Job"));

    private final ObjectSource source;
    private @Nullable Set<String> hooks;

    PendingRevisions(ObjectSource source) {
        this.source = source;
    }

    boolean includes(KubeObject object) {
        if (RUNNING_HOOKS.contains(object.groupKind())) {
            return object.tree().at("/metadata/annotations").has("helm.sh/hook")
                    && hooks().contains(object.namespace() + "/" + object.kind() + "/" + object.name());
        }
        return HelmRevision.of(object).filter(HelmRevision::pending).isPresent();
    }

    private synchronized Set<String> hooks() {
        if (hooks == null) {
            var found = new HashSet<String>();
            try {
                HelmRevision.all(source, List.of())
                        .filter(HelmRevision::pending)
                        .forEach(revision -> {
                            String namespace = revision.releaseNamespace(source);
                            revision.read(source).stream()
                                    .flatMap(record -> HelmRelease.hooksOf(record.tree()).stream())
                                    .forEach(hook -> found.add(namespace + "/" + hook));
                        });
            } catch (Problem forbidden) {
                // The plan still says which Jobs and Pods run.
                System.getLogger(PendingRevisions.class.getName()).log(System.Logger.Level.DEBUG, "records", forbidden);
            }
            hooks = found;
        }
        return hooks;
    }
}
