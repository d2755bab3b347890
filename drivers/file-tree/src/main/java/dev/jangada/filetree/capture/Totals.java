package dev.jangada.filetree.capture;

import dev.jangada.filetree.DatabaseFile;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.repository.format.Node;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Adds up the entries of a tree for its result. */
final class Totals {

    private final Instant settledBefore;
    private final Predicate<Node> isSqlite;
    private final List<DatabaseFile> databaseFiles = new ArrayList<>();

    private Instant newestChange = Instant.MIN;
    private long files;
    private long bytes;
    private PathSample skipped = PathSample.NONE;
    private PathSample mounts = PathSample.NONE;
    private PathSample unreadable = PathSample.NONE;
    private PathSample tooLong = PathSample.NONE;
    private PathSample rewritten = PathSample.NONE;
    private long youngBytes;

    /** @param isSqlite whether the content of a file is known to be an SQLite database */
    Totals(List<TreePath> mountsBelow, Instant settledBefore, Predicate<Node> isSqlite) {
        this.settledBefore = settledBefore;
        this.isSqlite = isSqlite;
        mountsBelow.forEach(mount -> mounts = mounts.plus(mount));
    }

    /** Counts an entry; a missing one is left to {@link #addUnreadable}, because it may just have been deleted. */
    void add(Entry entry) {
        if (entry.state() == Entry.State.SKIPPED) {
            skipped = skipped.plus(entry.path());
        } else if (entry.state() == Entry.State.OTHER_DEVICE) {
            mounts = mounts.plus(entry.path());
        } else if (entry.state() == Entry.State.UNREADABLE) {
            addUnreadable(entry);
        } else if (entry.state() != Entry.State.MISSING && entry.state() != Entry.State.EXCLUDED) {
            if (!entry.isDirectory()) {
                addFile(entry);
            }
            DatabaseKind.ofName(entry.node().name(), entry.isDirectory())
                    .or(() -> Optional.of(DatabaseKind.SQLITE).filter(_ -> isSqlite.test(entry.node())))
                    .filter(kind -> databaseFiles.size() < CapturedTree.MAX_DATABASE_FILES
                            || databaseFiles.stream().noneMatch(file -> file.kind() == kind))
                    .ifPresent(kind -> databaseFiles.add(
                            new DatabaseFile(kind, entry.path().toString())));
            if (entry.node().name().endsWith("_init")
                    && databaseFiles.stream().noneMatch(DatabaseFile::isOfUnloggedTable)) {
                Optional.of(new DatabaseFile(
                                DatabaseKind.POSTGRESQL, entry.path().toString()))
                        .filter(DatabaseFile::isOfUnloggedTable)
                        .ifPresent(databaseFiles::add);
            }
        }
    }

    private void addFile(Entry entry) {
        files++;
        bytes += entry.node().size();
        if (entry.isFile()) {
            Instant changed = entry.node().attributes().changed();
            newestChange = changed.isAfter(newestChange) ? changed : newestChange;
            youngBytes += changed.isBefore(settledBefore)
                    ? 0
                    : Math.max(1, entry.node().size());
        }
    }

    /** Counts files that have settled and need no note. */
    void add(Fingerprint.Size size) {
        files += size.files();
        bytes += size.bytes();
    }

    void addExcluded(List<DatabaseFile> parts) {
        databaseFiles.addAll(parts);
    }

    void setRewritten(PathSample some) {
        rewritten = some;
    }

    boolean areAllFilesOlderThan(Instant time) {
        return newestChange.isBefore(time);
    }

    void addUnreadable(Entry entry) {
        unreadable = unreadable.plus(entry.path());
        if (!entry.path().fitsSystemCalls()) {
            tooLong = tooLong.plus(entry.path());
        }
    }

    /**
     * Returns the result.
     *
     * @param listing its hash; dropped unless the tree has exactly its entries
     */
    CapturedTree result(Node node, String listing, long transferredBytes, PathSample changed) {
        boolean isExact = !listing.isEmpty() && changed.isEmpty() && unreadable.isEmpty();
        Optional<Fingerprint.Size> size =
                isExact && skipped.isEmpty() && mounts.isEmpty() && databaseFiles.isEmpty() && youngBytes == 0
                        ? Optional.of(new Fingerprint.Size(files, bytes))
                        : Optional.empty();
        return new CapturedTree(
                node,
                new Fingerprint(isExact ? listing : "", settledBefore, size).text(),
                files,
                bytes,
                transferredBytes,
                changed,
                rewritten,
                skipped,
                mounts,
                unreadable,
                tooLong,
                databaseFiles.stream()
                        .sorted(Comparator.comparing(DatabaseFile::path))
                        .toList(),
                youngBytes);
    }
}
