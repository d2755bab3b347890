package dev.jangada.backup.changes;

import static dev.jangada.backup.changes.Recording.CLUSTER;
import static dev.jangada.backup.changes.Recording.START;
import static dev.jangada.backup.changes.Recording.timeOf;
import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.TransientException;
import dev.jangada.repository.check.CheckFinding;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.index.BlobLocation;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.prune.PruneOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Folds lose nothing, whatever interrupts them, and damage is never passed over. */
@Tag("gate")
@Tag("continuous-backup")
class FoldTest {

    private final Path root;
    private final Recording recording;

    FoldTest(@TempDir Path root) {
        this.root = root;
        this.recording = new Recording(root);
    }

    private static boolean isWrite(String request) {
        return request.equals("save") || request.equals("remove");
    }

    @Test
    void filesAreDeletedOneFoldLater() {
        recording.files(3, 6);
        assertThat(recording.fold()).isEqualTo(new FoldResult(2, 0, List.of()));
        recording.files(9);
        assertThat(recording.fold()).isEqualTo(new FoldResult(1, 2, List.of()));
        assertThat(recording.fold()).isEqualTo(new FoldResult(0, 1, List.of()));

        assertThat(recording.repository.snapshots().all()).hasSize(3);
        assertThat(new Backups(recording.repository).list(Optional.empty())).isEmpty();
        assertThat(recording.repository.check(PackSelection.all()).findings()).isEmpty();
    }

    @Test
    void aRecorderThatStopsAtAnyWriteLosesNothingEvenIfAPruneFollows() {
        boolean wasStopped = true;
        for (int writes = 0; wasStopped; writes++) {
            var stopped = new Recording(root.resolve("stopped-" + writes)).files(3, 6);
            stopped.fold();
            var left = new AtomicInteger(writes);
            // Locks are released, so that the next steps need not wait for them to become stale.
            stopped.beforeRequest = (request, subject) -> {
                if (isWrite(request) && ((Handle) subject).kind() != FileKind.LOCK && left.decrementAndGet() < 0) {
                    throw new TransientException("killed", new IOException());
                }
            };
            try {
                stopped.files(9).fold();
            } catch (Problem e) {
                assertThat(e).satisfies(hasProblem(RepositoryMessage.UNREACHABLE));
            }
            wasStopped = left.get() < 0;
            stopped.beforeRequest = (request, subject) -> {};

            stopped.repository.prune(PruneOptions.DEFAULT, plan -> true);
            ChangeWriter restarted = stopped.writer("spool");
            assertThat(stopped.read(0, 9)).as("after %d writes", writes).isEqualTo(Recording.history(0, 9));
            assertThat(restarted.fold(timeOf(9), "").warnings()).isEmpty();
            assertThat(restarted.fold(timeOf(9), "").warnings()).isEmpty();
            assertThat(stopped.repository.recent().list()).isEmpty();
            assertThat(stopped.read(0, 9)).isEqualTo(Recording.history(0, 9));
            assertThat(stopped.repository.check(PackSelection.all()).isIntact()).isTrue();
            assertThat(wasStopped || writes >= 7)
                    .as("file, 2 packs, index, snapshot, 2 deletions")
                    .isTrue();
        }
    }

    @Test
    void flushesContinueDuringAPruneAndTheFoldWaits() {
        recording.files(3).fold();
        try (Repository other = PlainRepository.open(recording.directory)) {
            other.prune(PruneOptions.DEFAULT, plan -> {
                recording.files(6);
                assertThatThrownBy(recording::fold).isInstanceOf(Problem.class);
                return true;
            });
        }

        assertThat(recording.fold()).isEqualTo(new FoldResult(1, 1, List.of()));
        assertThat(recording.read(0, 6)).isEqualTo(Recording.history(0, 6));
    }

