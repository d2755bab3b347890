package dev.jangada.backup.status;

import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.LockRecord;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.State;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.LockPeriod;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.versions.Renewal;
import dev.jangada.repository.versions.VersionedBucket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The object locks of a repository in a bucket. The date is that of the last renewal, and counts only while the server still confirms it
 * for the config file. Only a machine with {@code protectFor} has findings about it, so that removing the setting ends them.
 *
 * @param row its state before the findings are considered
 * @param facts the findings, but for their next command
 */
public record LockStatus(Protection.Row row, List<Fact> facts) {

    /** A finding whose text has one argument, and then the command that renews the locks. */
    public record Fact(FindingType type, Object argument) {}

    /**
     * Asks the server; empty if the repository is not in a bucket.
     *
     * @param backups the IDs of the cluster's backups
     * @param isDamaged whether data is known to be damaged or missing
     */
    static Optional<LockStatus> of(Repository repository, Set<Id> backups, boolean isDamaged) {
        return repository.bucket().map(bucket -> {
            var facts = new ArrayList<Fact>();
            Optional<Duration> period = repository.objectLocks().period().map(LockPeriod::protectFor);
            Protection.Row row;
            boolean isHidden = repository.oldVersions().hideRepository();
            try {
                LockRecord record = LockRecord.read(repository);
                isHidden |= period.isPresent()
                        && record.renewal().filter(last -> last.hidden() > 0).isPresent();
                row = judge(bucket, record, period, backups, facts);
            } catch (Problem problem) {
                row = Protection.Row.of(
                        Layer.OBJECT_LOCK, period.isPresent() ? State.UNKNOWN : State.OFF, Optional.empty());
                period.ifPresent(_ -> facts.add(new Fact(FindingType.LOCKS_UNKNOWN, problem)));
            }
            if (isHidden) {
                facts.add(new Fact(
                        FindingType.FILES_HIDDEN, repository.oldVersions().rescueNeeded(ExitCode.DONE)));
            } else if (isDamaged) {
                repository
                        .oldVersions()
                        .advice()
                        .ifPresent(advice -> facts.add(new Fact(FindingType.OLD_VERSIONS, advice)));
            }
            return new LockStatus(row, facts);
        });
    }

    private static Protection.Row judge(
            VersionedBucket bucket, LockRecord record, Optional<Duration> period, Set<Id> backups, List<Fact> facts) {
        Instant now = record.renewal().isPresent() ? bucket.now() : Instant.EPOCH;
        Optional<Renewal> valid =
                record.renewal().filter(last -> last.until().isAfter(now) && bucket.isConfirmed(last.until()));
        long unlocked = valid.map(last -> bucket.unlockedSince(last, backups)).orElse(0L);
        if (period.isPresent()) {
            if (record.failure().isPresent()) {
                facts.add(new Fact(FindingType.LOCKS_FAILED, record.failure().get()));
            } else if (record.renewal().isEmpty()) {
                facts.add(new Fact(FindingType.LOCKS_UNCHECKED, ""));
            } else if (valid.isEmpty() || unlocked > 0) {
                facts.add(new Fact(FindingType.LOCKS_MISSING, valid.isEmpty() ? backups.size() : unlocked));
            } else if (valid.get().until().isBefore(now.plus(period.get().dividedBy(2)))) {
                facts.add(new Fact(FindingType.LOCKS_END, valid.get().until()));
            }
        }
        var row = Protection.Row.of(
                Layer.OBJECT_LOCK,
                period.isPresent() || valid.isPresent() ? State.ON : State.OFF,
                valid.map(Renewal::until));
        return unlocked == 0 ? row : row.with(new Protection.Count(backups.size() - unlocked, backups.size()));
    }

    List<StatusFinding> findings(StatusRequest.NextCommand next) {
        return facts.stream()
                .map(fact ->
                        StatusFinding.of(fact.type(), fact.argument(), next.line("jangada", "repository", "protect")))
                .toList();
    }
}
