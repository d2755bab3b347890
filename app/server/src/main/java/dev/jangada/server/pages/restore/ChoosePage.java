package dev.jangada.server.pages.restore;

import static dev.jangada.server.frame.Forms.*;
import static dev.jangada.server.frame.Forms.form;
import static dev.jangada.server.frame.Forms.labelFor;
import static dev.jangada.server.frame.Forms.textField;
import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.bullets;
import static dev.jangada.server.frame.PageParts.code;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.details;
import static dev.jangada.server.frame.PageParts.gaps;
import static dev.jangada.server.frame.PageParts.h1;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.frame.Tables.*;
import static dev.jangada.server.frame.Tables.column;
import static dev.jangada.server.frame.Tables.columns;
import static dev.jangada.server.frame.Tables.rowHead;
import static dev.jangada.server.frame.Tables.table;
import static dev.jangada.server.frame.Tables.td;
import static dev.jangada.server.frame.Tables.tr;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Attribute.attrIf;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.operations.repository.contents.BackupState;
import dev.jangada.operations.repository.contents.NamespaceProtection;
import dev.jangada.operations.repository.contents.NewestStates;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceName.StoredBackup;
import dev.jangada.problem.Problem;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.RestoreSummary;
import dev.jangada.server.data.BackupList;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.ListedBackup;
import dev.jangada.server.data.NamespaceDifferences;
import dev.jangada.server.data.NamespaceList;
import dev.jangada.server.frame.CheckAgain;
import dev.jangada.server.frame.FindingList;
import dev.jangada.server.frame.FormAnswer;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.server.http.Form;
import dev.jangada.server.jobs.RestoreChoice;
import dev.jangada.server.jobs.RestoreChoice.Extent;
import dev.jangada.server.jobs.RestoreJobs;
import dev.jangada.server.pages.backups.BackupLabels;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The first step: from which backup, which objects, how far to go. Shows where the cluster differs from the backup, so that the namespace that
 * lost something is seen at once.
 */
record ChoosePage(ClusterData data, RestoreJobs jobs) {

    private static final int MAX_OFFERED_BACKUPS = 3;
    private static final int MAX_EARLIER_RESTORES = 10;
    private static final String ALL_RESTORES = "all";
    private static final int MAX_LOSSES = 10;

    /** A check of hosts that are down must not delay a restore. */
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration BACKUP_LIST_TTL = Duration.ofSeconds(60);
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(5);

    /**
     * What can be restored from.
     *
     * @param source a backup, or a revision in it, as in {@code backup:ID@REVISION}
     * @param moment the time of that revision, if it was recorded
     */
    private record Offer(String source, ListedBackup backup, Optional<Instant> moment) {

        static Offer of(ListedBackup one) {
            return new Offer(one.backup().sourceName(), one, Optional.empty());
        }

        String id() {
            return backup.backup().id().brief();
        }

        Instant time() {
            return backup.backup().time();
        }
    }

    /** The page; empty if a link names something else than a backup of the cluster. */
    Optional<Page> page(PageContext context) {
        RestoreChoice linked = ChoiceForm.read(context);
        return linked.from().isEmpty() || isBackup(linked.from())
                ? Optional.of(page(context, linked, false))
                : Optional.empty();
    }

    private boolean isBackup(String source) {
        return !SourceName.isLive(source) && data.has(source);
    }

