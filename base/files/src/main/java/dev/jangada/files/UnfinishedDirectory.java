package dev.jangada.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A hidden directory for unfinished files, {@code .jangada-BOOT-PROCESS-NUMBER}, beside their target. It has mode 0700.
 * Closing deletes it with its content.
 *
 * <p>The process locks the file {@link #LOCK} in it. If the process was killed, the lock is free, and the next process
 * that works in the same place deletes the directory. A directory without this file is never deleted by another
 * process.
 */
public final class UnfinishedDirectory implements Closeable {

    /** The name of the locked file. */
    public static final String LOCK = ".writing";

    private static final String PREFIX = ".jangada-";

    /** The prefix for directories of this machine since its last boot. */
    private static final String BOOT = PREFIX + boot() + "-";

    /**
     * The prefix for directories of this process. Opening and closing one of its own locked files would release the
     * lock.
     */
    private static final String PROCESS =
            BOOT + Long.toHexString(ThreadLocalRandom.current().nextLong()) + "-";

    /**
     * On some network shares, locks do not work across machines. So directories of other machines are deleted only
     * after this time.
     */
    private static final Duration LONGEST_WRITING = Duration.ofDays(1);

    private static final AtomicLong NUMBER = new AtomicLong();

    private final Path path;
    private final FileChannel lock;

    private UnfinishedDirectory(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    private static String boot() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).substring(0, 8);
        } catch (IOException unknown) {
            return "0";
        }
    }

    /** Creates a new directory, and deletes those of killed processes in the same place. */
    public static UnfinishedDirectory in(Path folder) throws IOException {
        sweep(folder);
        while (true) {
            Path path = PrivateFiles.createDirectory(folder.resolve(PROCESS + NUMBER.incrementAndGet()));
            try {
                var directory = new UnfinishedDirectory(
                        path,
                        PrivateFiles.open(path.resolve(LOCK), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
                if (directory.isLocked()) {
                    return directory;
                }
                // Another process deleted it before it was locked.
                directory.close();
            } catch (IOException e) {
                Directories.delete(path);
                throw e;
            }
        }
    }

    private boolean isLocked() {
        try {
            FileLock held = lock.tryLock();
            return held != null && Files.exists(path.resolve(LOCK));
        } catch (IOException noLocks) {
            // If locks do not work here, other processes cannot lock it either and will not delete it.
            return true;
        }
    }

    private static void sweep(Path folder) throws IOException {
        // The second form was used for dumps by older versions.
        try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, "{" + PREFIX + "*,.*.tmp-*}")) {
            for (Path path : found) {
                String name = path.getFileName().toString();
                if (!name.startsWith(PROCESS) && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                    deleteAbandoned(path, name.startsWith(BOOT));
                }
            }
        } catch (AccessDeniedException mayNotList) {
            // The user can write to the directory but not list it.
            return;
        }
    }

    private static void deleteAbandoned(Path directory, boolean isOfThisMachine) {
        Path file = directory.resolve(LOCK);
        try {
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                    || !isOfThisMachine
                            && Files.getLastModifiedTime(file)
                                    .toInstant()
                                    .isAfter(Instant.now().minus(LONGEST_WRITING))) {
                return;
            }
            try (FileChannel channel =
                            FileChannel.open(file, Set.of(StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS));
                    FileLock lock = channel.tryLock()) {
                // The owner may have called unlock() since the file was opened.
                if (lock == null || !Files.exists(file)) {
                    return;
                }
                deleteContent(directory);
                Files.deleteIfExists(file);
            }
            // Last, because NFS keeps open files under another name.
            Files.deleteIfExists(directory);
        } catch (IOException | OverlappingFileLockException notOurs) {
            // It belongs to another user, was deleted meanwhile, or another thread deletes it.
            return;
        }
    }

    /** Deletes everything except the locked file, which must be last: without it, nobody would delete the rest. */
    private static void deleteContent(Path directory) throws IOException {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(directory)) {
            for (Path path : all) {
                if (!path.endsWith(LOCK)) {
                    Directories.delete(path);
                }
            }
        }
    }

    /** Whether the name of a directory is that of an unfinished one. */
    public static boolean isUnfinished(Path directory) {
        return directory.getFileName().toString().startsWith(PREFIX);
    }

    public Path path() {
        return path;
    }

    /**
     * Deletes the locked file, so that the directory can be renamed. Other processes will not delete it from now on.
     */
    public void unlock() throws IOException {
        // In this order, because a file that exists without a lock marks the directory as abandoned.
        Files.deleteIfExists(path.resolve(LOCK));
        lock.close();
    }

    /** Deletes the directory with its content, unless it was renamed. */
    @Override
    public void close() throws IOException {
        try {
            deleteContent(path);
        } catch (NoSuchFileException renamed) {
            lock.close();
            return;
        }
        // After everything else, but before the directory, because NFS keeps open files under another name.
        lock.close();
        Directories.delete(path);
    }
}
