package dev.jangada.repository.write;

import dev.jangada.repository.chunk.Chunker;
import dev.jangada.repository.chunk.Chunking;
import dev.jangada.repository.chunk.Chunks;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.BlobType;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.NodeType;
import dev.jangada.repository.format.Tree;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Writes one directory of a snapshot. Files and subdirectories can be added in any order and from any thread, until it
 * is closed.
 *
 * <p>Content is compressed and saved in the background. Failures are thrown by later calls, at the latest by
 * {@link SnapshotWriter#finish}. Takes about 280 bytes of memory a node until it is closed, and another 330 bytes a
 * node while its JSON is written.
 */
public final class DirectoryWriter implements AutoCloseable {

    private final SnapshotWriter writer;

    private final List<Node> entries = new ArrayList<>();
    /** Nodes that wait for the hashes of their content. */
    private final List<CompletableFuture<Node>> later = new ArrayList<>();

    private final CompletableFuture<Id> tree = new CompletableFuture<>();
    private boolean closed;

    DirectoryWriter(SnapshotWriter writer) {
        this.writer = writer;
    }

    /** Adds a subdirectory, which must be closed before this one. */
    public DirectoryWriter directory(String name, NodeAttributes attributes) {
        var directory = new DirectoryWriter(writer);
        addLater(directory.tree.thenApply(id -> Node.directory(name, attributes, id)));
        return directory;
    }

    /**
     * Adds a file from an array. It is hashed in the caller's thread; if the repository contains it already, nothing
     * else is done.
     *
     * @param content not changed afterwards
     * @return the SHA-256 of the content
     */
    public Id file(String name, NodeAttributes attributes, byte[] content) {
        return file(name, attributes, content, 0);
    }

    /**
     * Adds a file from an array, with a number by which a later snapshot can recognize it.
     *
     * @param inode not negative; 0 for none. A file that has one is stored as a single blob, so that its node has its hash; files above
     *     {@link Chunker#MAX} and empty ones get none
     * @return the SHA-256 of the content
     */
    public Id file(String name, NodeAttributes attributes, byte[] content, long inode) {
        Id sha256 = Id.of(content);
        if (content.length > (inode == 0 ? Chunker.MIN : Chunker.MAX)) {
            try {
                file(name, attributes, new ByteArrayInputStream(content));
            } catch (IOException e) {
                throw new IllegalStateException("an array can be read", e);
            }
            return sha256;
        }
        writer.count(content.length);
        if (content.length == 0) {
            add(Node.file(name, attributes, 0, List.of()));
        } else {
            writer.save(Blob.data(sha256), content);
            add(new Node(
                    name, NodeType.FILE, attributes, inode, 0, content.length, "", List.of(sha256), Optional.empty()));
        }
        return sha256;
    }

    /**
     * Adds a file from a stream, which is read in the caller's thread.
     *
     * @param content read to its end, but not closed
     * @throws IOException if the stream cannot be read; then no file is added
     */
    public void file(String name, NodeAttributes attributes, InputStream content) throws IOException {
        file(name, attributes, content, Chunking.CONTENT);
    }

    /**
     * Adds a file from a stream, which is read in the caller's thread and split as specified.
     *
     * @param content read to its end, but not closed
     * @param chunking {@link Chunking#ETCD} for etcd snapshots; use the same method for a file each time
     * @throws IOException if the stream cannot be read; then no file is added
     */
    public void file(String name, NodeAttributes attributes, InputStream content, Chunking chunking)
            throws IOException {
        Chunks chunker = writer.chunks(content, chunking);
        var chunks = new ArrayList<CompletableFuture<Id>>();
        long size = 0;
        for (byte[] chunk = chunker.next(); chunk.length > 0; chunk = chunker.next()) {
            chunks.add(writer.pipeline().submit(chunk));
            size += chunk.length;
        }
        writer.count(size);
        long length = size;
        addLater(CompletableFuture.allOf(chunks.toArray(CompletableFuture[]::new))
                .thenApply(done -> Node.file(
                        name,
                        attributes,
                        length,
                        chunks.stream().map(CompletableFuture::join).toList())));
    }

    /**
     * Adds a file of another snapshot without reading it.
     *
     * @return false if its content no longer exists; then nothing is added
     */
    public boolean existingFile(Node file) {
        for (Id id : file.content()) {
            if (!writer.hasBlob(Blob.data(id))) {
                return false;
            }
        }
        writer.count(file.size());
        add(file);
        return true;
    }

    /** Adds a symbolic link. */
    public void symlink(String name, NodeAttributes attributes, String target) {
        add(Node.symlink(name, attributes, target));
    }

    /** Adds a node without content, such as a device. */
    public void entry(Node node) {
        add(node);
    }

    private void add(Node entry) {
        writer.throwIfFailed();
        synchronized (this) {
            requireOpen();
            entries.add(entry);
        }
    }

    private void addLater(CompletableFuture<Node> entry) {
        writer.throwIfFailed();
        CompletableFuture<Node> noted = entry.whenComplete((node, failure) -> writer.noteFailure(failure));
        synchronized (this) {
            requireOpen();
            later.add(noted);
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the directory is closed");
        }
    }

    /** Returns the ID of the directory's tree, once it is saved. */
    CompletableFuture<Id> tree() {
        return tree;
    }

    /** Ends the directory. Its tree is saved in the background when all its content is. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Its outcome goes into the future of the tree.
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        writer.pipeline()
                .then(CompletableFuture.allOf(later.toArray(CompletableFuture[]::new)), this::save)
                .whenComplete((id, failure) -> {
                    if (failure != null) {
                        tree.completeExceptionally(failure);
                        writer.noteFailure(failure);
                    } else {
                        tree.complete(id);
                    }
                });
    }

    /** Whether the repository has a blob of a file, so that {@link #existingFile} accepts it. */
    public boolean hasContent(Id blob) {
        return writer.hasBlob(Blob.data(blob));
    }

    /**
     * Ends a directory to which nothing was added as a copy of another snapshot's. The caller has checked {@link #hasContent} for all its
     * files.
     *
     * @param files their number
     * @param bytes their total size
     * @return false if the repository lacks that tree; then the directory stays open
     */
    public boolean closeAs(Id same, long files, long bytes) {
        if (!writer.hasBlob(Blob.tree(same))) {
            return false;
        }
        synchronized (this) {
            requireOpen();
            closed = true;
        }
        writer.count(files, bytes);
        tree.complete(same);
        return true;
    }

    /** No other thread uses the nodes any more. */
    private Id save() {
        later.forEach(entry -> entries.add(entry.join()));
        later.clear();
        var all = new Tree(entries);
        entries.clear();
        return writer.pipeline().saveNow(BlobType.TREE, all.bytes());
    }
}
