package dev.jangada.volumes.follow;

import dev.jangada.concurrent.Background;
import dev.jangada.concurrent.Backoff;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.wal.WalCatalog;
import dev.jangada.volumes.wal.WalFold;
import dev.jangada.volumes.wal.WalStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The thread that folds the log while it is followed: each hour, and whenever much has been stored. */
final class Folds implements AutoCloseable {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final Duration FOLD_INTERVAL = Duration.ofHours(1);

    /** Soon, so that a recorder that is restarted often folds too. */
    private static final Duration FIRST_DELAY = Duration.ofMinutes(10);

    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);
    private static final long FOLD_BYTES = 256L << 20;

    /** Recent files are outside the volume repository, and would use up the space that this leaves for etcd backups. */
    private static final long MAX_WAITING_BYTES = 4 * FOLD_BYTES;

    private final StreamEnds ends;
    private final Set<String> damaged = ConcurrentHashMap.newKeySet();
    private final Background<?> thread;
    private volatile long foldedBytes;
    private volatile Optional<Problem> failure = Optional.empty();

    Folds(Repository repository, String cluster, String tool, StreamEnds ends, Consumer<Problem> warn) {
        this.ends = ends;
        this.thread = Background.start(() -> {
            for (Duration left = FIRST_DELAY; ; left = left.minus(CHECK_INTERVAL)) {
                if (!left.isPositive() || (failure.isEmpty() && waitingBytes() >= FOLD_BYTES)) {
                    fold(repository, cluster, tool, warn);
                    left = failure.isEmpty() ? FOLD_INTERVAL : RETRY_DELAY;
                }
                Backoff.sleep(CHECK_INTERVAL);
            }
        });
    }

    private long waitingBytes() {
        return ends.storedBytes() - foldedBytes;
    }

    private void fold(Repository repository, String cluster, String tool, Consumer<Problem> warn) {
        long stored = ends.storedBytes();
        try {
            var fold = new WalFold(WalCatalog.read(repository, cluster));
            fold.deleteFolded();
            Map<String, WalStream> found = fold.run(tool);
            damaged.retainAll(found.keySet());
            found.forEach((name, stream) -> {
                if (damaged.add(name)) {
                    warn.accept(new Problem(
                            ExitCode.DONE,
                            FollowMessage.FILE_DAMAGED,
                            stream.volume().toString(),
                            name));
                }
            });
            foldedBytes = stored;
            failure = Optional.empty();
        } catch (Problem problem) {
            var failed = new Problem(problem, ExitCode.FAILED, FollowMessage.FOLD_FAILED, problem);
            if (failure.isEmpty() && !Thread.currentThread().isInterrupted()) {
                warn.accept(failed);
            }
            failure = Optional.of(failed);
        }
    }

    /** The names of the recent files that the last fold could not read. */
    Set<String> damaged() {
        return Set.copyOf(damaged);
    }

    /** Throws why folds fail, once too much is waiting for them. */
    void requireRoom() {
        failure.filter(_ -> waitingBytes() > MAX_WAITING_BYTES).ifPresent(problem -> {
            throw problem;
        });
    }

    /** Throws what has ended the thread, which only a bug does. */
    void requireRunning() {
        if (thread.isDone()) {
            var _ = thread.await();
        }
    }

    @Override
    public void close() {
        thread.close();
    }
}
