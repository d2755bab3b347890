package dev.jangada.operations.source.wal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.moment.ChangeReader;
import dev.jangada.backup.moment.UnrecordedChanges.Found;
import dev.jangada.backup.replay.ReplayMessage;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which log is used if no member is healthy. */
@Tag("gate")
@Tag("continuous-backup")
class WalCandidateTest {

    private final List<Problem> warnings = new ArrayList<>();

    /** A log in which revision n deletes the key that is the nth letter. */
    private static WalCandidate log(String host, String keys, boolean isCompared) {
        ChangeReader changes = (after, last, _) -> IntStream.range((int) after, (int) last)
                .mapToObj(i -> Change.deletion(
                        i + 1L, 0, keys.substring(i, i + 1).getBytes(StandardCharsets.UTF_8), Instant.EPOCH))
                .iterator();
        return new WalCandidate(host, new Found(changes, keys.length(), Instant.EPOCH), isCompared);
    }

    private String chosen(WalCandidate... logs) {
        return WalCandidate.choose(List.of(logs), "backup:1", 0, warnings::add).host();
    }

    @Test
    void aLongerLogThatAgreesBeatsAStaleOne() {
        assertThat(chosen(log("stale", "ab", true), log("long", "abcd", false), log("short", "abc", false)))
                .isEqualTo("long");
        assertThat(warnings).isEmpty();
    }

    @Test
    void aLongerLogThatDiffersIsNamed() {
        assertThat(chosen(log("stale", "ab", true), log("other", "axcd", false)))
                .isEqualTo("stale");
        assertThat(warnings).singleElement().satisfies(warning -> {
            assertThat(warning.message()).isEqualTo(ReplayMessage.WAL_LONGER_DIFFERS);
            assertThat(warning.localized().arguments()).containsExactly("other", "4", "stale", "2");
        });
    }

    @Test
    void aLogThatNothingConfirmsHasAWarning() {
        assertThat(chosen(log("short", "a", false), log("long", "ab", false))).isEqualTo("long");
        assertThat(chosen(log("empty", "", true), log("long", "ab", false))).isEqualTo("long");
        assertThat(warnings)
                .extracting(Problem::message)
                .containsExactly(ReplayMessage.WAL_NOT_COMPARED, ReplayMessage.WAL_NOT_COMPARED);
    }
}
