package dev.jangada.operations.access;

import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.settings.RetentionSettings;
import java.util.Set;

/** Makes a retention policy of the rules in {@code jangada.yaml}. */
public final class ConfiguredRetention {

    private ConfiguredRetention() {}

    /** The policy of the nightly run, in which recorded changes expire by default. */
    public static RetentionPolicy nightly(RetentionSettings settings) {
        return of(settings).keepChanges(settings.keepChangesOrDefault());
    }

    /** The rules that are set. Without {@code keepChanges} no changes expire, because the nightly run may have other settings. */
    public static RetentionPolicy of(RetentionSettings settings) {
        RetentionPolicy policy = RetentionPolicy.NONE
                .keep(RetentionPeriod.LAST, settings.keepLast())
                .keep(RetentionPeriod.HOURLY, settings.keepHourly())
                .keep(RetentionPeriod.DAILY, settings.keepDaily())
                .keep(RetentionPeriod.WEEKLY, settings.keepWeekly())
                .keep(RetentionPeriod.MONTHLY, settings.keepMonthly())
                .keep(RetentionPeriod.YEARLY, settings.keepYearly());
        if (settings.keepChanges().isPresent()) {
            policy = policy.keepChanges(settings.keepChanges().get());
        }
        if (settings.keepWithinOrDefault().isPresent()) {
            policy = policy.keepWithin(
                    RetentionPeriod.LAST, settings.keepWithinOrDefault().get());
        }
        for (String tag : settings.keepTags()) {
            policy = policy.keepTagged(Set.of(tag));
        }
        return policy;
    }
}
