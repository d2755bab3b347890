package dev.jangada.server.pages.volumes;

import static dev.jangada.server.frame.Forms.form;
import static dev.jangada.server.frame.Forms.hidden;
import static dev.jangada.server.frame.Forms.labelFor;
import static dev.jangada.server.html.Attribute.attr;
import static dev.jangada.server.html.Attribute.attrIf;
import static dev.jangada.server.html.Html.each;
import static dev.jangada.server.html.Html.tag;

import dev.jangada.operations.repository.contents.VolumeInventory;
import dev.jangada.operations.restore.PutBackRequest;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.FormAnswer;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.html.Address;
import dev.jangada.server.html.Html;
import dev.jangada.server.http.Form;
import dev.jangada.server.jobs.RestoreJobs;
import dev.jangada.volumes.store.VolumeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The form that plans to restore some files of a volume backup, or downloads one. */
record FileForm(ClusterData data, RestoreJobs restores, FileDownloads downloads) {

    static final String SEGMENT = "files";

    /** The ID of the volume backup. */
    static final String COPY_FIELD = "copy";

    private static final String VOLUME_PARAMETER = "volume";
    private static final String PATH_FIELDS = "path.";
    private static final String DIRECTORY_FIELD = "directory";
    private static final String MODE_FIELD = "mode";

    /** What happens to the files that the volume has. */
    enum Mode {
        MISSING(VolumesPageMessage.MODE_MISSING),
        BESIDE(VolumesPageMessage.MODE_BESIDE),
        REPLACE(VolumesPageMessage.MODE_REPLACE);

        private final VolumesPageMessage label;

        Mode(VolumesPageMessage label) {
            this.label = label;
        }

        private Optional<PutBackRequest> request() {
            return switch (this) {
                case MISSING -> Optional.of(new PutBackRequest.Missing());
                case BESIDE -> Optional.of(new PutBackRequest.Beside());
                case REPLACE -> Optional.empty();
            };
        }
    }

    static Address address(VolumeName volume) {
        return Address.of("volumes", SEGMENT).with(VOLUME_PARAMETER, volume.toString());
    }

    /** The directory of the chosen entries, which is named once because the size of a form is limited. */
    static Html directory(FilePath path) {
        return hidden(DIRECTORY_FIELD, path.escaped());
    }

    /** Lets the user choose an entry of the directory. */
    static Html checkbox(PageContext context, int number, String name) {
        return tag(
                "input",
                attr("type", "checkbox"),
                attr("name", PATH_FIELDS + number),
                attr("value", new FilePath(List.of(name)).escaped()),
                attr("aria-label", context.format().text(VolumesPageMessage.SELECT_FILE, FilePath.printable(name))));
    }

    /** The only path of a form. */
    static Html only(FilePath path) {
        return hidden(PATH_FIELDS + 0, path.escaped());
    }

    /**
     * The choice of a mode, and the button.
     *
     * @param number makes the ID of the field unique in its page
     */
    static Html controls(VolumeName volume, int number, Mode proposed, Message action, Object... more) {
        String id = MODE_FIELD + number;
        return tag(
                "div.search",
                tag(
                        "p.field.two",
                        labelFor(id, VolumesPageMessage.MODE),
                        tag(
                                "select#" + id,
                                attr("name", MODE_FIELD),
                                each(
                                        List.of(Mode.values()),
                                        mode -> tag(
                                                "option",
                                                attr("value", mode.name()),
                                                attrIf(mode == proposed, "selected"),
                                                mode.label)))),
                tag("p.actions.two", tag("button.main", attr("formaction", address(volume)), action), more));
    }

    /** Empty if the cluster has no such volume backup. Any other may belong to another cluster. */
    Optional<FormAnswer> answer(PageContext context, Form form) {
        String name = context.request().parameter(VOLUME_PARAMETER);
        return data.volumes().require(data.recently(VolumesPage.INVENTORY_TTL)).volumes().stream()
                .filter(volume -> volume.name().toString().equals(name))
                .flatMap(volume -> volume.copies().stream())
                .filter(copy -> copy.data().id().toString().equals(form.field(COPY_FIELD)))
                .findFirst()
                .flatMap(copy -> FileDownloads.isAskedFor(form)
                        ? downloads.answer(context, copy.source(), copy.data(), form)
                        : plan(copy, form));
    }

    private Optional<FormAnswer> plan(VolumeInventory.Copy copy, Form form) {
        List<String> paths = form.fields().entrySet().stream()
                .filter(field -> field.getKey().startsWith(PATH_FIELDS))
                .map(field -> FilePath.parse(form.field(DIRECTORY_FIELD) + "/" + field.getValue())
                        .toString())
                .sorted()
                .toList();
        // No path would mean the whole volume.
        if (paths.isEmpty() || paths.contains("")) {
            throw new Problem(ExitCode.USAGE, VolumesPageMessage.NOTHING_SELECTED);
        }
        return Stream.of(Mode.values())
                .filter(mode -> mode.name().equals(form.field(MODE_FIELD)))
                .findFirst()
                .map(mode -> new FormAnswer.GoTo(Address.of(
                        "restore", restores.planFiles(copy.data().name(), copy.source(), paths, mode.request()))));
    }
}
