package dev.jangada.operations.access;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Optional;

/**
 * Finds backups of the cluster that a user means: the one that the caller names, else {@code cluster.name} of {@code jangada.yaml}, else
 * the only cluster in the repository.
 *
 * @param cluster the name that the caller passes
 */
public record BackupFinder(UserSetup user, Optional<String> cluster) {

    /** The name under which the cluster's backups are kept, from the caller or the settings. */
    public Optional<String> clusterName() {
        return cluster.or(() -> user.settings().get().cluster().name());
    }

    /**
     * The name under which the cluster's backups are kept.
     *
     * @throws Problem if neither the caller nor the settings have it
     */
    public String requireClusterName() {
        return clusterName().orElseThrow(() -> new Problem(ExitCode.USAGE, AccessMessage.NO_CLUSTER_NAME));
    }

    /**
     * The cluster whose backups in a repository are meant.
     *
     * @return empty if there are no backups
     * @throws Problem if there are backups of several clusters, and none is named
     */
    public Optional<String> clusterIn(Backups backups) {
        Optional<String> named = clusterName();
        if (named.isPresent()) {
            return named;
        }
        List<String> all = backups.list(Optional.empty()).stream()
                .map(Backup::cluster)
                .distinct()
                .sorted()
                .toList();
        if (all.size() > 1) {
            throw new Problem(ExitCode.USAGE, AccessMessage.WHICH_CLUSTER, String.join(", ", all));
        }
        return all.stream().findFirst();
    }

    /**
     * The backup with an ID.
     *
     * @param id an ID, the beginning of one, a tag, or {@code latest}
     * @param allClusters whether {@code latest} is the latest of all clusters
     * @throws Problem if there is no such backup
     */
    public Backup find(Backups backups, String id, boolean allClusters) {
        Optional<String> whose = Optional.empty();
        if (!allClusters) {
            whose = id.equals(Backups.LATEST) ? clusterIn(backups) : clusterName();
        }
        try {
            return backups.find(id, whose, user.notices()::warn);
        } finally {
            // The backup that the user wants may be among them.
            VanishedSnapshots vanished = VanishedSnapshots.noticedIn(backups.repository());
            if (!vanished.backups().isEmpty()) {
                vanished.problem(words -> new CopyAdvice(user.settings()).commandIn(vanished.location(), words))
                        .ifPresent(user.notices()::warn);
            }
        }
    }

    /**
     * The backup with an ID, to read its data. If it is known to be damaged, this warns and names the newest one that is not.
     *
     * @throws Problem if there is no such backup
     */
    public Backup findToRead(Backups backups, String id) {
        Backup backup = find(backups, id, false);
        if (OpenDamage.read(backups.repository()).has(LossKind.BACKUP, backup.id())) {
            List<Backup> all = backups.list(Optional.of(backup.cluster()));
            TrustedTime time = backups.time(all);
            var evidence = new EvidenceIndex(
                    new EvidenceStore(backups.repository()).list(Optional.of(backup.cluster())), time);
            Optional<Backup> intact = Backup.latest(time.correctlyDated(all).stream()
                    .filter(other -> !other.equals(backup) && !evidence.isDamaged(other))
                    .toList());
            user.notices()
                    .warn(intact.map(other -> new Problem(
                                    ExitCode.DONE,
                                    AccessMessage.BACKUP_DAMAGED,
                                    backup.id().brief(),
                                    other.sourceName(),
                                    other.time()))
                            .orElseGet(() -> new Problem(
                                    ExitCode.DONE,
                                    AccessMessage.ALL_BACKUPS_DAMAGED,
                                    backup.id().brief())));
        }
        return backup;
    }
}
