package dev.jangada.backup.verify;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.Pin;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.record.LocalRecord;
import java.util.Optional;

/**
 * A backup that is gone, or whose pin is, with what tells a user how much it matters.
 *
 * @param pin its last pin, which may have ended
 * @param successor the backup that {@code restic rewrite} has made of it
 */
public record LostBackup(Backup backup, Optional<Pin> pin, Optional<Id> successor) {

    /** Its short ID, with its tags and its pin. */
    public LocalizedMessage name() {
        if (!hasId()) {
            return LocalizedMessage.of(VerifyMessage.NAME_UNKNOWN, backup.time());
        }
        var name = LocalizedMessage.of(
                VerifyMessage.NAME_WITH_TAGS,
                backup.id().brief(),
                backup.tags().size(),
                String.join(" ", backup.tags()));
        return pin.map(known -> known.until()
                        .map(end -> LocalizedMessage.of(VerifyMessage.NAME_PINNED_UNTIL, name, end))
                        .orElseGet(() -> LocalizedMessage.of(VerifyMessage.NAME_PINNED, name)))
                .orElse(name);
    }

    /** False if only its time is known, from the status of a scheduled run. */
    public boolean hasId() {
        return !LocalRecord.isPlaceholder(backup.snapshot());
    }
}
