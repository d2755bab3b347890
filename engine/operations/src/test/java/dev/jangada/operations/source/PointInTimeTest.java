package dev.jangada.operations.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.jangada.problem.PrintedTime;
import dev.jangada.problem.Problem;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("objects")
class PointInTimeTest {

    /** 15:00 in São Paulo. */
    private static final Clock CLOCK =
            Clock.fixed(Instant.parse("2026-12-24T18:00:00Z"), ZoneId.of("America/Sao_Paulo"));

    /** In Berlin, 02:00 to 02:59 is skipped on 2026-03-29 and repeated on 2026-10-25. */
    private static Optional<PointInTime> inBerlin(String now, String text) {
        return PointInTime.parse(text, Clock.fixed(Instant.parse(now), ZoneId.of("Europe/Berlin")));
    }

    private static PointInTime time(String instant) {
        return new PointInTime.Time(Instant.parse(instant));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            14:32:05                            | 2026-12-24T17:32:05Z
            15:00:00                            | 2026-12-24T18:00:00Z
            15:00:01                            | 2026-12-24T18:00:01Z
            15:05:01                            | 2026-12-23T18:05:01Z
            9:05                                | 2026-12-24T12:05:00Z
            14h32                               | 2026-12-24T17:32:00Z
            2:32 PM                             | 2026-12-24T17:32:00Z
            12:10am                             | 2026-12-24T03:10:00Z
            17:32:05Z                           | 2026-12-24T17:32:05Z
            17:32 utc                           | 2026-12-24T17:32:00Z
            yesterday 14:32                     | 2026-12-23T17:32:00Z
            ontem às 14h32                      | 2026-12-23T17:32:00Z
            2026-12-24T14:32:05-03:00           | 2026-12-24T17:32:05Z
            2026-12-24T14:32:05                 | 2026-12-24T17:32:05Z
            2026-12-24 14:32                    | 2026-12-24T17:32:00Z
            2026-12-24\u00a014:32:05 \u221203:00 | 2026-12-24T17:32:05Z
            2026-12-24 14:32:05 UTC             | 2026-12-24T14:32:05Z
            2026-12-24 14:32:05 GMT-03:00       | 2026-12-24T17:32:05Z
            2026-12-24 14:32:05.25 +0000 UTC    | 2026-12-24T14:32:05.250Z
            2026-12-24 14:32:05 Europe/Lisbon   | 2026-12-24T14:32:05Z
            Thu, 24 Dec 2026 14:32:05 -0300     | 2026-12-24T17:32:05Z
            -10m                                | 2026-12-24T17:50:00Z
            -2d                                 | 2026-12-22T18:00:00Z
            -1h30m                              | 2026-12-24T16:30:00Z
            now-90s                             | 2026-12-24T17:58:30Z
            10 minutes ago                      | 2026-12-24T17:50:00Z
            há 2 horas                          | 2026-12-24T16:00:00Z
            23/12/2026 23:28Z                   | 2026-12-23T23:28:00Z
            12/23/2026, 11:28 PM UTC            | 2026-12-23T23:28:00Z
            23.12.2026 23:28Z                   | 2026-12-23T23:28:00Z
            12/12/2026 10:00Z                   | 2026-12-12T10:00:00Z
            2026/12/03 10:00Z                   | 2026-12-03T10:00:00Z
            yesterday 2pm                       | 2026-12-23T17:00:00Z
            ontem 14:00                         | 2026-12-23T17:00:00Z
            ontem às 14h                        | 2026-12-23T17:00:00Z
            2 PM                                | 2026-12-24T17:00:00Z
            """)
    void readsTimesAsPeopleWriteThem(String text, String expected) {
        assertThat(PointInTime.parse(text, CLOCK)).contains(time(expected));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-",
                "noon",
                "10h",
                "10m",
                "+10m",
                "-1M",
                "-10",
                "-10 months",
                "25:00",
                "13:00pm",
                "27/13/2026 10:00",
                "31/02/2026 10:00",
                "yesterday 14",
                "2026-02-30",
                "2026-02-30 10:00",
                "14:32 IST",
                "14:32 Mars/Olympus",
                "99999999999999999999"
            })
    void guessesNothing(String text) {
        assertThat(PointInTime.parse(text, CLOCK)).isEmpty();
    }

    @Test
    void aDateWithTwoReadingsIsRefusedWithBoth() {
        assertThatThrownBy(() -> PointInTime.parse("01/02/2026 10:00", CLOCK))
                .isInstanceOf(Problem.class)
                .hasMessageContainingAll("2026-02-01 (day first)", "2026-01-02 (month first)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-12-23", "23/12/2026", "yesterday", "Ontem"})
    void aDayBeginsAPeriodButIsNoMoment(String day) {
        assertThatThrownBy(() -> PointInTime.parse(day, CLOCK))
                .isInstanceOf(Problem.class)
                .hasMessageContainingAll("Add the time of day", "2026-12-23T14:30");
        assertThat(TimeText.parseSince(day, CLOCK)).contains(Instant.parse("2026-12-23T03:00:00Z"));
    }

    @Test
    void aPeriodCanBeginWithAnAge() {
        assertThat(TimeText.parseSince("10h", CLOCK)).contains(Instant.parse("2026-12-24T08:00:00Z"));
        assertThat(TimeText.parseSince("10", CLOCK)).isEmpty();
    }

    @Test
    void aNumberIsARevisionAndNowIsNoTime() {
        assertThat(PointInTime.parse("143205", CLOCK)).contains(new PointInTime.Revision(143_205));
        assertThat(PointInTime.parse("now", CLOCK)).contains(new PointInTime.Now());
    }

    @Test
    void theRepeatedHourIsRefusedWithBothMeanings() {
        Problem refused = catchThrowableOfType(Problem.class, () -> inBerlin("2026-10-25T09:00:00Z", "02:30"));

        assertThat(refused.message()).isEqualTo(SourceMessage.TIME_REPEATED);
        assertThat(refused.localized().arguments()).endsWith("2026-10-25T02:30:00+02:00", "2026-10-25T02:30:00+01:00");
    }

    @Test
    void theRepeatedHourHasOneMeaningWithAZoneOrBeforeItsSecondTime() {
        assertThat(inBerlin("2026-10-25T09:00:00Z", "02:30 CEST")).contains(time("2026-10-25T00:30:00Z"));
        assertThat(inBerlin("2026-10-25T09:00:00Z", "02:30 CET")).contains(time("2026-10-25T01:30:00Z"));
        // The clock shows 02:10 for the second time.
        assertThat(inBerlin("2026-10-25T01:10:00Z", "02:30")).contains(time("2026-10-25T00:30:00Z"));
    }

    @Test
    void theSkippedHourIsRefusedInsteadOfMeaningYesterday() {
        Problem refused = catchThrowableOfType(Problem.class, () -> inBerlin("2026-03-29T01:05:00Z", "02:30"));

        assertThat(refused.message()).isEqualTo(SourceMessage.TIME_SKIPPED);
        assertThat(refused.localized().arguments()).endsWith("2026-03-29T01:59:59+01:00");
        assertThat(inBerlin("2026-03-29T00:30:00Z", "02:30")).contains(time("2026-03-28T01:30:00Z"));
    }

    @Test
    void aPrintedTimeMeansTheSameWhenPastedInItsZone() {
        long seed = Long.getLong("jangada.seed", 1);
        var random = new Random(seed);
        for (String id : new TreeSet<>(ZoneId.getAvailableZoneIds())) {
            Instant time = CLOCK.instant().minusSeconds(random.nextInt(365 * 86_400));
            String printed = PrintedTime.of(time.plusMillis(random.nextInt(1000)), ZoneId.of(id));

            assertThat(PointInTime.parse(printed, CLOCK.withZone(ZoneId.of(id))))
                    .as("%s in %s, seed %d", printed, id, seed)
                    .contains(new PointInTime.Time(time));
        }
    }
}
