package dev.jangada.server.pages.restore;

import static dev.jangada.server.frame.Forms.*;
import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Html.*;

import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.restore.RestoreArguments;
import dev.jangada.restore.Action;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlannedChange;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.ReducedPlan;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.Sentences;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.server.http.Form;
import dev.jangada.server.jobs.RestoreChoice;
import dev.jangada.server.jobs.RestoreJobs;
import dev.jangada.server.jobs.RestoreStage;
import dev.jangada.server.pages.objects.ChangedValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The second step: what would be done, object by object. What is unticked stays as it is. */
record PlanPage(ClusterData data, RestoreJobs jobs) {

    private static final String SHOWN = "shown";
    private static final String ENTRY = "entry.";
    private static final String NEXT = "next";
    private static final String REVERT = "revert";
    private static final String STOPPED = "stopped";
    private static final String FORCE = "force";
    private static final int MAX_CHANGES = 3;

    /** Up to this many objects of one action are listed; more are folded by kind. */
    private static final int MAX_UNFOLDED = 12;

    Page page(PageContext context, RestoreStage stage, Plan plan) {
        LocaleFormat format = context.format();
        PlanHeader header = plan.header();
        PlanContents contents = PlanContents.of(plan);
        boolean hasEffect = jobs.hasEffect(plan);
        boolean isReady = hasEffect && header.obstacles().isEmpty();
        List<ObjectKey> deselected = ReducedPlan.deselected(plan);
        boolean isVolume = header.overwritesData();
        boolean canDeselect = isReady && header.writes() > 0 && !isVolume;
        Html title = hasEffect
                ? text(RestorePageMessage.PLAN_TITLE, PlanLabels.deeds(format, header))
                : titleOfEmpty(header, contents);
        return Page.of(
                title,
                Section.RESTORE,
                head(
                        RestoreStep.PLAN.among(format),
                        h1(title),
                        p(PlanLabels.about(format, data, header), " ", RestorePageMessage.NOTHING_CHANGED)),
                stage.problem()
                        .map(problem ->
                                Note.BAD.section("failed", RestorePageMessage.NOT_BEGUN, Sentences.paragraph(problem))),
                obstacles(format, header),
                incomplete(header),
                ConsequenceList.beforeRestore(format, header, contents.consequences()),
                grants(format, contents),
                notes(format, header),
                form(
                        context,
                        RestoreAddress.of(stage.id(), RestoreAddress.SELECT),
                        hidden(SHOWN, shown(contents)),
                        alternatives(header, contents),
                        when(canDeselect, p(RestorePageMessage.UNTICK)),
                        actionSheet(format, header, contents, Action.DELETE, RestorePageMessage.ARE_DELETED),
                        actionSheet(format, header, contents, Action.CHANGE, RestorePageMessage.ARE_CHANGED),
                        actionSheet(format, header, contents, Action.CREATE, RestorePageMessage.ARE_CREATED),
                        actionSheet(format, header, contents, Action.CANNOT, RestorePageMessage.CANNOT_BE),
                        left(format, contents, header.writes() == 0),
                        when(
                                !deselected.isEmpty(),
                                details(
                                        false,
                                        text(RestorePageMessage.DESELECTED, deselected.size()),
                                        bullets(deselected, PlanLabels::object))),
                        tag(
                                "div.actions",
                                isReady
                                        ? Html.all(
                                                next("button.main", "confirm", RestorePageMessage.CONTINUE),
                                                " ",
                                                when(
                                                        canDeselect,
                                                        next("button", "plan", RestorePageMessage.UPDATE_PLAN)),
                                                " ")
                                        : Html.NONE,
                                when(
                                        offersForce(header, contents),
                                        next("button", FORCE, RestorePageMessage.PLAN_FORCED),
                                        " "),
                                link(
                                        RestoreChoice.of(header)
                                                .map(ChoiceForm::address)
                                                .orElse(isVolume ? Section.VOLUMES.address() : RestoreAddress.choose()),
                                        RestorePageMessage.CHOOSE_AGAIN))),
                PlanLabels.isFollowUp(header) || isVolume
                        ? Html.NONE
                        : command(deselected.isEmpty() ? line(header) : lineOfStored(stage)));
    }

