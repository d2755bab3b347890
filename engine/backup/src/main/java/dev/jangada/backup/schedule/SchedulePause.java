package dev.jangada.backup.schedule;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.files.PrivateFiles;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A period without scheduled runs. It stays known after its end, because the last backup is old until the next run.
 *
 * @param changed when the user paused or resumed; of two records, the later one counts
 */
public record SchedulePause(Instant from, Instant until, Instant changed) {
    /** A forgotten pause must not leave a cluster unprotected for long. */
    public static final Duration MAX_LENGTH = Duration.ofDays(7);

    /** A pause that begins in the future was dated by a wrong clock, and does not count. */
    public boolean isActive(Instant now) {
        return now.isBefore(until) && !TrustedTime.at(now).isAhead(changed);
    }

    /** Allows results to become as old as the pause makes them, unless they were too old before it. */
    public AgeLimit extend(AgeLimit usual) {
        return time -> time.isBefore(until) && !usual.isExceeded(time, from)
                ? Duration.between(time, until).plus(usual.of(until))
                : usual.of(time);
    }

    public ObjectNode json() {
        return Json.object()
                .put("from", from.toString())
                .put("until", until.toString())
                .put("changedAt", changed.toString());
    }

    /** Reads {@link #json}; empty if it is something else. */
    public static Optional<SchedulePause> of(JsonNode json) {
        try {
            return Optional.of(new SchedulePause(
                    Instant.parse(json.path("from").asText()),
                    Instant.parse(json.path("until").asText()),
                    Instant.parse(json.path("changedAt").asText())));
        } catch (DateTimeException damaged) {
            return Optional.empty();
        }
    }

    /** The record that counts. */
    public static Optional<SchedulePause> later(Optional<SchedulePause> one, Optional<SchedulePause> other) {
        return Stream.concat(one.stream(), other.stream()).max(Comparator.comparing(SchedulePause::changed));
    }

    /** Reads the record of this machine. Without a readable one, runs go on. */
    public static Optional<SchedulePause> read(Path stateFolder, String cluster) {
        try {
            return of(Json.mapper().readTree(Files.readAllBytes(file(stateFolder, cluster))));
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    /**
     * Writes the record of this machine.
     *
     * @throws Problem if that fails
     */
    public void write(Path stateFolder, String cluster) {
        try {
            PrivateFiles.createDirectories(RunStatusFile.folder(stateFolder));
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, ScheduleMessage.CANNOT_WRITE, stateFolder, FileFailure.reason(e));
        }
        ScheduleOutput.writePrivate(file(stateFolder, cluster), Json.bytes(json().put("formatVersion", 1)));
    }

    private static Path file(Path stateFolder, String cluster) {
        return RunStatusFile.folder(stateFolder).resolve(UnitFiles.name(cluster) + "@pause.json");
    }
}
