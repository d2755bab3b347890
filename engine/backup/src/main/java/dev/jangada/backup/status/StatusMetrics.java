package dev.jangada.backup.status;

import dev.jangada.backup.metrics.PrometheusText;
import dev.jangada.backup.schedule.ScheduleOutput;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** The findings and the protection of a cluster as metrics, which are the same from scheduled runs and from {@code jangada serve}. */
public final class StatusMetrics {
    private StatusMetrics() {}

    /**
     * Replaces a file beside that of scheduled runs.
     *
     * @param textfile the file of scheduled runs
     * @throws dev.jangada.problem.Problem if it cannot be written
     */
    public static void write(ClusterStatus status, Path textfile) {
        var out = new PrometheusText(status.cluster());
        add(status, out);
        Path file = ScheduleOutput.metricsFile(textfile, "status");
        ScheduleOutput.writePublic(file, out.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Adds the metrics. */
    public static void add(ClusterStatus status, PrometheusText out) {
        out.gauge("jangada_status_findings", "How many findings of a kind jangada status has.");
        status.findings().stream()
                .collect(Collectors.groupingBy(
                        finding -> List.of(finding.severityWord(), finding.code()),
                        LinkedHashMap::new,
                        Collectors.counting()))
                .forEach((labels, count) -> out.sample(count, "severity", labels.getFirst(), "code", labels.getLast()));
        status.backups()
                .flatMap(backups -> backups.listed().complete())
                .flatMap(newest -> status.maxAge().map(limit -> limit.of(newest.time())))
                .ifPresent(limit -> out.gauge(
                                "jangada_backup_max_age_seconds",
                                "The maximum age of the newest complete backup, from the settings.")
                        .sample(limit.toSeconds()));
        status.protection().addMetrics(out);
    }
}
