package dev.jangada.repository.write;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.BlobType;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Zstandard;
import dev.jangada.repository.index.MasterIndex;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Writes blobs to the repository. Existing blobs are skipped; new ones are compressed, encrypted and collected in
 * packs, separately for trees and data. Packs are uploaded in the background; callers wait if too many uploads are
 * running. Thread-safe.
 */
public final class BlobWriter {

    private final EncryptedFiles files;
    private final PendingBlobs claims;
    private final WriteSettings settings;
    private final IndexWriter indexWriter;
    private final Map<BlobType, PackBuilder> open = new EnumMap<>(BlobType.class);
    private final Semaphore uploads;
    private final Set<Thread> uploading = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final AtomicLong newBlobs = new AtomicLong();
    private final AtomicLong newBytes = new AtomicLong();
    private final AtomicLong storedBytes = new AtomicLong();

    public BlobWriter(EncryptedFiles files, MasterIndex index, WriteSettings settings) {
        this.files = files;
        this.claims = new PendingBlobs(index);
        this.settings = settings;
        this.indexWriter = new IndexWriter(files, claims, settings);
        this.uploads = new Semaphore(settings.uploads());
    }

    /** Saves a blob unless the repository contains it. */
    Id save(BlobType type, byte[] plain) {
        throwIfFailed();
        Id id = Id.of(plain);
        Blob blob = new Blob(type, id);
        if (reserve(blob, plain.length)) {
            saveReserved(blob, plain);
        }
        return id;
    }

    /**
     * Reserves a blob for writing.
     *
     * @return false if it is already saved or reserved; if true, the caller must save it, or this writer must end
     *     without a flush
     */
    public boolean reserve(Blob blob) {
        return reserve(blob, 0);
    }

    /** The same for a blob whose uncompressed length is known. */
    boolean reserve(Blob blob, int length) {
        return claims.reserve(blob, length);
    }

    /** The uncompressed length of a saved or reserved blob; 0 if it is not known. */
    int length(Blob blob) {
        return claims.length(blob);
    }

    /** Compresses, encrypts and saves a reserved blob. */
    public void saveReserved(Blob blob, byte[] plain) {
        // restic's prune would rewrite uncompressed trees every time; data may stay uncompressed.
        Optional<ByteBuffer> compressed = blob.type() == BlobType.TREE
                ? Optional.of(ByteBuffer.wrap(Zstandard.compress(plain)))
                : plain.length == 0 ? Optional.empty() : Zstandard.compressIfShorter(plain);
        ByteBuffer stored = compressed.orElseGet(() -> ByteBuffer.wrap(plain));
        byte[] encrypted = files.key().encrypt(stored.array(), stored.limit());
        newBytes.addAndGet(plain.length);
        add(blob, encrypted, compressed.isPresent() ? plain.length : 0);
    }

    /** Encrypts and saves a reserved blob that is already compressed. */
    void saveCompressed(Blob blob, byte[] compressed, int plainLength) {
        newBytes.addAndGet(plainLength);
        add(blob, files.key().encrypt(compressed), plainLength);
    }

    /** Whether a blob is saved or reserved, so that it will exist when this writer succeeds. */
    public boolean has(Blob blob) {
        return claims.contains(blob);
    }

    /**
     * Saves a blob that is already encrypted.
     *
     * @param plainLength its length before compression; 0 if it is not compressed
     */
    public void add(Blob blob, byte[] encrypted, int plainLength) {
        newBlobs.incrementAndGet();
        PackBuilder full = null;
        synchronized (open) {
            PackBuilder pack = open.computeIfAbsent(blob.type(), PackBuilder::new);
            pack.add(blob, encrypted, plainLength);
            if (pack.isFull(settings.packLength())) {
                open.remove(blob.type());
                full = pack;
            }
        }
        if (full != null) {
            upload(full);
        }
    }

    private void upload(PackBuilder pack) {
        try {
            uploads.acquire();
        } catch (InterruptedException e) {
            throw interrupted();
        }
        if (failure.get() != null) {
            uploads.release();
            throwIfFailed();
        }
        Thread.startVirtualThread(() -> {
            uploading.add(Thread.currentThread());
            try {
                store(pack);
            } catch (RuntimeException | Error e) {
                fail(e);
            } finally {
                uploading.remove(Thread.currentThread());
                uploads.release();
            }
        });
    }

    private void store(PackBuilder pack) {
        Payload payload = pack.finish(files.key());
        Id id = PackBuilder.id(payload);
        files.backend().save(new Handle(FileKind.PACK, id.toString(), pack.type() == BlobType.TREE), payload);
        storedBytes.addAndGet(payload.length());
        indexWriter.stored(id, pack.blobs());
    }

    private CancellationException interrupted() {
        Thread.currentThread().interrupt();
        // The pack that was to be uploaded is lost.
        var why = new CancellationException("interrupted while packs are uploaded");
        fail(why);
        return why;
    }

    /** Records a failure. After that, this writer cannot be flushed. */
    void fail(Throwable why) {
        failure.compareAndSet(null, why);
    }

    void throwIfFailed() {
        Workers.throwIfAny(failure.get());
    }

    /**
     * Uploads the remaining packs, waits for all uploads and writes the index. After that, everything saved before is
     * durable and indexed.
     */
    public void flush() {
        for (BlobType type : BlobType.values()) {
            PackBuilder pack;
            synchronized (open) {
                pack = open.remove(type);
            }
            if (pack != null) {
                upload(pack);
            }
        }
        try {
            uploads.acquire(settings.uploads());
        } catch (InterruptedException e) {
            throw interrupted();
        }
        uploads.release(settings.uploads());
        throwIfFailed();
        indexWriter.flush();
    }

    /** Writes an index file if uploaded packs have waited long enough for one. */
    public void flushIndexIfDue() {
        try {
            indexWriter.flushIfOld();
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    /**
     * Ends this writer after a failure: waits for running uploads and indexes them, so that the next run can reuse
     * them. Nothing is written after this returns. In an interrupted thread, running uploads are cancelled.
     */
    public void abandon() {
        boolean interrupted = Thread.interrupted();
        if (interrupted) {
            uploading.forEach(Thread::interrupt);
        }
        uploads.acquireUninterruptibly(settings.uploads());
        uploads.release(settings.uploads());
        try {
            indexWriter.flush();
        } catch (Problem | CancellationException sameAgain) {
            // The caller already reports the original failure; that unused packs are not indexed adds nothing.
            return;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    List<Id> indexFiles() {
        return claims.indexFiles();
    }

    /** Returns the number of new blobs so far. */
    public long newBlobs() {
        return newBlobs.get();
    }

    /** Returns their total uncompressed size. */
    long newBytes() {
        return newBytes.get();
    }

    /** Returns the total size of saved packs so far, in bytes. */
    public long storedBytes() {
        return storedBytes.get();
    }
}
