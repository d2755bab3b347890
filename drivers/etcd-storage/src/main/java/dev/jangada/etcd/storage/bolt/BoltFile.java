package dev.jangada.etcd.storage.bolt;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.protobuf.SegmentView;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A bbolt database file, memory-mapped for reading. Memory segments from it cannot be used after it is closed.
 * Thread-safe.
 *
 * <p>Heap: 16 bytes a leaf page and two bits a page, which is 17 MiB for a file of 4 GiB with pages of 4 KiB.
 */
public final class BoltFile implements AutoCloseable {

    private final String name;
    private final Arena arena;
    private final MemorySegment bytes;
    private final SegmentView view;
    private final List<Meta> metas;
    private final boolean trailer;
    private final PageBitmap checkedPages;
    private @Nullable Buckets buckets;

    private BoltFile(String name, Arena arena, MemorySegment bytes) {
        this.name = name;
        this.arena = arena;
        this.bytes = bytes;
        this.view = new SegmentView(bytes);
        this.metas = Meta.of(bytes);
        if (metas.isEmpty()) {
            throw new Problem(ExitCode.CORRUPT, BoltMessage.NOT_BOLT, name);
        }
        requireComplete();
        this.trailer = Trailer.isIn(bytes.byteSize());
        this.checkedPages = new PageBitmap(meta().end());
    }

