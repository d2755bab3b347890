package dev.jangada.backup.etcd;

import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.files.ChildProcess;
import dev.jangada.files.UserEnvironment;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The user's program that provides a snapshot.
 *
 * @param words the program and its arguments; no shell is involved. Without {@link #FILE} among them, it prints the snapshot
 * @param timeout after this time, it is killed
 */
public record SnapshotProgram(List<String> words, Duration timeout) implements SnapshotProducer {

    /** The argument that stands for the file to write; talosctl cannot print a snapshot. */
    public static final String FILE = "{file}";

    public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(30);

    private static final int MAX_ERROR_BYTES = 1000;

    public SnapshotProgram {
        words = List.copyOf(words);
    }

    @Override
    public String name() {
        return words.getFirst();
    }

    @Override
    public boolean keepsArchive() {
        return true;
    }

    @Override
    public void writeTo(Path file) throws IOException {
        Path errors = file.resolveSibling("errors");
        ProcessBuilder builder = ChildProcess.command(words.stream()
                        .map(word -> word.replace(FILE, file.toString()))
                        .toList())
                .redirectOutput(
                        words.stream().anyMatch(word -> word.contains(FILE))
                                ? ProcessBuilder.Redirect.DISCARD
                                : ProcessBuilder.Redirect.to(file.toFile()))
                .redirectError(errors.toFile());
        UserEnvironment.removeSecrets(builder.environment());
        int exit = run(builder);
        if (exit != 0) {
            throw new Problem(ExitCode.FAILED, BackupMessage.SNAPSHOT_PROGRAM_FAILED, name(), exit, lastLine(errors));
        }
        if (!Files.isRegularFile(file) || Files.size(file) == 0) {
            throw new Problem(ExitCode.FAILED, BackupMessage.SNAPSHOT_PROGRAM_SILENT, name(), FILE);
        }
    }

    private int run(ProcessBuilder builder) {
        try (var child = new ChildProcess(builder.start())) {
            return child.await(timeout)
                    .orElseThrow(
                            () -> new Problem(ExitCode.FAILED, BackupMessage.SNAPSHOT_PROGRAM_HANGS, name(), timeout));
        } catch (IOException e) {
            throw new Problem(
                    e, ExitCode.FAILED, BackupMessage.SNAPSHOT_PROGRAM_NOT_STARTED, name(), FileFailure.reason(e));
        }
    }

    private static String lastLine(Path file) throws IOException {
        try (InputStream content = Files.newInputStream(file)) {
            content.skipNBytes(Math.max(0, Files.size(file) - MAX_ERROR_BYTES));
            return new String(content.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8)
                    .strip()
                    .lines()
                    .reduce("-", (_, last) -> last);
        }
    }
}
