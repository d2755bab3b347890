package dev.jangada.repository.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.Wait;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FaultyBackend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.LockDocument;
import dev.jangada.repository.messages.RepositoryMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("repository")
class LocksTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final LockTiming QUICK =
            new LockTiming(Duration.ofMinutes(5), Duration.ofMinutes(30), Duration.ofMillis(1));

    private static final LocalLockRegistry NONE = new LocalLockRegistry(Optional.empty(), "");

    @TempDir
    private Path directory;

    private EncryptedFiles files;

    @BeforeEach
    void makeContact() {
        files = new EncryptedFiles(new LocalBackend(directory), EncryptionKey.random());
    }

    private Locks at(Instant now) {
        return at(now, ProcessIdentity.self(), QUICK);
    }

    private Locks at(Instant now, ProcessIdentity holder, LockTiming timing) {
        return locks(files, holder, Clock.fixed(now, ZoneOffset.UTC), timing);
    }

    /** Of an installation that has no directory for notes. */
    private static Locks locks(EncryptedFiles files, ProcessIdentity holder, Clock clock, LockTiming timing) {
        return new Locks(files, NONE, holder, clock, timing, LockWait.NONE);
    }

    /** What the store's clock says of a file that was written so long ago. */
    private void ageLocks(Duration age) throws IOException {
        try (var locks = Files.newDirectoryStream(directory.resolve("locks"))) {
            for (Path lock : locks) {
                Files.setLastModifiedTime(lock, FileTime.from(Instant.now().minus(age)));
            }
        }
    }

    private static ProcessIdentity elsewhere() {
        return new ProcessIdentity("other-host", "somebody", 4711, 1000, 1000);
    }

    @Test
    void manyMayShare() {
        try (RepositoryLock one = at(NOW).lockShared();
                RepositoryLock two = at(NOW).lockShared()) {
            assertThat(at(NOW).list()).hasSize(2);
            one.ensureHeld();
            two.ensureHeld();
        }
        assertThat(at(NOW).list()).isEmpty();
    }

    @Test
    void aLockIsValidUntilItIsRemoved() {
        try (RepositoryLock lock = at(NOW).lockShared()) {
            assertThat(lock.isValid()).isTrue();
            at(NOW).unlock(true);
            assertThat(lock.isValid()).isFalse();
        }
    }

    @Test
    void whoNeedsItAloneIsRefusedWithTheHolderNamed() throws IOException {
        try (RepositoryLock other = at(NOW, elsewhere(), QUICK).lockShared()) {
            other.ensureHeld();
            ageLocks(Duration.ofSeconds(150));
            assertThatThrownBy(() -> at(NOW).lockExclusive())
                    .isInstanceOfSatisfying(Problem.class, problem -> {
                        assertThat(problem.exitCode()).isEqualTo(ExitCode.REFUSED);
                        assertThat(problem.code()).isEqualTo("locked");
                        assertThat(Locks.isInUse(problem)).isTrue();
                    })
                    .hasMessageContaining("somebody@other-host (PID 4711) for 2 minutes");
            assertThat(at(NOW).list()).hasSize(1);
        }
    }

    @Test
    void nobodySharesWithWhoHasItAlone() {
        try (RepositoryLock other = at(NOW, elsewhere(), QUICK).lockExclusive()) {
            other.ensureHeld();
            assertThatThrownBy(() -> at(NOW).lockShared())
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("locked-exclusively"));
        }
        at(NOW).lockShared().close();
    }

    /** Its holder may sleep, or be cut off from the store; restic would go on afterwards without a look at its lock. */
    @Test
    void aStaleLockKeepsItsPlaceUntilAPersonRemovesIt() throws IOException {
        RepositoryLock old = at(NOW, elsewhere(), QUICK).lockExclusive();
        ageLocks(Duration.ofMinutes(29));
        assertThat(at(NOW).unlock(false)).isZero();
        ageLocks(Duration.ofSeconds(31 * 60 + 30));
        assertThatThrownBy(() -> at(NOW).lockShared())
                .isInstanceOfSatisfying(Problem.class, problem -> {
                    assertThat(problem.code()).isEqualTo("locked-by-stale");
                    assertThat(Locks.isInUse(problem)).isFalse();
                })
                .hasMessageContaining("has not refreshed its lock for 31 minutes")
                .hasMessageContaining("jangada repository unlock");
        assertThat(at(NOW).list()).singleElement().matches(LockInfo::stale);
        assertThat(at(NOW).unlock(false)).isEqualTo(1);
        at(NOW).lockShared().close();
        assertThat(at(NOW).list()).isEmpty();
        old.close();
    }

    /** What the holder wrote as its time proves nothing: its lock would be stale the moment that it is written. */
    @Test
    void aHolderWhoseClockIsBehindKeepsItsLock() {
        try (RepositoryLock behind =
                at(NOW.minus(Duration.ofMinutes(31)), elsewhere(), QUICK).lockShared()) {
            assertThat(at(NOW).list()).singleElement().matches(lock -> !lock.stale());
            assertThat(at(NOW).unlock(false)).isZero();
            assertThatThrownBy(() -> at(NOW).lockExclusive()).hasMessageContaining("somebody@other-host");
            behind.ensureHeld();
        }
    }

    @Test
    void whoSleptWhileAnotherHadTheRepositoryAloneStops() {
        var clock = new SettableClock(NOW);
        try (RepositoryLock asleep = locks(files, elsewhere(), clock, QUICK).lockShared()) {
            at(NOW).unlock(true);
            at(NOW.plus(Duration.ofHours(1))).lockExclusive().close();
            clock.now = NOW.plus(Duration.ofHours(2));
            assertThatThrownBy(asleep::ensureHeld)
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("lock-lost"));
        }
    }

    @Test
    void whoSleptAloneWhileAnotherWroteStops() {
        var clock = new SettableClock(NOW);
        try (RepositoryLock asleep = locks(files, elsewhere(), clock, QUICK).lockExclusive()) {
            at(NOW).unlock(true);
            at(NOW.plus(Duration.ofHours(1))).lockShared().close();
            clock.now = NOW.plus(Duration.ofHours(2));
            assertThatThrownBy(asleep::ensureHeld)
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("lock-lost"));
        }
    }

    @Test
    void theRefreshAfterASleepDoesNotBringBackALockThatWasRemoved() {
        var clock = new SettableClock(NOW);
        try (RepositoryLock asleep = locks(files, elsewhere(), clock, QUICK).lockShared()) {
            at(NOW).unlock(true);
            at(NOW.plus(Duration.ofHours(1))).lockExclusive().close();
            clock.now = NOW.plus(Duration.ofHours(2));
            asleep.refreshIfTrusted();
            assertThat(at(NOW).list()).isEmpty();
            assertThatThrownBy(asleep::ensureHeld).isInstanceOf(Problem.class);
        }
    }

    @Test
    void aLockThatSomebodyTookAwayIsLostAtOnce() {
        try (RepositoryLock lock = at(NOW).lockShared()) {
            assertThat(at(NOW).unlock(true)).isEqualTo(1);
            assertThatThrownBy(lock::ensureHeld)
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("lock-lost"));
            assertThatThrownBy(lock::refreshIfTrusted).isInstanceOf(MissingFileException.class);
            assertThat(at(NOW).list()).isEmpty();
        }
    }

    @Test
    void aClockThatWasSetBackProvesNothing() {
        var clock = new SettableClock(NOW);
        try (RepositoryLock lock = locks(files, elsewhere(), clock, QUICK).lockShared()) {
            clock.now = NOW.minus(Duration.ofHours(2));
            assertThat(at(NOW).unlock(true)).isEqualTo(1);
            assertThatThrownBy(lock::ensureHeld)
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("lock-lost"));
        }
    }

    @Test
    void anInterruptedThreadGivesItsLockBackToo() {
        RepositoryLock lock = at(NOW).lockShared();
        Thread.currentThread().interrupt();
        lock.close();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(at(NOW).list()).isEmpty();
    }

    /** In a container with this host's name, or with /proc mounted with hidepid, a living process looks like this too. */
    @Test
    void aProcessThatCannotBeSeenHereMayLive() throws Exception {
        Process dead = new ProcessBuilder("true").start();
        dead.waitFor();
        ProcessIdentity self = ProcessIdentity.self();
        for (boolean exclusive : new boolean[] {false, true}) {
            files.save(
                    FileKind.LOCK,
                    new LockDocument(NOW, exclusive, self.host(), self.user(), dead.pid(), 0, 0, false).bytes());
            assertThat(at(NOW).unlock(false)).isZero();
            assertThatThrownBy(() -> at(NOW).lockExclusive()).hasMessageContaining("(PID " + dead.pid() + ")");
        }
        assertThatThrownBy(() -> at(NOW).lockShared()).hasMessageContaining("(PID " + dead.pid() + ")");
        assertThat(at(NOW).list()).hasSize(2);
    }

    @Test
    void whoWaitsGetsTheLockWhenTheOtherHasEnded() throws Exception {
        var told = new ArrayBlockingQueue<Problem>(10);
        var wait = new LockWait(Duration.ofMinutes(1), told::add);
        var waiting = new Locks(files, NONE, ProcessIdentity.self(), Clock.systemUTC(), QUICK, wait);
        RepositoryLock other = at(NOW, elsewhere(), QUICK).lockShared();
        try (var pool = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<RepositoryLock> wanted = pool.submit(() -> waiting.lockExclusive());
            Problem busy = told.poll(30, TimeUnit.SECONDS);
            assertThat(busy).hasMessageContaining("somebody@other-host (PID 4711)");
            assertThat(wanted.isDone()).isFalse();
            other.close();
            wanted.get().close();
        }
        assertThat(told).isEmpty();
        assertThat(at(NOW).list()).isEmpty();
    }

    @Test
    void whoHasWaitedLongEnoughIsRefused() {
        var told = new ArrayList<Problem>();
        var wait = new LockWait(Duration.ofMillis(20), told::add);
        var waiting = new Locks(files, NONE, ProcessIdentity.self(), Clock.systemUTC(), QUICK, wait);
        try (RepositoryLock other = at(NOW, elsewhere(), QUICK).lockExclusive()) {
            assertThatThrownBy(waiting::lockShared)
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("locked-exclusively"));
            assertThat(told).hasSize(1);
            other.ensureHeld();
        }
    }

    @Test
    void aClockThatIsAheadIsTold() {
        files.save(
                FileKind.LOCK,
                elsewhere().lock(true, NOW.plus(Duration.ofMinutes(90))).bytes());
        assertThatThrownBy(() -> at(NOW).lockShared())
                .isInstanceOf(Problem.class)
                .hasMessageContaining("whose clock is 90 minutes ahead");
    }

    @Test
    void aLockThatCannotBeReadIsNotPassedOver() {
        byte[] broken = {1, 2, 3};
        files.backend().save(Handle.of(FileKind.LOCK, Id.of(broken).toString()), Payload.of(broken));
        assertThatThrownBy(() -> at(NOW).lockShared())
                .isInstanceOf(Problem.class)
                .hasMessageContaining("jangada repository unlock --all");
        assertThat(at(NOW).list()).isEmpty();
        assertThat(at(NOW).unreadable()).containsExactly(Id.of(broken));
        assertThat(at(NOW).unlock(false)).isZero();
        assertThat(at(NOW).unlock(true)).isEqualTo(1);
        assertThat(at(NOW).unreadable()).isEmpty();
        at(NOW).lockShared().close();
    }

    @Test
    void aLockIsRefreshed() {
        var timing = new LockTiming(Duration.ofMillis(5), Duration.ofMinutes(30), Duration.ofMillis(1));
        try (RepositoryLock lock =
                locks(files, ProcessIdentity.self(), Clock.systemUTC(), timing).lockShared()) {
            Id first = at(NOW).list().getFirst().id();
            Wait.until(
                    Duration.ofSeconds(20),
                    () -> at(NOW).list().stream().noneMatch(found -> found.id().equals(first)),
                    () -> new IllegalStateException("the lock is not refreshed"));
            lock.ensureHeld();
        }
        assertThat(at(NOW).list()).isEmpty();
    }

    @Test
    void whoSleptTooLongRefreshesOrStops() {
        var clock = new SettableClock(NOW);
        var locks = locks(files, ProcessIdentity.self(), clock, QUICK);
        try (RepositoryLock lock = locks.lockShared()) {
            clock.now = NOW.plus(Duration.ofHours(3));
            lock.ensureHeld();
            assertThat(locks.list())
                    .singleElement()
                    .satisfies(found -> assertThat(found.document().time()).isEqualTo(clock.now));
            clock.now = NOW.plus(Duration.ofHours(6));
            assertThat(locks.unlock(true)).isEqualTo(1);
            assertThatThrownBy(lock::ensureHeld)
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("lock-lost"));
        }
    }

    private EncryptedFiles undeletable() {
        return new EncryptedFiles(
                new FaultyBackend(files.backend(), (what, handle) -> {
                    if (what.equals("remove")) {
                        throw new Problem(ExitCode.FAILED, RepositoryMessage.S3_DENIED, "there", "s3:DeleteObject");
                    }
                }),
                files.key());
    }

    @Test
    void whereNothingMayBeDeletedTheLockStaysAndThatIsTold() {
        RepositoryLock lock = locks(undeletable(), ProcessIdentity.self(), Clock.fixed(NOW, ZoneOffset.UTC), QUICK)
                .lockShared();
        assertThat(lock.deletionProblem()).isEmpty();
        lock.close();
        assertThat(lock.deletionProblem())
                .hasValueSatisfying(problem -> assertThat(problem)
                        .hasMessageContaining("jangada repository unlock")
                        .hasMessageContaining("s3:DeleteObject"));
        assertThat(at(NOW).list()).hasSize(1);
    }

    /** A run that makes a backup and then forgets old ones is one process. */
    @Test
    void whatThisProcessLeftBehindIsNotInItsOwnWay() {
        var notes = new LocalLockRegistry(Optional.of(directory.resolve("notes")), "r");
        Locks mine = new Locks(
                undeletable(), notes, ProcessIdentity.self(), Clock.fixed(NOW, ZoneOffset.UTC), QUICK, LockWait.NONE);
        mine.lockShared().close();
        mine.lockExclusive().close();
        assertThat(mine.list()).hasSize(2).allMatch(LockInfo::stale);
        Locks later =
                new Locks(files, notes, ProcessIdentity.self(), Clock.fixed(NOW, ZoneOffset.UTC), QUICK, LockWait.NONE);
        later.lockShared().close();
        later.lockExclusive().close();
        assertThat(later.list()).isEmpty();
        assertThat(directory.resolve("notes")).isEmptyDirectory();
    }

    @Test
    void whatThisProcessStillHoldsIsInItsWay() {
        try (RepositoryLock held = at(NOW).lockShared()) {
            held.ensureHeld();
            assertThatThrownBy(() -> at(NOW).lockExclusive())
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("locked"));
        }
    }

    /** A clock that a test sets. */
    private static final class SettableClock extends Clock {
        private volatile Instant now;

        SettableClock(Instant now) {
            this.now = now;
        }

        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public java.time.ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(java.time.ZoneId zone) {
            return this;
        }
    }
}
