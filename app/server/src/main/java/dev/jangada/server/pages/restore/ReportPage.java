package dev.jangada.server.pages.restore;

import static dev.jangada.server.frame.Forms.*;
import static dev.jangada.server.frame.Forms.buttonForm;
import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.bullets;
import static dev.jangada.server.frame.PageParts.button;
import static dev.jangada.server.frame.PageParts.code;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.fact;
import static dev.jangada.server.frame.PageParts.facts;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.section;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Attribute.attrIf;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.restore.ApplyMessage;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceName.StoredBackup;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.ConsequenceSummary;
import dev.jangada.restore.DataResult;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreReport;
import dev.jangada.restore.RestoreSteps;
import dev.jangada.restore.readiness.Readiness;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.MissingRight;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.Sentences;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Html;
import dev.jangada.server.jobs.RestoreJobs;
import dev.jangada.server.jobs.RestoreStage;
import dev.jangada.server.login.Role;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The last step: what was done, what was not and why, and what helps next. */
record ReportPage(ClusterData data, RestoreJobs jobs) {

    private static final int MAX_NAMES = 10;
    private static final int MAX_REASONS = 50;

    /** For this long after a restore, the page updates itself until the Pods are ready. */
    private static final Duration WATCH_READINESS = Duration.ofMinutes(10);

    Page page(PageContext context, RestoreStage stage, RestoreReport report) {
        LocaleFormat format = context.format();
        String undo = jobs.completeUndos().get(stage.id());
        if (undo != null) {
            return undone(format, report, undo);
        }
        Html title = title(report);
        Mark mark = report.ended().isEmpty() ? Mark.WARN : report.complete() ? Mark.OK : Mark.PARTIAL;
        ConsequenceSummary consequences = ConsequenceSummary.of(report, ConsequenceList.MAX_OBJECTS);
        ReadinessResult readiness =
                report.ended().isPresent() ? jobs.readiness(report) : new ReadinessResult.NothingToCheck();
        boolean isStarting = !readiness.isReady()
                && report.ended()
                        .filter(ended -> ended.plus(WATCH_READINESS).isAfter(format.now()))
                        .isPresent();
        DataResult volumes = DataResult.of(report);
        Page page = Page.of(
                title,
                Section.RESTORE,
                head(
                        RestoreStep.REPORT.among(format),
                        mark.headline(title),
                        about(format, report),
                        when(report.ended().isEmpty() && volumes.waiting() == 0, p(RestorePageMessage.STOPPED_HINT))),
                report.complete() ? Html.NONE : StatePages.part(RestorePageMessage.DOWN_UNKNOWN, () -> down(report)),
                stage.problem()
                        .map(problem -> Note.BAD.section(
                                "problem",
                                report.ended().isEmpty() ? RestorePageMessage.WHY_STOPPED : RestorePageMessage.ALSO,
                                Sentences.paragraph(problem))),
                failures(format, report),
                ConsequenceList.unmet(format, report.plan().header(), RestorePageMessage.IS_INCOMPLETE),
                volumeData(format, volumes),
                retry(context, stage, report),
                report.ended().isPresent() ? Html.NONE : steps(format, stage),
                readiness(
                        context,
                        readiness,
                        isStarting,
                        data.commandLine(
                                ReadinessResult.importArguments(report.plan().header()))),
                ConsequenceList.of(format, consequences.groupsForReport()),
                tag("div.row", when(done(report) > 0, done(format, report)), records(format, report)),
                next(context, stage, report, consequences),
                command(data.commandLine("restore", "report", stage.id())));
        return isStarting ? page.unfinished() : page;
    }

    /** An undone restore has nothing left to resume, start, wait for or undo. */
    private Page undone(LocaleFormat format, RestoreReport report, String undo) {
        return Page.of(
                text(RestorePageMessage.WAS_UNDONE),
                Section.RESTORE,
                head(
                        RestoreStep.REPORT.among(format),
                        Mark.BACK.headline(text(RestorePageMessage.WAS_UNDONE)),
                        about(format, report),
                        p(link(RestoreAddress.of(undo), RestorePageMessage.SEE_UNDO))),
                failures(format, report),
                tag("div.row", done(format, report), records(format, report)),
                command(data.commandLine("restore", "report", report.folder().id())));
    }

