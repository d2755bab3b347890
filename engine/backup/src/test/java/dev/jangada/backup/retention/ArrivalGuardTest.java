package dev.jangada.backup.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.format.TrustedTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A source with false dates cannot push backups out of a copy, and a true one does not make it grow. */
@Tag("gate")
@Tag("retention")
class ArrivalGuardTest {
    private static final Instant FIRST = Instant.parse("2041-01-01T04:30:00Z");
    private static final RetentionPolicy CALENDAR =
            RetentionPolicy.NONE.keep(RetentionPeriod.DAILY, 7).keep(RetentionPeriod.MONTHLY, 4);

    private final List<RetentionCandidate> backups = new ArrayList<>();
    private final Map<String, Instant> arrivals = new HashMap<>();

    private static Instant night(int number) {
        return FIRST.plus(Duration.ofDays(number));
    }

    private void arrive(String id, Instant date, Instant arrival) {
        backups.add(
                new RetentionCandidate(id, date.atZone(ZoneOffset.UTC), "cais", Set.of(), true, true, "", false, ""));
        arrivals.put(id, arrival);
    }

    private List<String> kept(RetentionPolicy policy, Instant now, Map<String, Instant> known) {
        var retention = new Retention(backups, List.of(), Retention.DEFAULT_EVIDENCE_KEPT, TrustedTime.at(now));
        KeepList list = retention.keepList(policy);
        return retention.removeOthers(list.with(retention.byArrival(policy, list, known)), List.of()).kept().stream()
                .map(kept -> kept.backup().id())
                .toList();
    }

    private List<String> forget(RetentionPolicy policy, Instant now) {
        List<String> kept = kept(policy, now, arrivals);
        backups.removeIf(backup -> !kept.contains(backup.id()));
        return kept;
    }

    private List<String> nights(RetentionPolicy policy, int from, int to) {
        List<String> kept = List.of();
        for (int i = from; i < to; i++) {
            arrive("good" + i, night(i), night(i).plusSeconds(600));
            kept = forget(policy, night(i).plusSeconds(900));
        }
        return kept;
    }

    @Test
    void withTrueDatesTheRulesKeepWhatTheyAlwaysDo() {
        assertThat(nights(CALENDAR, 0, 200))
                .isEqualTo(kept(CALENDAR, night(200), Map.of()))
                .hasSize(10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void backdatedBackupsReplaceNothing(boolean cameWithTheFirstCopy) {
        if (cameWithTheFirstCopy) {
            IntStream.range(0, 100)
                    .forEach(i -> arrive("good" + i, night(i), night(99).plusSeconds(600)));
        } else {
            nights(CALENDAR, 0, 100);
        }
        List<String> good = forget(CALENDAR, night(99).plusSeconds(900));
        IntStream.range(0, 100).forEach(i -> arrive("false" + i, night(i).plusSeconds(3600), night(101)));

        assertThat(kept(CALENDAR, night(101), Map.of())).as("without arrivals").noneMatch(good::contains);
        // The oldest daily one has had its time.
        assertThat(forget(CALENDAR, night(101)))
                .containsAll(good.stream().filter(id -> !id.equals("good93")).toList());
        assertThat(nights(CALENDAR, 102, 119))
                .as("the ends of January, February and March")
                .contains("good30", "good58", "good89");
        assertThat(nights(CALENDAR, 119, 300)).hasSize(10);
    }

    @Test
    void aFloodCountsAsOneBackup() {
        RetentionPolicy lastThree = RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 3);
        nights(lastThree, 0, 10);
        IntStream.range(0, 50).forEach(i -> arrive("false" + i, night(10).minusSeconds(i), night(10)));

        assertThat(forget(lastThree, night(10))).containsExactly("false0", "false1", "false2", "good9", "good8");
    }

    @Test
    void backupsThatWereDatedAheadDoNotCountWhenTheirDatesCome() {
        IntStream.range(1, 100).forEach(i -> arrive("false" + i, night(i).plusSeconds(60), night(0)));

        assertThat(nights(CALENDAR, 0, 100)).contains("good30", "good58", "good89", "good94", "good99");
    }

    @Test
    void aCopyThatIsAlwaysLateStaysBounded() {
        for (int week = 0; week < 200; week++) {
            Instant arrival = night(7 * week + 10);
            IntStream.range(7 * week, 7 * week + 7).forEach(i -> arrive("good" + i, night(i), arrival));
            assertThat(forget(CALENDAR, arrival)).hasSizeLessThan(40);
        }
    }
}