    /** Buttons that plan the same objects in another way. They are part of the form, so that what is deselected stays so. */
    private static Html alternatives(PlanHeader header, PlanContents contents) {
        RestoreChoice choice = RestoreChoice.of(header).orElse(null);
        if (choice == null) {
            return Html.NONE;
        }
        boolean isEmpty = header.writes() == 0;
        var buttons = new ArrayList<Html>();
        if (contents.leftAlone() > 0 && choice.extent() == RestoreChoice.Extent.CREATE) {
            buttons.add(next(
                    isEmpty ? "button.main" : "button",
                    REVERT,
                    text(
                            isEmpty ? RestorePageMessage.PLAN_REVERT : RestorePageMessage.PLAN_REVERT_TOO,
                            contents.leftAlone())));
        }
        if (contents.consequences().startsWorkloads() && !choice.isStopped()) {
            buttons.add(next("button", STOPPED, RestorePageMessage.PLAN_STOPPED));
        }
        return when(!buttons.isEmpty(), tag("div.actions", buttons));
    }

    private static boolean offersForce(PlanHeader header, PlanContents contents) {
        if (undone(header).isPresent()) {
            return !header.options().has(RestoreFlag.FORCE)
                    && contents.of(Action.CANNOT).stream()
                            .flatMap(one -> one.entry().reason().stream())
                            .anyMatch(reason -> reason.message().yieldsToForcedUndo());
        }
        return RestoreChoice.of(header).filter(choice -> !choice.isForced()).isPresent()
                && avoidsDanger(header, contents);
    }

    /** The name of the restore that a plan undoes. */
    private static Optional<String> undone(PlanHeader header) {
        return header.notes().stream()
                .filter(note -> note.message() == RestoreMessage.UNDOES)
                .map(note -> note.arguments().getFirst())
                .findFirst();
    }

    /** Whether {@code --force} would do more. */
    private static boolean avoidsDanger(PlanHeader header, PlanContents contents) {
        return header.hasNote(RestoreMessage.OBJECTS_HELD_BACK)
                || header.obstacles().stream().anyMatch(obstacle -> obstacle.message() == RestoreMessage.KNOWN_DANGER)
                || contents.of(Action.CANNOT).stream()
                        .map(Plan.Numbered::entry)
                        .anyMatch(entry -> entry.hasReason(RestoreMessage.DANGER_IN_USE)
                                || entry.hasReason(RestoreMessage.PVC_DESELECTED));
    }

    /** The notes of the plan, without those that the heading already says or that only concern options of the command. */
    private static Html notes(LocaleFormat format, PlanHeader header) {
        List<Html> notes = header.notes().stream()
                .filter(note -> !note.message().concernsLaterUse()
                        && !note.message().leavesIncomplete(header.options())
                        && !Set.of(RestoreMessage.UNDOES, RestoreMessage.STARTS, RestoreMessage.CLUSTER_SCOPE)
                                .contains(note.message()))
                .map(note -> p(note.in(format.locale())))
                .toList();
        return when(!notes.isEmpty(), Note.PLAIN.section("notes", RestorePageMessage.NOTES, notes));
    }

    private static Html titleOfEmpty(PlanHeader header, PlanContents contents) {
        if (contents.leftAlone() > 0 && header.count(Action.CANNOT) == 0) {
            return text(RestorePageMessage.NOTHING_MISSING, contents.leftAlone());
        }
        if (header.count(Action.CANNOT) > 0) {
            return text(RestorePageMessage.NOTHING_POSSIBLE);
        }
        return text(header.isWhole() ? RestorePageMessage.NOTHING_TO_DO : RestorePageMessage.NOTHING_WRITTEN);
    }

    private static Html next(String button, String value, Object label) {
        return tag(button, attr("name", NEXT), attr("value", value), label);
    }

    private String line(PlanHeader header) {
        var line = new ArrayList<>(List.of("restore", "plan", "--from", header.source()));
        line.addAll(RestoreArguments.of(header.options()));
        return data.commandLine(line.toArray(String[]::new));
    }

