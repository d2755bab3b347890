package dev.jangada.backup.holds;

import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Why a copy is held. The codes are stored, and appear in JSON. */
public enum HoldReason {
    /** A configured part could not be read. */
    UNREAD(true, 0, HoldMessage.UNREAD),
    /** Less than a tenth of the content is left. */
    SHRUNK(true, 0, HoldMessage.SHRUNK),
    /** A new PVC has the name, but not the files, of the old one. */
    REPLACED(true, 0, HoldMessage.REPLACED),
    /** Another cluster has the name. */
    OTHER_CLUSTER(true, 0, HoldMessage.OTHER_CLUSTER),
    /** This machine and the API server disagree about the time. */
    WRONG_CLOCK(true, 0, HoldMessage.WRONG_CLOCK),
    /** A part is no longer backed up. */
    OMITTED(false, 0, HoldMessage.OMITTED),
    /** A host is no longer in the settings. */
    REMOVED(false, 30, HoldMessage.REMOVED),
    /** Content that comes and goes, such as that of a cache, has gone. */
    TRANSIENT(false, 30, HoldMessage.TRANSIENT),
    /** A new PVC has the name and the files of the old one. */
    RECREATED(false, 30, HoldMessage.RECREATED),
    /** A namespace is gone. */
    NAMESPACE_DELETED(false, 14, HoldMessage.NAMESPACE_DELETED),
    /** A namespace has lost a PVC, or many objects. */
    OBJECTS_DELETED(false, 14, HoldMessage.OBJECTS_DELETED),
    /** etcd was recovered or restored, possibly to an earlier state. */
    RECOVERED(false, 30, HoldMessage.RECOVERED),
    /** The next backup could not be compared with this one, so it is unknown what that lacks. */
    UNCOMPARED(false, 30, HoldMessage.UNCOMPARED),
    /** Either no backup was made for a long time, or all clocks have jumped. */
    TIME_JUMP(false, 7, HoldMessage.TIME_JUMP),
    /** The recorder is dead, which has an alarm of its own. This hold follows from the change log, and is not stored. */
    RECORDER_SILENT(false, 0, HoldMessage.RECORDER_SILENT);

    private final boolean needsAttention;
    private final int days;
    private final HoldMessage message;

    HoldReason(boolean needsAttention, int days, HoldMessage message) {
        this.needsAttention = needsAttention;
        this.days = days;
        this.message = message;
    }

    /** Whether the user is notified until the hold ends. Such a hold never expires. */
    public boolean needsAttention() {
        return needsAttention;
    }

    /** After how long the hold expires; empty if it does not. */
    public Optional<Duration> limit() {
        return days == 0 ? Optional.empty() : Optional.of(Duration.ofDays(days));
    }

    /** The name in lower case with dashes. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Optional<HoldReason> of(String code) {
        return Arrays.stream(values())
                .filter(reason -> reason.code().equals(code))
                .findFirst();
    }

    HoldMessage message() {
        return message;
    }
}
