package dev.jangada.filetree.restore;

import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.DatabaseParts;
import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.TreeSearch;
import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.EntrySpool;
import dev.jangada.filetree.entry.SortedEntries;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.Listing;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Compares what a {@link PutBack} wants with a listing. */
final class MissingEntries implements TreeSearch.Filter, AutoCloseable {

    private final PutBack request;
    private final RemoteDirectory remote;
    private final List<TreePath> sources;
    private final List<TreePath> targets;
    private final BiFunction<TreePath, Node, Optional<DatabaseKind>> databases;
    private final EntrySpool result;

    /** The last path whose entries are passed over in the backups, and the last one that the directory has as something else. */
    private @Nullable TreePath closed;

    private @Nullable TreePath blocked;
    private PathSample missing = PathSample.NONE;
    private long bytes;
    private boolean lacksAll = true;

    MissingEntries(PutBack request, RemoteDirectory remote) {
        this.request = request;
        this.remote = remote;
        this.sources = request.tops("");
        this.targets = request.tops(request.suffix());
        this.databases = DatabaseParts.recognizer(request.trees());
        Path scratch = request.transfer().scratch();
        this.result = new EntrySpool(scratch);
        try (var stored = new EntrySpool(scratch)) {
            stored.add(Entry.stored(TreePath.ROOT, request.trees().getLast().root()));
            new TreeSearch(
                            this,
                            (path, versions) ->
                                    want(Entry.stored(path, versions.getLast().node()), stored),
                            (damage, _) -> {
                                throw damage;
                            })
                    .run(request.trees());
            try (var wanted = new SortedEntries(stored.open(), scratch);
                    Listing listing = remote.list(targets);
                    SortedEntries listed = listing.sorted()) {
                wanted.join(listed, this::compare, _ -> {});
            }
        } catch (RuntimeException e) {
            result.close();
            throw e;
        }
    }

    @Override
    public boolean mayMatch(String name) {
        return true;
    }

    @Override
    public boolean matches(TreePath path) {
        return sources.stream().anyMatch(top -> path.isAtOrBelow(top) || top.isBelow(path))
                && !remote.excluded().covers(path)
                && !path.equals(DirectoryRestore.LOST_AND_FOUND)
                && !path.key().startsWith(Staging.PREFIX);
    }

    @Override
    public boolean enters(TreePath directory) {
        return matches(directory);
    }

    private void want(Entry newest, EntrySpool stored) {
        Entry entry = Selection.restorable(newest);
        // Older backups can have a directory where the newest has a file.
        if (closed != null && entry.path().isBelow(closed)) {
            return;
        }
        closed = entry.isDirectory() ? closed : entry.path();
        if (entry.state() == Entry.State.STORED) {
            stored.add(Entry.stored(moved(entry.path(), sources, targets), entry.node()));
        }
    }

    private static TreePath moved(TreePath path, List<TreePath> from, List<TreePath> to) {
        for (int i = 0; i < from.size(); i++) {
            if (path.isAtOrBelow(from.get(i))) {
                return new TreePath(
                        to.get(i).key() + path.key().substring(from.get(i).key().length()));
            }
        }
        return path;
    }

    private void compare(Entry entry, Optional<Entry> listed) {
        TreePath path = entry.path();
        boolean isBlocked = blocked != null && path.isBelow(blocked);
        if (listed.isEmpty() && !isBlocked) {
            addMissing(entry);
            return;
        }
        lacksAll &= targets.stream().noneMatch(path::isAtOrBelow);
        boolean isThere = !isBlocked && entry.looksLike(listed.orElseThrow());
        if (entry.isDirectory()) {
            boolean isOpen = isThere
                    && listed.orElseThrow().state() == Entry.State.LISTED
                    && !remote.mountsBelow().contains(path);
            blocked = isOpen || isBlocked ? blocked : path;
            // Without an inode, it is in a saved tree only for the entries below it.
            result.add(entry.with(
                    isThere || request.skipsExisting() || entry.node().inode() == 0
                            ? Entry.State.SKIPPED
                            : Entry.State.REPLACED));
        } else if (isBlocked || !(isThere || request.skipsExisting())) {
            result.add(entry.with(Entry.State.REPLACED));
        }
    }

    private void addMissing(Entry entry) {
        TreePath original = moved(entry.path(), targets, sources);
        databases.apply(original, entry.node()).ifPresent(kind -> {
            throw new Problem(ExitCode.REFUSED, TreeMessage.DATABASE_NEEDS_STOP, original.toString(), kind.title());
        });
        if (!entry.isDirectory()) {
            missing = missing.plus(entry.path());
            bytes += entry.node().size();
        }
        result.add(entry);
    }

    /** The missing entries as {@code STORED}, those whose place is taken as {@code REPLACED}, and the other directories as {@code SKIPPED}. */
    Entries open() {
        return result.open();
    }

    PutBack.Survey survey() {
        return new PutBack.Survey(missing, bytes, lacksAll);
    }

    @Override
    public void close() {
        result.close();
    }
}
