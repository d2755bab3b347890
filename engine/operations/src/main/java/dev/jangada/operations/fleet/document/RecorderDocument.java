package dev.jangada.operations.fleet.document;

import java.time.Duration;
import java.time.Instant;

/**
 * What a recorder reports in {@code status/recorder.json}. It is a separate file, so that it never overwrites the result of a run.
 *
 * @param written when it was written, by the recorder's clock
 * @param storedUpTo the time up to which all changes were stored then
 */
public record RecorderDocument(String cluster, Instant written, String tool, Instant storedUpTo) {
    /** The name of the file in {@code status/}. */
    public static final String FILE = "recorder.json";

    /** How often a recorder reports. Each report is a new version in a versioned bucket. */
    public static final Duration INTERVAL = Duration.ofMinutes(5);

    /** The lag that the recorder reported or, if it has missed a report, the time since the last change that is known to be stored. */
    public Duration lag(Instant now) {
        boolean isSilent = written.isBefore(now.minus(INTERVAL.multipliedBy(2)));
        Duration lag = Duration.between(storedUpTo, isSilent ? now : written);
        return lag.isNegative() ? Duration.ZERO : lag;
    }

    /** The stored form. */
    public String json() {
        return DocumentJson.begin(cluster, written, tool)
                .put("storedUpTo", storedUpTo.toString())
                .toString();
    }

    public static RecorderDocument parse(String text) {
        return DocumentJson.parse(
                text,
                FILE,
                json -> new RecorderDocument(
                        DocumentJson.text(json.path("cluster")),
                        DocumentJson.time(json.path("writtenAt")),
                        DocumentJson.text(json.path("tool")),
                        DocumentJson.time(json.path("storedUpTo"))));
    }
}
