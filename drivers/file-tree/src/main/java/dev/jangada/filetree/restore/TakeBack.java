package dev.jangada.filetree.restore;

import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.SortedEntries;
import dev.jangada.filetree.entry.Spool;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.Listing;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.filetree.remote.User;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Deletes what a {@link PutBack} has added to a directory that is in use. */
final class TakeBack {

    private final Selection added;
    private final List<TreePath> tops;
    private final RemoteDirectory remote;
    private final Path scratch;
    private final Function<Entry, User> writers;
    private final Map<User, Spool> names = new LinkedHashMap<>();

    /** The created directories above the current entry, which are deleted after their content. */
    private final Deque<Entry> directories = new ArrayDeque<>();

    private PathSample unchanged = PathSample.NONE;
    private PathSample changed = PathSample.NONE;

    /** By the clock of the storage. What the application touches after the listing has a later time. */
    private Instant lastChange = Instant.EPOCH;

    TakeBack(Selection added, List<TreePath> tops, RemoteDirectory remote, Path scratch) {
        this.added = added;
        this.tops = tops;
        this.remote = remote;
        this.scratch = scratch;
        this.writers = Staging.writers(remote);
    }

    /** Returns what to tell about the files that stay because they have changed. */
    Optional<Problem> run() {
        remote.sweep(Staging.PREFIX);
        // Deleting one name of a file changes its other hard links, which then need another pass.
        long before;
        do {
            before = unchanged.count();
            pass();
        } while (!unchanged.isEmpty() && unchanged.count() != before);
        if (!unchanged.isEmpty()) {
            throw about(TreeMessage.FILES_NOT_DELETED, unchanged);
        }
        return changed.isEmpty() ? Optional.empty() : Optional.of(about(TreeMessage.CHANGED_FILES_STAY, changed));
    }

    private Problem about(TreeMessage message, PathSample files) {
        return remote.script()
                .problem(
                        ExitCode.INCOMPLETE,
                        message,
                        files.count(),
                        files.examples().getFirst());
    }

    private void pass() {
        unchanged = PathSample.NONE;
        changed = PathSample.NONE;
        try (Listing listing = remote.list(tops);
                SortedEntries listed = listing.sorted()) {
            added.entries().join(listed, (entry, found) -> found.ifPresent(there -> compare(entry, there)), _ -> {});
            while (!directories.isEmpty()) {
                delete(directories.pop());
            }
            names.forEach((user, own) -> remote.as(user).deleteUnchanged(own, lastChange));
        } finally {
            names.values().forEach(Spool::close);
            names.clear();
        }
    }

    private void compare(Entry entry, Entry found) {
        while (!directories.isEmpty()
                && !entry.path().isBelow(directories.element().path())) {
            delete(directories.pop());
        }
        if (entry.isDirectory()) {
            if (found.isDirectory() && entry.node().inode() != 0) {
                directories.push(found);
            }
        } else if (entry.looksLike(found)) {
            unchanged = unchanged.plus(entry.path());
            lastChange = Collections.max(
                    List.of(lastChange, found.node().attributes().changed()));
            delete(found);
        } else {
            changed = changed.plus(entry.path());
        }
    }

    private void delete(Entry found) {
        names.computeIfAbsent(writers.apply(found), _ -> new Spool(scratch)).writeName(found.path());
    }
}
