package dev.jangada.backup.verify;

import dev.jangada.repository.format.KnownDamage;
import java.util.stream.Stream;

/** What a loss in the damage log of a repository is. */
public enum LossKind {
    /** A backup. */
    BACKUP("backup", true),
    /** A snapshot or a recent file of a change log. The next snapshot inherits the damage. */
    CHANGES("changes", false),
    /** A snapshot with the write-ahead log of a database. */
    WAL("wal", false),
    /** An audit record. */
    AUDIT_RECORD("audit-record", true),
    /** The record of a run of volume backups. */
    VOLUME_RUN("volume-run", true),
    /** A volume backup. */
    VOLUME_BACKUP("volume-backup", false),
    /** The volume data of a backup, because a volume backup that it needs is damaged. */
    DAMAGED_VOLUMES("damaged-volumes", true),
    /** The volume data of a backup or of the moments after it, because a volume backup no longer exists. */
    MISSING_VOLUMES("missing-volumes", true),
    /** The vanished backups of a volume; without a name, the record of the volume backups is lost. {@link VanishedSnapshots} reports it. */
    VANISHED_VOLUME("vanished-volume", false),
    /** The backups of a volume that restic has rewritten. {@link VanishedSnapshots} reports it. */
    REWRITTEN_VOLUME("rewritten-volume", false),
    /** A file that the storage cannot read. It is reported even if nothing is lost, because the disk may be failing. */
    UNREADABLE("unreadable", false),
    /** A snapshot, index or record file in an archive class. Unlike a pack, a repair can write it again. */
    ARCHIVED_FILE("archived-file", false),
    /** A backup that needs archived packs, itself or for its volumes. It is not damaged. */
    ARCHIVED_BACKUP("archived-backup", true),
    /** The archived packs of one of the two repositories; see {@link ArchivedPacks}. */
    ARCHIVED_PACKS("archived-packs", false),
    /** Any other file or snapshot. */
    OTHER("other", false);

    private final String code;
    private final boolean endsWithSnapshot;

    LossKind(String code, boolean endsWithSnapshot) {
        this.code = code;
        this.endsWithSnapshot = endsWithSnapshot;
    }

    /** The kind of a loss; {@link #OTHER} for one that a newer version has stored. */
    public static LossKind of(KnownDamage.Loss loss) {
        return Stream.of(values())
                .filter(kind -> kind.code.equals(loss.kind()))
                .findFirst()
                .orElse(OTHER);
    }

    /** A loss of this kind. */
    public KnownDamage.Loss loss(Object id, String cluster, String name) {
        return new KnownDamage.Loss(code, id.toString(), cluster, name);
    }

    /** Whether its ID is that of a snapshot in the outer repository, and nothing is left of the loss when that is removed. */
    boolean endsWithSnapshot() {
        return endsWithSnapshot;
    }
}
