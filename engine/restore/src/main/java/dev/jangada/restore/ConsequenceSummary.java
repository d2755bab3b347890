package dev.jangada.restore;

import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The consequences of a plan's entries, folded by type, and the number of deletions that a user must confirm. Not thread-safe. */
public final class ConsequenceSummary {
    private final boolean prunes;
    private final int maxObjects;
    private final Set<ObjectKey> deletedByPlan;
    private final Set<Consequence> seen = new HashSet<>();
    private final Set<ObjectKey> deletedPvcs = new HashSet<>();
    private final Map<GroupKey, Long> counts =
            new TreeMap<>(Comparator.comparing(GroupKey::type).thenComparing(GroupKey::detail));
    private final Map<GroupKey, List<Consequence>> examples = new HashMap<>();
    private long plannedDeletions;

    private record GroupKey(ConsequenceType type, String detail) {}

    /**
     * The consequences that share one sentence.
     *
     * @param first the first of them; never empty
     * @param count how many there are in all
     */
    public record Group(List<Consequence> first, long count) {
        /** What happens to the objects. */
        public ConsequenceType type() {
            return first.getFirst().type();
        }

        /** The sentence that introduces the objects. */
        public String sentence(Locale locale) {
            return first.getFirst().sentence(locale);
        }
    }

    /**
     * Creates an empty summary, for a caller that reads the entries anyway.
     *
     * @param maxObjects how many objects each group keeps. PVCs that Kubernetes deletes are always listed in full
     */
    public ConsequenceSummary(Plan plan, int maxObjects) {
        this.prunes = plan.header().options().has(RestoreFlag.PRUNE);
        this.maxObjects = maxObjects;
        this.deletedByPlan = affectedAndDeleted(plan);
    }

    /** Summarizes a whole plan. */
    public static ConsequenceSummary of(Plan plan, int maxObjects) {
        var summary = new ConsequenceSummary(plan, maxObjects);
        plan.entries((entry, _) -> summary.add(entry));
        return summary;
    }

    /** Summarizes the entries that a restore has written or held back. */
    public static ConsequenceSummary of(RestoreReport report, int maxObjects) {
        var summary = new ConsequenceSummary(report.plan(), maxObjects);
        RestoreProgress progress = RestoreProgress.of(report.folder().journal());
        report.plan().entries((entry, number) -> {
            if (entry.action().writes()
                    ? progress.isDone(number)
                    : progress.began().isPresent()) {
                summary.add(entry);
            }
        });
        return summary;
    }

    /** The objects that one entry affects and another deletes. They are named once, as deletions. */
    private static Set<ObjectKey> affectedAndDeleted(Plan plan) {
        var affected = new HashSet<ObjectKey>();
        var deleted = new HashSet<ObjectKey>();
        if (plan.header().count(Action.DELETE) > 0) {
            plan.entries((entry, _) -> entry.consequences().stream()
                    .map(Consequence::object)
                    .filter(object -> !object.equals(entry.target()))
                    .forEach(affected::add));
        }
        if (!affected.isEmpty()) {
            plan.entries((entry, _) -> {
                if (entry.action() == Action.DELETE && affected.contains(entry.target())) {
                    deleted.add(entry.target());
                }
            });
        }
        return deleted;
    }

    public void add(PlanEntry entry) {
        // Rolling a Helm release back is part of --existing, which needs no typed number.
        if (entry.action() == Action.DELETE && (prunes || !entry.hasReason(RestoreMessage.HELM_OTHER_REVISION))) {
            plannedDeletions++;
        }
        for (Consequence consequence : entry.consequences()) {
            ConsequenceType type = consequence.type();
            boolean indirect = !consequence.object().equals(entry.target());
            // A PVC and its volume both name the reattachment, and several entries can affect one object.
            boolean mayRepeat = indirect || type == ConsequenceType.VOLUME_REATTACHED;
            if ((indirect && deletedByPlan.contains(consequence.object())) || (mayRepeat && !seen.add(consequence))) {
                continue;
            }
            if (type.deletesPvcIndirectly()) {
                deletedPvcs.add(consequence.object());
            }
            var key = new GroupKey(type, type.hasDetailInSentence() ? consequence.detail() : "");
            if (counts.merge(key, 1L, Long::sum) <= maxObjects || type.deletesPvcIndirectly()) {
                examples.computeIfAbsent(key, _ -> new ArrayList<>()).add(consequence);
            }
        }
    }

    /** The groups, most harmful first. */
    public List<Group> groups() {
        return counts.entrySet().stream()
                .map(group -> new Group(examples.getOrDefault(group.getKey(), List.of()), group.getValue()))
                .toList();
    }

    /** Whether any object has a consequence of this type. */
    public boolean has(ConsequenceType type) {
        return counts.keySet().stream().anyMatch(key -> key.type() == type);
    }

    /** Whether anything happens that an undo does not reverse. */
    public boolean isIrreversible() {
        return counts.keySet().stream().anyMatch(key -> key.type().category().isIrreversible());
    }

    /** Whether anything starts that {@code --stopped} would stop. */
    public boolean startsWorkloads() {
        return counts.keySet().stream()
                .anyMatch(key -> key.type().category() == ConsequenceType.Category.STARTS
                        && key.type() != ConsequenceType.OPERATOR_ACTS);
    }

    /** The groups that the user still has to act on after the restore. */
    public List<Group> groupsForReport() {
        return groups().stream()
                .filter(group -> group.type().isRepeatedInReport())
                .toList();
    }

    /** Whether something waits for {@code jangada restore start}. */
    public boolean leavesStopped() {
        return has(ConsequenceType.STOPPED) || has(ConsequenceType.CREATED_AT_START);
    }

    /** Whether something waits for {@code jangada restore start --force}. */
    public boolean holdsBack() {
        return has(ConsequenceType.HELD_STOPPED) || has(ConsequenceType.HELD_OMITTED);
    }

    /** The number of PVCs that Kubernetes deletes although the plan does not. */
    public long indirectDeletions() {
        return deletedPvcs.size();
    }

    /** The number that a user types to confirm the plan: its deletions, and the PVCs that Kubernetes deletes after it. */
    public long deletionsToConfirm() {
        return plannedDeletions + indirectDeletions();
    }

    /** The name of the first PVC whose data the plan overwrites, which a user types to confirm it. */
    public Optional<String> overwrittenPvc() {
        return groups().stream()
                .filter(group -> group.type().overwritesData())
                .map(group -> group.first().getFirst().object().name())
                .findFirst();
    }

    /** Whether volume data is overwritten without being saved first. */
    public boolean rulesOutUndo() {
        return counts.keySet().stream()
                .map(GroupKey::type)
                .anyMatch(type -> type == ConsequenceType.DATA_OVERWRITTEN_UNSAVED
                        || type == ConsequenceType.PATHS_OVERWRITTEN_UNSAVED);
    }
}
