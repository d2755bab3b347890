package dev.jangada.backup.retention;

import dev.jangada.backup.format.Backup;
import dev.jangada.problem.ResticDuration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Applies a policy to the backups of one cluster like restic: from newest to oldest, each rule keeps the first backup
 * of every new period, and the oldest backup if its count is not used up.
 */
final class RetentionRules {

    private static final ZonedDateTime NEVER =
            Instant.ofEpochSecond(-62_135_596_800L).atZone(ZoneOffset.UTC);

    private final RetentionPolicy policy;
    private final Instant now;

    RetentionRules(RetentionPolicy policy, Instant now) {
        this.policy = policy;
        this.now = now;
    }

    /** The backups that any rule keeps, with the reasons. */
    Map<RetentionCandidate, List<KeepReason>> all(List<RetentionCandidate> newestFirst) {
        var counts = new EnumMap<RetentionPeriod, Integer>(RetentionPeriod.class);
        counts.putAll(policy.counts());
        var lastCounted = new EnumMap<RetentionPeriod, Integer>(RetentionPeriod.class);
        var lastWithin = new EnumMap<RetentionPeriod, Integer>(RetentionPeriod.class);
        Map<RetentionPeriod, Instant> since = since(newestFirst);
        var kept = new LinkedHashMap<RetentionCandidate, List<KeepReason>>();
        for (int i = 0; i < newestFirst.size(); i++) {
            RetentionCandidate backup = newestFirst.get(i);
            boolean oldest = i == newestFirst.size() - 1;
            List<KeepReason> reasons = anyway(backup, since);
            for (RetentionPeriod bucket : RetentionPeriod.values()) {
                int left = counts.getOrDefault(bucket, 0);
                int stretch = bucket.of(backup.time(), i);
                boolean same = lastCounted.getOrDefault(bucket, -1) == stretch;
                if (left != 0 && (!same || oldest)) {
                    reasons.add(new KeepReason.Counted(bucket, same));
                    lastCounted.put(bucket, stretch);
                    counts.put(bucket, left > 0 ? left - 1 : left);
                }
            }
            for (RetentionPeriod bucket : RetentionPeriod.values()) {
                ResticDuration age = policy.ages().get(bucket);
                if (age == null || bucket == RetentionPeriod.LAST || !isAfter(backup, since.get(bucket))) {
                    continue;
                }
                int stretch = bucket.of(backup.time(), i);
                boolean same = lastWithin.getOrDefault(bucket, -1) == stretch;
                if (!same || oldest) {
                    reasons.add(new KeepReason.Within(bucket, age, same));
                    lastWithin.put(bucket, stretch);
                }
            }
            if (!reasons.isEmpty()) {
                kept.put(backup, reasons);
            }
        }
        return kept;
    }

    /**
     * The backups that are kept by tag or by {@code --keep-within}, with the reasons.
     *
     * @param newest the time from which ages are counted
     */
    Map<RetentionCandidate, List<KeepReason>> byTagOrAge(
            List<RetentionCandidate> backups, List<RetentionCandidate> newest) {
        Map<RetentionPeriod, Instant> since = since(newest);
        var kept = new LinkedHashMap<RetentionCandidate, List<KeepReason>>();
        for (RetentionCandidate backup : backups) {
            List<KeepReason> reasons = anyway(backup, since);
            if (!reasons.isEmpty()) {
                kept.put(backup, reasons);
            }
        }
        return kept;
    }

    private List<KeepReason> anyway(RetentionCandidate backup, Map<RetentionPeriod, Instant> since) {
        var reasons = new ArrayList<KeepReason>();
        for (Set<String> tags : policy.tags()) {
            if (backup.tags().containsAll(tags)
                    || tags.contains("") && backup.tags().stream().allMatch(Backup::isOwn)) {
                reasons.add(new KeepReason.Tagged(tags));
            }
        }
        ResticDuration age = policy.ages().get(RetentionPeriod.LAST);
        if (age != null && isAfter(backup, since.get(RetentionPeriod.LAST))) {
            reasons.add(new KeepReason.Within(RetentionPeriod.LAST, age, false));
        }
        return reasons;
    }

    private static boolean isAfter(RetentionCandidate backup, @org.jspecify.annotations.Nullable Instant since) {
        return since != null && backup.time().toInstant().isAfter(since);
    }

    /** Ages are counted from the newest backup that is not in the future. */
    private Map<RetentionPeriod, Instant> since(List<RetentionCandidate> backups) {
        ZonedDateTime latest = backups.stream()
                .map(RetentionCandidate::time)
                .filter(time -> time.toInstant().isBefore(now))
                .max(Comparator.comparing(ZonedDateTime::toInstant))
                .orElse(NEVER);
        var since = new EnumMap<RetentionPeriod, Instant>(RetentionPeriod.class);
        policy.ages().forEach((bucket, age) -> since.put(bucket, age.before(latest)));
        return Collections.unmodifiableMap(since);
    }
}
