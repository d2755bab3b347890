package dev.jangada.backup.record;

import dev.jangada.backup.metrics.PrometheusText;
import dev.jangada.backup.schedule.ScheduleOutput;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;

/** The metrics of the recorder. */
public final class RecorderMetrics {

    private RecorderMetrics() {}

    /** The recorder's file for the node exporter, beside that of scheduled runs. */
    public static Path file(Path textfile) {
        return ScheduleOutput.metricsFile(textfile, "recorder");
    }

    /**
     * Replaces the recorder's file.
     *
     * @param textfile the file of scheduled runs
     * @throws dev.jangada.problem.Problem if it cannot be written
     */
    public static void write(String cluster, RecorderState state, Path textfile) {
        var out = new PrometheusText(cluster);
        addStoredUpTo(state.storedUpTo().map(end -> end.time()).orElse(Instant.EPOCH), out);
        out.gauge("jangada_recorder_spool_bytes", "The size of the recorded changes that wait for the repository.");
        out.sample(state.spooledBytes());
        out.gauge("jangada_recorder_behind", "Whether the recorder is behind, or cannot take a backup that it needs.");
        out.sample(state.behind().isPresent() ? 1 : 0);
        ScheduleOutput.writePublic(file(textfile), out.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Adds the one metric that both the recorder and the repository know. */
    public static void addStoredUpTo(Instant time, PrometheusText out) {
        out.gauge("jangada_recorder_stored_timestamp_seconds", "Up to when the changes of the cluster are stored.");
        out.sample(time);
    }
}
