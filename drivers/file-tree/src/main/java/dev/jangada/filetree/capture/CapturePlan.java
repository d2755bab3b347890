package dev.jangada.filetree.capture;

import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.Pieces;
import dev.jangada.filetree.entry.SortedEntries;
import dev.jangada.filetree.remote.Listing;
import dev.jangada.repository.format.Id;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A listing compared with what is stored: unchanged entries have their content, and the others are pending. */
final class CapturePlan {

    private static final Set<Entry.State> NEVER_STORED =
            Set.of(Entry.State.SKIPPED, Entry.State.OTHER_DEVICE, Entry.State.EXCLUDED);

    private final Predicate<Id> isStored;
    private final Instant settledBefore;
    private long pendingEntries;
    private long pendingBytes;
    private boolean hasCoarseTimes;
    private boolean hasFilesToCut;
    private boolean hasFilesThatCanTear;
    private PathSample changedFiles = PathSample.NONE;
    private PathSample changedDirectories = PathSample.NONE;

    /**
     * Compares.
     *
     * @param before the previous backup, or the last pass of this one
     * @param settledBefore files with a later change time are read again, even if they look unchanged
     * @param isStored whether the repository still has a blob
     * @param planned receives the entries of the listing
     */
    CapturePlan(
            Listing listing, Entries before, Instant settledBefore, Predicate<Id> isStored, Consumer<Entry> planned) {
        this.isStored = isStored;
        this.settledBefore = settledBefore;
        try (SortedEntries listed = listing.sorted()) {
            listed.join(before, (entry, old) -> planned.accept(plan(entry, old)), this::changed);
        }
    }

    private Entry plan(Entry entry, Optional<Entry> old) {
        boolean isSame = old.isPresent() && old.get().isSameVersion(entry);
        if (!isSame) {
            changed(entry);
        }
        if (!entry.isPending()) {
            return entry;
        }
        Optional<Entry> stored = old.filter(found -> found.state() == Entry.State.STORED);
        Instant changed = entry.node().attributes().changed();
        boolean isSettled = !entry.isFile() || changed.isBefore(settledBefore);
        if (isSame
                && isSettled
                && stored.isPresent()
                && stored.get().node().content().stream().allMatch(isStored)) {
            return entry.withContentOf(stored.get());
        }
        pendingEntries++;
        pendingBytes += entry.node().size();
        hasFilesToCut |= entry.node().size() > Pieces.SMALL_FILE_BYTES;
        hasFilesThatCanTear |= Rewrites.canTear(entry);
        hasCoarseTimes |= changed.equals(Instant.ofEpochSecond(changed.getEpochSecond()));
        return stored.map(entry::after).orElse(entry);
    }

    private void changed(Entry entry) {
        if (NEVER_STORED.contains(entry.state())) {
            return;
        }
        if (entry.isDirectory()) {
            changedDirectories = changedDirectories.plus(entry.path());
        } else {
            changedFiles = changedFiles.plus(entry.path());
        }
    }

    boolean hasPending() {
        return pendingEntries > 0;
    }

    long pendingBytes() {
        return pendingBytes;
    }

    /** Whether a pending file can have several blobs. */
    boolean hasFilesToCut() {
        return hasFilesToCut;
    }

    boolean hasFilesThatCanTear() {
        return hasFilesThatCanTear;
    }

    /** Whether a pending entry seems to be on a file system that stores times in whole seconds. */
    boolean hasCoarseTimes() {
        return hasCoarseTimes;
    }

    /** Returns the files that were added, changed or removed; if there are none, the directories. */
    PathSample changed() {
        return changedFiles.isEmpty() ? changedDirectories : changedFiles;
    }
}
