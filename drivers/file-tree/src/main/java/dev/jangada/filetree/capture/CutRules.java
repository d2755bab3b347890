package dev.jangada.filetree.capture;

import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.entry.Cuts;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.EntrySpool;
import dev.jangada.filetree.entry.Pieces;
import dev.jangada.filetree.entry.TreePath;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/** Decides where the files of one volume are cut, so that a backup stores little more than what has changed. */
final class CutRules {

    /** These bound the index and the trees: a piece takes about 60 bytes in each. */
    private static final int MAX_PIECES_IN_A_VOLUME = 1 << 20;

    private static final int MAX_PIECES_IN_A_FILE = 1 << 18;

    /** A file that has this many times the pieces that it would get today gets new cuts. */
    private static final int TOO_FRAGMENTED = 4;

    /** The files and directories of databases that overwrite pages in place. */
    private final Set<TreePath> databases = new HashSet<>();

    private long bytesInSmallPieces;

    /**
     * How one file is cut.
     *
     * @param smallBytes the length of small pieces
     * @param isPaged whether every new or changed piece is stored in small ones
     * @param modifiedPieces how many pieces have the cuts of a version that was changed in place
     */
    record Layout(Cuts cuts, int smallBytes, boolean isPaged, int modifiedPieces) {}

    /** Returns the rules for a volume that has these entries. */
    static CutRules of(EntrySpool entries) {
        var rules = new CutRules();
        entries.open().forEach(rules::noteDatabase);
        entries.open().forEach(rules::count);
        return rules;
    }

    /** The other kinds only append to their files or replace them, for which cutting by content is better. */
    private void noteDatabase(Entry entry) {
        DatabaseKind.ofName(entry.node().name(), entry.isDirectory()).ifPresent(kind -> {
            switch (kind) {
                case POSTGRESQL, MYSQL, MONGODB, SQL_SERVER ->
                    databases.add(entry.path().parent());
                case ETCD -> databases.add(entry.path().parent().parent());
                case LMDB, SQLITE -> databases.add(entry.path());
                case REDIS, ELASTICSEARCH, CLICKHOUSE, ROCKSDB, PROMETHEUS, RABBITMQ -> {}
            }
        });
    }

    private void count(Entry entry) {
        long size = entry.node().size();
        if (!entry.isFile() || size <= Pieces.SMALL_FILE_BYTES) {
            return;
        }
        boolean isRefined = entry.state() == Entry.State.MODIFIED
                || entry.node().content().size() > 2 * Math.ceilDiv(size, Pieces.BYTES);
        bytesInSmallPieces += isDatabase(entry) || (size > Pieces.LARGE_FILE_BYTES && isRefined) ? size : 0;
    }

    /** Whether the names in the volume show that a file belongs to a database with pages. */
    boolean isDatabase(Entry file) {
        TreePath path = file.path();
        while (!path.isRoot() && !databases.contains(path)) {
            path = path.parent();
        }
        return databases.contains(path);
    }

    /**
     * Cuts a file where its earlier version was cut, so that what has not changed is not stored again.
     *
     * @param earlier the lengths of that version's blobs
     * @param isModified whether that version was changed in place
     */
    Layout layout(long size, int[] earlier, boolean isDatabase, boolean isModified) {
        int small = Pieces.SMALL_BYTES;
        while (small < Pieces.BYTES
                && (size / small > MAX_PIECES_IN_A_FILE || bytesInSmallPieces / small > MAX_PIECES_IN_A_VOLUME)) {
            small *= 2;
        }
        Cuts kept = Cuts.of(earlier);
        long earlierSize = kept.size();
        // That is also how a database is known whose first bytes are not read this time.
        boolean beginsSmall = earlier.length > 1 && earlier[0] <= small && small < Pieces.BYTES;
        if (earlier.length > TOO_FRAGMENTED * (earlierSize / small + 1)) {
            kept = Cuts.of();
        } else if (earlier.length > 0 && earlier[earlier.length - 1] < small && size > earlierSize) {
            // A table that grows by a page each night would otherwise get a piece for each.
            kept = Cuts.of(Arrays.copyOf(earlier, earlier.length - 1));
        }
        boolean isPaged = isDatabase || (isModified && beginsSmall);
        return new Layout(
                kept.resized(size, isPaged ? small : Pieces.BYTES), small, isPaged, isModified ? kept.count() : 0);
    }
}
