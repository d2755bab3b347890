package dev.jangada.server.pages.overview;

import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.section;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.EtcdStatus;
import dev.jangada.backup.status.OverallStatus;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.operations.source.CommandHints;
import dev.jangada.operations.status.DiagnosedStatus;
import dev.jangada.problem.Severity;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.server.frame.FindingList;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.ProtectionTable;
import dev.jangada.server.frame.Sentences;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What to do next: the causes, then the other findings. Without a diagnosis, general advice for a lost quorum comes first. */
final class NextSteps {

    private NextSteps() {}

    /** @param hasMassDeletion whether the page shows one, with its own next step */
    static Html of(
            LocaleFormat format,
            ClusterStatus status,
            Optional<DiagnosedStatus> diagnosed,
            CommandHints hints,
            boolean hasMassDeletion) {
        OverviewMessage heading = OverviewMessage.NEXT;
        Optional<Diagnosis> diagnosis = diagnosed
                .map(DiagnosedStatus::diagnosis)
                .filter(found -> !found.causes().isEmpty());
        List<Layer> off = status.protection().rows().stream()
                .filter(row ->
                        row.state() == State.OFF && row.next(hints::command).isPresent())
                .map(Protection.Row::layer)
                .toList();
        if (status.findings().isEmpty() && diagnosis.isEmpty() && off.isEmpty()) {
            return when(!hasMassDeletion, section("next", heading, p(OverviewMessage.NOTHING_TO_DO)));
        }
        // A recovery stops etcd on purpose, and planning another one is the wrong advice.
        boolean needsRecovery = Headline.isDown(status, StatusFinding.Area.ETCD)
                && status.findings().stream().noneMatch(NextSteps::isRecovery);
        List<StatusFinding> ordered = diagnosed.map(DiagnosedStatus::otherFindings).orElseGet(status::findings).stream()
                .sorted(Comparator.comparing(NextSteps::isRecovery)
                        .thenComparing(finding -> finding.severity() == Severity.ERROR)
                        .thenComparing(StatusFinding::isIncident)
                        .reversed())
                .toList();
        return section(
                "next",
                heading,
                diagnosis
                        .map(found -> CauseList.of(format, found, hints))
                        .orElseGet(() -> needsRecovery ? recovery(format, status, hints) : Html.NONE),
                ordered.isEmpty() ? Html.NONE : FindingList.of(format, ordered),
                // During an outage, nothing should distract from the repair.
                when(!off.isEmpty() && status.verdict() != OverallStatus.DOWN, turnOn(format, off)));
    }

    private static Html turnOn(LocaleFormat format, List<Layer> off) {
        return tag(
                "ul.todo",
                tag(
                        "li",
                        Mark.GONE.icon(),
                        tag(
                                "div",
                                tag("h3", OverviewMessage.TURN_ON),
                                p(text(OverviewMessage.ARE_OFF, ProtectionTable.names(format, off)))),
                        tag("a.button.go", attr("href", Address.here(ProtectionTable.ID)), OverviewMessage.SEE_HOW)));
    }

    private static boolean isRecovery(StatusFinding finding) {
        return finding.area() == StatusFinding.Area.RECOVERY && finding.isIncident();
    }

    private static Html recovery(LocaleFormat format, ClusterStatus status, CommandHints hints) {
        String answering = status.etcd().stream()
                .flatMap(etcd -> etcd.members().stream())
                .filter(member -> member.status().isPresent())
                .map(EtcdStatus.EtcdMember::label)
                .collect(Collectors.joining(", "));
        return tag(
                "ol.todo.order",
                List.of(
                        step(
                                OverviewMessage.RECOVER_FIRST,
                                format.text(
                                        OverviewMessage.RECOVER_FIRST_HINT, answering.isEmpty() ? 0 : 1, answering)),
                        step(OverviewMessage.RECOVER_BACK, format.text(OverviewMessage.RECOVER_BACK_HINT)),
                        step(
                                OverviewMessage.RECOVER_PLAN,
                                format.text(OverviewMessage.RECOVER_PLAN_HINT) + " "
                                        + hints.command("jangada", "recover", "plan"))));
    }

    private static Html step(OverviewMessage what, String how) {
        return tag("li", tag("div", tag("h3", what), Sentences.paragraph(how)));
    }
}
