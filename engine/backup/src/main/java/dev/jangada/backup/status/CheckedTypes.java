package dev.jangada.backup.status;

import dev.jangada.backup.protection.Layer;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which types of findings a status has looked for. A check that could not run resolves no alarm. */
record CheckedTypes(StatusRequest order, ClusterStatus status) {

    static Set<FindingType> of(StatusRequest order, ClusterStatus status) {
        return Stream.of(FindingType.values())
                .filter(new CheckedTypes(order, status)::isChecked)
                .collect(Collectors.toSet());
    }

    private boolean isChecked(FindingType type) {
        return switch (type.area()) {
            case API -> status.api().filter(ApiStatus::isKnown).isPresent();
            case NODES -> isApiUp() && !status.has(FindingType.NODES_UNKNOWN);
            case ETCD ->
                isWholeCluster()
                        && !status.has(FindingType.ETCD_UNKNOWN)
                        && (status.etcd().isPresent() || haveHostsAnswered());
            case HOSTS ->
                isWholeCluster()
                        && !status.has(FindingType.HOSTS_UNUSABLE)
                        // An outage is only reported if nothing else is.
                        && (type != FindingType.OUTAGE || status.verdict() == OverallStatus.OK);
            case CERTIFICATES ->
                isApiUp()
                        && !status.has(FindingType.ETCD_UNKNOWN)
                        && status.etcd().stream()
                                .flatMap(etcd -> etcd.members().stream())
                                .allMatch(member -> member.healthy());
            case OBJECTS ->
                status.missing()
                        .filter(missing -> missing.incomplete().isEmpty())
                        .isPresent();
            case RESTORES -> isApiUp() && !status.has(FindingType.RESTORES_UNKNOWN);
            case RECOVERY -> isWholeCluster() && haveHostsAnswered() && !status.has(FindingType.RECOVERY_UNKNOWN);
            case BACKUPS ->
                status.backups()
                                .filter(backups -> backups.unreadable().isEmpty())
                                .isPresent()
                        && isCheckedInRepository(type);
        };
    }

    private boolean isCheckedInRepository(FindingType type) {
        if (type == FindingType.CLUSTER_NOT_IN_BACKUPS) {
            return isApiUp();
        }
        if (type.layer().equals(Optional.of(Layer.OBJECT_LOCK)) || type == FindingType.FILES_HIDDEN) {
            return type == FindingType.LOCKS_UNKNOWN || !status.has(FindingType.LOCKS_UNKNOWN);
        }
        if (type == FindingType.VOLUMES_NOT_SET_UP) {
            return status.api().flatMap(ApiStatus::claims).isPresent();
        }
        if (type == FindingType.BACKUP_UNREADABLE) {
            return status.missing().isPresent();
        }
        if (type == FindingType.NEVER_VERIFIED || type == FindingType.VERIFIED_TOO_OLD) {
            return isWholeCluster() || order.verifiedMaxAge().isPresent();
        }
        if (type == FindingType.COPY_NOT_UPDATED || type == FindingType.COPY_BEHIND) {
            // A command on another machine may lack the settings that have the copies.
            return isWholeCluster() || !order.setup().copies().files().isEmpty();
        }
        if (type == FindingType.WAL_BEHIND && status.has(FindingType.RECORDER_BEHIND)) {
            return false;
        }
        if (type == FindingType.POST_HOOK_PENDING) {
            return !status.has(FindingType.POST_HOOKS_UNKNOWN);
        }
        if (type == FindingType.LAST_MADE_MISSING) {
            return !status.has(FindingType.RUNS_UNKNOWN);
        }
        if (type == FindingType.IMAGE_GAPS) {
            return !status.has(FindingType.VOLUMES_FAILED)
                    && (!status.has(FindingType.VOLUME_GAPS)
                            || status.backups()
                                    .flatMap(BackupStatus::volumes)
                                    .flatMap(VolumeStatus::images)
                                    .isPresent());
        }
        if (type == FindingType.VOLUME_GAPS
                || type == FindingType.DATABASES_NOT_PAUSED
                || type == FindingType.DATABASES_UNPROTECTED
                || type == FindingType.VOLUMES_TOO_OLD) {
            return !status.has(FindingType.VOLUMES_FAILED);
        }
        return !type.layer().equals(Optional.of(Layer.CONTINUOUS_BACKUP)) || !status.has(FindingType.RECORDER_UNKNOWN);
    }

    /** Then etcd or hosts that were not asked are not in the settings. */
    private boolean isWholeCluster() {
        return order.recoveries().isPresent();
    }

    private boolean isApiUp() {
        return status.api().filter(api -> api.down().isEmpty()).isPresent();
    }

    private boolean haveHostsAnswered() {
        return status.hosts().stream()
                .allMatch(hosts -> hosts.unusable().isEmpty()
                        && hosts.hosts().stream().allMatch(host -> host.facts().isPresent()));
    }
}
