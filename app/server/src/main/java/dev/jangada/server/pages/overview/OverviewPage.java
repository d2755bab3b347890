package dev.jangada.server.pages.overview;

import static dev.jangada.server.frame.Forms.*;
import static dev.jangada.server.frame.Forms.labelFor;
import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.commandIfLost;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.section;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.incident.LogSummary;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.OverallStatus;
import dev.jangada.backup.status.WalStatus;
import dev.jangada.operations.status.DiagnosedStatus;
import dev.jangada.server.data.BackupList;
import dev.jangada.server.data.CachedValue;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.CheckAgain;
import dev.jangada.server.frame.HoldList;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageHandler;
import dev.jangada.server.frame.ProtectionTable;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.Sentences;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.server.login.Role;
import dev.jangada.server.pages.backups.Timeline;
import dev.jangada.server.pages.changes.IncidentList;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The first page. It shows at once what is known, and the rest as soon as it is.
 *
 * @param data the cluster
 */
public record OverviewPage(ClusterData data) implements PageHandler {

    /** Healthy clusters answer within this time, and the page comes whole. */
    private static final Duration STATUS_TIMEOUT = Duration.ofMillis(1500);

    private static final Duration BACKUP_LIST_TIMEOUT = Duration.ofMillis(300);

    @Override
    public Optional<Page> page(PageContext context) {
        LocaleFormat format = context.format();
        Instant earliest = CheckAgain.earliest(context);
        if (data.hasRepository()) {
            // All are read at the same time.
            var _ = data.changes().recent().since(earliest, Duration.ZERO);
            var _ = data.backups().since(earliest, Duration.ZERO);
        }
        CachedValue.Known<ClusterStatus> status = data.status().since(earliest, STATUS_TIMEOUT);
        Optional<CachedValue.Known<BackupList>> backups = data.hasRepository()
                ? Optional.of(data.backups().since(earliest, BACKUP_LIST_TIMEOUT))
                : Optional.empty();
        Optional<CachedValue.Known<LogSummary>> changes =
                backups.map(_ -> data.changes().recent().since(earliest, BACKUP_LIST_TIMEOUT));
        Optional<MassDeletion> incident = changes.flatMap(CachedValue.Known::value)
                .flatMap(summary -> MassDeletion.in(
                        new IncidentList(format, data, summary),
                        backups.flatMap(CachedValue.Known::value),
                        status.value()));
        boolean isBeingRead = status.isBeingRead()
                || changes.filter(CachedValue.Known::isBeingRead).isPresent()
                || backups.filter(CachedValue.Known::isBeingRead).isPresent();
        Html content = content(context, status, backups, incident, isBeingRead);
        return Optional.of(Page.liveIf(isBeingRead, "overview", OverviewMessage.TITLE, Section.OVERVIEW, content));
    }

