package dev.jangada.server.pages.volumes;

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
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.operations.repository.contents.VolumeInventory;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.FormAnswer;
import dev.jangada.server.frame.HoldList;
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
import dev.jangada.server.jobs.RestoreJobs;
import dev.jangada.server.login.Role;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import java.time.Duration;
import java.util.Optional;

/** All PVCs of the cluster with the state of their backups, worst first. */
record VolumesPage(ClusterData data, RestoreJobs restores) {
    static final String SOURCE_FIELD = "from";
    static final String FORCE_FIELD = "force";

    private static final String NAME_PARAMETER = "name";
    static final Duration INVENTORY_TTL = Duration.ofSeconds(30);

    static Address address(VolumeName name) {
        return Section.VOLUMES.address().with(NAME_PARAMETER, name.toString());
    }

    Optional<Page> page(PageContext context) {
        VolumeInventory inventory = data.volumes().require(data.recently(INVENTORY_TTL));
        String name = context.request().parameter(NAME_PARAMETER);
        if (!name.isEmpty()) {
            return inventory.volumes().stream()
                    .filter(volume -> volume.name().toString().equals(name))
                    .findFirst()
                    .map(volume -> new VolumePage(data, volume).page(context));
        }

        boolean isEnabled = data.settings().volumes().enabled();
        boolean hasCopies =
                inventory.volumes().stream().anyMatch(volume -> !volume.copies().isEmpty());
        return Optional.of(Page.of(
                VolumesPageMessage.TITLE,
                Section.VOLUMES,
                head(
                        headline(inventory, isEnabled),
                        p(isEnabled ? VolumesPageMessage.LEAD : VolumesPageMessage.LEAD_OFF)),
                inventory
                        .failure()
                        .map(why -> Note.BAD.section(
                                "run-failed",
                                VolumesPageMessage.RUN_FAILED,
                                tag("div", VolumeList.reason(context, why)))),
                inventory.damaged().stream()
                        .findFirst()
                        .map(why -> StatePages.notShown(VolumesPageMessage.RECORDS_DAMAGED, why)),
                inventory.clusterUnknown().map(_ -> Note.PLAIN.paragraph(VolumesPageMessage.CLUSTER_UNKNOWN)),
                when(hasCopies, FindPage.searchForm(context, "", "")),
                when(
                        !inventory.volumes().isEmpty(),
                        tag(
                                "section.sheet",
                                attr("aria-label", context.format().text(VolumesPageMessage.TITLE)),
                                list(context, inventory),
                                when(
                                        hasCopies,
                                        tag("p.small.quiet", VolumesPageMessage.SELECT_TO_RESTORE),
                                        when(
                                                context.role().includes(Role.VIEW),
                                                p(link(
                                                        Address.of("volumes", SpacePage.SEGMENT),
                                                        VolumesPageMessage.SPACE)))))),
                HoldList.of(
                        context.format(),
                        inventory.volumes().stream()
                                .flatMap(volume -> volume.hold().stream())
                                .toList(),
                        data.cluster().hints()),
                isEnabled
                        ? when(unprotected(inventory) > inventory.count(VolumeInventory.State.HELD), fix())
                        : enable(),
                when(hasCopies, command(data.commandLine("volumes", "list")))));
    }

    /** Plans to restore a volume. The plan asks for confirmation, like any other. */
    Optional<FormAnswer> answer(PageContext context, Form form) {
        String name = context.request().parameter(NAME_PARAMETER);
        String source = form.field(SOURCE_FIELD);
        // Only what the page offers is opened: any other source may belong to another cluster.
        return data.volumes().require(data.recently(INVENTORY_TTL)).volumes().stream()
                .filter(volume -> volume.name().toString().equals(name))
                .filter(volume ->
                        volume.copies().stream().anyMatch(copy -> copy.source().equals(source)))
                .findFirst()
                .map(volume -> new FormAnswer.GoTo(Address.of(
                        "restore",
                        restores.planVolume(
                                volume.name(), source, !form.field(FORCE_FIELD).isEmpty()))));
    }

    private static long unprotected(VolumeInventory inventory) {
        return inventory.volumes().stream()
                .filter(volume -> volume.state().needsAttention())
                .count();
    }

    private static Html headline(VolumeInventory inventory, boolean isEnabled) {
        long good = inventory.count(VolumeInventory.State.BACKED_UP);
        long total = inventory.volumes().size() - inventory.count(VolumeInventory.State.DELETED);
        if (!isEnabled && good == 0) {
            return Mark.GONE.headline(VolumesPageMessage.OFF);
        }
        boolean isKnown =
                inventory.clusterUnknown().isEmpty() && inventory.damaged().isEmpty();
        if (total == 0) {
            return h1(isKnown ? VolumesPageMessage.NO_CLAIMS : VolumesPageMessage.NO_COPIES);
        }
        Mark mark = unprotected(inventory) > 0 || inventory.failure().isPresent()
                ? Mark.WARN
                : isKnown && isEnabled && good > 0 ? Mark.OK : Mark.UNKNOWN;
        return mark.headline(text(VolumesPageMessage.HEADLINE, good, total));
    }

    private static Html list(PageContext context, VolumeInventory inventory) {
        return table(
                ".stacked",
                columns(
                        VolumesPageMessage.HEAD_VOLUME,
                        VolumesPageMessage.HEAD_STATE,
                        VolumesPageMessage.HEAD_LAST,
                        column(".num", VolumesPageMessage.HEAD_SIZE)),
                each(inventory.volumes(), volume -> row(context, volume)));
    }

    private static Html row(PageContext context, VolumeInventory.Volume volume) {
        LocaleFormat format = context.format();
        Optional<VolumeBackup> newest = volume.newest().map(VolumeInventory.Copy::data);
        String name = volume.name().toString();
        return tr(
                rowHead(
                        newest.isPresent() ? link(address(volume.name()), name) : name,
                        newest.filter(data -> !data.hasFiles())
                                .map(_ -> tag("p.small.quiet", VolumesPageMessage.DUMP))),
                td(VolumeLabels.of(context, volume)),
                tag(
                        "td.whole",
                        newest.map(data -> Html.all(
                                        tag("span.narrow", VolumesPageMessage.HEAD_LAST, ": "),
                                        format.time(data.time())))
                                .orElseGet(() -> tag("span.quiet.wide", VolumesPageMessage.NEVER))),
                tag("td.num", newest.map(data -> format.size(data.summary().bytes()))));
    }

    private Html fix() {
        return sheet(
                "fix",
                VolumesPageMessage.FIX,
                p(VolumesPageMessage.FIX_PLAN),
                commandBox(data.commandLine("volumes", "plan")),
                p(VolumesPageMessage.FIX_CREATE),
                commandBox(data.commandLine("backup", "create")));
    }

    private Html enable() {
        return sheet(
                "enable",
                VolumesPageMessage.ENABLE,
                p(VolumesPageMessage.ENABLE_HOSTS, " ", VolumesPageMessage.FIX_PLAN),
                commandBox(data.commandLine("volumes", "plan")),
                p(VolumesPageMessage.ENABLE_SETTING),
                commandBox("volumes: true"));
    }
}
