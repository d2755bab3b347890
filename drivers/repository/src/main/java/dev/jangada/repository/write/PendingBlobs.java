package dev.jangada.repository.write;

import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.PackedBlob;
import dev.jangada.repository.index.MasterIndex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks which blobs need not be written: those in an intact pack of the index, and those that this writer has reserved but that are not
 * yet in a saved index file. Other writers do not rely on the latter, because this one may fail.
 */
final class PendingBlobs {

    private final MasterIndex index;

    /** With their uncompressed lengths, or 0. */
    private final Map<Blob, Integer> reserved = new HashMap<>();

    private final List<Id> indexFiles = new ArrayList<>();

    PendingBlobs(MasterIndex index) {
        this.index = index;
    }

    /** Reserves a blob; false if it need not be written. */
    synchronized boolean reserve(Blob blob, int length) {
        return !index.isReusable(blob) && reserved.putIfAbsent(blob, length) == null;
    }

    /** Whether a blob is indexed or reserved. */
    synchronized boolean contains(Blob blob) {
        return index.isReusable(blob) || reserved.containsKey(blob);
    }

    /** The uncompressed length of a blob; 0 if it is not known. */
    synchronized int length(Blob blob) {
        return index.uncompressedLength(blob).orElse(reserved.getOrDefault(blob, 0));
    }

    /** Records that a saved index file contains these packs. */
    synchronized void indexed(Id file, Map<Id, List<PackedBlob>> packs) {
        index.addSaved(file, packs);
        indexFiles.add(file);
        packs.values().forEach(blobs -> blobs.forEach(packed -> reserved.remove(packed.blob())));
    }

    synchronized List<Id> indexFiles() {
        return List.copyOf(indexFiles);
    }
}
