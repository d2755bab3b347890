package dev.jangada.repository;

import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.index.ReloadableIndex;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The index of a repository, loaded when it is first needed. Thread-safe. */
final class LazyIndex {

    private final EncryptedFiles files;
    private final Set<Id> suspects = new HashSet<>();
    private final Set<Id> checked = new HashSet<>();
    private @Nullable ReloadableIndex index;

    /** Also learns which packs a check has found damaged. */
    private @Nullable LazyIndex origin;

    LazyIndex(EncryptedFiles files) {
        this.files = files;
    }

    /** Returns the index as first loaded, with what was read later because a blob was missing from it. */
    synchronized ReloadableIndex get() {
        if (index == null) {
            index = ReloadableIndex.load(files);
        }
        return index;
    }

    /** Takes the index from other files of the same repository, such as those in a cache. */
    synchronized void loadFrom(EncryptedFiles other) {
        index = ReloadableIndex.load(other);
    }

    /** Returns the index with everything that other clients have written so far. */
    synchronized MasterIndex reload() {
        keepSuspects();
        index = index == null ? ReloadableIndex.load(files) : index.reload();
        suspects.forEach(index.index()::distrust);
        return index.index();
    }

    /** Returns the packs that this process has found corrupt or missing, and that no check has read since. */
    synchronized Set<Id> suspects() {
        keepSuspects();
        var unchecked = new HashSet<>(suspects);
        unchecked.removeAll(checked);
        return unchecked;
    }

    /** Adds packs that could not be read with another index. */
    synchronized void suspect(Set<Id> packs) {
        suspects.addAll(packs);
    }

    /**
     * Takes the result of a check that has read all suspects.
     *
     * @param damaged the packs that are corrupt or missing
     */
    synchronized void checked(Set<Id> damaged) {
        keepSuspects();
        if (!damaged.containsAll(suspects)) {
            index = null;
        }
        suspects.clear();
        suspects.addAll(damaged);
        checked.clear();
        checked.addAll(damaged);
        if (origin != null) {
            origin.suspect(damaged);
        }
    }

    /** Tells the writers of another index what checks find, because some storage cannot hold the damage log. */
    synchronized void reportTo(LazyIndex other) {
        origin = other;
    }

    private void keepSuspects() {
        if (index != null) {
            suspects.addAll(index.index().distrusted());
        }
    }

    /** Drops the index, after packs were removed or index files rewritten. */
    synchronized void clear() {
        keepSuspects();
        index = null;
    }
}
