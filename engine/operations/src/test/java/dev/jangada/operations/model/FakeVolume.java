package dev.jangada.operations.model;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;

/** A PVC with its files. */
final class FakeVolume {
    static final String DATABASE_FILE = "db-wal";
    static final String MYSQL_FILE = "ibdata1";

    /** {@code NAMESPACE/NAME}. */
    final String name;

    final String node;
    final String uid;
    final FakeDirectory disk = new FakeDirectory();

    /** Whether the node shows the empty directory below the mount point. */
    volatile boolean isUnmounted;

    /** Whether the file of a database has another change time in each listing. */
    volatile boolean isBusy;

    private final AtomicInteger listings = new AtomicInteger();

    FakeVolume(String name, String node, String uid) {
        this.name = name;
        this.node = node;
        this.uid = uid;
    }

    String path() {
        return "/data/" + uid;
    }

    FakeDirectory visible() {
        return isUnmounted ? new FakeDirectory() : disk;
    }

    /** The time that a listing shows for a file. */
    Instant listedTime(String file, Instant modified) {
        return isBusy && (file.equals(DATABASE_FILE) || file.equals(MYSQL_FILE))
                ? modified.plusMillis(listings.incrementAndGet())
                : modified;
    }
}
