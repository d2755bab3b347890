package dev.jangada.backup.changes;

import static dev.jangada.backup.changes.Recording.CLUSTER;
import static dev.jangada.backup.changes.Recording.timeOf;
import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.BackupForgetter;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.ResticDuration;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.TransientException;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.prune.PruneOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Folds and retention go on after a lost pack, and keep every change that has another copy. */
@Tag("gate")
@Tag("continuous-backup")
class SalvageTest {

    private final Recording recording;

    SalvageTest(@TempDir Path root) {
        this.recording = new Recording(root);
    }

    private Segment segment(long revision) {
        return recording
                .log()
                .catalog()
                .folded()
                .segmentOf(recording.timeline, revision)
                .orElseThrow();
    }

    private Handle packOf(Blob blob) {
        Id pack = recording.repository.reloadIndex().find(blob).getFirst().pack();
        return Handle.of(FileKind.PACK, pack.toString());
    }

    private Handle treePack(long revision) {
        return packOf(Blob.tree(segment(revision).directory()));
    }

    private Handle dataPack(long revision) {
        Segment segment = segment(revision);
        return packOf(Blob.data(segment.tree()
                .tree(segment.directory())
                .find("objects")
                .orElseThrow()
                .content()
                .getFirst()));
    }

    private void lose(Handle pack) throws IOException {
        Files.delete(recording.directory.resolve(pack.path()));
    }

    private void foldWithLoss() {
        assertThat(recording.fold().warnings()).singleElement().satisfies(hasProblem(ChangesMessage.CHANGES_LOST));
    }

    private Optional<Problem> forget(RetentionPolicy policy, Instant now) {
        var forgetter = new BackupForgetter(recording.repository);
        return forgetter.execute(forgetter.plan(policy, Optional.of(CLUSTER), now));
    }

    /** The first day ends at revision 119. Its directory is last written with the segment (3, 6], and no recent file has that day. */
    private void recordTwoDays() {
        recording.files(3).fold();
        recording.files(6).fold();
        recording.writer.skipTo(200, timeOf(200), ChangeGap.COMPACTED);
        recording.files(203).fold();
        recording.files(206).fold();
        recording.files(209).fold();
    }

    @Test
    void aLostDataPackBecomesAGapAndPruneWorksAgain() throws IOException {
        recordTwoDays();
        lose(dataPack(5));
        recording.repository.repairIndex(false);

        foldWithLoss();
        assertThat(recording.files(212).fold().warnings()).isEmpty();
        assertThat(recording.fold().warnings()).isEmpty();
        assertThat(forget(RetentionPolicy.NONE, timeOf(212))).isEmpty();
        recording.repository.prune(PruneOptions.DEFAULT, plan -> true);

        assertThat(recording.log().live().orElseThrow().gaps())
                .contains(new ChangeGap(3, 6, timeOf(3), timeOf(6), ChangeGap.MISSING));
        assertThat(recording.read(0, 3)).isEqualTo(Recording.history(0, 3));
        assertThat(recording.read(200, 212)).isEqualTo(Recording.history(200, 212));
        assertThat(recording.repository.recent().list()).isEmpty();
        assertThat(recording.repository.check(PackSelection.all()).isIntact()).isTrue();
    }

    @Test
    void anOlderGenerationSuppliesTheSegmentsOfALostDirectory() throws IOException {
        recordTwoDays();
        lose(treePack(5));

        assertThat(ChangeExpiry.plan(recording.repository, CLUSTER, timeOf(4)).superseded())
                .isEmpty();
        foldWithLoss();

        assertThat(recording.fold().warnings()).isEmpty();
        assertThat(recording.read(0, 3)).isEqualTo(Recording.history(0, 3));
        assertThat(recording.log().at(5)).isEmpty();
        assertThat(recording.read(200, 209)).isEqualTo(Recording.history(200, 209));
    }

    @Test
    void recentFilesReplaceWhatIsLost() throws IOException {
        byte[] content = Files.readAllBytes(recording.files(3).file(3));
        Path file = recording.file(3);
        recording.fold();
        recording.files(6).fold();
        // As if it could not be deleted.
        Files.write(file, content);
        lose(treePack(1));

        foldWithLoss();

        assertThat(recording.fold().warnings()).isEmpty();
        assertThat(recording.repository.recent().list()).isEmpty();
        assertThat(recording.read(0, 6)).isEqualTo(Recording.history(0, 6));
    }

    @Test
    void retentionWarnsAndGoesOn() throws IOException {
        recordTwoDays();
        lose(treePack(5));
        Instant later = timeOf(10_000);
        recording.backup(300, later, Recording.ETCD);

        assertThat(forget(RetentionPolicy.NONE.keepChanges(ResticDuration.parse("2d")), later)
                        .orElseThrow())
                .satisfies(hasProblem(ChangesMessage.CHANGES_LOST));
        assertThat(recording.log().timelines()).isEmpty();
        assertThat(recording.fold().warnings()).isEmpty();
    }

    @Test
    void changesThatCouldNotBeReadAreHeldAndPutBack() {
        recordTwoDays();
        String pack = treePack(5).path();
        recording.beforeRequest = (request, subject) -> {
            if (subject instanceof Handle handle && handle.path().equals(pack)) {
                throw new Problem(ExitCode.FAILED, RepositoryMessage.CANNOT_READ, pack, "Input/output error");
            }
        };
        foldWithLoss();
        for (int revision = 212; revision <= 221; revision += 3) {
            assertThat(recording.files(revision).fold().warnings()).isEmpty();
        }
        assertThat(forget(RetentionPolicy.NONE.keepChanges(ResticDuration.parse("7d")), timeOf(221)))
                .isEmpty();
        assertThat(recording.log().at(5)).isEmpty();
        assertThat(recording.read(200, 221)).isEqualTo(Recording.history(200, 221));
        assertThat(ChangeExpiry.plan(recording.repository, CLUSTER, timeOf(220)).superseded())
                .as("the held snapshots expire with their changes")
                .hasSize(2);
        assertThat(ChangeLogHealing.afterReadFailures(recording.repository, CLUSTER))
                .isFalse();

        recording.beforeRequest = (request, subject) -> {};
        assertThat(ChangeLogHealing.afterReadFailures(recording.repository, CLUSTER))
                .isTrue();
        assertThat(recording.read(0, 6)).isEqualTo(Recording.history(0, 6));
    }

    @Test
    void aTransientErrorIsNoLoss() {
        recordTwoDays();
        String pack = treePack(1).path();
        recording.beforeRequest = (request, subject) -> {
            if (subject instanceof Handle handle && handle.path().equals(pack)) {
                throw new TransientException("timeout", new IOException());
            }
        };

        assertThatThrownBy(recording::fold).satisfies(hasProblem(RepositoryMessage.UNREACHABLE));

        recording.beforeRequest = (request, subject) -> {};
        assertThat(recording.fold().warnings()).isEmpty();
        assertThat(recording.read(0, 6)).isEqualTo(Recording.history(0, 6));
    }
}
