package dev.jangada.server.pages.objects;

import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.frame.PageParts.breadcrumb;
import static dev.jangada.server.frame.PageParts.command;
import static dev.jangada.server.frame.PageParts.gaps;
import static dev.jangada.server.frame.PageParts.h1;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.html.Html.*;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;

import dev.jangada.backup.format.Backup;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.storage.EtcdSource;
import dev.jangada.operations.repository.contents.NewestStates;
import dev.jangada.operations.repository.contents.ObjectVersions;
import dev.jangada.operations.source.HistoryEntry;
import dev.jangada.operations.source.SourceName.StoredBackup;
import dev.jangada.server.data.BackupList;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.data.ListedBackup;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageHandler;
import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Html;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One object in the cluster and through all backups and recorded changes, or through the revisions in a backup's etcd snapshot.
 *
 * @param data the cluster
 */
public record HistoryPage(ClusterData data) implements PageHandler {

    private static final String NEWEST = StoredBackup.LATEST.toString();
    private static final Duration BACKUP_LIST_TTL = Duration.ofSeconds(60);

    /** The parameter with the backup whose revisions are wanted. */
    private static final String REVISIONS = "revisions";

    @Override
    public Optional<Page> page(PageContext context) {
        ObjectAddress address = ObjectAddress.of(context);
        if (address.kind().isEmpty() || address.name().isEmpty()) {
            return Optional.empty();
        }
        String snapshot = context.request().parameter(REVISIONS);
        if (snapshot.isEmpty()) {
            return backups(context, address);
        }
        return StoredBackup.from(snapshot)
                .filter(backup -> backup.at().isEmpty() && data.has(snapshot))
                .flatMap(backup -> revisions(context, address, backup));
    }

    private Optional<Page> backups(PageContext context, ObjectAddress address) {
        LocaleFormat format = context.format();
        BackupList list = data.backups().require(data.recently(BACKUP_LIST_TTL));
        // Not "latest": a partial or limited backup after it can have a later state.
        Optional<Backup> newest = list.newest().map(ListedBackup::backup);
        NewestStates stored = data.newest();
        Optional<ObjectVersions> versions = newest.map(last -> new ObjectVersions(
                data.sources(), stored, last, address.kind(), new NamespacedName(address.namespace(), address.name())));
        List<Gap> unreadable = versions.map(ObjectVersions::unreadable).orElse(List.of());
        var table = new HistoryTable(
                context,
                data,
                address,
                versions.stream()
                        .flatMap(found -> found.all().stream())
                        .map(version -> new HistoryTable.State(
                                version.source(),
                                heading(format, address, version),
                                version.entry(),
                                summary(version.entry(), version.backup().isPresent())))
                        .toList());
        return table.kind()
                .or(() -> Optional.of(address.kind()).filter(_ -> !unreadable.isEmpty()))
                .map(kind -> page(
                        address,
                        text(ObjectsPageMessage.HISTORY_OF, kind, address.name()),
                        ObjectsPageMessage.HISTORY_HINT,
                        Html.all(
                                gaps(ObjectsPageMessage.NOT_READ, unreadable),
                                table.html(ObjectsPageMessage.HEAD_WHEN),
                                versions.filter(ObjectVersions::hasOmitted)
                                        .map(_ ->
                                                p(text(ObjectsPageMessage.MORE_CHANGES, ObjectVersions.MAX_CHANGES)))),
                        stored.recorded()
                                .map(NewestStates.Stored::source)
                                .or(() -> newest.filter(_ -> !newest.equals(list.latest()))
                                        .map(Backup::sourceName))
                                .orElse(NEWEST)));
    }

    private static Html heading(LocaleFormat format, ObjectAddress address, ObjectVersions.Version version) {
        Html time = version.backup().isPresent()
                ? format.time(version.time())
                : Html.all(format.exactMoment(version.time()));
        return Html.all(
                version.source()
                        .filter(_ -> version.entry().object().isPresent())
                        .map(source -> link(address.in(source).yaml(), time))
                        .orElse(time),
                version.source().map(source -> tag("p.quiet.small", source)),
                version.backup()
                        .filter(Backup::withEtcd)
                        .map(backup -> tag(
                                "p.small",
                                link(
                                        address.history().with(REVISIONS, backup.sourceName()),
                                        ObjectsPageMessage.MINUTES_BEFORE))));
    }

    /** The revisions that etcd held when a backup was made: those of the minutes before. */
    private Optional<Page> revisions(PageContext context, ObjectAddress address, StoredBackup snapshot) {
        LocaleFormat format = context.format();
        List<HistoryEntry> entries;
        long lastRevision;
        try (EtcdSource etcd = data.openRevisions(snapshot)) {
            ResourceKind kind = etcd.kinds().find(address.kind()).getFirst();
            entries = HistoryEntry.of(etcd.history(kind, address.namespace(), address.name()), false);
            lastRevision = etcd.revision();
        }
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        var states = new ArrayList<HistoryTable.State>();
        for (HistoryEntry entry : entries) {
            String label = format.text(ObjectsPageMessage.REVISION, Long.toString(entry.revision()));
            String source = snapshot.atRevision(entry.revision()).toString();
            Html heading = entry.object().isPresent() ? link(address.in(source).yaml(), label) : Html.all(label);
            states.add(new HistoryTable.State(Optional.of(source), heading, entry, summary(entry, false)));
        }
        var table = new HistoryTable(context, data, address, states);
        return Optional.of(page(
                address,
                text(ObjectsPageMessage.REVISIONS_OF, table.kind().orElse(address.kind()), address.name()),
                text(ObjectsPageMessage.REVISIONS_HINT, new SourceChoice(format, data).label(snapshot.toString())),
                table.html(ObjectsPageMessage.HEAD_REVISION),
                snapshot.atRevision(lastRevision).toString()));
    }

    private static ObjectsPageMessage summary(HistoryEntry entry, boolean isBackup) {
        return switch (entry.what()) {
            case CREATED -> isBackup ? ObjectsPageMessage.WAS_CREATED : ObjectsPageMessage.WAS_MADE;
            case OLDEST, OLDEST_READABLE -> isBackup ? ObjectsPageMessage.WAS_THERE : ObjectsPageMessage.OLDEST_LEFT;
            case CHANGED -> ObjectsPageMessage.WAS_TOUCHED;
            case DELETED -> ObjectsPageMessage.WAS_DELETED;
            case UNREADABLE -> ObjectsPageMessage.WAS_UNREADABLE;
        };
    }

    private Page page(ObjectAddress address, Html title, Object hint, Html table, String source) {
        var line = new ArrayList<>(List.of("history", address.kind(), address.name()));
        if (!address.namespace().isEmpty()) {
            line.addAll(List.of("-n", address.namespace()));
        }
        line.addAll(List.of("--from", source));
        return Page.of(
                title,
                Section.OBJECTS,
                head(
                        breadcrumb(
                                Section.OBJECTS.address(),
                                ObjectsPageMessage.TITLE,
                                address.namespace().isEmpty() ? "" : " · " + address.namespace()),
                        h1(title),
                        p(hint)),
                table,
                tag("p.quiet.small", ObjectsPageMessage.MANAGERS_HINT),
                command(data.commandLine(line.toArray(String[]::new))));
    }
}
