package dev.jangada.server.frame;

import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Attribute.attrIf;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.when;

import dev.jangada.kube.model.Gap;
import dev.jangada.problem.Message;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** The elements that pages are built from. Parameters of type {@code Object} take any content of {@link Html#tag}. */
public final class PageParts {

    private PageParts() {}

    /** The header of a page: its headline, with paragraphs and links. */
    public static Html head(Object... content) {
        return tag("header", content);
    }

    /** The link to the parent page, above a headline. */
    public static Html breadcrumb(Address parent, Object label, Object... more) {
        return tag("p.crumb", link(parent, label), more);
    }

    /** A paragraph. */
    public static Html p(Object... content) {
        return tag("p", content);
    }

    /** The headline of a page. {@link Mark#headline} adds a mark. */
    public static Html h1(Object text) {
        return tag("h1", text);
    }

    /** A command, a name or a value. */
    public static Html code(Object content) {
        return tag("code", content);
    }

    public static Html section(String id, Object heading, Object... content) {
        return labelled("section", id, heading, content);
    }

    /** A section on a surface of its own. */
    public static Html sheet(String id, Object heading, Object... content) {
        return labelled("section.sheet", id, heading, content);
    }

    /** An element that screen readers name after its heading, which gets the ID. */
    public static Html labelled(String selector, String id, Object heading, Object... content) {
        return tag(selector, attr("aria-labelledby", id), tag("h2#" + id, heading), content);
    }

    /** A part that is collapsed to its summary until the user opens it. */
    public static Html details(boolean isOpen, Object summary, Object... content) {
        return tag("details", attrIf(isOpen, "open"), tag("summary", summary), content);
    }

    public static <T> Html bullets(Collection<T> items, Function<? super T, ?> content) {
        return tag("ul.bullets", each(items, item -> tag("li", content.apply(item))));
    }

    /** An item of an {@code ol.todo} that is done or still to do. */
    public static Html checklistItem(boolean isDone, Object... content) {
        return tag(
                "li",
                tag(
                        "span",
                        (isDone ? Mark.OK : Mark.WAIT).icon(),
                        tag("span.unseen", isDone ? FrameMessage.DONE : FrameMessage.TO_DO)),
                tag("div", content));
    }

    /** A name and its value, for {@link #facts}. */
    public static Html fact(Object name, Object... value) {
        return Html.all(tag("dt", name), tag("dd", value));
    }

    /** A list of names and values. */
    public static Html facts(Object... facts) {
        return tag("dl.facts", facts);
    }

    /** A progress bar, named after the heading with an ID. */
    public static Html progressBar(String headingId, long done, long total) {
        return tag(
                "progress",
                attr("max", Long.toString(Math.max(1, total))),
                attr("value", Long.toString(done)),
                attr("aria-labelledby", headingId));
    }

    /** A link that looks like a button. */
    public static Html button(Address page, Object label) {
        return tag("a.button", attr("href", page), label);
    }

    /** The primary action of a page, as a link in a paragraph of its own. */
    public static Html mainAction(Address page, Object label) {
        return tag("p.actions", tag("a.button.main", attr("href", page), label));
    }

    /** A sign such as {@code +} that screen readers skip, because a word stands beside it. */
    public static Html sign(String cssClass, String sign) {
        return tag("span.sign." + cssClass, attr("aria-hidden", "true"), sign);
    }

    /** Lists what could not be read, and why; nothing if there are no gaps. */
    public static Html gaps(Message consequence, List<Gap> gaps) {
        return when(
                !gaps.isEmpty(),
                tag("div.note.warn", p(consequence), bullets(gaps, gap -> Html.all(gap.name(), ": ", gap.problem()))));
    }

    /** The command that shows the same as the page. */
    public static Html command(String command) {
        return tag("div.cli", p(FrameMessage.SAME_COMMAND), code(command));
    }

    /** The command that shows the same as the page, for a cluster that is down. */
    public static Html commandIfLost(String command) {
        return tag("div.cli", p(FrameMessage.SAME_COMMAND_LOST), code(command));
    }

    /** A command to copy, without an introduction. */
    public static Html commandBox(String command) {
        return tag("div.cli", code(command));
    }
}
