package dev.jangada.server.pages.backups;

import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.button;
import static dev.jangada.server.frame.PageParts.code;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.fact;
import static dev.jangada.server.frame.PageParts.facts;
import static dev.jangada.server.frame.PageParts.h1;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.section;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.frame.Tables.*;
import static dev.jangada.server.frame.Tables.column;
import static dev.jangada.server.frame.Tables.columns;
import static dev.jangada.server.frame.Tables.rowHead;
import static dev.jangada.server.frame.Tables.table;
import static dev.jangada.server.frame.Tables.td;
import static dev.jangada.server.frame.Tables.tr;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.format.Backup;
import dev.jangada.server.data.BackupList;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.ListedBackup;
import dev.jangada.server.data.Night;
import dev.jangada.server.frame.FindingList;
import dev.jangada.server.frame.HoldList;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageHandler;
import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All backups of the cluster.
 *
 * @param data the cluster
 */
record BackupsPage(ClusterData data) implements PageHandler {

    private static final int MAX_ROWS = 100;

    private static final String ALL = "all";

    /** Measuring a large repository is slow, so the page does not wait for it. The next request shows the size. */
    private static final Duration SIZE_CACHE_TTL = Duration.ofMinutes(10);

    private static final Duration SIZE_TIMEOUT = Duration.ofSeconds(1);

    @Override
    public Optional<Page> page(PageContext context) {
        LocaleFormat format = context.format();
        data.requireRepository();
        BackupList list = data.backups().require(data.clock().instant());
        Html title = text(BackupsMessage.TITLE);
        if (list.backups().isEmpty()) {
            return Optional.of(Page.of(
                    title,
                    Section.BACKUPS,
                    head(
                            h1(
                                    list.vanished().backups().isEmpty() && list.damaged() == 0
                                            ? BackupsMessage.NO_BACKUPS
                                            : BackupsMessage.NO_BACKUPS_LEFT),
                            p(BackupsMessage.NO_BACKUPS_HINT),
                            damaged(format, list),
                            create()),
                    repository(format, list),
                    command(data.commandLine("backup", "create"))));
        }
        var timeline = Timeline.of(list, data, format);
        return Optional.of(Page.of(
                title,
                Section.BACKUPS,
                head(
                        headline(format, list),
                        p(timeline.summary(format, data.schedule())),
                        damaged(format, list),
                        FindingList.clusterChange(list.clusterChange()),
                        create()),
                HoldList.of(format, list.holds(), data.cluster().hints()),
                section(
                        "nights",
                        BackupsMessage.NIGHTS,
                        tag(
                                "p.small.quiet",
                                text(BackupsMessage.HEIGHT, format.size(timeline.tallest())),
                                " ",
                                tag("a.jump", attr("href", Address.here("list")), BackupsMessage.SKIP_TIMELINE)),
                        timeline.html(format)),
                section(
                        "list",
                        BackupsMessage.LIST,
                        tag(
                                "div.sheet",
                                backupTable(
                                        format,
                                        list,
                                        timeline,
                                        !context.request().parameter(ALL).isEmpty()))),
                repository(format, list),
                data.settings().retention().isEmpty()
                        ? Html.NONE
                        : p(link(RemovePage.address(Optional.empty()), BackupsMessage.REMOVE_BY_RULES)),
                command(data.commandLine("backup", "list", "--wide"))));
    }

    private static Html create() {
        return tag("p.actions", button(CreatePage.ADDRESS, BackupsMessage.CREATE_TITLE));
    }

    private static Html headline(LocaleFormat format, BackupList list) {
        // One of some objects says nothing about the others.
        Optional<ListedBackup> newest = list.backups().stream()
                .filter(one -> !one.isMisdated() && one.backup().holds() != Backup.Holds.PART)
                .findFirst();
        if (newest.isEmpty()) {
            return h1(BackupsMessage.TITLE);
        }
        BackupsMessage is = switch (newest.get().state()) {
            case VERIFIED -> BackupsMessage.IS_VERIFIED;
            case NOT_VERIFIED -> BackupsMessage.IS_NOT_VERIFIED;
            case PARTIAL -> BackupsMessage.IS_PARTIAL;
            case DAMAGED -> BackupsMessage.IS_DAMAGED;
        };
        return h1(text(
                newest.get().failedDrill().isPresent() ? BackupsMessage.HAS_FAILED_DRILL : BackupsMessage.HEADLINE,
                list.backups().size(),
                format.text(is),
                format.age(newest.get().backup().time())));
    }

