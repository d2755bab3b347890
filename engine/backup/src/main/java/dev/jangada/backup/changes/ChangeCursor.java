package dev.jangada.backup.changes;

import dev.jangada.concurrent.Workers;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over a range of revisions, with a few pieces in memory. It selects by revision, so pieces may overlap. If a piece cannot be
 * read, it lists the repository again and continues with another piece that has the same revisions.
 */
final class ChangeCursor implements Iterator<Change> {

    private static final int MAX_PIECES_AHEAD = 6;

    /** Limits the read-ahead of large pieces, which every garbage collection would copy. Small ones need it to hide latency. */
    private static final int MAX_REVISIONS_AHEAD = 20_000;

    private record Loading(Piece piece, Future<List<Change>> changes) {}

    private final String timeline;
    private final long last;
    private final ChangeFilter filter;
    private final Deque<Loading> loading = new ArrayDeque<>();
    private final Set<String> excluded = new HashSet<>();
    private Catalog catalog;
    private Iterator<Change> current = Collections.emptyIterator();

    /** The last revision of {@link #current}. */
    private long reached;

    /** Starts at 1 and grows, so that a short read downloads little. */
    private int piecesAhead = 1;

    private @Nullable Change previous;
    private @Nullable Problem damage;

    ChangeCursor(Catalog catalog, String timeline, long after, long last, ChangeFilter filter) {
        this.catalog = catalog;
        this.timeline = timeline;
        this.reached = after;
        this.last = last;
        this.filter = filter;
    }

    @Override
    public boolean hasNext() {
        while (!current.hasNext() && reached < last) {
            advance();
        }
        return current.hasNext();
    }

    @Override
    public Change next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        previous = current.next();
        return previous;
    }

    private void advance() {
        loadAhead();
        Loading next = loading.poll();
        if (next == null) {
            throw damage == null
                    ? new Problem(
                            ExitCode.FAILED,
                            ChangesMessage.CHANGES_NOT_STORED,
                            reached,
                            catalog.repository().location())
                    : new Problem(damage, ExitCode.CORRUPT, ChangesMessage.CHANGES_DAMAGED, reached, damage);
        }
        List<Change> changes;
        try {
            changes = await(next.changes);
        } catch (Problem e) {
            damage = Damage.require(e);
            excluded.add(next.piece.path());
            loading.clear();
            catalog = catalog.reload();
            return;
        }
        requireSameOverlap(next.piece, changes);
        long after = reached;
        current = changes.stream()
                .filter(change -> change.revision() > after && change.revision() <= last)
                .iterator();
        reached = Math.min(last, next.piece.span().last());
        damage = null;
        piecesAhead = Math.min(MAX_PIECES_AHEAD, piecesAhead + 1);
    }

    private void loadAhead() {
        long planned =
                loading.isEmpty() ? reached : loading.getLast().piece.span().last();
        while (planned < last && loading.size() < (planned - reached < MAX_REVISIONS_AHEAD ? piecesAhead : 2)) {
            Piece piece;
            try {
                piece = catalog.pieceOf(timeline, planned + 1, excluded).orElse(null);
            } catch (Problem e) {
                // Reported when the changes before it have been returned.
                damage = Damage.require(e);
                return;
            }
            if (piece == null) {
                return;
            }
            var task = new FutureTask<>(() -> piece.load(filter));
            Thread.startVirtualThread(task);
            loading.add(new Loading(piece, task));
            planned = piece.span().last();
        }
    }

    /** Prevents a mix of two histories where the files of two recorders meet. */
    private void requireSameOverlap(Piece piece, List<Change> changes) {
        if (previous != null && piece.span().hasChangesOf(previous.revision()) && !changes.contains(previous)) {
            throw new Problem(
                    ExitCode.CORRUPT,
                    ChangesMessage.CHANGES_DIFFER,
                    catalog.repository().location(),
                    previous.revision());
        }
    }

    private static List<Change> await(Future<List<Change>> changes) {
        try {
            return changes.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while reading changes");
        } catch (ExecutionException e) {
            Workers.throwIfAny(e.getCause());
            throw new IllegalStateException(e);
        }
    }
}
