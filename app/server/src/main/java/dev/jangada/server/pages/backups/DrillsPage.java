package dev.jangada.server.pages.backups;

import static dev.jangada.server.frame.Forms.buttonForm;
import static dev.jangada.server.frame.PageParts.checklistItem;
import static dev.jangada.server.frame.PageParts.code;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.mainAction;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.section;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.frame.Tables.column;
import static dev.jangada.server.frame.Tables.columns;
import static dev.jangada.server.frame.Tables.rowHead;
import static dev.jangada.server.frame.Tables.table;
import static dev.jangada.server.frame.Tables.td;
import static dev.jangada.server.frame.Tables.tr;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.protection.State;
import dev.jangada.operations.repository.contents.BackupListing;
import dev.jangada.operations.repository.contents.DrillSetup;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.FormAnswer;
import dev.jangada.server.frame.FormHandler;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.MissingRight;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageHandler;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.Sentences;
import dev.jangada.server.html.Html;
import dev.jangada.server.http.Form;
import dev.jangada.server.jobs.DrillJobs;
import dev.jangada.server.login.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The drills of the cluster, newest first, and what is needed to run them. */
public record DrillsPage(ClusterData data, DrillJobs jobs) implements PageHandler, FormHandler {

    private static final int MAX_ROWS = 100;

    @Override
    public Optional<Page> page(PageContext context) {
        LocaleFormat format = context.format();
        data.requireRepository();
        // Before the listing, so that a drill that ends in between is still shown as running.
        Optional<DrillJobs.Activity> job = jobs.newest();
        Optional<DrillJobs.Activity> running = job.filter(one -> !one.isOver());
        BackupListing listing = data.listing();
        DrillHistory history = DrillHistory.of(listing.evidence());
        List<WorkloadRecord> workloads = history.workloads();
        DrillSetup setup = DrillSetup.of(data.cluster(), Backup.latest(listing.backups()));
        boolean isScheduleOff = data.schedule() == State.OFF;
        Page page = Page.of(
                BackupsMessage.DRILLS,
                Section.DRILLS,
                head(
                        headline(format, history, isScheduleOff),
                        p(
                                setup.isOfObjects()
                                        ? BackupsMessage.DRILLS_OF_OBJECTS_LEAD
                                        : BackupsMessage.DRILLS_LEAD,
                                " ",
                                isScheduleOff ? BackupsMessage.DRILLS_WITHOUT_SCHEDULE : schedule(format)),
                        history.failed()
                                .or(history::notRun)
                                .map(drill -> mainAction(Section.drill(drill), BackupsMessage.DRILL_OPEN))),
                running.map(one -> tag(
                        "section#live.note.run",
                        attr("data-live"),
                        attr("aria-labelledby", "running"),
                        tag("h2#running", BackupsMessage.DRILL_RUNNING),
                        p(text(BackupsMessage.DRILL_RUNNING_FACT, one.user(), format.moment(one.begun()))))),
                job.flatMap(DrillJobs.Activity::problem)
                        .filter(_ -> context.may(Role.VIEW))
                        .map(why -> Note.BAD.section(
                                "not-started", BackupsMessage.DRILL_NOT_STARTED, Sentences.paragraph(why))),
                when(
                        running.isEmpty()
                                && setup.hasPlace()
                                && !listing.backups().isEmpty()
                                && context.may(Role.RESTORE),
                        buttonForm(context, Section.DRILLS.address(), tag("button", BackupsMessage.DRILL_START))),
                when(
                        !workloads.isEmpty(),
                        sheet(
                                "workloads",
                                BackupsMessage.DRILL_WORKLOADS,
                                Html.all(
                                        workloads(format, history, workloads),
                                        when(
                                                workloads.stream()
                                                        .anyMatch(
                                                                each -> each.state() == DrilledWorkload.State.RESTORED),
                                                p(BackupsMessage.DRILL_RESTORED_MEANS))))),
                when(
                        !history.drills().isEmpty(),
                        sheet("results", BackupsMessage.DRILL_RESULTS, results(format, listing, history))),
                when(!setup.hasPlace() || !setup.isScheduled() || isScheduleOff, steps(setup, isScheduleOff)),
                when(setup.hasPlace(), tag("div.cli", p(BackupsMessage.DRILL_NOW), code(command(workloads)))));
        return Optional.of(running.isPresent() ? page.unfinished() : page);
    }

    @Override
    public Optional<FormAnswer> answer(PageContext context, Form form) {
        if (!context.may(Role.RESTORE)) {
            return Optional.of(MissingRight.refused(context, Section.DRILLS, Role.RESTORE));
        }
        jobs.start(context.user());
        return Optional.of(new FormAnswer.GoTo(Section.DRILLS.address()));
    }

    /** Only a drill of a workload ends its failure. */
    private String command(List<WorkloadRecord> workloads) {
        String failed = workloads.stream()
                .filter(WorkloadRecord::hasFailed)
                .map(WorkloadRecord::name)
                .collect(Collectors.joining(","));
        return failed.isEmpty()
                ? data.commandLine("backup", "drill")
                : data.commandLine("backup", "drill", "--workloads", failed);
    }

