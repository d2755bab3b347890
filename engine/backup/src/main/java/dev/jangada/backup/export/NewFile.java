package dev.jangada.backup.export;

import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.files.AtomicFile;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;

/** Creates a file with mode 0600, which appears under its name only when it is complete. */
public final class NewFile {

    private static final int BUFFER = 1 << 18;

    private NewFile() {}

    /** The content of a new file. */
    @FunctionalInterface
    public interface Content {
        /** Writes it; the stream stays open. */
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Makes sure that a file can be made.
     *
     * @throws Problem if there is one of that name, or no folder for it
     */
    public static void require(Path file) {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new Problem(ExitCode.REFUSED, BackupMessage.EXPORT_EXISTS, file);
        }
        if (!Files.isDirectory(folder(file))) {
            throw new Problem(ExitCode.USAGE, BackupMessage.EXPORT_NO_FOLDER, file);
        }
    }

    private static Path folder(Path file) {
        return Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file);
    }

    /** Creates a file; an existing one is never replaced. */
    public static void write(Path file, Content content) {
        require(file);
        try (AtomicFile made = AtomicFile.of(file)) {
            OutputStream out = new BufferedOutputStream(made.output(), BUFFER);
            content.writeTo(out);
            out.flush();
            made.create();
        } catch (FileAlreadyExistsException e) {
            throw new Problem(e, ExitCode.REFUSED, BackupMessage.EXPORT_EXISTS, file);
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    /** Deletes a file that {@link #write} has just created. */
    static void remove(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    private static RuntimeException failure(Path file, IOException e) {
        FileFailure.throwIfInterrupted(e);
        return FileFailure.isFull(e, file)
                ? new Problem(e, ExitCode.FAILED, BackupMessage.EXPORT_FULL, file)
                : new Problem(e, ExitCode.FAILED, BackupMessage.EXPORT_FAILED, file, FileFailure.reason(e));
    }
}