    /** No option leaves out single objects, so this command shows the stored plan and asks. */
    private String lineOfStored(RestoreStage stage) {
        return data.commandLine("restore", "resume", stage.id());
    }

    private static Html obstacles(LocaleFormat format, PlanHeader header) {
        return when(
                !header.obstacles().isEmpty(),
                Note.BAD.section(
                        "obstacles",
                        RestorePageMessage.OBSTACLES,
                        each(header.obstacles(), obstacle -> Sentences.paragraph(obstacle.in(format.locale())))));
    }

    private static Html incomplete(PlanHeader header) {
        return when(
                !header.incomplete().isEmpty(),
                Note.WARN.section(
                        "incomplete", RestorePageMessage.INCOMPLETE, bullets(header.incomplete(), gap -> gap)));
    }

    private static Html grants(LocaleFormat format, PlanContents contents) {
        return when(
                !contents.grants().isEmpty(),
                Note.WARN.section(
                        "grants",
                        RestorePageMessage.GRANTS,
                        bullets(
                                contents.grants(),
                                entry -> Html.all(
                                        PlanLabels.object(entry.target()),
                                        ": ",
                                        entry.grant().map(grant -> grant.what().in(format.locale()))))));
    }

    private static Html actionSheet(
            LocaleFormat format, PlanHeader header, PlanContents contents, Action action, RestorePageMessage heading) {
        long number = header.count(action);
        if (number == 0) {
            return Html.NONE;
        }
        List<Plan.Numbered> shown = contents.of(action);
        return sheet(
                action.code(),
                text(heading, number),
                number <= MAX_UNFOLDED || action == Action.CANNOT
                        ? list(format, shown, number)
                        : folded(format, shown, contents.kinds(action)));
    }

    private static Html list(LocaleFormat format, List<Plan.Numbered> shown, long number) {
        return Html.all(
                shown.isEmpty() ? Html.NONE : tag("ul.objects", each(shown, one -> item(format, one))),
                when(number != shown.size(), p(text(RestorePageMessage.AND_MORE, number - shown.size()))));
    }

    private static Html folded(LocaleFormat format, List<Plan.Numbered> shown, Map<String, Long> kinds) {
        return each(
                kinds.entrySet(),
                kind -> details(
                        false,
                        Html.all(kind.getKey(), ": ", format.number(kind.getValue())),
                        list(
                                format,
                                shown.stream()
                                        .filter(one -> one.entry().kind().kind().equals(kind.getKey()))
                                        .toList(),
                                kind.getValue())));
    }

    private static Html item(LocaleFormat format, Plan.Numbered one) {
        PlanEntry entry = one.entry();
        String id = ENTRY + one.number();
        Html what = Html.all(PlanLabels.sign(entry.action()), " ", PlanLabels.object(entry.target()));
        return tag(
                "li",
                canBeTakenOut(entry)
                        ? Html.all(checkbox(id, true), labelFor(id, what))
                        : Html.all(tag("span"), tag("span", what)),
                tag("span.what", detail(format, entry)));
    }

    /** Entries that other entries depend on cannot be deselected: a namespace, a CRD, or half of a Helm rollback or of a volume with its PVC. */
    private static boolean canBeTakenOut(PlanEntry entry) {
        boolean isNeeded = entry.action() == Action.CREATE
                && Set.of(RestoredKinds.NAMESPACE, RestoredKinds.CRD)
                        .contains(entry.kind().groupKind());
        return entry.action().writes()
                && !isNeeded
                && !entry.has(PlannedData.Use.IF_EMPTY)
                && !entry.isDataOnly()
                && !entry.has(ConsequenceType.HELM_ROLLED_BACK)
                && !entry.hasReason(RestoreMessage.HELM_OTHER_REVISION);
    }

