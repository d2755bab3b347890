package dev.jangada.backup.status;

import dev.jangada.backup.metrics.PrometheusText;
import dev.jangada.backup.schedule.ScheduleOutput;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;

/** The metrics of volume backups, which are the same from scheduled runs and from {@code jangada serve}. */
public final class VolumeMetrics {

    private VolumeMetrics() {}

    /** The file beside that of scheduled runs, which are over before the volumes are. */
    public static Path file(Path textfile) {
        return ScheduleOutput.metricsFile(textfile, "volumes");
    }

    /**
     * Replaces the file of the volume backups.
     *
     * @param textfile the file of scheduled runs
     * @throws dev.jangada.problem.Problem if it cannot be written
     */
    public static void write(String cluster, VolumeStatus volumes, Path textfile) {
        var out = new PrometheusText(cluster);
        add(volumes, out);
        ScheduleOutput.writePublic(file(textfile), out.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Adds the metrics. */
    public static void add(VolumeStatus volumes, PrometheusText out) {
        out.gauge(
                "jangada_volumes_last_run_timestamp_seconds",
                "When the last run that tried all volumes began; 0 for never.");
        out.sample(volumes.newest().map(VolumeStatus.Run::started).orElse(Instant.EPOCH));
        volumes.maxAge()
                .ifPresent(limit -> out.gauge(
                                "jangada_volumes_max_age_seconds", "The maximum age of that run, from the settings.")
                        .sample(limit.toSeconds()));
        volumes.newest().ifPresent(run -> {
            out.gauge("jangada_volumes", "How many PVCs that run backed up.").sample(run.volumes());
            out.gauge("jangada_volumes_dumps", "How many database dumps that run stored.")
                    .sample(run.dumps());
            out.gauge("jangada_volumes_size_bytes", "The size of those PVCs and dumps.")
                    .sample(run.bytes());
            out.gauge("jangada_volumes_not_covered", "How many PVCs that run skipped.")
                    .sample(run.notCovered());
        });
        volumes.images().ifPresent(images -> {
            out.gauge("jangada_images", "How many container images that run stored.")
                    .sample(images.stored());
            out.gauge("jangada_images_missing", "How many container images it could not store.")
                    .sample(images.wanted() - images.stored());
        });
        out.gauge("jangada_volumes_run_failed", "Whether the last run stopped before it had tried all volumes.")
                .sample(volumes.failure().isPresent() ? 1 : 0);
        out.gauge("jangada_volumes_damaged", "Whether the last check found damaged volume data.")
                .sample(volumes.isDamaged() ? 1 : 0);
        out.gauge("jangada_volume_failed", "1 for each volume whose last backup failed.");
        volumes.gaps().keySet().forEach(name -> out.sample(1, "volume", name));
        out.gauge(
                "jangada_volume_unprotected",
                "1 for each volume whose database has neither a consistent copy nor a dump.");
        volumes.unprotected().keySet().forEach(name -> out.sample(1, "volume", name));
        if (!volumes.intervals().isEmpty()) {
            out.gauge(
                    "jangada_volume_last_backup_timestamp_seconds",
                    "When the newest backup of a volume with an interval of its own began; 0 for never.");
            volumes.intervals()
                    .forEach(each ->
                            out.sample(each.newest().orElse(Instant.EPOCH).getEpochSecond(), "volume", each.volume()));
            out.gauge("jangada_volume_max_age_seconds", "The age at which that backup has missed its interval.");
            volumes.intervals().forEach(each -> out.sample(each.maxAge().toSeconds(), "volume", each.volume()));
        }
    }
}
