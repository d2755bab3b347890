package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of one entry of a plan, as the journal records it.
 *
 * @param entry the entry's number in the plan
 * @param outcome what was done
 * @param written the object right after the write, if there is one
 * @param reason why the entry failed
 * @param warnings the server's warnings
 */
public record EntryResult(
        int entry, Outcome outcome, Optional<Written> written, Optional<Reason> reason, List<String> warnings) {

    public EntryResult {
        warnings = List.copyOf(warnings);
    }

    /**
     * The version of an object right after the write. An undo compares it with the live object to see that nobody has changed it since;
     * the plan's fingerprint does not have what admission has added.
     *
     * @param generation 0 for kinds that have none
     */
    public record Written(String uid, String resourceVersion, long generation) {

        static Written of(KubeObject object) {
            long generation = object.tree().path("metadata").path("generation").asLong();
            return new Written(object.uid(), object.resourceVersion(), generation);
        }

        static Optional<Written> of(JsonNode line) {
            return line.has("uid")
                    ? Optional.of(new Written(
                            line.path("uid").asText(),
                            line.path("resourceVersion").asText(),
                            line.path("generation").asLong()))
                    : Optional.empty();
        }

        /** Whether the live object is unchanged since the write, apart from its status. */
        public boolean matches(KubeObject live) {
            Written now = of(live);
            return uid.equals(now.uid)
                    && (resourceVersion.equals(now.resourceVersion)
                            || (generation > 0 && generation == now.generation));
        }
    }

    /** An object was created or changed, or was already as planned. */
    public static EntryResult done(int entry, Outcome outcome, KubeObject object, List<String> warnings) {
        return new EntryResult(entry, outcome, Optional.of(Written.of(object)), Optional.empty(), warnings);
    }

    public static EntryResult deleted(int entry) {
        return new EntryResult(entry, Outcome.DELETED, Optional.empty(), Optional.empty(), List.of());
    }

    /** Nothing was done. */
    public static EntryResult failed(int entry, Reason reason) {
        return new EntryResult(entry, Outcome.FAILED, Optional.empty(), Optional.of(reason), List.of());
    }

    public EntryResult withOutcome(Outcome other) {
        return new EntryResult(entry, other, written, reason, warnings);
    }

    public EntryResult withWarning(String warning) {
        var all = new ArrayList<>(warnings);
        all.add(warning);
        return new EntryResult(entry, outcome, written, reason, all);
    }

    /** Replaces the version, after another request. */
    public EntryResult withWritten(KubeObject object) {
        return new EntryResult(entry, outcome, Optional.of(Written.of(object)), reason, warnings);
    }

    /** The object was written, but is not complete. */
    public EntryResult withFailure(Reason why) {
        return new EntryResult(entry, Outcome.FAILED, written, Optional.of(why), warnings);
    }

    /** The object's uid; empty if there is none. */
    public String uid() {
        return written.map(Written::uid).orElse("");
    }

    ObjectNode toJson() {
        ObjectNode json = Json.object().put("entry", entry).put("outcome", outcome.storedCode());
        written.ifPresent(object -> {
            json.put("uid", object.uid()).put("resourceVersion", object.resourceVersion());
            if (object.generation() > 0) {
                json.put("generation", object.generation());
            }
        });
        reason.ifPresent(why -> json.set("why", why.toJson()));
        if (!warnings.isEmpty()) {
            warnings.forEach(json.putArray("warnings")::add);
        }
        return json;
    }

    static EntryResult of(JsonNode json) {
        var warnings = new ArrayList<String>();
        json.path("warnings").forEach(warning -> warnings.add(warning.asText()));
        return new EntryResult(
                json.path("entry").asInt(),
                Coded.parse(Outcome.class, json.path("outcome").asText()),
                Written.of(json),
                json.has("why") ? Optional.of(Reason.of(json.path("why"))) : Optional.empty(),
                warnings);
    }
}
