package dev.jangada.backup.schedule;

import java.util.Locale;
import java.util.Optional;

/** The steps of a scheduled run, in order. */
public enum Step {
    /** A backup is made. */
    CREATE,
    /** The new backup is read whole and compared, and so is a share of the older data. */
    VERIFY,
    /** The policy decides which backups go. */
    FORGET,
    /** Frees the disk space of removed backups. */
    PRUNE,
    /** Renews the object locks. It also runs after a failure, when the older backups matter most. */
    PROTECT,
    /** A control plane is started from a backup. It follows the run, and has its own status file. */
    DRILL,
    /** A copy gets what it lacks. Each copy has its own status file, with its own verify, forget and prune. */
    COPY;

    /** Whether the step deletes data. It needs an exclusive lock then, and can wait until the next run. */
    public boolean removes() {
        return this == FORGET || this == PRUNE;
    }

    /** The word in files. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<Step> of(String word) {
        for (Step step : values()) {
            if (step.word().equals(word)) {
                return Optional.of(step);
            }
        }
        return Optional.empty();
    }
}
