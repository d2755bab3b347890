package dev.jangada.backup.changes;

import static dev.jangada.backup.changes.Recording.CLUSTER;
import static dev.jangada.backup.changes.Recording.START;
import static dev.jangada.backup.changes.Recording.timeOf;
import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.format.Backup;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.TransientException;
import dev.jangada.repository.messages.RepositoryMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a recorder has written is read back, from recent files and from snapshots. */
@Tag("gate")
@Tag("continuous-backup")
class ChangeLogTest {

    private final Path root;
    private final Recording recording;

    ChangeLogTest(@TempDir Path root) {
        this.root = root;
        this.recording = new Recording(root);
    }

    private void fold(int times) {
        for (int i = 0; i < times; i++) {
            assertThat(recording.fold().warnings()).isEmpty();
        }
    }

    private Point point(long revision) {
        return new Point(recording.timeline, revision, timeOf(revision));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void selectsByRevisionWhereverFilesEnd(int folds) {
        recording.files(4, 5, 9);
        fold(folds);
        recording.files(12);

        ChangeLog log = recording.log();
        for (int after = 0; after <= 12; after++) {
            for (int last = after; last <= 12; last++) {
                assertThat(Recording.all(log.read(recording.timeline, after, last, ChangeFilter.ALL)))
                        .isEqualTo(Recording.history(after, last));
            }
        }
        assertThat(recording.read(0, 12)).allSatisfy(change -> {
            assertThat(change.time()).isEqualTo(timeOf(change.revision()));
            assertThat(change.leaseTtl()).isEqualTo(change.lease() == 0 ? 0 : 3660);
        });
        assertThatThrownBy(() -> recording.read(10, 13))
                .satisfies(hasProblem(ChangesMessage.CHANGES_NOT_STORED, 12, recording.directory));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void findsTheRevisionOfATimeAlsoAcrossMidnightAndWhileIdle(int folds) {
        recording.files(60, 119);
        fold(folds);
        recording.files(121, 130);
        recording.writer.confirm(timeOf(200));
        recording.writer.flush();
        fold(folds);

        ChangeLog log = recording.log();
        for (long revision : new long[] {1, 60, 61, 119, 120, 121, 130}) {
            assertThat(log.at(timeOf(revision))).contains(point(revision));
            assertThat(log.at(timeOf(revision).minusMillis(1))).contains(point(revision - 1));
            assertThat(log.at(revision)).containsExactly(point(revision));
        }
        assertThat(log.at(timeOf(200))).contains(point(130));
        assertThat(log.at(timeOf(200).plusMillis(1))).isEmpty();
        assertThat(log.at(START.minusMillis(1))).isEmpty();
        assertThat(log.storedUpTo()).contains(new Point(recording.timeline, 130, timeOf(200)));
        assertThat(ChangeLog.open(recording.repository, "other").timelines()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void filtersByStreamAndKey(int folds) {
        recording.files(4);
        fold(folds);
        ChangeLog log = recording.log();
        Function<ChangeFilter, List<String>> read =
                filter -> Recording.all(log.read(recording.timeline, 0, 4, filter)).stream()
                        .map(change -> change.revision() + "_" + change.position())
                        .toList();

        assertThat(read.apply(ChangeFilter.of(ChangeStream.OBJECTS))).containsExactly("1_0", "4_1");
        assertThat(read.apply(ChangeFilter.of(ChangeStream.HEARTBEATS))).containsExactly("2_0");
        assertThat(read.apply(ChangeFilter.of(ChangeStream.EVENTS))).containsExactly("3_0", "4_0", "4_2");
        assertThat(read.apply(ChangeFilter.ofKeys(List.of("/registry/events/shop/e3"))))
                .containsExactly("3_0", "4_0");
    }

    @Test
    void aQueryForAKeyLoadsOnlyTheKeyHashesOfOtherSegments() {
        recording.files(8);
        fold(2);
        ChangeLog log = recording.log();
        var loads = new AtomicInteger();
        recording.beforeRequest = (request, subject) -> loads.addAndGet(
                subject instanceof Handle file && file.kind() == FileKind.PACK && !file.treePack() ? 1 : 0);

        assertThat(log.read(recording.timeline, 0, 8, ChangeFilter.ofKeys(List.of("/registry/pods/shop/web"))))
                .isExhausted();
        assertThat(loads).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aGapEndsTheWindowUntilTheNextBackup(int folds) {
        Backup first = recording.backup(2);
        recording.files(5);
        recording.writer.skipTo(20, timeOf(20), ChangeGap.COMPACTED);
        Backup second = recording.backup(23);
        recording.files(25);
        fold(folds);

        ChangeLog log = recording.log();
        assertThat(log.live().orElseThrow().gaps())
                .containsExactly(new ChangeGap(5, 20, timeOf(5), timeOf(20), ChangeGap.COMPACTED));
        assertThat(log.at(timeOf(10))).isEmpty();
        assertThat(log.base(point(5))).contains(new BaseBackup(first, 2));
        assertThat(log.base(point(22))).isEmpty();
        assertThat(log.windows())
                .containsExactly(
                        new Window(point(2), point(5), new BaseBackup(first, 2)),
                        new Window(point(23), point(25), new BaseBackup(second, 23)));
        assertThatThrownBy(() -> recording.read(0, 25))
                .satisfies(hasProblem(ChangesMessage.CHANGES_NOT_STORED, 5, recording.directory));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aRestoredEtcdWithTheSameIdHasItsOwnTimelineAndBackups(int folds) {
        Backup before = recording.backup(3);
        recording.files(10);
        String restored = recording.writer.begin(Recording.ETCD, 4, timeOf(30));
        Backup after = recording.backup(4, timeOf(29), Recording.ETCD);
        recording.writer.base(after, 4);
        recording.writer.append(
                List.of(Recording.put(5, 0, "/other", new byte[1], 0).withTime(timeOf(31))));
        recording.backup(5, timeOf(31), "another cluster");
        recording.writer.flush();
        fold(folds);

        ChangeLog log = recording.log();
        var newest = new Point(restored, 5, timeOf(31));
        assertThat(log.storedUpTo()).contains(newest);
        assertThat(log.at(timeOf(5))).contains(point(5));
        assertThat(log.at(timeOf(20))).isEmpty();
        assertThat(log.at(5)).containsExactly(point(5), newest);
        assertThat(log.base(point(5))).contains(new BaseBackup(before, 3));
        assertThat(log.base(newest)).contains(new BaseBackup(after, 4));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aBackupCountsAsSoonAsItIsNamedEvenIfNothingElseHappens(int folds) {
        recording.writer.flush();
        fold(folds);
        Backup backup = recording.backup(0);
        recording.writer.base(backup, 0);
        recording.writer.flush();

        assertThat(recording.log().base(point(0))).contains(new BaseBackup(backup, 0));
        fold(2);
        assertThat(recording.log().base(point(0))).contains(new BaseBackup(backup, 0));
    }

    @Test
    void timesDoNotGoBackButANewTimelineCanLeaveAWrongClockBehind() {
        recording.writer.confirm(timeOf(1_000_000));
        recording.files(2);
        assertThat(recording.read(0, 2)).extracting(Change::time).containsOnly(timeOf(1_000_000));

        String next = recording.writer.begin(Recording.ETCD, 2, timeOf(2));
        recording.files(4);

        assertThat(recording.log().storedUpTo()).contains(new Point(next, 4, timeOf(4)));
        assertThat(recording.log().at(timeOf(3))).contains(new Point(next, 3, timeOf(3)));
    }

    @Test
    void aTimelineWithEarlierTimesDoesNotTakeTheBackupsOfThePreviousOne() {
        recording.files(4);
        Backup base = recording.backup(2);
        var _ = recording.writer.begin(Recording.ETCD, 9, timeOf(-100));
        recording.writer.flush();

        assertThat(recording.log().windows())
                .extracting(window -> window.base().backup())
                .containsExactly(base);
    }

    @Test
    void aTimelineThatLeapsForwardDoesNotHideTheTimesOfThePreviousOne() {
        recording.files(4);
        recording.writer.confirm(timeOf(200));
        String next = recording.writer.begin(Recording.ETCD, 9, timeOf(1));
        recording.writer.confirm(timeOf(300));
        recording.writer.flush();

        assertThat(recording.log().at(timeOf(150))).contains(point(4));
        assertThat(recording.log().at(timeOf(250))).contains(new Point(next, 9, timeOf(1)));
    }

    @Test
    void aTimelineOfTheFutureExpiresByTheStartOfItsSuccessor() {
        recording.writer.confirm(Instant.now().plus(Duration.ofDays(400)));
        String next = recording.writer.begin(Recording.ETCD, 0, timeOf(5));
        recording.writer.confirm(timeOf(20));
        recording.writer.flush();
        fold(1);

        assertThat(ChangeExpiry.plan(recording.repository, Recording.CLUSTER, timeOf(4))
                        .cuts())
                .isEmpty();
        var _ = ChangeExpiry.plan(recording.repository, Recording.CLUSTER, timeOf(10))
                .applyCuts(recording.repository);

        assertThat(recording.log().timelines()).extracting(Timeline::id).containsExactly(next);
    }

    @Test
    void aTimelineWithLaterTimesStaysReplacedWhenItsSuccessorHasExpired() {
        recording.writer.confirm(timeOf(100));
        var _ = recording.writer.begin(Recording.ETCD, 0, timeOf(0));
        recording.files(2);
        String third = recording.writer.begin(Recording.ETCD, 2, timeOf(20));
        recording.writer.flush();
        fold(1);

        var _ = ChangeExpiry.plan(recording.repository, Recording.CLUSTER, timeOf(10))
                .applyCuts(recording.repository);

        assertThat(recording.log().timelines()).hasSize(2);
        assertThat(recording.log().live().map(Timeline::id)).contains(third);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void twoRecordersFillEachOthersGaps(int folds) {
        recording.files(2);
        ChangeWriter second = recording.writer("second");
        assertThat(second.tail().orElseThrow().changes()).isEqualTo(Recording.revision(2));
        recording.files(6);
        recording.writer.skipTo(11, timeOf(11), ChangeGap.COMPACTED);
        recording.files(16);
        fold(folds);
        Recording.record(second, 4);
        Recording.record(second, 13);
        fold(folds);

        assertThat(recording.read(0, 16)).isEqualTo(Recording.history(0, 16));
        assertThat(recording.log().live().orElseThrow().gaps()).isEmpty();
        for (int revision = 0; revision <= 16; revision++) {
            assertThat(recording.log().at(timeOf(revision))).contains(point(revision));
        }
    }

    @Test
    void recordersThatDisagreeAreNotMixedAndBothFilesStay() {
        recording.files(1);
        ChangeWriter second = recording.writer("second");
        recording.files(2);
        second.append(List.of(Recording.put(2, 0, "/other", new byte[1], 0)));
        Recording.record(second, 3);

        Consumer<Throwable> differ = hasProblem(ChangesMessage.CHANGES_DIFFER, recording.directory, 2);
        assertThatThrownBy(() -> recording.read(0, 3)).satisfies(differ);
        recording.fold();
        assertThat(recording.fold().warnings()).singleElement().satisfies(differ);
        assertThat(recording.file(3)).exists();
        assertThatThrownBy(() -> recording.read(0, 3)).satisfies(differ);
    }

    @Test
    void aReaderContinuesWhenItsFilesAreFoldedAndDeleted() {
        ChangeLog log = recording.files(3, 6).log();
        fold(2);

        assertThat(recording.repository.recent().list()).isEmpty();
        assertThat(Recording.all(log.read(recording.timeline, 0, 6, ChangeFilter.ALL)))
                .isEqualTo(Recording.history(0, 6));
    }

    @Test
    void changesWaitEncryptedInTheSpoolAndSurviveARestart() throws IOException {
        recording.files(1);
        recording.beforeRequest = (request, subject) -> {
            throw new TransientException("away", new IOException());
        };
        for (int last = 2; last <= 61; last++) {
            int revision = last;
            assertThatThrownBy(() -> recording.files(revision)).satisfies(hasProblem(RepositoryMessage.UNREACHABLE));
        }
        assertThat(recording.writer.storedUpTo()).contains(point(1));
        assertThat(recording.writer.spooledBytes()).isPositive();
        assertThat(spooled())
                .hasSize(60)
                .allSatisfy(file -> assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .doesNotContain("registry"));

        recording.beforeRequest = (request, subject) -> {};
        assertThat(recording.writer("spool").tail().orElseThrow().point()).isEqualTo(point(61));
        assertThat(recording.read(0, 61)).isEqualTo(Recording.history(0, 61));
        assertThat(spooled()).isEmpty();
    }

    private List<Path> spooled() throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("spool"))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void aFullSpoolRefusesChangesAndLosesNone() {
        recording.writer.flush();
        ChangeWriter writer = ChangeWriter.open(recording.repository, CLUSTER, root.resolve("small"), 0);
        byte[] value = new byte[1 << 20];
        var written = new ArrayList<Change>();

        assertThatThrownBy(() -> {
                    for (int revision = 1; revision <= 40; revision++) {
                        new Random(revision).nextBytes(value);
                        Change change = Recording.put(revision, 0, "/large", value, 0);
                        writer.append(List.of(change));
                        written.add(change);
                    }
                })
                .satisfies(hasProblem(ChangesMessage.CHANGES_SPOOL_FULL));
        writer.flush();
        fold(2);

        assertThat(writer.spooledBytes()).isZero();
        assertThat(recording.log().catalog().folded().segments(recording.timeline, "2026-03-01"))
                .hasSizeGreaterThan(1);
        assertThat(recording.read(0, written.size())).isEqualTo(written);
    }

    @Test
    void aFlushIsOneCheckAndOneWriteAndOnlyHeartbeatsCanWait() {
        recording.files(1);
        var requests = new ArrayList<String>();
        recording.beforeRequest = (request, subject) -> requests.add(request);

        recording.writer.flush();
        recording.writer.append(Recording.revision(2));
        assertThat(recording.writer.hasUrgent()).isFalse();
        recording.writer.append(Recording.revision(3));
        assertThat(recording.writer.hasUrgent()).isTrue();
        recording.writer.flush();

        assertThat(requests).containsExactly("load", "save");
        assertThatThrownBy(() -> recording.writer.append(Recording.revision(5)))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
