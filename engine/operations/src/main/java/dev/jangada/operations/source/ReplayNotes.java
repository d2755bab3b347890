package dev.jangada.operations.source;

import dev.jangada.problem.ByteSize;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.restore.DatabaseMoments;
import dev.jangada.volumes.restore.VolumeRestoreMessage;
import dev.jangada.volumes.restore.VolumeRestoreWarning;
import dev.jangada.volumes.store.VolumeBackup;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What a plan says about the write-ahead log that it adds to volume backups, or cannot add. */
record ReplayNotes(SourceVolumes source, DatabaseMoments databases) {

    /** A smaller difference is also that of two volumes in one backup. */
    private static final Duration NOTABLE_LEAD = Duration.ofMinutes(1);

    /** Why a backup does not give the moment. */
    Optional<Problem> flaw(VolumeBackup backup) {
        String name = backup.name().toString();
        return databases.of(backup).flatMap(outcome -> switch (outcome) {
            case DatabaseMoments.Replayed _ -> Optional.empty();
            case DatabaseMoments.Gap(Optional<Instant> before) ->
                Optional.of(new Problem(
                        ExitCode.DONE,
                        VolumeRestoreWarning.WAL_GAP,
                        name,
                        before.map(time -> new SourceName.StoredBackup(
                                        "", Optional.of(new PointInTime.Time(time.truncatedTo(ChronoUnit.SECONDS)))))
                                .orElseGet(() -> source.sourceOf(backup))
                                .toString()));
            case DatabaseMoments.Unreadable(Problem why) ->
                Optional.of(new Problem(
                        why,
                        ExitCode.DONE,
                        VolumeRestoreWarning.WAL_UNREADABLE,
                        name,
                        why,
                        source.sourceOf(backup).toString()));
        });
    }

    /** One note for each primary among volumes that are restored together, and one if their files are older. */
    List<Problem> of(Collection<VolumeBackup> volumes) {
        var notes = new ArrayList<Problem>();
        for (VolumeBackup backup : volumes) {
            if (databases.lacksLog(backup)) {
                notes.add(new Problem(
                        ExitCode.DONE,
                        VolumeRestoreWarning.WAL_NOT_STORED,
                        backup.name().toString(),
                        backup.time().truncatedTo(ChronoUnit.SECONDS)));
            }
            databases
                    .replayed(backup)
                    .filter(replayed -> replayed.replay().dataDirectory().isPresent()
                            && (!replayed.replay().isStandby() || volumes.size() == 1))
                    .ifPresent(replayed -> {
                        String plain = source.sourceOf(backup).toString();
                        notes.add(new Problem(
                                ExitCode.DONE,
                                VolumeRestoreMessage.WAL_REPLAYED,
                                backup.name().toString(),
                                replayed.time(),
                                new ByteSize.Argument(replayed.replay().to()
                                        - replayed.replay().from()),
                                plain));
                        if (databases.hasRunSince(replayed)) {
                            notes.add(new Problem(
                                    ExitCode.DONE,
                                    VolumeRestoreWarning.WAL_ENDS_EARLIER,
                                    backup.name().toString(),
                                    replayed.time()));
                        }
                        aboutFiles(backup, replayed.time(), volumes, plain).ifPresent(notes::add);
                    });
        }
        return notes;
    }

    private Optional<Problem> aboutFiles(
            VolumeBackup database, Instant time, Collection<VolumeBackup> volumes, String plain) {
        List<VolumeBackup> older = volumes.stream()
                .filter(other -> other.name().namespace().equals(database.name().namespace())
                        && other.hasFiles()
                        && databases.of(other).isEmpty()
                        && other.summary().finished().plus(NOTABLE_LEAD).isBefore(time))
                .sorted(Comparator.comparing(VolumeBackup::time))
                .toList();
        return older.stream()
                .findFirst()
                .map(oldest -> new Problem(
                        ExitCode.DONE,
                        VolumeRestoreWarning.FILES_BEHIND_WAL,
                        database.name().toString(),
                        Duration.between(oldest.time(), time).truncatedTo(ChronoUnit.MINUTES),
                        NameList.of(older.stream()
                                .map(other -> other.name().toString())
                                .toList()),
                        plain));
    }
}
