package dev.jangada.server.pages.restore;

import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.mainAction;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.text;

import dev.jangada.restore.ConsequenceSummary;
import dev.jangada.restore.Plan;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreReport;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.FormAnswer;
import dev.jangada.server.frame.FormHandler;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.MissingRight;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageHandler;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.Sentences;
import dev.jangada.server.html.Html;
import dev.jangada.server.http.Form;
import dev.jangada.server.jobs.RestoreJobs;
import dev.jangada.server.jobs.RestoreStage;
import dev.jangada.server.login.Role;
import java.util.List;
import java.util.Optional;

/**
 * Leads through a restore. It keeps one address from its plan to its report, so that a reload, another browser or another day show how far it
 * has come.
 */
public final class RestorePages implements PageHandler, FormHandler {

    private static final int RESTORE_PATH_LENGTH = 2;
    private static final int ACTION_PATH_LENGTH = 3;

    private final RestoreJobs jobs;
    private final ChoosePage choose;
    private final PlanPage plan;
    private final ConfirmPage confirm;
    private final ProgressPage progress;
    private final ReportPage report;

    public RestorePages(ClusterData data, RestoreJobs jobs) {
        this.jobs = jobs;
        this.choose = new ChoosePage(data, jobs);
        this.plan = new PlanPage(data, jobs);
        this.confirm = new ConfirmPage(data);
        this.progress = new ProgressPage(data);
        this.report = new ReportPage(data, jobs);
    }

    @Override
    public Optional<Page> page(PageContext context) {
        List<String> path = context.request().path();
        return switch (path.size()) {
            case 1 -> choose.page(context);
            case RESTORE_PATH_LENGTH -> jobs.find(path.get(1)).map(stage -> page(context, stage));
            case ACTION_PATH_LENGTH ->
                path.getLast().equals(RestoreAddress.CONFIRM)
                        ? jobs.find(path.get(1)).map(stage -> confirm(context, stage, Optional.empty()))
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    private Page page(PageContext context, RestoreStage stage) {
        return switch (stage.phase()) {
            case PLANNING -> progress.planning(context, stage);
            case NOT_PLANNED -> notPlanned(context.format(), stage);
            case PLANNED -> plan.page(context, stage, plan(stage));
            case RUNNING -> progress.running(context, stage, jobs.steps(stage.id()));
            case INTERRUPTED, ENDED -> report.page(context, stage, report(stage));
        };
    }

    private RestoreFolder folder(RestoreStage stage) {
        return jobs.folder(stage.id()).orElseThrow();
    }

    private Plan plan(RestoreStage stage) {
        return Plan.open(folder(stage).plan());
    }

    private RestoreReport report(RestoreStage stage) {
        return RestoreReport.of(folder(stage));
    }

    private Page notPlanned(LocaleFormat format, RestoreStage stage) {
        Html title = text(RestorePageMessage.NOT_PLANNED);
        return Page.of(
                title,
                Section.RESTORE,
                head(
                        RestoreStep.PLAN.among(format),
                        Mark.BAD.headline(title),
                        stage.problem().map(Sentences::paragraph),
                        mainAction(
                                jobs.choice(stage.id()).map(ChoiceForm::address).orElseGet(RestoreAddress::choose),
                                RestorePageMessage.CHOOSE_AGAIN)));
    }

    /** The last question; a restore that was confirmed already shows how far it has come. */
    private Page confirm(PageContext context, RestoreStage stage, Optional<String> wrong) {
        return stage.phase() == RestoreStage.Phase.PLANNED
                ? confirm.page(context, stage, plan(stage), wrong)
                : page(context, stage);
    }

    @Override
    public Optional<FormAnswer> answer(PageContext context, Form form) {
        List<String> path = context.request().path();
        if (path.size() == 1) {
            return Optional.of(choose.answer(context, form));
        }
        if (path.size() != ACTION_PATH_LENGTH) {
            return Optional.empty();
        }
        RestoreStage stage = jobs.require(path.get(1));
        String id = stage.id();
        return switch (path.getLast()) {
            case RestoreAddress.SELECT ->
                Optional.of(new FormAnswer.GoTo(plan.select(id, form, context.may(Role.RESTORE))));
            // A plan of its own, which asks again before it changes anything.
            case RestoreAddress.UNDO -> Optional.of(new FormAnswer.GoTo(RestoreAddress.of(jobs.planUndo(id, false))));
            case RestoreAddress.START -> Optional.of(new FormAnswer.GoTo(RestoreAddress.of(jobs.planStart(id, false))));
            case RestoreAddress.FORCE_START ->
                Optional.of(new FormAnswer.GoTo(RestoreAddress.of(jobs.planStart(id, true))));
            case RestoreAddress.CONFIRM, RestoreAddress.RESUME, RestoreAddress.STOP ->
                Optional.of(
                        context.may(Role.RESTORE)
                                ? change(context, form, stage, path.getLast())
                                : MissingRight.refused(context, Section.RESTORE, Role.RESTORE));
            default -> Optional.empty();
        };
    }

    private FormAnswer change(PageContext context, Form form, RestoreStage stage, String action) {
        switch (action) {
            case RestoreAddress.CONFIRM -> {
                if (stage.phase() == RestoreStage.Phase.PLANNED) {
                    String typed = form.field(ConfirmPage.ANSWER).strip();
                    if (!ConfirmPage.expected(ConsequenceSummary.of(plan(stage), 1))
                            .orElse(typed)
                            .equals(typed)) {
                        return new FormAnswer.Show(confirm(context, stage, Optional.of(typed)));
                    }
                }
                jobs.confirm(stage.id(), context.user());
            }
            case RestoreAddress.RESUME -> jobs.resume(stage.id(), context.user());
            default -> jobs.stop(stage.id(), context.user());
        }
        return new FormAnswer.GoTo(RestoreAddress.of(stage.id()));
    }
}
