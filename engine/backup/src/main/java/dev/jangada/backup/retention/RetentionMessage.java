package dev.jangada.backup.retention;

import dev.jangada.problem.Message;

enum RetentionMessage implements Message {
    LAST_VERIFIED_STAYS,
    LAST_COMPLETE_STAYS,
    LAST_STAYS,
    BASE_STAYS,
    KEPT_COUNTED,
    KEPT_OLDEST,
    KEPT_WITHIN,
    KEPT_OLDEST_WITHIN,
    KEPT_TAGGED,
    KEPT_NO_RULE,
    KEPT_LAST_VERIFIED,
    KEPT_LAST_COMPLETE,
    KEPT_LAST_AT_ALL,
    KEPT_MISDATED,
    KEPT_JUST_MADE,
    KEPT_FOR_CHANGES,
    KEPT_NOT_NAMED,
    LAST,
    HOURLY,
    DAILY,
    WEEKLY,
    MONTHLY,
    YEARLY,
    KEPT_HELD,
    KEPT_LAST_START,
    KEPT_LAST_WRITTEN,
    KEPT_DOUBTFUL_CLOCK,
    HELD_STAYS,
    KEPT_LAST_MOMENT,
    KEPT_BY_ARRIVAL,
    KEPT_IN_USE,
    KEPT_IN_USE_UNTIL,
    IN_USE_STAYS,
    KEPT_PINNED,
    KEPT_PINNED_UNTIL,
    KEPT_VOLUME_WITH_BACKUP,
    KEPT_VOLUME_RESTORED,
    KEPT_VOLUME_EARLIER_DATA,
    KEPT_VOLUME_FOR_NEXT_BACKUP,
    KEPT_VOLUME_NEWEST_COMPLETE,
    KEPT_VOLUME_NEWEST,
    KEPT_VOLUME_LAST_CONSISTENT,
    KEPT_VOLUME_STORES_HOLD,
    KEPT_VOLUME_BEFORE_HELD,
    KEPT_VOLUME_UNDO,
    KEPT_VOLUME_DUMP;

    /** The name of a period. */
    static RetentionMessage of(RetentionPeriod bucket) {
        return switch (bucket) {
            case LAST -> LAST;
            case HOURLY -> HOURLY;
            case DAILY -> DAILY;
            case WEEKLY -> WEEKLY;
            case MONTHLY -> MONTHLY;
            case YEARLY -> YEARLY;
        };
    }
}