    private Page page(PageContext context, RestoreChoice chosen, boolean isNothing) {
        LocaleFormat format = context.format();
        data.requireRepository();
        Optional<NamespaceList> namespaces = namespaceList(context);
        String source = chosen.from().isEmpty()
                ? namespaces
                        .flatMap(list -> usual(list, chosen))
                        .filter(data::has)
                        .orElse("")
                : chosen.from();
        var known = data.backups().since(data.recently(BACKUP_LIST_TTL), READ_TIMEOUT);
        known.problem().ifPresent(problem -> {
            throw problem;
        });
        List<ListedBackup> all = known.value().orElseThrow().backups();
        List<ListedBackup> good = all.stream()
                .filter(one -> one.state() != BackupState.DAMAGED && !one.isMisdated())
                .toList();
        Optional<Offer> wanted = wanted(all, source);
        Html title = text(RestorePageMessage.CHOOSE_TITLE);
        if (good.isEmpty() && wanted.isEmpty()) {
            return Page.of(
                    title,
                    Section.RESTORE,
                    head(h1(RestorePageMessage.NO_BACKUP), p(RestorePageMessage.NO_BACKUP_HINT)),
                    command(data.commandLine("backup", "create")),
                    earlier(context));
        }
        Offer from = wanted.orElseGet(() -> Offer.of(good.stream()
                .filter(one -> one.backup().hasAllObjects())
                .findFirst()
                .orElse(good.getFirst())));
        Stream<ListedBackup> named = good.stream()
                .filter(one -> one.pin().isPresent() || !one.backup().tags().isEmpty());
        var offered = new ArrayList<>(
                Stream.concat(good.stream().limit(MAX_OFFERED_BACKUPS), named.limit(MAX_OFFERED_BACKUPS))
                        .distinct()
                        .map(Offer::of)
                        .toList());
        namespaces
                .flatMap(list -> list.known().stored().recorded())
                .flatMap(end -> wanted(all, end.source()))
                .filter(end -> !offered.contains(end))
                .ifPresent(offered::addFirst);
        if (!offered.contains(from)) {
            offered.add(from.moment().isPresent() ? 0 : offered.size(), from);
        }
        return Page.of(
                title,
                Section.RESTORE,
                head(
                        RestoreStep.CHOOSE.among(format),
                        h1(title),
                        p(RestorePageMessage.CHOOSE_HINT),
                        FindingList.clusterChange(known.value().flatMap(BackupList::clusterChange))),
                namespaces.map(list -> deletions(format, list, from)),
                isNothing ? Note.WARN.alert(whyNotPlanned(chosen)) : Html.NONE,
                form(
                        context,
                        RestoreAddress.choose(),
                        backups(format, offered, from),
                        // A user who sent an empty form has just seen the differences, so cached ones will do.
                        namespaces(format, from, offered, chosen, isNothing ? READ_TIMEOUT : Duration.ZERO),
                        extent(chosen),
                        tag(
                                "div.actions",
                                tag("button.main", RestorePageMessage.MAKE_PLAN),
                                " ",
                                tag("span.quiet", RestorePageMessage.PLANNING_IS_SAFE))),
                earlier(context));
    }

    private static RestorePageMessage whyNotPlanned(RestoreChoice chosen) {
        if (chosen.isCopyOntoItself()) {
            return RestorePageMessage.CHOOSE_OTHER_TARGET;
        }
        return chosen.hasValidTarget() ? RestorePageMessage.CHOOSE_SOMETHING : RestorePageMessage.CHOOSE_ONE_NAMESPACE;
    }

    /** Empty if the newest backup cannot be read. The comparison then says why, and offers the others. */
    private Optional<NamespaceList> namespaceList(PageContext context) {
        try {
            return Optional.of(NamespaceList.read(
                    data, CheckAgain.earliest(context), STATUS_TIMEOUT, UnaryOperator.identity(), List::of));
        } catch (Problem unreadable) {
            return Optional.empty();
        }
    }

    /**
     * What the page of a single namespace restores. Without one, the state before the latest loss, or else the newest backup: the last recorded
     * moment hardly differs from the cluster.
     */
    private static Optional<String> usual(NamespaceList list, RestoreChoice chosen) {
        return Optional.of(chosen.namespaces())
                .filter(names -> names.size() == 1)
                .flatMap(names -> list.find(names.getFirst()))
                .flatMap(one -> chosen.targetNamespace().isEmpty() ? one.toRestore() : one.newest())
                .or(() -> Stream.concat(
                                list.known().stored().latest().stream(),
                                list.withLosses().stream().flatMap(one -> one.beforeLoss().stream()))
                        .max(NewestStates.Stored.BY_TIME))
                .map(NewestStates.Stored::source);
    }

