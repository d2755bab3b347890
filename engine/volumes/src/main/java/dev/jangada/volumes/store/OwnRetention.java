package dev.jangada.volumes.store;

import dev.jangada.backup.retention.RetentionPolicy;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The retention rules of a volume, as each of its backups stores them. So copies and other machines follow them without the cluster.
 *
 * @param rules a {@link RetentionPolicy#word}, or {@link #OF_CLUSTER}
 * @param since when the first backup with these rules began
 * @param former the rules before them, which keep their backups for {@link #GRACE}
 */
public record OwnRetention(String rules, Instant since, List<String> former) {

    /** How long changed rules remove nothing. */
    public static final Duration GRACE = Duration.ofDays(7);

    private static final String OF_CLUSTER = "cluster";
    private static final OwnRetention NONE = new OwnRetention(OF_CLUSTER, Instant.EPOCH, List.of());
    private static final String RULES_KEY = "keep";
    private static final String SINCE_KEY = "keep-since";
    private static final String FORMER_KEY = "keep-former";

    /** What a backup stores. Tags that cannot be read leave the volume to the rules of the cluster. */
    public static OwnRetention of(VolumeBackup backup) {
        var tags = new Tags(backup.tags());
        try {
            return tags.find(RULES_KEY)
                    .map(rules -> new OwnRetention(
                            rules,
                            Instant.parse(tags.find(SINCE_KEY).orElse("")),
                            tags.find(FORMER_KEY)
                                    .map(text -> List.of(text.split("/", -1)))
                                    .orElse(List.of())))
                    .orElse(NONE);
        } catch (DateTimeException changedWithRestic) {
            return NONE;
        }
    }

    /** The tags of a backup that begins now. */
    static List<String> tags(Optional<VolumeBackup> previous, Optional<RetentionPolicy> policy, Instant now) {
        OwnRetention last = previous.map(OwnRetention::of).orElse(NONE);
        String rules = policy.map(RetentionPolicy::word).orElse(OF_CLUSTER);
        List<String> former = last.inEffect(now)
                .filter(other -> !other.equals(rules))
                .distinct()
                .toList();
        var tags = new ArrayList<String>();
        if (policy.isPresent() || !former.isEmpty()) {
            tags.add(Tags.tag(RULES_KEY, rules));
            tags.add(Tags.tag(SINCE_KEY, rules.equals(last.rules) ? last.since : now));
        }
        if (!former.isEmpty()) {
            tags.add(Tags.tag(FORMER_KEY, String.join("/", former)));
        }
        return tags;
    }

    /** Until when the former rules count. */
    public Instant graceEnd() {
        return since.plus(GRACE);
    }

    private Stream<String> inEffect(Instant now) {
        return Stream.concat(Stream.of(rules), former.stream().filter(_ -> now.isBefore(graceEnd())));
    }

    /**
     * The rules that keep backups of the volume at a time. An empty one stands for those of the cluster.
     *
     * @param isPermitted whether the settings can give a volume some rules. Others only keep more, so that nobody who can write to a
     *     repository shortens the retention of its copies
     */
    public List<Optional<RetentionPolicy>> policies(Instant now, Predicate<RetentionPolicy> isPermitted) {
        return inEffect(now)
                .map(OwnRetention::policy)
                .flatMap(policy -> policy.filter(isPermitted).isPresent()
                        ? Stream.of(policy)
                        : Stream.of(policy, Optional.<RetentionPolicy>empty()))
                .distinct()
                .toList();
    }

    /** Rules of a later release keep everything. */
    private static Optional<RetentionPolicy> policy(String rules) {
        try {
            return rules.equals(OF_CLUSTER) ? Optional.empty() : Optional.of(RetentionPolicy.ofWord(rules));
        } catch (IllegalArgumentException unknown) {
            return Optional.of(RetentionPolicy.NONE);
        }
    }
}
