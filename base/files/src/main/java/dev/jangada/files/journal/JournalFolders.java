package dev.jangada.files.journal;

import dev.jangada.files.Directories;
import dev.jangada.files.PrivateFiles;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The directory of all operations of one type, with a {@link JournalFolder} for each. The names of the folders are
 * start times in UTC with a number, so they sort by time.
 */
public final class JournalFolders {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);
    private static final String REMOVED = ".removed-";
    private static final String INCOMING = ".incoming-";

    private final Path directory;

    /** Uses a directory, which is created for the first operation. */
    public JournalFolders(Path directory) {
        this.directory = directory;
    }

    /**
     * Creates the folder of a new operation.
     *
     * @throws Problem if it cannot be created
     */
    public JournalFolder create() {
        try {
            PrivateFiles.createDirectories(directory);
            String second = TIME.format(Instant.now());
            int number = nextNumber(second);
            while (true) {
                try {
                    return new JournalFolder(
                            PrivateFiles.createDirectory(directory.resolve("%s-%03d".formatted(second, number))));
                } catch (FileAlreadyExistsException takenMeanwhile) {
                    number++;
                }
            }
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(directory, e);
        }
    }

    private int nextNumber(String second) throws IOException {
        try (Stream<Path> folders = Files.list(directory)) {
            return folders.map(folder -> folder.getFileName().toString())
                            .filter(name -> name.matches(second + "-\\d{3,9}"))
                            .mapToInt(name -> Integer.parseInt(name.substring(second.length() + 1)))
                            .max()
                            .orElse(0)
                    + 1;
        }
    }

    /** Whether a text has the form of the IDs that {@link #create} gives. */
    public static boolean isId(String text) {
        return text.matches("\\d{8}-\\d{6}-\\d{3,9}");
    }

    /**
     * Creates the folder of an operation that has begun elsewhere, in place of an older one. It appears only when it is complete.
     *
     * @param writer fills a temporary folder
     * @throws Problem if a process is running the operation, or the folder cannot be written
     */
    public void replace(String id, Consumer<JournalFolder> writer) {
        Path incoming = directory.resolve(INCOMING + UUID.randomUUID());
        try {
            try {
                writer.accept(new JournalFolder(PrivateFiles.createDirectories(incoming)));
                find(id).ifPresent(this::remove);
                Files.move(incoming, directory.resolve(id));
            } finally {
                Directories.delete(incoming);
            }
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(directory, e);
        }
    }

    /** Finds an operation by its {@link JournalFolder#id()}. */
    public Optional<JournalFolder> find(String id) {
        Path folder = directory.resolve(id).normalize();
        return directory.equals(folder.getParent()) && Files.isDirectory(folder)
                ? Optional.of(new JournalFolder(folder))
                : Optional.empty();
    }

    /**
     * All operations, oldest first.
     *
     * @throws Problem if the directory cannot be read
     */
    public List<JournalFolder> list() {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> Files.isDirectory(entry)
                            && !entry.getFileName().toString().startsWith("."))
                    .sorted()
                    .map(JournalFolder::new)
                    .toList();
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, JournalMessage.CANNOT_READ_STATE, directory, FileFailure.reason(e));
        }
    }

    /**
     * Deletes an operation's folder with everything in it.
     *
     * @throws Problem if a process is running the operation, or the files cannot be deleted
     */
    public void remove(JournalFolder folder) {
        try {
            deleteRemoved();
            // Renamed first, so that a half-deleted folder is not listed if this process is killed.
            Path removed = directory.resolve(REMOVED + folder.id());
            try (FileChannel _ = folder.lock()) {
                Files.move(folder.path(), removed);
            }
            Directories.delete(removed);
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(directory, e);
        }
    }

    /** Deletes what an interrupted {@link #remove} has left. */
    private void deleteRemoved() throws IOException {
        List<Path> left;
        try (Stream<Path> entries = Files.list(directory)) {
            left = entries.filter(JournalFolders::isRemoved).toList();
        }
        for (Path folder : left) {
            Directories.delete(folder);
        }
    }

    private static boolean isRemoved(Path folder) {
        return folder.getFileName().toString().startsWith(REMOVED);
    }
}
