package dev.jangada.server.pages.backups;

import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.Pin;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.repository.contents.BackupCondition;
import dev.jangada.operations.repository.contents.BackupState;
import dev.jangada.operations.repository.contents.Flaw;
import dev.jangada.server.data.ListedBackup;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.html.Html;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The marks and words of the states of a backup. */
public final class BackupLabels {

    private BackupLabels() {}

    static Mark mark(BackupState state) {
        return switch (state) {
            case VERIFIED -> Mark.OK;
            case NOT_VERIFIED -> Mark.UNKNOWN;
            case PARTIAL -> Mark.PARTIAL;
            case DAMAGED -> Mark.BAD;
        };
    }

    /** The result of the last drill of a workload. */
    public static Html of(WorkloadRecord workload) {
        Mark mark = switch (workload.state()) {
            case PASSED -> Mark.OK;
            case STARTED, RESTORED -> Mark.PARTIAL;
            case FAILED -> Mark.BAD;
            case NOT_CHECKED, GONE -> Mark.UNKNOWN;
        };
        return mark.with(workload.state().title());
    }

    static BackupsMessage word(BackupState state) {
        return switch (state) {
            case VERIFIED -> BackupsMessage.VERIFIED;
            case NOT_VERIFIED -> BackupsMessage.NOT_VERIFIED;
            case PARTIAL -> BackupsMessage.PARTIAL;
            case DAMAGED -> BackupsMessage.DAMAGED;
        };
    }

    /** The state of a backup and what it lacks. One that has failed a drill never gets a green mark. */
    public static Html of(ListedBackup backup) {
        Html state = backup.failedDrill().isPresent() && backup.state() != BackupState.DAMAGED
                ? Mark.BAD.with(BackupsMessage.FAILED_ITS_DRILL)
                : mark(backup.state()).with(word(backup.state()));
        return Html.all(state, flaws(backup.condition()));
    }

    /** The pin of a backup, and the other reasons why it stays. */
    static Html kept(LocaleFormat format, ListedBackup backup) {
        List<KeepReason> others = backup.keepReasons().stream()
                .filter(reason ->
                        !(reason instanceof KeepReason.Pinned) || backup.pin().isEmpty())
                .toList();
        return Html.all(
                backup.pin().map(pin -> Html.all(tag("br"), tag("span.small", pin(format, pin)))),
                when(
                        !others.isEmpty(),
                        tag("br"),
                        tag(
                                "span.small.quiet",
                                text(BackupsMessage.KEPT_AS, KeepReason.join(others, format.locale())))));
    }

    static Html pin(LocaleFormat format, Pin pin) {
        return pin.until()
                .map(end -> text(BackupsMessage.PINNED_UNTIL, format.moment(end)))
                .orElseGet(() -> text(BackupsMessage.PINNED));
    }

    /** What a backup lacks, after its state; nothing if it lacks nothing, or only has gaps, which the state says already. */
    private static Html flaws(BackupCondition condition) {
        return condition.flaws().stream().allMatch(Flaw.GAPS::equals)
                ? Html.NONE
                : Html.localized(locale -> tag("span.small", ": ", condition.flawsIn(locale)));
    }

    /** What a backup holds, after its state; nothing if that is everything. */
    public static Html extent(ListedBackup backup) {
        return extent(backup.backup(), backup.selection())
                .map(words -> tag("span.small", ": ", words))
                .orElse(Html.NONE);
    }

    /** What a backup holds; empty if that is everything. */
    static Optional<Html> extent(Backup backup, Optional<Selection> selection) {
        return switch (backup.holds()) {
            case ALL -> Optional.empty();
            case SELECTION -> Optional.of(text(BackupsMessage.HOLDS_SELECTION));
            case PART ->
                selection
                        .filter(some -> !some.namespaces().isEmpty())
                        .map(BackupLabels::namespaces)
                        .or(() -> Optional.of(text(BackupsMessage.HOLDS_PART)));
        };
    }

    private static Html namespaces(Selection selection) {
        boolean areWhole = selection
                .withNamespaces(List.of(), selection.exceptNamespaces())
                .withClusterScoped(true)
                .isAll();
        return text(
                areWhole ? BackupsMessage.HOLDS_NAMESPACES : BackupsMessage.HOLDS_PART_OF,
                selection.namespaces().stream().map(Glob::toString).collect(Collectors.joining(", ")));
    }
}
