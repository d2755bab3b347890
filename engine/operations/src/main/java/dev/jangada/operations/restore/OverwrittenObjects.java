package dev.jangada.operations.restore;

import dev.jangada.kube.model.Coverage;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KindCatalog;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSink;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Provenance;
import dev.jangada.kube.model.ReadResult;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.source.EncryptedSecrets;
import dev.jangada.restore.Action;
import dev.jangada.restore.Plan;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The objects of the target that a plan changes or deletes, directly or through their owners, as a source: they are saved before the plan is applied. */
final class OverwrittenObjects implements ObjectSource {

    /** Up to so many objects of a kind are fetched one by one; for more the whole kind is listed. */
    private static final int FEW = 20;

    private final ObjectSource target;
    private final Map<GroupKind, Set<ObjectKey>> keys = new LinkedHashMap<>();
    private final KindCatalog kinds;
    private final UnaryOperator<KubeObject> encrypt;

    /** @param encryption is asked only if there are Secrets */
    OverwrittenObjects(ObjectSource target, Plan plan, Supplier<UnaryOperator<KubeObject>> encryption) {
        this.target = target;
        plan.entries((entry, _) -> {
            if ((entry.action() == Action.CHANGE && !entry.isDataOnly()) || entry.action() == Action.DELETE) {
                add(entry.target());
            }
            for (Consequence consequence : entry.consequences()) {
                if (consequence.type().deletesPvc() || consequence.type() == ConsequenceType.DEPENDENT_DELETED) {
                    add(consequence.object());
                }
                // An undo binds the PVC to its volume again.
                if (consequence.type().deletesPvc() && !consequence.detail().isEmpty()) {
                    add(new ObjectKey(RestoredKinds.PV, "", consequence.detail()));
                }
            }
        });
        this.encrypt = keys.containsKey(EncryptedSecrets.SECRET) ? encryption.get() : UnaryOperator.identity();
        this.kinds = new KindCatalog(
                target.provenance().source(),
                keys.keySet().stream()
                        .flatMap(kind -> target.kinds().find(kind).stream())
                        .toList());
    }

    private void add(ObjectKey key) {
        keys.computeIfAbsent(key.groupKind(), _ -> new HashSet<>()).add(key);
    }

    /** Whether there is nothing to save. */
    boolean isEmpty() {
        return keys.isEmpty();
    }

    @Override
    public Provenance provenance() {
        return target.provenance();
    }

    /** Complete, whatever is missing of other kinds; gaps in these kinds show when they are read. */
    @Override
    public Coverage coverage() {
        Coverage whole = target.coverage();
        return new Coverage(keys.keySet(), whole.selection(), whole.sanitized(), List.of());
    }

    @Override
    public KindCatalog kinds() {
        return kinds;
    }

    @Override
    public ReadResult read(ResourceKind kind, Selection selection, ObjectSink sink) {
        Set<ObjectKey> wanted = keys.getOrDefault(kind.groupKind(), Set.of());
        var taken = new long[2];
        ObjectSink taker = sink.through(object -> {
                    taken[0]++;
                    taken[1] += object.json().length;
                    return encrypt.apply(object);
                })
                .filter(object -> wanted.contains(object.key()) && selection.matches(object));
        if (wanted.size() > FEW) {
            ReadResult whole = target.read(kind, Selection.ALL, taker);
            return new ReadResult(kind, taken[0], taken[1], whole.resourceVersions(), whole.spansRevisions());
        }
        wanted.stream()
                .sorted()
                .takeWhile(_ -> taker.remaining() > 0)
                .flatMap(key -> target.get(kind, key.namespace(), key.name()).stream())
                .forEach(taker::accept);
        return new ReadResult(kind, taken[0], taken[1], List.of(), false);
    }

    @Override
    public Optional<KubeObject> get(ResourceKind kind, String namespace, String name) {
        return target.get(kind, namespace, name)
                .filter(object -> keys.getOrDefault(kind.groupKind(), Set.of()).contains(object.key()))
                .map(encrypt);
    }

    @Override
    public List<String> versions(GroupKind kind) {
        return target.versions(kind);
    }

    /** The target stays open, because it is written to next. */
    @Override
    public void close() {}
}
