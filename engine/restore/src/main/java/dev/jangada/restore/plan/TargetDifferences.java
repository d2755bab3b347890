package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Workers;
import dev.jangada.kube.cluster.storage.NodeAffinity;
import dev.jangada.kube.model.Coverage;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.kube.model.transform.NamespaceMapping;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.source.DefaultMark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The plan's notes on what the restored objects need, and the target lacks or has differently. Used when all kinds are planned. */
final class TargetDifferences {

    private static final int MAX_LISTED = 10;
    private static final int PARALLEL_LOOKUPS = 8;

    private final PlanContext context;
    private final ObjectSource source;
    private final boolean isSameCluster;
    private final List<Reason> notes = new ArrayList<>();
    private final Map<GroupKind, Optional<List<KubeObject>>> live = new HashMap<>();

    private TargetDifferences(PlanContext context, ObjectSource source, boolean isSameCluster) {
        this.context = context;
        this.source = source;
        this.isSameCluster = isSameCluster;
    }

    static List<Reason> notes(PlanContext context, ObjectSource source, boolean isSameCluster) {
        var differences = new TargetDifferences(context, source, isSameCluster);
        differences.checkObjects();
        differences.checkRelease();
        differences.checkBindings();
        if (!isSameCluster) {
            differences.checkDefinitions();
            differences.checkNodes();
        }
        return differences.notes;
    }

    private void checkObjects() {
        Map<ObjectKey, ObjectKey> needed = context.dependencies().objects();
        var others = new ArrayList<ObjectKey>();
        needed.forEach((key, user) -> ClassKind.of(key.groupKind())
                .filter(kind -> kind.mapping().isPresent())
                .ifPresentOrElse(kind -> checkClass(kind, key, user), () -> others.add(key)));
        List<ObjectKey> missing = missing(others).stream()
                .filter(key -> !key.namespace().isEmpty() || !lackedInSourceToo(key))
                .toList();
        // Only objects that many share have alternatives.
        missing.stream()
                .filter(key -> key.namespace().isEmpty() && !key.groupKind().equals(RestoredKinds.CLUSTER_ROLE))
                .limit(MAX_LISTED)
                .forEach(key -> notes.add(Reason.of(
                        RestoreMessage.SHARED_OBJECT_MISSING,
                        key.toString(),
                        String.valueOf(needed.get(key)),
                        listed(all(key.groupKind()).orElse(List.of()).stream().map(KubeObject::name)))));
        Map<Boolean, List<String>> wasBroken = missing.stream()
                .filter(key -> !key.namespace().isEmpty() || key.groupKind().equals(RestoredKinds.CLUSTER_ROLE))
                .collect(Collectors.partitioningBy(
                        this::lackedInSourceToo,
                        Collectors.mapping(key -> key + " (" + needed.get(key) + ")", Collectors.toList())));
        wasBroken.forEach((inSourceToo, objects) -> note(
                inSourceToo ? RestoreMessage.OBJECTS_MISSING_IN_SOURCE : RestoreMessage.OBJECTS_MISSING,
                objects.stream()));
    }

