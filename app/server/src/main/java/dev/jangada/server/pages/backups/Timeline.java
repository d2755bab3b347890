package dev.jangada.server.pages.backups;

import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.protection.State;
import dev.jangada.operations.repository.contents.BackupState;
import dev.jangada.server.data.BackupList;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.ListedBackup;
import dev.jangada.server.data.Night;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.settings.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The backups of the last weeks, night by night: a row, or on a phone a calendar.
 *
 * @param nights the days from a Monday on
 */
public record Timeline(List<Night> nights) {

    private static final int FULL_HEIGHT_PERCENT = 100;

    private static final int MIN_BAR_PERCENT = 3;

    /** The space above the tallest bar, in percent. */
    private static final int TOP_MARGIN_PERCENT = 8;

    private static final String BAR_LEFT = "20%";
    private static final String BAR_WIDTH = "60%";

    public Timeline {
        nights = List.copyOf(nights);
    }

    /** The timeline that ends today, by the schedule and the retention rules of the cluster. */
    public static Timeline of(BackupList backups, ClusterData data, LocaleFormat format) {
        Settings settings = data.settings();
        return new Timeline(
                Night.of(backups, format.zone(), format.day(format.now()), settings.schedule(), settings.retention()));
    }

    /** Names the nights with a missing, partial or damaged backup, or says that a working schedule has missed none. */
    public String summary(LocaleFormat format, State schedule) {
        var sentences = new ArrayList<String>();
        if (schedule == State.OFF) {
            sentences.add(format.text(BackupsMessage.NOT_SCHEDULED));
        }
        add(
                sentences,
                format,
                BackupsMessage.MISSING_NIGHTS,
                nights.stream().filter(night -> night.state() == Night.State.MISSING));
        add(sentences, format, BackupsMessage.PARTIAL_NIGHTS, with(BackupState.PARTIAL));
        add(sentences, format, BackupsMessage.DAMAGED_NIGHTS, with(BackupState.DAMAGED));
        return sentences.isEmpty() && schedule == State.ON
                ? format.text(BackupsMessage.NO_NIGHTS_MISSING)
                : String.join(" ", sentences);
    }

    private Stream<Night> with(BackupState state) {
        return nights.stream()
                .filter(night ->
                        night.backup().filter(backup -> backup.state() == state).isPresent());
    }

    private static void add(List<String> sentences, LocaleFormat format, BackupsMessage message, Stream<Night> some) {
        List<Night> found = some.toList();
        if (!found.isEmpty()) {
            sentences.add(format.text(
                    message,
                    found.size(),
                    found.stream().map(night -> format.shortDay(night.date())).collect(Collectors.joining(", "))));
        }
    }

    /** The size of the largest backup of the timeline, in bytes. */
    long tallest() {
        return nights.stream()
                .flatMap(night -> night.backup().stream())
                .mapToLong(backup -> backup.bytes().orElse(0))
                .max()
                .orElse(0);
    }

    /** The timeline with its legend. */
    public Html html(LocaleFormat format) {
        long tallest = tallest();
        var days = new ArrayList<Html>();
        for (Night night : nights) {
            days.add(tag("li", day(format, night, tallest, days.isEmpty())));
        }
        return Html.all(
                tag("ol.nights", days),
                tag(
                        "ul.legend",
                        tag("li", Mark.OK.with(BackupsMessage.VERIFIED)),
                        tag("li", Mark.UNKNOWN.with(BackupsMessage.NOT_VERIFIED)),
                        tag("li", Mark.PARTIAL.with(BackupsMessage.PARTIAL)),
                        when(
                                with(BackupState.DAMAGED).findAny().isPresent(),
                                tag("li", Mark.BAD.with(BackupsMessage.DAMAGED))),
                        when(
                                nights.stream()
                                        .anyMatch(night -> night.backup()
                                                .flatMap(ListedBackup::failedDrill)
                                                .isPresent()),
                                tag("li", Mark.BAD.with(BackupsMessage.FAILED_ITS_DRILL))),
                        tag("li", Mark.NONE.with(BackupsMessage.MISSING)),
                        tag("li", Mark.BACK.with(BackupsMessage.RESTORED)),
                        tag("li", Mark.GONE.with(BackupsMessage.REMOVED))));
    }

    private static Html day(LocaleFormat format, Night night, long tallest, boolean isFirst) {
        boolean withMonth = isFirst || night.date().getDayOfMonth() == 1;
        Html date = Html.all(
                Integer.toString(night.date().getDayOfMonth()),
                " ",
                when(withMonth, tag("br"), format.month(night.date()), " "));
        return switch (night.state()) {
            case BACKUP -> backup(format, night.backup().orElseThrow(), tallest, date);
            case MISSING ->
                tag("span.night.hole", Mark.NONE.icon(), tag("span"), label(date, format.text(BackupsMessage.MISSING)));
            case REMOVED ->
                tag(
                        "span.night",
                        tag("span"),
                        bar("left", MIN_BAR_PERCENT),
                        label(date, format.text(BackupsMessage.REMOVED)));
            case NONE -> tag("span.night.later", tag("span"), tag("span"), tag("span.day", date));
        };
    }

    private static Html backup(LocaleFormat format, ListedBackup backup, long tallest, Html date) {
        boolean hasFailedDrill = backup.failedDrill().isPresent();
        String state =
                format.text(hasFailedDrill ? BackupsMessage.FAILED_ITS_DRILL : BackupLabels.word(backup.state()));
        var about = new ArrayList<String>(List.of(state));
        backup.bytes().ifPresent(bytes -> about.add(format.size(bytes)));
        backup.restore().ifPresent(restore -> about.add(format.text(BackupsMessage.RESTORED)));
        long height = tallest == 0
                ? MIN_BAR_PERCENT
                : Math.max(
                        MIN_BAR_PERCENT,
                        backup.bytes().orElse(0) * (FULL_HEIGHT_PERCENT - TOP_MARGIN_PERCENT) / tallest);
        return tag(
                "a.night",
                attr("href", Section.backup(backup.backup())),
                (hasFailedDrill ? Mark.BAD : BackupLabels.mark(backup.state())).icon(),
                bar(
                        switch (backup.state()) {
                            case VERIFIED -> hasFailedDrill ? "less" : "all";
                            case NOT_VERIFIED -> "thin";
                            case PARTIAL, DAMAGED -> "less";
                        },
                        height),
                backup.restore().map(restore -> Mark.BACK.icon()),
                label(date, String.join(", ", about)));
    }

    private static Html label(Html date, String about) {
        return tag("span.day", date, tag("span.unseen", about));
    }

    private static Html bar(String look, long height) {
        return tag(
                "svg.bar",
                attr("aria-hidden", "true"),
                tag(
                        "rect." + look,
                        attr("x", BAR_LEFT),
                        attr("width", BAR_WIDTH),
                        attr("y", (FULL_HEIGHT_PERCENT - height) + "%"),
                        attr("height", height + "%")));
    }

    /** A link to the list of all backups. */
    public static Html toAll() {
        return link(Address.of("backups"), BackupsMessage.ALL_NIGHTS);
    }
}
