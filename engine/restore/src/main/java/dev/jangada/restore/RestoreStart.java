package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import java.time.Instant;
import java.util.Optional;

/**
 * The moment at which a restore began, by the target's own clock. Objects that Jangada has written since belong to this
 * restore, older ones to another.
 *
 * @param time the target's time, to the second, as the timestamps in its objects are
 * @param revision the target's resourceVersion, which orders writes within that second; empty if unknown
 */
public record RestoreStart(Instant time, Optional<Long> revision) {

    /** A resourceVersion as a number; empty if it is none. */
    public static Optional<Long> revision(String resourceVersion) {
        return resourceVersion.matches("\\d{1,18}") ? Optional.of(Long.parseLong(resourceVersion)) : Optional.empty();
    }

    /**
     * Whether an object was written since the restore began.
     *
     * @param written the time of the write, as the object says it; empty counts as before
     */
    public boolean isBefore(Optional<Instant> written, KubeObject live) {
        boolean newer = revision.isEmpty()
                || revision(live.resourceVersion())
                        .filter(now -> now > revision.get())
                        .isPresent();
        return newer && written.filter(at -> !at.isBefore(time)).isPresent();
    }

    ObjectNode toJson() {
        ObjectNode json = Json.object().put("time", time.toString());
        revision.ifPresent(known -> json.put("resourceVersion", known.toString()));
        return json;
    }

    static RestoreStart of(JsonNode json) {
        return new RestoreStart(
                Instant.parse(json.path("time").asText()),
                revision(json.path("resourceVersion").asText("")));
    }
}
