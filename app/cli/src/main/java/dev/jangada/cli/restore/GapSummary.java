package dev.jangada.cli.restore;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.Gap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What could not be read of a source or target, in few lines: kinds with similar reasons share one. */
final class GapSummary {

    private static final int FEW = 3;

    private GapSummary() {}

    /** The lines for gaps, in the user's language. */
    static List<String> lines(Terminal terminal, List<Gap> gaps) {
        Map<String, List<Gap>> alike = gaps.stream()
                .collect(Collectors.groupingBy(gap -> gap.problem().code(), LinkedHashMap::new, Collectors.toList()));
        var lines = new ArrayList<String>();
        for (List<Gap> each : alike.values()) {
            if (each.size() <= FEW) {
                each.forEach(gap -> lines.add(gap.name() + ": " + gap.problem().in(terminal.locale())));
            } else {
                lines.add(terminal.text(
                        RestoreCommandMessage.RESTORE_UNREAD_ALIKE,
                        each.size(),
                        each.stream().map(Gap::name).collect(Collectors.joining(", ")),
                        each.getFirst().problem()));
            }
        }
        return lines;
    }

    /**
     * The lines for gaps that a plan has stored, which are English; of many only the names.
     *
     * @param stored as in {@link dev.jangada.restore.PlanHeader#incomplete}
     * @param all whether every reason is shown
     */
    static List<String> lines(List<String> stored, boolean all) {
        return all || stored.size() <= FEW
                ? stored
                : List.of(
                        stored.stream().map(line -> line.replaceAll(": .*", "")).collect(Collectors.joining(", ")));
    }
}
