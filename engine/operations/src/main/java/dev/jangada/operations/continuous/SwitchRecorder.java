package dev.jangada.operations.continuous;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.RecorderSwitch;
import dev.jangada.backup.record.RecorderMetrics;
import dev.jangada.backup.record.RecorderState;
import dev.jangada.backup.schedule.RecorderUnit;
import dev.jangada.backup.schedule.Systemd;
import dev.jangada.backup.schedule.UnitOptions;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Switches continuous backup on or off. While it is on, a recorder that stores nothing is a failure, and its last moments do not expire.
 * This neither starts nor stops a recorder.
 *
 * @param name the name of the cluster's backups
 * @param repository stays open; the caller closes it
 */
public record SwitchRecorder(Cluster cluster, String name, Repository repository) {

    /** What {@link #off} has found. */
    public enum Result {
        /** Continuous backup was not on. */
        WAS_NOT_ON,
        SWITCHED_OFF,
        /** It is switched off, but changes were stored a moment ago. A recorder that still runs switches it on again. */
        WAS_RECORDING
    }

    /**
     * States that a recorder should be running, so that one that never starts is noticed.
     *
     * @throws Problem if the storage cannot hold its changes
     */
    public void on() {
        requireStorage(repository);
        RecorderSwitch.switchOn(repository, name);
    }

    static void requireStorage(Repository repository) {
        repository.recent().checkSupport().ifPresent(reason -> {
            throw reason;
        });
    }

    /** Returns why a cluster's repository cannot hold the changes of a recorder; empty if it can, or cannot be opened now. */
    public static Optional<Problem> obstacle(Cluster cluster) {
        try {
            // Only REST servers differ in this, and other repositories need not be opened.
            if (!(cluster.repository().location() instanceof RepositoryLocation.Rest)) {
                return Optional.empty();
            }
            try (Repository repository = cluster.repository().open()) {
                return repository.recent().checkSupport();
            }
        } catch (Problem reportedByTheRecorder) {
            return Optional.empty();
        }
    }

    /** Ends the alarms about a recorder that was stopped on purpose, and lets its changes expire. */
    public Result off() {
        ChangeLog log = ChangeLog.open(repository, name);
        if (RecorderSwitch.of(log) != RecorderSwitch.ON) {
            return Result.WAS_NOT_ON;
        }
        switchOff(log);
        new StatusPublisher(cluster, name, repository, cluster.clock()).refresh();
        Instant recently = cluster.clock().instant().minus(RecorderState.MAX_DELAY);
        return log.storedUpTo().filter(end -> end.time().isAfter(recently)).isPresent()
                ? Result.WAS_RECORDING
                : Result.SWITCHED_OFF;
    }

    /**
     * Stores what the settings say; a scheduled run does that first. Without {@code schedule.expectRecorder}, a ping URL or an installed unit
     * for the recorder means on, unless the user has switched it off.
     */
    public void applySettings() {
        Optional<Boolean> expected = cluster.settings().schedule().expectsRecorder();
        if (expected.orElse(false)) {
            on();
        } else if (expected.isPresent()) {
            ChangeLog log = ChangeLog.open(repository, name);
            if (RecorderSwitch.of(log) == RecorderSwitch.ON) {
                switchOff(log);
            }
        } else if (isConfigured() && RecorderSwitch.of(ChangeLog.open(repository, name)) != RecorderSwitch.OFF) {
            on();
        }
    }

    private boolean isConfigured() {
        String unit =
                RecorderUnit.file(cluster.member().map(FleetMember::unitName).orElse(name));
        return cluster.settings().notifications().recorderPingUrlFile().isPresent()
                || Stream.of(UnitOptions.Scope.values())
                        .flatMap(scope -> Systemd.here(scope, cluster.user().folders()).stream())
                        .anyMatch(systemd -> Files.exists(systemd.directory().resolve(unit)));
    }

    private void switchOff(ChangeLog log) {
        RecorderSwitch.switchOff(log);
        deleteMetrics(cluster);
    }

    /** Deletes the metrics of a recorder that was stopped on purpose, so that no alert about it fires. */
    public static void deleteMetrics(Cluster cluster) {
        cluster.settings().metricsTextfile().map(RecorderMetrics::file).ifPresent(file -> {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                cluster.notices().warn(RecordMessage.RECORDER_METRICS_STAY, file, FileFailure.reason(e));
            }
        });
    }
}
