package dev.jangada.notify;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What a notification is about. Each topic has a state of its own. */
public enum Topic {
    SCHEDULED_RUN("scheduled-run", NotifyMessage.RUN_FAILED, NotifyMessage.RUN_SUCCEEDED),
    MISSED_BACKUP("missed-backup", NotifyMessage.BACKUP_MISSED, NotifyMessage.BACKUP_RECENT),
    DAMAGE("damage", NotifyMessage.DAMAGE_FOUND, NotifyMessage.DAMAGE_GONE),
    VOLUMES("volumes", NotifyMessage.VOLUMES_FAILED, NotifyMessage.VOLUMES_SUCCEEDED),
    /** A backup failed its drill, which is as urgent as damage. */
    DRILL_FAILED("drill-failed", NotifyMessage.DRILL_FAILED, NotifyMessage.DRILL_PASSED),
    /** Drills cannot run or are overdue, or only an older backup failed. */
    DRILLS("drills", NotifyMessage.DRILLS_NEED_ATTENTION, NotifyMessage.DRILLS_RUN),
    CERTIFICATES("certificates", NotifyMessage.CERTIFICATES_EXPIRE, NotifyMessage.CERTIFICATES_VALID),
    RECORDER("recorder", NotifyMessage.RECORDER_BEHIND, NotifyMessage.RECORDER_UP_TO_DATE),
    /** The API server, the nodes, etcd or a host need attention. */
    CLUSTER("cluster", NotifyMessage.CLUSTER_NEEDS_ATTENTION, NotifyMessage.CLUSTER_HEALTHY),
    /** The repository cannot be read, a clock is wrong, or the backups are of another cluster. */
    BACKUPS("backups", NotifyMessage.BACKUPS_NEED_ATTENTION, NotifyMessage.BACKUPS_WORK),
    /** New backups lack data, so the last backup that has it is held. */
    HOLDS("holds", NotifyMessage.DATA_HELD, NotifyMessage.NOTHING_HELD),
    /** A copy could not be updated, or is behind. */
    COPY("copy", NotifyMessage.COPY_FAILED, NotifyMessage.COPY_SUCCEEDED),
    /** A gap in the recorded changes, which is an event and is never resolved. */
    GAP("gap", NotifyMessage.GAP, NotifyMessage.GAP),
    /** A mass deletion, which is an event and is never resolved. */
    INCIDENT("incident", NotifyMessage.INCIDENT, NotifyMessage.INCIDENT),
    TEST("test", NotifyMessage.TEST, NotifyMessage.TEST);

    private final String code;
    private final NotifyMessage problem;
    private final NotifyMessage ok;

    Topic(String code, NotifyMessage problem, NotifyMessage ok) {
        this.code = code;
        this.problem = problem;
        this.ok = ok;
    }

    /** The topic with a code; empty for that of a newer version. */
    public static Optional<Topic> of(String code) {
        return Stream.of(values()).filter(topic -> topic.code.equals(code)).findFirst();
    }

    /** The stable name in JSON. */
    public String code() {
        return code;
    }

    String title(String cluster, boolean isProblem, Locale locale) {
        return cluster + ": " + (isProblem ? problem : ok).in(locale);
    }
}
