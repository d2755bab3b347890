package dev.jangada.server.pages.volumes;

import static dev.jangada.server.frame.Forms.labelFor;
import static dev.jangada.server.frame.PageParts.breadcrumb;
import static dev.jangada.server.frame.PageParts.button;
import static dev.jangada.server.frame.PageParts.code;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.commandBox;
import static dev.jangada.server.frame.PageParts.h1;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.sheet;
import static dev.jangada.server.frame.Tables.column;
import static dev.jangada.server.frame.Tables.columns;
import static dev.jangada.server.frame.Tables.rowHead;
import static dev.jangada.server.frame.Tables.table;
import static dev.jangada.server.frame.Tables.td;
import static dev.jangada.server.frame.Tables.tr;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Attribute.attrIf;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.operations.repository.contents.VolumeInventory;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.Forms;
import dev.jangada.server.frame.HoldList;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Attribute;
import dev.jangada.server.html.Html;
import dev.jangada.server.login.Role;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeSummary;
import java.util.List;

/** The backups of one volume, and the ways to restore it. */
record VolumePage(ClusterData data, VolumeInventory.Volume volume) {

    private static final int MAX_ROWS = 100;

    Page page(PageContext context) {
        String name = volume.name().toString();
        List<VolumeInventory.Copy> copies = volume.copies();
        return Page.of(
                name,
                Section.VOLUMES,
                head(
                        breadcrumb(Section.VOLUMES.address(), VolumesPageMessage.TITLE),
                        h1(name),
                        tag("div", VolumeLabels.of(context, volume))),
                HoldList.of(
                        context.format(),
                        volume.hold().stream().toList(),
                        data.cluster().hints()),
                when(copies.stream().anyMatch(copy -> copy.data().hasFiles()), FindPage.searchForm(context, "", name)),
                copies.stream()
                        .filter(copy -> copy.source().equals(context.request().parameter(VolumesPage.SOURCE_FIELD)))
                        .findFirst()
                        .or(volume::best)
                        .map(copy -> restore(context, copy)),
                when(
                        !copies.isEmpty(),
                        sheet(
                                "copies",
                                text(VolumesPageMessage.COPIES, copies.size()),
                                table(
                                        columns(
                                                VolumesPageMessage.HEAD_READ,
                                                VolumesPageMessage.HEAD_SOURCE,
                                                column(".wide", VolumesPageMessage.HEAD_CONSISTENCY),
                                                column(".num.wide", VolumesPageMessage.HEAD_FILES),
                                                column(".num", VolumesPageMessage.HEAD_SIZE)),
                                        copies.stream().limit(MAX_ROWS).map(copy -> row(context.format(), copy))),
                                when(
                                        copies.size() > MAX_ROWS,
                                        tag(
                                                "p.small.quiet",
                                                text(VolumesPageMessage.MORE_COPIES, copies.size() - MAX_ROWS))))),
                command(data.commandLine("volumes", "list", name)));
    }

    private Html form(PageContext context, VolumeInventory.Copy best) {
        Html options = each(
                volume.copies().stream()
                        .filter(copy -> copy.data().hasFiles())
                        .limit(MAX_ROWS)
                        .toList(),
                copy -> tag(
                        "option",
                        attr("value", copy.source()),
                        attrIf(copy.equals(best), "selected"),
                        context.format().moment(copy.data().time()),
                        " (",
                        copy.source(),
                        ")"));
        return Forms.form(
                context,
                VolumesPage.address(volume.name()),
                tag(
                        "div.search",
                        tag(
                                "p.field.two",
                                labelFor(VolumesPage.SOURCE_FIELD, VolumesPageMessage.WHICH_COPY),
                                tag(
                                        "select#" + VolumesPage.SOURCE_FIELD,
                                        attr("name", VolumesPage.SOURCE_FIELD),
                                        options)),
                        p(tag("button.main", VolumesPageMessage.PLAN_RESTORE))),
                Forms.checkbox(VolumesPage.FORCE_FIELD, false, VolumesPageMessage.PLAN_REGARDLESS));
    }

    private Html restore(PageContext context, VolumeInventory.Copy copy) {
        LocaleFormat format = context.format();
        VolumeName name = volume.name();
        String source = copy.source();
        boolean isDeleted = volume.state() == VolumeInventory.State.DELETED;
        boolean isInPlace = copy.data().hasFiles() && !isDeleted;
        Attribute follows = attr("data-follows", VolumesPage.SOURCE_FIELD);
        return sheet(
                "restore",
                tag(
                        "span#chosen",
                        follows,
                        text(
                                VolumesPageMessage.RESTORE,
                                format.moment(copy.data().time()))),
                when(
                        isInPlace,
                        p(VolumesPageMessage.RESTORE_IN_PLACE),
                        when(context.may(Role.VIEW), form(context, copy))),
                tag(
                        "div#ways",
                        follows,
                        when(
                                copy.data().summary().isUnprotected(),
                                p(Mark.WARN.with(VolumesPageMessage.RESTORE_UNPROTECTED))),
                        when(
                                isInPlace,
                                commandBox(data.commandLine(
                                        "volumes", "restore", name.name(), "-n", name.namespace(), "--from", source))),
                        when(
                                copy.data().hasFiles() && copy.backup().isPresent(),
                                p(VolumesPageMessage.RESTORE_DELETED),
                                commandBox(data.commandLine("restore", "--from", source, "-n", name.namespace()))),
                        p(copy.data().hasFiles() ? VolumesPageMessage.RESTORE_FILES : VolumesPageMessage.RESTORE_DUMP),
                        commandBox(data.commandLine(
                                "volumes",
                                "restore",
                                name.name(),
                                "-n",
                                name.namespace(),
                                "--from",
                                source,
                                "--to-dir",
                                name.name())),
                        copy.backup()
                                .map(backup -> tag(
                                        "p.actions",
                                        button(FilesPage.address(backup, name), VolumesPageMessage.BROWSE)))));
    }

    private Html row(LocaleFormat format, VolumeInventory.Copy copy) {
        VolumeSummary summary = copy.data().summary();
        Html time = format.time(summary.started());
        return tr(
                rowHead(copy.backup()
                        .map(backup -> link(FilesPage.address(backup, volume.name()), time))
                        .orElse(time)),
                td(code(copy.source())),
                tag("td.wide", summary.consistencyLabel()),
                tag("td.num.wide", format.number(summary.files())),
                tag("td.num", format.size(summary.bytes())));
    }
}
