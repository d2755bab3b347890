package dev.jangada.restore.plan;

import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.transform.HelmRelease;
import dev.jangada.restore.ExistingPolicy;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.source.HelmRevision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Leaves each Helm release with exactly one deployed revision. Not thread-safe. */
final class HelmRules {

    private final PlanContext context;
    private final ResourceKind kind;
    private final Map<String, List<HelmRevision>> byNamespace = new HashMap<>();

    HelmRules(PlanContext context, ResourceKind kind) {
        this.context = context;
        this.kind = kind;
    }

    /** Why a record outside the mapped namespaces is not written: it would turn the original release into its copy. */
    Optional<Reason> ofOriginal(KubeObject source) {
        Map<String, String> mapping = context.options().namespaceMapping();
        return Optional.of(source)
                .filter(record -> !mapping.isEmpty() && !mapping.containsKey(record.namespace()))
                .filter(record -> HelmRevision.of(record).isPresent())
                .flatMap(record -> HelmRelease.namespaceOf(record.tree()))
                .filter(namespace ->
                        mapping.containsKey(namespace) && context.inventory().hasNamespace(namespace))
                .map(namespace -> Reason.of(RestoreMessage.HELM_RECORD_OF_ORIGINAL, namespace));
    }

    /** Why a missing record is not created: existing objects stay as they are, so the revision that is deployed in the target must too. */
    Optional<Reason> obstacle(KubeObject desired) {
        return HelmRevision.of(desired)
                .filter(_ -> context.options().existing() == ExistingPolicy.SKIP)
                .filter(restored -> others(desired.namespace(), restored)
                        .anyMatch(
                                live -> live.deployed() && (restored.deployed() || restored.number() > live.number())))
                .map(restored -> Reason.of(RestoreMessage.HELM_RELEASE_EXISTS, restored.release()));
    }

    /**
     * The records in the target that Helm would prefer to a restored, deployed revision, and that the restore does not overwrite.
     *
     * @param entry that of the restored revision
     */
    List<HelmRevision> competitors(HelmRevision restored, PlanEntry entry) {
        if (!restored.deployed() || context.options().existing() == ExistingPolicy.SKIP) {
            return List.of();
        }
        return others(entry.namespace(), restored)
                .filter(live -> live.deployed() || live.number() > restored.number())
                .filter(live -> {
                    var stored = new ObjectKey(
                            kind.groupKind(),
                            entry.source().namespace(),
                            live.key().name());
                    // If nothing has changed since the source, a pending operation may still be running.
                    return entry.action().writes()
                            ? !context.objects().isRestored(stored)
                            : context.objects().get(stored).isEmpty();
                })
                .toList();
    }

    private Stream<HelmRevision> others(String namespace, HelmRevision restored) {
        return byNamespace.computeIfAbsent(namespace, this::read).stream()
                .filter(live -> live.release().equals(restored.release()) && live.number() != restored.number());
    }

    private List<HelmRevision> read(String namespace) {
        return context.inventory().hasNamespace(namespace)
                        && context.target().kind(kind.groupKind()).isPresent()
                ? HelmRevision.in(context.target().source(), kind, List.of(Glob.of(namespace)))
                : List.of();
    }
}