    /** A plan has one source, so the losses that need another one get a link. */
    private static Html deletions(LocaleFormat format, NamespaceList list, Offer from) {
        List<NamespaceProtection> others = list.withLosses().stream()
                .filter(one -> !one.beforeLoss().orElseThrow().source().equals(from.source()))
                .limit(MAX_LOSSES)
                .toList();
        return when(
                !others.isEmpty(),
                Note.PLAIN.section("deleted", RestorePageMessage.DELETED_EARLIER, bullets(others, one -> {
                    NewestStates.Stored before = one.beforeLoss().orElseThrow();
                    return Html.all(
                            text(
                                    one.objects() == NamespaceProtection.Presence.DELETED
                                            ? RestorePageMessage.DELETED_NAMESPACE
                                            : RestorePageMessage.DELETED_OBJECTS,
                                    one.name()),
                            " ",
                            link(
                                    RestoreAddress.choose()
                                            .with(ChoiceForm.FROM, before.source())
                                            .with(ChoiceForm.NAMESPACE, one.name()),
                                    text(RestorePageMessage.RESTORE_FROM_BEFORE, format.moment(before.time()))));
                })));
    }

    /** The backup that a link names, even if it is damaged: another backup would restore other objects than the user saw. */
    private Optional<Offer> wanted(List<ListedBackup> all, String source) {
        return all.stream()
                .filter(one -> source.startsWith(one.backup().sourceName()))
                .map(one -> StoredBackup.from(source).flatMap(StoredBackup::at).isEmpty()
                        ? Offer.of(one)
                        : new Offer(source, one, data.changes().timeOf(source, one.backup())))
                .findFirst();
    }

    private static Html backups(LocaleFormat format, List<Offer> offered, Offer from) {
        return fieldset(
                RestorePageMessage.WHICH_BACKUP,
                tag("div.choices", each(offered, offer -> backup(format, offer, offer.equals(from)))),
                p(
                        link(Section.BACKUPS.address(), RestorePageMessage.OLDER_BACKUP),
                        " · ",
                        link(Section.CHANGES.address(), RestorePageMessage.OTHER_MOMENT)));
    }

    private static Html backup(LocaleFormat format, Offer offer, boolean isChosen) {
        Html time = tag(
                "b",
                offer.moment().map(format::longExactMoment).orElseGet(() -> format.longMoment(offer.time())),
                PlanLabels.revision(format, offer.source()));
        Html state = BackupLabels.of(offer.backup());
        List<String> tags =
                offer.moment().isPresent() ? List.of() : offer.backup().backup().tags();
        Html extent = BackupLabels.extent(offer.backup());
        Html age = text(RestorePageMessage.AGE, format.age(offer.time()), offer.id());
        return choice(
                ChoiceForm.FROM,
                offer.source(),
                isChosen,
                time,
                when(!tags.isEmpty(), tag("span", String.join(", ", tags))),
                tag(
                        "span.small",
                        offer.moment().isPresent()
                                ? Html.all(text(RestorePageMessage.RECORDED_STATE, offer.id()), ": ", state, extent)
                                : Html.all(state, extent, age)));
    }

    private static Html choice(String name, String value, boolean isChosen, Object... label) {
        return tag(
                "label.choice",
                tag(
                        "input",
                        attr("type", "radio"),
                        attr("name", name),
                        attr("value", value),
                        attrIf(isChosen, "checked")),
                tag("span", label));
    }

    private Html namespaces(LocaleFormat format, Offer from, List<Offer> offered, RestoreChoice chosen, Duration age) {
        Html selection;
        try {
            selection = differences(format, from, chosen, data.differences(from.source(), age));
        } catch (Problem problem) {
            selection = withoutDifferences(format, from, offered, chosen, problem);
        }
        return fieldset(
                RestorePageMessage.WHICH_NAMESPACES,
                tag(
                        "div.sheet",
                        tag("div#differences", attr("data-follows", ChoiceForm.FROM), selection),
                        filters(chosen),
                        targetNamespace(chosen)));
    }

    /** A damaged backup, or a cluster that is down, leaves the form usable and offers the other backups. */
    private static Html withoutDifferences(
            LocaleFormat format, Offer from, List<Offer> offered, RestoreChoice chosen, Problem problem) {
        return Html.all(
                StatePages.notShown(RestorePageMessage.NOT_COMPARED_AT_ALL, problem),
                offered.stream()
                        .filter(other -> !other.equals(from))
                        .map(other -> p(link(
                                ChoiceForm.address(chosen.withSource(other.source())),
                                text(
                                        RestorePageMessage.TRY_BACKUP,
                                        format.moment(other.time()) + " (" + other.id() + ")")))),
                tag(
                        "div.search",
                        textField(
                                ChoiceForm.NAMESPACE,
                                RestorePageMessage.TYPED_NAMESPACES,
                                String.join(", ", chosen.namespaces()),
                                "shop")));
    }

