package dev.jangada.volumes.store;

import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.capture.Amendment;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.filetree.capture.PreviousCapture;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.write.DirectoryWriter;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.repository.write.WrittenSnapshot;
import dev.jangada.volumes.mover.CaptureTask;
import dev.jangada.volumes.mover.Mover;
import dev.jangada.volumes.mover.VolumeLocation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes one volume backup. Closing it before {@link #finish} stores no backup, but the next one reuses the data that was
 * uploaded.
 */
public final class VolumeWriter implements AutoCloseable {

    private final Repository repository;
    private final SnapshotWriter writer;
    private final Runnable release;
    private final Origin origin;
    private final VolumeJudge judge;
    private final Function<VolumeName, Optional<RetentionPolicy>> retention;
    private final Optional<VolumeBackup> previous;
    private @Nullable DirectoryWriter dumps;
    private long storedElsewhere;

    /** @param release runs when this writer is closed */
    VolumeWriter(
            Repository repository,
            RepositoryLock lock,
            Runnable release,
            Origin origin,
            Optional<VolumeBackup> previous,
            VolumeJudge judge,
            Function<VolumeName, Optional<RetentionPolicy>> retention) {
        this.retention = retention;
        this.judge = judge;
        this.repository = repository;
        this.writer = repository.writeWithMediumBuffers(lock);
        this.release = release;
        this.origin = origin;
        this.previous = previous;
    }

    /** The writer for a {@code TreeCapture}; it is finished and closed by this one. */
    public SnapshotWriter snapshot() {
        return writer;
    }

    /**
     * Stores the data of a volume. The caller adds the resulting node to the {@link #root}.
     *
     * @throws Problem if that fails
     */
    public CapturedTree capture(Mover mover, VolumeLocation location, Transfer transfer) {
        return run(mover, new CaptureTask(location, VolumeContent.DATA, previous(), Optional.empty()), transfer);
    }

    /**
     * Stores the data once more, based on an earlier result of this writer.
     *
     * @param amendment empty to read all that has changed
     * @throws Problem if that fails; the earlier result stays valid
     */
    public CapturedTree captureAgain(
            Mover mover,
            VolumeLocation location,
            Transfer transfer,
            CapturedTree earlier,
            Optional<Amendment> amendment) {
        writer.flush();
        return run(
                mover,
                new CaptureTask(location, VolumeContent.DATA, Optional.of(asPrevious(earlier)), amendment),
                transfer);
    }

    /** An earlier result of this writer, as the base of another. */
    public PreviousCapture asPrevious(CapturedTree earlier) {
        return new PreviousCapture(new StoredTree(repository, earlier.node()), earlier.fingerprint());
    }

    private CapturedTree run(Mover mover, CaptureTask task, Transfer transfer) {
        CaptureTask.Result result = mover.capture(task, writer, transfer);
        storedElsewhere += result.storedElsewhere();
        return result.tree();
    }

    /** The files of the previous backup; empty if there is none or it cannot be read, and then everything is read again. */
    private Optional<PreviousCapture> previous() {
        try {
            return previous.flatMap(backup -> {
                var content = new VolumeContent(repository, repository.tree(backup.tree()));
                String fingerprint = RecordJson.readRecord(
                                backup.id(), content.tree().read(VolumeContent.RECORD_FILE))
                        .fingerprint();
                return content.data().map(files -> new PreviousCapture(files, fingerprint));
            });
        } catch (Problem damaged) {
            return Optional.empty();
        }
    }

    /** The root of the snapshot. The caller adds the volume to it as the directory {@link VolumeContent#DATA}. */
    public DirectoryWriter root() {
        return writer.root();
    }

    /** The directory {@link VolumeContent#DUMPS}, which is created on first use and closed by {@link #finish}. */
    public DirectoryWriter dumps(Instant time) {
        if (dumps == null) {
            dumps = writer.root().directory(VolumeContent.DUMPS, NodeAttributes.of(0700, time));
        }
        return dumps;
    }

    /**
     * Stores the record and then the snapshot.
     *
     * @return the entry for the {@link VolumeRun}
     * @throws Problem if anything could not be saved
     */
    public VolumeRun.Stored finish(VolumeRecord record) {
        return finish(record, _ -> Optional.empty());
    }

    /**
     * As {@link #finish(VolumeRecord)}, for {@link VolumeName#IMAGES}.
     *
     * @param wanted how many images it should have
     */
    public VolumeRun.Stored finishImages(VolumeRecord record, int wanted) {
        return finish(record, tree -> Optional.of(new VolumeRun.Images(tree, wanted)));
    }

    private VolumeRun.Stored finish(VolumeRecord record, Function<Id, Optional<VolumeRun.Images>> images) {
        if (dumps != null) {
            dumps.close();
        }
        writer.root()
                .file(
                        VolumeContent.RECORD_FILE,
                        NodeAttributes.of(0600, record.summary().finished()),
                        RecordJson.write(record));
        WrittenSnapshot written = writer.finish(tree -> VolumeBackup.snapshot(
                origin,
                record,
                tree,
                previous.map(VolumeBackup::id),
                origin.undoOf().isPresent()
                        ? Optional.empty()
                        : Optional.of(judge.judge(
                                origin.cluster(),
                                record,
                                new VolumeContent(repository, repository.tree(tree)),
                                previous)),
                origin.undoOf().isPresent()
                        ? List.of()
                        : OwnRetention.tags(
                                previous,
                                retention.apply(record.summary().name()),
                                record.summary().started())));
        return new VolumeRun.Stored(
                written.id(),
                record.summary(),
                written.storedBytes() + storedElsewhere,
                record.warnings(),
                Hold.among(written.snapshot().tags()),
                images.apply(written.snapshot().tree()));
    }

    @Override
    public void close() {
        try {
            writer.close();
        } finally {
            release.run();
        }
    }
}
