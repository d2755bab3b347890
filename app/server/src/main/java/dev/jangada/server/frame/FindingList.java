package dev.jangada.server.frame;

import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;

import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.ClusterChange;
import dev.jangada.backup.status.NextStep;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.Problem;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import java.util.List;
import java.util.Optional;

/** What {@code jangada status} has found, with what to do about it. */
public final class FindingList {

    private FindingList() {}

    /** The findings in their order. */
    public static Html of(LocaleFormat format, List<StatusFinding> findings) {
        return tag(
                "ul.todo",
                each(
                        findings,
                        finding -> tag(
                                "li",
                                mark(finding).icon(),
                                tag("div", Sentences.headed(format.text(finding.sentence()))),
                                finding.next().map(FindingList::nextStep))));
    }

    /** A problem in the form of a finding, for a page that reads no status. */
    public static Html failure(LocaleFormat format, Problem problem) {
        return tag("ul.todo", tag("li", Mark.BAD.icon(), tag("div", p(format.text(problem)))));
    }

    /** The warning that the newest backups were taken from another cluster; nothing if they were not. */
    public static Html clusterChange(Optional<ClusterChange> unconfirmed) {
        return unconfirmed.map(change -> p(Mark.WARN.with(change.problem()))).orElse(Html.NONE);
    }

    /** The symbol of a finding: red for lost or unreachable backups too, and gray for what was not checked. */
    public static Mark mark(StatusFinding finding) {
        if (finding.isUnknown()) {
            return Mark.UNKNOWN;
        }
        return switch (finding.severity()) {
            case ERROR -> Mark.BAD;
            case WARNING -> finding.isIncident() && finding.area() == StatusFinding.Area.BACKUPS ? Mark.BAD : Mark.WARN;
            case NOTE -> finding.isIncident() ? Mark.WARN : Mark.UNKNOWN;
        };
    }

    private static Html nextStep(NextStep step) {
        return switch (step) {
            case NextStep.RestoreNamespaces(String source, List<String> names) ->
                nextStep(
                        Section.RESTORE
                                .address()
                                .with("from", source)
                                .with("namespace", names.size() == 1 ? names.getFirst() : ""),
                        FrameMessage.GO_RESTORE);
            case NextStep.Compare(String source) ->
                nextStep(Section.compare(source, SourceName.LIVE), FrameMessage.GO_COMPARE);
            case NextStep.OpenBackup(Backup backup) ->
                nextStep(
                        Section.backup(backup),
                        text(FrameMessage.GO_BACKUP, backup.id().brief()));
            case NextStep.OpenDrill(EvidenceEntry drill) -> nextStep(Section.drill(drill), FrameMessage.GO_DRILL);
            case NextStep.CreateBackup _ -> nextStep(Address.of("backups", "create"), FrameMessage.GO_CREATE);
            case NextStep.OpenRestore(String id) -> nextStep(Address.of("restore", id), FrameMessage.GO_RESUME);
            case NextStep.OpenRecovery _ -> nextStep(Address.of("hosts", "recovery"), FrameMessage.GO_RECOVERY);
        };
    }

    private static Html nextStep(Address page, Object label) {
        return tag("a.button.go", attr("href", page), label);
    }
}
