package dev.jangada.restore.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.compare.NormalForm;
import dev.jangada.restore.Action;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A planned write under analysis: the object before and after it, and the consequences found so far. Not thread-safe. */
final class Write {
    private final PlanEntry entry;
    private final JsonNode before;
    private final JsonNode after;
    private final Set<Consequence> consequences = new LinkedHashSet<>();
    private @Nullable JsonNode normalBefore;
    private @Nullable JsonNode normalAfter;

    /**
     * Creates the state of one write.
     *
     * @param live the object in the target; a missing node if it is created
     * @param desired the object that is sent; a missing node if it is deleted
     */
    Write(PlanEntry entry, JsonNode live, JsonNode desired) {
        this.entry = entry;
        this.before = live;
        this.after = uses(UpdateStrategy.MERGE) || uses(UpdateStrategy.PATCH_NODE) ? merge(live, desired) : desired;
    }

    /** Approximates server-side apply. Lists are replaced as a whole, which can only report more changes than there are. */
    private static JsonNode merge(JsonNode live, JsonNode desired) {
        if (!(live instanceof ObjectNode current) || !desired.isObject()) {
            return desired;
        }
        ObjectNode merged = current.objectNode().setAll(current);
        desired.properties()
                .forEach(field -> merged.set(field.getKey(), merge(live.path(field.getKey()), field.getValue())));
        return merged;
    }

    PlanEntry entry() {
        return entry;
    }

    GroupKind kind() {
        return entry.kind().groupKind();
    }

    ObjectKey key() {
        return entry.target();
    }

    String namespace() {
        return entry.namespace();
    }

    /** The live object, with its status; a missing node if it is created. */
    JsonNode before() {
        return before;
    }

    /** The object after the write, without status; a missing node if it is deleted. */
    JsonNode after() {
        return after;
    }

    boolean uses(UpdateStrategy strategy) {
        return entry.updateStrategy().orElse(null) == strategy;
    }

    boolean isCreate() {
        return entry.action() == Action.CREATE;
    }

    boolean isDelete() {
        return entry.action() == Action.DELETE;
    }

    /** Whether the object stays and keeps its UID. */
    boolean isUpdate() {
        return !addsObject() && !isDelete();
    }

    /** Whether an object with a new UID exists afterwards. */
    boolean addsObject() {
        return isCreate() || uses(UpdateStrategy.RECREATE);
    }

    /** Whether the live object is deleted, even if it is created again. */
    boolean removesObject() {
        return isDelete() || uses(UpdateStrategy.RECREATE);
    }

    /** Whether an existing object gets another value at a JSON pointer. A default that is left out is no change. */
    boolean changes(String pointer) {
        if (isCreate() || isDelete() || before.at(pointer).equals(after.at(pointer))) {
            return false;
        }
        if (normalBefore == null || normalAfter == null) {
            normalBefore = NormalForm.standard().of(KubeObject.of(before));
            normalAfter = NormalForm.standard().of(KubeObject.of(after));
        }
        return !normalBefore.at(pointer).equals(normalAfter.at(pointer));
    }

    /** Adds a consequence for the written object. */
    void add(ConsequenceType type) {
        add(type, "");
    }

    void add(ConsequenceType type, String detail) {
        add(type, key(), detail);
    }

    /** Adds a consequence for another object. */
    void add(ConsequenceType type, ObjectKey object, String detail) {
        consequences.add(new Consequence(type, object, detail));
    }

    boolean has(ConsequenceType type, ObjectKey object) {
        return consequences.stream()
                .anyMatch(named -> named.type() == type && named.object().equals(object));
    }

    List<Consequence> consequences() {
        return List.copyOf(consequences);
    }

    /** A detail such as {@code 3 → 1}. */
    static String transition(Object from, Object to) {
        return from + " \u2192 " + to;
    }
}
