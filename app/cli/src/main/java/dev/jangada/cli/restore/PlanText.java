package dev.jangada.cli.restore;

import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.LeftOutCounts;
import dev.jangada.cli.terminal.Colour;
import dev.jangada.cli.terminal.FieldLine;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.operations.restore.ApplyMessage;
import dev.jangada.operations.restore.RestoreArguments;
import dev.jangada.problem.Message;
import dev.jangada.restore.Action;
import dev.jangada.restore.ConsequenceSummary;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.UpdateStrategy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A plan as text, for a user who decides whether to apply it. */
final class PlanText {

    /** So many lines a section has, unless the user wants all. */
    static final int MOST_LINES = 50;

    private final Terminal terminal;
    private final Plan plan;
    private final List<String> incomplete;
    private final boolean ofItself;
    private final boolean showAll;

    private final KindTable table = new KindTable();
    /** How many objects are skipped, by kind and reason. */
    private final Map<List<String>, Long> skipped = new LinkedHashMap<>();

    private final ConsequenceSummary consequences;
    private final List<PlanEntry> withData = new ArrayList<>();
    private final List<String> broad = new ArrayList<>();
    private final List<String> narrow = new ArrayList<>();

    /**
     * A plan to print.
     *
     * @param showAll whether every entry is listed
     */
    PlanText(Terminal terminal, RestoreRun run, boolean showAll) {
        this(terminal, run.plan(), run.incomplete(), run.isOfItself(), showAll);
    }

    private PlanText(Terminal terminal, Plan plan, List<String> incomplete, boolean ofItself, boolean showAll) {
        this.terminal = terminal;
        this.plan = plan;
        this.incomplete = incomplete;
        this.ofItself = ofItself;
        this.showAll = showAll;
        this.consequences = new ConsequenceSummary(plan, ConsequenceText.maxObjects(showAll));
    }

    void print() {
        printHeader();
        printEntries(Set.of());
        printNotes(Set.of());
        printSummary();
    }

    /** Prints the objects of a move, without some reasons, consequences and notes. */
    static void printForMove(Terminal terminal, Plan plan, boolean showAll, Set<Message> omitted) {
        var text = new PlanText(terminal, plan, List.of(), /* ofItself= */ false, showAll);
        text.printEntries(omitted);
        text.printNotes(omitted);
    }

    private void printEntries(Set<Message> omitted) {
        List<Section> sections = Stream.of(Action.CANNOT, Action.CREATE, Action.CHANGE, Action.DELETE, Action.SKIP)
                .map(action -> new Section(
                        terminal,
                        action,
                        omitted.isEmpty() || action != Action.SKIP
                                ? RestoreCommandMessage.valueOf("RESTORE_SECTION_" + action.name())
                                : RestoreCommandMessage.MOVE_SECTION_SKIP))
                .toList();
        plan.entries((entry, _) -> {
            table.count(entry);
            consequences.add(entry);
            if (entry.reason()
                    .filter(reason -> omitted.contains(reason.message()))
                    .isEmpty()) {
                skip(entry);
            }
            if (DataText.hasFiles(entry)) {
                withData.add(entry);
            }
            entry.grant()
                    .ifPresent(grant -> (grant.broad() ? broad : narrow)
                            .add("  " + entry.target() + ": " + grant.what().in(terminal.locale())));
            if (!showAll) {
                sections.forEach(section -> section.offer(entry));
            }
        });
        List<String> totals = table.lines(terminal, plan.header(), showAll);
        if (!totals.isEmpty()) {
            terminal.line("");
            totals.forEach(terminal::line);
        }
        // The totals introduce a short plan that only creates objects.
        PlanHeader header = plan.header();
        boolean hasHeadings =
                !totals.isEmpty() || header.count(Action.CREATE) + header.count(Action.SAME) < header.entries();
        for (Section section : sections) {
            if (showAll) {
                section.printAll(plan);
            } else {
                section.print(plan, hasHeadings);
            }
        }
        printSkipped();
        DataText.printPlan(terminal, withData, showAll);
        // What needs a decision is next to the question, however long the plan is.
        ConsequenceText.print(
                terminal,
                consequences.groups().stream()
                        .filter(group -> !omitted.contains(group.type()))
                        .toList(),
                hasHeadings);
        printGrants();
    }

