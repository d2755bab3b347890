package dev.jangada.volumes.store;

import dev.jangada.backup.format.Backup;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A period in which a volume had no backup, although its interval asked for one.
 *
 * @param from when the backup before it began
 * @param to when the next one began
 */
public record MissedInterval(String volume, Duration every, Instant from, Instant to) {

    static final String TAG_PREFIX = Backup.TAG + "-missed=";

    String tag() {
        return TAG_PREFIX + String.join(";", volume, every.toString(), from.toString(), to.toString());
    }

    /** Those that the record of a run has. */
    public static List<MissedInterval> in(VolumeRuns.Entry run) {
        try {
            return run.tags().stream()
                    .filter(tag -> tag.startsWith(TAG_PREFIX))
                    .map(tag -> tag.substring(TAG_PREFIX.length()).split(";", -1))
                    .filter(fields -> fields.length >= 4)
                    .map(fields -> new MissedInterval(
                            fields[0], Duration.parse(fields[1]), Instant.parse(fields[2]), Instant.parse(fields[3])))
                    .toList();
        } catch (DateTimeException changedWithRestic) {
            return List.of();
        }
    }
}