    /**
     * What the page shows.
     *
     * @param incident a recent mass deletion, if there is one
     * @param isBeingRead whether parts are replaced soon; then there is no form, because what is typed would be lost
     */
    private Html content(
            PageContext context,
            CachedValue.Known<ClusterStatus> known,
            Optional<CachedValue.Known<BackupList>> backups,
            Optional<MassDeletion> incident,
            boolean isBeingRead) {
        LocaleFormat format = context.format();
        UnaryOperator<ClusterStatus> shown = shownTo(context);
        Optional<BackupList> list = backups.flatMap(CachedValue.Known::value);
        if (known.problem().isPresent()) {
            return Html.all(
                    head(
                            Mark.UNKNOWN.headline(OverviewMessage.CHECK_FAILED),
                            Sentences.paragraph(known.problem().get())),
                    backups.map(nights -> nights(format, nights, State.UNKNOWN)));
        }
        if (known.isWhole()
                && list.isPresent()
                && FirstSteps.apply(known.value().get())) {
            return FirstSteps.of(format, data, shown.apply(known.value().get()), list.get());
        }
        if (known.value().isEmpty()) {
            return head(Mark.RUN.headline(OverviewMessage.BEING_ASKED), p(OverviewMessage.BEING_ASKED_HINT));
        }
        ClusterStatus found = shown.apply(known.value().get());
        ClusterStatus status =
                incident.map(deletion -> deletion.withoutRepeats(found)).orElse(found);
        // Only the list knows which backups lack volumes, and it may still be read.
        boolean areVolumesFailing = status.protection().layers(State.FAILING).contains(Layer.VOLUMES);
        Predicate<Backup> isPartial = backup ->
                list.map(all -> all.isPartial(backup)).orElseGet(() -> !backup.isWhole() || areVolumesFailing);
        // Of a part, nothing can be said yet: what is missing may be what is wrong.
        boolean isWhole = known.isWhole();
        String command = data.commandLine("status");
        boolean isDown = isWhole && status.verdict() == OverallStatus.DOWN;
        return Html.all(
                head(
                        isWhole
                                ? Headline.of(format, status, incident.map(MassDeletion::title), isPartial)
                                : Mark.RUN.headline(OverviewMessage.BEING_ASKED),
                        CheckAgain.line(
                                format,
                                Address.of(),
                                known.value().filter(_ -> known.isWhole()).map(ClusterStatus::at),
                                known.isBeingRead()),
                        when(data.hasRepository(), p(link(NamespacesPage.ADDRESS, OverviewMessage.BY_NAMESPACE)))),
                incident.map(deletion ->
                        deletion.note(isWhole && !isDown && status.incident().isEmpty())),
                isWhole
                        ? NextSteps.of(
                                format,
                                status,
                                data.diagnosed(known.value().get())
                                        .map(checked ->
                                                new DiagnosedStatus(status, checked.diagnosis(), checked.wal())),
                                data.cluster().hints(),
                                incident.isPresent())
                        : Html.NONE,
                new Answers(format, status, isWhole, isPartial, incident.isPresent()).all(),
                isWhole ? protection(format, status, list.map(BackupList::holds).orElse(List.of())) : Html.NONE,
                isBeingRead || list.isEmpty() ? Html.NONE : find(),
                backups.map(nights -> StatePages.part(
                        OverviewMessage.WEEKS,
                        () -> nights(
                                format,
                                nights,
                                status.protection().row(Layer.SCHEDULE).state()))),
                isDown ? commandIfLost(command) : command(command));
    }

    /** Changes a status to what a user may see. */
    static UnaryOperator<ClusterStatus> shownTo(PageContext context) {
        return context.may(Role.VIEW) ? UnaryOperator.identity() : QuotedErrors::hiddenIn;
    }

    private Html protection(LocaleFormat format, ClusterStatus status, List<Hold> holds) {
        long heldBytes = holds.stream().mapToLong(Hold::bytes).sum();
        return sheet(
                ProtectionTable.ID,
                OverviewMessage.PROTECTION,
                new ProtectionTable(format, status.protection(), data.cluster().hints()::command).html(true),
                Html.all(status.backups().stream()
                        .flatMap(backups -> backups.wal().databases().stream())
                        .map(database -> followedLog(format, database))
                        .toList()),
                when(
                        !holds.isEmpty(),
                        p(link(
                                Section.BACKUPS.address().at(HoldList.ID),
                                text(OverviewMessage.HOLD_COUNT, holds.size(), format.size(heldBytes), heldBytes)))));
    }

    private static Html followedLog(LocaleFormat format, WalStatus.Database database) {
        return p(database.restorableUpTo()
                .map(time -> text(
                        OverviewMessage.WAL_RESTORABLE,
                        database.volume(),
                        format.moment(database.noGapSince().orElse(time)),
                        format.exactMoment(time)))
                .orElseGet(() -> text(OverviewMessage.WAL_NOT_RESTORABLE, database.volume())));
    }

    private static Html find() {
        return section(
                "find",
                OverviewMessage.FIND,
                tag(
                        "form.search",
                        attr("role", "search"),
                        attr("action", Section.OBJECTS.address()),
                        tag(
                                "p.field.two",
                                labelFor("name", OverviewMessage.FIND_NAME),
                                tag(
                                        "input#name",
                                        attr("type", "search"),
                                        attr("name", "name"),
                                        attr("autocomplete", "off"),
                                        attr("spellcheck", "false"))),
                        p(tag("button.main", OverviewMessage.SEARCH))));
    }

    private Html nights(LocaleFormat format, CachedValue.Known<BackupList> known, State schedule) {
        OverviewMessage heading = OverviewMessage.WEEKS;
        if (known.value().isEmpty()) {
            return section(
                    "nights",
                    heading,
                    p(known.problem().map(format::text).orElseGet(() -> format.text(OverviewMessage.WEEKS_UNKNOWN))));
        }
        var timeline = Timeline.of(known.value().get(), data, format);
        return section(
                "nights", heading, p(timeline.summary(format, schedule), " ", Timeline.toAll()), timeline.html(format));
    }
}
