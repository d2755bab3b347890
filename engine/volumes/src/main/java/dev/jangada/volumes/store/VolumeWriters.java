package dev.jangada.volumes.store;

import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.repository.Repository;
import dev.jangada.repository.lock.RepositoryLock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Starts the volume backups of one run. They share one lock, from the first one until this is closed: taking a lock means
 * reading all others, and listing the index again. Thread-safe.
 */
public final class VolumeWriters implements AutoCloseable {

    private final VolumeStore store;
    private final VolumeJudge judge;
    private final Function<VolumeName, Optional<RetentionPolicy>> retention;
    private final List<RepositoryLock> former = new ArrayList<>();
    private @Nullable RepositoryLock runLock;

    VolumeWriters(VolumeStore store, Function<VolumeName, Optional<RetentionPolicy>> retention) {
        this.retention = retention;
        this.store = store;
        this.judge = new VolumeJudge(store);
    }

    /** Starts a volume backup, as {@link VolumeStore#write} does. */
    public VolumeWriter write(Origin origin, Optional<VolumeBackup> previous) {
        Repository repository = store.created();
        return new VolumeWriter(repository, runLock(repository), () -> {}, origin, previous, judge, retention);
    }

    /** A lock that was lost fails only the volumes that were being written. */
    private synchronized RepositoryLock runLock(Repository repository) {
        if (runLock != null && !runLock.isValid()) {
            former.add(runLock);
            runLock = null;
        }
        if (runLock == null) {
            runLock = repository.locks().lockShared();
        }
        return runLock;
    }

    @Override
    public synchronized void close() {
        former.forEach(RepositoryLock::close);
        if (runLock != null) {
            runLock.close();
        }
    }
}
