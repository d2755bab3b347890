package dev.jangada.notify.http;

import dev.jangada.notify.Failure;
import dev.jangada.notify.Failure.Kind;
import dev.jangada.notify.Notification;
import dev.jangada.notify.Target;
import dev.jangada.notify.Topic;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.ContentType;

/**
 * A monitor that alerts when pings stop. The URL itself means success, and {@code /fail} a failure. A test goes to {@code /log}, so that it
 * cannot mark a failed backup as good. Source: healthchecks.io/docs/http_api.
 */
public record PingUrl(String name, Endpoint endpoint) implements Target {

    private static final ContentType TEXT = ContentType.TEXT_PLAIN.withCharset(StandardCharsets.UTF_8);

    /** Uptime Kuma has no suffixes, and version 1 accepts only GET. Source: its server/routers/api-router.js. */
    private static final Pattern KUMA_PUSH = Pattern.compile(".*/api/push/[^/]+/?");

    @Override
    public Optional<Failure> send(Notification notification) {
        if (endpoint.hasPath(KUMA_PUSH)) {
            return push(notification);
        }
        String suffix = notification.topic() == Topic.TEST ? "/log" : notification.isProblem() ? "/fail" : "";
        return endpoint.post(suffix, TEXT, notification.plainText(), this::ignored);
    }

    /** Every push sets the state of the monitor, so a test sends none. The details could exceed the length of a URL. */
    private Optional<Failure> push(Notification notification) {
        if (notification.topic() == Topic.TEST) {
            return Optional.of(Failure.of(Kind.PERMANENT, HttpMessage.PUSH_NOT_TESTED, endpoint.urlFile()));
        }
        return endpoint.get(Map.of("status", notification.isProblem() ? "down" : "up", "msg", notification.title()));
    }

    /** healthchecks.io also responds with 200 to pings that it ignores. */
    private Optional<Failure> ignored(String body) {
        return switch (body.strip()) {
            case "OK (not found)" ->
                Optional.of(Failure.of(Kind.PERMANENT, HttpMessage.UNKNOWN_CHECK, endpoint.urlFile()));
            case "OK (rate limited)" -> Optional.of(Failure.of(Kind.TEMPORARY, HttpMessage.PING_IGNORED));
            default -> Optional.empty();
        };
    }
}