    @Test
    void aSlowFoldDoesNotHideWhatFasterOnesHaveStored() {
        recording.files(3);
        try (Repository other = PlainRepository.open(recording.directory)) {
            var isFirst = new AtomicBoolean(true);
            recording.beforeRequest = (request, subject) -> {
                if (request.equals("save")
                        && ((Handle) subject).kind() == FileKind.SNAPSHOT
                        && isFirst.getAndSet(false)) {
                    ChangeWriter fast = ChangeWriter.open(other, CLUSTER, root.resolve("fast"), 0);
                    Recording.record(fast, 6);
                    fast.fold(START, "");
                    fast.fold(START, "");
                }
            };
            recording.writer.fold(timeOf(1_000), "");
        }

        assertThat(recording.read(0, 6)).isEqualTo(Recording.history(0, 6));
    }

    @Test
    void aMissingFileIsAGap() throws IOException {
        Files.delete(recording.files(3, 6, 9).file(6));

        for (int folds = 0; folds < 3; folds++, recording.fold()) {
            assertThat(recording.log().live().orElseThrow().gaps())
                    .containsExactly(new ChangeGap(3, 6, timeOf(3), timeOf(6), ChangeGap.MISSING));
            assertThat(recording.read(6, 9)).isEqualTo(Recording.history(6, 9));
        }
    }

    @Test
    void aRepeatedFileChangesNothing() throws IOException {
        Path file = recording.files(3, 6, 9).file(6);
        Files.copy(file, Path.of(file.toString().replaceAll("[0-9a-f]{8}$", "00000000")));

        for (int folds = 0; folds < 3; folds++, recording.fold()) {
            assertThat(recording.read(0, 9)).isEqualTo(Recording.history(0, 9));
        }
        assertThat(recording.repository.recent().list()).isEmpty();
    }

    @Test
    void aRenamedFileIsNotBelievedAndTheFoldUsesItsContent() throws IOException {
        Path file = recording.files(3, 6).file(6);
        Files.move(file, file.resolveSibling(String.valueOf(file.getFileName()).replace("-3-6-", "-3-60-")));

        assertThat(recording.log().storedUpTo().orElseThrow().revision()).isEqualTo(3);
        assertThat(recording.log().warnings())
                .singleElement()
                .satisfies(hasProblem(ChangesMessage.CHANGES_FILE_RENAMED));

        for (int folds = 0; folds < 3; folds++) {
            recording.fold();
            assertThat(recording.log().warnings()).isEmpty();
            assertThat(recording.log().storedUpTo().orElseThrow().revision()).isEqualTo(6);
            assertThat(recording.read(0, 6)).isEqualTo(Recording.history(0, 6));
        }
        assertThat(recording.repository.recent().list()).isEmpty();
    }

    @Test
    void aDamagedFileIsReportedKeptAndBecomesAGap() throws IOException {
        Path file = recording.files(3, 6, 9).file(6);
        Recording.damage(file);

        assertThat(recording.log().at(timeOf(2)).orElseThrow().revision()).isEqualTo(2);
        assertThatThrownBy(() -> recording.read(0, 9))
                .satisfies(hasProblem(ExitCode.CORRUPT, ChangesMessage.CHANGES_DAMAGED));
        assertThat(recording.repository.check(PackSelection.none()).findings())
                .singleElement()
                .isInstanceOfSatisfying(
                        CheckFinding.DamagedFile.class,
                        finding -> assertThat(recording.directory.resolve(finding.path()))
                                .isEqualTo(file));
        assertThat(recording.fold().warnings())
                .singleElement()
                .satisfies(hasProblem(ChangesMessage.CHANGES_UNREADABLE));
        assertThat(recording.fold()).isEqualTo(new FoldResult(0, 2, List.of()));

        assertThat(file).exists();
        assertThat(recording.log().live().orElseThrow().gaps())
                .extracting(ChangeGap::last)
                .containsExactly(6L);
        assertThat(recording.read(6, 9)).isEqualTo(Recording.history(6, 9));
    }

