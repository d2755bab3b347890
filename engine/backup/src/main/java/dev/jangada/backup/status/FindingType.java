package dev.jangada.backup.status;

import static dev.jangada.backup.status.StatusFinding.Area.API;
import static dev.jangada.backup.status.StatusFinding.Area.BACKUPS;
import static dev.jangada.backup.status.StatusFinding.Area.CERTIFICATES;
import static dev.jangada.backup.status.StatusFinding.Area.ETCD;
import static dev.jangada.backup.status.StatusFinding.Area.HOSTS;
import static dev.jangada.backup.status.StatusFinding.Area.NODES;
import static dev.jangada.backup.status.StatusFinding.Area.OBJECTS;
import static dev.jangada.backup.status.StatusFinding.Area.RECOVERY;
import static dev.jangada.backup.status.StatusFinding.Area.RESTORES;

import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.status.StatusFinding.Area;
import dev.jangada.notify.Topic;
import dev.jangada.problem.Severity;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a finding means. The exit code, metrics, notifications, status documents, the fleet and the web UI all take it
 * from here. The text of a type is the {@link StatusMessage} of the same name.
 */
@SuppressWarnings("ImmutableEnumChecker") // Meaning is a record of immutable values.
public enum FindingType {

    // The API server and the nodes
    API_DOWN(down(API).notifies(Topic.CLUSTER, "api")),
    AWAITS_RECOVERY(note(API)),
    API_UNKNOWN(degraded(API).unknown()),
    API_LATE(degraded(API).unknown()),
    API_REPLACED(degraded(API).notifies(Topic.CLUSTER, "api")),
    API_DOWN_ETCD_UP(degraded(API).notifies(Topic.CLUSTER, "api")),
    NODES_UNKNOWN(degraded(NODES).unknown()),
    NODES_NOT_READY(degraded(NODES).notifies(Topic.CLUSTER, "nodes")),
    NO_NODE_READY(down(NODES).notifies(Topic.CLUSTER, "nodes")),

    // etcd
    ETCD_DOWN(down(ETCD).notifies(Topic.CLUSTER, "etcd")),
    ETCD_MAJORITY_LOST(down(ETCD).notifies(Topic.CLUSTER, "etcd")),
    ETCD_TWO_CLUSTERS(down(ETCD).notifies(Topic.CLUSTER, "etcd")),
    ETCD_NOSPACE(down(ETCD).notifies(Topic.CLUSTER, "etcd")),
    ETCD_CORRUPT(down(ETCD).notifies(Topic.CLUSTER, "etcd")),
    EVENTS_ETCD_DOWN(down(ETCD).notifies(Topic.CLUSTER, "members")),
    EVENTS_ETCD(degraded(ETCD).notifies(Topic.CLUSTER, "members")),
    ETCD_UNKNOWN(degraded(ETCD).unknown()),
    ETCD_MEMBER_DOWN(degraded(ETCD).notifies(Topic.CLUSTER, "etcd")),
    ETCD_MEMBER_NOT_STARTED(degraded(ETCD).notifies(Topic.CLUSTER, "etcd")),
    ETCD_NO_LEADER(degraded(ETCD).notifies(Topic.CLUSTER, "etcd")),
    ETCD_LAG(degraded(ETCD).notifies(Topic.CLUSTER, "etcd")),
    ETCD_DATA_DIFFERS(degraded(ETCD).notifies(Topic.CLUSTER, "etcd")),
    ETCD_ALARM(degraded(ETCD).notifies(Topic.CLUSTER, "etcd")),
    ETCD_NEAR_QUOTA(degraded(ETCD).notifies(Topic.CLUSTER, "etcd")),
    ETCD_OUTSIDER(degraded(ETCD).notifies(Topic.CLUSTER, "etcd")),
    ETCD_FEW_MEMBERS(degraded(ETCD).notifies(Topic.CLUSTER, "members")),
    HOST_NOT_A_MEMBER(degraded(ETCD).notifies(Topic.CLUSTER, "members")),
    HOST_WITHOUT_ETCD(degraded(ETCD).notifies(Topic.CLUSTER, "members")),
    ETCD_NO_SPARE_MEMBER(note(ETCD)),
    ETCD_FRAGMENTED(note(ETCD)),
    ETCD_IS_KINE(note(ETCD)),
    ETCD_NEAR_USUAL_QUOTA(note(ETCD)),

