package dev.jangada.files;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Syncs, resolves and deletes directories. */
public final class Directories {

    /** The messages of EINVAL, ENOTSUP and ENOENT. restic ignores the same errors. */
    private static final Pattern CANNOT_SYNC =
            Pattern.compile("invalid argument|not supported|no such file", Pattern.CASE_INSENSITIVE);

    /** The limit of Linux. */
    private static final int MOST_LINKS = 40;

    private Directories() {}

    /**
     * Syncs the entries of a directory to the disk; without this, a new file can be lost after a power failure. Does
     * nothing on file systems that do not support it. Is not stopped by an interrupt, which is set again afterwards.
     */
    public static void sync(Path directory) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                    channel.force(true);
                    return;
                } catch (ClosedByInterruptException e) {
                    interrupted |= Thread.interrupted();
                }
            }
        } catch (AccessDeniedException | NoSuchFileException | UnsupportedOperationException cannotBeOpened) {
            return;
        } catch (IOException e) {
            if (!CANNOT_SYNC.matcher(String.valueOf(e.getMessage())).find()) {
                throw e;
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * The path with all links resolved, even if the target does not exist, for example on a disk that is not mounted.
     *
     * @return absolute
     */
    public static Path resolveLinks(Path path) {
        return resolveLinks(path.toAbsolutePath().normalize(), MOST_LINKS);
    }

    private static Path resolveLinks(Path path, int links) {
        Path done = path.getRoot();
        for (int i = 0; i < path.getNameCount(); i++) {
            Path next = done.resolve(path.getName(i));
            if (links > 0 && Files.isSymbolicLink(next)) {
                try {
                    Path target = done.resolve(Files.readSymbolicLink(next));
                    Path rest = i + 1 < path.getNameCount() ? path.subpath(i + 1, path.getNameCount()) : Path.of("");
                    return resolveLinks(target.resolve(rest).normalize(), links - 1);
                } catch (IOException goneMeanwhile) {
                    return path;
                }
            }
            done = next;
        }
        return done;
    }

    /**
     * Deletes a directory and its content, if it exists. Another process may delete it at the same time. Links are
     * deleted, not followed.
     */
    public static void delete(Path directory) throws IOException {
        if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.deleteIfExists(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path path, @Nullable IOException failure) throws IOException {
                if (failure != null) {
                    throw failure;
                }
                Files.deleteIfExists(path);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
