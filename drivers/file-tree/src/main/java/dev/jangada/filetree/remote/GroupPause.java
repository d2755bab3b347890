package dev.jangada.filetree.remote;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Makes pauses on several hosts overlap. A pause succeeds only if it lasts until its host is told to continue. If no host is told so before
 * all have reported their freeze, all were frozen when the last report arrived. No clock is compared.
 */
public final class GroupPause {

    /**
     * One pause of the group.
     *
     * @param pause has been rehearsed with other work
     * @param meanwhile that work
     * @param thawsWithPeers whether it also waits until all others with this flag have done their work
     */
    public record Part(Pause pause, Runnable meanwhile, boolean thawsWithPeers) {}

    /** The staged data of a part, or why its pause has failed. */
    public record Outcome(List<Staged> staged, Optional<Problem> failure) {}

    /**
     * How the pauses have ended.
     *
     * @param outcomes in the order of the parts
     * @param hasOverlapped whether all have succeeded, and have an instant in common
     */
    public record Result(List<Outcome> outcomes, boolean hasOverlapped) {}

    private final CountDownLatch freezing;
    private final CountDownLatch working;
    private volatile boolean hasOverlapped = true;

    private GroupPause(List<Part> parts) {
        this.freezing = new CountDownLatch(parts.size());
        this.working = new CountDownLatch(
                (int) parts.stream().filter(Part::thawsWithPeers).count());
    }

    /** Freezes all parts, and returns after their thaws. None waits for another so long that its own pause would fail. */
    public static Result run(List<Part> parts) {
        var group = new GroupPause(parts);
        var outcomes = new ArrayList<Outcome>();
        Workers.inOrder(parts, parts.size(), group::pause, outcomes::add);
        return new Result(outcomes, group.hasOverlapped);
    }

    private Outcome pause(Part part) {
        long deadline = System.nanoTime() + part.pause().workLimit().toNanos();
        try {
            return new Outcome(part.pause().freeze(() -> whileFrozen(part, deadline)), Optional.empty());
        } catch (Problem problem) {
            hasOverlapped = false;
            // There is nothing left to wait for.
            while (freezing.getCount() + working.getCount() > 0) {
                freezing.countDown();
                working.countDown();
            }
            return new Outcome(List.of(), Optional.of(problem));
        }
    }

    private void whileFrozen(Part part, long deadline) {
        freezing.countDown();
        part.meanwhile().run();
        if (part.thawsWithPeers()) {
            part.pause().awaitStaged();
            working.countDown();
            var _ = await(working, deadline);
        }
        if (!await(freezing, deadline)) {
            hasOverlapped = false;
        }
    }

    private static boolean await(CountDownLatch latch, long deadline) {
        try {
            return latch.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted during a pause");
        }
    }
}
