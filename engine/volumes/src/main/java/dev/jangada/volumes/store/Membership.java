package dev.jangada.volumes.store;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * How a volume backup relates to the others of its namespace and run.
 *
 * @param group the part of the namespace that an annotation names; empty for the rest
 * @param isStandby whether its Pod followed the database of another
 * @param isIdle whether nothing wrote to it while its group was copied, so that it fits to the copies that were stored before it
 * @param instant the same for all volumes whose Pods were frozen at once. It is when that pause was requested
 */
public record Membership(String group, boolean isStandby, boolean isIdle, Optional<Instant> instant) {

    /** What is known of dumps, and of the backups of earlier releases. */
    public static final Membership NONE = new Membership("", false, false, Optional.empty());

    /** The fields that differ from {@link #NONE}, for tags and JSON. */
    SortedMap<String, String> fields() {
        var fields = new TreeMap<>(Map.of(
                "group",
                group,
                "standby",
                isStandby ? "true" : "",
                "idle",
                isIdle ? "true" : "",
                "instant",
                instant.map(Instant::toString).orElse("")));
        fields.values().removeIf(String::isEmpty);
        return fields;
    }

    static Membership of(Function<String, Optional<String>> field) {
        return new Membership(
                field.apply("group").orElse(""),
                field.apply("standby").isPresent(),
                field.apply("idle").isPresent(),
                field.apply("instant").map(Instant::parse));
    }
}
