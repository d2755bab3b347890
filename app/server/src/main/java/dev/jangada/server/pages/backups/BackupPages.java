package dev.jangada.server.pages.backups;

import dev.jangada.backup.format.Backup;
import dev.jangada.server.data.BackupDetails;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.FormAnswer;
import dev.jangada.server.frame.FormHandler;
import dev.jangada.server.frame.MissingRight;
import dev.jangada.server.frame.Page;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.PageHandler;
import dev.jangada.server.frame.Section;
import dev.jangada.server.http.Form;
import dev.jangada.server.jobs.BackupJobs;
import dev.jangada.server.jobs.Verifications;
import dev.jangada.server.login.AuditLog;
import dev.jangada.server.login.Role;
import dev.jangada.server.pages.volumes.FilesPage;
import java.util.List;
import java.util.Optional;

/** The pages of the backups: all of them, one, and what can be done with them. */
public final class BackupPages implements PageHandler, FormHandler {

    static final String REMOVE = "remove";
    static final String CREATE = "create";
    static final String VERIFY = "verify";
    static final String PIN = "pin";
    static final String UNPIN = "unpin";

    private static final int BACKUP_PATH_LENGTH = 2;
    private static final int ACTION_PATH_LENGTH = 3;

    private final ClusterData data;
    private final Verifications verifications;
    private final BackupsPage all;
    private final BackupPage one;
    private final RemovePage removal;
    private final CreatePage creation;
    private final FilesPage files;
    private final PinForm pins;

    public BackupPages(ClusterData data, Verifications verifications, BackupJobs jobs, AuditLog log) {
        this.data = data;
        this.verifications = verifications;
        this.all = new BackupsPage(data);
        this.removal = new RemovePage(data, log);
        this.creation = new CreatePage(data, jobs);
        this.files = new FilesPage(data, log);
        this.pins = new PinForm(data, log);
        this.one = new BackupPage(data, verifications, removal, pins);
    }

    @Override
    public Optional<Page> page(PageContext context) {
        List<String> path = context.request().path();
        if (path.size() == 1) {
            return all.page(context);
        }
        if (path.size() == BACKUP_PATH_LENGTH) {
            return switch (path.getLast()) {
                case REMOVE -> Optional.of(removal.page(context, Optional.empty()));
                case CREATE -> Optional.of(creation.page(context));
                default -> one.page(context);
            };
        }
        if (path.size() != ACTION_PATH_LENGTH) {
            return Optional.empty();
        }
        if (path.get(1).equals(Section.DRILL_REPORTS)) {
            return new DrillPage(data).page(context, path.getLast());
        }
        return switch (path.getLast()) {
            case REMOVE -> find(path.get(1)).map(backup -> removal.page(context, Optional.of(backup)));
            case FilesPage.ACTION -> find(path.get(1)).flatMap(backup -> files.page(context, backup));
            default -> Optional.empty();
        };
    }

    private Optional<Backup> find(String id) {
        return BackupDetails.backup(data.listing(), id);
    }

    @Override
    public Optional<FormAnswer> answer(PageContext context, Form form) {
        List<String> path = context.request().path();
        if (path.size() == BACKUP_PATH_LENGTH && path.getLast().equals(REMOVE)) {
            return Optional.of(removal.answer(context, Optional.empty(), form));
        }
        if (path.size() == BACKUP_PATH_LENGTH && path.getLast().equals(CREATE)) {
            return Optional.of(creation.answer(context, form));
        }
        if (path.size() != ACTION_PATH_LENGTH) {
            return Optional.empty();
        }
        return switch (path.getLast()) {
            case REMOVE -> find(path.get(1)).map(backup -> removal.answer(context, Optional.of(backup), form));
            case FilesPage.ACTION -> find(path.get(1)).flatMap(backup -> files.download(context, backup, form));
            case PIN, UNPIN -> find(path.get(1)).map(backup -> pins.answer(context, backup, path.getLast()));
            case VERIFY -> find(path.get(1)).map(backup -> verify(context, backup));
            default -> Optional.empty();
        };
    }

    private FormAnswer verify(PageContext context, Backup backup) {
        if (!context.may(Role.RESTORE)) {
            return MissingRight.refused(context, Section.BACKUPS, Role.RESTORE);
        }
        verifications.start(backup, context.user());
        return new FormAnswer.GoTo(Section.backup(backup));
    }
}