    /**
     * Opens a database file.
     *
     * @param force whether to read a file that is in use by a running etcd
     * @throws Problem if it does not exist, is in use, is not a bbolt database, or is truncated
     */
    public static BoltFile open(Path file, boolean force) {
        if (!Files.exists(file)) {
            throw new Problem(ExitCode.FAILED, BoltMessage.MISSING, file);
        }
        if (!Files.isRegularFile(file)) {
            throw new Problem(ExitCode.FAILED, BoltMessage.NOT_A_FILE, file);
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            // A file in use by etcd consists of whole pages. For snapshots, skipping this check saves 50 ms at
            // start-up.
            if (!force && !Trailer.isIn(channel.size())) {
                requireUnlocked(file);
            }
            return map(channel, file.toString());
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, BoltMessage.CANNOT_READ, file, FileFailure.reason(e));
        }
    }

    private static void requireUnlocked(Path file) {
        switch (FileLockProbe.probe(file)) {
            case FREE -> {
                // Not in use.
            }
            case HELD -> throw new Problem(ExitCode.REFUSED, BoltMessage.HELD, file);
            case UNKNOWN -> throw new Problem(ExitCode.REFUSED, BoltMessage.MAY_BE_HELD, file);
        }
    }

    /**
     * Opens a database from a channel, which may be closed afterwards.
     *
     * @param name the name for messages
     */
    @SuppressWarnings("MustBeClosedChecker") // The result closes the arena.
    public static BoltFile map(FileChannel channel, String name) throws IOException {
        if (channel.size() == 0) {
            throw new Problem(ExitCode.CORRUPT, BoltMessage.EMPTY, name);
        }
        Arena arena = Arena.ofShared();
        boolean sound = false;
        try {
            MemorySegment bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena);
            BoltFile file = readMapped(name, () -> new BoltFile(name, arena, bytes));
            sound = true;
            return file;
        } finally {
            if (!sound) {
                arena.close();
            }
        }
    }

    private void requireComplete() {
        Meta meta = metas.getFirst();
        // Uses a division, because the product of two numbers from the file could overflow.
        if (Long.compareUnsigned(meta.end(), bytes.byteSize() / meta.pageSize()) > 0) {
            throw new Problem(
                    ExitCode.CORRUPT,
                    BoltMessage.TRUNCATED,
                    name,
                    bytes.byteSize(),
                    (double) meta.pageSize() * Math.max(meta.end(), 1));
        }
    }

    /** Returns the path as the user wrote it. */
    public String name() {
        return name;
    }

    /** Returns the content of the whole file. */
    public MemorySegment bytes() {
        return bytes;
    }

    /** Returns the same content, for reading many numbers. */
    public SegmentView view() {
        return view;
    }

    /** Returns the current meta page. */
    public Meta meta() {
        return metas.getFirst();
    }

    /** Returns the leaf pages whose elements have been verified. */
    PageBitmap checkedPages() {
        return checkedPages;
    }

    /** Returns the valid meta pages. */
    List<Meta> metas() {
        return metas;
    }

    /**
     * Returns the length up to the last page that was ever used, which etcd reports as total size. The file itself may
     * be longer.
     */
    public long contentSize() {
        return meta().end() * meta().pageSize();
    }

    /** Whether the content is followed by a SHA-256, as in snapshots made by etcd, or by the rest of one. */
    public boolean hasTrailer() {
        return trailer || hasOddSize();
    }

    /**
     * Whether the file ends neither with a complete page nor with a SHA-256 after one. bbolt files grow by whole pages,
     * so such a file was truncated or extended. A snapshot without its SHA-256 cannot be distinguished from a member's
     * own file.
     */
    public boolean hasOddSize() {
        return !trailer && bytes.byteSize() % meta().pageSize() != 0;
    }

    /** Verifies the SHA-256 at the end of the file; empty if it is correct or does not exist. */
    public Optional<Fault> checkTrailer() {
        if (hasOddSize()) {
            return Optional.of(Fault.of(name, -1, contentSize(), BoltMessage.ODD_SIZE, bytes.byteSize()));
        }
        return trailer ? Optional.ofNullable(read(() -> Trailer.fault(this))) : Optional.empty();
    }

    /**
     * Returns all buckets in the order of their names. The first call reads all branch pages.
     *
     * @throws Problem if a page that leads to records is corrupt
     */
    public List<Bucket> buckets() {
        return structure().all();
    }

    /** Returns a bucket by its name; empty if it does not exist. */
    public Optional<Bucket> bucket(String wanted) {
        return buckets().stream().filter(bucket -> bucket.name().equals(wanted)).findFirst();
    }

    /** Returns how the pages are used. */
    public PageUsage usage() {
        return PageUsage.of(this, structure());
    }

    /** Returns the buckets, if they have already been read, and so have no fault. */
    synchronized Optional<Buckets> knownStructure() {
        return Optional.ofNullable(buckets);
    }

    private synchronized Buckets structure() {
        if (buckets == null) {
            buckets = read(() -> Buckets.of(this, new Faults.Thrown()));
        }
        return buckets;
    }

    /** Returns where the key of an element starts. The element must have been verified. */
    public long keyStart(long element) {
        return element + Integer.toUnsignedLong(view.getInt(element + 4));
    }

    /** Returns the length of an element's key in bytes. */
    public int keyLength(long element) {
        return view.getInt(element + 8);
    }

    /** Returns the length of an element's value in bytes; the value follows the key. */
    public int valueLength(long element) {
        return view.getInt(element + 12);
    }

    /** Copies bytes out of the file. */
    public byte[] copy(long start, int length) {
        byte[] copy = new byte[length];
        return read(() -> {
            view.copy(start, copy, length);
            return copy;
        });
    }

    /**
     * Runs code that reads the mapped file.
     *
     * @throws Problem if the disk reports a read error, which Java throws as an {@link InternalError} for mapped files
     */
    public <T extends @Nullable Object> T read(Supplier<T> reading) {
        return readMapped(name, reading);
    }

    /**
     * Runs code that reads any mapped file.
     *
     * @param name the file's name for messages
     * @throws Problem if the disk reports a read error
     */
    public static <T extends @Nullable Object> T readMapped(String name, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (InternalError e) {
            // Source: JDK, vmClasses and SharedRuntime; the two texts that SIGBUS in a map can have.
            if (String.valueOf(e.getMessage()).contains("unsafe memory access")) {
                throw new Problem(e, ExitCode.CORRUPT, BoltMessage.UNREADABLE, name);
            }
            throw e;
        }
    }

    /** Unmaps the file; closing it again has no effect. */
    @Override
    public void close() {
        if (arena.scope().isAlive()) {
            arena.close();
        }
    }
}
