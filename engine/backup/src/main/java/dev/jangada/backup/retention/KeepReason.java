package dev.jangada.backup.retention;

import dev.jangada.backup.format.Pin;
import dev.jangada.backup.holds.Hold;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.ResticDuration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A reason why a backup or a volume backup is kept. */
public sealed interface KeepReason {

    /** The reason in a few words, in the user's language. */
    String in(Locale locale);

    /** The stable code in JSON output. */
    String code();

    /** Whether it is one of the policy's rules by count or age, or the lack of all rules. */
    default boolean isOfPeriod() {
        return this instanceof Counted || this instanceof Within || this == Safety.NO_RULE;
    }

    /** Whether it is a pin, a hold or a use, which a user may have to end. */
    default boolean isProtection() {
        return this instanceof Pinned || this instanceof InUse || this instanceof Held;
    }

    /** Several reasons in one line. */
    static String join(Collection<KeepReason> reasons, Locale locale) {
        return reasons.stream().map(reason -> reason.in(locale)).collect(Collectors.joining("; "));
    }

    /**
     * Kept by a counting rule such as {@code --keep-daily}.
     *
     * @param oldest whether it is kept only because it is the oldest backup and the rule's count was not used up
     */
    record Counted(RetentionPeriod bucket, boolean oldest) implements KeepReason {
        @Override
        public String code() {
            return bucket.code();
        }

        @Override
        public String in(Locale locale) {
            RetentionMessage words = oldest ? RetentionMessage.KEPT_OLDEST : RetentionMessage.KEPT_COUNTED;
            return words.in(locale, bucket.in(locale));
        }
    }

    /** Kept by {@code --keep-within}. */
    record Within(RetentionPeriod bucket, ResticDuration age, boolean oldest) implements KeepReason {
        @Override
        public String code() {
            return bucket == RetentionPeriod.LAST ? "within" : "within-" + bucket.code();
        }

        @Override
        public String in(Locale locale) {
            RetentionMessage words = oldest ? RetentionMessage.KEPT_OLDEST_WITHIN : RetentionMessage.KEPT_WITHIN;
            return words.in(locale, bucket.in(locale), age);
        }
    }

    /** Kept by {@code --keep-tag}. */
    record Tagged(Set<String> tags) implements KeepReason {
        @Override
        public String code() {
            return "tag";
        }

        @Override
        public String in(Locale locale) {
            return RetentionMessage.KEPT_TAGGED.in(locale, String.join(",", new TreeSet<>(tags)));
        }
    }

    /** It is pinned. */
    record Pinned(Pin pin) implements KeepReason {
        @Override
        public String code() {
            return "pinned";
        }

        @Override
        public String in(Locale locale) {
            return pin.until()
                    .map(end -> LocalizedMessage.of(RetentionMessage.KEPT_PINNED_UNTIL, end)
                            .in(locale))
                    .orElseGet(() -> RetentionMessage.KEPT_PINNED.in(locale));
        }
    }

    /** An unfinished restore, move, recovery or repair reads from it. */
    record InUse(LocalizedMessage operation, Optional<Instant> until) implements KeepReason {
        @Override
        public String code() {
            return "in-use";
        }

        @Override
        public String in(Locale locale) {
            return until.map(end -> LocalizedMessage.of(RetentionMessage.KEPT_IN_USE_UNTIL, operation, end))
                    .orElseGet(() -> LocalizedMessage.of(RetentionMessage.KEPT_IN_USE, operation))
                    .in(locale);
        }
    }

    /** It has the last good copy of something that newer backups lack. */
    record Held(Hold hold) implements KeepReason {
        @Override
        public String code() {
            return "held";
        }

        @Override
        public String in(Locale locale) {
            return RetentionMessage.KEPT_HELD.in(locale, hold.why().in(locale));
        }
    }

    /** It is the last one from which a drill has started the data of some workloads. */
    record LastStart(List<String> workloads) implements KeepReason {
        @Override
        public String code() {
            return "last-start";
        }

        @Override
        public String in(Locale locale) {
            return RetentionMessage.KEPT_LAST_START.in(locale, String.join(", ", workloads));
        }
    }

