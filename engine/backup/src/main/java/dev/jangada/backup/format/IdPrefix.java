package dev.jangada.backup.format;

import dev.jangada.repository.format.Id;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * The beginning of a snapshot's ID, as a user types it. A copied snapshot has a new ID, and is also found by its original one.
 *
 * @param text an empty one matches nothing
 */
public record IdPrefix(String text) {

    /** The backups that the user may mean. */
    public List<Backup> among(Collection<Backup> backups) {
        return among(backups, Backup::id, Backup::original);
    }

    /** The snapshots that the user may mean. A snapshot takes precedence over its own copies. */
    public <T> List<T> among(Collection<T> snapshots, Function<T, Id> id, Function<T, Id> original) {
        List<Id> own = snapshots.stream().map(id).filter(this::matches).toList();
        return snapshots.stream()
                .filter(one ->
                        matches(id.apply(one)) || (matches(original.apply(one)) && !own.contains(original.apply(one))))
                .toList();
    }

    private boolean matches(Id id) {
        return !text.isEmpty() && id.toString().startsWith(text);
    }
}
