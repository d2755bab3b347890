package dev.jangada.backup.evidence;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.LocalizedMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How quickly drills and restores have filled new volumes.
 *
 * @param samples newest first
 */
public record RestoreRates(List<Sample> samples) {

    public static final RestoreRates NONE = new RestoreRates(List.of());

    private static final int LAST_SAMPLES = 10;
    /** For less data, the time is mostly that of providing a volume. */
    private static final long ENOUGH_BYTES = 100_000_000;

    public RestoreRates {
        samples = List.copyOf(samples);
    }

    /** Data that was written to new volumes, and how long that took. */
    public record Sample(long bytes, Duration took) {}

    /**
     * How long it would take to restore some data.
     *
     * @param samples on how many measurements it rests
     */
    public record Estimate(long bytes, Duration time, int samples) {

        public LocalizedMessage text() {
            return LocalizedMessage.of(EvidenceMessage.RESTORE_ESTIMATE, time, new ByteSize.Argument(bytes), samples);
        }

        public ObjectNode json() {
            return Json.object()
                    .put("bytes", bytes)
                    .put("seconds", time.toSeconds())
                    .put("samples", samples);
        }
    }

    /** @param evidence of one cluster, oldest first */
    public static RestoreRates of(List<EvidenceEntry> evidence) {
        return new RestoreRates(evidence.reversed().stream()
                .flatMap(RestoreRates::samples)
                .filter(sample -> sample.bytes > 0)
                .toList());
    }

    private static Stream<Sample> samples(EvidenceEntry entry) {
        return Stream.concat(
                Stream.of(new Sample(entry.filledBytes(), entry.took())),
                entry.workloads().stream()
                        .flatMap(workload ->
                                workload.restore().map(took -> new Sample(workload.bytes(), took)).stream()));
    }

    /** Empty unless something has been restored that is large enough to compare. */
    public Optional<Estimate> estimate(long bytes) {
        List<Sample> last = samples.stream()
                .filter(sample -> sample.bytes >= Math.min(ENOUGH_BYTES, bytes / 10))
                .limit(LAST_SAMPLES)
                .toList();
        if (last.isEmpty() || bytes == 0) {
            return Optional.empty();
        }
        double millis =
                last.stream().mapToDouble(sample -> sample.took.toMillis()).sum();
        double restored = last.stream().mapToDouble(Sample::bytes).sum();
        // Seconds would claim a precision that it does not have.
        long minutes = Math.max(1, (long) Math.ceil(bytes / restored * millis / 60_000));
        return Optional.of(new Estimate(bytes, Duration.ofMinutes(minutes), last.size()));
    }
}
