package dev.jangada.backup.retention;

import dev.jangada.backup.format.Pin;
import dev.jangada.backup.holds.Hold;
import dev.jangada.problem.LocalizedMessage;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** The reason why a backup is kept. */
public sealed interface KeepReason {

    /** The reason in a few words, in the user's language. */
    String in(Locale locale);

    /**
     * Kept by a counting rule such as {@code --keep-daily}.
     *
     * @param oldest whether it is kept only because it is the oldest backup and the rule's count was not used up
     */
    record Counted(RetentionPeriod bucket, boolean oldest) implements KeepReason {
        @Override
        public String in(Locale locale) {
            RetentionMessage words = oldest ? RetentionMessage.KEPT_OLDEST : RetentionMessage.KEPT_COUNTED;
            return words.in(locale, RetentionMessage.of(bucket).in(locale));
        }
    }

    /** Kept by {@code --keep-within}. */
    record Within(RetentionPeriod bucket, ResticDuration age, boolean oldest) implements KeepReason {
        @Override
        public String in(Locale locale) {
            RetentionMessage words = oldest ? RetentionMessage.KEPT_OLDEST_WITHIN : RetentionMessage.KEPT_WITHIN;
            return words.in(locale, RetentionMessage.of(bucket).in(locale), age);
        }
    }

    /** Kept by {@code --keep-tag}. */
    record Tagged(Set<String> tags) implements KeepReason {
        @Override
        public String in(Locale locale) {
            return RetentionMessage.KEPT_TAGGED.in(locale, String.join(",", new TreeSet<>(tags)));
        }
    }

    /** It is pinned. */
    record Pinned(Pin pin) implements KeepReason {
        @Override
        public String in(Locale locale) {
            return pin.until()
                    .map(end -> LocalizedMessage.of(RetentionMessage.KEPT_PINNED_UNTIL, end)
                            .in(locale))
                    .orElseGet(() -> RetentionMessage.KEPT_PINNED.in(locale));
        }
    }

    /** It has the last good copy of something that newer backups lack. */
    record Held(Hold hold) implements KeepReason {
        @Override
        public String in(Locale locale) {
            return RetentionMessage.KEPT_HELD.in(locale, hold.why().in(locale));
        }
    }

    /** It is the last one from which a drill has started the data of a workload. */
    record LastStart(String workload) implements KeepReason {
        @Override
        public String in(Locale locale) {
            return RetentionMessage.KEPT_LAST_START.in(locale, workload);
        }
    }

    /** Kept although no rule of the policy asks for it. */
    enum Safety implements KeepReason {
        NO_RULE(RetentionMessage.KEPT_NO_RULE),
        /** It is the cluster's newest complete backup with a good verification. */
        LAST_VERIFIED(RetentionMessage.KEPT_LAST_VERIFIED),
        /** It is the cluster's newest complete backup. */
        LAST_COMPLETE(RetentionMessage.KEPT_LAST_COMPLETE),
        /** It is the cluster's newest backup, and none is complete. */
        LAST_AT_ALL(RetentionMessage.KEPT_LAST_AT_ALL),
        /** It was made where the clock was ahead, so no rule counts it. */
        MISDATED(RetentionMessage.KEPT_MISDATED),
        /** The run that applies the policy has made it. */
        JUST_MADE(RetentionMessage.KEPT_JUST_MADE),
        /** It was written last, whatever its date, and stores the open holds. */
        LAST_WRITTEN(RetentionMessage.KEPT_LAST_WRITTEN),
        /** It might look old only because a clock is wrong. */
        DOUBTFUL_CLOCK(RetentionMessage.KEPT_DOUBTFUL_CLOCK),
        /** In a copy: the rules keep it if later backups count by their arrival. */
        BY_ARRIVAL(RetentionMessage.KEPT_BY_ARRIVAL),

        /** The last moment of a recorder that has stopped is read from it. */
        LAST_MOMENT(RetentionMessage.KEPT_LAST_MOMENT),
        /** Recorded changes are applied to it. */
        FOR_CHANGES(RetentionMessage.KEPT_FOR_CHANGES),
        /** It was not among those that were named to be removed. */
        NOT_NAMED(RetentionMessage.KEPT_NOT_NAMED);

        private final RetentionMessage words;

        Safety(RetentionMessage words) {
            this.words = words;
        }

        @Override
        public String in(Locale locale) {
            return words.in(locale);
        }
    }
}
