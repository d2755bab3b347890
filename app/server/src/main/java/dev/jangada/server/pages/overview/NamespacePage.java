package dev.jangada.server.pages.overview;

import static dev.jangada.server.frame.PageParts.breadcrumb;
import static dev.jangada.server.frame.PageParts.button;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.section;
import static dev.jangada.server.frame.PageParts.sheet;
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

import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.repository.contents.NamespaceProtection;
import dev.jangada.operations.repository.contents.NamespaceProtection.Presence;
import dev.jangada.operations.repository.contents.NewestStates.Stored;
import dev.jangada.operations.repository.contents.VolumeInventory;
import dev.jangada.restore.source.HelmRevision;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.NamespaceContents;
import dev.jangada.server.frame.CheckAgain;
import dev.jangada.server.frame.FindingList;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Note;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.ProtectionTable;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.server.pages.backups.BackupLabels;
import dev.jangada.server.pages.backups.CreatePage;
import dev.jangada.server.pages.volumes.VolumeLabels;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One namespace: its releases, workloads and volumes, what protects each, and the ways to restore and copy it.
 *
 * @param isReachable whether the cluster responds; if not, the page shows what the backup has
 * @param checked when the status was checked
 */
record NamespacePage(
        ClusterData data,
        PageContext context,
        NamespaceProtection namespace,
        boolean isReachable,
        Optional<Instant> checked) {

    /** The longest name of a namespace. */
    private static final int MAX_NAME_LENGTH = 63;

    private static final String COPY_SUFFIX = "-copy";

    Page page() {
        String name = namespace.name();
        List<WorkloadRecord> drilled = DrillHistory.of(data.listing().evidence()).workloads().stream()
                .filter(workload -> workload.name().startsWith(name + "/"))
                .toList();
        return Page.of(
                Html.all(name),
                Section.OVERVIEW,
                head(
                        breadcrumb(NamespacesPage.ADDRESS, OverviewMessage.BY_NAMESPACE),
                        headline(),
                        namespace.newest().map(this::actions),
                        CheckAgain.line(context.format(), Section.namespace(name), checked, false)),
                when(!isReachable, Note.PLAIN.paragraph(OverviewMessage.NAMESPACE_FROM_BACKUP)),
                doubts(context.format(), List.of(namespace)),
                namespace.deletion().map(this::deletion),
                StatePages.part(OverviewMessage.NAMESPACE_UNREADABLE, () -> contents(drilled)),
                namespace
                        .toRestore()
                        .map(state -> command(
                                data.commandLine("restore", "--from", state.source(), "-n", name, "--dry-run"))));
    }

    /** The mark of a namespace that is backed up. */
    static Mark mark(NamespaceProtection namespace) {
        return namespace.needsAttention() ? Mark.WARN : namespace.isProtected() ? Mark.OK : Mark.UNKNOWN;
    }

    /** Why some namespaces are not green, each reason once. */
    static Html doubts(LocaleFormat format, List<NamespaceProtection> namespaces) {
        List<StatusFinding> findings = namespaces.stream()
                .flatMap(one -> one.findings().stream())
                .distinct()
                .toList();
        return Html.all(
                when(!findings.isEmpty(), section("findings", OverviewMessage.NEXT, FindingList.of(format, findings))),
                namespaces.stream()
                        // Its finding says the same.
                        .filter(one -> one.findings().stream()
                                .noneMatch(finding -> finding.area() == StatusFinding.Area.OBJECTS))
                        .flatMap(one -> one.incident().stream())
                        .distinct()
                        .map(incident -> Note.WARN.paragraph(link(Section.CHANGES.address(), incident.title()))),
                namespaces.stream()
                        .flatMap(one -> one.off().stream())
                        .distinct()
                        .map(layer -> Note.PLAIN.paragraph(Html.all(
                                layer == Layer.SCHEDULE
                                        ? OverviewMessage.SCHEDULE_IS_OFF
                                        : OverviewMessage.VOLUMES_ARE_OFF,
                                " ",
                                link(
                                        Section.OVERVIEW.address().at(ProtectionTable.ID),
                                        OverviewMessage.SEE_HOW_TO_TURN_ON)))));
    }

    private Html headline() {
        String name = namespace.name();
        return switch (namespace.objects()) {
            case DELETED -> Mark.WARN.headline(text(OverviewMessage.NAMESPACE_IS_DELETED, name));
            case EXCLUDED -> Mark.GONE.headline(text(OverviewMessage.NAMESPACE_IS_EXCLUDED, name));
            case NOT_BACKED_UP -> Mark.NONE.headline(text(OverviewMessage.NAMESPACE_HAS_NO_BACKUP, name));
            case BACKED_UP ->
                mark(namespace)
                        .headline(text(
                                namespace.needsAttention()
                                        ? OverviewMessage.NAMESPACE_NEEDS_ATTENTION
                                        : OverviewMessage.NAMESPACE_IS_BACKED_UP,
                                name));
        };
    }

    private Html actions(Stored state) {
        String name = namespace.name();
        String copy = name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH - COPY_SUFFIX.length())) + COPY_SUFFIX;
        Optional<Stored> earlier = namespace.beforeLoss().filter(before -> !before.equals(state));
        return Html.all(
                p(
                        text(OverviewMessage.NAMESPACE_NEWEST, context.format().exactMoment(state.time())),
                        earlier.map(before -> Html.all(
                                " ",
                                text(
                                        OverviewMessage.NAMESPACE_BEFORE_LOSS,
                                        context.format().exactMoment(before.time()))))),
                tag(
                        "p.actions",
                        tag(
                                "a.button.main",
                                attr("href", restore(namespace, earlier.orElse(state))),
                                OverviewMessage.NAMESPACE_PLAN_RESTORE),
                        button(
                                restore(namespace, state)
                                        .with("into", copy)
                                        .with("new-volumes", "1")
                                        .with("stopped", "1"),
                                OverviewMessage.NAMESPACE_PLAN_COPY),
                        link(
                                Section.OBJECTS
                                        .address()
                                        .with("from", state.source())
                                        .with("namespace", name),
                                OverviewMessage.NAMESPACE_SEE_OBJECTS)));
    }

    /** The first step of a restore, with the namespace selected. */
    static Address restore(NamespaceProtection namespace, Stored state) {
        return Section.RESTORE.address().with("from", state.source()).with("namespace", namespace.name());
    }

    static Html state(Presence objects) {
        return switch (objects) {
            case BACKED_UP -> Mark.OK.with(OverviewMessage.NAMESPACE_BACKED_UP);
            case NOT_BACKED_UP -> Mark.NONE.with(OverviewMessage.NAMESPACE_NOT_BACKED_UP);
            case EXCLUDED -> Mark.GONE.with(OverviewMessage.NAMESPACE_EXCLUDED);
            case DELETED -> Mark.GONE.with(OverviewMessage.NAMESPACE_DELETED);
        };
    }

    private Html deletion(Hold hold) {
        return Note.PLAIN.section(
                "deletion",
                OverviewMessage.NAMESPACE_HELD,
                hold.copy()
                        .map(copy -> p(
                                text(
                                        OverviewMessage.NAMESPACE_HELD_FACT,
                                        context.format().moment(copy.time())),
                                when(
                                        namespace.objects() != Presence.DELETED,
                                        " ",
                                        link(
                                                restore(namespace, new Stored(copy.source(), copy.time())),
                                                OverviewMessage.NAMESPACE_PLAN_RESTORE)))),
                CreatePage.acceptButton(context, hold, OverviewMessage.NAMESPACE_ACCEPT));
    }

    private Html contents(List<WorkloadRecord> drilled) {
        NamespaceContents stored =
                namespace.newest().map(state -> read(data.open(state.source()))).orElse(NamespaceContents.NONE);
        NamespaceContents shown =
                isReachable && namespace.objects() != Presence.DELETED ? read(data.openCluster()) : stored;
        return Html.all(releases(shown, stored), workloads(shown, stored, drilled), volumes(shown));
    }

    private NamespaceContents read(ObjectSource opened) {
        try (ObjectSource source = opened) {
            return NamespaceContents.read(source, namespace.name());
        }
    }

    private Html inBackup(boolean isStored) {
        return isStored
                ? Mark.OK.with(OverviewMessage.OBJECTS_BACKED_UP)
                : state(namespace.objects() == Presence.EXCLUDED ? Presence.EXCLUDED : Presence.NOT_BACKED_UP);
    }

    private Html releases(NamespaceContents shown, NamespaceContents stored) {
        Html rows = each(shown.releases(), release -> {
            Optional<HelmRevision> saved = stored.releases().stream()
                    .filter(other -> other.release().equals(release.release()))
                    .findFirst();
            return tr(
                    rowHead(release.release()),
                    td(text(OverviewMessage.RELEASE_REVISION, release.number(), release.status())),
                    td(saved.filter(other -> other.number() != release.number())
                            .map(other -> Mark.PARTIAL.with(text(OverviewMessage.RELEASE_OLDER, other.number())))
                            .orElseGet(() -> inBackup(saved.isPresent()))),
                    td(saved.flatMap(_ -> namespace.toRestore())
                            .map(state -> link(
                                    restore(namespace, state).with("release", release.release()),
                                    OverviewMessage.NAMESPACE_RESTORE))));
        });
        return part(
                shown.releases(),
                "releases",
                OverviewMessage.HEAD_RELEASES,
                columns(
                        OverviewMessage.HEAD_NAME,
                        OverviewMessage.HEAD_REVISION,
                        OverviewMessage.HEAD_BACKUP,
                        tag("td")),
                rows);
    }

    private Html workloads(NamespaceContents shown, NamespaceContents stored, List<WorkloadRecord> drilled) {
        Html rows = each(shown.workloads(), workload -> {
            String kind = workload.key().groupKind().kind();
            String name = workload.key().path() + "." + kind.toLowerCase(Locale.ROOT);
            Optional<WorkloadRecord> drill =
                    drilled.stream().filter(each -> each.name().equals(name)).findFirst();
            return tr(
                    rowHead(workload.key().name(), " ", tag("span.small.quiet", kind)),
                    td(inBackup(stored.workloads().stream()
                            .anyMatch(other -> other.key().equals(workload.key())))),
                    td(each(
                            workload.pvcs(),
                            pvc -> tag(
                                    "div",
                                    volume(pvc)
                                            .map(volume -> VolumeLabels.mark(volume.state()))
                                            .orElse(Mark.NONE)
                                            .with(pvc)))),
                    td(drill.map(found -> Html.all(
                                    BackupLabels.of(found),
                                    " ",
                                    link(
                                            Section.DRILLS.address(),
                                            context.format().dayAndTime(found.tried()))))
                            .orElseGet(() ->
                                    when(!workload.pvcs().isEmpty(), tag("span.quiet", OverviewMessage.NOT_DRILLED)))));
        });
        return part(
                shown.workloads(),
                "workloads",
                OverviewMessage.HEAD_WORKLOADS,
                columns(
                        OverviewMessage.HEAD_NAME,
                        OverviewMessage.HEAD_BACKUP,
                        OverviewMessage.HEAD_VOLUMES,
                        OverviewMessage.HEAD_LAST_DRILL),
                rows);
    }

    /** A deleted PVC that was never backed up is only among the objects. */
    private Html volumes(NamespaceContents shown) {
        List<String> names = Stream.concat(
                        namespace.volumes().stream().map(volume -> volume.name().name()), shown.pvcs().stream())
                .distinct()
                .toList();
        Html rows = each(
                names,
                name -> volume(name)
                        .map(volume -> tr(
                                rowHead(link(
                                        Section.VOLUMES
                                                .address()
                                                .with("name", volume.name().toString()),
                                        name)),
                                td(VolumeLabels.of(context, volume)),
                                td(volume.newest()
                                        .map(copy -> context.format()
                                                .time(copy.data().time())))))
                        .orElseGet(
                                () -> tr(rowHead(name), td(Mark.NONE.with(OverviewMessage.NO_VOLUME_BACKUP)), td())));
        return part(
                names,
                "volumes",
                OverviewMessage.HEAD_VOLUMES,
                columns(OverviewMessage.HEAD_NAME, OverviewMessage.HEAD_BACKUP, OverviewMessage.HEAD_NEWEST_COPY),
                rows);
    }

    private Optional<VolumeInventory.Volume> volume(String name) {
        return namespace.volumes().stream()
                .filter(volume -> volume.name().name().equals(name))
                .findFirst();
    }

    private static Html part(List<?> items, String id, OverviewMessage heading, Html columns, Html rows) {
        return when(!items.isEmpty(), sheet(id, heading, table(".stacked", columns, rows)));
    }
}
