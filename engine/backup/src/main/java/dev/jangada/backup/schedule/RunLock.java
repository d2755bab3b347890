package dev.jangada.backup.schedule;

import dev.jangada.files.PrivateFiles;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Prevents two scheduled runs at the same time, also if cron or a user starts one. The operating system releases the
 * lock when the process ends, so it never becomes stale; the file stays.
 */
public final class RunLock implements AutoCloseable {

    /** Follows the process ID while the lock is held. */
    private static final String HELD = " running";

    /** The start of a process is computed from the boot time, which has whole seconds. */
    private static final Duration START_TIME_PRECISION = Duration.ofSeconds(2);

    private final FileChannel channel;
    private final Optional<Instant> abandonedSince;

    private RunLock(FileChannel channel, Optional<Instant> abandonedSince) {
        this.channel = channel;
        this.abandonedSince = abandonedSince;
    }

    /** When the previous holder took the lock, if it ended without releasing it, as when it was killed or the machine lost power. */
    public Optional<Instant> abandonedSince() {
        return abandonedSince;
    }

    /**
     * When another process took the lock that it still holds. It does not try the lock, which would make a run that starts at that
     * moment skip its work. The holder must not call it: closing any descriptor of a file releases the process's locks on it.
     */
    public static Optional<Instant> heldSince(Path file) {
        try {
            String content = Files.readString(file, StandardCharsets.US_ASCII);
            if (!content.matches("[0-9]{1,18}" + HELD)) {
                return Optional.empty();
            }
            Instant taken = Files.getLastModifiedTime(file).toInstant();
            // After a reboot, a later process can have the same ID.
            return ProcessHandle.of(Long.parseLong(content.replace(HELD, "")))
                    .flatMap(process -> process.info().startInstant())
                    .filter(start -> start.isBefore(taken.plus(START_TIME_PRECISION)))
                    .map(_ -> taken);
        } catch (IOException neverTaken) {
            return Optional.empty();
        }
    }

    /**
     * Takes the lock, or fails at once.
     *
     * @param file the lock file; its directory must exist
     * @throws Problem with {@link ExitCode#REFUSED} if another process holds it; the message names the process
     */
    public static RunLock take(Path file) {
        FileChannel channel = null;
        try {
            channel = PrivateFiles.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            if (!lock(channel)) {
                String holder = holder(channel);
                channel.close();
                throw new Problem(ExitCode.REFUSED, ScheduleMessage.RUNS_ALREADY, holder, file);
            }
            Optional<Instant> abandonedSince = content(channel).endsWith(HELD)
                    ? Optional.of(Files.getLastModifiedTime(file).toInstant())
                    : Optional.empty();
            channel.truncate(0);
            channel.write(
                    ByteBuffer.wrap((ProcessHandle.current().pid() + HELD).getBytes(StandardCharsets.US_ASCII)), 0);
            return new RunLock(channel, abandonedSince);
        } catch (IOException e) {
            close(channel, e);
            throw new Problem(e, ExitCode.FAILED, ScheduleMessage.CANNOT_WRITE, file, FileFailure.reason(e));
        }
    }

    private static boolean lock(FileChannel channel) throws IOException {
        try {
            FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException thisProcessHasIt) {
            return false;
        }
    }

    private static String holder(FileChannel channel) throws IOException {
        String digits = content(channel).replace(HELD, "");
        return digits.matches("[0-9]+") ? digits : "?";
    }

    private static String content(FileChannel channel) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(32);
        channel.read(bytes, 0);
        return new String(bytes.array(), 0, bytes.position(), StandardCharsets.US_ASCII);
    }

    private static void close(@Nullable FileChannel channel, IOException because) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            because.addSuppressed(e);
        }
    }

    @Override
    public void close() {
        try (channel) {
            // An interrupted holder has not finished, and its channel would refuse the write.
            if (channel.isOpen() && !Thread.currentThread().isInterrupted()) {
                channel.truncate(0);
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
