package dev.jangada.repository.read;

import dev.jangada.concurrent.Background;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.Map;
import java.util.Queue;

/**
 * Reads data blobs whose order is known in advance. They are fetched and verified ahead, in batches, so that neither the latency of the
 * storage nor one processor sets the speed. For one thread.
 */
public final class BlobSequence implements AutoCloseable {

    /** A batch ends with the blob that reaches one of these limits. */
    private static final int BATCH_BYTES = 4 << 20;

    private static final int BATCH_BLOBS = 2048;
    private static final int MAX_BATCHES = 4;

    private final BlobReader reader;
    private final Iterator<Id> left;
    private final Queue<Batch> batches = new ArrayDeque<>();

    /** It grows with each batch that was read, so that the first one need not share a slow link. */
    private int batchesAhead = 1;

    private record Batch(Queue<Id> ids, Background<Map<Id, byte[]>> contents) {}

    /** Makes no request yet. */
    public BlobSequence(BlobReader reader, Iterator<Id> ids) {
        this.reader = reader;
        this.left = ids;
    }

    /**
     * Returns the content of the next blob, which the caller must not change.
     *
     * @throws Problem as {@link BlobReader#load}
     */
    public byte[] next(Id expected) {
        fetchAhead();
        Batch batch = batches.element();
        if (!batch.ids.remove().equals(expected)) {
            throw new IllegalStateException("blob " + expected + " is out of order");
        }
        byte[] content = batch.contents.await().get(expected);
        if (batch.ids.isEmpty()) {
            batches.remove().contents.close();
            batchesAhead = Math.min(MAX_BATCHES, batchesAhead + 1);
            fetchAhead();
        }
        return content == null ? reader.load(Blob.data(expected)) : content;
    }

    private void fetchAhead() {
        while (batches.size() < batchesAhead && left.hasNext()) {
            var ids = new ArrayList<Id>();
            for (long bytes = 0; bytes < BATCH_BYTES && ids.size() < BATCH_BLOBS && left.hasNext(); ) {
                ids.add(left.next());
                bytes += reader.plainLength(Blob.data(ids.getLast()));
            }
            batches.add(new Batch(new ArrayDeque<>(ids), Background.start(() -> reader.loadIntact(ids))));
        }
    }

    @Override
    public void close() {
        batches.forEach(batch -> batch.contents.close());
        batches.clear();
    }
}
