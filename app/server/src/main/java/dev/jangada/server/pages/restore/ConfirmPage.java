package dev.jangada.server.pages.restore;

import static dev.jangada.server.frame.Forms.*;
import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Html.*;

import dev.jangada.operations.restore.ApplyMessage;
import dev.jangada.restore.Action;
import dev.jangada.restore.ConsequenceSummary;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanHeader;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.MissingRight;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Html;
import dev.jangada.server.jobs.RestoreStage;
import dev.jangada.server.login.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The third step, and the last question. As on the command line, the user types the number of deleted objects, or the name of an overwritten PVC. */
record ConfirmPage(ClusterData data) {

    /** The field with the number of deletions, or the name of the overwritten PVC. */
    static final String ANSWER = "confirm";

    private static final int MAX_NAMES = 20;
    private static final int CONFLICT = 409;

    /**
     * The page.
     *
     * @param wrong what was typed, if it was not the number
     */
    Page page(PageContext context, RestoreStage stage, Plan plan, Optional<String> wrong) {
        LocaleFormat format = context.format();
        PlanHeader header = plan.header();
        PlanContents contents = PlanContents.of(plan);
        long deletions = contents.consequences().deletionsToConfirm();
        var line = new ArrayList<>(List.of("restore", "resume", stage.id(), "--yes"));
        if (deletions > 0) {
            line.add("--confirm=" + deletions);
        }
        String same = data.commandLine(line.toArray(String[]::new));
        Html title = text(RestorePageMessage.CONFIRM_TITLE, PlanLabels.cluster(data, header));
        Page page = Page.of(
                title,
                Section.RESTORE,
                head(
                        RestoreStep.CONFIRM.among(format),
                        h1(title),
                        p(PlanLabels.about(format, data, header)),
                        p(RestorePageMessage.CONFIRM_HINT)),
                ConsequenceList.beforeRestore(format, header, contents.consequences()),
                sheet(
                        "what",
                        RestorePageMessage.WILL_HAPPEN,
                        facts(
                                deed(format, header, contents, Action.DELETE, RestorePageMessage.DELETED),
                                deed(format, header, contents, Action.CHANGE, RestorePageMessage.WORD_CHANGED),
                                deed(format, header, contents, Action.CREATE, RestorePageMessage.CREATED)),
                        when(
                                contents.consequences().indirectDeletions() != 0,
                                p(tag(
                                        "b",
                                        text(
                                                ApplyMessage.INDIRECT_DELETIONS,
                                                contents.consequences().indirectDeletions())))),
                        when(deletions + header.count(Action.CHANGE) != 0, p(RestorePageMessage.SAVED_FIRST))),
                context.may(Role.RESTORE)
                        ? confirmForm(context, stage, header, contents.consequences(), wrong)
                        : Html.all(
                                MissingRight.note(context, Role.RESTORE, same),
                                p(link(RestoreAddress.of(stage.id()), RestorePageMessage.BACK))),
                context.may(Role.RESTORE) ? command(same) : Html.NONE);
        return wrong.isPresent() ? page.withStatus(CONFLICT) : page;
    }

    /** What the user must type to confirm a plan; empty if the button is enough. */
    static Optional<String> expected(ConsequenceSummary consequences) {
        return consequences
                .overwrittenPvc()
                .or(() -> Optional.of(consequences.deletionsToConfirm())
                        .filter(count -> count > 0)
                        .map(String::valueOf));
    }

    private Html confirmForm(
            PageContext context,
            RestoreStage stage,
            PlanHeader header,
            ConsequenceSummary consequences,
            Optional<String> wrong) {
        LocaleFormat format = context.format();
        long deletions = consequences.deletionsToConfirm();
        Optional<String> pvc = consequences.overwrittenPvc();
        boolean isHarmless = expected(consequences).isEmpty();
        return form(
                context,
                RestoreAddress.of(stage.id(), RestoreAddress.CONFIRM),
                wrong.map(typed -> Note.BAD.alert(pvc.map(name -> text(RestorePageMessage.WRONG_PVC, typed, name))
                        .orElseGet(() -> text(RestorePageMessage.WRONG_NUMBER, typed, deletions)))),
                when(
                        !isHarmless,
                        tag(
                                "p.field",
                                labelFor(
                                        ANSWER,
                                        pvc.map(name -> text(RestorePageMessage.TYPE_PVC, name))
                                                .orElseGet(() -> text(RestorePageMessage.TYPE_NUMBER, deletions))),
                                tag(
                                        "input#" + ANSWER,
                                        attr("type", "text"),
                                        attr("name", ANSWER),
                                        attr("inputmode", pvc.isPresent() ? "text" : "numeric"),
                                        attr("autocapitalize", "none"),
                                        attr("autocomplete", "off"),
                                        attr("required"),
                                        attr("size", pvc.isPresent() ? "24" : "6")))),
                tag(
                        "div.actions",
                        tag(
                                isHarmless ? "button.main" : "button.danger",
                                text(
                                        RestorePageMessage.DO_IT,
                                        PlanLabels.deeds(format, header),
                                        PlanLabels.cluster(data, header))),
                        " ",
                        link(RestoreAddress.of(stage.id()), RestorePageMessage.BACK)));
    }

    private static Html deed(
            LocaleFormat format, PlanHeader header, PlanContents contents, Action action, RestorePageMessage word) {
        long number = header.count(action);
        if (number == 0) {
            return Html.NONE;
        }
        Stream<String> names = number <= MAX_NAMES
                ? contents.of(action).stream()
                        .map(one ->
                                one.entry().kind().kind() + " " + one.entry().name())
                : contents.kinds(action).entrySet().stream()
                        .map(kind -> format.number(kind.getValue()) + " \u00d7 " + kind.getKey());
        return Html.all(
                tag("dt", PlanLabels.sign(action), " ", word),
                tag("dd", tag("b", format.number(number)), ": ", names.collect(Collectors.joining(", "))));
    }
}
