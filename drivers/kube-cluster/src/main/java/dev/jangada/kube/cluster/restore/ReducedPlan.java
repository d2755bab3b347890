package dev.jangada.kube.cluster.restore;

import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.model.ObjectKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/** Takes objects out of a plan: in the copy they stay as they are, and say why. */
public final class ReducedPlan {

    private ReducedPlan() {}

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
            return (entries.contains(number) && entry.action().writes()) || staysFilled
                    ? takenOut(entry, Action.SKIP, Reason.of(RestoreMessage.DESELECTED))
                    : entry;
        });
    }

    /** Rewrites the plan of a folder, so that some objects cannot be deleted, each for a reason. */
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
