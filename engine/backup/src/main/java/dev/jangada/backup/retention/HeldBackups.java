package dev.jangada.backup.retention;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.BackupHolds;
import dev.jangada.backup.holds.ClockDoubt;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What the holds of one cluster mean for a retention policy. */
public record HeldBackups(BackupHolds holds, RetentionPolicy policy) {

    /**
     * The reasons to keep backups that the rules might remove, by ID.
     *
     * @param backups all backups of the cluster
     */
    public Map<String, List<KeepReason>> among(List<Backup> backups) {
        var kept = new HashMap<String, List<KeepReason>>();
        holds.held()
                .forEach((backup, its) -> kept.put(
                        backup.id().toString(),
                        its.stream().<KeepReason>map(KeepReason.Held::new).toList()));
        ClockDoubt clock = holds.clock();
        backups.stream()
                .filter(backup -> isInDoubt(backup.time(), clock, policy))
                .forEach(backup -> kept.putIfAbsent(backup.id().toString(), List.of(KeepReason.Safety.DOUBTFUL_CLOCK)));
        holds.lastWritten()
                .ifPresent(last -> kept.putIfAbsent(last.id().toString(), List.of(KeepReason.Safety.LAST_WRITTEN)));
        return kept;
    }

    /**
     * Checks that none of some backups is held.
     *
     * @throws Problem with {@link ExitCode#REFUSED} otherwise
     */
    public static void requireNotHeld(BackupHolds holds, Collection<Backup> backups) {
        holds.held().forEach((backup, its) -> {
            if (backups.contains(backup)) {
                throw new Problem(
                        ExitCode.REFUSED,
                        RetentionMessage.HELD_STAYS,
                        backup.id().brief(),
                        backup.cluster(),
                        its.getFirst().why());
            }
        });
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
