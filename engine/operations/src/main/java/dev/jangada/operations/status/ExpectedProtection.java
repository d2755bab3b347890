package dev.jangada.operations.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.schedule.CopyStateFile;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.Systemd;
import dev.jangada.backup.schedule.UnitFiles;
import dev.jangada.backup.schedule.UnitOptions.Scope;
import dev.jangada.backup.status.ReportedRun;
import dev.jangada.backup.status.Setup;
import dev.jangada.backup.status.StatusRequest.BackupsReader;
import dev.jangada.backup.status.VolumeStatus;
import dev.jangada.kube.model.Json;
import dev.jangada.notify.outbox.Outbox;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.holds.Holds;
import dev.jangada.operations.notify.targets.Targets;
import dev.jangada.operations.volumestate.PendingHooks;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.settings.ScheduleSettings;
import dev.jangada.settings.Settings;
import dev.jangada.settings.VolumeSettings;
import dev.jangada.volumes.maintenance.VolumeStatusReader;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What the settings and the state of this machine say about the protection of a cluster. A status compares the repository with it.
 *
 * @param name the name that the cluster's backups have
 */
record ExpectedProtection(Cluster cluster, String name, Clock clock) {
    Optional<Duration> verifiedMaxAge() {
        ScheduleSettings schedule = cluster.settings().schedule();
        return schedule.verify().every().map(every -> schedule.maxAge().plus(every));
    }

    Setup setup() {
        Settings settings = cluster.settings();
        var targets = new Targets(settings.notifications(), cluster.user().environment());
        return new Setup(
                !targets.all().isEmpty(),
                targets.outbox(cluster, name, Locale.ENGLISH, clock).flatMap(Outbox::oldestUnsent),
                userWhoseTimerNeedsLogin(),
                settings.volumes().enabled()
                        ? Optional.of(RunStatusFile.ofVolumes(cluster.stateFolder(), name))
                        : Optional.empty(),
                new PendingHooks(cluster, name)::pods,
                copies());
    }

    private Setup.Copies copies() {
        Settings settings = cluster.settings();
        List<CopyStateFile> files = cluster.repository().copies().stream()
                .map(copy -> CopyStateFile.in(cluster.stateFolder(), name, copy.name()))
                .toList();
        // A backup is copied after its volumes.
        Duration volumes = settings.volumes().enabled() ? settings.volumes().timeout() : Duration.ZERO;
        return new Setup.Copies(files, settings.schedule().maxAge().plus(volumes), this::protectedUntil);
    }

    /** Only this machine knows it, because a status does not contact the copies. */
    private Optional<Instant> protectedUntil(String copy) {
        try {
            return RunStatusFile.ofCopy(cluster.stateFolder(), name, copy)
                    .read()
                    .flatMap(run -> run.result(Step.PROTECT))
                    .map(result -> result.numbers().get("protectedUntil"))
                    .map(Instant::ofEpochSecond);
        } catch (Problem replacedByTheNextRun) {
            return Optional.empty();
        }
    }

    private Optional<String> userWhoseTimerNeedsLogin() {
        String timer =
                UnitFiles.name(cluster.member().map(FleetMember::unitName).orElse(name)) + ".timer";
        return Systemd.here(Scope.USER, cluster.user().folders())
                .filter(systemd -> Files.exists(systemd.directory().resolve(timer)) && !Systemd.lingers())
                .map(_ -> System.getProperty("user.name"));
    }

    /** Reads the run from the status document; {@code docs/design} describes its fields. */
    private static Optional<ReportedRun> reportedRun(Repository repository, String name) {
        try {
            JsonNode json =
                    Json.mapper().readTree(repository.loadStatus("cluster.json").orElse("{}"));
            return json.optional("run")
                    .filter(_ -> json.path("cluster").asText().equals(name))
                    .map(run -> new ReportedRun(
                            Instant.parse(run.path("begunAt").asText()),
                            run.optional("failure")
                                    .map(failure -> failure.path("step").asText() + " ("
                                            + failure.path("code").asText() + ")")));
        } catch (Problem | IOException | DateTimeException reportedByTheFleet) {
            return Optional.empty();
        }
    }

    /** Adds to a reader what the settings expect of volumes, drills and locks. */
    BackupsReader reader(BackupsReader backups) {
        VolumeSettings volumes = cluster.settings().volumes();
        // The age of a run counts from its start, so the limit includes the time that the next one may take.
        Optional<Duration> maxAge = volumes.every()
                .every()
                .filter(_ -> volumes.enabled())
                .map(every -> cluster.settings().schedule().maxAge().plus(every).plus(volumes.timeout()));
        return new BackupsReader() {
            @Override
            public void read(Consumer<Repository> reader) {
                backups.read(reader);
            }

            @Override
            public VolumeStatus.Reader volumes() {
                return new VolumeStatusReader(name, maxAge);
            }

            @Override
            public Optional<ReportedRun> reportedRun(Repository repository) {
                return ExpectedProtection.reportedRun(repository, name);
            }

            @Override
            public List<Hold> holds(Repository repository, Map<Id, Snapshot> snapshots) {
                return Holds.list(repository, snapshots, name);
            }

            @Override
            public boolean expectsLocks() {
                return cluster.repository().locksFiles();
            }

            // One drill may be missed, or spent on an older backup that fails.
            @Override
            public Optional<Duration> drillMaxAge() {
                Settings settings = cluster.settings();
                return settings.drill()
                        .interval()
                        .map(every ->
                                every.multipliedBy(2).plus(settings.schedule().maxAge()));
            }
        };
    }
}
