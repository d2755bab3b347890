package dev.jangada.repository.lock;

import dev.jangada.files.PrivateFiles;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers in the state directory which locks this installation has written, so that a later run can remove the lock
 * of a killed one.
 *
 * <p>There is a small file for each lock, and the holder keeps a file lock on it. The kernel releases that when the
 * process ends in any way, and it works across containers. The PID, host name and time in the repository's lock prove
 * nothing: containers can share names, have their own PIDs, and clocks can be wrong.
 *
 * <p>If this file cannot be written, the lock can only be removed by hand.
 */
public final class LocalLockRegistry {

    /**
     * Files of this process's locks. They must not be opened again here: closing any channel of a file releases its
     * lock.
     */
    private static final Map<Id, FileChannel> HELD = new ConcurrentHashMap<>();

    /** Held while a file is opened, so that no thread opens one that another has created and not yet put into {@link #HELD}. */
    private static final Object NOTES = new Object();

    /** File systems that only one machine can mount, so that after a reboot no file lock can still be held. */
    private static final Set<String> LOCAL =
            Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "jfs", "bcachefs", "tmpfs", "overlay");

    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");

    private final Optional<Path> directory;
    private final String repository;

    /**
     * Creates the registry for one repository.
     *
     * @param directory the directory for all repositories, created when needed; empty to recognise no locks
     * @param repository the prefix of its file names
     */
    public LocalLockRegistry(Optional<Path> directory, String repository) {
        this.directory = directory;
        this.repository = repository;
    }

    private Path file(Path notes, Id lock) {
        return notes.resolve(repository + "-" + lock);
    }

    /** Registers a lock before it is written, so that it is recognised even if the process is killed right after. */
    void add(Id lock) {
        if (directory.isEmpty()) {
            return;
        }
        synchronized (NOTES) {
            add(directory.get(), lock);
        }
    }

    private void add(Path place, Id lock) {
        FileChannel note = null;
        try {
            Path notes = PrivateFiles.createDirectories(place);
            note = PrivateFiles.open(file(notes, lock), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            note.lock();
            note.write(ByteBuffer.wrap(Files.readAllBytes(BOOT)));
            note.force(true);
            HELD.put(lock, note);
        } catch (IOException | UnsupportedOperationException cannotNote) {
            close(note);
            delete(lock);
        }
    }

    /** Unregisters a lock that was deleted from the repository. */
    void removed(Id lock) {
        delete(lock);
        close(HELD.remove(lock));
    }

    /** Marks a lock as no longer held, although it could not be deleted. */
    void released(Id lock) {
        close(HELD.remove(lock));
    }

    /** Whether this installation wrote a lock whose process has ended or released it. */
    boolean isAbandoned(Id lock) {
        synchronized (NOTES) {
            return directory.isPresent() && !HELD.containsKey(lock) && isUnlocked(file(directory.get(), lock));
        }
    }

    private static boolean isUnlocked(Path file) {
        // Shared, so that two processes that check at the same time do not mistake each other for the holder.
        try (FileChannel note = FileChannel.open(file, StandardOpenOption.READ);
                FileLock free = note.tryLock(0, Long.MAX_VALUE, true)) {
            return free != null
                    && (isOfThisBoot(note)
                            || LOCAL.contains(Files.getFileStore(file).type()));
        } catch (IOException | OverlappingFileLockException | UnsupportedOperationException unknown) {
            return false;
        }
    }

    /** Another machine with the same state directory has another boot ID and may not see our file locks. */
    private static boolean isOfThisBoot(FileChannel note) throws IOException {
        byte[] boot = Files.readAllBytes(BOOT);
        ByteBuffer noted = ByteBuffer.allocate(boot.length);
        while (noted.hasRemaining() && note.read(noted) >= 0) {}
        return new String(noted.array(), StandardCharsets.UTF_8).equals(new String(boot, StandardCharsets.UTF_8));
    }

    /** Unregisters locks that others have deleted. */
    void removeStale(Collection<Id> there) {
        if (directory.isEmpty() || !Files.isDirectory(directory.get())) {
            return;
        }
        Set<Id> locks = Set.copyOf(there);
        try (DirectoryStream<Path> notes = Files.newDirectoryStream(directory.get(), repository + "-*")) {
            for (Path note : notes) {
                Id lock = Id.parse(note.getFileName().toString().substring(repository.length() + 1));
                if (!locks.contains(lock) && isAbandoned(lock)) {
                    delete(lock);
                }
            }
        } catch (IOException | IllegalArgumentException untilNextTime) {
            return;
        }
    }

    private void delete(Id lock) {
        directory.ifPresent(notes -> file(notes, lock).toFile().delete());
    }

    private static void close(@org.jspecify.annotations.Nullable FileChannel note) {
        if (note != null) {
            try {
                note.close();
            } catch (IOException closedAnyway) {
                return;
            }
        }
    }
}
