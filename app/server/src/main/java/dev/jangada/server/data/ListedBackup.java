package dev.jangada.server.data;

import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.Pin;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.repository.contents.BackupCondition;
import dev.jangada.operations.repository.contents.BackupState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A backup in the list of all.
 *
 * @param condition how good it is
 * @param restore the newest restore from it
 * @param bytes the size of its objects and its snapshot of etcd; empty if its manifest cannot be read, or was not
 * @param selection the objects that it has; empty in the same cases
 * @param isMisdated whether it was made with a clock that was ahead
 * @param keepReasons why it stays, as far as the list of backups tells
 * @param failedDrill the drill that it has failed, unless it has passed one since
 */
public record ListedBackup(
        Backup backup,
        BackupCondition condition,
        Optional<EvidenceEntry> restore,
        OptionalLong bytes,
        Optional<Selection> selection,
        boolean isMisdated,
        Optional<Pin> pin,
        List<KeepReason> keepReasons,
        Optional<EvidenceEntry> failedDrill) {

    public BackupState state() {
        return condition.state();
    }
}
