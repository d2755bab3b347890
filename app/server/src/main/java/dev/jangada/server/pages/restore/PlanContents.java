package dev.jangada.server.pages.restore;

import dev.jangada.restore.Action;
import dev.jangada.restore.ConsequenceSummary;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What a page shows of a plan: the first entries of each action, and every right that it grants.
 *
 * @param entries those that do something, cannot, or differ and are left alone; the first of each action
 * @param leftAlone how many objects differ and are left alone
 * @param grants the entries that give privileges, however many there are; first those that amount to control of the cluster
 * @param consequences what the cluster does after the writes
 * @param kinds the number of entries of each action and kind, including those that are not shown
 */
record PlanContents(
        Map<Action, List<Plan.Numbered>> entries,
        long leftAlone,
        List<PlanEntry> grants,
        ConsequenceSummary consequences,
        Map<Action, Map<String, Long>> kinds) {

    /** The number of entries of each action that are shown and can be deselected. */
    static final int MAX_ENTRIES = 100;

    static PlanContents of(Plan plan) {
        Map<Action, List<Plan.Numbered>> entries = new EnumMap<>(Action.class);
        var broad = new ArrayList<PlanEntry>();
        var narrow = new ArrayList<PlanEntry>();
        var consequences = new ConsequenceSummary(plan, ConsequenceList.MAX_OBJECTS);
        Map<Action, Map<String, Long>> kinds = new EnumMap<>(Action.class);
        var leftAlone = new AtomicLong();
        plan.entries((entry, number) -> {
            boolean isLeftAlone =
                    entry.action() == Action.SKIP && !entry.changes().isEmpty();
            boolean isShown = isLeftAlone || (entry.action() != Action.SAME && entry.action() != Action.SKIP);
            leftAlone.addAndGet(isLeftAlone ? 1 : 0);
            List<Plan.Numbered> alike = entries.computeIfAbsent(entry.action(), _ -> new ArrayList<>());
            if (isShown && alike.size() < MAX_ENTRIES) {
                alike.add(new Plan.Numbered(number, entry));
            }
            entry.grant().ifPresent(grant -> (grant.broad() ? broad : narrow).add(entry));
            consequences.add(entry);
            kinds.computeIfAbsent(entry.action(), _ -> new LinkedHashMap<>())
                    .merge(entry.kind().kind(), 1L, Long::sum);
        });
        broad.addAll(narrow);
        return new PlanContents(entries, leftAlone.get(), broad, consequences, kinds);
    }

    List<Plan.Numbered> of(Action action) {
        return entries.getOrDefault(action, List.of());
    }

    /** The number of entries of an action, by kind, in the order of the plan. */
    Map<String, Long> kinds(Action action) {
        return kinds.getOrDefault(action, Map.of());
    }
}