    private Html about(LocaleFormat format, RestoreReport report) {
        PlanHeader header = report.plan().header();
        return p(text(
                RestorePageMessage.REPORT_ABOUT,
                PlanLabels.where(format, header),
                PlanLabels.cluster(data, header),
                format.moment(report.began().orElse(header.created())),
                PlanLabels.source(format, data, header)));
    }

    private Html down(RestoreReport report) {
        List<ObjectKey> stopped = jobs.stoppedForData(report.plan());
        return when(
                !stopped.isEmpty(),
                Note.BAD.section(
                        "down",
                        RestorePageMessage.DOWN,
                        p(RestorePageMessage.DOWN_HINT),
                        bullets(stopped, PlanLabels::object)));
    }

    private static Html volumeData(LocaleFormat format, DataResult data) {
        return when(
                data.volumes() + data.waiting() + data.kept().size() > 0,
                sheet(
                        "data",
                        RestorePageMessage.DATA_TITLE,
                        when(
                                data.volumes() > 0,
                                p(Mark.OK.with(text(
                                        RestorePageMessage.DATA_RESTORED,
                                        data.volumes(),
                                        format.size(data.bytes()),
                                        data.bytes())))),
                        when(
                                data.waiting() > 0,
                                p(Mark.WARN.with(text(RestorePageMessage.DATA_INCOMPLETE, data.waiting())))),
                        when(
                                !data.kept().isEmpty(),
                                p(Mark.WARN.with(
                                        text(RestorePageMessage.DATA_NOT_WRITTEN, String.join(", ", data.kept())))))));
    }

    private static Html readiness(
            PageContext context, ReadinessResult result, boolean isStarting, String importCommand) {
        Html state = switch (result) {
            case ReadinessResult.NothingToCheck _ -> Html.NONE;
            case ReadinessResult.Unknown(Problem problem) ->
                Html.all(p(Mark.UNKNOWN.with(RestorePageMessage.READINESS_UNKNOWN)), Sentences.paragraph(problem));
            case ReadinessResult.Checked(Readiness readiness) ->
                counts(
                        readiness,
                        isStarting ? Mark.WAIT : Mark.WARN,
                        context.format().locale());
        };
        return result instanceof ReadinessResult.NothingToCheck
                ? Html.NONE
                : tag(
                        "section#readiness.sheet",
                        attrIf(isStarting, "data-live"),
                        attr("aria-labelledby", "works"),
                        tag("h2#works", RestorePageMessage.READINESS),
                        state,
                        result.unpulled(importCommand)
                                .map(hint -> Sentences.paragraph(
                                        hint.in(context.format().locale()))),
                        when(!result.isReady(), p(link(context.here(), RestorePageMessage.READINESS_CHECK_AGAIN))));
    }

    private static Html counts(Readiness readiness, Mark notReady, Locale locale) {
        int more = readiness.notReady().size() - MAX_NAMES;
        return Html.all(
                when(
                        readiness.wantedPods() != 0 || readiness.pvcs() == 0,
                        p((readiness.readyPods() == readiness.wantedPods() ? Mark.OK : notReady)
                                .with(text(ApplyMessage.READY_PODS, readiness.readyPods(), readiness.wantedPods())))),
                when(
                        readiness.pvcs() != 0,
                        p((readiness.boundPvcs() == readiness.pvcs() ? Mark.OK : notReady)
                                .with(text(ApplyMessage.BOUND_PVCS, readiness.boundPvcs(), readiness.pvcs())))),
                when(
                        !readiness.isReady(),
                        tag(
                                "ul.bullets",
                                readiness.notReady().stream()
                                        .limit(MAX_NAMES)
                                        .map(each -> ConsequenceList.item(each.object(), each.detail(locale))),
                                when(more > 0, tag("li", text(RestorePageMessage.AND_MORE, more))))));
    }