    private static Html targetNamespace(RestoreChoice chosen) {
        return details(
                !chosen.targetNamespace().isEmpty(),
                RestorePageMessage.OTHER_NAMESPACE,
                p(RestorePageMessage.OTHER_NAMESPACE_HINT),
                tag(
                        "div.search",
                        textField(
                                ChoiceForm.TARGET_NAMESPACE,
                                RestorePageMessage.TARGET_NAMESPACE,
                                chosen.targetNamespace(),
                                "shop-copy")));
    }

    private static Html differences(
            LocaleFormat format, Offer from, RestoreChoice chosen, NamespaceDifferences differences) {
        // A namespace that a link names is offered, also if nothing differs in it.
        List<String> extra = chosen.namespaces().stream()
                .filter(name -> !differences.different().containsKey(name))
                .toList();
        var rows = new ArrayList<Html>();
        differences
                .different()
                .forEach((name, counts) ->
                        rows.add(row(format, name, counts, chosen.namespaces().contains(name))));
        extra.forEach(name -> rows.add(row(format, name, new NamespaceDifferences.Counts(0, 0, 0), true)));
        List<String> same = differences.same().stream()
                .filter(name -> !extra.contains(name))
                .toList();
        return Html.all(
                rows.isEmpty()
                        ? p(RestorePageMessage.NOTHING_DIFFERS)
                        : tag(
                                "table.counts",
                                tag(
                                        "caption",
                                        from.moment()
                                                .map(time -> text(
                                                        RestorePageMessage.DIFFERS_FROM_MOMENT,
                                                        format.exactMoment(time)))
                                                .orElseGet(() -> text(
                                                        RestorePageMessage.DIFFERS_FROM, format.moment(from.time())))),
                                columns(
                                        tag("td.pick"),
                                        RestorePageMessage.NAMESPACE,
                                        column(".num", RestorePageMessage.GONE),
                                        column(".num", RestorePageMessage.CHANGED),
                                        column(".num", RestorePageMessage.NEW)),
                                tag("tbody", rows)),
                when(
                        !same.isEmpty(),
                        details(
                                false,
                                text(RestorePageMessage.SAME_NAMESPACES, same.size()),
                                each(same, name -> checkbox(ChoiceForm.CHECKBOX_PREFIX + name, false, name)))),
                gaps(RestorePageMessage.NOT_COMPARED, differences.gaps()));
    }

    private static Html row(LocaleFormat format, String name, NamespaceDifferences.Counts counts, boolean isChosen) {
        String gone = format.number(counts.gone());
        return tr(
                tag("td.pick", tag("span.tick", checkbox(ChoiceForm.CHECKBOX_PREFIX + name, isChosen))),
                rowHead(labelFor(ChoiceForm.CHECKBOX_PREFIX + name, name)),
                tag("td.num", counts.gone() > 0 ? tag("strong", gone) : gone),
                tag("td.num", format.number(counts.changed())),
                tag("td.num", format.number(counts.added())));
    }

    private static Html filters(RestoreChoice chosen) {
        boolean isUsed = !(chosen.kinds() + chosen.names() + chosen.labels() + chosen.release()).isEmpty();
        return details(
                isUsed,
                RestorePageMessage.ONLY_SOME,
                tag(
                        "div.search",
                        textField(
                                ChoiceForm.KINDS,
                                RestorePageMessage.KINDS,
                                chosen.kinds(),
                                "deployments.apps, secrets"),
                        textField(ChoiceForm.NAMES, RestorePageMessage.NAMES, chosen.names(), "web*"),
                        textField(ChoiceForm.LABELS, RestorePageMessage.LABELS, chosen.labels(), "app=web"),
                        textField(ChoiceForm.RELEASE, RestorePageMessage.RELEASE, chosen.release(), "wiki")));
    }

