package dev.jangada.backup.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.etcd.storage.mvcc.RecordEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The times of revisions that are read late, and how wrong they may be. */
@Tag("gate")
@Tag("continuous-backup")
final class LeaseClockTest {
    private static final Instant STOPPED = Instant.parse("2026-12-24T12:00:00Z");
    private static final Instant READ = STOPPED.plusSeconds(240);

    private final List<Change> dated = new ArrayList<>();
    private final LeaseClock clock = new LeaseClock(dated::addAll);
    private long revision = 10;

    private void put(String key, String value) {
        revision++;
        byte[] kv = RecordEncoder.put(key.getBytes(UTF_8), 1, revision, 2, value.getBytes(UTF_8), 0);
        clock.add(List.of(Change.put(revision, 0, kv, READ)));
    }

    private void renew(int second) {
        put("/registry/leases/kube-system/kube-scheduler", """
                {"apiVersion":"coordination.k8s.io/v1","kind":"Lease",
                "metadata":{"name":"kube-scheduler","namespace":"kube-system"},"spec":{"renewTime":"%s"}}""".formatted(STOPPED.plusSeconds(second)));
    }

    @Test
    void aChangeIsBetweenTwoRenewalsOrElseBeforeItsArrival() {
        clock.startAt(STOPPED);
        put("/a", "");
        renew(2);
        put("/b", "");
        renew(12);
        put("/c", "");
        clock.finish();

        assertThat(dated)
                .map(change -> STOPPED.until(change.earliestTime()).toSeconds() + ".."
                        + STOPPED.until(change.time()).toSeconds())
                .containsExactly("0..2", "2..2", "2..12", "12..12", "12..240");
    }
}
