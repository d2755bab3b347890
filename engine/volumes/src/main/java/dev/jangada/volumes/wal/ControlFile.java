package dev.jangada.volumes.wal;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;

/** The file {@code global/pg_control}. Source: ControlFileData in pg_control.h of PostgreSQL 12 to 18, on a little-endian machine. */
public final class ControlFile {

    /** Its path in the data directory. */
    public static final String PATH = "global/pg_control";

    private static final Set<Integer> KNOWN_VERSIONS = Set.of(1201, 1300, 1700, 1800);

    private static final int VERSION_OFFSET = 8;
    private static final int STATE_OFFSET = 16;
    private static final int CHECKPOINT_OFFSET = 32;
    private static final int REDO_OFFSET = 40;
    private static final int TIMELINE_OFFSET = 48;
    private static final int MIN_RECOVERY_POINT_OFFSET = 136;
    private static final int MIN_RECOVERY_TIMELINE_OFFSET = 144;
    private static final int WAL_LEVEL_OFFSET = 172;
    private static final int PAGE_SIZE_OFFSET = 224;
    private static final int SEGMENT_SIZE_OFFSET = 228;

    private static final int SHUT_DOWN_AS_STANDBY = 2;
    private static final int IN_CRASH_RECOVERY = 4;
    private static final int IN_ARCHIVE_RECOVERY = 5;
    private static final int IN_PRODUCTION = 6;

    private final byte[] bytes;
    private final ByteBuffer fields;
    private final int checkedBytes;

    private ControlFile(byte[] bytes, int checkedBytes) {
        this.bytes = bytes;
        this.fields = WalCursor.numbers(bytes);
        this.checkedBytes = checkedBytes;
    }

    /** Empty if the file is torn, or of a server whose log cannot be read. */
    public static Optional<ControlFile> parse(byte[] bytes) {
        ByteBuffer fields = WalCursor.numbers(bytes);
        if (bytes.length < 512 || !KNOWN_VERSIONS.contains(fields.getInt(VERSION_OFFSET))) {
            return Optional.empty();
        }
        int checkedBytes = fields.getInt(VERSION_OFFSET) < 1800 ? 288 : 292;
        int segmentBytes = fields.getInt(SEGMENT_SIZE_OFFSET);
        return fields.getInt(checkedBytes) == checksum(bytes, checkedBytes)
                        && fields.getInt(PAGE_SIZE_OFFSET) == WalCursor.PAGE_BYTES
                        && segmentBytes >= 1 << 20
                        && Integer.bitCount(segmentBytes) == 1
                ? Optional.of(new ControlFile(bytes, checkedBytes))
                : Optional.empty();
    }

    private static int checksum(byte[] bytes, int length) {
        var checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return (int) checksum.getValue();
    }

    /** The system identifier, which a server shares with its standbys and copies. */
    public long system() {
        return fields.getLong(0);
    }

    public boolean isStandby() {
        return fields.getInt(STATE_OFFSET) == SHUT_DOWN_AS_STANDBY
                || fields.getInt(STATE_OFFSET) == IN_ARCHIVE_RECOVERY;
    }

    /** A standby can begin like this too. */
    public boolean isInCrashRecovery() {
        return fields.getInt(STATE_OFFSET) == IN_CRASH_RECOVERY;
    }

    /** Whether a primary runs on the directory, or has crashed. */
    public boolean isInProduction() {
        return fields.getInt(STATE_OFFSET) == IN_PRODUCTION;
    }

    /** The LSN of the record of the last checkpoint. */
    public long checkpoint() {
        return fields.getLong(CHECKPOINT_OFFSET);
    }

    /** The LSN from which the server keeps its log in any case. */
    public long redo() {
        return fields.getLong(REDO_OFFSET);
    }

    /** A promotion names its timeline in the second field, until the next checkpoint. */
    public int timeline() {
        return Math.max(fields.getInt(TIMELINE_OFFSET), fields.getInt(MIN_RECOVERY_TIMELINE_OFFSET));
    }

    /** Whether {@code wal_level} is {@code minimal}. */
    public boolean isMinimal() {
        return fields.getInt(WAL_LEVEL_OFFSET) == 0;
    }

    public int segmentBytes() {
        return fields.getInt(SEGMENT_SIZE_OFFSET);
    }

    /**
     * The file with which a server replays all of {@code pg_wal}, into a timeline. After a clean shutdown it would replay nothing, and a
     * standby would answer queries before the end.
     */
    public byte[] asCrashed(int timeline) {
        byte[] changed = bytes.clone();
        WalCursor.numbers(changed)
                .putInt(STATE_OFFSET, IN_PRODUCTION)
                .putLong(MIN_RECOVERY_POINT_OFFSET, 0)
                .putInt(MIN_RECOVERY_TIMELINE_OFFSET, timeline)
                .putInt(checkedBytes, checksum(changed, checkedBytes));
        return changed;
    }
}