    private static Html extent(RestoreChoice chosen) {
        return fieldset(
                RestorePageMessage.HOW_FAR,
                tag(
                        "div.choices",
                        extent(
                                chosen,
                                Extent.CREATE,
                                RestorePageMessage.EXTENT_CREATE,
                                RestorePageMessage.EXTENT_CREATE_HINT),
                        extent(
                                chosen,
                                Extent.REVERT,
                                RestorePageMessage.EXTENT_REVERT,
                                RestorePageMessage.EXTENT_REVERT_HINT),
                        extent(
                                chosen,
                                Extent.PRUNE,
                                RestorePageMessage.EXTENT_PRUNE,
                                RestorePageMessage.EXTENT_PRUNE_HINT)),
                checkbox(ChoiceForm.STOPPED, chosen.isStopped(), RestorePageMessage.STOPPED),
                checkbox(ChoiceForm.NEW_VOLUMES, chosen.hasNewVolumes(), RestorePageMessage.NEW_VOLUMES));
    }

    private static Html extent(RestoreChoice chosen, Extent extent, RestorePageMessage label, RestorePageMessage hint) {
        boolean isChosen = extent == chosen.extent();
        return choice(ChoiceForm.EXTENT, ChoiceForm.value(extent), isChosen, tag("b", label), tag("span", hint));
    }

    private Html earlier(PageContext context) {
        return StatePages.part(RestorePageMessage.EARLIER_UNREADABLE, () -> earlierRestores(context));
    }

    private Html earlierRestores(PageContext context) {
        LocaleFormat format = context.format();
        boolean isAll = !context.request().parameter(ALL_RESTORES).isEmpty();
        List<RestoreSummary> found = jobs.begun(isAll ? Integer.MAX_VALUE : MAX_EARLIER_RESTORES + 1);
        List<RestoreSummary> begun =
                isAll ? found : found.stream().limit(MAX_EARLIER_RESTORES).toList();
        Html header =
                columns(RestorePageMessage.HEAD_WHEN, RestorePageMessage.HEAD_WHAT, RestorePageMessage.HEAD_RESULT);
        Set<String> undone = jobs.completeUndos().keySet();
        Html rows = each(
                begun,
                restore -> row(format, restore, undone.contains(restore.folder().id())));
        return when(
                !begun.isEmpty(),
                sheet(
                        "earlier",
                        RestorePageMessage.EARLIER,
                        table(".stacked", header, rows),
                        when(
                                begun.size() < found.size(),
                                p(link(
                                        RestoreAddress.choose()
                                                .with(ALL_RESTORES, "1")
                                                .at("earlier"),
                                        RestorePageMessage.ALL_EARLIER)))));
    }

    private Html row(LocaleFormat format, RestoreSummary restore, boolean isUndone) {
        Address page = RestoreAddress.of(restore.folder().id());
        Html began = format.time(restore.began().orElseThrow());
        return tr(
                rowHead(
                        tag("span.whole", link(page, began)),
                        tag("p.small.quiet", code(restore.folder().id()))),
                td(what(format, restore.plan().header())),
                td(isUndone ? Mark.BACK.with(RestorePageMessage.UNDONE) : result(restore)));
    }

    private String what(LocaleFormat format, PlanHeader header) {
        String cluster = PlanLabels.cluster(data, header);
        return PlanLabels.what(format, header) + (cluster.equals(data.name()) ? "" : ", " + cluster);
    }

    private static Html result(RestoreSummary one) {
        if (one.ended().isEmpty()) {
            return one.folder().state().isRunning()
                    ? Mark.RUN.with(RestorePageMessage.STEP_RUNNING)
                    : Mark.WARN.with(RestorePageMessage.NOT_FINISHED);
        }
        return one.complete()
                ? Mark.OK.with(RestorePageMessage.DONE)
                : Mark.PARTIAL.with(RestorePageMessage.PARTLY_DONE);
    }

    /** Begins to plan what the form has chosen. */
    FormAnswer answer(PageContext context, Form form) {
        RestoreChoice choice = ChoiceForm.read(form);
        return isBackup(choice.from()) && choice.isNarrow() && choice.hasValidTarget()
                ? new FormAnswer.GoTo(RestoreAddress.of(jobs.plan(choice, Set.of())))
                : new FormAnswer.Show(page(context, choice, true));
    }
}
