package dev.jangada.notify.outbox;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.files.AtomicFile;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The state that the processes of a cluster share. While it cannot be written, it is kept in memory: a full disk is a common reason for a
 * failed backup, and must not suppress the notification.
 */
final class StateFile {

    /** Others hold the lock for milliseconds, unless they are suspended. */
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path file;
    private final Consumer<Problem> warnings;
    private @Nullable State unstored;

    StateFile(Path file, Consumer<Problem> warnings) {
        this.file = file.toAbsolutePath().normalize();
        this.warnings = warnings;
    }

    /** The path of a lock file that belongs to this state. */
    Path lockFile(String purpose) {
        return file.resolveSibling(file.getFileName() + "." + purpose + ".lock");
    }

    /** Reads the state, passes it to a function, and stores it if that has changed it. */
    synchronized <T> T update(Function<State, T> change) {
        // A process that is being stopped must still store what it has found or sent, and an interrupt would close the
        // file.
        boolean wasInterrupted = Thread.interrupted();
        try {
            return ProcessLock.with(lockFile("state"), LOCK_TIMEOUT, () -> apply(change))
                    .orElseGet(() -> apply(change));
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The state without a lock, which is safe because the file is replaced atomically. */
    synchronized State peek() {
        if (unstored != null) {
            return State.read(unstored.json());
        }
        try {
            return State.read(JSON.readTree(Files.readAllBytes(file)));
        } catch (IOException | IllegalArgumentException | DateTimeException reportedByTheNextUpdate) {
            return new State();
        }
    }

    private <T> T apply(Function<State, T> change) {
        State state = unstored == null ? read() : unstored;
        JsonNode before = state.json();
        T result = change.apply(state);
        if (unstored != null || !state.json().equals(before)) {
            write(state);
        }
        return result;
    }

    private State read() {
        try {
            return Files.exists(file) ? State.read(JSON.readTree(Files.readAllBytes(file))) : new State();
        } catch (JacksonException | IllegalArgumentException | DateTimeException e) {
            warnings.accept(new Problem(e, ExitCode.DONE, OutboxMessage.STATE_DAMAGED, file));
            var empty = new State();
            write(empty);
            return empty;
        } catch (IOException e) {
            var empty = new State();
            keep(empty, e);
            return empty;
        }
    }

    private void write(State state) {
        try {
            AtomicFile.replace(file, JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(state.json()));
            unstored = null;
        } catch (IOException e) {
            keep(state, e);
        }
    }

    private void keep(State state, IOException why) {
        if (unstored == null) {
            warnings.accept(
                    new Problem(why, ExitCode.DONE, OutboxMessage.STATE_NOT_STORED, file, FileFailure.reason(why)));
        }
        unstored = state;
    }
}
