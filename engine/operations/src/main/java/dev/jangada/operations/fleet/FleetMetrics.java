package dev.jangada.operations.fleet;

import dev.jangada.backup.metrics.PrometheusText;
import dev.jangada.operations.fleet.document.StatusDocument;
import java.util.Comparator;
import java.util.List;

/** The overview for Prometheus. The label {@code cluster} is the name in the fleet, and unknown values have no sample. */
public final class FleetMetrics {
    private FleetMetrics() {}

    /** The metrics in the format {@link PrometheusText#TYPE}. */
    public static String text(Overview overview) {
        var text = new PrometheusText("");
        add(overview, text);
        return text.toString();
    }

    /** Adds the metrics to others. */
    public static void add(Overview overview, PrometheusText text) {
        overview.clusters().stream()
                .sorted(Comparator.comparing(MemberStatus::name))
                .forEach(row -> add(text.cluster(row.name()), row));
    }

    /** Adds clusters whose status is still being read, as unknown. A cluster without samples would raise no alert. */
    public static void addPending(List<String> names, PrometheusText text) {
        names.forEach(name -> addHealth(text.cluster(name), Health.UNKNOWN));
    }

    private static void addHealth(PrometheusText text, Health current) {
        text.gauge("jangada_fleet_health", "1 for the state that the cluster is in, 0 for the others.");
        for (Health health : Health.values()) {
            text.sample(current == health ? 1 : 0, "state", health.code());
        }
    }

    private static void add(PrometheusText text, MemberStatus row) {
        addHealth(text, row.health());
        row.protection().addMetrics(text);
        text.gauge("jangada_fleet_authenticated", "1 if the status was checked with the repository's key.")
                .sample(row.isAuthenticated() ? 1 : 0);
        row.document()
                .flatMap(StatusDocument::lastStart)
                .ifPresent(time -> text.gauge(
                                "jangada_fleet_last_run_timestamp_seconds", "When a scheduled run last started.")
                        .sample(time));
        row.lastGoodBackup()
                .ifPresent(time -> text.gauge(
                                "jangada_fleet_last_good_backup_timestamp_seconds",
                                "The newest complete backup that is not known to be damaged.")
                        .sample(time));
        row.lastPassedDrill()
                .ifPresent(time -> text.gauge(
                                "jangada_fleet_last_passed_drill_timestamp_seconds", "The newest drill that passed.")
                        .sample(time));
        row.certificateExpiry()
                .ifPresent(time -> text.gauge(
                                "jangada_fleet_certificate_expiry_timestamp_seconds",
                                "The earliest expiry of a certificate.")
                        .sample(time));
        row.recorderLag()
                .ifPresent(lag -> text.gauge("jangada_fleet_recorder_lag_seconds", "How far the recorder is behind.")
                        .sample(lag.toSeconds()));
        row.jangadaVersion()
                .ifPresent(version -> text.gauge("jangada_fleet_info", "The versions that were last reported.")
                        .sample(
                                1,
                                "version",
                                version,
                                "kubernetes_version",
                                row.kubernetesVersion().orElse("")));
    }
}