    private Html headline(LocaleFormat format, DrillHistory history, boolean isScheduleOff) {
        if (history.failed().isPresent()) {
            return Mark.BAD.headline(text(
                    BackupsMessage.DRILL_FAILED,
                    format.longMoment(history.failed().get().about().time())));
        }
        if (history.notRun().isPresent()) {
            return Mark.WARN.headline(BackupsMessage.LAST_DRILL_NOT_RUN);
        }
        Optional<Duration> interval = data.settings().drill().interval();
        return history.lastPassed()
                .map(drill -> {
                    // One drill may be missed, or spent on an older backup.
                    boolean isOverdue = interval.filter(every ->
                                    drill.begun().plus(every.multipliedBy(2)).isBefore(format.now()))
                            .isPresent();
                    Mark mark = isOverdue ? Mark.WARN : interval.isPresent() && !isScheduleOff ? Mark.OK : Mark.UNKNOWN;
                    return mark.headline(text(BackupsMessage.LAST_DRILL_PASSED, format.age(drill.begun())));
                })
                .orElseGet(() -> interval.isPresent()
                        ? Mark.UNKNOWN.headline(BackupsMessage.NO_DRILL_YET)
                        : Mark.GONE.headline(BackupsMessage.DRILLS_OFF));
    }

    private Html schedule(LocaleFormat format) {
        return data.settings()
                .drill()
                .interval()
                .map(every -> every.isZero()
                        ? text(BackupsMessage.DRILLS_ALWAYS)
                        : text(
                                BackupsMessage.DRILLS_EVERY,
                                format.age(format.now().minus(every))))
                .orElseGet(() -> text(BackupsMessage.DRILLS_UNSCHEDULED));
    }

    private static Html results(LocaleFormat format, BackupListing listing, DrillHistory history) {
        return table(
                columns(
                        BackupsMessage.DRILL_REPORT,
                        BackupsMessage.HEAD_RESULT,
                        BackupsMessage.DRILL_BACKUP,
                        column(".num.wide", BackupsMessage.HEAD_TOOK),
                        column(".wide", BackupsMessage.HEAD_BY)),
                history.drills().reversed().stream().limit(MAX_ROWS).map(drill -> {
                    Html taken = format.dayAndTime(drill.about().time());
                    return tr(
                            rowHead(link(Section.drill(drill), format.dayAndTime(drill.begun()))),
                            td(result(drill)),
                            td(listing.backups().stream()
                                    .filter(drill.about()::isSameBackup)
                                    .findFirst()
                                    .map(backup -> link(Section.backup(backup), taken))
                                    .orElse(taken)),
                            tag("td.num.wide", format.took(drill.took())),
                            tag("td.wide", drill.by().toString()));
                }));
    }

    private static Html workloads(LocaleFormat format, DrillHistory history, List<WorkloadRecord> workloads) {
        List<LocalizedMessage> titles = WorkloadRecord.columns();
        return table(
                columns(
                        titles.get(0),
                        titles.get(1),
                        titles.get(2),
                        column(".num.wide", titles.get(3)),
                        column(".num.wide", titles.get(4))),
                workloads.stream().map(workload -> {
                    Optional<WorkloadRecord.Start> start = workload.lastStart();
                    return tr(
                            rowHead(history.drills().stream()
                                    .filter(drill -> drill.begun().equals(workload.tried()))
                                    .findFirst()
                                    .map(drill -> link(Section.drill(drill), workload.name()))
                                    .orElseGet(() -> Html.all(workload.name()))),
                            td(BackupLabels.of(workload)),
                            td(start.map(known -> format.dayAndTime(known.time()))),
                            tag("td.num.wide", workload.restore().map(format::took)),
                            tag(
                                    "td.num.wide",
                                    start.stream()
                                            .flatMapToLong(known -> known.rows().stream())
                                            .mapToObj(format::number)));
                }));
    }

    private static Html result(EvidenceEntry drill) {
        return switch (DrillRecord.Verdict.of(drill)) {
            case PASSED -> Mark.OK.with(BackupsMessage.RESULT_PASSED);
            case FAILED -> Mark.BAD.with(BackupsMessage.RESULT_FAILED);
            case NOT_RUN -> Mark.UNKNOWN.with(BackupsMessage.RESULT_NOT_RUN);
        };
    }

    private Html steps(DrillSetup setup, boolean isScheduleOff) {
        return section(
                "enable",
                BackupsMessage.DRILLS_ENABLE,
                tag(
                        "ol.todo",
                        setup.isOfObjects()
                                ? step(
                                        setup.hasPlace(),
                                        BackupsMessage.DRILLS_PROGRAMS,
                                        BackupsMessage.DRILLS_PROGRAMS_HINT)
                                : step(setup.hasPlace(), BackupsMessage.DRILLS_PLACE, BackupsMessage.DRILLS_PLACE_HINT),
                        step(
                                setup.isScheduled(),
                                BackupsMessage.DRILLS_SCHEDULE,
                                Html.all(BackupsMessage.DRILLS_SCHEDULE_HINT, " ", code("drill: {every: 7d}"))),
                        when(
                                isScheduleOff,
                                step(
                                        false,
                                        BackupsMessage.SCHEDULE_BACKUPS,
                                        code(data.commandLine("schedule", "install"))))));
    }

    private static Html step(boolean isDone, BackupsMessage what, Object how) {
        return checklistItem(isDone, tag("h3", what), when(!isDone, p(how)));
    }
}