    private static Html detail(LocaleFormat format, PlanEntry entry) {
        var parts = new ArrayList<Html>();
        if (entry.updateStrategy().filter(UpdateStrategy.REBIND_VOLUME::equals).isPresent()) {
            parts.add(Html.all(
                    RestorePageMessage.REATTACHES_VOLUME, entry.reason().isPresent() ? "; " : ""));
        }
        entry.reason()
                .filter(reason -> reason.message() != RestoreMessage.DIFFERS)
                .ifPresent(reason -> parts.add(Html.all(reason.in(format.locale()))));
        entry.data()
                .filter(_ -> entry.writesData())
                .flatMap(PlannedData::files)
                .ifPresent(files -> parts.add(Html.all(format.text(
                        entry.has(PlannedData.Use.IF_EMPTY) || entry.has(PlannedData.Use.IF_LOST)
                                ? RestorePageMessage.WITH_VOLUME_DATA_IF_EMPTY
                                : RestorePageMessage.WITH_VOLUME_DATA,
                        format.size(files.bytes()),
                        format.moment(files.time()),
                        files.consistency()))));
        for (PlannedChange change :
                entry.changes().subList(0, Math.min(MAX_CHANGES, entry.changes().size()))) {
            if (!parts.isEmpty()) {
                parts.add(tag("br"));
            }
            parts.add(ChangedValue.of(change.path(), change.before(), change.after(), change.lines()));
        }
        if (entry.changes().size() > MAX_CHANGES) {
            parts.add(Html.all(" \u2026"));
        }
        return Html.all(parts);
    }

    private static Html left(LocaleFormat format, PlanContents contents, boolean isOpen) {
        List<Plan.Numbered> different = contents.of(Action.SKIP);
        return different.isEmpty()
                ? Html.NONE
                : details(
                        isOpen,
                        text(RestorePageMessage.LEFT_ALONE, contents.leftAlone()),
                        list(format, different, contents.leftAlone()));
    }

    /** The numbers of the entries that can be unticked: a browser does not send a box without a tick. */
    private static String shown(PlanContents contents) {
        return Stream.of(Action.DELETE, Action.CHANGE, Action.CREATE)
                .flatMap(action -> contents.of(action).stream())
                .filter(one -> canBeTakenOut(one.entry()))
                .map(one -> Integer.toString(one.number()))
                .collect(Collectors.joining(" "));
    }

    /** Takes out of the plan what was unticked, and returns the next page. */
    Address select(String id, Form form, boolean mayRestore) {
        Set<Integer> numbers = Stream.of(form.field(SHOWN).split(" "))
                .filter(number ->
                        number.matches("\\d{1,9}") && form.field(ENTRY + number).isEmpty())
                .map(Integer::valueOf)
                .collect(Collectors.toSet());
        Plan plan = jobs.unconfirmed(id);
        var unticked = new HashSet<ObjectKey>();
        plan.entries((entry, number) -> {
            if (numbers.contains(number)) {
                unticked.add(entry.target());
            }
        });
        String button = form.field(NEXT);
        Optional<String> undone = undone(plan.header());
        if (button.equals(FORCE) && undone.isPresent()) {
            return RestoreAddress.of(jobs.planUndo(undone.get(), true));
        }
        Optional<RestoreChoice> other = RestoreChoice.of(plan.header()).flatMap(choice -> alternative(choice, button));
        if (other.isPresent()) {
            unticked.addAll(ReducedPlan.deselected(plan));
            return RestoreAddress.of(jobs.plan(other.get(), unticked));
        }
        String next = unticked.isEmpty() ? id : jobs.reduce(id, unticked, mayRestore);
        // The user must see what else is left out as a result.
        boolean isAsRead = jobs.unconfirmed(next).header().count(Action.CANNOT)
                == plan.header().count(Action.CANNOT);
        return button.equals(RestoreAddress.CONFIRM) && isAsRead
                ? RestoreAddress.of(next, RestoreAddress.CONFIRM)
                : RestoreAddress.of(next);
    }

    private static Optional<RestoreChoice> alternative(RestoreChoice choice, String button) {
        return switch (button) {
            case REVERT -> Optional.of(choice.with(RestoreChoice.Extent.REVERT, choice.isStopped()));
            case STOPPED -> Optional.of(choice.with(choice.extent(), true));
            case FORCE -> Optional.of(choice.forced());
            default -> Optional.empty();
        };
    }
}
