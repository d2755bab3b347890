package dev.jangada.operations.continuous;

import dev.jangada.backup.record.RecorderListener;
import dev.jangada.backup.record.RecorderMessage;
import dev.jangada.backup.record.RecorderMetrics;
import dev.jangada.backup.record.RecorderState;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.notify.Notifier;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.PrintedTime;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;

/** Passes the state of the recorder on to notifications and to the node exporter. */
final class Monitoring implements RecorderListener {

    private static final int TICKS_PER_METRICS_FILE = 15;

    /** Their argument is the time up to which the changes before the gap are stored. */
    private static final Set<Message> GAP_WARNINGS =
            Set.of(RecorderMessage.RECORDER_GAP, RecorderMessage.RECORDER_NEW_TIMELINE);

    private final Cluster cluster;
    private final String name;
    private final Repository repository;
    private final Notifier notifier;
    private long ticks;
    private boolean hasWarned;

    Monitoring(Cluster cluster, String name, Repository repository, Notifier notifier) {
        this.cluster = cluster;
        this.name = name;
        this.repository = repository;
        this.notifier = notifier;
    }

    @Override
    public void tick(RecorderState state) {
        if (state.isUpToDate()) {
            notifier.recorderUpToDate();
        }
        state.behind().ifPresent(why -> notifier.recorderBehind(why.localized()));
        if (ticks++ % TICKS_PER_METRICS_FILE == 0) {
            cluster.settings().metricsTextfile().ifPresent(file -> writeMetrics(state, file));
        }
    }

    private void writeMetrics(RecorderState state, Path file) {
        try {
            RecorderMetrics.write(name, state, file);
            hasWarned = false;
        } catch (Problem problem) {
            // The signal that stops the recorder also closes this file.
            if (!hasWarned && !Thread.currentThread().isInterrupted()) {
                cluster.notices().warn(problem);
            }
            hasWarned = true;
        }
    }

    @Override
    public void warn(Problem warning) {
        if (GAP_WARNINGS.contains(warning.message())
                && warning.localized().arguments().getFirst() instanceof Instant from) {
            notifier.gap(from, LocalizedMessage.of(warning.message(), PrintedTime.of(from)));
        }
    }

    @Override
    public void folded() {
        notifier.checkBackups(repository);
    }
}
