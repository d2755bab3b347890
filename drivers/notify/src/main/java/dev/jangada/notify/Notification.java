package dev.jangada.notify;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A notification in the user's language. Its texts may quote anything from a cluster, so invisible characters are replaced here, and each
 * format escapes its own markup.
 *
 * @param id stays the same in every attempt, so that receivers can drop duplicates
 * @param isProblem false if the topic is back to normal
 * @param time when the state was noticed; the notification may be sent much later
 * @param title the cluster and the verdict, in one line
 * @param text the details, shortened if necessary; may be empty
 * @param command the command to run next; omitted if it is too long, because a shortened command would do something else
 */
public record Notification(
        String id,
        String cluster,
        Topic topic,
        boolean isProblem,
        Instant time,
        String title,
        String text,
        Optional<String> command) {

    /** The maximum length of a text or command, in characters. */
    static final int MAX_LENGTH = 2500;

    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    public Notification {
        time = time.truncatedTo(ChronoUnit.SECONDS);
        title = oneLine(title);
        text = shortened(text).lines().map(Notification::oneLine).collect(Collectors.joining("\n"));
        command = command.filter(line -> line.length() <= MAX_LENGTH).map(Notification::oneLine);
    }

    /** A new notification with the title of its topic. */
    public static Notification of(
            String cluster, Topic topic, boolean isProblem, Instant time, Locale locale, String text) {
        String title = topic.title(cluster, isProblem, locale);
        return new Notification(
                UUID.randomUUID().toString(), cluster, topic, isProblem, time, title, text, Optional.empty());
    }

    /** This notification with a command to run next. */
    public Notification withCommand(Optional<String> next) {
        return new Notification(id, cluster, topic, isProblem, time, title, text, next);
    }

    /** This notification with another verdict in its title than that of its topic. */
    public Notification withVerdict(String verdict) {
        return new Notification(id, cluster, topic, isProblem, time, cluster + ": " + verdict, text, command);
    }

    /** The time and the text. */
    public String details() {
        return (TIME.format(time) + "\n" + text).strip();
    }

    /** The title, the details and the command as plain text. */
    public String plainText() {
        return Stream.concat(Stream.of(title, details()), command.stream())
                .collect(Collectors.joining("\n\n", "", "\n"));
    }

    /** The document that a generic webhook receives. It is also stored until it is sent. */
    public ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("formatVersion", 1)
                .put("id", id)
                .put("cluster", cluster)
                .put("topic", topic.code())
                .put("state", isProblem ? "problem" : "ok")
                .put("time", time.toString())
                .put("title", title)
                .put("text", text);
        command.ifPresent(line -> json.put("command", line));
        return json;
    }

    /**
     * Reads what {@link #json} wrote.
     *
     * @throws IllegalArgumentException if a field is missing or the topic is unknown
     * @throws java.time.DateTimeException if the time is invalid
     */
    public static Notification read(JsonNode json) {
        String topic = json.required("topic").asText();
        return new Notification(
                json.required("id").asText(),
                json.required("cluster").asText(),
                Topic.of(topic).orElseThrow(() -> new IllegalArgumentException("unknown topic " + topic)),
                json.required("state").asText().equals("problem"),
                Instant.parse(json.required("time").asText()),
                json.required("title").asText(),
                json.required("text").asText(),
                Optional.ofNullable(json.get("command")).map(JsonNode::asText));
    }

    private static String oneLine(String text) {
        return INVISIBLE.matcher(text).replaceAll("\uFFFD");
    }

    /** Cuts between lines or else words, so that no half of a name remains in a command that the text quotes. */
    private static String shortened(String text) {
        if (text.length() <= MAX_LENGTH) {
            return text;
        }
        String start = text.substring(0, MAX_LENGTH - 2);
        int end = start.contains("\n") ? start.lastIndexOf('\n') : start.lastIndexOf(' ');
        return (end > 0 ? start.substring(0, end) : start) + "\n…";
    }
}
