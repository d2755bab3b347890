package dev.jangada.volumes.store;

import dev.jangada.repository.Repository;
import dev.jangada.repository.lock.RepositoryLock;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Starts the volume backups of one run. It keeps the repository locked from the first one until it is closed, so that only the first has to
 * wait for its lock. Thread-safe.
 */
public final class VolumeWriters implements AutoCloseable {

    private final VolumeStore store;
    private final VolumeJudge judge;
    private @Nullable RepositoryLock runLock;

    VolumeWriters(VolumeStore store) {
        this.store = store;
        this.judge = new VolumeJudge(store);
    }

    /** Starts a volume backup, as {@link VolumeStore#write} does. */
    public VolumeWriter write(Origin origin, Optional<VolumeBackup> previous) {
        Repository repository = store.created();
        return new VolumeWriter(
                repository, repository.locks().lockShared(runLock(repository)), origin, previous, judge);
    }

    private synchronized RepositoryLock runLock(Repository repository) {
        if (runLock == null) {
            runLock = repository.locks().lockShared();
        }
        return runLock;
    }

    @Override
    public synchronized void close() {
        if (runLock != null) {
            runLock.close();
        }
    }
}
