package dev.jangada.cli.restore;

import dev.jangada.cli.terminal.Colour;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.operations.move.Move;
import dev.jangada.operations.move.MovePlan;
import dev.jangada.operations.move.MoveRequest;
import dev.jangada.operations.move.progress.MovePhase;
import dev.jangada.problem.Message;
import dev.jangada.restore.ConsequenceSummary;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.volumes.restore.LaterWrites;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The plans of a move and of going back, as text. */
record MovePlanText(Terminal terminal, Move move, boolean showAll) {

    /** What a restore of the objects alone would say, and the move takes care of. */
    static final Set<Message> NOT_OF_A_MOVE = Set.of(
            ConsequenceType.VOLUME_EMPTY,
            ConsequenceType.STOPPED,
            RestoreMessage.VOLUME_PROVISIONED,
            RestoreMessage.DESELECTED,
            RestoreMessage.CLUSTER_SCOPE);

    private static final int MAX_EXAMPLES = 3;

    void print(MovePlan plan, boolean switches) {
        MoveRequest request = move.request();
        terminal.say(
                RestoreCommandMessage.MOVE_PLAN,
                request.names(),
                move.sourceName(),
                move.targetName(),
                isOneCluster(move));
        if (!request.mappings().words().isEmpty()) {
            terminal.say(
                    RestoreCommandMessage.RESTORE_WITH,
                    "--map " + String.join(",", request.mappings().words()));
        }
        plan.objects().ifPresent(objects -> PlanText.printForMove(terminal, objects, showAll, NOT_OF_A_MOVE));
        printVolumes(plan.volumes());
        terminal.line("");
        terminal.say(
                switches ? RestoreCommandMessage.MOVE_STOPS_NOW : RestoreCommandMessage.MOVE_STOPS_LATER,
                move.sourceName(),
                plan.workloads().size());
        int most = ConsequenceText.maxObjects(showAll);
        plan.workloads().stream()
                .limit(most)
                .forEach(workload -> terminal.line("  " + ConsequenceText.item(workload, "")));
        if (plan.workloads().size() > most) {
            terminal.say(
                    RestoreCommandMessage.RESTORE_AND_MORE, plan.workloads().size() - most);
        }
        ConsequenceText.print(
                terminal,
                plan.ofStopping().stream()
                        .collect(Collectors.groupingBy(
                                each -> each.sentence(Locale.ENGLISH), TreeMap::new, Collectors.toList()))
                        .values()
                        .stream()
                        .map(alike -> new ConsequenceSummary.Group(alike, alike.size()))
                        .toList(),
                true);
        plan.warnings().forEach(warning -> terminal.paragraph(Colour.YELLOW, "* " + terminal.text(warning)));
        plan.obstacles().forEach(obstacle -> terminal.paragraph(Colour.RED, "! " + terminal.text(obstacle)));
        terminal.flush();
    }

    private void printVolumes(List<MovePlan.Volume> volumes) {
        if (volumes.isEmpty()) {
            return;
        }
        var table = new TextTable(4);
        table.row(List.of(terminal.text(RestoreCommandMessage.MOVE_COLUMNS).split("\\|")));
        volumes.forEach(volume -> table.row(List.of(
                Terminal.printable(volume.pvc().path()),
                terminal.text(
                        RestoreCommandMessage.MOVE_SIZE, terminal.size(volume.bytes()), volume.isMeasured() ? 1 : 0),
                Terminal.printable(volume.storageClass()),
                Terminal.printable(
                        volume.node().isEmpty()
                                ? volume.newClass()
                                : volume.newClass() + " (" + volume.node() + ")"))));
        terminal.line("");
        terminal.print(table);
    }

    /** Says what going back does, and which writes the source lacks. */
    void printBack(List<LaterWrites> writes, Move.Return way) {
        if (!move.mayTargetRun()) {
            terminal.say(
                    RestoreCommandMessage.MOVE_BACK_EARLY,
                    move.sourceName(),
                    move.hasBegunSwap() ? 2 : isOneCluster(move));
            return;
        }
        if (!move.canCarryData()) {
            terminal.say(RestoreCommandMessage.MOVE_BACK_CONTINUES);
        } else if (move.carriesData(way)) {
            terminal.say(
                    RestoreCommandMessage.MOVE_BACK_CARRIES, move.sourceName(), move.targetName(), isOneCluster(move));
        } else {
            terminal.say(
                    RestoreCommandMessage.MOVE_BACK_PLAN, move.sourceName(), move.targetName(), isOneCluster(move));
            terminal.paragraph(
                    Colour.RED,
                    terminal.text(
                            MoveEndWarning.MOVE_BACK_LOSES,
                            move.time(MovePhase.STARTING).orElseThrow(),
                            isOneCluster(move)));
        }
        for (LaterWrites volume : writes) {
            terminal.paragraph("  "
                    + volume.files()
                            .map(files -> terminal.text(
                                    RestoreCommandMessage.MOVE_WRITES,
                                    volume.name().toString(),
                                    files.count(),
                                    files.examples().stream()
                                            .limit(showAll ? Long.MAX_VALUE : MAX_EXAMPLES)
                                            .collect(Collectors.joining(", "))))
                            .orElseGet(() -> terminal.text(
                                    MoveEndWarning.MOVE_WRITES_UNKNOWN,
                                    volume.name().toString())));
        }
        terminal.flush();
    }

    /** As the number that a message chooses by. */
    static int isOneCluster(Move move) {
        return move.request().target().isEmpty() ? 1 : 0;
    }
}
