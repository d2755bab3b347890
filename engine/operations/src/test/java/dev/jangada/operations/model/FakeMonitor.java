package dev.jangada.operations.model;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Receives the webhook and the pings, and knows what the user has been told. */
final class FakeMonitor {
    /** These tell of an event, and are never resolved. */
    private static final Set<String> EVENTS = Set.of("gap", "incident", "copy");

    /** @param writes {@link FakeDisk#writes} when it arrived */
    record Ping(boolean isSuccess, int writes) {}

    private final Map<String, String> problems = new TreeMap<>();
    private final List<Ping> pings = new ArrayList<>();
    private final List<String> messages = new ArrayList<>();
    private final List<String> resolutions = new ArrayList<>();
    private JsonNode lastMessage = Json.object();

    synchronized void receive(FakeServer.Request request, int writes) {
        if (request.target().startsWith("/ping")) {
            pings.add(new Ping(!request.target().endsWith("/fail"), writes));
            return;
        }
        try {
            JsonNode message = Json.mapper().readTree(request.body());
            String topic = message.path("topic").asText();
            messages.add(topic + " " + message.path("state").asText());
            lastMessage = message;
            if (message.path("state").asText().equals("ok")) {
                problems.remove(topic);
                resolutions.add(message.path("text").asText());
            } else if (!EVENTS.contains(topic) || message.path("text").asText().contains(CopyModel.NAME)) {
                problems.put(topic, message.path("text").asText());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The text of each problem that was notified and not resolved, by its topic. */
    synchronized Map<String, String> problems() {
        return new TreeMap<>(problems);
    }

    /** The topic and state of each message since the last call. */
    synchronized List<String> takeMessages() {
        List<String> taken = List.copyOf(messages);
        messages.clear();
        return taken;
    }

    /** The text of the messages that have ended a problem since the last call. */
    synchronized String takeResolutions() {
        String taken = String.join("\n", resolutions);
        resolutions.clear();
        return taken;
    }

    synchronized JsonNode lastMessage() {
        return lastMessage;
    }

    /** The pings since the last call. */
    synchronized List<Ping> takePings() {
        List<Ping> taken = List.copyOf(pings);
        pings.clear();
        return taken;
    }
}
