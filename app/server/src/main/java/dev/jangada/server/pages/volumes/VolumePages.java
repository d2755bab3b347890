package dev.jangada.server.pages.volumes;

import static dev.jangada.server.frame.Forms.form;

import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.FormAnswer;
import dev.jangada.server.frame.FormHandler;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageHandler;
import dev.jangada.server.http.Form;
import dev.jangada.server.jobs.RestoreJobs;
import dev.jangada.server.login.AuditLog;
import java.util.List;
import java.util.Optional;

/** The pages of the volumes: all of them, one, the search for files, and the space. */
public final class VolumePages implements PageHandler, FormHandler {

    private final ClusterData data;
    private final VolumesPage all;
    private final SpacePage space;
    private final FileForm files;

    public VolumePages(ClusterData data, RestoreJobs restores, AuditLog log) {
        this.data = data;
        this.all = new VolumesPage(data, restores);
        this.space = new SpacePage(data);
        this.files = new FileForm(data, restores, new FileDownloads(data, log));
    }

    private static String below(PageContext context) {
        List<String> path = context.request().path();
        return String.join("/", path.subList(1, path.size()));
    }

    @Override
    public Optional<Page> page(PageContext context) {
        data.requireRepository();
        return switch (below(context)) {
            case "" -> all.page(context);
            case FindPage.SEGMENT -> Optional.of(new FindPage(data).page(context));
            case SpacePage.SEGMENT -> Optional.of(space.page(context));
            default -> Optional.empty();
        };
    }

    @Override
    public Optional<FormAnswer> answer(PageContext context, Form form) {
        return switch (below(context)) {
            case "" -> all.answer(context, form);
            case FileForm.SEGMENT -> files.answer(context, form);
            default -> Optional.empty();
        };
    }
}
