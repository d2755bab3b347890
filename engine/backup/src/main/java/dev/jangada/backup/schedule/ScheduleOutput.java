package dev.jangada.backup.schedule;

import dev.jangada.files.AtomicFile;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;

/** Writes the files of scheduled runs atomically, because other programs may read them at any time. */
public final class ScheduleOutput {

    private ScheduleOutput() {}

    /**
     * The name of a further file for the node exporter: {@code NAME-PART.prom}.
     *
     * @param textfile the file of scheduled runs, {@code NAME.prom}
     */
    public static Path metricsFile(Path textfile, String part) {
        return textfile.resolveSibling(
                String.valueOf(textfile.getFileName()).replaceFirst("(\\.prom)?$", "-" + part + ".prom"));
    }

    /**
     * Writes a file with mode 0600.
     *
     * @throws Problem if it cannot be written; the old file is unchanged then
     */
    static void writePrivate(Path file, byte[] content) {
        write(file, content, false);
    }

    /**
     * Writes a file that all users can read; it must not contain secrets.
     *
     * @throws Problem if it cannot be written; then what was there is still there
     */
    public static void writePublic(Path file, byte[] content) {
        write(file, content, true);
    }

    private static void write(Path file, byte[] content, boolean readableByAll) {
        try (AtomicFile written = AtomicFile.of(file)) {
            if (readableByAll) {
                written.readableByAll();
            }
            written.write(content);
            written.replace();
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, ScheduleMessage.CANNOT_WRITE, file, FileFailure.reason(e));
        }
    }
}
