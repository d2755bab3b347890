package dev.jangada.backup.moment;

import dev.jangada.backup.changes.BaseBackup;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import java.util.Optional;

/** Chooses the backup from which a moment is read, if the user names none. */
public final class BaseChoice {

    private final ChangeLog log;
    private final EvidenceIndex evidence;

    /** Goes by the verifications that were recorded when the log was opened. */
    public BaseChoice(ChangeLog log) {
        this.log = log;
        this.evidence = new EvidenceIndex(
                EvidenceStore.list(log.snapshots(), Optional.empty()),
                TrustedTime.at(log.clock().instant()));
    }

    /**
     * Finds the newest backup that leads to a point. It prefers those with all objects, and then those whose newest verification has not
     * failed. A failed one is still used, because its damage may be in a part that is not needed.
     */
    public Optional<BaseBackup> of(Point point) {
        return log.base(point, this::isPreferred)
                .or(() -> log.base(point, Backup::hasAllObjects))
                .or(() -> log.base(point, this::hasNotFailed))
                .or(() -> log.base(point));
    }

    boolean isPreferred(Backup backup) {
        return backup.hasAllObjects() && hasNotFailed(backup);
    }

    private boolean hasNotFailed(Backup backup) {
        return !evidence.isDamaged(backup);
    }
}
