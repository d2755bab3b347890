package dev.jangada.backup.retention;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All reasons to keep some backups, or some volume backups. Each rule contributes its entries. A policy removes what has no entry, and a removal
 * by ID is refused by the entries that say so.
 */
public final class KeepList {
    /** No reasons. */
    public static final KeepList EMPTY = new KeepList(List.of());

    /**
     * One reason to keep one snapshot.
     *
     * @param id the ID of the snapshot
     * @param refusesById whether it also refuses a removal by ID without {@code --force}
     */
    public record Entry(String id, KeepReason reason, boolean refusesById) {}

    private final List<Entry> entries;
    private final Map<String, List<Entry>> byId = new HashMap<>();

    /** @param entries in the order in which users read them */
    public KeepList(Collection<Entry> entries) {
        this.entries = List.copyOf(entries);
        entries.forEach(entry ->
                byId.computeIfAbsent(entry.id(), _ -> new ArrayList<>()).add(entry));
    }

    /** This list, followed by the entries of another rule. */
    public KeepList with(Collection<Entry> more) {
        return new KeepList(Stream.concat(entries.stream(), more.stream()).toList());
    }

    public List<Entry> entries() {
        return entries;
    }

    /** The IDs of all that is kept. */
    public Set<String> ids() {
        return byId.keySet().stream().collect(Collectors.toUnmodifiableSet());
    }

    /** Whether there is a reason to keep a snapshot. */
    public boolean keeps(String id) {
        return byId.containsKey(id);
    }

    /** Whether a snapshot stays even if a user names it. */
    public boolean refusesById(String id) {
        return of(id).stream().anyMatch(Entry::refusesById);
    }

    /** The entries of a snapshot. */
    public List<Entry> of(String id) {
        return List.copyOf(byId.getOrDefault(id, List.of()));
    }

    /** The reasons to keep a snapshot, each once. */
    public List<KeepReason> reasons(String id) {
        return of(id).stream().map(Entry::reason).distinct().toList();
    }
}
