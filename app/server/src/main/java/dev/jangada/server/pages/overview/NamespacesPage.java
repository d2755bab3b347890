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

import dev.jangada.operations.repository.contents.BackupState;
import dev.jangada.operations.repository.contents.VolumeInventory;
import dev.jangada.server.data.BackupList;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.ListedBackup;
import dev.jangada.server.data.NamespaceProtection;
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
import dev.jangada.server.pages.backups.BackupLabels;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The protection of each namespace: whether the newest backup has its objects, and its volumes. */
public record NamespacesPage(ClusterData data) implements PageHandler {
    static final Address ADDRESS = Address.of("namespaces");

    private static final Duration CACHE_TTL = Duration.ofSeconds(30);
    private static final int MAX_NAMED_VOLUMES = 5;

    @Override
    public Optional<Page> page(PageContext context) {
        data.requireRepository();
        LocaleFormat format = context.format();
        BackupList list = data.backups().require(data.recently(CACHE_TTL));
        VolumeInventory inventory = data.volumes().require(data.recently(CACHE_TTL));
        Optional<ListedBackup> newest = list.backups().stream()
                .filter(one -> list.latest().filter(one.backup()::equals).isPresent())
                .findFirst();
        boolean isKnown = inventory.clusterUnknown().isEmpty();
        List<NamespaceProtection> namespaces = NamespaceProtection.of(data, list, inventory);
        List<String> path = context.request().path();
        if (path.size() > 1) {
            return namespaces.stream()
                    .filter(one -> path.size() == 2 && one.name().equals(path.getLast()))
                    .findFirst()
                    .map(one -> new NamespacePage(data, context, one, isKnown, isDoubtful(format, newest)).page());
        }
        long good = namespaces.stream().filter(NamespaceProtection::isProtected).count();
        long total = namespaces.stream()
                .filter(one -> one.objects() != NamespaceProtection.State.DELETED)
                .count();
        Mark mark = good < total || isDoubtful(format, newest) ? Mark.WARN : isKnown ? Mark.OK : Mark.UNKNOWN;
        return Optional.of(Page.of(
                OverviewMessage.BY_NAMESPACE,
                Section.OVERVIEW,
                head(
                        breadcrumb(Section.OVERVIEW.address(), OverviewMessage.TITLE),
                        mark.headline(text(OverviewMessage.NAMESPACES_HEADLINE, good, total)),
                        newest.map(one -> p(
                                text(
                                        OverviewMessage.NAMESPACES_BACKUP,
                                        format.age(one.backup().time())),
                                " ",
                                link(Section.backup(one.backup()), BackupLabels.of(one))))),
                when(!isKnown, Note.PLAIN.paragraph(OverviewMessage.NAMESPACES_UNKNOWN)),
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

    private boolean isDoubtful(LocaleFormat format, Optional<ListedBackup> newest) {
        return newest.filter(one -> one.state() != BackupState.DAMAGED
                        && one.failedDrill().isEmpty()
                        && !data.maxAge().isExceeded(one.backup().time(), format.now()))
                .isEmpty();
    }

    private static Html objects(PageContext context, NamespaceProtection namespace) {
        return Html.all(
                NamespacePage.state(namespace.objects()),
                namespace
                        .newest()
                        .filter(_ -> namespace.objects() == NamespaceProtection.State.DELETED && context.may(Role.VIEW))
                        .map(state -> Html.all(
                                " ",
                                link(NamespacePage.restore(namespace, state), OverviewMessage.NAMESPACE_RESTORE))));
    }

    private static Html volumes(NamespaceProtection namespace) {
        if (namespace.objects() == NamespaceProtection.State.DELETED) {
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
