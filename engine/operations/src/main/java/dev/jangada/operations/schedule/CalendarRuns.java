package dev.jangada.operations.schedule;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.fleet.FleetSchedule;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.settings.ScheduleSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells when the backup of the cluster is due, if the timer starts more often than {@code schedule.calendar} says. */
final class CalendarRuns {

    private final Cluster cluster;
    private final String name;
    private final RunStatusFile status;

    /** Its time is the last start. The status file is written only at the end, and not at all if the run is killed. */
    private final Path started;

    CalendarRuns(Cluster cluster) {
        this.cluster = cluster;
        this.name = cluster.backups().requireClusterName();
        this.status = RunStatusFile.in(cluster.stateFolder(), name);
        this.started = status.path().resolveSibling(status.path().getFileName() + ".started");
    }

    /** Not later than now if it is due. */
    Instant nextStart() {
        Instant now = cluster.clock().instant();
        return afterLocalRun().or(() -> newestBackup(now).map(this::after)).orElse(now);
    }

    /** The start that follows the last one on this machine. A date in the future comes from a wrong clock, and delays nothing. */
    Optional<Instant> afterLocalRun() {
        Instant now = cluster.clock().instant();
        return Stream.concat(noted().stream(), PartRunner.lastStatus(status).map(RunStatus::begun).stream())
                .filter(time -> !time.isAfter(now))
                .max(Comparator.naturalOrder())
                .map(this::after);
    }

    private Instant after(Instant last) {
        String calendar = cluster.member()
                .map(member -> FleetSchedule.calendar(member, cluster.user().folders()))
                .orElse(cluster.settings().schedule().calendar());
        return ScheduleSettings.nextStart(calendar, last);
    }

    private Optional<Instant> noted() {
        try {
            return Optional.of(Files.getLastModifiedTime(started).toInstant());
        } catch (IOException never) {
            return Optional.empty();
        }
    }

    /** A Pod has no files from the run before. */
    private Optional<Instant> newestBackup(Instant now) {
        try (Repository repository = cluster.repository().open()) {
            return new Backups(repository)
                    .list(Optional.of(name)).stream()
                            .filter(backup -> backup.holds() != Backup.Holds.PART
                                    && !backup.time().isAfter(now))
                            .map(Backup::time)
                            .max(Comparator.naturalOrder());
        } catch (Problem reportedByTheRun) {
            return Optional.empty();
        }
    }

    void noteStart() {
        Path folder = RunStatusFile.folder(cluster.stateFolder());
        try {
            PrivateFiles.createDirectories(folder);
            Files.setLastModifiedTime(
                    Files.write(started, new byte[0]),
                    FileTime.from(cluster.clock().instant()));
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, PartMessage.STATE_DIRECTORY, folder, FileFailure.reason(e));
        }
    }
}
