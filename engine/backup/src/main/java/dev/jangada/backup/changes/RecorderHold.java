package dev.jangada.backup.changes;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.holds.HoldReason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Shows that {@link ChangeExpiry} keeps the last moment of a recorder that has stopped. */
public final class RecorderHold {
    /** A shorter silence changes little in what retention keeps. */
    private static final Duration MIN_SILENCE = Duration.ofDays(1);

    private RecorderHold() {}

    /** The hold, with the size of the backup that the moment needs; empty if the recorder works or is switched off. */
    public static Optional<Hold> of(ChangeLog log, Instant now) {
        Optional<Instant> since = log.storedUpTo().map(Point::time).filter(now.minus(MIN_SILENCE)::isAfter);
        if (since.isEmpty() || RecorderSwitch.of(log) != RecorderSwitch.ON) {
            return Optional.empty();
        }
        Optional<Point> end = ChangeExpiry.lastRestorable(log);
        Optional<BaseBackup> base = end.flatMap(log::base);
        if (base.isEmpty()) {
            return Optional.empty();
        }
        Backup backup = base.get().backup();
        Point last = end.orElseThrow();
        var copy = new Hold.Copy(last.time(), bytes(log, backup), backup.sourceName() + "@" + last.revision());
        return Optional.of(new Hold(Hold.CHANGES, HoldReason.RECORDER_SILENT, since.get(), Optional.of(copy)));
    }

    private static long bytes(ChangeLog log, Backup backup) {
        return new Backups(log.repository())
                .manifestIfIntact(backup)
                .map(BackupManifest::bytes)
                .orElse(0L);
    }
}
