package dev.jangada.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of {@code jangada.yaml}, with defaults for what the file leaves out. Paths are resolved.
 *
 * @param cluster the cluster and how to connect to it
 * @param hosts the hosts of the cluster
 * @param kubespray Kubespray, which installs the cluster
 * @param networks the networks around the cluster, and its planned size
 * @param repository the backup repository
 * @param selection the objects to back up
 * @param volumes the volume data to back up
 * @param retention the backups to keep
 * @param copies the repositories to which the backups are copied
 * @param schedule the scheduled runs
 * @param drill the drills
 * @param metricsTextfile the file for results as Prometheus metrics
 * @param serve the web pages
 * @param notifications the targets of notifications
 * @param incidents the deletions that are not incidents
 * @param onFailure the program to start after a failed run, with its arguments; empty for none
 */
public record Settings(
        ClusterSettings cluster,
        List<HostSettings> hosts,
        KubespraySettings kubespray,
        NetworkSettings networks,
        RepositorySettings repository,
        SelectionSettings selection,
        VolumeSettings volumes,
        RetentionSettings retention,
        List<CopySettings> copies,
        ScheduleSettings schedule,
        DrillSettings drill,
        Optional<Path> metricsTextfile,
        ServeSettings serve,
        NotifySettings notifications,
        IncidentSettings incidents,
        List<String> onFailure) {

    /** The settings that apply without a file. */
    public static final Settings DEFAULT = new SettingValues().settings();

    public Settings {
        hosts = List.copyOf(hosts);
        copies = List.copyOf(copies);
        onFailure = List.copyOf(onFailure);
    }

    /** How often the timer must start a run for the intervals of applications; empty if the runs of the calendar are enough. */
    public Optional<Duration> timerInterval() {
        return volumes.applications()
                .timerInterval(betweenVolumeRuns())
                .filter(_ -> volumes.enabled() && !schedule.copyOnly());
    }

    /** The longest time between two runs of the calendar that back up volumes. A shorter interval needs runs of its own. */
    public Duration betweenVolumeRuns() {
        // With "never", every interval is shorter.
        Duration every = volumes.every().every().orElse(ChronoUnit.MILLENNIA.getDuration());
        return Collections.max(List.of(schedule.longestInterval(), every));
    }

    /** The copy that has a name. */
    public Optional<CopySettings> copy(String name) {
        return copies.stream().filter(copy -> copy.name().equals(name)).findFirst();
    }

    /** The programs that these settings run, without their arguments. */
    public List<String> programs() {
        return Stream.concat(
                        Stream.of(
                                repository.passwordCommand(),
                                onFailure,
                                drill.check(),
                                cluster.etcd().snapshotCommand()),
                        copies.stream().map(copy -> copy.repository().passwordCommand()))
                .flatMap(words -> words.stream().limit(1))
                .toList();
    }
}