    /** Kept although no rule of the policy asks for it. */
    enum Safety implements KeepReason {
        NO_RULE("no-rules", RetentionMessage.KEPT_NO_RULE),
        /** It is the cluster's newest complete backup with a good verification. */
        LAST_VERIFIED("newest-verified", RetentionMessage.KEPT_LAST_VERIFIED),
        /** It is the cluster's newest complete backup. */
        LAST_COMPLETE("newest-complete", RetentionMessage.KEPT_LAST_COMPLETE),
        /** It is the cluster's newest backup, and none is complete. */
        LAST_AT_ALL("newest", RetentionMessage.KEPT_LAST_AT_ALL),
        /** It was made where the clock was ahead, so no rule counts it. */
        MISDATED("misdated", RetentionMessage.KEPT_MISDATED),
        /** It was made for the interval of a volume, and stays as long as that data. */
        WITH_VOLUMES("with-volumes", RetentionMessage.KEPT_WITH_VOLUMES),
        /** The run that applies the policy has made it. */
        JUST_MADE("just-created", RetentionMessage.KEPT_JUST_MADE),
        /** It was written last, whatever its date, and stores the open holds. */
        LAST_WRITTEN("created-last", RetentionMessage.KEPT_LAST_WRITTEN),
        /** It might look old only because a clock is wrong. */
        DOUBTFUL_CLOCK("doubtful-clock", RetentionMessage.KEPT_DOUBTFUL_CLOCK),
        /** In a copy: the rules keep it if later backups count by their arrival. */
        BY_ARRIVAL("arrival", RetentionMessage.KEPT_BY_ARRIVAL),

        /** The last moment of a recorder that has stopped is read from it. */
        LAST_MOMENT("last-moment", RetentionMessage.KEPT_LAST_MOMENT),
        /** Recorded changes are applied to it. */
        FOR_CHANGES("base-of-changes", RetentionMessage.KEPT_FOR_CHANGES),
        /** It was not among those that were named to be removed. */
        NOT_NAMED("not-selected", RetentionMessage.KEPT_NOT_NAMED);

        private final String code;
        private final RetentionMessage words;

        Safety(String code, RetentionMessage words) {
            this.code = code;
            this.words = words;
        }

        @Override
        public String code() {
            return code;
        }

        @Override
        public String in(Locale locale) {
            return words.in(locale);
        }
    }

    /** The reasons that only volume backups have. */
    enum Volume implements KeepReason {
        /** The backup that it was made with is kept. */
        WITH_BACKUP("with-backup", RetentionMessage.KEPT_VOLUME_WITH_BACKUP),
        /** A kept backup or a recorded moment restores it. It stays when its own backup is removed by ID, unless it is named too. */
        RESTORED("restored", RetentionMessage.KEPT_VOLUME_RESTORED),
        /** It is the last data before a kept backup that has none of this volume. */
        EARLIER_DATA("earlier-data", RetentionMessage.KEPT_VOLUME_EARLIER_DATA),
        /** The next backup restores it until that has volume data of its own. */
        FOR_NEXT_BACKUP("for-next-backup", RetentionMessage.KEPT_VOLUME_FOR_NEXT_BACKUP),
        /** It is the newest complete backup of its volume. */
        NEWEST_COMPLETE("newest-complete-volume", RetentionMessage.KEPT_VOLUME_NEWEST_COMPLETE),
        /** It is the newest backup of its volume, and none is complete. */
        NEWEST("newest-volume", RetentionMessage.KEPT_VOLUME_NEWEST),
        /** It is the last complete backup of its volume that is not live. */
        LAST_CONSISTENT("last-consistent", RetentionMessage.KEPT_VOLUME_LAST_CONSISTENT),
        /** It was written last, and stores an open hold of its volume. */
        STORES_HOLD("stores-hold", RetentionMessage.KEPT_VOLUME_STORES_HOLD),
        /** It is the last complete backup before a held one that is partial. */
        BEFORE_HELD("before-held", RetentionMessage.KEPT_VOLUME_BEFORE_HELD),
        /** A restore has saved it before it overwrote the volume. */
        UNDO("undo", RetentionMessage.KEPT_VOLUME_UNDO),
        /** It is the built-in dump that makes up for a kept live copy of the files of its database. */
        DUMP("dump", RetentionMessage.KEPT_VOLUME_DUMP);

        private final String code;
        private final RetentionMessage words;

        Volume(String code, RetentionMessage words) {
            this.code = code;
            this.words = words;
        }

        @Override
        public String code() {
            return code;
        }

        @Override
        public String in(Locale locale) {
            return words.in(locale);
        }
    }
}
