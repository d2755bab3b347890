package dev.jangada.server.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.server.http.Request;
import dev.jangada.server.http.Response;
import java.io.OutputStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("web-ui")
class SessionsTest {

    private Instant now = Instant.parse("2026-12-18T12:00:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    private final PageUser ana = PageUser.local("ana");
    private final Set<PageUser> removed = new HashSet<>();
    private final Sessions sessions = sessions(Sessions.Lifetime.LOCAL, false);

    private Sessions sessions(Sessions.Lifetime lifetime, boolean isOverTls) {
        return new Sessions(clock, lifetime, isOverTls, "", session -> !removed.contains(session.account()));
    }

    private static Request request(String host, String cookie) {
        return new Request("GET", host, List.of(), Map.of(), Map.of("cookie", cookie), new byte[0], "");
    }

    /** The cookie as the browser sends it back. */
    private String signIn() {
        return signIn(sessions, "127.0.0.1:8080");
    }

    private String signIn(Sessions sessions, String host) {
        Session session = sessions.begin(ana);
        var answer = new RecordedResponse();
        sessions.remember(session, request(host, ""), answer);
        return answer.headers.getOrDefault("Set-Cookie", "").replaceFirst(";.*", "");
    }

    @Test
    void aSessionEndsWhenItIsNotUsedAndAfterADay() {
        String cookie = signIn();
        Request request = request("127.0.0.1:8080", "other=1; " + cookie);
        for (int hours = 0; hours < 21; hours += 7) {
            assertThat(sessions.of(request)).as(hours + " hours").isPresent();
            now = now.plus(Duration.ofHours(7));
        }
        assertThat(sessions.of(request)).isPresent();
        now = now.plus(Duration.ofHours(4));
        assertThat(sessions.of(request)).as("25 hours").isEmpty();
        Request unused = request("127.0.0.1:8080", signIn());
        now = now.plus(Duration.ofHours(9));
        assertThat(sessions.of(unused)).isEmpty();
    }

    @Test
    void anotherServerOnThisMachineHasAnotherCookie() {
        String cookie = signIn();
        assertThat(cookie).startsWith("jangada-8080=");
        assertThat(sessions.of(request("127.0.0.1:9090", cookie))).isEmpty();
        assertThat(sessions.of(request("127.0.0.1:8080", "jangada-8080="))).isEmpty();
    }

    /** Forty people with a computer and a phone each. */
    @Test
    void nobodyIsSignedOutBecauseManyAreSignedIn() {
        Request first = request("127.0.0.1:8080", signIn());
        for (int i = 0; i < 100; i++) {
            var _ = signIn();
        }
        assertThat(sessions.of(first)).isPresent();
        assertThat(sessions.count()).isEqualTo(101);
        assertThat(signIn(sessions, "[::1]")).startsWith("jangada-80=");
    }

    @Test
    void aKeyWorksOnce() {
        var keys = new ArrayList<String>();
        var link = new OneTimeKey(keys::add);
        link.show();
        String key = keys.getLast();
        assertThat(link.use("")).isFalse();
        assertThat(link.use(key)).isTrue();
        assertThat(link.use(key)).isFalse();
        assertThat(keys).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void onOtherMachinesASessionEndsSoonerAndWithItsUser() {
        Sessions remote = sessions(Sessions.Lifetime.REMOTE, true);
        String cookie = signIn(remote, "backup.example.org:8443");
        assertThat(cookie).startsWith("__Host-jangada-8443=");
        Request request = request("backup.example.org:8443", cookie);
        assertThat(remote.of(request)).isPresent();
        removed.add(ana);
        assertThat(remote.of(request)).isEmpty();
        removed.clear();
        assertThat(remote.of(request)).isEmpty();
        Request unused = request("backup.example.org:8443", signIn(remote, "backup.example.org:8443"));
        now = now.plus(Duration.ofHours(3));
        assertThat(remote.of(unused)).isEmpty();
    }

    private static final class RecordedResponse implements Response {

        private final Map<String, String> headers = new HashMap<>();

        @Override
        public Response status(int code) {
            return this;
        }

        @Override
        public Response header(String name, String value) {
            headers.put(name, value);
            return this;
        }

        @Override
        public OutputStream body() {
            return OutputStream.nullOutputStream();
        }

        @Override
        public boolean isSent() {
            return false;
        }

        @Override
        public void reset() {
            headers.clear();
        }

        @Override
        public void awaitLeaving(Duration longest) {}
    }
}
