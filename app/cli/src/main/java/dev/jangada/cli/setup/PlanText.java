package dev.jangada.cli.setup;

import dev.jangada.backup.protection.State;
import dev.jangada.cli.terminal.KeyValueList;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.operations.setup.SetupPlan;
import dev.jangada.operations.setup.SetupSummary;
import dev.jangada.problem.LocalizedMessage;
import java.nio.file.Files;
import java.util.List;

/** Prints the plan of a setup. */
record PlanText(Terminal terminal, SetupPlan plan) {

    void print() {
        SetupSummary summary = plan.summary();
        terminal.line("");
        var facts = new KeyValueList(terminal);
        facts.add(SetupCommandMessage.CLUSTER, plan.name());
        facts.add(SetupCommandMessage.SETTINGS, plan.file().toString());
        if (Files.exists(plan.file())) {
            facts.add(
                    SetupCommandMessage.ADDED,
                    plan.addedKeys().isEmpty()
                            ? terminal.text(SetupCommandMessage.NOTHING)
                            : String.join(", ", plan.addedKeys()));
        }
        facts.add(
                SetupCommandMessage.REPOSITORY,
                terminal.text(
                        plan.createsRepository()
                                ? SetupCommandMessage.NEW_REPOSITORY
                                : SetupCommandMessage.EXISTING_REPOSITORY,
                        summary.repository()));
        facts.add(SetupCommandMessage.RETENTION, terminal.text(summary.retention()));
        facts.print();
        terminal.line("");

        var table = new TextTable(3, 2);
        summary.rows()
                .forEach(row -> table.row(List.of(
                        terminal.text(row.layer().title()),
                        terminal.text((row.isOn() ? State.ON : State.OFF).title()),
                        Terminal.printable(terminal.text(row.detail())))));
        terminal.print(table);

        summary.gaps().forEach(this::note);
        unprotectedDatabases();
        summary.notes().forEach(this::note);
    }

    void unprotectedDatabases() {
        for (LocalizedMessage advice : plan.summary().unprotectedDatabases()) {
            List<String> lines = advice.in(terminal.locale()).lines().toList();
            terminal.line("");
            terminal.paragraph("* " + lines.getFirst());
            lines.stream().skip(1).forEach(line -> terminal.line("    " + Terminal.printable(line)));
        }
    }

    void note(LocalizedMessage note) {
        note(terminal, note);
    }

    static void note(Terminal terminal, LocalizedMessage note) {
        terminal.line("");
        terminal.paragraph("* " + terminal.text(note));
    }
}
