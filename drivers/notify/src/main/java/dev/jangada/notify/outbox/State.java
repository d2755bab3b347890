package dev.jangada.notify.outbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.notify.Notification;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The content of a state file, as described in {@code docs/design/notifications.md}. */
final class State {

    /**
     * A problem that was notified and is not resolved.
     *
     * @param checked when a check last found it
     * @param notified when it was last part of a notification
     */
    record Open(String topic, String subject, Check.Finding finding, Instant checked, Instant notified) {}

    /**
     * A notification with the names of the targets that do not have it yet.
     *
     * @param settled the recipients within these targets that need no further attempt
     */
    record Unsent(Notification notification, List<String> targets, List<String> settled) {}

    final List<Open> problems = new ArrayList<>();

    /** The IDs of the events that were notified, oldest first. */
    final List<String> events = new ArrayList<>();

    /** Oldest first. */
    final List<Unsent> unsent = new ArrayList<>();

    /**
     * Reads a document.
     *
     * @throws IllegalArgumentException if a field is missing
     * @throws java.time.DateTimeException if a time is invalid
     */
    static State read(JsonNode json) {
        var state = new State();
        for (JsonNode open : json.required("problems")) {
            state.problems.add(new Open(
                    open.required("topic").asText(),
                    open.required("subject").asText(),
                    new Check.Finding(
                            open.required("code").asText(),
                            open.required("text").asText()),
                    Instant.parse(open.required("checked").asText()),
                    Instant.parse(open.required("notified").asText())));
        }
        state.events.addAll(texts(json.required("events")));
        for (JsonNode entry : json.required("unsent")) {
            state.unsent.add(new Unsent(
                    Notification.read(entry.required("notification")),
                    texts(entry.required("targets")),
                    texts(entry.path("settled"))));
        }
        return state;
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    JsonNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("formatVersion", 1);
        ArrayNode open = json.putArray("problems");
        for (Open problem : problems) {
            open.addObject()
                    .put("topic", problem.topic())
                    .put("subject", problem.subject())
                    .put("code", problem.finding().code())
                    .put("text", problem.finding().text())
                    .put("checked", problem.checked().toString())
                    .put("notified", problem.notified().toString());
        }
        events.forEach(json.putArray("events")::add);
        ArrayNode queue = json.putArray("unsent");
        for (Unsent entry : unsent) {
            ObjectNode item = queue.addObject();
            entry.targets().forEach(item.putArray("targets")::add);
            if (!entry.settled().isEmpty()) {
                entry.settled().forEach(item.putArray("settled")::add);
            }
            item.set("notification", entry.notification().json());
        }
        return json;
    }
}
