package dev.jangada.server.pages.overview;

import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.tag;

import dev.jangada.operations.source.CommandHints;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Remedy;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Sentences;
import dev.jangada.server.html.Html;
import java.util.Optional;

/** The causes of a diagnosis, root cause first, each with its evidence and remedy. */
final class CauseList {
    private CauseList() {}

    static Html of(LocaleFormat format, Diagnosis diagnosis, CommandHints hints) {
        Optional<Html> next = diagnosis
                .automaticRemedy()
                .map(_ -> Sentences.paragraph(format.text(OverviewMessage.RECOVER_PLAN_HINT) + " "
                        + hints.command("jangada", "recover", "plan")));
        return tag("ol.todo", each(diagnosis.causes(), cause -> cause(format, cause, next)));
    }

    private static Html cause(LocaleFormat format, Cause cause, Optional<Html> next) {
        return tag(
                "li",
                (cause.isOutage() ? Mark.BAD : Mark.WARN).icon(),
                tag(
                        "div",
                        tag("h3", Sentences.first(format.text(cause.headline()))),
                        cause.evidence().isEmpty()
                                ? Html.NONE
                                : tag("ul", each(cause.evidence(), line -> tag("li", format.text(line)))),
                        Sentences.paragraph(format.text(cause.remedy().text())),
                        next.filter(_ -> !(cause.remedy() instanceof Remedy.Manual))));
    }
}