    private static long done(RestoreReport report) {
        return Stream.of(Outcome.CREATED, Outcome.CHANGED, Outcome.DELETED, Outcome.SAME)
                .mapToLong(report::count)
                .sum();
    }

    private static Html title(RestoreReport report) {
        long done = done(report);
        long wanted = report.plan().header().writes();
        if (report.ended().isEmpty()) {
            return text(RestorePageMessage.STOPPED_AFTER, done, wanted);
        }
        return report.failures().isEmpty()
                ? text(report.complete() ? RestorePageMessage.ALL_DONE : RestorePageMessage.INCOMPLETE_AFTER, done)
                : text(RestorePageMessage.SOME_DONE, done, report.failures().size());
    }

    /** Objects that failed for the same reason are one item. */
    private static Html failures(LocaleFormat format, RestoreReport report) {
        if (report.failures().isEmpty()) {
            return Html.NONE;
        }
        Map<String, List<RestoreReport.Failure>> alike = new LinkedHashMap<>();
        report.failures()
                .forEach(failure -> alike.computeIfAbsent(failure.reason().in(format.locale()), _ -> new ArrayList<>())
                        .add(failure));
        long more =
                alike.values().stream().skip(MAX_REASONS).mapToLong(List::size).sum();
        return Note.BAD.section(
                "not",
                text(RestorePageMessage.NOT_DONE, report.failures().size()),
                tag(
                        "ul.bullets",
                        alike.entrySet().stream()
                                .limit(MAX_REASONS)
                                .map(reason -> tag("li", names(reason.getValue()), ": ", reason.getKey()))),
                when(more != 0, p(text(RestorePageMessage.AND_MORE, more))));
    }

    private static Html names(List<RestoreReport.Failure> failures) {
        var names = new ArrayList<Html>();
        for (RestoreReport.Failure failure : failures.subList(0, Math.min(MAX_NAMES, failures.size()))) {
            names.add(Html.all(names.isEmpty() ? "" : ", ", PlanLabels.object(failure.object())));
        }
        if (failures.size() > MAX_NAMES) {
            names.add(Html.all(" ", text(RestorePageMessage.AND_MORE, failures.size() - MAX_NAMES)));
        }
        return Html.all(names);
    }

    private Html retry(PageContext context, RestoreStage stage, RestoreReport report) {
        if (!report.isWorthResuming()) {
            return Html.NONE;
        }
        return context.may(Role.RESTORE)
                ? actionButton(
                        context,
                        stage,
                        RestoreAddress.RESUME,
                        "button.main",
                        report.ended().isEmpty() ? RestorePageMessage.GO_ON : RestorePageMessage.TRY_AGAIN)
                : MissingRight.note(context, Role.RESTORE, data.commandLine("restore", "resume", stage.id()));
    }

    private static Html actionButton(
            PageContext context, RestoreStage stage, String action, String button, RestorePageMessage label) {
        return buttonForm(context, RestoreAddress.of(stage.id(), action), tag(button, label));
    }

    /** The progress of a restore that was stopped. */
    private Html steps(LocaleFormat format, RestoreStage stage) {
        RestoreSteps restore = jobs.steps(stage.id());
        List<RestoreSteps.Step> steps = restore.look();
        return sheet("steps", RestorePageMessage.HOW_FAR_IT_CAME, StepTable.of(format, restore, steps, false));
    }

    private static Html done(LocaleFormat format, RestoreReport report) {
        return sheet(
                "done",
                RestorePageMessage.DONE_TITLE,
                facts(
                        number(format, report, Outcome.DELETED, Action.DELETE, RestorePageMessage.DELETED),
                        number(format, report, Outcome.CHANGED, Action.CHANGE, RestorePageMessage.WORD_CHANGED),
                        number(format, report, Outcome.CREATED, Action.CREATE, RestorePageMessage.CREATED),
                        number(format, report, Outcome.SAME, Action.SAME, RestorePageMessage.SAME_ALREADY)));
    }