    // The hosts
    HOSTS_UNUSABLE(degraded(HOSTS).unknown()),
    HOSTS_UNREACHABLE(degraded(HOSTS).notifies(Topic.CLUSTER, "hosts")),
    HOST_UNREACHABLE(degraded(HOSTS).notifies(Topic.CLUSTER, "hosts")),
    HOST_CLOCK_AHEAD(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    HOST_CLOCK_BEHIND(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    HOST_DISK(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    HOST_DISK_FILES(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    HOST_MEMORY(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    HOST_SERVICE(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    HOST_SERVICE_FAILS(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    HOST_SERVICE_ETCD(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    HOST_SERVICE_DISABLED(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    HOST_RESET(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    MANIFEST_DUPLICATE(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    MANIFEST_INVALID(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    MANIFEST_MISSING(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    ETCD_ADDRESS_MISSING(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    ETCD_SETTINGS_DIFFER(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    POD_EXITED(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    POD_NOT_RUNNING(degraded(HOSTS).notifies(Topic.CLUSTER, "host")),
    OUTAGE(degraded(HOSTS).notifies(Topic.CLUSTER, "outage")),
    POD_RESTARTED(note(HOSTS)),
    HOSTS_WITHOUT_ROOT(note(HOSTS)),
    HOSTS_LEFT_OUT(note(HOSTS)),
    CLOCK_HERE_AHEAD(note(HOSTS)),
    CLOCK_HERE_BEHIND(note(HOSTS)),

    // Certificates
    CERTIFICATE_ENDS(degraded(CERTIFICATES).notifies(Topic.CERTIFICATES, "certificate")),
    CERTIFICATE_ENDED(degraded(CERTIFICATES).notifies(Topic.CERTIFICATES, "certificate")),
    HOST_CERTIFICATES_END(degraded(HOSTS).notifies(Topic.CERTIFICATES, "host")),
    HOST_CERTIFICATES_ENDED(degraded(HOSTS).notifies(Topic.CERTIFICATES, "host")),
    RENEW_KUBEADM(note(HOSTS)),
    RENEW_KUBELET_CLIENT(note(HOSTS)),
    RENEW_KUBELET_SERVER(note(HOSTS)),
    RENEW_KUBESPRAY_ETCD(note(HOSTS)),
    RENEW_CA(note(HOSTS)),

    // The repository and its backups
    NO_REPOSITORY(note(BACKUPS).unknown()),
    REPOSITORY_UNKNOWN(degraded(BACKUPS).unknown()),
    REPOSITORY_UNREADABLE(degraded(BACKUPS).incident().notifies(Topic.BACKUPS, "repository")),
    NO_BACKUP(degraded(BACKUPS).notifies(Topic.MISSED_BACKUP, "age").of(Layer.OBJECTS)),
    BACKUP_TOO_OLD(degraded(BACKUPS).notifies(Topic.MISSED_BACKUP, "age").of(Layer.OBJECTS)),
    NEWEST_INCOMPLETE(note(BACKUPS).of(Layer.OBJECTS)),
    SERVER_TOKEN(degraded(BACKUPS).notifies(Topic.BACKUPS, "token").of(Layer.HOST_FILES)),
    CLOCK_BEHIND(degraded(BACKUPS).notifies(Topic.BACKUPS, "clock")),
    BACKUPS_MISDATED(degraded(BACKUPS).notifies(Topic.BACKUPS, "clock")),
    CLUSTER_CHANGED(
            degraded(BACKUPS).incident().notifies(Topic.BACKUPS, "cluster").of(Layer.OBJECTS)),
    CLUSTER_NOT_IN_BACKUPS(degraded(BACKUPS)
            .incident()
            .notifies(Topic.BACKUPS, "running-cluster")
            .of(Layer.OBJECTS)),
    LAST_MADE_MISSING(
            degraded(BACKUPS).incident().notifies(Topic.DAMAGE, "last-backup").of(Layer.OBJECTS)),

    // Holds that need attention
    OBJECTS_HELD(degraded(BACKUPS).incident().notifies(Topic.HOLDS, "holds").of(Layer.OBJECTS)),
    ETCD_HELD(degraded(BACKUPS).notifies(Topic.HOLDS, "holds").of(Layer.ETCD)),
    HOST_FILES_HELD(degraded(BACKUPS).notifies(Topic.HOLDS, "holds").of(Layer.HOST_FILES)),
    VOLUME_HELD(degraded(BACKUPS).incident().notifies(Topic.HOLDS, "holds").of(Layer.VOLUMES)),
    CLOCK_HELD(degraded(BACKUPS).notifies(Topic.BACKUPS, "clock")),

    // Copies
    COPY_NOT_UPDATED(degraded(BACKUPS).notifies(Topic.COPY, "copies").of(Layer.SECOND_COPY)),
    COPY_BEHIND(degraded(BACKUPS).notifies(Topic.COPY, "copies").of(Layer.SECOND_COPY)),
    NOTHING_COPIED(note(BACKUPS)),
    /** A note, because a copy that is not in the settings cannot be switched off. */
    COPY_FAILED(note(BACKUPS).notifies(Topic.COPY, "copy").of(Layer.SECOND_COPY)),
    HEAL_FROM_COPY(note(BACKUPS).notifies(Topic.DAMAGE, "healing")),

    // Object lock and old versions
    LOCKS_FAILED(degraded(BACKUPS).notifies(Topic.BACKUPS, "object-lock").of(Layer.OBJECT_LOCK)),
    LOCKS_MISSING(degraded(BACKUPS).notifies(Topic.BACKUPS, "object-lock").of(Layer.OBJECT_LOCK)),
    LOCKS_END(degraded(BACKUPS).notifies(Topic.BACKUPS, "object-lock").of(Layer.OBJECT_LOCK)),
    LOCKS_UNKNOWN(degraded(BACKUPS)
            .unknown()
            .notifies(Topic.BACKUPS, "object-lock-check")
            .of(Layer.OBJECT_LOCK)),
    LOCKS_UNCHECKED(note(BACKUPS).unknown().of(Layer.OBJECT_LOCK)),
    FILES_HIDDEN(degraded(BACKUPS).incident().notifies(Topic.DAMAGE, "hidden-files")),
    OLD_VERSIONS(note(BACKUPS).notifies(Topic.DAMAGE, "old-versions")),

    // Verification
    DAMAGE_FOUND(
            degraded(BACKUPS).incident().notifies(Topic.DAMAGE, "repository").of(Layer.VERIFICATION)),
    DATA_ARCHIVED(degraded(BACKUPS).notifies(Topic.DAMAGE, "archived").of(Layer.VERIFICATION)),
    SNAPSHOTS_VANISHED(
            degraded(BACKUPS).incident().notifies(Topic.DAMAGE, "backups").of(Layer.VERIFICATION)),
    SNAPSHOTS_DAMAGED(
            degraded(BACKUPS).incident().notifies(Topic.DAMAGE, "snapshots").of(Layer.VERIFICATION)),
    VERIFICATION_FAILED(
            degraded(BACKUPS).incident().notifies(Topic.DAMAGE, "verification").of(Layer.VERIFICATION)),
    BACKUP_UNREADABLE(
            degraded(BACKUPS).incident().notifies(Topic.DAMAGE, "newest").of(Layer.VERIFICATION)),
    NEVER_VERIFIED(degraded(BACKUPS).of(Layer.VERIFICATION)),
    VERIFIED_TOO_OLD(degraded(BACKUPS).of(Layer.VERIFICATION)),
    REHEARSAL_FAILED(note(BACKUPS)),
    KEPT_FOR_OPERATION(note(BACKUPS)),
    UPGRADE_STEPS(note(BACKUPS)),

    // Scheduled runs
    RUN_NOT_WELL(degraded(BACKUPS).of(Layer.SCHEDULE)),
    /** A note, because the age of the newest backup decides the exit code. */
    RUNS_STOPPED(note(BACKUPS).notifies(Topic.MISSED_BACKUP, "age").of(Layer.SCHEDULE)),
    /** A note, because that may be wanted on a workstation. */
    TIMER_NEEDS_LOGIN(note(BACKUPS).of(Layer.SCHEDULE)),
    NOTIFICATIONS_UNSENT(degraded(BACKUPS).of(Layer.NOTIFICATIONS)),
    /** An incident, so that every verdict mentions it. */
    SCHEDULE_PAUSED(note(BACKUPS).incident()),
    RUN_WARNED(note(BACKUPS)),
    RUNS_UNKNOWN(note(BACKUPS)),

    // Volumes
    VOLUMES_DAMAGED(
            degraded(BACKUPS).incident().notifies(Topic.DAMAGE, "volumes").of(Layer.VOLUMES)),
    VOLUMES_FAILED(degraded(BACKUPS).notifies(Topic.VOLUMES, "failure").of(Layer.VOLUMES)),
    VOLUME_GAPS(degraded(BACKUPS).notifies(Topic.VOLUMES, "gaps").of(Layer.VOLUMES)),
    DATABASES_NOT_PAUSED(degraded(BACKUPS).notifies(Topic.VOLUMES, "databases").of(Layer.VOLUMES)),
    DATABASES_UNPROTECTED(degraded(BACKUPS).notifies(Topic.VOLUMES, "databases").of(Layer.VOLUMES)),
    VOLUMES_TOO_OLD(degraded(BACKUPS).notifies(Topic.VOLUMES, "age").of(Layer.VOLUMES)),
    INTERVAL_MISSED(degraded(BACKUPS).notifies(Topic.VOLUMES, "interval").of(Layer.VOLUMES)),
    IMAGE_GAPS(degraded(BACKUPS).notifies(Topic.VOLUMES, "images").of(Layer.IMAGES)),
    REPOSITORY_FILLING(degraded(BACKUPS).notifies(Topic.VOLUMES, "space")),
    VOLUMES_NOT_SET_UP(degraded(BACKUPS).notifies(Topic.VOLUMES, "setup")),
    NO_VOLUME_BACKUP(note(BACKUPS)),
    VOLUMES_STREAMED(note(BACKUPS)),
    VOLUMES_APART(note(BACKUPS)),
    /** How to end the failures that no scheduled run will resolve. */
    MANUAL_VOLUMES_FAILED(note(BACKUPS).notifies(Topic.VOLUMES, "manual")),
    POST_HOOK_PENDING(degraded(BACKUPS).incident().notifies(Topic.VOLUMES, "hooks")),
    POST_HOOKS_UNKNOWN(degraded(BACKUPS).unknown()),

    // Continuous backup
    RECORDER_BEHIND(degraded(BACKUPS).notifies(Topic.RECORDER, "stored-changes").of(Layer.CONTINUOUS_BACKUP)),
    RECORDER_MISSING(
            degraded(BACKUPS).notifies(Topic.RECORDER, "stored-changes").of(Layer.CONTINUOUS_BACKUP)),
    RECORDER_WITHOUT_BACKUP(
            degraded(BACKUPS).notifies(Topic.RECORDER, "stored-changes").of(Layer.CONTINUOUS_BACKUP)),
    CHANGES_PROOF_FAILED(degraded(BACKUPS).notifies(Topic.DAMAGE, "proof").of(Layer.CONTINUOUS_BACKUP)),
    CHANGES_LOG_DAMAGED(
            degraded(BACKUPS).incident().notifies(Topic.DAMAGE, "changes").of(Layer.CONTINUOUS_BACKUP)),
    RECORDER_UNKNOWN(
            degraded(BACKUPS).unknown().notifies(Topic.RECORDER, "change-log").of(Layer.CONTINUOUS_BACKUP)),
    RECORDER_STOPPED(note(BACKUPS)),
    RECORDER_GAPS(note(BACKUPS)),
    WAL_NOT_FOLLOWED(degraded(BACKUPS).notifies(Topic.RECORDER, "wal").of(Layer.CONTINUOUS_BACKUP)),
    WAL_BEHIND(degraded(BACKUPS).notifies(Topic.RECORDER, "wal").of(Layer.CONTINUOUS_BACKUP)),
    WAL_WITHOUT_BACKUP(degraded(BACKUPS).notifies(Topic.RECORDER, "wal").of(Layer.CONTINUOUS_BACKUP)),
    WAL_NEEDS_RESTART(degraded(BACKUPS).notifies(Topic.RECORDER, "wal").of(Layer.CONTINUOUS_BACKUP)),
    WAL_NOT_SET_UP(note(BACKUPS)),

    // Drills
    DRILL_FAILED(
            degraded(BACKUPS).incident().notifies(Topic.DRILL_FAILED, "drill").of(Layer.DRILL)),
    DRILL_TOO_OLD(degraded(BACKUPS).notifies(Topic.DRILLS, "attempts").of(Layer.DRILL)),
    DRILL_NOT_RUN(note(BACKUPS).notifies(Topic.DRILLS, "attempts").of(Layer.DRILL)),
    OLDER_DRILL_FAILED(note(BACKUPS).notifies(Topic.DRILLS, "older")),
    WORKLOADS_NOT_CHECKED(note(BACKUPS).notifies(Topic.DRILLS, "workloads")),
    NO_DRILL(note(BACKUPS)),

    // Deleted objects, restores and recoveries
    NAMESPACES_GONE(note(OBJECTS).incident()),
    NAMESPACES_TERMINATING(note(OBJECTS).incident()),
    OBJECTS_GONE(note(OBJECTS).incident()),
    /** No incident, because it stays for days, and the deletion is often intended. */
    NAMESPACES_DELETED_EARLIER(note(OBJECTS)),
    OBJECTS_DELETED_EARLIER(note(OBJECTS)),
    OBJECTS_UNKNOWN(note(OBJECTS).unknown()),
    RESTORE_INTERRUPTED(degraded(RESTORES).incident().notifies(Topic.CLUSTER, "restores")),
    MOVE_INTERRUPTED(degraded(RESTORES).incident().notifies(Topic.CLUSTER, "restores")),
    RESTORES_UNKNOWN(note(RESTORES).unknown()),
    RECOVERY_INTERRUPTED(degraded(RECOVERY).incident().notifies(Topic.CLUSTER, "recovery")),
    RECOVERY_UNFINISHED(degraded(RECOVERY).incident()),
    RECOVERY_UNKNOWN(note(RECOVERY).unknown());

    private final Meaning meaning;

    FindingType(Meaning meaning) {
        this.meaning = meaning;
    }

    /**
     * How findings of a type are notified.
     *
     * @param subject what is checked, unique within the topic. Its problem is resolved when no type of this subject is found
     */
    public record Alarm(Topic topic, String subject) {}

    /** The type with a code; empty for the code of a newer version. */
    public static Optional<FindingType> of(String code) {
        return Stream.of(values()).filter(type -> type.code().equals(code)).findFirst();
    }

    /** The stable name in JSON and metrics. Types that differ only in their text share one. */
    public String code() {
        return message().code();
    }

    public Area area() {
        return meaning.area();
    }

    /** The usual severity. Some findings are only notes in harmless circumstances. */
    public Severity severity() {
        return meaning.severity();
    }

    /** How it is notified; empty for notes, incomplete checks, and what a scheduled run or the recorder reports itself. */
    public Optional<Alarm> alarm() {
        return meaning.alarm();
    }

    /** The protection that is failing, or that is unknown if the type {@link #isUnknown}. */
    public Optional<Layer> layer() {
        return meaning.layer();
    }

    /** Whether something was lost or left half done. */
    public boolean isIncident() {
        return meaning.isIncident();
    }

    /** Whether a check timed out or was not run. */
    public boolean isUnknown() {
        return meaning.isUnknown();
    }

    StatusMessage message() {
        return StatusMessage.valueOf(name());
    }

    private static Meaning note(Area area) {
        return new Meaning(Severity.NOTE, area);
    }

    private static Meaning degraded(Area area) {
        return new Meaning(Severity.WARNING, area);
    }

    private static Meaning down(Area area) {
        return new Meaning(Severity.ERROR, area);
    }

    private record Meaning(
            Severity severity,
            Area area,
            Optional<Alarm> alarm,
            Optional<Layer> layer,
            boolean isIncident,
            boolean isUnknown) {
        Meaning(Severity severity, Area area) {
            this(severity, area, Optional.empty(), Optional.empty(), false, false);
        }

        Meaning notifies(Topic topic, String subject) {
            return new Meaning(severity, area, Optional.of(new Alarm(topic, subject)), layer, isIncident, isUnknown);
        }

        Meaning of(Layer failing) {
            return new Meaning(severity, area, alarm, Optional.of(failing), isIncident, isUnknown);
        }

        Meaning incident() {
            return new Meaning(severity, area, alarm, layer, true, isUnknown);
        }

        Meaning unknown() {
            return new Meaning(severity, area, alarm, layer, isIncident, true);
        }
    }
}
