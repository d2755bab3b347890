package dev.jangada.server.pages.restore;

import static dev.jangada.server.frame.Forms.*;
import static dev.jangada.server.frame.Forms.buttonForm;
import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.progressBar;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;

import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreSteps;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Html;
import dev.jangada.server.jobs.RestoreStage;
import dev.jangada.server.login.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The fourth step: how far a restore has come. It goes on without the page. */
record ProgressPage(ClusterData data) {

    /** While source and cluster are compared. */
    Page planning(PageContext context, RestoreStage stage) {
        LocaleFormat format = context.format();
        Html title = text(RestorePageMessage.IS_PLANNED);
        return Page.of(
                        title,
                        Section.RESTORE,
                        head(
                                RestoreStep.PLAN.among(format),
                                Mark.RUN.headline(title),
                                p(RestorePageMessage.PLANNING_IS_SAFE)),
                        tag(
                                "section#live.sheet",
                                attr("data-live"),
                                attr("role", "status"),
                                p(text(
                                        RestorePageMessage.OBJECTS_READ,
                                        stage.activity()
                                                .map(RestoreStage.Activity::done)
                                                .orElse(0L)))),
                        refresh(context))
                .unfinished();
    }

    private static Html refresh(PageContext context) {
        return tag("p.actions", link(context.here(), RestorePageMessage.REFRESH));
    }

    /** While a plan is applied, by this server or another process. */
    Page running(PageContext context, RestoreStage stage, RestoreSteps restore) {
        LocaleFormat format = context.format();
        Html title = text(RestorePageMessage.IS_RESTORED);
        return Page.of(
                        title,
                        Section.RESTORE,
                        head(
                                RestoreStep.PROGRESS.among(format),
                                Mark.RUN.headline(title),
                                p(PlanLabels.about(format, data, restore.header())),
                                p(attr("data-online"), RestorePageMessage.CAN_BE_CLOSED)),
                        StatePages.whenOffline(
                                RestorePageMessage.MAY_HAVE_STOPPED, data.commandLine("restore", "resume", stage.id())),
                        live(format, stage, restore),
                        stage.activity().isPresent() && context.may(Role.RESTORE)
                                ? stop(context, stage, restore.header())
                                : Html.NONE,
                        refresh(context),
                        command(data.commandLine("restore", "report", stage.id())))
                .unfinished();
    }

    private static Html live(LocaleFormat format, RestoreStage stage, RestoreSteps restore) {
        List<RestoreSteps.Step> steps = restore.look();
        long writes = restore.header().writes();
        long done =
                steps.stream().mapToLong(step -> step.done() + step.failed()).sum();
        Instant begun = stage.activity()
                .map(RestoreStage.Activity::begun)
                .or(restore::began)
                .orElse(format.now());
        Duration took = Duration.between(begun, format.now());
        return tag(
                "section#live.sheet",
                attr("data-live"),
                attr("aria-labelledby", "count"),
                count(format, done, writes, Duration.ofSeconds(Math.max(0, took.toSeconds())), stage.activity()),
                stage.activity()
                        .flatMap(RestoreStage.Activity::waiting)
                        .map(reason -> p(Mark.WAIT.with(reason.in(format.locale())))),
                StepTable.of(format, restore, steps, true));
    }

    /** Volume data, dumps and hooks can take hours after the last object, so no full bar comes first. */
    static Html count(
            LocaleFormat format, long done, long writes, Duration took, Optional<RestoreStage.Activity> activity) {
        Html objects = text(RestorePageMessage.PROGRESS, done, writes, format.took(took));
        return activity.filter(now -> now.writtenBytes() < now.expectedBytes())
                .map(now -> Html.all(
                        tag(
                                "h2#count",
                                text(
                                        RestorePageMessage.DATA_PROGRESS,
                                        format.size(now.writtenBytes()),
                                        format.size(now.expectedBytes()))),
                        progressBar("count", now.writtenBytes(), now.expectedBytes()),
                        p(objects)))
                .orElseGet(() -> done < writes
                        ? Html.all(tag("h2#count", objects), progressBar("count", done, writes))
                        : Html.all(tag("h2#count", RestorePageMessage.STILL_RUNNING), p(objects)));
    }

    private static Html stop(PageContext context, RestoreStage stage, PlanHeader header) {
        return Note.PLAIN.section(
                "stop",
                RestorePageMessage.SAFE_TO_STOP,
                p(
                        header.options().has(RestoreFlag.VOLUME_DATA)
                                ? RestorePageMessage.SAFE_TO_STOP_DATA
                                : RestorePageMessage.SAFE_TO_STOP_HINT),
                buttonForm(
                        context,
                        RestoreAddress.of(stage.id(), RestoreAddress.STOP),
                        tag("button", RestorePageMessage.STOP)));
    }
}
