package dev.jangada.server.pages.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.server.frame.LocaleFormat;
import dev.jangada.server.jobs.RestoreStage;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("web-ui")
class ProgressPageTest {

    private static String afterTheLastObject(long writtenBytes, long expectedBytes) {
        var activity = new RestoreStage.Activity(
                Instant.EPOCH, 5, 5, Optional.empty(), Optional.empty(), writtenBytes, expectedBytes);
        return ProgressPage.count(
                        new LocaleFormat(Locale.ENGLISH, ZoneOffset.UTC, Instant.EPOCH),
                        5,
                        5,
                        Duration.ZERO,
                        Optional.of(activity))
                .toString();
    }

    @Test
    void aRunningRestoreNeverShowsAFullBar() {
        assertThat(afterTheLastObject(10, 40))
                .startsWith("<h2 id=\"count\">Volume data")
                .containsOnlyOnce("<progress")
                .contains("max=\"40\" value=\"10\"");
        assertThat(afterTheLastObject(0, 0)).contains("Not finished").doesNotContain("<progress");
        assertThat(afterTheLastObject(40, 40)).contains("Not finished").doesNotContain("<progress");
    }
}
