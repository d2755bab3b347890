package dev.jangada.backup.retention;

import dev.jangada.problem.ResticDuration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The retention policy: which backups to keep. A backup is kept if any of the rules keeps it.
 *
 * @param counts {@code --keep-last}, {@code --keep-hourly} …: how many of the newest periods with a backup keep one;
 *     {@link #ALL} for every period
 * @param ages {@code --keep-within}, {@code --keep-within-hourly} …: one backup for every period that is not older than
 *     this, counted from the newest backup
 * @param tags {@code --keep-tag}: keeps backups that have all tags of one of the sets; a set with only an empty tag
 *     matches backups without tags
 * @param changes how long recorded changes are kept, counted from the newest backup; empty to keep all
 */
public record RetentionPolicy(
        Map<RetentionPeriod, Integer> counts,
        Map<RetentionPeriod, ResticDuration> ages,
        List<Set<String>> tags,
        Optional<ResticDuration> changes) {

    /** No limit: restic's {@code unlimited}. */
    public static final int ALL = -1;

    private static final String WITHIN = "within-";

    /** Larger counts would reach beyond the range of an {@link Instant}. */
    private static final int MAX_PERIODS = 1_000_000;

    /** No rules, so every backup is kept. */
    public static final RetentionPolicy NONE = new RetentionPolicy(Map.of(), Map.of(), List.of(), Optional.empty());

    /** Copies the collections; a count of zero is the same as no rule. */
    public RetentionPolicy {
        var some = new EnumMap<RetentionPeriod, Integer>(RetentionPeriod.class);
        counts.forEach((bucket, count) -> {
            if (count < ALL) {
                throw new IllegalArgumentException(bucket + " " + count);
            }
            if (count != 0) {
                some.put(bucket, count);
            }
        });
        counts = Map.copyOf(some);
        ages = Map.copyOf(ages);
        tags = tags.stream().map(Set::copyOf).toList();
    }

    /** This policy with another counting rule. */
    public RetentionPolicy keep(RetentionPeriod bucket, int count) {
        var more = new EnumMap<RetentionPeriod, Integer>(RetentionPeriod.class);
        more.putAll(counts);
        more.put(bucket, count);
        return new RetentionPolicy(more, ages, tags, changes);
    }

    /** This policy with another rule by age. */
    public RetentionPolicy keepWithin(RetentionPeriod bucket, ResticDuration age) {
        var more = new EnumMap<RetentionPeriod, ResticDuration>(RetentionPeriod.class);
        more.putAll(ages);
        more.put(bucket, age);
        return new RetentionPolicy(counts, more, tags, changes);
    }

    /** This policy, also keeping backups that have all these tags. */
    public RetentionPolicy keepTagged(Set<String> all) {
        var more = new ArrayList<>(tags);
        more.add(new TreeSet<>(all));
        return new RetentionPolicy(counts, ages, more, changes);
    }

    /** This policy, also removing recorded changes that are older than this. */
    public RetentionPolicy keepChanges(ResticDuration age) {
        return new RetentionPolicy(counts, ages, tags, Optional.of(age));
    }

    /** How far back the rules reach before a time if there is a backup in every period; {@link Instant#MIN} without a limit. */
    public Instant reach(Instant from) {
        if (counts.containsValue(ALL)) {
            return Instant.MIN;
        }
        ZonedDateTime time = from.atZone(ZoneOffset.UTC);
        return Stream.concat(
                        counts.entrySet().stream()
                                .map(rule -> from.minus(
                                        rule.getKey().length().multipliedBy(Math.min(rule.getValue(), MAX_PERIODS)))),
                        ages.values().stream().map(age -> age.before(time)))
                .min(Comparator.naturalOrder())
                .orElse(from);
    }

    /** The rules by count and by age as one word, such as {@code daily:7+within-last:48h}, for a tag. */
    public String word() {
        return Stream.concat(
                        new TreeMap<>(counts)
                                .entrySet().stream().map(rule -> rule.getKey().code() + ":" + rule.getValue()),
                        new TreeMap<>(ages)
                                .entrySet().stream()
                                        .map(rule -> WITHIN + rule.getKey().code() + ":" + rule.getValue()))
                .collect(Collectors.joining("+"));
    }

    /**
     * Reads a {@link #word}.
     *
     * @throws IllegalArgumentException if it has a rule that this release does not know
     */
    public static RetentionPolicy ofWord(String word) {
        RetentionPolicy policy = NONE;
        for (String rule : word.split("\\+", -1)) {
            String value = rule.substring(rule.indexOf(':') + 1);
            var period =
                    RetentionPeriod.valueOf(rule.replaceAll(WITHIN + "|:.*", "").toUpperCase(Locale.ROOT));
            policy = rule.startsWith(WITHIN)
                    ? policy.keepWithin(period, ResticDuration.parse(value))
                    : policy.keep(period, Integer.parseInt(value));
        }
        return policy;
    }

    /** Whether it has no rules for backups. */
    public boolean isEmpty() {
        return counts.isEmpty() && ages.isEmpty() && tags.isEmpty();
    }
}
