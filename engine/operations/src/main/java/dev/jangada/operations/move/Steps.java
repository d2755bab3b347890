package dev.jangada.operations.move;

import dev.jangada.files.PrivateFiles;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.restore.Plan;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The restores of one move, in {@code steps/NUMBER-KIND/ID} of its folder. They are not among those of the user, who could otherwise resume
 * or undo one while the other side runs. All but the undos have the ID of the move, which names their temporary PVCs.
 */
record Steps(JournalFolder move) {

    /** What a restore does. */
    enum Kind {
        OBJECTS("objects"),
        VOLUMES("volumes"),
        SWAP("swap"),
        RETURN("return"),
        UNDO("undo");

        private final String code;

        Kind(String code) {
            this.code = code;
        }
    }

    /** Makes the folder of the next restore. */
    RestoreFolder create(Kind kind) {
        // Another machine has not got the empty folders.
        int last = list().stream()
                .mapToInt(step -> Integer.parseInt(step.id(), 0, 6, 10))
                .max()
                .orElse(0);
        Path step = directory().resolve("%06d-%s".formatted(last + 1, kind.code));
        try {
            return new RestoreFolder(PrivateFiles.createDirectories(step.resolve(id(kind))));
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(step, e);
        }
    }

    /** The restores of a kind that have begun, the oldest first. */
    List<RestoreFolder> begun(Kind kind) {
        return list().stream()
                .filter(step -> step.id().endsWith("-" + kind.code))
                .map(step -> new RestoreFolder(step.path().resolve(id(kind))))
                .filter(restore -> Files.exists(restore.journal()))
                .toList();
    }

    Optional<RestoreFolder> last(Kind kind) {
        return begun(kind).reversed().stream().findFirst();
    }

    boolean hasBegunSwap() {
        return last(Kind.SWAP).isPresent();
    }

    /** Whether PVCs still wait for the data of a restore. */
    static boolean holdsPvcs(RestoreFolder restore) {
        RestoreProgress progress = RestoreProgress.of(restore.journal());
        var holds = new AtomicBoolean();
        Plan.open(restore.plan())
                .entries((entry, number) -> holds.compareAndSet(false, entry.writesData() && !progress.isDone(number)));
        return holds.get();
    }

    /** Makes a restore that was undone count as never begun. */
    void forget(RestoreFolder restore) {
        try {
            Files.deleteIfExists(restore.journal());
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(restore.path(), e);
        }
    }

    private List<JournalFolder> list() {
        return new JournalFolders(directory()).list();
    }

    private Path directory() {
        return move.path().resolve("steps");
    }

    private String id(Kind kind) {
        return move.id() + (kind == Kind.UNDO ? "-undo" : "");
    }
}
