package dev.jangada.backup.status;

import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.metrics.PrometheusText;
import dev.jangada.backup.schedule.ScheduleOutput;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;

/** The metrics of drills, which are the same from scheduled runs and from {@code jangada serve}. */
public final class DrillMetrics {

    private DrillMetrics() {}

    /**
     * Replaces the file of the drills. It is beside that of scheduled runs, which are over before a drill begins.
     *
     * @param textfile the file of scheduled runs
     * @throws dev.jangada.problem.Problem if it cannot be written
     */
    public static void write(String cluster, DrillStatus drills, Path textfile) {
        var out = new PrometheusText(cluster);
        add(drills, out);
        out.gauge(
                        "jangada_restore_last_success_timestamp_seconds",
                        "When a restore, test restore or drill last succeeded; 0 for never.")
                .sample(lastPassed(drills), "kind", Evidence.Kind.DRILL.word());
        ScheduleOutput.writePublic(file(textfile), out.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** The file beside that of scheduled runs. */
    public static Path file(Path textfile) {
        return ScheduleOutput.metricsFile(textfile, "drill");
    }

    /** Adds the metrics. */
    public static void add(DrillStatus drills, PrometheusText out) {
        out.gauge("jangada_drill_last_passed_timestamp_seconds", "When the last drill that passed began; 0 for never.")
                .sample(lastPassed(drills));
        drills.lastPassed()
                .ifPresent(drill -> out.gauge("jangada_drill_duration_seconds", "How long that drill took.")
                        .sample(drill.took().toMillis() / 1000.0));
        drills.maxAge()
                .ifPresent(limit -> out.gauge(
                                "jangada_drill_max_age_seconds", "The maximum age of that drill, from the settings.")
                        .sample(limit.toSeconds()));
        out.gauge("jangada_drill_failed", "Whether a backup failed its drill, and no newer one has passed.")
                .sample(drills.failed().isPresent() ? 1 : 0);
        out.gauge("jangada_drill_not_run", "Whether the last drill could not run.")
                .sample(drills.notRun().isPresent() ? 1 : 0);
    }

    private static Instant lastPassed(DrillStatus drills) {
        return drills.lastPassed().map(EvidenceEntry::begun).orElse(Instant.EPOCH);
    }
}
