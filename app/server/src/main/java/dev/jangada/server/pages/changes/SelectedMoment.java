package dev.jangada.server.pages.changes;

import static dev.jangada.server.frame.Forms.textField;
import static dev.jangada.server.frame.PageParts.button;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.frame.PageParts.sign;
import static dev.jangada.server.frame.Tables.column;
import static dev.jangada.server.frame.Tables.columns;
import static dev.jangada.server.frame.Tables.rowHead;
import static dev.jangada.server.frame.Tables.td;
import static dev.jangada.server.frame.Tables.tr;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.incident.Incident;
import dev.jangada.backup.incident.IncidentMessage;
import dev.jangada.backup.incident.LogSummary;
import dev.jangada.backup.incident.LogSummary.Period;
import dev.jangada.backup.incident.ObjectChange;
import dev.jangada.backup.incident.ObjectName;
import dev.jangada.backup.moment.TimeError;
import dev.jangada.operations.source.PointInTime;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.Problem;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import java.time.Clock;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The moment that the address selects, with what can be done with it and the changes that led to it.
 *
 * @param time where the timeline is opened
 * @param point empty if the moment was not recorded, or not understood
 * @param refusal why there is no point
 */
record SelectedMoment(LogSummary summary, Instant time, Optional<Point> point, Html refusal) {

    static final String ID = "moment";

    /** A time or a revision, as after {@code backup:@}. */
    private static final String AT = "at";

    private static final String TIMELINE = "timeline";
    private static final int MAX_CHANGES = 25;

    static Address address(Instant time, String place) {
        return Section.CHANGES.address().with(AT, time.toString()).at(place);
    }

    static Address address(Point point, String place) {
        return Section.CHANGES
                .address()
                .with(AT, Long.toString(point.revision()))
                .with(TIMELINE, point.timeline())
                .at(place);
    }

    /** Reads the address; without a moment in it, the newest one is selected. The log is not empty. */
    static SelectedMoment of(PageContext context, LogSummary summary) {
        LocaleFormat format = context.format();
        ChangeLog log = summary.log();
        Point newest = log.storedUpTo().orElseThrow();
        String typed = context.request().parameter(AT).strip();
        if (typed.isEmpty()) {
            return of(summary, newest);
        }
        try {
            return switch (PointInTime.parse(typed, Clock.fixed(format.now(), format.zone()))
                    .orElse(null)) {
                case null -> refused(summary, newest.time(), text(ChangesPageMessage.NOT_A_TIME, typed));
                case PointInTime.Revision(long revision) -> {
                    String timeline = context.request().parameter(TIMELINE);
                    List<Point> found = timeline.isEmpty()
                            ? log.at(revision)
                            : log.at(timeline, revision).stream().toList();
                    yield found.size() == 1
                            ? of(summary, atIncident(summary, found.getFirst()))
                            : refused(
                                    summary,
                                    newest.time(),
                                    text(ChangesPageMessage.NO_SUCH_REVISION, typed, found.size()));
                }
                case PointInTime.Time(Instant time) -> at(format, summary, time);
                case PointInTime.Now _ -> of(summary, newest);
            };
        } catch (Problem problem) {
            return refused(summary, newest.time(), Html.all(problem));
        }
    }

    private static SelectedMoment at(LocaleFormat format, LogSummary summary, Instant time) {
        Period recorded = summary.recorded().orElseThrow();
        boolean isInside = time.isAfter(recorded.from()) && time.isBefore(recorded.until());
        return summary.at(time)
                .map(point -> of(summary, point))
                .orElseGet(() -> refused(
                        summary,
                        isInside ? time : recorded.until(),
                        text(ChangesPageMessage.NOT_RECORDED, format.exactMoment(time))));
    }

    /** A last good revision can be older than its incident, whose bar the user has clicked. */
    private static Point atIncident(LogSummary summary, Point point) {
        return summary.incidents().stream()
                .map(Incident::lastGood)
                .filter(good ->
                        good.revision() == point.revision() && good.timeline().equals(point.timeline()))
                .findFirst()
                .orElse(point);
    }

    private static SelectedMoment of(LogSummary summary, Point point) {
        return new SelectedMoment(summary, point.time(), Optional.of(point), Html.NONE);
    }

    private static SelectedMoment refused(LogSummary summary, Instant time, Html why) {
        return new SelectedMoment(summary, time, Optional.empty(), why);
    }

