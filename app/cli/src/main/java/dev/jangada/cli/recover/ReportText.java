package dev.jangada.cli.recover;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.hosts.SshCommand;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.operations.recover.Recover;
import dev.jangada.problem.Message;
import dev.jangada.recovery.proof.Check;
import dev.jangada.recovery.step.RecoveryReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the report of a recovery says.
 *
 * @param command turns words into a command line for the same cluster
 */
record ReportText(Terminal terminal, RecoveryReport report, Recover recover, Function<List<String>, String> command) {

    ReportLayout layout() {
        return new ReportLayout(
                terminal,
                report.plan(),
                text(verdict(), report.whole()),
                report.steps(),
                List.of(
                        etcdFacts(),
                        ReportLayout.checks(terminal, report.checks()),
                        ReportLayout.undone(terminal, report.undone()),
                        report.recovered()
                                .map(data -> new RecoveredDataText(terminal, data).report())
                                .orElse(List.of()),
                        goneHosts(),
                        oldData()));
    }

    private RecoverMessage verdict() {
        List<Check> checks = report.checks();
        if (report.hasFailedChecks()) {
            return RecoverMessage.REPORT_CHECKS_FAILED;
        }
        if (checks.stream().noneMatch(check -> check.subject() == Check.Subject.DATA && check.isOk())) {
            return RecoverMessage.REPORT_ONLY_ETCD;
        }
        if (checks.stream().anyMatch(check -> check.subject() == Check.Subject.WORKLOADS && !check.isOk())) {
            return RecoverMessage.REPORT_ONLY_CONTROL_PLANE;
        }
        return checks.stream().allMatch(Check::isOk)
                ? RecoverMessage.REPORT_WORKS
                : RecoverMessage.REPORT_WORKS_AS_CHECKED;
    }

    private List<String> etcdFacts() {
        var facts = new ArrayList<String>();
        report.start()
                .ifPresent(start -> facts.add(text(
                        RecoverMessage.REPORT_REVISIONS,
                        Long.toString(start.restoredRevision()),
                        Long.toString(start.revision()))));
        facts.add(text(
                RecoverMessage.REPORT_EQUAL,
                report.plan().members().size(),
                Long.toString(report.data().hash()),
                Long.toString(report.data().revision())));
        if (!report.renewal().renewed().isEmpty()) {
            facts.add(text(
                    RecoverMessage.REPORT_LEASES,
                    String.join(", ", report.renewal().renewed())));
        }
        if (!report.renewal().missing().isEmpty()) {
            facts.add(text(
                    RecoverMessage.REPORT_MISSING,
                    String.join(", ", report.renewal().missing())));
        }
        return facts.stream().map(fact -> "* " + fact).toList();
    }

    /** What the remaining members survive, and how to get back to the full number. */
    private List<String> goneHosts() {
        List<Host> gone = recover.hosts().all().stream()
                .filter(host -> report.plan().gone().contains(host.name()))
                .toList();
        if (gone.isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<>(List.of(
                text(RecoverMessage.REPORT_TOLERANCE, report.plan().members().size(), report.toleratedFailures())));
        for (Host host : gone) {
            lines.add("");
            // A host that is only switched off keeps its member during "rejoin", and catches up by itself.
            if (host.roles().contains(HostRole.ETCD)
                    && report.listedMembers() == report.plan().members().size()) {
                lines.add("* "
                        + text(
                                RecoverMessage.REPORT_REJOIN,
                                host.name(),
                                command.apply(List.of("recover", "rejoin", host.name()))));
            }
            lines.add("* "
                    + text(
                            recover.hasInventory()
                                    ? RecoverMessage.REPORT_REPLACE_KUBESPRAY
                                    : RecoverMessage.REPORT_REPLACE_KUBEADM,
                            host.name()));
        }
        return lines;
    }

    /** Commands that delete old data are only given where the cluster is known to have all of it. */
    private List<String> oldData() {
        var lines = new ArrayList<String>();
        Map<String, List<String>> kept = new LinkedHashMap<>(report.oldData());
        kept.keySet().removeIf(report::isSuperseded);
        if (!kept.isEmpty()) {
            lines.addAll(List.of("", text(RecoverMessage.REPORT_KEEP), ""));
            lines.addAll(places(kept));
        }
        if (kept.size() < report.oldData().size()) {
            lines.addAll(List.of("", text(RecoverMessage.REPORT_LEFTOVERS), ""));
            report.oldData().forEach((host, directories) -> {
                if (!kept.containsKey(host)) {
                    SshCommand ssh = recover.hosts().get(host).sshCommand();
                    directories.forEach(
                            directory -> lines.add(ReportLayout.INDENT + ssh.asRoot("rm", "-rf", directory)));
                }
            });
        }
        report.localCopy()
                .ifPresent(copy -> lines.addAll(List.of(
                        "",
                        text(RecoverMessage.LOCAL_COPY, report.plan().survivor().orElseThrow(), copy))));
        return lines.stream().skip(1).toList();
    }

    /** Directories with their hosts, one on each line. */
    static List<String> places(Map<String, List<String>> directories) {
        return directories.entrySet().stream()
                .flatMap(host -> host.getValue().stream()
                        .map(directory -> ReportLayout.INDENT + host.getKey() + ": " + directory))
                .toList();
    }

    private String text(Message message, @Nullable Object... arguments) {
        return terminal.text(message, arguments);
    }
}
