package dev.jangada.server.pages.volumes;

import static dev.jangada.server.frame.Forms.form;
import static dev.jangada.server.frame.PageParts.head;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.restore.TreeRestore;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.FormAnswer;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Html;
import dev.jangada.server.http.Form;
import dev.jangada.server.login.AuditLog;
import dev.jangada.server.login.Role;
import dev.jangada.volumes.store.VolumeBackup;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends a file of a volume backup, or a directory as a tar archive.
 *
 * @param log records each download before it begins
 */
record FileDownloads(ClusterData data, AuditLog log) {

    /** Volumes hold whole databases, so this is stricter than for a value of a Secret. A download changes nothing. */
    private static final Role ROLE = Role.RESTORE;

    private static final int FORBIDDEN = 403;
    private static final String FILE_FIELD = "file";
    private static final String ARCHIVE_FIELD = "archive";

    static boolean isAllowed(PageContext context) {
        return context.role().includes(ROLE);
    }

    static boolean isAskedFor(Form form) {
        return form.fields().containsKey(FILE_FIELD) || form.fields().containsKey(ARCHIVE_FIELD);
    }

    /** The button of a file or directory; nothing for other entries, or without the role. */
    static Html button(PageContext context, FilePath path, Node node) {
        boolean isFile = node.type() == NodeType.FILE;
        return when(
                isAllowed(context) && (isFile || node.type() == NodeType.DIRECTORY),
                tag(
                        "button.plain",
                        attr("name", isFile ? FILE_FIELD : ARCHIVE_FIELD),
                        attr("value", path.escaped()),
                        attr(
                                "aria-label",
                                context.format()
                                        .text(
                                                isFile
                                                        ? VolumesPageMessage.DOWNLOAD_FILE
                                                        : VolumesPageMessage.DOWNLOAD_DIRECTORY,
                                                FilePath.printable(node.name()))),
                        isFile ? VolumesPageMessage.DOWNLOAD : VolumesPageMessage.DOWNLOAD_ARCHIVE));
    }

    /** The button for the directory that a page shows. */
    static Html archiveButton(FilePath directory) {
        return tag(
                "button.plain",
                attr("name", ARCHIVE_FIELD),
                attr("value", directory.escaped()),
                VolumesPageMessage.DOWNLOAD_THIS_DIRECTORY);
    }

    /** Says that downloads are recorded, or which role they need. */
    static Html note(PageContext context) {
        return isAllowed(context)
                ? text(VolumesPageMessage.DOWNLOAD_RECORDED)
                : text(
                        VolumesPageMessage.DOWNLOAD_NEEDS_ROLE,
                        ROLE.word(),
                        context.role().word());
    }

    /** Empty if the backup has no such regular file or directory. */
    Optional<FormAnswer> answer(PageContext context, String source, VolumeBackup volume, Form form) {
        if (!isAllowed(context)) {
            Html refusal = note(context);
            return Optional.of(new FormAnswer.Show(Page.of(refusal, Section.VOLUMES, head(Mark.BAD.headline(refusal)))
                    .withStatus(FORBIDDEN)));
        }
        boolean isArchive = form.fields().containsKey(ARCHIVE_FIELD);
        FilePath path = FilePath.parse(form.field(isArchive ? ARCHIVE_FIELD : FILE_FIELD));
        StoredTree files = data.browse().files(volume);
        return files.find(path.toString())
                .filter(node -> node.type() == (isArchive ? NodeType.DIRECTORY : NodeType.FILE))
                .map(node -> {
                    log.add(
                            context.user(),
                            isArchive ? "directory-downloaded" : "file-downloaded",
                            Map.of(
                                    "source",
                                    source,
                                    "volume",
                                    volume.name().toString(),
                                    "snapshot",
                                    volume.id().toString(),
                                    "path",
                                    path.escaped()));
                    String name = FilePath.printable(node.name());
                    return isArchive
                            ? new FormAnswer.Download(
                                    (path.names().isEmpty() ? volume.name().name() : name) + ".tar",
                                    new TreeRestore(files, List.of(path.toString()), Transfer.DEFAULT)::toArchive)
                            : new FormAnswer.Download(name, out -> {
                                try (InputStream content = files.read(path.toString())) {
                                    content.transferTo(out);
                                }
                            });
                });
    }
}
