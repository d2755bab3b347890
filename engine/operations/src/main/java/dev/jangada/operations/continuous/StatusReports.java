package dev.jangada.operations.continuous;

import dev.jangada.backup.record.RecorderListener;
import dev.jangada.backup.record.RecorderState;
import dev.jangada.concurrent.Background;
import dev.jangada.operations.fleet.FleetMessage;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.operations.fleet.document.RecorderDocument;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Writes the recorder's status document for the fleet overview, on a thread of its own, so that slow storage delays no tick. */
final class StatusReports implements RecorderListener, AutoCloseable {
    private final StatusPublisher publisher;
    private @Nullable Background<Boolean> report;
    private Instant reported = Instant.EPOCH;
    private final AtomicReference<Optional<Instant>> incident = new AtomicReference<>(Optional.empty());
    private boolean wasUpToDate;
    private volatile boolean hasWarned;

    StatusReports(StatusPublisher publisher) {
        this.publisher = publisher;
    }

    /** Reports a mass deletion with the next tick. */
    synchronized void incident(Instant started) {
        incident.set(Optional.of(started));
        reported = Instant.EPOCH;
    }

    @Override
    public synchronized void tick(RecorderState state) {
        boolean hasCaughtUp = state.isUpToDate() && !wasUpToDate;
        boolean isDue = Duration.between(reported, state.now()).abs().compareTo(RecorderDocument.INTERVAL) >= 0;
        if (state.storedUpTo().isEmpty() || !(isDue || hasCaughtUp) || (report != null && !report.isDone())) {
            return;
        }
        close();
        reported = state.now();
        wasUpToDate = state.isUpToDate();
        report = Background.start(() -> write(state.storedUpTo().orElseThrow().time(), state.isUpToDate()));
    }

    /** A recorder that is behind has already reported why it cannot write. */
    private boolean write(Instant storedUpTo, boolean isUpToDate) {
        try {
            publisher.repository().requireSame();
            publisher.recorded(storedUpTo);
            Objects.requireNonNull(incident.getAndSet(Optional.empty())).ifPresent(publisher::incident);
            hasWarned = false;
        } catch (Problem problem) {
            if (isUpToDate && !hasWarned && !Thread.currentThread().isInterrupted()) {
                publisher.cluster().notices().warn(FleetMessage.STATUS_NOT_SAVED, problem);
                hasWarned = true;
            }
        }
        return true;
    }

    @Override
    public synchronized void close() {
        if (report != null) {
            report.close();
            report = null;
        }
    }
}
