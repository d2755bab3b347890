package dev.jangada.settings;

import dev.jangada.settings.table.Cadence;

/**
 * Another repository, to which the backups are copied.
 *
 * @param name the name under which the user knows it
 * @param repository where it is and how to open it; it has a URL
 * @param retention the backups to keep there: its own rules, or else those of the first repository
 * @param verify how often a scheduled run reads a share of its data
 */
public record CopySettings(String name, RepositorySettings repository, RetentionSettings retention, Cadence verify) {
    /** The location, as in {@link RepositorySettings#url}. */
    public String url() {
        return repository.url().orElseThrow();
    }
}
