package dev.jangada.backup.status;

import dev.jangada.backup.metrics.PrometheusText;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.NameList;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the repository has of the write-ahead log of PostgreSQL.
 *
 * @param databases the primaries that the recorder has found running
 * @param isUnreported whether the settings ask for the log, and no recorder has looked for it
 * @param couldBeFollowed the PVCs with PostgreSQL, if the settings do not say whether their log is followed
 */
public record WalStatus(List<Database> databases, boolean isUnreported, List<String> couldBeFollowed) {

    public static final WalStatus NONE = new WalStatus(List.of(), false, List.of());

    /** An idle server is confirmed twice a minute, and a failure is reported after one. */
    private static final Duration MAX_DELAY = Duration.ofMinutes(3);

    /** How long the recorder may take for the backup that a log needs. */
    private static final Duration BACKUP_TIMEOUT = Duration.ofMinutes(30);

    /**
     * One primary.
     *
     * @param storedUpTo its later commits are at risk
     * @param withoutBackupSince present if no volume backup leads to the end of its log
     * @param problem why the recorder cannot read it
     */
    public record Database(
            String volume,
            Optional<Instant> storedUpTo,
            Optional<Instant> noGapSince,
            Optional<Instant> withoutBackupSince,
            Optional<LocalizedMessage> problem) {

        /** The time of the newest state that a restore gives, if its log adds anything to the volume backups. */
        public Optional<Instant> restorableUpTo() {
            return storedUpTo.filter(_ -> withoutBackupSince.isEmpty());
        }
    }

    /** Adds the metric of each database. */
    public void addMetrics(PrometheusText out) {
        for (Database database : databases) {
            out.gauge(
                            "jangada_wal_stored_timestamp_seconds",
                            "Up to when the commits of a PostgreSQL server can be restored from its log; 0 if they cannot.")
                    .sample(database.restorableUpTo().orElse(Instant.EPOCH), "volume", database.volume());
        }
    }

    /** The findings while the recorder of etcd works. Otherwise its own finding says enough. */
    List<StatusFinding> findings(Instant now, StatusRequest.NextCommand next) {
        var findings = new ArrayList<StatusFinding>();
        for (Database database : databases) {
            String volume = database.volume();
            if (database.problem().isPresent()) {
                findings.add(StatusFinding.of(
                        FindingType.WAL_NOT_FOLLOWED, volume, database.problem().get()));
            } else if (database.storedUpTo()
                    .filter(now.minus(MAX_DELAY)::isBefore)
                    .isEmpty()) {
                findings.add(StatusFinding.of(FindingType.WAL_BEHIND, volume));
            } else if (database.withoutBackupSince()
                    .filter(now.minus(BACKUP_TIMEOUT)::isAfter)
                    .isPresent()) {
                findings.add(StatusFinding.of(
                        FindingType.WAL_WITHOUT_BACKUP, volume, next.line("jangada", "backup", "create", "--volumes")));
            }
        }
        if (isUnreported) {
            findings.add(StatusFinding.of(FindingType.WAL_NEEDS_RESTART));
        }
        if (!couldBeFollowed.isEmpty()) {
            findings.add(StatusFinding.of(FindingType.WAL_NOT_SET_UP, NameList.of(couldBeFollowed)));
        }
        return findings;
    }
}
