package dev.jangada.repository.backend;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** Counts the packs that are being written at the same time, because the free space of a disk does not include them yet. */
public final class PacksInProgress {

    private final AtomicLong bytes = new AtomicLong();

    /** Runs the write of a pack, and passes it the size of all packs in progress, including this one. */
    public void during(Payload pack, LongConsumer write) {
        try {
            write.accept(bytes.addAndGet(pack.length()));
        } finally {
            bytes.addAndGet(-pack.length());
        }
    }
}
