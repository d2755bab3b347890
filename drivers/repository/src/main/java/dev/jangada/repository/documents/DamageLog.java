package dev.jangada.repository.documents;

import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.KnownDamage;
import dev.jangada.repository.format.MalformedException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The damage that checks have found. It is in the directory {@code recent} of the outer repository, because it must be stored even if the
 * index is corrupt, and without a lock or the permission to delete. An intact repository has no such files.
 *
 * <p>A file names those that it replaces, and all others are valid together. So no clock decides, and of two checks that run at the same
 * time neither hides what the other has found.
 */
public record DamageLog(RecentFiles files) {
    /** The names of the change log's files have sixteen digits before the first dash. */
    private static final String PREFIX = "da-";

    /** The parts of a repository that are checked separately. */
    public enum Scope {
        /** The files of the outer repository. */
        OUTER("1"),
        /** The files of the nested repository. */
        NESTED("2");

        private final String prefix;

        Scope(String digit) {
            this.prefix = PREFIX + digit + "-";
        }
    }

    /**
     * What the log said about a scope when it was read.
     *
     * @param names all its files
     * @param unreadable the paths of the valid ones that are corrupt themselves; then any pack may be
     */
    public record State(Scope scope, KnownDamage damage, Set<String> names, Set<String> unreadable) {
        /** Whether no damage is known. */
        public boolean isEmpty() {
            return damage.isEmpty() && unreadable.isEmpty();
        }
    }

    /** Whether a file in {@code recent} belongs to this log. */
    public static boolean isOwn(String name) {
        return name.startsWith(PREFIX);
    }

    /** Reads all scopes, with one listing. */
    public List<State> read() {
        Set<String> listed = files.list().keySet();
        return Stream.of(Scope.values()).map(scope -> read(scope, listed)).toList();
    }

    /** Reads one scope. */
    public State read(Scope scope) {
        return read(scope, files.list().keySet());
    }

    private State read(Scope scope, Set<String> listed) {
        Set<String> names =
                listed.stream().filter(name -> name.startsWith(scope.prefix)).collect(Collectors.toSet());
        var found = new HashMap<String, KnownDamage>();
        var replaced = new HashSet<String>();
        var unreadable = new HashSet<String>();
        for (String name : names) {
            try {
                Optional<byte[]> content = files.read(name);
                if (content.isEmpty()) {
                    Set<String> now = files.list().keySet();
                    if (!now.contains(name)) {
                        // Another client has replaced it.
                        return read(scope, now);
                    }
                    unreadable.add(name);
                    continue;
                }
                KnownDamage.Stored stored = KnownDamage.parse(content.get());
                found.put(name, stored.damage());
                replaced.addAll(stored.replaces());
            } catch (MalformedException e) {
                unreadable.add(name);
            }
        }
        found.keySet().removeAll(replaced);
        unreadable.removeAll(replaced);
        return new State(
                scope,
                found.values().stream().reduce(KnownDamage.NONE, KnownDamage::and),
                names,
                unreadable.stream()
                        .map(name -> Handle.of(FileKind.RECENT, name).path())
                        .collect(Collectors.toSet()));
    }

    /**
     * Stores the result of a check, unless the log says the same.
     *
     * @param before the state that was read before the check began
     * @throws Problem if it cannot be stored
     */
    public void replace(State before, KnownDamage found) {
        if (found.equals(before.damage()) && before.unreadable().isEmpty()) {
            return;
        }
        if (!found.isEmpty() || !remove(before.names())) {
            byte[] encrypted = files.encrypt(found.bytes(before.names()));
            files.save(before.scope().prefix + Id.of(encrypted), encrypted);
            remove(before.names());
        }
    }

    /** Returns false if a file stays, for lack of permission or because it is under retention. */
    private boolean remove(Set<String> names) {
        try {
            names.forEach(files::remove);
            return true;
        } catch (Problem replacedInstead) {
            return false;
        }
    }
}