    private static Html number(
            LocaleFormat format, RestoreReport report, Outcome outcome, Action action, RestorePageMessage word) {
        return when(
                report.count(outcome) != 0,
                tag("dt", PlanLabels.sign(action), " ", word),
                tag("dd", format.number(report.count(outcome))));
    }

    private static Html records(LocaleFormat format, RestoreReport report) {
        var facts = new ArrayList<Html>();
        facts.add(fact(RestorePageMessage.NAME, code(report.folder().id())));
        report.began().ifPresent(began -> {
            facts.add(fact(RestorePageMessage.BEGAN, format.time(began)));
            report.ended()
                    .ifPresent(ended ->
                            facts.add(fact(RestorePageMessage.TOOK, format.took(Duration.between(began, ended)))));
        });
        if (hasSaved(report)) {
            facts.add(fact(RestorePageMessage.BEFORE, RestorePageMessage.OLD_ONES_SAVED));
        }
        return sheet("when", RestorePageMessage.FOR_RECORDS, facts(facts));
    }

    private static boolean hasSaved(RestoreReport report) {
        return Files.exists(report.folder().before());
    }

    private Html next(PageContext context, RestoreStage stage, RestoreReport report, ConsequenceSummary consequences) {
        PlanHeader header = report.plan().header();
        var items = new ArrayList<Html>();
        boolean isStarted = jobs.isStarted(report.folder());
        if (consequences.leavesStopped() && !isStarted) {
            items.add(item(
                    RestorePageMessage.START_HINT,
                    actionButton(context, stage, RestoreAddress.START, "button.main", RestorePageMessage.PLAN_START)));
        }
        if ((header.hasNote(RestoreMessage.OBJECTS_HELD_BACK) || consequences.holdsBack()) && !isStarted) {
            items.add(heldBack(context, stage, header));
        }
        if (StoredBackup.from(header.source()).isPresent()
                && header.options().namespaceMapping().isEmpty()) {
            String only = header.options().selection().onlyNamespace();
            items.add(item(
                    RestorePageMessage.CHECK_REST,
                    button(
                            Section.compare(header.source(), SourceName.LIVE)
                                    .with("namespace", only == null ? "" : only),
                            RestorePageMessage.COMPARE)));
        }
        // An unfinished entry can have stopped workloads, and left a helper Pod or a temporary PVC.
        boolean mayHaveChanged =
                report.count(Outcome.CREATED) + report.count(Outcome.CHANGED) + report.count(Outcome.DELETED) > 0
                        || report.ended().isEmpty()
                        || (header.options().has(RestoreFlag.VOLUME_DATA) && report.isWorthResuming());
        if (mayHaveChanged && !consequences.rulesOutUndo()) {
            items.add(item(
                    RestorePageMessage.UNDO_HINT,
                    actionButton(context, stage, RestoreAddress.UNDO, "button", RestorePageMessage.PLAN_UNDO)));
        }
        return when(!items.isEmpty(), section("then", RestorePageMessage.NEXT, tag("ul.todo.bare", items)));
    }

    /** A start leads back to its restore, whose report names the dangers. */
    private static Html heldBack(PageContext context, RestoreStage stage, PlanHeader header) {
        return header.starts()
                .map(id -> item(
                        RestorePageMessage.STILL_HELD_BACK,
                        button(RestoreAddress.of(id), RestorePageMessage.SEE_RESTORE)))
                .orElseGet(() -> item(
                        RestorePageMessage.FORCE_START_HINT,
                        actionButton(
                                context,
                                stage,
                                RestoreAddress.FORCE_START,
                                "button",
                                RestorePageMessage.PLAN_FORCED_START)));
    }

    private static Html item(RestorePageMessage text, Html action) {
        return tag("li", p(text), tag("div.go", action));
    }
}