    private Html damaged(LocaleFormat format, BackupList list) {
        Html vanished = list.vanished()
                .problem(data.cluster().hints()::command)
                .map(problem -> FindingList.failure(format, problem))
                .orElseGet(Html::all);
        return Html.all(
                when(list.damaged() != 0, p(Mark.BAD.with(text(BackupsMessage.DOCUMENTS_DAMAGED, list.damaged())))),
                vanished);
    }

    private Html repository(LocaleFormat format, BackupList list) {
        return sheet(
                "repository",
                BackupsMessage.REPOSITORY,
                facts(
                        fact(BackupsMessage.WHERE, code(list.location())),
                        fact(BackupsMessage.CONTAINS, contents(format, list)),
                        data.repositoryBytes()
                                .since(data.recently(SIZE_CACHE_TTL), SIZE_TIMEOUT)
                                .value()
                                .map(bytes -> fact(BackupsMessage.TAKES, format.size(bytes)))));
    }

    /** How many backups there are, and how large they are together, as far as that is known. */
    private static String contents(LocaleFormat format, BackupList list) {
        long bytes = list.backups().stream()
                .mapToLong(backup -> backup.bytes().orElse(0))
                .sum();
        boolean isMore =
                list.backups().stream().anyMatch(backup -> backup.bytes().isEmpty());
        return format.text(BackupsMessage.CONTAINS_FACT, list.backups().size(), format.size(bytes), isMore ? 1 : 0);
    }

    /** A row of the table: a backup, or a night without a backup. */
    private record Row(LocalDate date, Html html) {}

    private static Html backupTable(LocaleFormat format, BackupList list, Timeline timeline, boolean all) {
        List<ListedBackup> shown = all
                ? list.backups()
                : list.backups().subList(0, Math.min(MAX_ROWS, list.backups().size()));
        // Both lists are in the order of time; what has the same day stays so.
        List<Html> rows = Stream.concat(
                        shown.stream()
                                .map(backup ->
                                        new Row(format.day(backup.backup().time()), row(format, backup))),
                        timeline.nights().stream()
                                .filter(night -> night.state() == Night.State.MISSING)
                                .map(night -> new Row(night.date(), missingNight(format, night))))
                .sorted(Comparator.comparing(Row::date).reversed())
                .map(Row::html)
                .toList();
        Html header = columns(
                BackupsMessage.HEAD_WHEN,
                BackupsMessage.HEAD_STATE,
                column(".num", BackupsMessage.HEAD_SIZE),
                column(".wide", BackupsMessage.HEAD_ID));
        int left = list.backups().size() - shown.size();
        return Html.all(
                table(header, rows),
                when(left != 0, p(link(Address.of("backups").with(ALL, "1"), text(BackupsMessage.SHOW_ALL, left)))));
    }

    private static Html row(LocaleFormat format, ListedBackup backup) {
        return tr(
                rowHead(link(
                        Section.backup(backup.backup()),
                        format.dayAndTime(backup.backup().time()))),
                td(
                        BackupLabels.of(backup),
                        BackupLabels.extent(backup),
                        when(
                                !backup.backup().tags().isEmpty(),
                                tag("br"),
                                tag("b.tags", String.join(", ", backup.backup().tags()))),
                        BackupLabels.kept(format, backup),
                        when(backup.isMisdated(), tag("br"), Mark.WARN.with(BackupsMessage.MISDATED)),
                        backup.restore()
                                .map(restore -> Html.all(
                                        tag("br"),
                                        Mark.BACK.with(text(
                                                BackupsMessage.RESTORED_AT,
                                                format.shortDay(format.day(restore.begun()))))))),
                tag(
                        "td.num",
                        backup.bytes().isPresent() ? format.size(backup.bytes().getAsLong()) : "?"),
                tag("td.wide", code(backup.backup().id().brief())));
    }

    private static Html missingNight(LocaleFormat format, Night night) {
        return tag(
                "tr.hole",
                rowHead(tag("time", attr("datetime", night.date().toString()), format.shortDay(night.date()))),
                td(attr("colspan", "3"), Mark.NONE.with(BackupsMessage.MISSING)));
    }
}
