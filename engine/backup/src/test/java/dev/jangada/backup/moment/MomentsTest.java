package dev.jangada.backup.moment;

import static dev.jangada.backup.moment.RecordedEtcd.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.jangada.backup.changes.ChangeExpiry;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.RecorderSwitch;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.incident.Exclusions;
import dev.jangada.backup.incident.LogScanner;
import dev.jangada.backup.incident.LogSummary;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which moment a time or a revision means. */
@Tag("release")
@Tag("continuous-backup")
@Standalone
final class MomentsTest extends WithRecordedEtcd {

    @Test
    void aTimeMeansTheLastRevisionBeforeItAndItsNameAlwaysDoes() {
        Backup first = cluster.record();
        long wanted = cluster.configMap("settings", "good");
        Instant then = cluster.time;
        cluster.configMap("settings", "bad");
        Moment moment = cluster.moments().at(then.plusSeconds(59), cluster.time);

        assertThat(moment.revision()).isEqualTo(wanted);
        assertThat(moment.time()).isEqualTo(then);
        assertThat(moment.sourceName()).isEqualTo(first.sourceName() + "@" + wanted);
        assertThat(values(cluster.open(moment), "cm")).containsExactly("settings=good");

        cluster.record();
        cluster.writer.flush();
        var _ = cluster.writer.fold(cluster.time, "jangada test");
        Moment pinned =
                cluster.moments(Optional.of(first), UnrecordedChanges.NONE).at(wanted);
        assertThat(cluster.open(pinned).digest()).isEqualTo(cluster.open(moment).digest());
    }

    @Test
    void whatIsNotCoveredIsRefusedWithTheNearestMoments() {
        Backup first = cluster.record();
        Instant start = cluster.time;
        long beforeGap = cluster.configMap("settings", "1");
        Instant gap = cluster.time.plusSeconds(1);
        cluster.pause();
        long lost = cluster.configMap("settings", "2");
        cluster.configMap("settings", "3");
        Backup second = cluster.record();
        long last = cluster.configMap("settings", "4");
        Moments moments = cluster.moments();
        Instant now = cluster.time.plusSeconds(600);

        assertThat(offered(MomentMessage.NOT_COVERED, () -> moments.at(lost)))
                .containsExactly(first.sourceName() + "@" + beforeGap, second.sourceName());
        assertThat(offered(MomentMessage.NOT_COVERED, () -> moments.at(gap, now)))
                .hasSize(2);
        assertThat(offered(MomentMessage.NOT_COVERED, () -> moments.at(start.minusSeconds(60), now)))
                .containsExactly(first.sourceName());
        assertThat(offered(MomentMessage.NOT_COVERED, () -> moments.at(cluster.time.plusSeconds(1), now)))
                .containsExactly(second.sourceName() + "@" + last, "backup:@now");
        assertThat(moments.newest(now).revision()).isEqualTo(last);
    }

    @Test
    void everyPrintedMomentIsAcceptedWhenPasted() {
        long seed = Long.getLong("jangada.seed", 1);
        var random = new Random(seed);
        var printed = new ArrayList<Instant>();
        Backup unrecorded = cluster.backup(UnaryOperator.identity()).backup();
        printed.add(unrecorded.time());
        printed.add(cluster.backups.manifest(unrecorded).etcd().orElseThrow().takenAt());
        for (int window = 0; window < 4; window++) {
            cluster.time = cluster.time.plusSeconds(600).plusMillis(random.nextInt(1, 1000));
            cluster.record();
            for (int i = random.nextInt(3); i > 0; i--) {
                cluster.time = cluster.time.plusMillis(random.nextInt(1000));
                cluster.configMap("settings", window + "-" + i);
                printed.add(cluster.time);
            }
            cluster.pause();
            cluster.configMap("settings", "in gap " + window);
        }
        Moments moments = cluster.moments();
        ChangeLog log = ChangeLog.open(cluster.repository, RecordedEtcd.CLUSTER);
        log.windows()
                .forEach(window -> printed.addAll(
                        List.of(window.first().time(), window.last().time())));
        LogSummary summary = new LogScanner(Exclusions.NONE).scan(log, Instant.EPOCH);

        for (Instant time : printed) {
            Instant pasted = time.truncatedTo(ChronoUnit.SECONDS);
            assertThat(moments.at(pasted, cluster.time).time())
                    .as("%s, seed %d", time, seed)
                    .isBefore(pasted.plusSeconds(60));
            if (log.at(time).isPresent()) {
                assertThat(summary.at(pasted).flatMap(summary::source))
                        .as("%s, seed %d", time, seed)
                        .isPresent();
            }
        }
    }

    @Test
    void aMomentNextToChangesThatWereReadLateIsApproximate() {
        cluster.record();
        long exact = cluster.configMap("settings", "live");
        Instant then = cluster.time;
        cluster.delay = Duration.ofSeconds(10);
        long late = cluster.configMap("settings", "caught up");
        Moments moments = cluster.moments();

        assertThat(moments.at(exact).timeError()).isEqualTo(TimeError.NONE);
        assertThat(moments.at(then.plusSeconds(50), cluster.time).timeError()).isEqualTo(TimeError.NONE);
        assertThat(moments.at(then.plusSeconds(51), cluster.time).timeError()).isEqualTo(new TimeError(10));
        assertThat(moments.at(late).timeError()).isEqualTo(new TimeError(10));
        assertThat(history(cluster.newest().kinds().find("cm").getFirst(), "settings"))
                .hasSize(2);
        assertThat(cluster.warnings).extracting(Problem::message).containsExactly(MomentMessage.APPROXIMATE_TIME);
    }

