package dev.jangada.operations.notify;

import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.holds.HoldReason;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.status.BackupStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.VolumeStatus;
import dev.jangada.notify.Topic;
import dev.jangada.notify.outbox.Check;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.LocalizedMessage;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells an alarm that has ended because the user has switched something off from one whose problem was repaired. */
record Withdrawals(Cluster cluster, ClusterStatus status) {

    /**
     * Why a subject no longer has a problem; empty if it was repaired.
     *
     * @param problem the one that it had
     */
    Optional<LocalizedMessage> reason(Topic topic, String subject, Check.Finding problem) {
        if (subject.startsWith(StatusChecks.HOST + " ")) {
            return removedHost(Stream.of(subject.substring(StatusChecks.HOST.length() + 1)));
        }
        return switch (topic) {
            case VOLUMES -> volumes(subject);
            case DRILLS ->
                when(cluster.settings().drill().interval().isEmpty(), NotifierMessage.DRILLS_OFF)
                        .or(() -> when(
                                is(subject, FindingType.WORKLOADS_NOT_CHECKED)
                                        && !cluster.settings().drill().workloads(),
                                NotifierMessage.WORKLOADS_OFF));
            case RECORDER -> when(isOff(Layer.CONTINUOUS_BACKUP), NotifierMessage.RECORDER_OFF);
            case DAMAGE ->
                when(
                        is(subject, FindingType.CHANGES_PROOF_FAILED) && isOff(Layer.CONTINUOUS_BACKUP),
                        NotifierMessage.RECORDER_OFF);
            case BACKUPS ->
                when(
                        (is(subject, FindingType.LOCKS_FAILED) || is(subject, FindingType.LOCKS_UNKNOWN))
                                && !cluster.repository().locksFiles(),
                        NotifierMessage.OBJECT_LOCK_OFF);
            case COPY -> copies(subject, problem);
            case CLUSTER -> removedHost(shown(problem, Faults.HOST_PREFIX));
            case HOLDS ->
                status.backups().stream()
                        .flatMap(backups -> backups.holds().stream())
                        .filter(hold -> (hold.reason() == HoldReason.REMOVED || hold.reason() == HoldReason.OMITTED)
                                && shown(problem, Faults.HOLD_PREFIX).anyMatch(hold.subject()::equals))
                        .findFirst()
                        .map(Hold::why);
            case CERTIFICATES ->
                when(
                        status.certificates().stream()
                                .noneMatch(certificate -> certificate.name().equals(subject)),
                        NotifierMessage.CERTIFICATE_UNUSED,
                        subject);
            case SCHEDULED_RUN, MISSED_BACKUP, DRILL_FAILED, GAP, INCIDENT, TEST -> Optional.empty();
        };
    }

    private Optional<LocalizedMessage> volumes(String subject) {
        if (is(subject, FindingType.POST_HOOK_PENDING)) {
            return Optional.empty();
        }
        VolumeStatus.Use use = status.backups()
                .flatMap(BackupStatus::volumes)
                .map(VolumeStatus::use)
                .orElse(VolumeStatus.Use.OFF);
        return switch (use) {
            case SCHEDULED ->
                when(
                        is(subject, FindingType.IMAGE_GAPS)
                                && cluster.settings()
                                        .volumes()
                                        .images()
                                        .filter(images -> !images.onlyOfCluster() || hasImages())
                                        .isEmpty(),
                        NotifierMessage.IMAGES_OFF);
            case MANUAL ->
                when(
                        subject.equals(StatusChecks.RUN) || is(subject, FindingType.VOLUMES_TOO_OLD),
                        NotifierMessage.VOLUMES_OFF);
            case ACCEPTED -> when(true, NotifierMessage.VOLUME_FAILURE_ACCEPTED);
            case OFF -> when(true, NotifierMessage.VOLUMES_OFF);
        };
    }

    private boolean hasImages() {
        return status.backups()
                .flatMap(BackupStatus::volumes)
                .flatMap(VolumeStatus::images)
                .isPresent();
    }

    private Optional<LocalizedMessage> copies(String subject, Check.Finding problem) {
        if (is(subject, FindingType.COPY_FAILED)) {
            return when(
                    status.backups().stream()
                            .flatMap(backups -> backups.layers().copies().stream())
                            .noneMatch(state -> state.name().isEmpty() && state.isGood()),
                    NotifierMessage.COPY_RETIRED);
        }
        return shown(problem, Faults.COPY_PREFIX)
                .filter(name -> cluster.repository().copies().stream()
                        .noneMatch(copy -> copy.name().equals(name)))
                .findFirst()
                .map(name -> LocalizedMessage.of(NotifierMessage.COPY_REMOVED, name))
                .or(() -> when(cluster.repository().copies().isEmpty(), NotifierMessage.COPIES_OFF));
    }

    private Optional<LocalizedMessage> removedHost(Stream<String> names) {
        return names.filter(name -> status.hosts().stream()
                        .flatMap(hosts -> hosts.hosts().stream())
                        .noneMatch(host -> host.host().name().equals(name)))
                .findFirst()
                .map(name -> LocalizedMessage.of(NotifierMessage.HOST_REMOVED, name));
    }

    /** The names in the faults of one kind that a problem has shown. */
    private static Stream<String> shown(Check.Finding problem, String prefix) {
        return problem.causes().shows().stream()
                .filter(fault -> fault.startsWith(prefix))
                .map(fault -> fault.substring(prefix.length()))
                .sorted();
    }

    private static boolean is(String subject, FindingType type) {
        return type.alarm().orElseThrow().subject().equals(subject);
    }

    private boolean isOff(Layer layer) {
        return status.protection().row(layer).state() == State.OFF;
    }

    private static Optional<LocalizedMessage> when(boolean isSo, NotifierMessage why, Object... arguments) {
        return isSo ? Optional.of(LocalizedMessage.of(why, arguments)) : Optional.empty();
    }
}
