package dev.jangada.cli.cluster;

import dev.jangada.cli.terminal.Colour;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kubespray.check.Finding;
import dev.jangada.kubespray.check.text.CheckMessage;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.plan.PlanMessage;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Severity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Prints findings: severity and sentence, what to do in the next line, and then host, file and ID. */
final class FindingsText {

    private FindingsText() {}

    /**
     * Prints a line that counts the findings, and then all of them.
     *
     * @param withHosts whether the hosts were checked too
     */
    static void print(Terminal terminal, PlannedCluster cluster, List<Finding> findings, boolean withHosts) {
        if (findings.isEmpty()) {
            terminal.say(
                    withHosts ? ClusterMessage.CHECK_GOOD_WITH_HOSTS : ClusterMessage.CHECK_GOOD,
                    cluster.hosts().size(),
                    cluster.release());
            return;
        }
        long errors = errors(findings);
        terminal.paragraph(
                terminal.text(ClusterMessage.CHECK_FOUND, errors, findings.size() - errors, cluster.release())
                        + (errors > 0 ? " " + terminal.text(ClusterMessage.CHECK_REFUSED) : ""));
        terminal.line("");
        list(terminal, findings);
        howToIgnore(terminal, findings);
    }

    /**
     * Prints the errors of an inventory that is about to be written.
     *
     * @throws Problem if there are any
     */
    static void refuseToWrite(Terminal terminal, List<Finding> findings) {
        list(
                terminal,
                findings.stream()
                        .filter(finding -> finding.severity() == Severity.ERROR || finding.isIgnored())
                        .toList());
        howToIgnore(terminal, findings);
        terminal.out().flush();
        if (errors(findings) > 0) {
            throw new Problem(ExitCode.REFUSED, PlanMessage.NOT_WRITTEN);
        }
    }

    private static void list(Terminal terminal, List<Finding> findings) {
        int width = Arrays.stream(Severity.values())
                .mapToInt(severity -> word(terminal, severity).length())
                .max()
                .orElse(0);
        for (Finding finding : findings) {
            String word = word(terminal, finding.severity());
            String padding = " ".repeat(width - word.length() + 2);
            terminal.wrapped(colour(finding.severity()).of(terminal, word)
                            + padding
                            + Terminal.printable(finding.sentence(terminal.locale())))
                    .forEach(terminal.out()::println);
            terminal.paragraph(" ".repeat(width + 2) + finding.fix(terminal.locale()));
            List<String> details = details(terminal, finding);
            if (!details.isEmpty()) {
                terminal.paragraph(" ".repeat(width + 2) + "(" + String.join(", ", details) + ")");
            }
        }
    }

    private static void howToIgnore(Terminal terminal, List<Finding> findings) {
        findings.stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .findFirst()
                .ifPresent(error -> terminal.say(CheckMessage.HOW_TO_IGNORE, error.selector()));
    }

    private static List<String> details(Terminal terminal, Finding finding) {
        var details = new ArrayList<String>();
        finding.host()
                .filter(host -> !List.of(finding.sentence(terminal.locale()).split("[\\s,:;()\"]+|\\.(?= |$)", -1))
                        .contains(host))
                .ifPresent(host -> details.add(terminal.text(CheckMessage.AT_HOST, host)));
        finding.file().ifPresent(file -> details.add(terminal.text(CheckMessage.AT_FILE, shortened(file))));
        if (finding.isIgnored() || finding.severity() == Severity.ERROR) {
            details.add(terminal.text(
                    finding.isIgnored() ? CheckMessage.AT_IGNORED : CheckMessage.AT_ID, finding.selector()));
        }
        return details;
    }

    /** A path relative to the working directory, if it is below it. */
    static Path shortened(Path file) {
        Path workingDirectory = Path.of("").toAbsolutePath();
        return file.startsWith(workingDirectory) ? workingDirectory.relativize(file) : file;
    }

    /** How many findings say that an install would fail or do harm. */
    static long errors(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .count();
    }

    private static String word(Terminal terminal, Severity severity) {
        return terminal.text(
                switch (severity) {
                    case ERROR -> ClusterMessage.ERROR;
                    case WARNING -> ClusterMessage.WARNING;
                    case NOTE -> ClusterMessage.NOTE;
                });
    }

    private static Colour colour(Severity severity) {
        return switch (severity) {
            case ERROR -> Colour.RED;
            case WARNING -> Colour.YELLOW;
            case NOTE -> Colour.GREEN;
        };
    }
}
