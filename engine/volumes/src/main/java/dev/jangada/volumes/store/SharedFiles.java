package dev.jangada.volumes.store;

import dev.jangada.filetree.StoredTree;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeName;
import dev.jangada.repository.format.NodeType;
import dev.jangada.repository.read.BlobReader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** How much of an older backup of a volume is found at the same paths in a newer one. It reads directories, one entry at a time, and no file but PostgreSQL's control file. */
final class SharedFiles {

    private final BlobReader blobs;
    private final long maxFiles;
    private long files;
    private long sameNames;
    private long bytesInSameNames;
    private long sameBytes;
    private boolean isOtherDatabase;

    private SharedFiles(BlobReader blobs, long maxFiles) {
        this.blobs = blobs;
        this.maxFiles = maxFiles;
    }

    /**
     * Compares two backups.
     *
     * @param maxFiles after how many files of the older one to stop
     * @throws Problem if a directory cannot be read
     */
    static SharedFiles of(StoredTree older, StoredTree newer, long maxFiles) {
        var shared = new SharedFiles(older.repository().blobs(), maxFiles);
        shared.compare(older.root(), Optional.of(newer.root()));
        return shared;
    }

    /** How many files of the older backup were compared. */
    long files() {
        return files;
    }

    /** Whether at least half of them still exist. */
    boolean hasMostNames() {
        return files > 0 && sameNames * 2 >= files;
    }

    /** How much of their size they still have. */
    long bytesInSameNames() {
        return bytesInSameNames;
    }

    /** How much of their content they still have. */
    long sameBytes() {
        return sameBytes;
    }

    /** Whether PostgreSQL was initialized again. A small database still has most of its bytes then, because they are its templates. */
    boolean isOtherDatabase() {
        return isOtherDatabase;
    }

    private long systemIdentifier(Node controlFile) {
        return controlFile.content().isEmpty()
                ? 0
                : ByteBuffer.wrap(Arrays.copyOf(
                                blobs.load(Blob.data(controlFile.content().getFirst())), Long.BYTES))
                        .getLong();
    }

    private void compare(Node older, Optional<Node> newer) {
        Optional<Node> same = newer.filter(node -> node.type() == older.type());
        if (older.type() == NodeType.DIRECTORY) {
            older.subtree()
                    .ifPresent(directory -> compare(
                            blobs.nodes(directory),
                            same.flatMap(Node::subtree).map(blobs::nodes).orElse(Optional::empty)));
        } else if (older.type() == NodeType.FILE) {
            files++;
            same.ifPresent(file -> count(older, file));
        }
    }

    private void compare(Supplier<Optional<Node>> older, Supplier<Optional<Node>> newer) {
        Optional<Node> candidate = newer.get();
        for (Optional<Node> next = older.get(); next.isPresent() && files < maxFiles; next = older.get()) {
            String name = next.get().name();
            while (candidate.isPresent()
                    && NodeName.ORDER.compare(candidate.get().name(), name) < 0) {
                candidate = newer.get();
            }
            compare(next.get(), candidate.filter(node -> node.name().equals(name)));
        }
    }

    private void count(Node older, Node newer) {
        isOtherDatabase |= older.name().equals("pg_control") && systemIdentifier(older) != systemIdentifier(newer);
        sameNames++;
        bytesInSameNames += Math.min(older.size(), newer.size());
        if (newer.content().size() != older.content().size()
                && newer.size() == older.size()
                && newer.attributes().modified().equals(older.attributes().modified())) {
            // A file that comes back after a backup without it can be cut elsewhere, and then shares no chunk.
            sameBytes += older.size();
            return;
        }
        // Each chunk counts once, because most chunks of a block volume can be zeros.
        var chunks = new HashSet<>(older.content());
        long all = length(chunks);
        chunks.retainAll(new HashSet<>(newer.content()));
        sameBytes += all == 0 ? 0 : Math.round((double) older.size() * length(chunks) / all);
    }

    /** The parts of a file that have changed are in smaller chunks than the others. */
    private long length(Set<Id> chunks) {
        return chunks.stream()
                .mapToLong(id -> Math.max(1, blobs.plainLength(Blob.data(id))))
                .sum();
    }
}