    /** Every right that the plan grants, however many there are; first those that amount to cluster-admin. */
    private void printGrants() {
        if (broad.isEmpty() && narrow.isEmpty()) {
            return;
        }
        terminal.line("");
        terminal.say(RestoreCommandMessage.RESTORE_GRANTS);
        broad.forEach(grant -> terminal.paragraph(Colour.RED, grant));
        narrow.forEach(terminal::paragraph);
    }

    private void printHeader() {
        PlanHeader header = plan.header();
        printTitle(header);
        var facts = new ArrayList<String>();
        header.sourceTime()
                .filter(_ -> !ofItself)
                .ifPresent(time -> facts.add(terminal.text(RestoreCommandMessage.RESTORE_SOURCE_TIME, time)));
        List<String> arguments = RestoreArguments.of(header.options());
        if (!arguments.isEmpty()) {
            facts.add(terminal.text(RestoreCommandMessage.RESTORE_WITH, String.join(" ", arguments)));
        }
        if (!facts.isEmpty()) {
            terminal.paragraph(String.join(". ", facts));
        }
        header.notes().stream()
                .filter(PlanText::isOrigin)
                .forEach(note -> terminal.paragraph(note.in(terminal.locale())));
        if (!header.listsConsequences()) {
            terminal.paragraph(Colour.YELLOW, terminal.text(ApplyMessage.CONSEQUENCES_NOT_LISTED));
        }
        for (String what : incomplete) {
            terminal.paragraph(Colour.RED, terminal.text(RestoreCommandMessage.RESTORE_UNREAD, what));
        }
        if (!incomplete.isEmpty()) {
            terminal.paragraph(Colour.RED, terminal.text(RestoreCommandMessage.RESTORE_PLAN_INCOMPLETE));
        }
        for (Reason obstacle : header.obstacles()) {
            terminal.paragraph(Colour.RED, obstacle.in(terminal.locale()));
        }
        if (header.overwritesData()) {
            return;
        }
        terminal.say(
                RestoreCommandMessage.RESTORE_WILL,
                header.count(Action.CREATE),
                header.count(Action.CHANGE),
                header.count(Action.DELETE),
                header.count(Action.SAME));
    }

    /** Which source, how old it is, and whether it was taken from the target. */
    private void printTitle(PlanHeader header) {
        if (ofItself) {
            terminal.say(RestoreCommandMessage.RESTORE_PLAN_OF_ITSELF, target(header));
            return;
        }
        String source = header.source()
                + header.sourceTime()
                        .map(time -> " (" + TimeFormat.ago(terminal, Duration.between(time, Instant.now())) + ")")
                        .orElse("");
        if (header.sameCluster()) {
            terminal.say(
                    RestoreCommandMessage.RESTORE_SAME_CLUSTER,
                    source,
                    header.target().context());
        } else if (header.otherCluster()) {
            terminal.paragraph(
                    Colour.YELLOW, terminal.text(RestoreCommandMessage.RESTORE_OTHER_CLUSTER, source, target(header)));
        } else {
            terminal.say(RestoreCommandMessage.RESTORE_UNKNOWN_CLUSTER, source, target(header));
        }
    }

    private void printNotes(Set<Message> omitted) {
        PlanHeader header = plan.header();
        header.notes().stream()
                .filter(note -> !omitted.contains(note.message()))
                .filter(note ->
                        !note.message().concernsLaterUse() && !note.message().isAboutDump() && !isOrigin(note))
                // Only another cluster is likely to lack the cluster-scoped objects of the source.
                .filter(note -> note.message() != RestoreMessage.CLUSTER_SCOPE || !header.sameCluster() || isDetailed())
                .forEach(note -> terminal.say(RestoreCommandMessage.RESTORE_NOTE, note.in(terminal.locale())));
        if (header.writes() == 0) {
            DataText.printDumps(terminal, header.notes());
        } else {
            DataText.nameDumps(terminal, header.notes());
        }
    }

    private boolean isDetailed() {
        return showAll || terminal.isVerbose();
    }

    /** Whether a note names the restore that this one undoes or starts, or the backup that overwrites a volume. */
    private static boolean isOrigin(Reason note) {
        return note.message() == RestoreMessage.UNDOES
                || note.message() == RestoreMessage.STARTS
                || note.message() == RestoreMessage.OVERWRITES;
    }

