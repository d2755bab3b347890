package dev.jangada.filetree.restore;

import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.entry.Entry;

/** Counts what a restore does. */
final class Tally {

    private long files;
    private long bytes;
    private long writtenFiles;
    private long writtenBytes;
    private long deleted;
    private PathSample otherOwner = PathSample.NONE;
    private PathSample inexact = PathSample.NONE;
    private PathSample skipped = PathSample.NONE;

    void restored(Entry entry, boolean isWritten) {
        if (!entry.isDirectory()) {
            files++;
            bytes += entry.node().size();
            writtenFiles += isWritten ? 1 : 0;
            writtenBytes += isWritten ? entry.node().size() : 0;
        }
    }

    /** Notes how much of the written files was right already. */
    void spared(long bytes) {
        writtenBytes -= bytes;
    }

    void deleted() {
        deleted++;
    }

    void otherOwner(Entry entry) {
        otherOwner = otherOwner.plus(entry.path());
    }

    void inexact(Entry entry) {
        inexact = inexact.plus(entry.path());
    }

    void skipped(Entry entry) {
        skipped = skipped.plus(entry.path());
    }

    RestoredTree result() {
        return new RestoredTree(files, bytes, writtenFiles, writtenBytes, deleted, otherOwner, inexact, skipped);
    }
}
