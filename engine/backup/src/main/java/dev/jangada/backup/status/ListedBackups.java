package dev.jangada.backup.status;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.ClusterChange;
import dev.jangada.backup.format.ClusterHistory;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.repository.Repository;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the list of a cluster's backups shows.
 *
 * @param count the number of readable backups
 * @param misdated backups made with a clock that was ahead; never counted as newest
 * @param newest the newest backup, complete or not
 * @param complete the backup that {@code latest} means
 * @param clusterChange present if the newest backups were taken from another cluster than older ones, and that is unconfirmed
 * @param clusterUid the UID of the cluster that {@code complete} was taken from, if known
 * @param beforeUpgrade the newest backup of a release before 2.0, until there is one that is a week newer
 */
public record ListedBackups(
        int count,
        List<Backup> misdated,
        Optional<Backup> newest,
        Optional<Backup> complete,
        Optional<ClusterChange> clusterChange,
        Optional<String> clusterUid,
        Optional<Backup> beforeUpgrade) {

    private static final Pattern EARLIER_RELEASE = Pattern.compile("jangada [01]\\..*");
    private static final Duration UPGRADE_PERIOD = Duration.ofDays(7);

    static final ListedBackups NONE = new ListedBackups(
            0, List.of(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    public ListedBackups {
        misdated = List.copyOf(misdated);
    }

    /** @param all the backups of one cluster, oldest first */
    static ListedBackups of(Repository repository, List<Backup> all, TrustedTime time) {
        List<Backup> dated = time.correctlyDated(all);
        var history = new ClusterHistory(dated, new Backups(repository)::manifest);
        Optional<Backup> complete = Backup.latest(history.withoutOtherClusters());
        return new ListedBackups(
                all.size(),
                time.misdated(all),
                dated.reversed().stream().findFirst(),
                complete,
                history.change(),
                complete.map(history::uid).filter(ClusterHistory::isCluster),
                beforeUpgrade(dated));
    }

    static Optional<Backup> beforeUpgrade(List<Backup> oldestFirst) {
        return oldestFirst.reversed().stream()
                .takeWhile(backup -> backup.time()
                        .plus(UPGRADE_PERIOD)
                        .isAfter(oldestFirst.getLast().time()))
                .filter(backup ->
                        EARLIER_RELEASE.matcher(backup.snapshot().program()).matches())
                .findFirst();
    }
}
