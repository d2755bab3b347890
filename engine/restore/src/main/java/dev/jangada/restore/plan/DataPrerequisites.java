package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.compare.Converter;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.restore.Action;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanWriter;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.analysis.ConsequenceAnalyzer;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.restore.source.DesiredState;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.RestoreTarget;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the objects without which volumes cannot be filled or used in a new cluster: their namespaces, and the Secrets that Git does not have. */
final class DataPrerequisites {

    private static final GroupKind SECRET = new GroupKind("", "Secret");

    private final ObjectSource source;
    private final RestoreTarget target;
    private final FingerprintKey key;
    private final SourceObjects objects;
    private final DesiredState desiredState;
    private final ConsequenceAnalyzer consequences;

    DataPrerequisites(ObjectSource source, RestoreTarget target, FingerprintKey key) {
        this.source = source;
        this.target = target;
        this.key = key;
        this.objects = new SourceObjects(source, OverwritePlanner.OPTIONS);
        this.desiredState =
                new DesiredState(OverwritePlanner.OPTIONS, objects.sanitizer(), Converter.NONE, Transform.NONE);
        this.consequences = new ConsequenceAnalyzer(
                target, OverwritePlanner.OPTIONS, ConsequenceAnalyzer.Origin.SAME_CLUSTER, _ -> true);
    }

    void plan(PlanWriter writer, List<PlanEntry> volumes, boolean withSecrets) {
        Map<String, List<PlanEntry>> byNamespace = volumes.stream()
                .collect(Collectors.groupingBy(PlanEntry::namespace, TreeMap::new, Collectors.toList()));
        PlanWriter.Block namespaces = writer.block();
        byNamespace
                .keySet()
                .forEach(name -> entry(
                                objects.get(new ObjectKey(RestoredKinds.NAMESPACE, "", name))
                                        .orElseGet(() -> SourceObjects.emptyNamespace(name)),
                                _ -> false)
                        .ifPresent(namespaces::add));
        PlanWriter.Block secrets = writer.block();
        source.kinds()
                .find(SECRET)
                .filter(_ -> withSecrets && source.coverage().covers(SECRET))
                .ifPresent(kind -> byNamespace.forEach((name, entries) -> {
                    var found = new TreeMap<String, KubeObject>();
                    var _ = source.read(
                            kind, Selection.ALL.withNamespaces(List.of(Glob.of(name)), List.of()), secret -> {
                                if (isGenerated(secret)) {
                                    found.put(secret.name(), secret);
                                }
                            });
                    Set<String> used = usedSecrets(entries);
                    found.values()
                            .forEach(secret -> entry(
                                            secret,
                                            live -> used.contains(live.name())
                                                    && isGenerated(live)
                                                    && !live.tree()
                                                            .path("data")
                                                            .equals(secret.tree()
                                                                    .path("data")))
                                    .map(entry -> withoutNeedlessRestart(entry, entries))
                                    .ifPresent(secrets::add));
                }));
    }

    /** Pods whose volumes are replaced start again, with the new Secret. */
    private PlanEntry withoutNeedlessRestart(PlanEntry secret, List<PlanEntry> volumes) {
        Set<ObjectKey> pvcs = volumes.stream().map(PlanEntry::target).collect(Collectors.toSet());
        return secret.toBuilder()
                .consequences(secret.consequences().stream()
                        .filter(each -> each.type() != ConsequenceType.CONFIG_IN_USE
                                || !consequences.isUsedOnlyWith(secret.target(), pvcs))
                        .toList())
                .build();
    }

    /** Only these are replaced. Another application in the namespace keeps its volume, and needs its new password. */
    private Set<String> usedSecrets(List<PlanEntry> entries) {
        return entries.stream()
                .flatMap(entry -> VolumeUsers.of(source, entry.source()).workloads().stream())
                .map(workload -> PodTemplates.of(workload.tree()))
                .flatMap(pod -> Stream.of("secretKeyRef", "secretRef", "secret")
                        .flatMap(field -> pod.findValues(field).stream()))
                .map(reference -> reference
                        .path("secretName")
                        .asText(reference.path("name").asText()))
                .collect(Collectors.toSet());
    }

    /** Whether a chart or a person made it. Flux applies the others from Git, or their controllers create them again. */
    private static boolean isGenerated(KubeObject secret) {
        JsonNode tree = secret.tree();
        return tree.path("type").asText("Opaque").matches("Opaque|kubernetes[.]io/basic-auth")
                && tree.at("/metadata/ownerReferences").isEmpty()
                && !tree.at("/metadata/labels").has("kustomize.toolkit.fluxcd.io/name");
    }

    private Optional<PlanEntry> entry(KubeObject object, Predicate<KubeObject> isReplaced) {
        ResourceKind kind = target.kind(object.groupKind()).orElseThrow();
        Optional<KubeObject> live = target.get(kind, object.namespace(), object.name());
        if (live.filter(isReplaced.negate()).isPresent()
                || !(desiredState.of(object, kind) instanceof DesiredState.Ready(KubeObject desired))) {
            return Optional.empty();
        }
        PlanEntry entry = PlanEntry.builder(
                        live.isEmpty() ? Action.CREATE : Action.CHANGE, kind, object.key(), object.key())
                .updateStrategy(live.map(_ -> UpdateStrategy.REPLACE))
                .live(live.map(found -> LiveIndex.live(found, objects.sanitizer(), key)))
                .desired(Optional.of(key.of(desired)))
                .build();
        return Optional.of(
                live.isEmpty() ? entry : consequences.analyze(entry, live, desired.tree(), Optional.empty()));
    }
}
