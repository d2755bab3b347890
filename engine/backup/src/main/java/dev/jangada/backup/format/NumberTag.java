package dev.jangada.backup.format;

import java.util.List;
import java.util.OptionalLong;

/** The tags of a snapshot that have a number. */
public enum NumberTag {
    /** The position in the order of writing, from 1. Dates cannot tell the order if a clock was wrong. */
    SEQUENCE("jangada-sequence="),
    /** The number of objects that the cluster has had for some time. */
    USUAL_OBJECTS("jangada-usual-objects="),
    /** By how many seconds the date of the backup is known to be too late. */
    CLOCK_ERROR("jangada-clock-error="),
    /** By how many seconds the clock was ahead of the API server's when the user confirmed that it is right. */
    ACCEPTED_CLOCK_LEAD("jangada-accepted-clock-lead="),
    /** For how many seconds after its date a backup is {@link Pin pinned}. */
    KEEP_FOR("jangada-keep-for=");

    private final String prefix;

    NumberTag(String prefix) {
        this.prefix = prefix;
    }

    /** The tag with a value. */
    public String of(long value) {
        return prefix + value;
    }

    /** The value among the tags of a snapshot. */
    public OptionalLong in(List<String> tags) {
        for (String tag : tags) {
            if (tag.startsWith(prefix)) {
                try {
                    return OptionalLong.of(Long.parseLong(tag, prefix.length(), tag.length(), 10));
                } catch (NumberFormatException editedWithRestic) {
                    break;
                }
            }
        }
        return OptionalLong.empty();
    }

    /** The {@link #SEQUENCE} among tags; zero for a snapshot of a version that wrote none. */
    public static long sequence(List<String> tags) {
        return SEQUENCE.in(tags).orElse(0);
    }
}
