package dev.jangada.operations.repository.contents;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.restore.Coded;

/** Why a backup does not restore everything that it should. */
public enum Flaw implements Coded {
    /** It is not complete. */
    GAPS("gaps", BrowseMessage.FLAW_GAPS),
    /** It lacks an etcd snapshot or a host that the settings ask for. */
    PART_MISSING("part-missing", BrowseMessage.FLAW_PART_MISSING),
    /** It has far fewer objects, or far less of a volume, than the last good backup before it. */
    SHRUNK("shrunk", BrowseMessage.FLAW_SHRUNK),
    /** It or its volume data is in an archive class of the bucket. */
    ARCHIVED("archived", BrowseMessage.FLAW_ARCHIVED),
    /** Its volume run did not store all volumes. */
    VOLUMES_FAILED("volumes-failed", BrowseMessage.FLAW_VOLUMES_FAILED),
    /** The newest verification of its volume data found damage. */
    VOLUMES_DAMAGED("volumes-damaged", BrowseMessage.FLAW_VOLUMES_DAMAGED),
    /** Volume data that a restore would use no longer exists. */
    VOLUMES_MISSING("volumes-missing", BrowseMessage.FLAW_VOLUMES_MISSING),
    /** It has no volume run, and the record of snapshots that would tell whether it had one is lost. */
    VOLUMES_UNKNOWN("volumes-unknown", BrowseMessage.FLAW_VOLUMES_UNKNOWN);

    private final String code;
    private final BrowseMessage label;

    Flaw(String code, BrowseMessage label) {
        this.code = code;
        this.label = label;
    }

    @Override
    public String code() {
        return code;
    }

    /** Whether the backup did not have it when it was made. */
    public boolean isLaterDamage() {
        return this == ARCHIVED || this == VOLUMES_DAMAGED || this == VOLUMES_MISSING || this == VOLUMES_UNKNOWN;
    }

    /** A few words without a period. */
    public LocalizedMessage label() {
        return LocalizedMessage.of(label);
    }
}
