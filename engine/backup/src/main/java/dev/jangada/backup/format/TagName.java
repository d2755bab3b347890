package dev.jangada.backup.format;

import java.util.Collection;
import java.util.List;

/**
 * A tag that a user types in place of a backup's ID.
 *
 * @param text the tag; with {@code tag=} before it, it is never taken for an ID or for {@code latest}
 */
public record TagName(String text) {
    private static final String PREFIX = "tag=";

    /** The backups with this tag, in the same order. */
    public List<Backup> among(Collection<Backup> backups) {
        String tag = text.startsWith(PREFIX) ? text.substring(PREFIX.length()) : text;
        return backups.stream().filter(backup -> backup.tags().contains(tag)).toList();
    }
}
