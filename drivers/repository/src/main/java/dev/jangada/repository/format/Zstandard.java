package dev.jangada.repository.format;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import com.github.luben.zstd.ZstdInputStream;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.jangada.repository.damage.DamageMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/** Compression of blobs and documents with zstd. */
public final class Zstandard {

    private static final int LEVEL = 3;

    /** The maximum uncompressed length of a document, in bytes. restic's index files have about 10 MiB. */
    private static final int LONGEST_DOCUMENT = 512 << 20;

    /**
     * Contexts are reused, because they are expensive to create and hold some megabytes of native memory each. There
     * are never more than the number of threads that worked at the same time.
     */
    private static final Queue<ZstdCompressCtx> COMPRESSING = new ConcurrentLinkedQueue<>();

    private static final Queue<ZstdDecompressCtx> DECOMPRESSING = new ConcurrentLinkedQueue<>();

    /** Only trees of large directories are longer than a chunk, and they compress well. */
    private static final int LARGE = 8 << 20;

    /** Up to this many bytes, a stream costs much more than the document. Every listing reads all snapshots, which are that small. */
    private static final int SMALL_DOCUMENT = 64 << 10;

    private Zstandard() {}

    /**
     * Loads the library in the background, which takes as long as to read a small backup. If that fails, the first use of it fails too.
     */
    public static void prepare() {
        var _ = CompletableFuture.runAsync(Zstandard::load, Thread::startVirtualThread);
    }

    /** A server opens repositories for years, so this must not add a context each time. */
    static void load() {
        DECOMPRESSING.add(takeContext());
    }

    static int idleContexts() {
        return DECOMPRESSING.size();
    }

    private static ZstdDecompressCtx takeContext() {
        return Objects.requireNonNullElseGet(DECOMPRESSING.poll(), ZstdDecompressCtx::new);
    }

    /** Compresses data. */
    public static byte[] compress(byte[] plain) {
        return withContext(context -> compress(plain, context));
    }

    private static <T> T withContext(Function<ZstdCompressCtx, T> work) {
        ZstdCompressCtx context = COMPRESSING.poll();
        if (context == null) {
            context = new ZstdCompressCtx();
            context.setLevel(LEVEL);
            context.setChecksum(false);
        }
        try {
            return work.apply(context);
        } finally {
            COMPRESSING.add(context);
        }
    }

    private static byte[] compress(byte[] plain, ZstdCompressCtx context) {
        if (plain.length > LARGE) {
            byte[] half = new byte[plain.length / 2];
            try {
                return Arrays.copyOf(half, context.compress(half, plain));
            } catch (ZstdException e) {
                if (e.getErrorCode() != Zstd.errDstSizeTooSmall()) {
                    throw e;
                }
            }
        }
        return context.compress(plain);
    }

    /** Compresses data into the beginning of a new array; empty if that does not make it shorter. */
    public static Optional<ByteBuffer> compressIfShorter(byte[] plain) {
        byte[] buffer = new byte[Math.toIntExact(Zstd.compressBound(plain.length))];
        int length = withContext(context -> context.compress(buffer, plain));
        return length < plain.length ? Optional.of(ByteBuffer.wrap(buffer, 0, length)) : Optional.empty();
    }

    /**
     * Decompresses a blob.
     *
     * @param plainLength the expected length, so that forged data cannot cause a larger allocation
     */
    public static byte[] decompress(byte[] compressed, int plainLength) throws MalformedException {
        byte[] plain = new byte[plainLength];
        ZstdDecompressCtx context = takeContext();
        try {
            int length = context.decompress(plain, compressed);
            if (length != plainLength) {
                throw new MalformedException(DamageMessage.WRONG_LENGTH, length, plainLength);
            }
            return plain;
        } catch (ZstdException e) {
            throw new MalformedException(e, DamageMessage.NOT_DECOMPRESSED);
        } finally {
            DECOMPRESSING.add(context);
        }
    }

    /** Decompresses a blob as a stream, for one that is too large to keep in memory. */
    public static InputStream decompressing(byte[] compressed) throws MalformedException {
        try {
            return new ZstdInputStream(new ByteArrayInputStream(compressed));
        } catch (IOException e) {
            throw new MalformedException(e, DamageMessage.NOT_DECOMPRESSED);
        }
    }

    /**
     * Returns the ID of a compressed blob without keeping its content.
     *
     * @param plainLength the expected length
     */
    public static Id idOfContent(byte[] compressed, int plainLength) throws MalformedException {
        MessageDigest digest = Id.sha256();
        byte[] buffer = new byte[1 << 17];
        long length = 0;
        try (InputStream in = decompressing(compressed)) {
            for (int count = in.read(buffer); count >= 0 && length <= plainLength; count = in.read(buffer)) {
                digest.update(buffer, 0, count);
                length += count;
            }
        } catch (IOException e) {
            throw new MalformedException(e, DamageMessage.NOT_DECOMPRESSED);
        }
        if (length != plainLength) {
            throw new MalformedException(DamageMessage.WRONG_LENGTH, length, plainLength);
        }
        return Id.fromBytes(digest.digest(), 0);
    }

    /** Decompresses a document of unknown length. */
    static byte[] decompressDocument(byte[] compressed, int offset) throws MalformedException {
        int length = compressed.length - offset;
        long plainLength = length > 0 ? Zstd.getFrameContentSize(compressed, offset, length) : 0;
        if (plainLength <= 0 || plainLength > SMALL_DOCUMENT) {
            return decompressStream(compressed, offset);
        }
        try {
            return decompress(Arrays.copyOfRange(compressed, offset, compressed.length), (int) plainLength);
        } catch (MalformedException mayHaveMoreFrames) {
            return decompressStream(compressed, offset);
        }
    }

    private static byte[] decompressStream(byte[] compressed, int offset) throws MalformedException {
        var in = new ByteArrayInputStream(compressed, offset, compressed.length - offset);
        try (var zstd = new ZstdInputStreamNoFinalizer(in)) {
            byte[] plain = zstd.readNBytes(LONGEST_DOCUMENT + 1);
            if (plain.length > LONGEST_DOCUMENT) {
                throw new MalformedException(DamageMessage.TOO_LONG);
            }
            return plain;
        } catch (IOException e) {
            throw new MalformedException(e, DamageMessage.NOT_DECOMPRESSED);
        }
    }
}
