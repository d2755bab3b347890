package dev.jangada.server.pages.restore;

import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.html.Html.*;

import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.restore.ApplyMessage;
import dev.jangada.operations.restore.RestoreHeadings;
import dev.jangada.restore.ConsequenceSummary;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Sentences;
import dev.jangada.server.html.Html;
import java.util.List;
import java.util.stream.Stream;

/** The consequences of a plan, as the plan, the confirmation and the report show them. */
final class ConsequenceList {
    /** The number of objects that are listed for each consequence. */
    static final int MAX_OBJECTS = 20;

    private ConsequenceList() {}

    /** Everything that a user decides by: a warning about the cluster, then all consequences. */
    static Html beforeRestore(LocaleFormat format, PlanHeader header, ConsequenceSummary consequences) {
        return Html.all(
                when(header.options().has(RestoreFlag.FORCE), Note.BAD.paragraph(RestorePageMessage.FORCED)),
                when(header.otherCluster(), Note.WARN.paragraph(RestorePageMessage.OTHER_CLUSTER)),
                when(!header.listsConsequences(), Note.WARN.paragraph(ApplyMessage.CONSEQUENCES_NOT_LISTED)),
                of(format, consequences.groups()),
                when(consequences.isIrreversible(), p(ApplyMessage.CONSEQUENCES_IRREVERSIBLE)),
                unmet(format, header, RestorePageMessage.WILL_BE_INCOMPLETE));
    }

    /** What the user does not get, even if every write succeeds. */
    static Html unmet(LocaleFormat format, PlanHeader header, RestorePageMessage heading) {
        List<Html> notes = header.notes().stream()
                .filter(note -> note.message().leavesIncomplete(header.options()))
                .map(note -> Sentences.paragraph(note.in(format.locale())))
                .toList();
        return when(!notes.isEmpty(), Note.WARN.section("unmet", heading, notes));
    }

    /** A section for each category that has groups. */
    static Html of(LocaleFormat format, List<ConsequenceSummary.Group> groups) {
        return Html.all(Stream.of(ConsequenceType.Category.values())
                .map(category -> category(
                        format,
                        category,
                        groups.stream()
                                .filter(group -> group.type().category() == category)
                                .toList())));
    }

    private static Html category(
            LocaleFormat format, ConsequenceType.Category category, List<ConsequenceSummary.Group> groups) {
        Note note = switch (category) {
            case DATA_LOSS, EXTERNAL -> Note.BAD;
            case REVERTED, DISRUPTION, STARTS -> Note.WARN;
            case HELD_BACK ->
                groups.stream().anyMatch(group -> group.type().handling().holdsObjectsBack()) ? Note.WARN : Note.PLAIN;
            case NOTICE -> Note.PLAIN;
        };
        return groups.isEmpty()
                ? Html.NONE
                : note.section(
                        category.code(), RestoreHeadings.of(category), each(groups, group -> group(format, group)));
    }

    private static Html group(LocaleFormat format, ConsequenceSummary.Group group) {
        long more = group.count() - group.first().size();
        return Html.all(
                p(group.sentence(format.locale()), ":"),
                tag(
                        "ul.bullets",
                        each(group.first(), each -> item(each.object(), each.objectDetail())),
                        when(more != 0, tag("li", text(RestorePageMessage.AND_MORE, more)))));
    }

    static Html item(ObjectKey object, String detail) {
        return tag("li", PlanLabels.object(object), detail.isEmpty() ? "" : " (" + detail + ")");
    }
}
