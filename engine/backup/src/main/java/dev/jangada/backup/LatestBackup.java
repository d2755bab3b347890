package dev.jangada.backup;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.Backup.Holds;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds the backup that {@code latest} means, and warns if it may be the wrong one: unreadable snapshot documents,
 * newer partial backups, wrong clocks.
 *
 * @param location of the repository
 * @param cluster whose backup; of all clusters if empty
 * @param backups the backups to choose from, oldest first
 * @param damaged the errors of snapshot documents that cannot be read
 * @param time to compare their dates with; a backup dated by a clock that was ahead is never the latest
 * @param isDamaged whether a backup is known to be damaged; it is the latest only if no other is complete
 */
record LatestBackup(
        String location,
        Optional<String> cluster,
        List<Backup> backups,
        List<Problem> damaged,
        TrustedTime time,
        Predicate<Backup> isDamaged) {

    /**
     * Finds the backup.
     *
     * @param warn called with each reason why it may be the wrong one
     * @throws Problem if there is none
     */
    Backup find(Consumer<Problem> warn) {
        if (!damaged.isEmpty()) {
            // Time and cluster of a damaged document are unknown.
            warn.accept(new Problem(
                    ExitCode.DONE, BackupMessage.LATEST_UNSURE, location, damaged.size(), damaged.getFirst()));
        }
        if (time.isClockBehind()) {
            warn.accept(new Problem(
                    ExitCode.DONE, BackupMessage.CLOCK_BEHIND, seconds(time.clock()), location, seconds(time.now())));
        }
        List<Backup> misdated = time.misdated(backups);
        Backup newest = Backup.latest(time.correctlyDated(backups)).orElseThrow(() -> none(misdated));
        Backup latest = isDamaged.test(newest) ? intactBefore(newest).orElse(newest) : newest;
        if (!latest.equals(newest)) {
            warn.accept(new Problem(
                    ExitCode.DONE,
                    BackupMessage.LATEST_NOT_DAMAGED,
                    latest.id().brief(),
                    seconds(latest.time()),
                    newest.id().brief()));
        }
        if (!misdated.isEmpty()) {
            Backup last = misdated.getLast();
            warn.accept(new Problem(
                    ExitCode.DONE,
                    BackupMessage.LATEST_NOT_MISDATED,
                    last.id().brief(),
                    misdated.size(),
                    seconds(last.time()),
                    seconds(time.now())));
        }
        if (latest.holds() == Holds.PART) {
            warn.accept(new Problem(
                    ExitCode.DONE, BackupMessage.LATEST_IS_PART, latest.id().brief(), latest.cluster()));
        }
        return latest;
    }

    private Optional<Backup> intactBefore(Backup newest) {
        return time.correctlyDated(backups).reversed().stream()
                .filter(backup -> backup.complete()
                        && backup.cluster().equals(newest.cluster())
                        && backup.part().equals(newest.part())
                        && !isDamaged.test(backup))
                .findFirst();
    }

    /** Warns about each thing that a backup unexpectedly lacks, and names the backup that has it. */
    static void warnOfHolds(Backup latest, List<Backup> backups, Consumer<Problem> warn) {
        for (Hold hold : Hold.among(latest.snapshot().tags())) {
            hold.copy()
                    .filter(_ -> hold.needsAttention())
                    .flatMap(copy -> backups.stream()
                            .filter(backup -> backup.time().equals(copy.time()))
                            .findFirst())
                    .ifPresent(held -> warn.accept(new Problem(
                            ExitCode.DONE,
                            BackupMessage.LATEST_LACKS,
                            latest.id().brief(),
                            hold.why(),
                            held.sourceName(),
                            seconds(held.time()))));
        }
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }

    private Problem none(List<Backup> misdated) {
        Optional<Backup> wrong = misdated.stream().filter(Backup::complete).findFirst();
        if (wrong.isPresent()) {
            return new Problem(
                    ExitCode.FAILED,
                    BackupMessage.ONLY_MISDATED,
                    location,
                    wrong.get().id().brief(),
                    seconds(wrong.get().time()),
                    seconds(time.now()));
        }
        if (backups.isEmpty() && cluster.isEmpty()) {
            return new Problem(ExitCode.FAILED, BackupMessage.NO_BACKUP_AT_ALL, location);
        }
        String whose = cluster.orElse("*");
        return backups.isEmpty()
                ? new Problem(ExitCode.FAILED, BackupMessage.NO_BACKUPS, location, whose)
                : new Problem(ExitCode.FAILED, BackupMessage.NO_COMPLETE_BACKUP, location, whose, backups.size());
    }
}
