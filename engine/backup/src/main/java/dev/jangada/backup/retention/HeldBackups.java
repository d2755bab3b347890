package dev.jangada.backup.retention;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.BackupHolds;
import dev.jangada.backup.holds.ClockDoubt;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What the holds of one cluster mean for a retention policy. */
public record HeldBackups(BackupHolds holds, RetentionPolicy policy) {

    /** The backups with the last good copy of something. They refuse a removal by ID. */
    public List<KeepList.Entry> held() {
        var entries = new ArrayList<KeepList.Entry>();
        holds.held()
                .forEach((backup, its) -> its.forEach(hold ->
                        entries.add(new KeepList.Entry(backup.id().toString(), new KeepReason.Held(hold), true))));
        return entries;
    }

    /**
     * The backups that might look old only because a clock is wrong.
     *
     * @param backups all backups of the cluster
     */
    public List<KeepList.Entry> inDoubt(List<Backup> backups) {
        ClockDoubt clock = holds.clock();
        return backups.stream()
                .filter(backup -> isInDoubt(backup.time(), clock, policy))
                .map(backup -> new KeepList.Entry(backup.id().toString(), KeepReason.Safety.DOUBTFUL_CLOCK, false))
                .toList();
    }

    /** The backup that stores the open holds. */
    public List<KeepList.Entry> lastWritten() {
        return holds.lastWritten().stream()
                .map(last -> new KeepList.Entry(last.id().toString(), KeepReason.Safety.LAST_WRITTEN, false))
                .toList();
    }

    /** Whether a backup of this date might be removed only because a clock is wrong. */
    public static boolean isInDoubt(Instant date, ClockDoubt clock, RetentionPolicy policy) {
        return clock.isWrong()
                || clock.beforeJump()
                        .filter(last -> policy.ages().values().stream()
                                .anyMatch(age -> date.isAfter(age.before(last.atZone(ZoneOffset.UTC)))))
                        .isPresent();
    }

    /**
     * Since when recorded changes are kept.
     *
     * @param byPolicy the answer without holds
     */
    public Instant keepChangesSince(Instant byPolicy) {
        if (holds.clock().isWrong()) {
            return Instant.MIN;
        }
        return Stream.concat(
                        Stream.of(byPolicy),
                        Stream.concat(holds.clock().beforeJump().stream(), holds.beforeLoss().stream())
                                .flatMap(last ->
                                        policy.changes().map(age -> age.before(last.atZone(ZoneOffset.UTC))).stream()))
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }
}
