package dev.jangada.server.pages.changes;

import static dev.jangada.server.frame.PageParts.button;
import static dev.jangada.server.frame.PageParts.commandBox;
import static dev.jangada.server.frame.PageParts.details;
import static dev.jangada.server.frame.PageParts.h1;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.section;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.incident.Incident;
import dev.jangada.backup.incident.IncidentMessage;
import dev.jangada.backup.incident.LogSummary;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.RecordedChanges;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** The mass deletions in a log, each with links to restore its last good moment. */
public record IncidentList(LocaleFormat format, ClusterData data, LogSummary summary) {

    private static final int MAX_OPEN = 3;
    private static final int MAX_LISTED = 50;

    /** More names would not fit into an address; the form then lists the namespaces that differ. */
    private static final int MAX_LINKED_NAMES = 50;

    /**
     * The note on the overview about the newest of some incidents.
     *
     * @param isHeadline whether the headline of the page names it already
     */
    public Html note(List<Incident> unhandled, boolean isHeadline) {
        Incident newest = unhandled.getFirst();
        return Note.WARN.section(
                "incident",
                isHeadline ? ChangesPageMessage.RESTORE_IT : newest.title(),
                facts(newest),
                tag(
                        "p.actions",
                        summary.source(newest.lastGood())
                                .map(source -> button(restore(newest, source), ChangesPageMessage.PLAN_RESTORE)),
                        link(Section.CHANGES.address(), text(ChangesPageMessage.SEE_ALL, unhandled.size() - 1))));
    }

    /** @param isAllKnown whether everything up to now was recorded and could be read */
    Html headline(boolean isAllKnown) {
        List<Incident> all = summary.incidents();
        if (all.isEmpty()) {
            return (isAllKnown ? Mark.OK : Mark.UNKNOWN).headline(ChangesPageMessage.NO_INCIDENTS);
        }
        Instant newest = all.getFirst().started();
        Html text = text(ChangesPageMessage.INCIDENT_COUNT, all.size(), format.moment(newest));
        boolean isOpen = all.stream()
                .anyMatch(incident -> summary.restored(incident).isEmpty()
                        && incident.started().isAfter(format.now().minus(RecordedChanges.RECENT)));
        return isOpen ? Mark.WARN.headline(text) : h1(text);
    }

    Html all() {
        List<Incident> all = summary.incidents();
        int open = Math.min(all.size(), MAX_OPEN);
        List<Incident> older = all.subList(open, Math.min(all.size(), MAX_LISTED));
        return when(
                !all.isEmpty(),
                section(
                        "incidents",
                        ChangesPageMessage.INCIDENTS,
                        list(all.subList(0, open)),
                        when(
                                !older.isEmpty(),
                                details(
                                        false,
                                        text(ChangesPageMessage.OLDER, older.size(), all.size() - open - older.size()),
                                        list(older)))));
    }

    private Html list(List<Incident> incidents) {
        return tag(
                "ul.todo.incidents",
                each(
                        incidents,
                        incident -> tag(
                                "li",
                                (summary.restored(incident).isPresent() ? Mark.BACK : Mark.WARN).icon(),
                                tag("div", tag("h3", incident.title()), facts(incident), actions(incident)))));
    }

    private Html facts(Incident incident) {
        return Html.all(
                p(
                        text(ChangesPageMessage.STARTED, format.exactMoment(incident.started())),
                        " ",
                        incident.countsSentence()),
                each(incident.remarks(), remark -> p(remark)));
    }

    private Html actions(Incident incident) {
        String namespace =
                incident.namespaces().size() == 1 && incident.clusterResources().isEmpty()
                        ? incident.namespaces().getFirst()
                        : "";
        Html lastGood = p(
                ChangesPageMessage.LAST_GOOD,
                " ",
                link(
                        SelectedMoment.address(incident.lastGood(), ChangeChart.ID),
                        text(ChangesPageMessage.REVISION, Long.toString(incident.lastGoodRevision()))));
        if (summary.restored(incident).isPresent()) {
            return Html.all(
                    p(text(
                            IncidentMessage.RESTORED,
                            format.exactMoment(summary.restored(incident).get()))),
                    when(summary.isRestorable(incident), lastGood));
        }
        return summary.source(incident.lastGood())
                .map(source -> Html.all(
                        lastGood,
                        SelectedMoment.buttons(source, restore(incident, source), namespace),
                        commandBox(data.changes().restoreCommand(incident, summary))))
                .orElseGet(() -> p(IncidentMessage.NOT_RESTORABLE));
    }

    /** The form restores cluster-scoped objects beside namespaces only if kinds are named. */
    private static Address restore(Incident incident, String source) {
        List<String> kinds = incident.clusterResources().isEmpty()
                ? List.of()
                : Stream.of(
                                incident.clusterResources(),
                                incident.deletedCrds(),
                                incident.counts().keySet(),
                                incident.affectsVolumes() ? List.of("persistentvolumes") : List.<String>of())
                        .flatMap(names -> names.stream())
                        .distinct()
                        .toList();
        Address form = Section.RESTORE.address().with("from", source);
        return incident.namespaces().size() + kinds.size() > MAX_LINKED_NAMES
                ? form
                : form.with("namespace", String.join(",", incident.namespaces()))
                        .with("kinds", String.join(",", kinds));
    }
}
