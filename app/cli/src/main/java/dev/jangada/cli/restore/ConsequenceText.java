package dev.jangada.cli.restore;

import dev.jangada.cli.terminal.Colour;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.restore.ApplyMessage;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.operations.restore.RestoreHeadings;
import dev.jangada.problem.Problem;
import dev.jangada.restore.ConsequenceSummary;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.readiness.Readiness;
import java.util.ArrayList;
import java.util.List;

/** The consequences of a plan, and the readiness after it, as text. */
final class ConsequenceText {
    /** The number of objects that are listed for each consequence without {@code --show-all}. */
    private static final int MAX_OBJECTS = 10;

    /** Up to so many objects share a paragraph with their heading, if it has only one consequence. */
    private static final int MAX_INLINE_OBJECTS = 3;

    private ConsequenceText() {}

    static int maxObjects(boolean showAll) {
        return showAll ? Integer.MAX_VALUE : MAX_OBJECTS;
    }

    /**
     * Prints some groups under the headings of their categories.
     *
     * @param spaced whether an empty line precedes every category, not only those with a list
     */
    static void print(Terminal terminal, List<ConsequenceSummary.Group> groups, boolean spaced) {
        for (ConsequenceType.Category category : ConsequenceType.Category.values()) {
            List<ConsequenceSummary.Group> ofCategory = groups.stream()
                    .filter(group -> group.type().category() == category)
                    .toList();
            if (ofCategory.isEmpty()) {
                continue;
            }
            ConsequenceSummary.Group first = ofCategory.getFirst();
            // A risk to data always stands out.
            boolean isInline = ofCategory.size() == 1
                    && first.count() <= MAX_INLINE_OBJECTS
                    && category != ConsequenceType.Category.DATA_LOSS;
            if (spaced || !isInline) {
                terminal.line("");
            }
            if (isInline) {
                printHeading(
                        terminal,
                        category,
                        " " + first.sentence(terminal.locale()) + ": " + String.join(", ", items(first)));
            } else {
                printHeading(terminal, category, "");
                ofCategory.forEach(group -> print(terminal, group));
            }
        }
    }

    private static void print(Terminal terminal, ConsequenceSummary.Group group) {
        terminal.paragraph("  " + group.sentence(terminal.locale()) + ":");
        items(group).forEach(item -> terminal.line("    " + item));
        if (group.count() > group.first().size()) {
            terminal.line("  "
                    + terminal.text(
                            RestoreCommandMessage.RESTORE_AND_MORE,
                            group.count() - group.first().size()));
        }
    }

    private static void printHeading(Terminal terminal, ConsequenceType.Category category, String rest) {
        String text = terminal.text(RestoreHeadings.of(category)) + ":" + rest;
        switch (category) {
            case DATA_LOSS, EXTERNAL -> terminal.paragraph(Colour.RED, text);
            case REVERTED, DISRUPTION, STARTS -> terminal.paragraph(Colour.YELLOW, text);
            case HELD_BACK, NOTICE -> terminal.paragraph(text);
        }
    }

    private static List<String> items(ConsequenceSummary.Group group) {
        return group.first().stream()
                .map(each -> item(each.object(), each.objectDetail()))
                .toList();
    }

    static String item(ObjectKey object, String detail) {
        return Terminal.printable(detail.isEmpty() ? object.toString() : object + " (" + detail + ")");
    }

    /** The totals in one line, then the objects that are not ready; no lines if there is nothing to check. */
    static List<String> lines(Terminal terminal, ReadinessResult result, boolean showAll) {
        return switch (result) {
            case ReadinessResult.NothingToCheck _ -> List.of();
            case ReadinessResult.Unknown(Problem problem) ->
                List.of(Terminal.printable(terminal.text(RestoreCommandMessage.RESTORE_READINESS_UNKNOWN, problem)));
            case ReadinessResult.Checked(Readiness readiness) -> lines(terminal, readiness, maxObjects(showAll));
        };
    }

    private static List<String> lines(Terminal terminal, Readiness readiness, int maxObjects) {
        if (readiness.isReady() && readiness.wantedPods() == 0 && readiness.pvcs() == 0) {
            return List.of();
        }
        var totals = new ArrayList<String>();
        if (readiness.wantedPods() > 0) {
            totals.add(terminal.text(ApplyMessage.READY_PODS, readiness.readyPods(), readiness.wantedPods()));
        }
        if (readiness.pvcs() > 0) {
            totals.add(terminal.text(ApplyMessage.BOUND_PVCS, readiness.boundPvcs(), readiness.pvcs()));
        }
        var lines = new ArrayList<String>();
        if (!totals.isEmpty()) {
            lines.add(String.join(" ", totals));
        }
        if (!readiness.isReady()) {
            lines.add(terminal.text(RestoreCommandMessage.RESTORE_NOT_READY));
            readiness.notReady().stream()
                    .limit(maxObjects)
                    .forEach(each -> lines.add("  " + item(each.object(), each.detail(terminal.locale()))));
            if (readiness.notReady().size() > maxObjects) {
                lines.add(terminal.text(
                        RestoreCommandMessage.RESTORE_AND_MORE,
                        readiness.notReady().size() - maxObjects));
            }
        }
        return lines;
    }
}
