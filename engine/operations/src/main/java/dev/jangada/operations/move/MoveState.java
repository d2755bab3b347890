package dev.jangada.operations.move;

import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.operations.move.progress.MovePhase;
import dev.jangada.operations.move.progress.Moves;
import dev.jangada.operations.retention.inuse.SourcesInUse;
import dev.jangada.repository.Repository;
import dev.jangada.restore.shared.SharedJournal;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What one command holds of a move: its lock, its journal with the copy in the source cluster, and the repositories. */
final class MoveState implements AutoCloseable {

    private final JournalFolders moves;
    private final Deque<Runnable> cleanup = new ArrayDeque<>();
    private Sides sides;
    private @Nullable Repository repository;
    private @Nullable Repository ofTarget;
    private @Nullable SharedJournal shared;

    MoveState(JournalFolders moves, Sides sides) {
        this.moves = moves;
        this.sides = sides;
    }

    Sides sides() {
        return sides;
    }

    MoveJournal journal() {
        return sides.journal().orElseThrow();
    }

    Steps steps() {
        return new Steps(journal().folder());
    }

    void onClose(Runnable work) {
        cleanup.push(work);
    }

    void create() {
        lock(moves.create());
    }

    /** The journal is read under the lock, because the process that had it may have gone on. */
    void lock(JournalFolder folder) {
        FileChannel lock = folder.lock();
        onClose(() -> {
            try {
                lock.close();
            } catch (IOException e) {
                throw JournalFolder.cannotWrite(folder.path(), e);
            }
        });
        sides = sides.with(Optional.of(new MoveJournal(folder, this::share)));
    }

    /** The next copy begins another move. */
    void leave() {
        sides = sides.with(Optional.empty());
    }

    /** Updates the copy of the journal. The first call also keeps other machines from running the move. */
    synchronized void share() {
        if (shared == null) {
            JournalFolder folder = journal().folder();
            sides.key().keepIn(folder);
            LiveSource live = sides.openSource();
            onClose(live::close);
            shared = new SharedJournal(
                    Moves.shared(sides.source(), live, () -> repository().key()),
                    folder,
                    sides.request().namespaces(),
                    sides.source().notices()::warn);
            onClose(shared::close);
        }
        shared.save();
    }

    /** That of the source. */
    Repository repository() {
        if (repository == null) {
            repository = sides.source().repository().open();
            onClose(repository::close);
        }
        return repository;
    }

    Repository targetRepository() {
        if (sides.isOneCluster()) {
            return repository();
        }
        if (ofTarget == null) {
            ofTarget = sides.target().repository().open();
            onClose(ofTarget::close);
        }
        return ofTarget;
    }

    SourceUse.Operation operation() {
        return new SourceUse.Operation(SourceUse.Type.MOVE, journal().folder().id());
    }

    void enter(MovePhase phase) {
        journal().enter(phase, sides.source().clock().instant());
        if (phase == MovePhase.MOVED || phase == MovePhase.RETURNED) {
            var uses = new SourcesInUse(sides.source());
            if (repository == null) {
                uses.end(operation());
            } else {
                uses.end(repository, operation());
            }
        }
    }

    @Override
    public void close() {
        cleanup.forEach(Runnable::run);
    }
}
