package dev.jangada.cli.volumes.backup;

import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.BackupVolumes;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.volumes.plan.VolumePlan;
import dev.jangada.volumes.plan.VolumePlan.Copy;
import dev.jangada.volumes.plan.VolumePlan.Dump;
import dev.jangada.volumes.plan.VolumeSurvey;
import dev.jangada.volumes.schedule.VolumeRule;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada volumes plan}: shows how each PVC would be backed up, and why not if it cannot be. */
@Command(name = "plan")
public final class VolumesPlanCommand implements Callable<Integer> {
    private final Jangada jangada;

    @Mixin
    private HostAccessOptions hosts = new HostAccessOptions();

    @Mixin
    private OutputOption output = new OutputOption();

    public VolumesPlanCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Cluster cluster = hosts.applyTo(jangada.globals().cluster());
        VolumeSurvey survey = new BackupVolumes(cluster).plan();
        VolumePlan plan = survey.plan();
        Map<VolumeName, List<LocalizedMessage>> unprotected = survey.unprotected(
                cluster.settings().volumes().databaseCommands(),
                cluster.settings().volumes().hooks());
        boolean isEnabled = cluster.settings().volumes().enabled();
        Map<VolumeName, VolumeRule> rules = new BackupVolumes(cluster).rules(plan);
        if (output.isJson()) {
            JsonOutput.print(jangada.terminal(), VolumeJson.of(plan, rules, unprotected, isEnabled));
        } else {
            text(plan, rules, unprotected, isEnabled, cluster.api().overrides().namespaces());
        }
        return (plan.gaps().isEmpty() ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
    }

    private void text(
            VolumePlan plan,
            Map<VolumeName, VolumeRule> rules,
            Map<VolumeName, List<LocalizedMessage>> unprotected,
            boolean isEnabled,
            List<String> namespaces) {
        Terminal terminal = jangada.terminal();
        int volumes = plan.copies().size() + plan.dumps().size();
        terminal.say(
                VolumeTextMessage.PLAN_SUMMARY,
                plan.copies().size(),
                plan.dumps().size());
        if (volumes > 0) {
            terminal.line("");
            terminal.print(table(plan));
            VolumeRunView.explain(terminal, plan.copies().stream().map(Copy::consistency));
        }
        var notes = new VolumeNotes(terminal);
        rules.forEach((name, rule) -> notes.add(name, rule.reasons()));
        notes.print(VolumeTextMessage.TITLE_RULES);
        plan.copies().forEach(copy -> notes.add(copy.name(), copy.hooks()));
        notes.print(VolumeTextMessage.TITLE_HOOKS);
        plan.copies().stream()
                .filter(copy -> !copy.excludedPaths().isEmpty())
                .forEach(copy -> notes.add(
                        copy.name(),
                        List.of(LocalizedMessage.of(
                                VolumeTextMessage.EXCLUDED_PATHS,
                                Terminal.printable(String.join(", ", copy.excludedPaths()))))));
        notes.print(VolumeTextMessage.TITLE_EXCLUDED_PATHS);
        plan.copies().forEach(copy -> notes.add(copy.name(), VolumeJson.warnings(copy)));
        notes.print(VolumeTextMessage.TITLE_WARNINGS);
        unprotected.forEach(notes::add);
        notes.print(VolumeTextMessage.TITLE_UNPROTECTED);
        notes.print(VolumeTextMessage.TITLE_NOT_COVERED, plan.notCovered());
        notes.print(VolumeTextMessage.TITLE_UNREADABLE, plan.gaps());
        if (plan.copies().stream()
                .anyMatch(copy -> copy.consistency() == Consistency.LIVE || copy.consistency() == Consistency.PAUSED)) {
            terminal.line("");
            terminal.say(VolumeTextMessage.PLAN_LIVE);
        }
        if (!isEnabled && volumes > 0) {
            terminal.flush();
            var words = new ArrayList<>(List.of("jangada", "backup", "create", "--volumes"));
            namespaces.forEach(namespace -> words.addAll(List.of("-n", namespace)));
            words.addAll(hosts.arguments());
            terminal.hint(VolumeTextMessage.PLAN_NEXT, jangada.globals().followUp(words.toArray(String[]::new)));
        }
    }

    private TextTable table(VolumePlan plan) {
        Terminal terminal = jangada.terminal();
        var table = new TextTable(5);
        table.omitIfTooWide(1);
        table.row(List.of(terminal.text(VolumeTextMessage.PLAN_COLUMNS).split(",", -1)));
        for (Dump dump : plan.dumps()) {
            table.row(List.of(
                    Terminal.printable(dump.name().toString()),
                    "-",
                    VolumeMethod.DUMP.code(),
                    "-",
                    terminal.text(Consistency.DUMP.label(false))));
        }
        for (Copy copy : plan.copies()) {
            table.row(List.of(
                    copy.name().toString(),
                    copy.source().type(),
                    copy.method().code(),
                    copy.node().orElseGet(() -> terminal.text(VolumeTextMessage.HELPER_POD)),
                    terminal.text(copy.consistency().label(!copy.hooks().isEmpty()))));
        }
        return table;
    }
}
