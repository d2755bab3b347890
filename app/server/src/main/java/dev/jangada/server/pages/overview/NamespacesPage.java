package dev.jangada.server.pages.overview;

import static dev.jangada.server.frame.Forms.*;
import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.breadcrumb;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.Tables.*;
import static dev.jangada.server.frame.Tables.columns;
import static dev.jangada.server.frame.Tables.rowHead;
import static dev.jangada.server.frame.Tables.table;
import static dev.jangada.server.frame.Tables.td;
import static dev.jangada.server.frame.Tables.tr;
import static dev.jangada.server.html.Attribute.*;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.operations.repository.contents.NamespaceProtection;
import dev.jangada.operations.repository.contents.NamespaceProtection.Presence;
import dev.jangada.operations.repository.contents.NewestStates;
import dev.jangada.operations.repository.contents.VolumeInventory;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.NamespaceList;
import dev.jangada.server.frame.CheckAgain;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageHandler;
import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.server.login.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The protection of each namespace: whether its objects and volumes are stored, and what the status has against it. */
public record NamespacesPage(ClusterData data) implements PageHandler {
    static final Address ADDRESS = Address.of("namespaces");

    private static final Duration STATUS_TIMEOUT = Duration.ofMinutes(2);
    private static final int MAX_NAMED_VOLUMES = 5;

    @Override
    public Optional<Page> page(PageContext context) {
        data.requireRepository();
        LocaleFormat format = context.format();
        Instant earliest = CheckAgain.earliest(context);
        NamespaceList list = NamespaceList.read(
                data,
                earliest,
                STATUS_TIMEOUT,
                OverviewPage.shownTo(context),
                () -> data.volumes().require(earliest).volumes());
        boolean isReachable = list.known().live().isPresent();
        Optional<Instant> checked = list.known().status().map(ClusterStatus::at);
        List<String> path = context.request().path();
        if (path.size() > 1) {
            return list.find(path.getLast())
                    .filter(_ -> path.size() == 2)
                    .map(one -> new NamespacePage(data, context, one, isReachable, checked).page());
        }
        List<NamespaceProtection> namespaces = list.all();
        NewestStates.Namespaces stored = list.known().stored();
        return Optional.of(Page.of(
                OverviewMessage.BY_NAMESPACE,
                Section.OVERVIEW,
                head(
                        breadcrumb(Section.OVERVIEW.address(), OverviewMessage.TITLE),
                        headline(namespaces),
                        stored.recorded()
                                .or(stored::latest)
                                .map(state ->
                                        p(text(OverviewMessage.NAMESPACES_NEWEST, format.exactMoment(state.time())))),
                        CheckAgain.line(format, ADDRESS, checked, false)),
                when(!isReachable, Note.PLAIN.paragraph(OverviewMessage.NAMESPACES_UNKNOWN)),
                NamespacePage.doubts(format, namespaces),
                tag(
                        "section.sheet",
                        attr("aria-label", format.text(OverviewMessage.BY_NAMESPACE)),
                        table(
                                ".stacked",
                                columns(
                                        OverviewMessage.HEAD_NAMESPACE,
                                        OverviewMessage.HEAD_OBJECTS,
                                        OverviewMessage.HEAD_VOLUMES),
                                each(
                                        namespaces,
                                        one -> tr(
                                                rowHead(
                                                        context.may(Role.VIEW)
                                                                ? link(Section.namespace(one.name()), one.name())
                                                                : one.name()),
                                                td(objects(context, one)),
                                                tag("td.whole", volumes(one))))))));
    }

    private static Html headline(List<NamespaceProtection> namespaces) {
        long doubtful =
                namespaces.stream().filter(NamespaceProtection::needsAttention).count();
        if (doubtful > 0) {
            return Mark.WARN.headline(text(OverviewMessage.NAMESPACES_NEED_ATTENTION, doubtful, namespaces.size()));
        }
        long stored = namespaces.stream()
                .filter(one -> one.objects() == Presence.BACKED_UP)
                .count();
        return (stored > 0 && namespaces.stream().allMatch(NamespaceProtection::isProtected) ? Mark.OK : Mark.UNKNOWN)
                .headline(text(OverviewMessage.NAMESPACES_HEADLINE, stored, namespaces.size()));
    }

    private static Html objects(PageContext context, NamespaceProtection namespace) {
        return Html.all(
                namespace.objects() == Presence.BACKED_UP
                        ? NamespacePage.mark(namespace)
                                .with(
                                        namespace.needsAttention()
                                                ? OverviewMessage.NAMESPACE_ATTENTION
                                                : OverviewMessage.NAMESPACE_BACKED_UP)
                        : NamespacePage.state(namespace.objects()),
                namespace
                        .beforeLoss()
                        .filter(_ -> namespace.needsAttention() && context.may(Role.VIEW))
                        .map(state -> Html.all(
                                " ",
                                link(NamespacePage.restore(namespace, state), OverviewMessage.NAMESPACE_RESTORE))));
    }

    private static Html volumes(NamespaceProtection namespace) {
        if (namespace.objects() == Presence.DELETED) {
            long stored = namespace.volumes().stream()
                    .filter(volume -> !volume.copies().isEmpty())
                    .count();
            return tag("span.quiet", text(OverviewMessage.VOLUMES_OF_DELETED, stored));
        }
        List<VolumeInventory.Volume> all = namespace.existingVolumes();
        if (all.isEmpty()) {
            return tag("span.quiet.wide", OverviewMessage.NO_VOLUMES);
        }
        List<VolumeInventory.Volume> others = all.stream()
                .filter(volume -> volume.state() != VolumeInventory.State.BACKED_UP)
                .toList();
        Mark mark = others.isEmpty()
                ? Mark.OK
                : others.stream().anyMatch(volume -> volume.state().needsAttention()) ? Mark.WARN : Mark.GONE;
        return Html.all(
                mark.with(text(OverviewMessage.VOLUMES_BACKED_UP, all.size() - others.size(), all.size())),
                each(
                        others.stream().limit(MAX_NAMED_VOLUMES).toList(),
                        volume -> tag(
                                "div.small",
                                link(
                                        Section.VOLUMES
                                                .address()
                                                .with("name", volume.name().toString()),
                                        volume.name().name()))));
    }
}
