package dev.jangada.server.pages.backups;

import static dev.jangada.server.frame.Forms.buttonForm;
import static dev.jangada.server.frame.PageParts.commandBox;
import static dev.jangada.server.frame.PageParts.p;
import static dev.jangada.server.frame.PageParts.section;
import static dev.jangada.server.html.Html.tag;
import static dev.jangada.server.html.Html.text;
import static dev.jangada.server.html.Html.when;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.Pin;
import dev.jangada.operations.retention.PinBackup;
import dev.jangada.repository.Repository;
import dev.jangada.server.data.ClusterData;
import dev.jangada.server.frame.FormAnswer;
import dev.jangada.server.frame.MissingRight;
import dev.jangada.server.frame.PageContext;
import dev.jangada.server.frame.Section;
import dev.jangada.server.html.Html;
import dev.jangada.server.login.AuditLog;
import dev.jangada.server.login.Role;
import java.util.Map;
import java.util.Optional;

/**
 * Shows the pin of a backup, and changes it as {@code jangada backup pin} and {@code unpin} do.
 *
 * @param log records who has changed it
 */
record PinForm(ClusterData data, AuditLog log) {
    Html html(PageContext context, Backup backup, Optional<Pin> pin) {
        boolean isForEver = pin.filter(its -> its.until().isEmpty()).isPresent();
        return section(
                "pin",
                BackupsMessage.PIN_TITLE,
                p(pin.map(its -> its.until()
                                .map(end -> text(
                                        BackupsMessage.PIN_ENDS,
                                        context.format().moment(end)))
                                .orElseGet(() -> text(BackupsMessage.PIN_LASTS)))
                        .orElseGet(() -> text(BackupsMessage.PIN_NONE))),
                when(!isForEver, action(context, backup, BackupPages.PIN, BackupsMessage.PIN_NOW)),
                when(pin.isPresent(), action(context, backup, BackupPages.UNPIN, BackupsMessage.UNPIN_NOW)));
    }

    private Html action(PageContext context, Backup backup, String action, BackupsMessage label) {
        return context.may(role(action))
                ? buttonForm(context, Section.backup(backup, action), tag("button", label))
                : commandBox(data.commandLine("backup", action, backup.id().brief()));
    }

    /** An unpinned backup may be removed the same night. */
    private static Role role(String action) {
        return action.equals(BackupPages.PIN) ? Role.RESTORE : Role.ADMIN;
    }

    FormAnswer answer(PageContext context, Backup backup, String action) {
        if (!context.may(role(action))) {
            return MissingRight.refused(context, Section.BACKUPS, role(action));
        }
        boolean pins = action.equals(BackupPages.PIN);
        log.add(
                context.user(),
                pins ? "backup-pinned" : "backup-unpinned",
                Map.of("backup", backup.id().toString()));
        // Not the repository that the pages keep open: its index may list data that was pruned since.
        try (Repository repository = data.cluster().repository().open()) {
            var change = new PinBackup(data.cluster(), repository);
            if (pins) {
                var _ = change.pin(backup, Optional.empty());
            } else {
                var _ = change.unpin(backup);
            }
        }
        data.changed();
        return new FormAnswer.GoTo(Section.backup(backup).at("pin"));
    }
}
