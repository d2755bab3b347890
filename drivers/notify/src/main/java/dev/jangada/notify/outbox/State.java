package dev.jangada.notify.outbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.notify.Notification;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The content of a state file, as described in {@code docs/design/notifications.md}. */
final class State {

    /**
     * A problem that is not resolved.
     *
     * @param checked when a check last found it
     * @param notified when it was first found, or last part of a notification
     */
    record Open(String topic, String subject, Check.Finding finding, Instant checked, Instant notified, Role role) {
        Open as(Role other) {
            return new Open(topic, subject, finding, checked, notified, other);
        }

        Open notifiedAt(Instant time) {
            return new Open(topic, subject, finding, checked, time, role);
        }

        Causes causes() {
            return finding.causes();
        }
    }

    /** Whether a problem has a notification of its own. */
    enum Role {
        NOTIFIED("notified"),
        /** Other problems explain it. */
        CONSEQUENCE("consequence"),
        /** It waits for the check that may find its cause. */
        UNDECIDED("undecided");

        private final String code;

        Role(String code) {
            this.code = code;
        }

        /** A problem without a stored role is notified. */
        static Role of(String code) {
            return Stream.of(values())
                    .filter(role -> role.code.equals(code))
                    .findFirst()
                    .orElse(NOTIFIED);
        }
    }

    /**
     * A notification with the names of the targets that do not have it yet.
     *
     * @param settled the recipients within these targets that need no further attempt
     */
    record Unsent(Notification notification, List<String> targets, List<String> settled) {}

    final List<Open> problems = new ArrayList<>();

    /** The topics whose last notification was a problem, and that have only problems without a notification left. */
    final Set<String> unresolved = new TreeSet<>();

    /** Whose problems these are; empty if that is unknown. */
    Optional<Outbox.Owner> owner = Optional.empty();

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
                            open.required("text").asText(),
                            new Causes(
                                    Set.copyOf(texts(open.path("shows"))),
                                    Set.copyOf(texts(open.path("followsFrom"))),
                                    open.path("attempt").asText())),
                    Instant.parse(open.required("checked").asText()),
                    Instant.parse(open.required("notified").asText()),
                    Role.of(open.path("role").asText())));
        }
        state.unresolved.addAll(texts(json.path("unresolved")));
        state.owner = json.optional("owner")
                .map(owner -> new Outbox.Owner(
                        owner.required("cluster").asText(),
                        Path.of(owner.required("settings").asText()),
                        owner.required("repository").asText()));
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

    /** The topics whose last notification was a problem. */
    Set<String> openTopics() {
        var topics = new TreeSet<>(unresolved);
        problems.stream()
                .filter(problem -> problem.role() == Role.NOTIFIED)
                .map(Open::topic)
                .forEach(topics::add);
        return topics;
    }

    private static void putIfAny(ObjectNode json, String field, Set<String> values) {
        if (!values.isEmpty()) {
            new TreeSet<>(values).forEach(json.putArray(field)::add);
        }
    }

    JsonNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("formatVersion", 1);
        ArrayNode open = json.putArray("problems");
        for (Open problem : problems) {
            ObjectNode item = open.addObject()
                    .put("topic", problem.topic())
                    .put("subject", problem.subject())
                    .put("code", problem.finding().code())
                    .put("text", problem.finding().text())
                    .put("checked", problem.checked().toString())
                    .put("notified", problem.notified().toString());
            if (problem.role() != Role.NOTIFIED) {
                item.put("role", problem.role().code);
            }
            putIfAny(item, "shows", problem.causes().shows());
            putIfAny(item, "followsFrom", problem.causes().followsFrom());
            if (!problem.causes().attempt().isEmpty()) {
                item.put("attempt", problem.causes().attempt());
            }
        }
        putIfAny(json, "unresolved", unresolved);
        owner.ifPresent(known -> json.putObject("owner")
                .put("cluster", known.cluster())
                .put("settings", known.settings().toString())
                .put("repository", known.repository()));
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
