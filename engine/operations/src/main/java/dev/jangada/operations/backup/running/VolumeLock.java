package dev.jangada.operations.backup.running;

import dev.jangada.backup.schedule.RunLock;
import dev.jangada.backup.schedule.UnitFiles;
import dev.jangada.concurrent.Backoff;
import dev.jangada.files.PrivateFiles;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Lets only one process of this machine back up the volumes of a cluster, or use the journal of its hooks. */
public final class VolumeLock {

    /** The locks that this process holds. A second attempt to take one would release it, because POSIX locks belong to the process. */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private static final Backoff WAITING = Backoff.doubling(Duration.ofMillis(200), Duration.ofSeconds(2));

    private VolumeLock() {}

    /**
     * Does some work with the lock.
     *
     * @param name the name of the cluster's backups
     * @throws Problem with {@link VolumeStateMessage#VOLUMES_BUSY} if the lock is held
     */
    public static <T> T with(Cluster cluster, String name, Supplier<T> work) {
        Path directory = cluster.stateFolder().resolve("volume-locks");
        Path file = directory.resolve(UnitFiles.name(name) + ".lock");
        try {
            PrivateFiles.createDirectories(directory);
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(directory, e);
        }
        if (!LOCKED.add(file)) {
            throw new Problem(ExitCode.REFUSED, VolumeStateMessage.VOLUMES_BUSY, file);
        }
        try (var _ = take(file)) {
            return work.get();
        } finally {
            LOCKED.remove(file);
        }
    }

    /** As {@link #with}, but waits for the lock for as long as a volume backup may take. The recorder starts one at any time. */
    public static <T> T whenFree(Cluster cluster, String name, Supplier<T> work) {
        Backoff.Pauses pauses =
                WAITING.withLimit(cluster.settings().volumes().timeout()).start();
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                return with(cluster, name, work);
            } catch (Problem problem) {
                if (!problem.is(VolumeStateMessage.VOLUMES_BUSY) || pauses.isOver()) {
                    throw problem;
                }
                if (isFirst) {
                    cluster.notices().waiting(new Problem(ExitCode.DONE, VolumeStateMessage.AWAITING_VOLUME_BACKUP));
                }
                pauses.sleep();
            }
        }
    }

    private static RunLock take(Path file) {
        try {
            return RunLock.take(file);
        } catch (Problem problem) {
            throw problem.exitCode() == ExitCode.REFUSED
                    ? new Problem(problem, ExitCode.REFUSED, VolumeStateMessage.VOLUMES_BUSY, file)
                    : problem;
        }
    }
}
