package dev.jangada.volumes.backup;

import dev.jangada.concurrent.Watched;
import dev.jangada.filetree.capture.Amendment;
import dev.jangada.hosts.CommandResult;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.database.DatabaseContainer;
import dev.jangada.volumes.database.DatabaseMessage;
import dev.jangada.volumes.database.PostgresBackupMode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Copies the volumes of a PostgreSQL server in its backup mode, which needs no pause however much it writes. */
record PostgresCopy(RunContext run, DatabaseContainer server, Map<String, VolumeCopy> volumes) {

    /**
     * Reads the files once more in backup mode, and then the log.
     *
     * @return the volumes that have files of the server
     * @throws Problem if that fails; all volumes then have the data that they had
     */
    List<VolumeCopy> read() {
        Map<VolumeCopy, VolumeCopy.Reading> before =
                volumes.values().stream().collect(Collectors.toMap(copy -> copy, VolumeCopy::reading));
        try (var mode = new PostgresBackupMode(run.api().live(), server)) {
            PostgresBackupMode.Directories directories = mode.start(this::isCopied);
            List<VolumeCopy> parts =
                    directories.all().stream().map(this::volumeOf).distinct().toList();
            DatabaseContainer.ClaimPath data = directories.data();
            Watched.by(mode::check).run(() -> {
                parts.forEach(VolumeCopy::readFiles);
                if (directories.isStandby()) {
                    // A standby's backup ends at the position in this file, so it is read after all others.
                    amend(data, new Amendment.Reread(List.of(data.resolve("global/pg_control")), Map.of()));
                }
            });
            String label = mode.stop();
            Map<String, String> labelFile = Map.of(data.resolve("backup_label"), label);
            DatabaseContainer.ClaimPath log = directories.log();
            Watched.by(mode::check).run(() -> {
                boolean isOneVolume = log.claim().equals(data.claim());
                amend(log, new Amendment.Reread(List.of(log.path()), isOneVolume ? labelFile : Map.of()));
                if (!isOneVolume) {
                    amend(data, new Amendment.Reread(List.of(), labelFile));
                }
            });
            mode.requireLog();
            requireRead(data, data.resolve("backup_label"));
            requireRead(log, log.resolve(firstSegment(label)));
            return parts;
        } catch (Problem problem) {
            before.forEach(VolumeCopy::use);
            throw problem;
        }
    }

    private static String firstSegment(String label) {
        return Pattern.compile("\\(file (\\p{XDigit}{24})\\)")
                .matcher(label)
                .results()
                .findFirst()
                .map(found -> found.group(1))
                .orElse("-");
    }

    /** Shows that the paths of the container were mapped to the right place, and that no pattern excludes them. */
    private void requireRead(DatabaseContainer.ClaimPath directory, String path) {
        if (!volumeOf(directory).has(path)) {
            throw new Problem(
                    ExitCode.FAILED,
                    DatabaseMessage.BACKUP_MODE_OUTSIDE,
                    server.container().podName(),
                    CommandResult.printable(path));
        }
    }

    private boolean isCopied(DatabaseContainer.ClaimPath directory) {
        return volumes.containsKey(directory.claim());
    }

    private VolumeCopy volumeOf(DatabaseContainer.ClaimPath directory) {
        return Objects.requireNonNull(volumes.get(directory.claim()));
    }

    private void amend(DatabaseContainer.ClaimPath directory, Amendment amendment) {
        VolumeCopy copy = volumeOf(directory);
        copy.use(copy.amended(amendment));
    }
}
