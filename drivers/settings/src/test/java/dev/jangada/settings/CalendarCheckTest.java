package dev.jangada.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.Parts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The real systemd judges calendar events; nights without a certain hour are those of real zones. */
@Tag("gate")
@Tag("setup")
class CalendarCheckTest {

    private static final Instant NOW = Instant.parse("2026-12-18T00:00:00Z");

    private static void requireSystemd() {
        var _ = Parts.installed("systemd-analyze", "systemd");
    }

    @ParameterizedTest
    @ValueSource(strings = {"*:*/15", "*/2:00", "Sun..Sat", "24:00"})
    void whatSystemdRefusesIsSaid(String event) {
        requireSystemd();
        assertThat(CalendarCheck.refusal(event)).get().asString().contains(event);
    }

    @ParameterizedTest
    @ValueSource(strings = {"daily", "04:30", "*:0/15", "Mon..Fri 04:30", "Mon,Wed *-*-* 02:30:00 America/Fortaleza"})
    void whatSystemdTakesIsRight(String event) {
        requireSystemd();
        assertThat(CalendarCheck.refusal(event)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "02:30, Europe/Berlin, true",
        "02:30, UTC, true",
        "Mon..Fri 02:30:10, UTC, true",
        "02:30 UTC, Europe/Berlin, false",
        "*-*-* 02:30 Europe/Berlin, UTC, true",
        "'02,14:30', Europe/Berlin, false",
        "01:59, Europe/Berlin, false",
        "03:00, Europe/Berlin, false",
        "04:30, America/New_York, false",
        "*:0/15, Europe/Berlin, false",
        "daily, Europe/Berlin, false",
        "daily, Africa/Cairo, true",
        "00:30, Africa/Cairo, true",
        "daily, America/Sao_Paulo, false",
    })
    void aTimeThatANightDoesNotHaveIsFound(String event, String here, boolean skipped) {
        assertThat(CalendarCheck.isSkipped(event, ZoneId.of(here), NOW)).isEqualTo(skipped);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Mon..Fri 04:30 UTC",
                "sat,Sunday 22,23:15 America/Recife",
                "Tue-Thu 0/6:10..20/5 UTC",
                "weekly Asia/Tokyo",
                "quarterly UTC",
                "*-*-1/10 04:30:20 UTC",
                "*-02-29 UTC",
                "*-*~01 23:00 UTC",
                "*-*~02..03 UTC",
                "Mon *-05~07/1 UTC",
                "2027..2040/2-1,7-15 12:00 Europe/Berlin"
            })
    void theStartsAreThoseOfSystemd(String text) throws IOException {
        requireSystemd();
        var command = new ProcessBuilder(
                "systemd-analyze", "calendar", "--iterations=12", "--base-time=@" + NOW.getEpochSecond(), text);
        command.environment().put("TZ", "UTC");
        String printed = new String(command.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        List<Instant> expected = Pattern.compile(": \\w{3} (\\S+) (\\d+:\\d+):\\d+ UTC")
                .matcher(printed.substring(printed.indexOf("Next elapse")))
                .results()
                .map(start -> Instant.parse(start.group(1) + "T" + start.group(2) + ":00Z"))
                .toList();
        CalendarEvent event =
                CalendarEvent.parse(text, ZoneId.of("Pacific/Auckland")).orElseThrow();

        assertThat(Stream.iterate(NOW, time -> event.next(time).orElseThrow())
                        .skip(1)
                        .limit(expected.size()))
                .hasSizeGreaterThan(1)
                .containsExactlyElementsOf(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            calendar: "04:30"                       | 26  |
            calendar: hourly                        | 26  |
            calendar: Mon..Fri 04:30                | 74  |
            calendar: weekly, randomDelay: 6h       | 176 |
            calendar: daily, randomDelay: 6h        | 32  |
            calendar: monthly                       | 746 |
            calendar: Mon..Fri 04:30, maxAge: 74h   | 74  |
            calendar: hourly, maxAge: 2h            | 2   |
            calendar: Mon..Fri 04:30, maxAge: 26h   | 26  | max-age-too-short
            maxAge: 12h                             | 12  | max-age-too-short
            calendar: "*-02-30 04:30"               | 26  | calendar-without-interval
            calendar: Mon 04:30 Mars/Olympus        | 26  | calendar-without-interval
            """)
    void aLimitThatTheCalendarCannotMeetIsAWarning(
            String fields, int hours, @Nullable String code, @TempDir Path folder) throws IOException {
        ParsedSettings read =
                SettingsFile.read(Files.writeString(folder.resolve("j.yaml"), "schedule: {" + fields + "}"), folder);

        assertThat(read.settings().schedule().longestMaxAge(NOW)).hasHours(hours);
        assertThat(read.warnings(Clock.fixed(NOW, ZoneOffset.UTC)))
                .extracting(warning -> warning.problem().code())
                .containsExactlyElementsOf(Stream.ofNullable(code).toList());
    }

    @Test
    void bothAreToldWithTheirLine(@TempDir Path folder) throws IOException {
        requireSystemd();
        Path file = folder.resolve("j.yaml");
        Files.writeString(file, "schedule:\n  calendar: \"02:30\"\n");
        ParsedSettings early = SettingsFile.read(file, folder);
        assertThat(early.warnings(Clock.systemUTC())).singleElement().satisfies(warning -> {
            assertThat(warning.line()).isEqualTo(2);
            assertThat(warning.problem()).hasMessageContainingAll("daylight saving time", "02:30", "04:00");
        });
        Files.writeString(file, "schedule:\n  calendar: \"*:*/15\"\n");
        ParsedSettings wrong = SettingsFile.read(file, folder);
        assertThat(wrong.warnings(Clock.systemUTC())).isEmpty();
        assertThat(wrong.checkFiles(java.util.Optional.empty()))
                .singleElement()
                .satisfies(mistake -> assertThat(mistake.problem().code()).isEqualTo("calendar-refused"));
    }
}
