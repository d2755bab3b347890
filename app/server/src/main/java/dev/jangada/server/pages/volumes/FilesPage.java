package dev.jangada.server.pages.volumes;

import static dev.jangada.server.frame.Forms.form;
import static dev.jangada.server.frame.Forms.hidden;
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
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.format.Backup;
import dev.jangada.filetree.StoredTree;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.FormAnswer;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageParts;
import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.server.http.Form;
import dev.jangada.server.login.AuditLog;
import dev.jangada.volumes.store.NodeText;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * One directory in a volume backup, whose entries can be downloaded and restored. Only volumes of the served cluster can be named.
 *
 * @param log records each download before it begins
 */
public record FilesPage(ClusterData data, AuditLog log) {

    /** The last segment of the address, below that of a backup. */
    public static final String ACTION = "files";

    private static final int MAX_ROWS = 500;
    private static final String VOLUME_PARAMETER = "volume";
    private static final String PATH_PARAMETER = "path";
    private static final String SKIP_PARAMETER = "skip";

    static Address address(Backup backup, VolumeName volume) {
        return Section.backup(backup, ACTION).with(VOLUME_PARAMETER, volume.toString());
    }

    private Optional<VolumeBackup> volume(PageContext context, Backup backup) {
        return VolumeName.parse(context.request().parameter(VOLUME_PARAMETER))
                .flatMap(name ->
                        Optional.ofNullable(data.listing().volumes(backup).get(name)));
    }

    /** The page; empty if the backup has no such volume or path. */
    public Optional<Page> page(PageContext context, Backup backup) {
        FilePath path = FilePath.parse(context.request().parameter(PATH_PARAMETER));
        return volume(context, backup).flatMap(volume -> {
            StoredTree files = data.browse().files(volume);
            return files.find(path.toString())
                    .filter(node -> path.names().isEmpty() || node.type() == NodeType.DIRECTORY)
                    .map(_ -> page(context, backup, volume, files, path));
        });
    }

    private Page page(PageContext context, Backup backup, VolumeBackup volume, StoredTree files, FilePath path) {
        LocaleFormat format = context.format();
        String wanted = context.request().parameter(SKIP_PARAMETER);
        long skip = wanted.matches("\\d{1,9}") ? Long.parseLong(wanted) : 0;

        var count = new AtomicLong();
        Address root = address(backup, volume.name());
        // A block volume is a single file.
        boolean isFile = files.root().type() == NodeType.FILE;
        files.list(path.toString(), _ -> count.incrementAndGet());
        List<Node> nodes = NameOrder.page(files, path.toString(), count.get(), skip, MAX_ROWS);
        List<Html> rows = IntStream.range(0, nodes.size())
                .mapToObj(i -> isFile
                        ? row(context, root, path, nodes.get(i), Html.NONE, Html.NONE)
                        : row(
                                context,
                                root,
                                volume.name(),
                                path.child(nodes.get(i).name()),
                                nodes.get(i),
                                i))
                .toList();
        long left = count.get() - skip - rows.size();
        Html table = table(
                ".files",
                columns(
                        VolumesPageMessage.HEAD_NAME,
                        column(".num", VolumesPageMessage.HEAD_SIZE),
                        column(".wide", VolumesPageMessage.HEAD_MODIFIED),
                        column(".wide", VolumesPageMessage.HEAD_MODE),
                        column(".wide", VolumesPageMessage.HEAD_OWNER),
                        when(FileDownloads.isAllowed(context), column(".num", VolumesPageMessage.HEAD_DOWNLOAD))),
                rows);
        Html title = text(VolumesPageMessage.FILES_TITLE, volume.name().toString());
        VolumeSummary summary = volume.summary();
        var arguments =
                new ArrayList<>(List.of("volumes", "ls", volume.name().toString(), "--from", backup.sourceName()));
        if (!path.names().isEmpty()) {
            arguments.add(3, "/" + FilePath.printable(path.toString()));
        }
        return Page.of(
                title,
                Section.BACKUPS,
                head(
                        breadcrumb(
                                Section.backup(backup),
                                text(VolumesPageMessage.BACKUP_CRUMB, format.moment(backup.time()))),
                        h1(title),
                        p(text(
                                VolumesPageMessage.FILES_LEAD,
                                format.longMoment(volume.time()),
                                summary.consistencyLabel(),
                                summary.consistency().meaning()))),
                sheet(
                        "directory",
                        ancestors(root, volume, path),
                        count.get() == 0
                                ? p(VolumesPageMessage.EMPTY_DIRECTORY)
                                : form(
                                        context,
                                        root,
                                        table,
                                        when(
                                                !isFile,
                                                hidden(
                                                        FileForm.COPY_FIELD,
                                                        volume.id().toString()),
                                                FileForm.directory(path),
                                                FileForm.controls(
                                                        volume.name(),
                                                        0,
                                                        FileForm.Mode.MISSING,
                                                        VolumesPageMessage.RESTORE_SELECTED,
                                                        when(
                                                                FileDownloads.isAllowed(context),
                                                                FileDownloads.archiveButton(path))))),
                        when(
                                left > 0,
                                p(link(
                                        root.with(PATH_PARAMETER, path.escaped())
                                                .with(SKIP_PARAMETER, Long.toString(skip + rows.size())),
                                        text(VolumesPageMessage.MORE_ENTRIES, Math.min(left, MAX_ROWS))))),
                        tag("p.small.quiet", FileDownloads.note(context))),
                command(data.commandLine(arguments.toArray(String[]::new))));
    }

    private static Html ancestors(Address root, VolumeBackup volume, FilePath path) {
        int depth = path.names().size();
        return each(IntStream.rangeClosed(0, depth).boxed().toList(), level -> {
            String name = level == 0
                    ? volume.name().name()
                    : FilePath.printable(path.names().get(level - 1));
            return level == depth
                    ? Html.all(name)
                    : Html.all(link(root.with(PATH_PARAMETER, path.first(level).escaped()), name), " / ");
        });
    }

    private static Html row(
            PageContext context, Address root, VolumeName volume, FilePath path, Node node, int number) {
        return row(
                context,
                root,
                path,
                node,
                FileForm.checkbox(context, number, node.name()),
                when(
                        node.type() == NodeType.FILE,
                        " ",
                        tag("span.small", link(FindPage.address(volume, path), VolumesPageMessage.VERSIONS))));
    }

    private static Html row(PageContext context, Address root, FilePath path, Node node, Html before, Html after) {
        LocaleFormat format = context.format();
        String name = FilePath.printable(node.name());
        boolean isFile = node.type() == NodeType.FILE;
        return tr(
                rowHead(
                        before,
                        node.type() == NodeType.DIRECTORY
                                ? link(root.with(PATH_PARAMETER, path.escaped()), name + "/")
                                : name,
                        when(
                                node.type() == NodeType.SYMLINK,
                                tag("span.quiet", " → ", FilePath.printable(node.linkTarget()))),
                        after),
                tag("td.num", when(isFile, format.size(node.size()))),
                tag("td.wide", format.time(node.attributes().modified())),
                tag("td.wide", PageParts.code(NodeText.mode(node))),
                tag("td.wide", NodeText.owner(node)),
                when(FileDownloads.isAllowed(context), tag("td.num", FileDownloads.button(context, path, node))));
    }

    /** Responds with a file or directory; empty if the backup has none such. */
    public Optional<FormAnswer> download(PageContext context, Backup backup, Form form) {
        return volume(context, backup)
                .flatMap(volume -> new FileDownloads(data, log).answer(context, backup.sourceName(), volume, form));
    }
}
