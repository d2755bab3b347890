package dev.jangada.volumes.follow;

import dev.jangada.concurrent.Background;
import dev.jangada.concurrent.Backoff;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** The thread that follows the server on one PVC, through restarts and to other nodes. */
final class FollowedServer implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);

    /** Every restart of a Pod is a short failure. */
    private static final Duration FAILURE_GRACE = Duration.ofMinutes(1);

    /** Each needs about 20 MB. */
    private static final Semaphore LARGE_BATCHES = new Semaphore(4, true);

    private record Failure(Problem why, long sinceNanos) {}

    private final LogFollower follower;
    private final Supplier<Optional<ServerFiles>> opener;
    private final Runnable requireRoom;
    private final Background<?> thread;
    private volatile boolean isPrimary;
    private volatile Optional<Failure> failure = Optional.empty();

    /**
     * @param opener returns nothing while no container runs
     * @param requireRoom throws a {@link Problem} while no more log may be stored
     */
    FollowedServer(LogFollower follower, Supplier<Optional<ServerFiles>> opener, Runnable requireRoom) {
        this.follower = follower;
        this.opener = opener;
        this.requireRoom = requireRoom;
        this.thread = Background.start(() -> {
            while (true) {
                followOneContainer();
                Backoff.sleep(POLL_INTERVAL);
            }
        });
    }

    private void followOneContainer() {
        try (ServerFiles server = opener.get().orElse(null)) {
            while (server != null) {
                requireRoom.run();
                LogFollower.Result result = poll(server);
                isPrimary = result != LogFollower.Result.NO_PRIMARY;
                failure = Optional.empty();
                if (result != LogFollower.Result.BEHIND) {
                    Backoff.sleep(POLL_INTERVAL);
                }
            }
            isPrimary = false;
            failure = Optional.empty();
        } catch (Problem problem) {
            failure = Optional.of(
                    new Failure(problem, failure.map(Failure::sinceNanos).orElseGet(System::nanoTime)));
        }
    }

    private LogFollower.Result poll(ServerFiles server) {
        if (!follower.isBusy()) {
            return follower.poll(server);
        }
        LARGE_BATCHES.acquireUninterruptibly();
        try {
            return follower.poll(server);
        } finally {
            LARGE_BATCHES.release();
        }
    }

    boolean isPrimary() {
        return isPrimary;
    }

    /** Why the server has not been read for a while. Throws what has ended the thread, which only a bug does. */
    Optional<Problem> problem() {
        if (thread.isDone()) {
            var _ = thread.await();
        }
        return failure.filter(known -> System.nanoTime() - known.sinceNanos() >= FAILURE_GRACE.toNanos())
                .map(Failure::why);
    }

    @Override
    public void close() {
        thread.close();
    }
}
