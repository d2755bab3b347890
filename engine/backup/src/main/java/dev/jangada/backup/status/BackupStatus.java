package dev.jangada.backup.status;

import dev.jangada.backup.NewestBackups;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.RecorderHold;
import dev.jangada.backup.evidence.CopyState;
import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.Evidence.Kind;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.RestoreRates;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.verify.ArchivedPacks;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.messages.RepositoryMessage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The state of the backups of a cluster.
 *
 * @param unreadable why the repository cannot be read, if it cannot
 * @param damaged snapshot documents that cannot be read, of unknown clusters
 * @param time the time to compare the dates of backups with
 * @param listed how many backups there are, and the newest
 * @param newest those to restore from
 * @param verifications which of them are verified or damaged
 * @param restores the last restores from them
 * @param recorder the recorded changes, if there are any
 * @param recorderUnknown why it is unknown whether there are
 * @param wal the write-ahead log of PostgreSQL, if a recorder is expected
 * @param volumes the volume backups, if there are any or the settings ask for them
 * @param drills the drills
 * @param holds the open holds, those that need attention first
 * @param openDamage what checks have found damaged or missing, apart from backups
 * @param vanished what is gone although Jangada has not removed it
 * @param locks the object locks, if the repository is in a bucket
 * @param layers what else the table of protection needs
 */
public record BackupStatus(
        Optional<Problem> unreadable,
        List<Id> damaged,
        TrustedTime time,
        ListedBackups listed,
        NewestBackups newest,
        VerificationStatus verifications,
        RestoreHistory restores,
        Optional<RecorderStatus> recorder,
        Optional<Problem> recorderUnknown,
        WalStatus wal,
        Optional<VolumeStatus> volumes,
        DrillStatus drills,
        List<Hold> holds,
        Optional<Problem> openDamage,
        VanishedSnapshots vanished,
        Optional<LockStatus> locks,
        StoredLayers layers) {

    public BackupStatus {
        damaged = List.copyOf(damaged);
    }

    /** Whether the repository did not answer in time, so that it may be fine. */
    public boolean isLate() {
        return unreadable
                .filter(why -> why.message() == StatusMessage.NOT_IN_TIME)
                .isPresent();
    }

    static BackupStatus unreadable(Problem why, Instant now) {
        return new BackupStatus(
                Optional.of(why),
                List.of(),
                TrustedTime.at(now),
                ListedBackups.NONE,
                NewestBackups.NONE,
                VerificationStatus.NONE,
                RestoreHistory.NONE,
                /* recorder= */ Optional.empty(),
                /* recorderUnknown= */ Optional.empty(),
                WalStatus.NONE,
                /* volumes= */ Optional.empty(),
                DrillStatus.NONE,
                /* holds= */ List.of(),
                /* openDamage= */ Optional.empty(),
                VanishedSnapshots.NONE,
                /* locks= */ Optional.empty(),
                StoredLayers.NONE);
    }

    /** Reads the state from the repository's snapshot documents. */
    static BackupStatus of(Repository repository, String cluster, Instant now, StatusRequest.BackupsReader reader) {
        Optional<ReportedRun> run = reader.reportedRun(repository);
        Set<Id> damaged = ConcurrentHashMap.newKeySet();
        Map<Id, Snapshot> snapshots = repository.snapshots().all((id, why) -> damaged.add(id));
        // A bucket whose content was deleted or moved lists as empty too, but every repository has a key.
        if (snapshots.isEmpty() && damaged.isEmpty() && repository.keys().list().isEmpty()) {
            throw new Problem(ExitCode.FAILED, RepositoryMessage.REPOSITORY_GONE, repository.location());
        }
        List<Backup> all = snapshots.entrySet().stream()
                .flatMap(entry -> Backup.of(entry.getKey(), entry.getValue()).stream())
                .filter(backup -> backup.cluster().equals(cluster))
                .sorted(Comparator.comparing(Backup::time))
                .toList();
        TrustedTime time = TrustedTime.of(now, all, repository.snapshots().savedAt());

        var evidence = new EvidenceIndex(EvidenceStore.list(snapshots, Optional.of(cluster)), time);
        var verifications = VerificationStatus.of(evidence, cluster, all, time);
        List<Backup> failed = verifications.failed();
        List<Backup> intact = time.correctlyDated(all).stream()
                .filter(backup -> !failed.contains(backup))
                .toList();
        Optional<RecorderStatus> recorder = Optional.empty();
        Optional<Problem> recorderUnknown = Optional.empty();
        boolean isRecorderExpected = false;
        var open = new ArrayList<>(reader.holds(repository, snapshots));
        try {
            ChangeLog log = ChangeLog.open(repository, cluster);
            recorder = RecorderStatus.of(log, evidence.last(Kind.CHANGES, cluster));
            boolean isLost = recorder.filter(
                            known -> reader.isOfLostMachine(known.storedUpTo().time()))
                    .isPresent();
            isRecorderExpected =
                    !isLost && recorder.map(known -> !known.isOff()).orElseGet(() -> RecorderStatus.isMissing(log));
            recorder = recorder.filter(_ -> !isLost);
            if (recorder.isEmpty()) {
                recorderUnknown = log.warnings().stream().findFirst();
            }
            RecorderHold.of(log, now).ifPresent(open::add);
        } catch (Problem unreadable) {
            recorderUnknown = Optional.of(unreadable);
        }
        OpenDamage known = OpenDamage.read(repository);
        // A cache or the record can hide what a check has found.
        damaged.addAll(known.snapshotFiles(snapshots));
        Optional<Problem> openDamage = known.besidesBackups(cluster, snapshots.keySet());
        // Listing the volume backups would take longer than all the rest, so their losses come from the last check.
        var vanished =
                VanishedSnapshots.of(repository.location(), repository.record().losses(), known);
        return new BackupStatus(
                Optional.empty(),
                damaged.stream().sorted(Comparator.comparing(Id::toString)).toList(),
                time,
                ListedBackups.of(repository, all, time),
                NewestBackups.of(time.correctlyDated(all), evidence, known),
                verifications,
                RestoreHistory.of(evidence, cluster, all),
                recorder,
                recorderUnknown,
                isRecorderExpected ? reader.wal(repository, snapshots) : WalStatus.NONE,
                reader.volumes().of(repository, snapshots, time, evidence.last(Kind.VOLUMES, cluster)),
                DrillStatus.of(new EvidenceStore(repository), DrillHistory.of(evidence), all, reader, now),
                List.copyOf(open),
                openDamage,
                vanished,
                LockStatus.of(
                        repository,
                        all.stream().map(Backup::id).collect(Collectors.toSet()),
                        openDamage.filter(why -> !ArchivedPacks.isAbout(why)).isPresent()
                                || !failed.isEmpty()
                                || !damaged.isEmpty()
                                || !vanished.isEmpty()),
                StoredLayers.of(repository, intact, isRecorderExpected, run, CopyState.all(evidence, snapshots)));
    }

    /** How long a restore of the newest volume backups would take. */
    public Optional<RestoreRates.Estimate> restoreEstimate() {
        return volumes.flatMap(VolumeStatus::newest)
                .flatMap(run -> restores.rates().estimate(run.bytes()));
    }
}
