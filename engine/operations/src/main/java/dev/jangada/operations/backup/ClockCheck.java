package dev.jangada.operations.backup;

import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.restore.target.RestoreTarget;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Compares this machine's clock with that of the API server, because a backup from the future makes all others look old. */
public final class ClockCheck {

    private static final Duration MAX_CLOCK_LEAD = Duration.ofHours(1);

    private ClockCheck() {}

    /** The warning for a new backup; empty if the clocks agree, or the server does not report its time. */
    static Optional<Problem> against(LiveSource api, Clock clock) {
        try {
            return new RestoreTarget(api).now().flatMap(server -> compare(clock.instant(), server.time()));
        } catch (Problem reportedByTheBackup) {
            return Optional.empty();
        }
    }

    static Optional<Problem> compare(Instant here, Instant server) {
        return here.isAfter(server.plus(MAX_CLOCK_LEAD))
                ? Optional.of(new Problem(
                        ExitCode.DONE, BackupMessage.CLOCK_AHEAD, here.truncatedTo(ChronoUnit.SECONDS), server))
                : Optional.empty();
    }

    /** The warning of a backup that was made while the clock was ahead. */
    public static Optional<Problem> warningIn(BackupManifest manifest) {
        return manifest.warnings().stream()
                .filter(warning -> warning.message() == BackupMessage.CLOCK_AHEAD
                        || warning.message() == BackupMessage.RECORDED_CLOCK_AHEAD)
                .findFirst();
    }
}