    private void skip(PlanEntry entry) {
        // The consequences name the objects that are held back.
        if (entry.action() == Action.SKIP
                && entry.changes().isEmpty()
                && entry.consequences().isEmpty()) {
            String why =
                    entry.reason().map(reason -> reason.in(terminal.locale())).orElse("");
            skipped.merge(List.of(entry.kind().resourceName(), why), 1L, Long::sum);
        }
    }

    private void printSkipped() {
        skipped.entrySet().stream()
                .limit(MOST_LINES)
                .forEach(entry -> terminal.say(
                        RestoreCommandMessage.RESTORE_SKIPPED,
                        entry.getValue(),
                        entry.getKey().getFirst(),
                        entry.getKey().getLast()));
        var leftOut = new HashMap<>(plan.header().leftOut());
        leftOut.keySet().removeIf(reason -> reason.isRecreated() && !isDetailed());
        if (!leftOut.isEmpty()) {
            terminal.say(CommandMessage.DUMP_LEFT_OUT, LeftOutCounts.text(terminal, leftOut));
        }
    }

    private void printSummary() {
        PlanHeader header = plan.header();
        if (header.writes() == 0 || header.overwritesData()) {
            return;
        }
        if (consequences.indirectDeletions() > 0) {
            terminal.paragraph(
                    Colour.RED, terminal.text(ApplyMessage.INDIRECT_DELETIONS, consequences.indirectDeletions()));
        }
        if (header.count(Action.CHANGE) + header.count(Action.DELETE) > 0) {
            terminal.say(RestoreCommandMessage.RESTORE_SAVED_FIRST);
        }
        if (!ofItself && !header.options().has(RestoreFlag.STOPPED) && consequences.startsWorkloads()) {
            terminal.say(RestoreCommandMessage.RESTORE_STOPPED_HINT);
        } else if (consequences.isIrreversible()) {
            terminal.say(ApplyMessage.CONSEQUENCES_IRREVERSIBLE);
        }
    }

    /** The source of a plan. An undo or a start names its restore, because it reads files that the user has never seen. */
    static String source(Terminal terminal, PlanHeader header) {
        return header.notes().stream()
                .filter(note -> note.message() == RestoreMessage.UNDOES || note.message() == RestoreMessage.STARTS)
                .findFirst()
                .map(note -> terminal.text(
                        note.message() == RestoreMessage.UNDOES
                                ? RestoreCommandMessage.RESTORE_UNDO_OF
                                : RestoreCommandMessage.RESTORE_START_OF,
                        note.arguments().toArray()))
                .orElse(header.origin());
    }

    /** The target of a plan: its context, and the address of its API server if it is a running cluster. */
    static String target(PlanHeader header) {
        String context = Terminal.printable(header.target().context());
        String server = header.target().server();
        return server.isEmpty() ? context : context + " (" + server + ")";
    }

    /** How many objects of each kind a plan creates, changes, deletes and leaves alone. */
    private static final class KindTable {

        private final Map<String, Map<Action, Long>> kinds = new LinkedHashMap<>();

        void count(PlanEntry entry) {
            kinds.computeIfAbsent(entry.kind().resourceName(), _ -> new EnumMap<>(Action.class))
                    .merge(entry.action(), 1L, Long::sum);
        }

        /**
         * The lines of the table, with a column for each action that the plan has.
         *
         * @param all whether kinds without anything to do have a line too
         */
        List<String> lines(Terminal terminal, PlanHeader header, boolean all) {
            // The sections list every object of a small plan, so its table would only repeat them.
            if (kinds.isEmpty() || (!all && header.entries() - header.count(Action.SAME) <= Section.FEW)) {
                return List.of();
            }
            List<Action> columns = Stream.of(Action.values())
                    .filter(action -> action == Action.CREATE || header.count(action) > 0)
                    .toList();
            var table = new TextTable(1);
            var headings = new ArrayList<String>();
            headings.add(terminal.text(RestoreCommandMessage.RESTORE_COLUMN_KIND));
            columns.forEach(action -> headings.add(heading(terminal, action)));
            table.row(headings);
            for (var kind : kinds.entrySet()) {
                Map<Action, Long> counts = kind.getValue();
                if (!all && counts.keySet().equals(Set.of(Action.SAME))) {
                    continue;
                }
                var row = new ArrayList<String>();
                row.add(Terminal.printable(kind.getKey()));
                columns.forEach(action ->
                        row.add(counts.containsKey(action) ? counts.get(action).toString() : "-"));
                table.row(row);
            }
            return table.lines();
        }

