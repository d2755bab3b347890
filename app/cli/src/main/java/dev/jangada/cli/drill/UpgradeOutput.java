package dev.jangada.cli.drill;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.terminal.Colour;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.drill.upgrade.Difference;
import dev.jangada.drill.upgrade.UpgradeReport;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.Message;
import dev.jangada.problem.Severity;
import java.util.List;
import java.util.Locale;

/** The report of an upgrade rehearsal, as text or JSON. */
final class UpgradeOutput {

    /** Without {@code -v}. */
    private static final int MAX_NAMES = 3;

    private UpgradeOutput() {}

    /** Prints the verdict, then the differences by severity, then what was not checked. */
    static void print(Terminal terminal, UpgradeReport report) {
        int blockers = report.differences(Severity.ERROR).size();
        int warnings = report.differences(Severity.WARNING).size();
        switch (report.verdict()) {
            case PASSED ->
                terminal.paragraph(
                        warnings == 0 ? Colour.GREEN : Colour.YELLOW,
                        terminal.text(DrillCommandMessage.UPGRADE_PASSED, report.from(), report.to(), warnings));
            case FAILED ->
                terminal.paragraph(
                        Colour.RED,
                        terminal.text(DrillCommandMessage.UPGRADE_BLOCKED, report.from(), report.to(), blockers));
            case COULD_NOT_RUN ->
                terminal.paragraph(
                        Colour.YELLOW, terminal.text(DrillCommandMessage.UPGRADE_NOT_RUN, report.from(), report.to()));
        }
        if (report.objects() > 0) {
            terminal.say(DrillCommandMessage.UPGRADE_OBJECTS, report.to(), report.objects());
        }
        report.etcd().ifPresent(version -> terminal.say(DrillCommandMessage.UPGRADE_ETCD, version));
        list(terminal, DrillCommandMessage.UPGRADE_BLOCKERS, texts(terminal, report, Severity.ERROR));
        list(
                terminal,
                DrillCommandMessage.UPGRADE_STOPPED,
                report.obstacle().map(terminal::text).stream().toList());
        list(terminal, DrillCommandMessage.UPGRADE_WARNINGS, texts(terminal, report, Severity.WARNING));
        list(terminal, DrillCommandMessage.UPGRADE_NOTES, texts(terminal, report, Severity.NOTE));
        list(
                terminal,
                DrillCommandMessage.UPGRADE_NOT_CHECKED,
                report.notChecked().stream().map(terminal::text).toList());
    }

    private static List<String> texts(Terminal terminal, UpgradeReport report, Severity severity) {
        return report.differences(severity).stream()
                .map(each -> text(terminal, each))
                .toList();
    }

    private static String text(Terminal terminal, Difference difference) {
        List<String> names = difference.objects().stream()
                .limit(terminal.isVerbose() ? Long.MAX_VALUE : MAX_NAMES)
                .toList();
        return names.isEmpty()
                ? terminal.text(difference.message())
                : terminal.text(
                        DrillCommandMessage.UPGRADE_AFFECTS,
                        terminal.text(difference.message()),
                        String.join(", ", names),
                        difference.count() - names.size());
    }

    private static void list(Terminal terminal, Message heading, List<String> texts) {
        if (!texts.isEmpty()) {
            terminal.line("");
            terminal.line(terminal.text(heading));
            texts.forEach(text -> terminal.paragraph("  * " + text.replaceAll("\\s*\\n\\s*", " ")));
        }
    }

    /** Its messages are English. */
    static ObjectNode json(UpgradeReport report) {
        ObjectNode json = Json.object()
                .put("verdict", report.verdict().code())
                .put("from", report.from())
                .put("to", report.to())
                .put("objects", report.objects());
        report.etcd().ifPresent(version -> json.put("etcdVersion", version));
        report.obstacle()
                .ifPresent(why ->
                        json.putObject("couldNotRun").put("code", why.code()).put("why", why.in(Locale.ENGLISH)));
        ArrayNode differences = json.putArray("differences");
        for (Difference each : report.differences()) {
            ObjectNode entry = differences
                    .addObject()
                    .put(
                            "severity",
                            each.severity() == Severity.ERROR
                                    ? "blocker"
                                    : each.severity().word())
                    .put("code", each.message().code())
                    .put("subject", each.subject())
                    .put("message", each.message().in(Locale.ENGLISH))
                    .put("count", each.count());
            each.objects().forEach(entry.putArray("objects")::add);
        }
        ArrayNode notChecked = json.putArray("notChecked");
        report.notChecked()
                .forEach(each ->
                        notChecked.addObject().put("code", each.code()).put("message", each.in(Locale.ENGLISH)));
        return json;
    }
}
