package dev.jangada.repository.write;

import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.chunk.Chunker;
import dev.jangada.repository.chunk.Chunking;
import dev.jangada.repository.chunk.Chunks;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.BlobType;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.format.TreeEncoder;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.read.BlobReader;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes one snapshot. Files and directories are added to {@link #root}; {@link #finish} saves the snapshot. Closing
 * the writer before that leaves only packs, which the next snapshot reuses.
 */
public final class SnapshotWriter implements AutoCloseable {

    /** Passing a smaller chunk to another thread costs more than saving it. */
    private static final int MAX_DIRECT_BYTES = 8 << 10;

    private final EncryptedFiles files;
    private final Chunker.Factory chunkers;
    private final BlobReader reader;
    private final RepositoryLock lock;
    private final Runnable release;
    private final BlobWriter blobs;
    private final Pipeline pipeline;
    private final IndexClock.Ticks ticks;
    private final DirectoryWriter root;
    private final AtomicLong fileCount = new AtomicLong();
    private final AtomicLong byteCount = new AtomicLong();
    private boolean finished;

    /**
     * Creates a writer.
     *
     * @param reader reads what a new snapshot reuses
     * @param release runs when this writer is closed
     */
    public SnapshotWriter(
            EncryptedFiles files,
            MasterIndex index,
            Chunker.Factory chunkers,
            BlobReader reader,
            RepositoryLock lock,
            Runnable release,
            WriteSettings settings) {
        this.files = files;
        this.chunkers = chunkers;
        this.reader = reader;
        this.lock = lock;
        this.release = release;

        this.blobs = new BlobWriter(files, index, settings);
        this.pipeline = new Pipeline(blobs, settings);
        // The blob writer keeps a failure of this task and throws it later.
        this.ticks = settings.clock().every(settings.checkInterval(), blobs::flushIndexIfDue);
        this.root = new DirectoryWriter(this);
    }

    /** Returns the root directory, which is closed by {@link #finish}. */
    public DirectoryWriter root() {
        return root;
    }

    /**
     * Saves the snapshot after everything else has been saved: packs, then their index, then the snapshot.
     *
     * @param snapshot creates the snapshot for the ID of the root tree
     * @throws Problem if anything could not be saved
     */
    public WrittenSnapshot finish(Function<Id, Snapshot> snapshot) {
        root.close();
        Id tree = await();
        flush();
        Snapshot made = snapshot.apply(tree);
        Id id = files.save(FileKind.SNAPSHOT, made.bytes());
        finished = true;
        return new WrittenSnapshot(
                id, made, fileCount.get(), byteCount.get(), blobs.newBlobs(), blobs.newBytes(), blobs.storedBytes());
    }

    /**
     * Saves the packs and their index, but no snapshot: another client writes one that refers to this data.
     *
     * @throws Problem if anything could not be saved
     */
    public void flush() {
        pipeline.drain();
        blobs.flush();
        lock.ensureHeld();
    }

    /** How many bytes this writer has added to the repository. */
    public long storedBytes() {
        return blobs.storedBytes();
    }

    /** The index files that this writer has saved. */
    public List<Id> indexFiles() {
        return blobs.indexFiles();
    }

    private Id await() {
        try {
            return root.tree().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while writing");
        } catch (ExecutionException e) {
            noteFailure(e.getCause());
            throwIfFailed();
            throw new IllegalStateException(e);
        }
    }

    /** Returns why the lock could not be deleted on closing; empty if it was. */
    public Optional<Problem> lockProblem() {
        return lock.deletionProblem();
    }

    /** Ends writing, and releases the lock if it is this writer's own. */
    @Override
    public void close() {
        // A running task completes, and is waited for below.
        ticks.close();
        try {
            pipeline.close();
            if (!finished) {
                blobs.abandon();
            }
        } finally {
            release.run();
        }
    }

    Pipeline pipeline() {
        return pipeline;
    }

    /** Splits a stream into the chunks for {@link #saveData}. */
    public Chunks chunks(InputStream content, Chunking chunking) {
        return chunkers.split(content, chunking);
    }

    /** Saves a chunk whose ID is known in the background, unless the repository contains it. */
    public void save(Blob blob, byte[] plain) {
        blobs.throwIfFailed();
        if (blobs.reserve(blob, plain.length)) {
            pipeline.submit(blob, plain);
        }
    }

    /**
     * Saves a chunk of a file unless the repository contains it, for callers that build their own nodes.
     *
     * @param plain not changed afterwards
     */
    public Id saveData(byte[] plain) {
        if (plain.length <= MAX_DIRECT_BYTES) {
            return blobs.save(BlobType.DATA, plain);
        }
        Id id = Id.of(plain);
        save(Blob.data(id), plain);
        return id;
    }

    /** Saves a directory unless the repository contains it. Its node becomes part of the snapshot with {@link DirectoryWriter#entry}. */
    public Id saveTree(TreeEncoder.Encoded tree) {
        blobs.throwIfFailed();
        Blob blob = Blob.tree(tree.id());
        if (blobs.reserve(blob)) {
            if (tree.plainLength() == 0) {
                blobs.saveReserved(blob, tree.bytes());
            } else {
                blobs.saveCompressed(blob, tree.bytes(), tree.plainLength());
            }
        }
        return tree.id();
    }

    /** Whether a directory of an earlier snapshot can be reused with everything below it. */
    public boolean hasTree(Id root) {
        try {
            return reader.isReusable(root);
        } catch (Problem unreadable) {
            return false;
        }
    }

    /** Whether the repository contains a blob, or will when this writer has finished. */
    public boolean hasBlob(Blob blob) {
        return blobs.has(blob);
    }

    /** The length of a chunk that the repository or this writer has; 0 for any other. */
    public int length(Id chunk) {
        return blobs.length(Blob.data(chunk));
    }

    /** Loads a chunk of an earlier snapshot; empty if it cannot be read. */
    public Optional<byte[]> earlierChunk(Id chunk) {
        try {
            return Optional.of(reader.load(Blob.data(chunk)));
        } catch (Problem unreadable) {
            return Optional.empty();
        }
    }

    void count(long bytes) {
        count(1, bytes);
    }

    void count(long files, long bytes) {
        fileCount.addAndGet(files);
        byteCount.addAndGet(bytes);
    }

    void noteFailure(@Nullable Throwable thrown) {
        if (thrown != null) {
            blobs.fail(thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown);
        }
    }

    void throwIfFailed() {
        blobs.throwIfFailed();
    }
}