    @Test
    void withoutARecorderOnlyBackupsAreCovered() {
        assertThat(catchThrowableOfType(Problem.class, () -> cluster.moments().newest(Instant.now()))
                        .message())
                .isEqualTo(MomentMessage.NO_ETCD_BACKUP);
        Backup backup = cluster.backup(UnaryOperator.identity()).backup();
        Instant later = Instant.now().plusSeconds(60);

        assertThat(offered(MomentMessage.NOT_RECORDED, () -> cluster.moments().at(later, later)))
                .containsExactly(backup.sourceName(), "backup:@now");
        assertThat(cluster.moments().newest(later).sourceName()).isEqualTo(backup.sourceName());
    }

    @Test
    void unrecordedChangesCoverTheTimeAfterTheRecorderStopped() {
        cluster.record();
        cluster.configMap("settings", "1");
        cluster.writer.flush();
        long wanted = cluster.configMap("settings", "2");
        Instant then = cluster.time;
        long last = cluster.configMap("settings", "3");
        // This one has seen only the first change. The others reach it as a member's WAL would.
        var moments = new Moments(
                cluster.backups,
                RecordedEtcd.CLUSTER,
                Optional.empty(),
                (repository, _) -> {
                    ChangeLog log = ChangeLog.open(repository, RecordedEtcd.CLUSTER);
                    String timeline = log.live().orElseThrow().id();
                    return Optional.of(new UnrecordedChanges.Found(
                            (after, end, filter) -> log.read(timeline, after, end, filter), last, cluster.time));
                },
                cluster.warnings::add);
        cluster.writer.flush();
        Instant now = cluster.time.plusSeconds(600);

        assertThat(moments.at(then.plusSeconds(59), now).revision()).isEqualTo(wanted);
        assertThat(values(cluster.open(moments.at(wanted)), "cm")).containsExactly("settings=2");
        assertThat(moments.newest(now).revision()).isEqualTo(last);
        assertThat(offered(MomentMessage.NOT_COVERED, () -> moments.at(now, now)))
                .first()
                .asString()
                .endsWith("@" + last);
    }

    @Test
    void theLossOfASmallApplicationIsFoundFromTheCountsOfABackup() {
        String key = "/registry/deployments/shop/";
        List.of("a", "b", "c")
                .forEach(name -> cluster.put(key + name, object("apps/v1", "Deployment", "shop", name, "1")));
        cluster.record();
        cluster.delete(key + "a");
        cluster.time = cluster.time.plus(Duration.ofHours(2));
        cluster.configMap("settings", "1");
        Instant since = cluster.time;
        long good = cluster.configMap("settings", "2");
        cluster.delete(key + "b");
        cluster.delete(key + "c");
        cluster.configMap("settings", "3");
        cluster.writer.flush();

        for (Instant from : List.of(since, Instant.EPOCH)) {
            assertThat(new LogScanner(Exclusions.NONE)
                            .scan(ChangeLog.open(cluster.repository, RecordedEtcd.CLUSTER), from)
                            .incidents())
                    .singleElement()
                    .matches(incident -> incident.lastGoodRevision() == good && incident.objects() == 2);
        }
    }

    @Test
    void aRecorderThatIsBehindDoesNotHideANewerSnapshot() {
        cluster.record();
        cluster.pause();
        long revision = cluster.configMap("settings", "1");
        cluster.backup(UnaryOperator.identity());

        assertThat(cluster.moments().newest(Instant.now()).revision()).isEqualTo(revision);
    }

    @Test
    void aRevisionOfTwoTimelinesNeedsItsBackupOrATime() {
        Backup first = cluster.record();
        long base = etcd.gateway().revision();
        long revision = cluster.configMap("settings", "first history");
        Instant then = cluster.time;
        // A restore of the first backup, after which the same revision deletes another key.
        Backup second =
                copy(first, cluster.backups.manifest(first), first.snapshot().paths(), new byte[0]);
        cluster.writer.begin("0", base, then.plusSeconds(600));
        cluster.writer.base(second, base);
        cluster.writer.append(List.of(Change.deletion(
                revision, 0, "/registry/pods/shop/web".getBytes(StandardCharsets.UTF_8), then.plusSeconds(660))));

        assertThat(offered(
                        MomentMessage.REVISION_AMBIGUOUS,
                        () -> cluster.moments().at(revision)))
                .containsExactly(first.sourceName() + "@" + revision, second.sourceName() + "@" + revision);
        assertThat(cluster.moments(Optional.of(first), UnrecordedChanges.NONE)
                        .at(revision)
                        .time())
                .isEqualTo(then);
        assertThat(values(cluster.open(cluster.moments().at(then, then.plusSeconds(900))), "cm"))
                .containsExactly("settings=first history");
    }

    @Test
    void expiredChangesAreCalledExpired() {
        cluster.record();
        long revision = cluster.configMap("settings", "1");
        Instant then = cluster.time;
        cluster.configMap("settings", "2");
        cluster.writer.flush();
        RecorderSwitch.switchOff(ChangeLog.open(cluster.repository, RecordedEtcd.CLUSTER));
        Instant later = then.plus(Duration.ofDays(30));
        assertThat(ChangeExpiry.plan(cluster.repository, RecordedEtcd.CLUSTER, later)
                        .applyCuts(cluster.repository))
                .isEmpty();

        assertThat(offered(MomentMessage.EXPIRED, () -> cluster.moments().at(revision)))
                .hasSize(1);
        assertThat(offered(MomentMessage.EXPIRED, () -> cluster.moments().at(then, later)))
                .hasSize(2);
        assertThat(offered(MomentMessage.NOT_COVERED, () -> cluster.moments().at(later, later)))
                .hasSize(2);
    }
}
