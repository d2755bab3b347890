package dev.jangada.bench;

import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.lab.S3Gateway;
import dev.jangada.repository.NestedAccess;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.StorageOptions;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.TreeEncoder;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.volumes.mover.CaptureTask;
import dev.jangada.volumes.worker.WorkerProtocol;
import dev.jangada.volumes.worker.WorkerProtocol.Reply;
import dev.jangada.volumes.worker.WorkerProtocol.Request;
import dev.jangada.volumes.worker.WorkerStorage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A stand-in for the workers of all Jobs. For each volume it really stores a directory with one new file, so the repository gets as many
 * files as from real workers. Unlike those, it opens the repository only once. Thread-safe.
 */
final class FakeWorker implements AutoCloseable {
    private static final NodeAttributes ATTRIBUTES = NodeAttributes.of(0700, Instant.EPOCH);

    private final StorageOptions storage;
    private @Nullable Opened opened;

    private record Opened(Repository repository, RepositoryLock lock) {}

    FakeWorker(S3Gateway s3, Path credentials) {
        this.storage =
                StorageOptions.NONE.withCaFile(Optional.of(s3.caFile())).withCredentialsFile(Optional.of(credentials));
    }

    Reply answer(Request request) {
        return switch (request) {
            case Request.Open open -> {
                open(open.storage());
                yield new Reply.Opened(WorkerProtocol.VERSION);
            }
            case Request.Capture capture -> capture(capture.name(), opened());
            case Request.Restore _ -> throw new UnsupportedOperationException("a restore");
        };
    }

    private synchronized void open(WorkerStorage given) {
        if (opened == null) {
            Repository repository = Repository.openNested(
                    RepositoryLocation.parse(given.url(), storage),
                    NestedAccess.decode(given.access()),
                    RepositoryOptions.defaults());
            opened = new Opened(repository, repository.locks().lockShared());
        }
    }

    private synchronized Opened opened() {
        return Objects.requireNonNull(opened);
    }

    private static Reply capture(String name, Opened in) {
        try (SnapshotWriter writer = in.repository().writeWithMediumBuffers(in.lock())) {
            byte[] content = UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII);
            var directory = new TreeEncoder();
            directory.add(Node.file("file", ATTRIBUTES, content.length, List.of(writer.saveData(content))));
            Node root = Node.directory(name, ATTRIBUTES, writer.saveTree(directory.finish()));
            writer.flush();
            PathSample none = new PathSample(0, List.of());
            return new Reply.Captured(
                    new CaptureTask.Result(
                            new CapturedTree(
                                    root,
                                    "",
                                    1,
                                    content.length,
                                    content.length,
                                    none,
                                    none,
                                    none,
                                    none,
                                    none,
                                    none,
                                    List.of(),
                                    0),
                            writer.storedBytes()),
                    writer.indexFiles());
        }
    }

    @Override
    public synchronized void close() {
        if (opened != null) {
            opened.lock().close();
            opened.repository().close();
        }
    }
}
