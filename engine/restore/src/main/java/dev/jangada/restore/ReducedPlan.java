package dev.jangada.restore;

import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Takes objects out of a plan: in the copy they stay as they are, and say why. */
public final class ReducedPlan {

    private static final GroupKind STATEFUL_SET = new GroupKind("apps", "StatefulSet");

    private ReducedPlan() {}

    /** The objects that were taken out of a plan. */
    public static List<ObjectKey> deselected(Plan plan) {
        var objects = new ArrayList<ObjectKey>();
        plan.entries((entry, _) -> {
            if (entry.hasReason(RestoreMessage.DESELECTED)) {
                objects.add(entry.target());
            }
        });
        return objects;
    }

    /**
     * Writes a copy of a plan without some objects. A StatefulSet that would create one of these PVCs again, empty, is not restored either,
     * unless the user insists.
     *
     * @param objects by their keys in the target
     * @param source opens the source of the plan; only called if a PVC is taken out
     * @param folder the folder of the restore that gets the copy; it may be that of the plan
     * @throws dev.jangada.problem.Problem if the plan is damaged, the source cannot be read, or the copy cannot be written
     */
    public static Plan without(Plan plan, Set<ObjectKey> objects, Supplier<ObjectSource> source, RestoreFolder folder) {
        var entries = new HashSet<Integer>();
        var pvcs = new HashSet<ObjectKey>();
        var statefulSets = new ArrayList<PlanEntry>();
        plan.entries((entry, number) -> {
            if (objects.contains(entry.target())) {
                entries.add(number);
                if (entry.action() == Action.CREATE && entry.kind().groupKind().equals(RestoredKinds.PVC)) {
                    pvcs.add(entry.target());
                }
            } else if (entry.kind().groupKind().equals(STATEFUL_SET)
                    && (entry.action() == Action.CREATE || entry.action() == Action.CHANGE)) {
                statefulSets.add(entry);
            }
        });
        var withoutData = new HashMap<ObjectKey, Reason>();
        if (!pvcs.isEmpty() && !plan.header().options().has(RestoreFlag.FORCE)) {
            try (ObjectSource open = source.get()) {
                statefulSets.forEach(entry -> open.get(
                                entry.kind(),
                                entry.source().namespace(),
                                entry.source().name())
                        .flatMap(set -> pvcs.stream()
                                .filter(pvc -> pvc.namespace().equals(entry.namespace())
                                        && PodTemplates.belongsToReplica(set.tree(), pvc.name()))
                                .min(Comparator.naturalOrder()))
                        .ifPresent(pvc ->
                                withoutData.put(entry.target(), Reason.of(RestoreMessage.PVC_DESELECTED, pvc.path()))));
            }
        }
        return keep(write(plan, entries, folder), withoutData, folder);
    }

    /**
     * Writes a copy of a plan.
     *
     * @param entries the numbers of the entries that are taken out
     * @param folder the folder of the restore that gets the copy
     * @throws dev.jangada.problem.Problem if the plan is damaged, or the copy cannot be written
     */
    public static Plan write(Plan plan, Set<Integer> entries, RestoreFolder folder) {
        Set<ObjectKey> containers = keptContainers(plan, entries);
        return copy(plan, folder, (entry, number) -> {
            boolean staysFilled = entry.action() == Action.DELETE && containers.contains(entry.target());
            boolean hasEffect = entry.action().writes() || entry.isLeftForStart();
            return (entries.contains(number) && hasEffect) || staysFilled
                    ? takenOut(entry, Action.SKIP, Reason.of(RestoreMessage.DESELECTED))
                    : entry;
        });
    }

    /** Rewrites the plan of a folder, so that some objects cannot be written or deleted, each for a reason. */
    public static Plan keep(Plan plan, Map<ObjectKey, Reason> kept, RestoreFolder folder) {
        return kept.isEmpty()
                ? plan
                : copy(plan, folder, (entry, _) -> {
                    Reason reason = kept.get(entry.target());
                    return reason == null ? entry : takenOut(entry, Action.CANNOT, reason);
                });
    }

    private static Plan copy(Plan plan, RestoreFolder folder, BiFunction<PlanEntry, Integer, PlanEntry> change) {
        try (var writer = new PlanWriter(folder.plan())) {
            PlanWriter.Block copy = writer.block();
            plan.entries((entry, number) -> copy.add(change.apply(entry, number)));
            PlanHeader header = plan.header();
            return writer.finish(new PlanHeader(
                    Instant.now(),
                    header.source(),
                    header.sourceCluster(),
                    header.digest(),
                    header.target(),
                    header.options(),
                    header.entries(),
                    writer.counts(),
                    header.leftOut(),
                    header.ownerKinds(),
                    header.webhookConvertedKinds(),
                    header.notes(),
                    header.obstacles(),
                    header.incomplete(),
                    header.sourceTime()));
        } catch (IOException | UncheckedIOException e) {
            throw JournalFolder.cannotWrite(folder.path(), e);
        }
    }

    /** The namespaces and CRDs of the objects that are no longer deleted. They cannot be deleted either. */
    private static Set<ObjectKey> keptContainers(Plan plan, Set<Integer> entries) {
        var containers = new HashSet<ObjectKey>();
        plan.entries((entry, number) -> {
            if (entries.contains(number) && entry.action() == Action.DELETE) {
                containers.add(new ObjectKey(RestoredKinds.NAMESPACE, "", entry.namespace()));
                containers.add(new ObjectKey(RestoredKinds.CRD, "", entry.kind().resourceName()));
            }
        });
        return containers;
    }

    private static PlanEntry takenOut(PlanEntry entry, Action action, Reason reason) {
        return PlanEntry.builder(action, entry.kind(), entry.source(), entry.target())
                .live(entry.live())
                .reason(reason)
                .build();
    }
}
