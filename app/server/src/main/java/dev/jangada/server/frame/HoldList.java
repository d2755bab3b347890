package dev.jangada.server.frame;

import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.holds.Hold;
import dev.jangada.operations.retention.holds.Holds;
import dev.jangada.operations.source.CommandHints;
import dev.jangada.server.html.Html;
import java.util.List;

/** The last good copies that retention keeps, each with its reason, size and the command that releases it. */
public final class HoldList {

    /** The ID of the section. */
    public static final String ID = "holds";

    private HoldList() {}

    /** The section; nothing if there are no holds. */
    public static Html of(LocaleFormat format, List<Hold> holds, CommandHints hints) {
        return when(
                !holds.isEmpty(),
                PageParts.section(
                        ID,
                        FrameMessage.HOLDS,
                        PageParts.p(FrameMessage.HOLDS_HINT),
                        tag(
                                "ul.todo",
                                each(
                                        holds,
                                        hold -> tag(
                                                "li",
                                                (hold.needsAttention() ? Mark.WARN : Mark.WAIT).icon(),
                                                tag(
                                                        "div",
                                                        Sentences.headed(
                                                                format.text(Holds.describe(hold, hints)))))))));
    }
}