    @Test
    void filesStayAndAreReadIfTheSnapshotCannotBeReadBack() throws IOException {
        recording.files(3, 6).fold();
        Segment segment = recording
                .log()
                .catalog()
                .folded()
                .segmentOf(recording.timeline, 1)
                .orElseThrow();
        Id blob = segment.tree()
                .tree(segment.directory())
                .find("objects")
                .orElseThrow()
                .content()
                .getFirst();
        BlobLocation place =
                recording.repository.reloadIndex().find(Blob.data(blob)).getFirst();
        Path pack = recording.directory.resolve(
                Handle.of(FileKind.PACK, place.pack().toString()).path());
        byte[] bytes = Files.readAllBytes(pack);
        bytes[Math.toIntExact(place.packed().offset()) + 20] ^= 1;
        Files.write(pack, bytes);

        FoldResult result = recording.fold();

        assertThat(result.deleted()).isZero();
        assertThat(result.warnings()).singleElement().satisfies(hasProblem(RepositoryMessage.BLOB_DAMAGED));
        assertThat(recording.read(0, 6)).isEqualTo(Recording.history(0, 6));
    }

    @Test
    void aSnapshotThatTheRecordLacksTooIsReplacedFromTheOneBefore() throws IOException {
        recording.files(3).fold();
        recording.files(6).fold();
        Id newest = ChangesSnapshot.newestFirst(recording.repository.snapshots().all(), CLUSTER)
                .getFirst()
                .id();
        Recording.damage(recording.directory.resolve("snapshots").resolve(newest.toString()));
        recording.repository.record().remove(List.of(newest), () -> {});

        assertThat(recording.read(0, 6)).isEqualTo(Recording.history(0, 6));
        assertThat(recording.fold().folded()).isEqualTo(1);
        assertThat(recording.fold().deleted()).isEqualTo(1);
        assertThat(recording.read(0, 6)).isEqualTo(Recording.history(0, 6));
    }

    @Test
    void aStoreThatRefusesDeletionOnlyWarns() {
        recording.beforeRequest = (request, subject) -> {
            if (request.equals("remove") && ((Handle) subject).kind() == FileKind.RECENT) {
                throw new Problem(
                        ExitCode.FAILED, RepositoryMessage.S3_NO_REMOVAL, "bucket", "s3:DeleteObject", "recent/*");
            }
        };
        recording.files(3).fold();

        FoldResult result = recording.files(6).fold();

        assertThat(result.folded()).isEqualTo(1);
        assertThat(result.warnings()).singleElement().satisfies(hasProblem(ChangesMessage.CHANGES_NOT_DELETED));
        assertThat(recording.repository.recent().list()).hasSize(2);
        assertThat(recording.read(0, 6)).isEqualTo(Recording.history(0, 6));
    }

    @Test
    @Tag("lab")
    @Tag("release")
    void resticChecksForgetsPrunesAndCopiesTheLog() {
        Backup base = recording.backup(1);
        recording.files(3).fold();
        recording.files(130).fold();
        // The clock was set back.
        recording.files(140).writer.fold(START, "");
        recording.files(150);
        Path second = root.resolve("second");
        PlainRepository.init(second).close();

        restic(recording.directory, "forget", "--keep-last", "1", "--prune", "--max-unused", "0");
        restic(recording.directory, "check", "--read-data");
        restic(second, "copy", "--from-repo", recording.directory.toString());

        assertThat(recording.repository.snapshots().all()).hasSize(2);
        assertThat(recording.read(0, 150)).isEqualTo(Recording.history(0, 150));
        assertThat(recording.fold()).isEqualTo(new FoldResult(1, 1, List.of()));
        try (Repository copy = PlainRepository.open(second)) {
            ChangeLog log = ChangeLog.open(copy, CLUSTER);
            Point point = log.at(timeOf(135)).orElseThrow();
            assertThat(log.base(point).orElseThrow().backup().original()).isEqualTo(base.id());
            assertThat(Recording.all(log.read(point.timeline(), 1, 135, ChangeFilter.ALL)))
                    .isEqualTo(Recording.history(1, 135));
        }
    }

    private static void restic(Path repository, String... arguments) {
        PlainRepository.restic(
                repository, Map.of("RESTIC_FROM_PASSWORD", PlainRepository.PASSPHRASE), List.of(arguments));
    }
}
