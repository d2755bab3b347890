package dev.jangada.server.pages.changes;

import static dev.jangada.server.frame.PageParts.code;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.commandBox;
import static dev.jangada.server.frame.PageParts.h1;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.changes.RecorderSwitch;
import dev.jangada.backup.incident.LogSummary;
import dev.jangada.backup.incident.LogSummary.Period;
import dev.jangada.backup.moment.Moments;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageHandler;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Html;
import java.time.Duration;
import java.util.Optional;

/** The recorded changes: mass deletions first, then the timeline with the selected moment. */
public record ChangesPage(ClusterData data) implements PageHandler {

    /** The recorder stores a change within this time. */
    private static final Duration SUMMARY_TTL = Duration.ofSeconds(5);

    @Override
    public Optional<Page> page(PageContext context) {
        LocaleFormat format = context.format();
        data.requireRepository();
        LogSummary summary = data.changes().all().require(data.recently(SUMMARY_TTL));
        Html content = summary.recorded()
                .map(recorded -> content(context, summary, recorded))
                .orElseGet(() -> summary.damage().isEmpty()
                        ? nothingRecorded()
                        : StatePages.notShown(summary.damage().getFirst()));
        return Optional.of(Page.of(format.text(ChangesPageMessage.TITLE), Section.CHANGES, content));
    }

    private Html nothingRecorded() {
        return Html.all(
                head(h1(ChangesPageMessage.NOT_RECORDING), p(ChangesPageMessage.NOT_RECORDING_HINT)),
                sheet(
                        "start",
                        ChangesPageMessage.START,
                        p(ChangesPageMessage.START_SERVICE),
                        commandBox(data.commandLine("schedule", "install", "--continuous")),
                        p(ChangesPageMessage.START_FOREGROUND),
                        commandBox(data.commandLine("backup", "record")),
                        tag("p.quiet", ChangesPageMessage.NEEDS_ETCD)));
    }

    private Html content(PageContext context, LogSummary summary, Period recorded) {
        LocaleFormat format = context.format();
        var incidents = new IncidentList(format, data, summary);
        SelectedMoment selected = SelectedMoment.of(context, summary);
        boolean isBehind = recorded.until().isBefore(format.now().minus(Moments.MAX_RECORDER_DELAY));
        boolean isOff = RecorderSwitch.of(summary.log()) == RecorderSwitch.OFF;
        boolean isAllKnown =
                !isBehind && summary.gaps().isEmpty() && summary.damage().isEmpty();
        return Html.all(
                head(
                        incidents.headline(isAllKnown),
                        p(text(
                                ChangesPageMessage.RECORDED,
                                format.moment(recorded.from()),
                                format.exactMoment(recorded.until()),
                                summary.gaps().size()))),
                when(isOff, Note.PLAIN.paragraph(ChangesPageMessage.SWITCHED_OFF)),
                when(
                        isBehind && !isOff,
                        Note.WARN.section(
                                "behind",
                                text(ChangesPageMessage.BEHIND, format.age(recorded.until())),
                                p(ChangesPageMessage.BEHIND_HINT, " ", code(data.commandLine("status"))))),
                each(summary.damage(), damage -> StatePages.notShown(ChangesPageMessage.DAMAGED, damage)),
                incidents.all(),
                new ChangeChart(format, summary, recorded, selected.time()).html(),
                selected.html(format),
                command(data.commandLine("backup", "incidents")));
    }
}
