package dev.jangada.volumes.follow;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.wal.ControlFile;
import dev.jangada.volumes.wal.Timelines;
import dev.jangada.volumes.wal.WalBatch;
import dev.jangada.volumes.wal.WalDirectory;
import dev.jangada.volumes.wal.WalEnd;
import dev.jangada.volumes.wal.WalSpan;
import dev.jangada.volumes.wal.WalStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Stores the new log of the server on one PVC. The server's own files are the only buffer. For one thread. */
public final class LogFollower {

    /** How often a server without new records is confirmed. */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(30);

    /** An asynchronous commit reaches the file within 600 ms by default. */
    private static final Duration WRITE_DELAY = Duration.ofSeconds(1);

    /** What a poll has found. */
    public enum Result {
        /** The server is a standby, or has not got further than its crash recovery. */
        NO_PRIMARY,
        UP_TO_DATE,
        /** There is more to read at once. */
        BEHIND
    }

    private final VolumeName volume;
    private final StreamEnds ends;
    private final Clock clock;
    private final Consumer<Instant> onGap;

    /** Only a standby continues another server. A copy has the same identifier and history, and is a database of its own. */
    private boolean wasStandby;

    private boolean seemedLost;
    private int expectedBytes;

    /** @param onGap receives the start of each gap in the log, except after the restore of a moment */
    public LogFollower(VolumeName volume, boolean wasStandby, StreamEnds ends, Clock clock, Consumer<Instant> onGap) {
        this.volume = volume;
        this.wasStandby = wasStandby;
        this.ends = ends;
        this.clock = clock;
        this.onGap = onGap;
    }

    /** Whether the next poll needs much memory. */
    boolean isBusy() {
        return expectedBytes > WalBatch.USUAL_BYTES / 16;
    }

    /**
     * Reads and stores one batch.
     *
     * @throws Problem if the server cannot be followed, or the repository fails
     */
    public Result poll(ServerFiles server) {
        Instant now = Collections.min(List.of(server.time(), clock.instant().truncatedTo(ChronoUnit.MILLIS)))
                .minus(WRITE_DELAY);
        ControlFile control = server.control();
        if (control.isStandby() || control.isInCrashRecovery()) {
            wasStandby |= control.isStandby();
            return Result.NO_PRIMARY;
        }
        if (control.isMinimal()) {
            throw new Problem(ExitCode.FAILED, FollowMessage.WAL_LEVEL_MINIMAL, server.name());
        }
        WalDirectory log = server.log(control);
        List<String> ended = server.endedStreams();
        Optional<StreamEnds.End> own =
                ends.of(volume).filter(end -> end.stream().system() == control.system());
        Optional<StreamEnds.End> end = own.filter(
                        same -> same.stream().timelines().current() == control.timeline()
                                && !ended.contains(same.stream().id()))
                .or(() -> afterPromotion(server, control, own)
                        .filter(next ->
                                next.stream().parent().filter(ended::contains).isEmpty()));
        if (end.isPresent()) {
            Optional<Result> result = extend(end.get(), log, control, now, !end.equals(own));
            // A single failed read must not cost the stream, and neither must pg_rewind, which runs after a shutdown.
            boolean isLost = result.isEmpty() && seemedLost && control.isInProduction();
            seemedLost = result.isEmpty();
            if (!isLost) {
                return result.orElse(Result.NO_PRIMARY);
            }
        }
        if (!control.isInProduction()) {
            return Result.NO_PRIMARY;
        }
        var stream = new WalStream(
                WalStream.newId(),
                volume,
                control.system(),
                control.segmentBytes(),
                server.timelines(control.timeline()),
                control.redo(),
                now,
                Optional.empty());
        Result result = extend(
                        new StreamEnds.End(stream, WalSpan.first(WalEnd.at(stream.start()), now)),
                        log,
                        control,
                        now,
                        true)
                .orElseThrow(() -> new Problem(ExitCode.FAILED, FollowMessage.WAL_NOT_READABLE, server.name()));
        seemedLost = false;
        end.or(() -> own)
                .filter(lost -> !ended.contains(lost.stream().id()))
                .ifPresent(lost -> onGap.accept(lost.span().until()));
        return result;
    }

    /** The beginning of a stream that continues the last primary, if the timeline of the server comes from that. */
    private Optional<StreamEnds.End> afterPromotion(
            ServerFiles server, ControlFile control, Optional<StreamEnds.End> own) {
        Timelines timelines = server.timelines(control.timeline());
        return (wasStandby ? ends.lastPrimary(volume.namespace(), control.system()) : own)
                .flatMap(parent -> Optional.ofNullable(
                                timelines.ends().get(parent.stream().timelines().current()))
                        .filter(fork -> fork > parent.stream().start())
                        .map(fork -> {
                            // The former primary can have records that never reached this server.
                            WalEnd start = fork < parent.span().to()
                                    ? WalEnd.at(fork)
                                    : parent.span().end();
                            Instant began = Collections.max(List.of(
                                    parent.span().until(), parent.stream().began()));
                            return new StreamEnds.End(
                                    new WalStream(
                                            WalStream.newId(),
                                            volume,
                                            control.system(),
                                            control.segmentBytes(),
                                            timelines,
                                            start.position(),
                                            began,
                                            Optional.of(parent.stream().id())),
                                    WalSpan.first(start, began));
                        }));
    }

    /**
     * Stores what follows the end of a stream.
     *
     * @param isNew whether nothing of it is stored yet, so that it needs a record
     * @return empty if the log of the server does not continue it
     */
    private Optional<Result> extend(
            StreamEnds.End end, WalDirectory log, ControlFile control, Instant now, boolean isNew) {
        WalSpan last = end.span();
        WalBatch batch = WalBatch.after(last, log, expectedBytes);
        WalSpan span = batch.span();
        // A segment that has ended can be recycled at once. Then only the next record shows that the history is the
        // same.
        boolean isSame = last.end().record() == 0
                || last.end().isIn(log)
                || (!span.isEmpty() && last.to() % log.segmentBytes() == 0 && control.redo() >= last.to());
        if (!isSame || (span.isEmpty() && (isNew || control.redo() > last.to()))) {
            return Optional.empty();
        }
        // The server has a record that this has not understood, if its checkpoint is later.
        boolean isComplete = batch.isLast() && control.checkpoint() < span.to();
        Instant lastCommit = span.newestCommit().truncatedTo(ChronoUnit.MILLIS).minus(WRITE_DELAY);
        span = span.confirmed(isComplete || now.isBefore(lastCommit) ? now : lastCommit);
        if (!span.isEmpty() || Duration.between(last.until(), span.until()).compareTo(IDLE_INTERVAL) >= 0) {
            ends.store(end.stream(), span, batch.bytes());
        }
        wasStandby = false;
        expectedBytes = batch.bytes().length + batch.bytes().length / 4;
        return Optional.of(batch.isLast() || span.isEmpty() ? Result.UP_TO_DATE : Result.BEHIND);
    }
}
