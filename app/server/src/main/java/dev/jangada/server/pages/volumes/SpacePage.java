package dev.jangada.server.pages.volumes;

import static dev.jangada.server.frame.PageParts.breadcrumb;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.h1;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.frame.Tables.column;
import static dev.jangada.server.frame.Tables.columns;
import static dev.jangada.server.frame.Tables.rowHead;
import static dev.jangada.server.frame.Tables.table;
import static dev.jangada.server.frame.Tables.tr;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.server.data.CachedValue;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageParts;
import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Html;
import dev.jangada.volumes.space.VolumeSpace;
import dev.jangada.volumes.store.VolumeName;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** What each volume takes of the repository, and what makes it grow. */
final class SpacePage {

    static final String SEGMENT = "space";

    /** Measuring reads every tree. */
    private static final Duration TTL = Duration.ofMinutes(5);

    private static final double PERCENT = 100;

    private final ClusterData data;
    private final CachedValue<VolumeSpace> space;

    SpacePage(ClusterData data) {
        this.data = data;
        this.space = data.ofWholeSources(() -> data.storedFiles().space());
    }

    Page page(PageContext context) {
        LocaleFormat format = context.format();
        VolumeSpace measured = space.require(data.recently(TTL));
        List<VolumeSpace.Namespace> namespaces = measured.namespaces().stream()
                .sorted(Comparator.comparingLong(namespace -> -namespace.usage().bytes()))
                .toList();
        long most = namespaces.stream()
                .mapToLong(namespace -> namespace.usage().bytes())
                .max()
                .orElse(0);
        List<Map.Entry<VolumeName, VolumeSpace.Growth>> growing = measured.fastestGrowing();
        OptionalLong free = data.storedFiles().freeBytes();
        return Page.of(
                VolumesPageMessage.SPACE,
                Section.VOLUMES,
                head(
                        breadcrumb(Section.VOLUMES.address(), VolumesPageMessage.TITLE),
                        h1(namespaces.isEmpty() ? VolumesPageMessage.NO_COPIES : VolumesPageMessage.SPACE),
                        when(free.isPresent(), p(text(VolumesPageMessage.SPACE_FREE, format.size(free.orElse(0)))))),
                when(
                        !namespaces.isEmpty(),
                        sheet(
                                "space",
                                VolumesPageMessage.SPACE_BY_VOLUME,
                                table(
                                        ".space",
                                        columns(
                                                VolumesPageMessage.HEAD_NAMESPACE_VOLUME,
                                                column(".num", VolumesPageMessage.HEAD_STORED),
                                                column(".num", VolumesPageMessage.HEAD_DAILY),
                                                column(".num.wide", VolumesPageMessage.HEAD_FREED)),
                                        each(namespaces, namespace -> rows(format, namespace, most))),
                                tag("p.small.quiet", VolumesPageMessage.SPACE_LEGEND))),
                when(
                        !growing.isEmpty(),
                        sheet(
                                "growth",
                                VolumesPageMessage.SPACE_GROWING,
                                each(growing, each -> growth(format, each.getKey(), each.getValue())))),
                command(data.commandLine("volumes", "space")));
    }

    private static Html rows(LocaleFormat format, VolumeSpace.Namespace namespace, long most) {
        return Html.all(
                row(format, tag("strong", namespace.name()), namespace.usage()),
                namespace.volumes().stream()
                        .sorted(Comparator.comparingLong(
                                volume -> -volume.usage().bytes()))
                        .map(volume -> row(
                                format,
                                Html.all(
                                        link(
                                                VolumesPage.address(volume.name()),
                                                volume.name().name()),
                                        bar(volume.usage(), most)),
                                volume.usage())));
    }

    private static Html row(LocaleFormat format, Html name, VolumeSpace.Usage usage) {
        return tr(
                rowHead(name),
                tag("td.num", format.size(usage.bytes())),
                tag("td.num", format.size(usage.dailyBytes())),
                tag("td.num.wide", format.size(usage.exclusiveBytes())));
    }

    private static Html bar(VolumeSpace.Usage usage, long most) {
        return tag(
                "svg.bar",
                attr("aria-hidden", "true"),
                rectangle("rect.left", usage.bytes(), most),
                rectangle("rect", usage.exclusiveBytes(), most));
    }

    private static Html rectangle(String selector, long bytes, long most) {
        return tag(
                selector,
                attr("height", "100%"),
                attr("width", (int) Math.ceil(bytes * PERCENT / Math.max(1, most)) + "%"));
    }

    private static Html growth(LocaleFormat format, VolumeName volume, VolumeSpace.Growth growth) {
        return Html.all(
                p(text(
                        VolumesPageMessage.SPACE_GROWTH,
                        volume.toString(),
                        FilePath.printable(growth.path()),
                        format.size(growth.dailyBytes()),
                        growth.exclusion().isPresent() ? 1 : 0)),
                growth.command(volume).map(PageParts::commandBox));
    }
}