    Html html(LocaleFormat format) {
        if (point.isEmpty()) {
            return sheet(ID, ChangesPageMessage.CHOOSE, Note.WARN.alert(refusal), form(format));
        }
        Point at = point.get();
        return sheet(
                ID,
                text(ChangesPageMessage.MOMENT, format.exactMoment(time), Long.toString(at.revision())),
                summary.source(at)
                        .map(source -> buttons(source, Section.RESTORE.address().with("from", source), ""))
                        .orElseGet(() -> Note.WARN.paragraph(IncidentMessage.NOT_RESTORABLE)),
                form(format),
                StatePages.part(ChangesPageMessage.CHANGES_UNREADABLE, () -> changes(format, at)));
    }

    /**
     * Links to restore, compare and browse a moment. A restore begins with a plan, so every role gets them.
     *
     * @param namespace the only one of interest; empty for all
     */
    static Html buttons(String source, Address restore, String namespace) {
        return tag(
                "p.actions",
                tag("a.button.main", attr("href", restore), ChangesPageMessage.PLAN_RESTORE),
                button(
                        Section.compare(source, SourceName.LIVE).with("namespace", namespace),
                        ChangesPageMessage.COMPARE),
                button(
                        Section.OBJECTS.address().with("from", source).with("namespace", namespace),
                        ChangesPageMessage.BROWSE));
    }

    private Html form(LocaleFormat format) {
        return tag(
                "form.search",
                attr("action", Section.CHANGES.address().at(ChangeChart.ID)),
                textField(
                        AT,
                        ChangesPageMessage.TIME_FIELD,
                        DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT)
                                .format(time.atZone(format.zone())),
                        "14:32:05"),
                p(tag("button", ChangesPageMessage.GO)));
    }

    private Html changes(LocaleFormat format, Point at) {
        List<ObjectChange> changes = summary.changesUpTo(at, MAX_CHANGES);
        if (changes.isEmpty()) {
            return p(ChangesPageMessage.NO_CHANGES);
        }
        TimeError timeError = changes.stream().map(ObjectChange::timeError).reduce(TimeError.NONE, TimeError::max);
        return Html.all(timeError.notice().map(Note.WARN::paragraph), table(format, changes));
    }

    private Html table(LocaleFormat format, List<ObjectChange> changes) {
        return tag(
                "table.recorded",
                tag("caption", ChangesPageMessage.LAST_CHANGES),
                columns(
                        ChangesPageMessage.HEAD_TIME,
                        ChangesPageMessage.HEAD_CHANGE,
                        ChangesPageMessage.HEAD_OBJECT,
                        column("", tag("span.unseen", ChangesPageMessage.HEAD_MOMENT))),
                tag("tbody", each(changes, change -> row(format, change))));
    }

    private Html row(LocaleFormat format, ObjectChange change) {
        Point after = change.point();
        var before = new Point(after.timeline(), after.revision() - 1, after.time());
        ObjectName object = change.object();
        String name = (object.namespace().isEmpty() ? "" : object.namespace() + "/") + object.name();
        Optional<Address> content = summary.source(change.action() == ObjectChange.Action.DELETED ? before : after)
                .map(source -> Address.of("object")
                        .with("from", source)
                        .with("kind", object.resource())
                        .with("namespace", object.namespace())
                        .with("name", object.name()));
        return tr(
                td(tag("time", attr("datetime", after.time().toString()), format.exactMoment(after.time()))),
                td(action(change.action())),
                rowHead(
                        object.resource(),
                        " ",
                        content.map(page -> link(page, name)).orElseGet(() -> Html.all(name))),
                td(link(
                        address(beforeDeletion(change).orElse(before), ID),
                        ChangesPageMessage.BEFORE,
                        tag("span.unseen", " ", name))));
    }

    /** A namespace is removed last, so it is already empty one revision earlier. */
    private Optional<Point> beforeDeletion(ObjectChange change) {
        return summary.incidents().stream()
                .filter(incident -> change.action() == ObjectChange.Action.DELETED
                        && change.object().resource().equals("namespaces")
                        && incident.deletedNamespaces().contains(change.object().name()))
                .map(Incident::lastGood)
                .filter(good -> good.timeline().equals(change.point().timeline())
                        && good.revision() < change.point().revision())
                .findFirst();
    }

    private static Html action(ObjectChange.Action action) {
        return switch (action) {
            case CREATED -> Html.all(sign("add", "+"), ChangesPageMessage.CREATED);
            case UPDATED -> Html.all(sign("change", "~"), ChangesPageMessage.UPDATED);
            case TERMINATING -> Html.all(sign("delete", "\u2212"), ChangesPageMessage.TERMINATING);
            case DELETED -> Html.all(sign("delete", "\u2212"), ChangesPageMessage.DELETED);
        };
    }
}