    private void checkClass(ClassKind kind, ObjectKey key, ObjectKey user) {
        Optional<List<KubeObject>> classes = all(key.groupKind());
        if (classes.isEmpty()) {
            return;
        }
        Optional<KubeObject> existing = classes.get().stream()
                .filter(each -> each.name().equals(key.name()))
                .findFirst();
        Map<String, String> mapping =
                context.options().mappings().of(kind.mapping().orElseThrow());
        boolean isChosen = mapping.containsValue(key.name());
        String meaning =
                inSource(key).map(stored -> kind.meaning(stored.tree())).orElse("");
        if (existing.isPresent()) {
            String other = kind.meaning(existing.get().tree());
            if (!isSameCluster && !isChosen && !meaning.isEmpty() && !meaning.equals(other)) {
                notes.add(Reason.of(RestoreMessage.CLASS_DIFFERS, key.toString(), user.toString(), other, meaning));
            }
            return;
        }
        boolean isCreated = context.findings().isCreated(key);
        if (isCreated ? isSameCluster || isServed(kind, meaning) : !isChosen && lackedInSourceToo(key)) {
            return;
        }
        List<KubeObject> candidates = classes.get().stream()
                .filter(each -> !each.name().startsWith("system-"))
                .sorted(Comparator.comparing((KubeObject each) -> !DefaultMark.isSet(each.tree()))
                        .thenComparing(KubeObject::name))
                .toList();
        String original = mapping.entrySet().stream()
                .filter(pair -> pair.getValue().equals(key.name()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(key.name());
        notes.add(Reason.of(
                isCreated ? RestoreMessage.CLASS_NOT_SERVED : RestoreMessage.CLASS_MISSING,
                key.toString(),
                user.toString(),
                listed(candidates.stream().map(KubeObject::name)),
                kind.mapping()
                        .orElseThrow()
                        .word(
                                original,
                                candidates.isEmpty()
                                        ? "NAME"
                                        : candidates.getFirst().name()),
                meaning));
    }

    /** Whether anything shows that the target has the program behind a class. */
    private boolean isServed(ClassKind kind, String meaning) {
        return kind == ClassKind.PRIORITY
                || meaning.equals("kubernetes.io/no-provisioner")
                || all(kind.kind()).orElseThrow().stream()
                        .anyMatch(each -> kind.meaning(each.tree()).equals(meaning))
                || all(References.CSI_DRIVER).orElse(List.of()).stream()
                        .anyMatch(driver -> driver.name().equals(meaning));
    }

    /** The class of a manual volume, for one, is only a name. */
    private boolean lackedInSourceToo(ObjectKey key) {
        Coverage coverage = source.coverage();
        return !coverage.excerpt()
                && coverage.limits().isNone()
                && coverage.selection().withNamespaces(List.of(), List.of()).isAll()
                && inSource(key).isEmpty();
    }

    private void checkRelease() {
        List<ObjectKey> listed = context.objects().clusterScope().listedByRelease().stream()
                .map(key -> source.kinds()
                                .find(key.groupKind())
                                .map(ResourceKind::namespaced)
                                .orElse(true)
                        ? key
                        : new ObjectKey(key.groupKind(), "", key.name()))
                .filter(key -> inSource(key).isEmpty())
                .toList();
        note(RestoreMessage.HELM_OBJECTS_MISSING, missing(listed).stream().map(ObjectKey::toString));
    }

    private void checkBindings() {
        note(
                context.options().namespaceMapping().isEmpty()
                        ? RestoreMessage.BINDINGS_MISSING
                        : RestoreMessage.BINDINGS_NOT_COPIED,
                context.objects().clusterScope().bindingsOfNamespaces().stream()
                        .filter(binding -> !context.findings().isCreated(binding.key()) && !isBound(binding))
                        .map(KubeObject::name));
    }

    /** Whether the binding of the target has the subjects of one in the source, by their names in the target. */
    private boolean isBound(KubeObject binding) {
        ObjectNode wanted = binding.tree();
        NamespaceMapping.of(context.options().namespaceMapping()).apply(binding.key(), wanted);
        try {
            return inTarget(binding.key())
                    .map(found -> found.tree().path("subjects").valueStream().toList())
                    .filter(subjects -> wanted.path("subjects").valueStream().allMatch(subjects::contains))
                    .isPresent();
        } catch (Problem forbidden) {
            return true;
        }
    }

    private void checkDefinitions() {
        if (context.objects().clusterScope().onlyRequired()
                && context.options().release().isEmpty()) {
            note(
                    RestoreMessage.DEFINITIONS_WITHOUT_OPERATOR,
                    context.findings()
                            .definedKinds()
                            .map(ResourceKind::resourceName)
                            .sorted());
        }
    }

    private void checkNodes() {
        Map<JsonNode, ObjectKey> placements = context.dependencies().placements();
        List<KubeObject> nodes =
                placements.isEmpty() ? List.of() : all(RestoredKinds.NODE).orElse(List.of());
        var labels = new TreeMap<String, JsonNode>();
        nodes.forEach(node -> labels.put(node.name(), VolumeNodes.labelsAfterRestore(node, context.objects())));
        placements.entrySet().stream()
                .filter(placement -> !labels.isEmpty()
                        && labels.entrySet().stream()
                                .noneMatch(node -> allows(placement.getKey(), node.getKey(), node.getValue())))
                .sorted(Map.Entry.comparingByValue())
                .limit(MAX_LISTED)
                .forEach(placement -> {
                    List<String> keys = Stream.concat(
                                    placement
                                            .getKey()
                                            .path("nodeSelector")
                                            .propertyStream()
                                            .map(Map.Entry::getKey),
                                    placement.getKey().path("terms").findValuesAsText("key").stream())
                            .distinct()
                            .toList();
                    notes.add(Reason.of(
                            RestoreMessage.NO_MATCHING_NODE,
                            placement.getValue().toString(),
                            String.join(", ", keys),
                            listed(keys.stream()
                                    .flatMap(key -> labels.values().stream()
                                            .filter(node -> node.has(key))
                                            .map(node ->
                                                    key + "=" + node.path(key).asText())))));
                });
    }

    private static boolean allows(JsonNode placement, String node, JsonNode labels) {
        return placement.path("nodeSelector").properties().stream()
                        .allMatch(label -> label.getValue().equals(labels.path(label.getKey())))
                && NodeAffinity.matchesAny(placement.path("terms"), node, labels);
    }

    /** Those of some objects that the target will not have. One that the user may not read is not among them. */
    private List<ObjectKey> missing(List<ObjectKey> keys) {
        var missing = new ArrayList<ObjectKey>();
        Workers.inOrder(
                keys,
                PARALLEL_LOOKUPS,
                key -> Optional.of(key).filter(this::isMissing),
                found -> found.ifPresent(missing::add));
        return missing;
    }

    private boolean isMissing(ObjectKey key) {
        var original = new ObjectKey(key.groupKind(), context.options().originalNamespace(key.namespace()), key.name());
        try {
            return !context.findings().isCreated(key)
                    && !context.objects().isRestored(original)
                    && inTarget(key).isEmpty()
                    && inSource(original).filter(this::isCreatedByController).isEmpty();
        } catch (Problem forbidden) {
            return false;
        }
    }

    private boolean isCreatedByController(KubeObject object) {
        return context.sanitizer().apply(object) instanceof Sanitizer.LeftOut(Sanitizer.Reason reason)
                && reason == Sanitizer.Reason.MADE_BY_CONTROLLER;
    }

    private Optional<KubeObject> inTarget(ObjectKey key) {
        return context.target()
                .kind(key.groupKind())
                .filter(_ -> key.namespace().isEmpty() || context.inventory().hasNamespace(key.namespace()))
                .flatMap(kind -> context.target().get(kind, key.namespace(), key.name()));
    }

    private Optional<KubeObject> inSource(ObjectKey key) {
        try {
            return context.objects().get(key);
        } catch (Problem reportedAsGap) {
            return Optional.empty();
        }
    }

    /** The target's objects of a kind; empty if the user may not list them. */
    private Optional<List<KubeObject>> all(GroupKind kind) {
        return live.computeIfAbsent(kind, _ -> {
            var objects = new ArrayList<KubeObject>();
            return Optional.<List<KubeObject>>of(objects)
                    .filter(_ -> TargetInventory.readAll(context.target().source(), kind, objects::add));
        });
    }

    private void note(RestoreMessage message, Stream<String> names) {
        List<String> all = names.toList();
        if (!all.isEmpty()) {
            notes.add(Reason.of(message, listed(all.stream())));
        }
    }

    private static String listed(Stream<String> names) {
        List<String> all = names.distinct().toList();
        return all.isEmpty() ? "-" : NameList.of(all, MAX_LISTED);
    }
}