        private static String heading(Terminal terminal, Action action) {
            return terminal.text(RestoreCommandMessage.valueOf("RESTORE_COLUMN_" + action.name()));
        }
    }

    /** The entries of a plan with the same action; only the first lines, unless the user wants all. */
    private static final class Section {

        /** Up to so many creations are listed; a longer list would only repeat the source. */
        private static final int FEW = 20;

        private final Terminal terminal;
        private final Action action;
        private final Message heading;
        private final List<String> lines = new ArrayList<>();
        private long unlisted;

        Section(Terminal terminal, Action action, Message heading) {
            this.heading = heading;
            this.terminal = terminal;
            this.action = action;
        }

        /** Keeps the lines of an entry, if it belongs to this section. */
        void offer(PlanEntry entry) {
            if (!belongs(entry)) {
                return;
            }
            if (lines.size() >= MOST_LINES) {
                unlisted++;
            } else {
                lines(entry).stream().limit(MOST_LINES).forEach(lines::add);
            }
        }

        /** Prints the lines that were kept. */
        void print(Plan plan, boolean hasHeading) {
            if (lines.isEmpty() || (action == Action.CREATE && plan.header().count(Action.CREATE) > FEW)) {
                return;
            }
            if (hasHeading) {
                heading();
            }
            lines.forEach(terminal.out()::println);
            if (unlisted > 0) {
                terminal.say(RestoreCommandMessage.RESTORE_AND_MORE, unlisted);
            }
        }

        /** Prints the whole section, straight from the plan. */
        void printAll(Plan plan) {
            var first = new boolean[] {true};
            if (plan.header().count(action) > 0) {
                plan.entries((entry, _) -> {
                    if (belongs(entry)) {
                        if (first[0]) {
                            heading();
                            first[0] = false;
                        }
                        lines(entry).forEach(terminal.out()::println);
                    }
                });
            }
        }

        private void heading() {
            terminal.line("");
            terminal.say(heading);
        }

        /** Whether an entry belongs here. Skipped objects without a difference are only counted, see {@link PlanText#skipped}. */
        private boolean belongs(PlanEntry entry) {
            return entry.action() == action
                    && !entry.isDataOnly()
                    && (action != Action.SKIP || !entry.changes().isEmpty());
        }

        private List<String> lines(PlanEntry entry) {
            var result = new ArrayList<String>();
            String object = entry.target().toString();
            String how = entry.updateStrategy()
                    .map(way -> " (" + strategy(way) + ")")
                    .orElse("");
            String why = entry.reason()
                    .filter(reason -> reason.message() != RestoreMessage.DIFFERS)
                    .map(reason -> ": " + reason.in(terminal.locale()))
                    .orElse("");
            for (String line : terminal.wrapped(Terminal.printable(sign() + " " + object + how + why))) {
                result.add(
                        switch (action) {
                            case CREATE -> Colour.GREEN.of(terminal, line);
                            case CHANGE, SKIP -> Colour.YELLOW.of(terminal, line);
                            case CANNOT, DELETE -> Colour.RED.of(terminal, line);
                            case SAME -> line;
                        });
            }
            entry.changes()
                    .forEach(change -> result.add(
                            FieldLine.of(terminal, change.path(), change.before(), change.after(), change.lines())));
            return result;
        }

        private String strategy(UpdateStrategy how) {
            return switch (how) {
                case MERGE, REPLACE, RECREATE -> how.code();
                case PATCH_NODE -> terminal.text(RestoreCommandMessage.RESTORE_HOW_NODE);
                case REBIND_VOLUME -> terminal.text(RestoreCommandMessage.RESTORE_HOW_REPOINT);
            };
        }

        private String sign() {
            return switch (action) {
                case CREATE -> "+";
                case CHANGE -> "~";
                case DELETE -> "-";
                case CANNOT -> "!";
                case SAME, SKIP -> "=";
            };
        }
    }
}
