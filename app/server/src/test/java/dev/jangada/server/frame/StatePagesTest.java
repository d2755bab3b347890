package dev.jangada.server.frame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.server.http.Request;
import dev.jangada.server.login.Role;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a page says when something went wrong. */
@Tag("gate")
@Tag("web-ui")
class StatePagesTest {

    private static PageContext context(String method) {
        var request = new Request(
                method,
                "127.0.0.1:8080",
                List.of("restore", "x", "stop"),
                Map.of(),
                Map.of("referer", "http://127.0.0.1:8080/restore/x?a=1"),
                new byte[0],
                "");
        var format = new LocaleFormat(Locale.ENGLISH, ZoneOffset.UTC, Instant.EPOCH);
        return new PageContext(request, format, "ana", Role.ADMIN, true, "secret");
    }

    @Test
    void afterABugNothingIsPromisedOfWhatAFormHasAskedFor() {
        assertThat(StatePages.broken(context("GET"), "mark").content().toString())
                .contains("Nothing was changed", "mark");
        assertThat(StatePages.broken(context("POST"), "mark").content().toString())
                .contains("check before you retry", "mark")
                .doesNotContain("Nothing was changed");
    }

    /** There is no page at the address of the form itself. */
    @Test
    void theAnswerToAFormLeadsToTheOtherLanguageOfThePageThatHasSentIt() {
        assertThat(context("POST").inLanguage(LocaleFormat.PORTUGUESE)).hasToString("/restore/x?a=1&lang=pt-BR");
        assertThat(context("GET").inLanguage(LocaleFormat.PORTUGUESE)).hasToString("/restore/x/stop?lang=pt-BR");
    }
}
