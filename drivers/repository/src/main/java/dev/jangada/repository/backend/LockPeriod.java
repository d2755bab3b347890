package dev.jangada.repository.backend;

import java.time.Duration;

/**
 * How long object lock protects files. Each lock lasts a margin longer, so that it need not be renewed by every run.
 *
 * @param protectFor what remains of every lock after a renewal, at least
 */
public record LockPeriod(Duration protectFor) {

    /** Nobody can undo a lock, so a typing error must not last for a decade. The settings have the same limit. */
    private static final Duration MAX_PERIOD = Duration.ofDays(365);

    private static final Duration MAX_MARGIN = Duration.ofDays(7);

    public LockPeriod {
        if (!protectFor.isPositive() || protectFor.compareTo(MAX_PERIOD) > 0) {
            throw new IllegalArgumentException("not a period of object lock: " + protectFor);
        }
    }

    /** How long a new or renewed lock lasts. */
    public Duration length() {
        return protectFor.plus(margin());
    }

    /** How long a file is locked when it is uploaded. Recent files are many, and are deleted within hours. */
    public Duration onUpload(FileKind kind) {
        return switch (kind) {
            case CONFIG, KEY, SNAPSHOT, INDEX, PACK, RECORD, VOLUME_RECORD -> length();
            case RECENT -> margin();
            case LOCK, STATUS -> Duration.ZERO;
        };
    }

    private Duration margin() {
        return protectFor.compareTo(MAX_MARGIN) < 0 ? protectFor : MAX_MARGIN;
    }
}
