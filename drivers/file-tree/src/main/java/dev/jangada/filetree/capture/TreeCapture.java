package dev.jangada.filetree.capture;

import dev.jangada.filetree.HostDirectory;
import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.filetree.remote.RemoteFile;
import dev.jangada.filetree.remote.Staged;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.write.SnapshotWriter;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Stores directories, block devices and streams with a snapshot writer. The caller adds the resulting node to the snapshot. Open the writer
 * without a parent tree. An interrupt cancels a capture.
 */
public record TreeCapture(SnapshotWriter writer, Transfer transfer) {

    /**
     * Stores a directory of a host.
     *
     * @param name the name of the resulting node
     * @throws Problem if the directory is missing, not mounted or hangs, a tool is missing, or the connection is lost
     */
    public CapturedTree directory(HostDirectory source, String name, Optional<PreviousCapture> previous) {
        try (var capture = new DirectoryCapture(RemoteDirectory.open(source, transfer), writer, transfer)) {
            return capture.run(name, previous);
        }
    }

    /**
     * Stores an amended version of a capture.
     *
     * @param first a capture of the same directory, whose writer has been flushed
     * @throws Problem as {@link #directory}, or if an entry that has changed is not among the staged ones
     */
    public CapturedTree amend(HostDirectory source, String name, PreviousCapture first, Amendment amendment) {
        RemoteDirectory remote = RemoteDirectory.open(source, transfer);
        return switch (amendment) {
            case Amendment.Paused(Staged staged) ->
                new StagedCapture(remote, writer, transfer).run(name, first, staged);
            case Amendment.Reread reread -> {
                try (var capture = new DirectoryCapture(remote, writer, transfer)) {
                    yield capture.reread(name, first, reread);
                }
            }
        };
    }

    /**
     * Stores a block device of a host as one file. Changes during the read are not detected.
     *
     * @param name the name of the resulting node
     * @throws Problem if the path is not a block device, or cannot be read completely
     */
    public CapturedTree device(ConnectedHost host, String path, String name, Optional<PreviousCapture> previous) {
        RemoteFile device = RemoteFile.device(host, path, transfer);
        var progress = new ByteProgress(transfer.progress());
        progress.expect(device.size());
        var content = new ContentWriter(writer, progress);
        List<Id> earlier = previous.map(found -> found.tree().root().content()).orElse(List.of());
        Refinement refinement = content.plan(device.size(), earlier, false, true);
        try {
            List<Id> pieces = content.pieces(
                    device,
                    refinement,
                    transfer.crossesLink()
                            && (previous.isPresent() || content.isPartlyStored(device, refinement.layout.cuts())));
            return file(name, device.size(), pieces, device.script().transferredBytes());
        } catch (ContentWriter.CutShort e) {
            throw e.problem;
        }
    }

    /**
     * Stores a stream, such as a database dump, as one file.
     *
     * @param content read to its end, but not closed
     * @param name the name of the resulting node
     */
    public CapturedTree stream(InputStream content, String name) throws IOException {
        var size = new AtomicLong();
        List<Id> chunks = new ContentWriter(writer, new ByteProgress(transfer.progress())).stream(content, length -> {
            size.addAndGet(length);
            transfer.bandwidth().acquire(length);
        });
        return file(name, size.get(), chunks, size.get());
    }

    private static CapturedTree file(String name, long size, List<Id> content, long transferredBytes) {
        Node node = Node.file(name, NodeAttributes.of(0600, Instant.now()), size, content);
        return new CapturedTree(
                node,
                "",
                1,
                size,
                transferredBytes,
                PathSample.NONE,
                PathSample.NONE,
                PathSample.NONE,
                PathSample.NONE,
                PathSample.NONE,
                PathSample.NONE,
                List.of(),
                0);
    }
}
