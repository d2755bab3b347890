package dev.jangada.settings;

import dev.jangada.problem.ResticDuration;
import dev.jangada.settings.table.Setting;
import java.util.List;
import java.util.Optional;

/**
 * The backups to keep, by restic's rules; a rule that is not set is 0.
 *
 * @param keepLast the newest so many backups
 * @param keepHourly the newest backup of each of the last so many hours that have one
 * @param keepDaily the newest backup of each of the last so many days that have one
 * @param keepWeekly the newest backup of each of the last so many weeks that have one
 * @param keepMonthly the newest backup of each of the last so many months that have one
 * @param keepYearly the newest backup of each of the last so many years that have one
 * @param keepWithin all backups younger than this
 * @param keepTags all backups with one of these tags
 * @param keepChanges how long recorded changes are kept; empty if it is not set
 */
public record RetentionSettings(
        int keepLast,
        int keepHourly,
        int keepDaily,
        int keepWeekly,
        int keepMonthly,
        int keepYearly,
        Optional<ResticDuration> keepWithin,
        List<String> keepTags,
        Optional<ResticDuration> keepChanges) {

    private static final ResticDuration RECENT = ResticDuration.parse("48h");

    public RetentionSettings {
        keepTags = List.copyOf(keepTags);
    }

    /** How long the nightly run keeps recorded changes. */
    public ResticDuration keepChangesOrDefault() {
        return keepChanges.orElseGet(
                () -> ResticDuration.parse(SettingValues.fallback(Setting.RETENTION_KEEP_CHANGES)));
    }

    /**
     * The age up to which all backups are kept. A rule by days or longer periods keeps only the newest backup of today, which may have stored a
     * mistake, so it gets a default.
     */
    public Optional<ResticDuration> keepWithinOrDefault() {
        return keepWithin.or(
                () -> Optional.of(RECENT).filter(_ -> (keepDaily | keepWeekly | keepMonthly | keepYearly) != 0));
    }

    /** These rules, with those of {@code other} for the backups or the changes if these have none. */
    RetentionSettings or(RetentionSettings other) {
        RetentionSettings rules = isEmpty() ? other : this;
        return new RetentionSettings(
                rules.keepLast,
                rules.keepHourly,
                rules.keepDaily,
                rules.keepWeekly,
                rules.keepMonthly,
                rules.keepYearly,
                rules.keepWithin,
                rules.keepTags,
                keepChanges.or(other::keepChanges));
    }

    /** Whether no rule for backups is set; then no backup is ever forgotten. */
    public boolean isEmpty() {
        return (keepLast | keepHourly | keepDaily | keepWeekly | keepMonthly | keepYearly) == 0
                && keepWithin.isEmpty()
                && keepTags.isEmpty();
    }
}
