package dev.jangada.volumes.wal;

import dev.jangada.volumes.store.Tags;
import dev.jangada.volumes.store.VolumeName;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The log of one primary, read without a gap and on one timeline. A restore makes a server use the same LSNs for other records, so only
 * the random ID names a history.
 *
 * @param volume the PVC with the data directory
 * @param system PostgreSQL's system identifier
 * @param start the LSN of its first byte
 * @param began the first moment that it answers
 * @param parent the stream that has the log before the start, if this one has begun with a promotion
 */
public record WalStream(
        String id,
        VolumeName volume,
        long system,
        int segmentBytes,
        Timelines timelines,
        long start,
        Instant began,
        Optional<String> parent) {

    /** A file in the data directory with the IDs of the streams that a restore has ended. */
    public static final String ENDED_FILE = "jangada_restored";

    static final String TAG = "jangada-wal";

    private static final int FORMAT_VERSION = 1;

    public static String newId() {
        return HexFormat.of().toHexDigits(UUID.randomUUID().getLeastSignificantBits());
    }

    /** What a snapshot or a recent file says about itself. No tag has a space. */
    List<String> tags(WalSpan span) {
        var tags = new ArrayList<>(List.of(
                TAG,
                Tags.tag("format", FORMAT_VERSION),
                Tags.tag("stream", id),
                Tags.tag("volume", volume),
                Tags.tag("system", system),
                Tags.tag("segment-bytes", segmentBytes),
                Tags.tag("timelines", timelines.text()),
                Tags.tag("start", start),
                Tags.tag("began", began),
                Tags.tag("span", span.text())));
        parent.ifPresent(earlier -> tags.add(Tags.tag("parent", earlier)));
        return tags;
    }

    /** Empty for the tags of anything else, and of a later format. */
    public static Optional<WalStream> of(List<String> all) {
        var tags = new Tags(all);
        try {
            return all.contains(TAG) && tags.number("format") == FORMAT_VERSION
                    ? VolumeName.parse(tags.text("volume"))
                            .map(volume -> new WalStream(
                                    tags.text("stream"),
                                    volume,
                                    tags.number("system"),
                                    (int) tags.number("segment-bytes"),
                                    Timelines.parse(tags.text("timelines")),
                                    tags.number("start"),
                                    Instant.parse(tags.text("began")),
                                    tags.find("parent")))
                    : Optional.empty();
        } catch (IllegalArgumentException | DateTimeException changedWithRestic) {
            return Optional.empty();
        }
    }
}
