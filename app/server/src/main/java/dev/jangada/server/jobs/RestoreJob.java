package dev.jangada.server.jobs;

import dev.jangada.kube.model.order.Wave;
import dev.jangada.operations.source.ReadProgress;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreListener;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A restore that is being planned or applied, as far as it has come. */
final class RestoreJob extends Job implements RestoreListener, ReadProgress {

    private final boolean isPlanning;
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong expected = new AtomicLong();
    private volatile long writtenBytes;
    private volatile long expectedBytes;
    private volatile @Nullable RestoreChoice choice;
    private volatile @Nullable Wave wave;
    private volatile @Nullable Reason waiting;

    RestoreJob(boolean isPlanning, Instant begun) {
        super(begun);
        this.isPlanning = isPlanning;
    }

    void plans(RestoreChoice chosen) {
        choice = chosen;
    }

    Optional<RestoreChoice> choice() {
        return Optional.ofNullable(choice);
    }

    boolean isPlanning() {
        return isPlanning;
    }

    RestoreStage.Activity activity() {
        return new RestoreStage.Activity(
                begun(),
                done.get(),
                expected.get(),
                Optional.ofNullable(wave),
                Optional.ofNullable(waiting),
                writtenBytes,
                expectedBytes);
    }

    @Override
    public void onWave(Wave next) {
        wave = next;
        waiting = null;
    }

    @Override
    public void onWait(Reason what) {
        waiting = what;
    }

    @Override
    public void onDataWritten(long bytes, long total) {
        writtenBytes = bytes;
        expectedBytes = total;
    }

    @Override
    public void onResult(Outcome outcome) {
        done.incrementAndGet();
        waiting = null;
    }

    @Override
    public void step(long bytes) {
        done.incrementAndGet();
    }

    @Override
    public void expect(long objects) {
        expected.addAndGet(objects);
    }
}
