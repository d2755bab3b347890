package dev.jangada.server.pages.volumes;

import static dev.jangada.server.frame.Forms.form;
import static dev.jangada.server.frame.Forms.textField;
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
import static dev.jangada.server.frame.Tables.td;
import static dev.jangada.server.frame.Tables.tr;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Attribute.attrIf;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.link;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.filetree.FilePattern;
import dev.jangada.filetree.StoredTree;
import dev.jangada.operations.files.StoredFiles;
import dev.jangada.repository.format.NodeType;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.frame.Mark;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.Section;
import dev.jangada.server.frame.StatePages;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.server.login.Role;
import dev.jangada.volumes.store.FoundFile;
import dev.jangada.volumes.store.VolumeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Searches all volume backups for files, and shows the versions of each with the way to get it back. */
record FindPage(ClusterData data) {

    static final String SEGMENT = "find";

    private static final String PATTERN_PARAMETER = "pattern";
    private static final String IN_PARAMETER = "in";
    private static final int MAX_FILES = 50;
    private static final int MAX_VERSIONS = 30;

    /** Ends a search that has more matches than a page shows. */
    private static final class Enough extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** The versions of one file. */
    static Address address(VolumeName volume, FilePath path) {
        return Address.of("volumes", SEGMENT)
                .with(PATTERN_PARAMETER, "/" + path)
                .with(IN_PARAMETER, volume.toString());
    }

    /**
     * The search field; nothing for a role that may not see the names of files.
     *
     * @param in a namespace or volume; empty for all
     */
    static Html searchForm(PageContext context, String pattern, String in) {
        return when(
                context.role().includes(Role.VIEW),
                tag(
                        "form.search.sheet",
                        attr("role", "search"),
                        attr("action", Address.of("volumes", SEGMENT)),
                        textField(PATTERN_PARAMETER, VolumesPageMessage.FIND_NAME, pattern, "invoices/*.pdf"),
                        textField(IN_PARAMETER, VolumesPageMessage.FIND_IN, in, "shop/uploads"),
                        p(tag("button", VolumesPageMessage.FIND))));
    }

    Page page(PageContext context) {
        String pattern = context.request().parameter(PATTERN_PARAMETER).strip();
        String in = context.request().parameter(IN_PARAMETER).strip();
        Html crumb = breadcrumb(Section.VOLUMES.address(), VolumesPageMessage.TITLE);
        if (pattern.isEmpty()) {
            return Page.of(
                    VolumesPageMessage.FIND,
                    Section.VOLUMES,
                    head(crumb, h1(VolumesPageMessage.FIND), p(VolumesPageMessage.FIND_HINT)),
                    searchForm(context, "", in));
        }
        var found = new ArrayList<FoundFile>();
        Optional<StoredFiles.Search> search = search(pattern, in, found);
        Html headline = search.filter(_ -> found.isEmpty())
                .map(ended -> ended.volumes() == 0
                        ? text(VolumesPageMessage.FIND_NO_VOLUME, in)
                        : text(VolumesPageMessage.FIND_NOTHING, ended.backups(), ended.volumes()))
                .orElseGet(() -> text(
                        search.isPresent() ? VolumesPageMessage.FOUND : VolumesPageMessage.FOUND_MORE, found.size()));
        var arguments = new ArrayList<>(List.of("volumes", "find", pattern));
        if (!in.isEmpty()) {
            arguments.addAll(in.contains("/") ? List.of(in) : List.of("-n", in));
        }
        return Page.of(
                VolumesPageMessage.FIND,
                Section.VOLUMES,
                head(crumb, h1(headline), when(found.isEmpty() || search.isEmpty(), p(VolumesPageMessage.FIND_HINT))),
                searchForm(context, pattern, in),
                search.flatMap(ended -> ended.damaged().stream().findFirst())
                        .map(why -> StatePages.notShown(VolumesPageMessage.FIND_INCOMPLETE, why)),
                each(
                        IntStream.range(0, found.size()).boxed().toList(),
                        number -> versions(context, found.get(number), number)),
                when(!found.isEmpty(), tag("p.small.quiet", FileDownloads.note(context))),
                command(data.commandLine(arguments.toArray(String[]::new))));
    }

    /** Empty if it was ended early. */
    private Optional<StoredFiles.Search> search(String pattern, String in, List<FoundFile> found) {
        try {
            return Optional.of(data.storedFiles()
                    .find(
                            new FilePattern(pattern),
                            volume -> in.isEmpty() || in.equals(volume.namespace()) || in.equals(volume.toString()),
                            file -> {
                                if (found.size() == MAX_FILES) {
                                    throw new Enough();
                                }
                                found.add(file);
                            }));
        } catch (Enough more) {
            return Optional.empty();
        }
    }

    private static Html versions(PageContext context, FoundFile file, int number) {
        var path = new FilePath(StoredTree.names(file.path().text()));
        List<FoundFile.Version> versions = file.versions().reversed();
        FoundFile.Version newest = versions.getFirst();
        Html state = newest.goneIn()
                .map(next -> Mark.WARN.with(text(
                        VolumesPageMessage.FILE_GONE,
                        context.format().moment(newest.last().time()),
                        context.format().moment(next.time()))))
                .orElseGet(() -> text(VolumesPageMessage.FILE_IN_NEWEST));
        return sheet(
                "file" + number,
                tag(
                        "span.path",
                        FilePath.printable(path.toString()),
                        when(newest.node().type() == NodeType.DIRECTORY, "/")),
                p(link(VolumesPage.address(file.volume()), file.volume().toString()), ": ", state),
                form(
                        context,
                        FileForm.address(file.volume()),
                        FileForm.only(path),
                        table(
                                columns(
                                        VolumesPageMessage.HEAD_FIRST_SEEN,
                                        VolumesPageMessage.HEAD_LAST_SEEN,
                                        column(".num", VolumesPageMessage.HEAD_SIZE)),
                                versions.stream()
                                        .limit(MAX_VERSIONS)
                                        .map(version -> row(context.format(), version, version.equals(newest)))),
                        when(
                                versions.size() > MAX_VERSIONS,
                                tag(
                                        "p.small.quiet",
                                        text(VolumesPageMessage.MORE_COPIES, versions.size() - MAX_VERSIONS))),
                        FileForm.controls(
                                file.volume(),
                                number,
                                newest.goneIn().isPresent() ? FileForm.Mode.MISSING : FileForm.Mode.BESIDE,
                                VolumesPageMessage.PLAN_RESTORE,
                                FileDownloads.button(context, path, newest.node()))));
    }

    private static Html row(LocaleFormat format, FoundFile.Version version, boolean isChosen) {
        return tr(
                rowHead(tag(
                        "label.check",
                        tag(
                                "input",
                                attr("type", "radio"),
                                attr("name", FileForm.COPY_FIELD),
                                attr("value", version.last().id().toString()),
                                attrIf(isChosen, "checked")),
                        format.time(version.first().time()))),
                td(format.time(version.last().time())),
                tag(
                        "td.num",
                        when(
                                version.node().type() == NodeType.FILE,
                                format.size(version.node().size()))));
    }
}
