package dev.jangada.filetree.restore;

import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Cuts;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.EntrySpool;
import dev.jangada.filetree.entry.Pieces;
import dev.jangada.filetree.entry.Spool;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.read.BlobSequence;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The large files of a restore that the target has in another version, and of which only the differing pieces are written. */
final class PatchedFiles implements AutoCloseable {

    /** The processes that compare and patch a smaller file take longer than sending it. */
    private static final int MIN_BYTES = 2 << 20;

    private final FileData data;
    private final RemoteDirectory remote;
    private final boolean isPermitted;
    private final Map<TreePath, BitSet> offered = new HashMap<>();
    private final Set<TreePath> taken = new HashSet<>();
    private final Spool names;
    private final EntrySpool wantedFiles;
    private final EntrySpool foundFiles;
    private long bytes;
    private long spared;
    private long neededBytes;

    /** @param isPermitted whether the storage lets this restore write any file */
    PatchedFiles(FileData data, RemoteDirectory remote, boolean isPermitted, Path scratch) {
        this.data = data;
        this.remote = remote;
        this.isPermitted = isPermitted && remote.canReadByName();
        this.names = new Spool(scratch);
        this.wantedFiles = new EntrySpool(scratch);
        this.foundFiles = new EntrySpool(scratch);
    }

    /** A write would also change the other names of a file, only tar sets attributes, and it is faster for a file that is mostly holes. */
    boolean isPossible(Entry wanted, Entry found) {
        return isPermitted
                && wanted.isFile()
                && found.isFile()
                && Math.min(wanted.node().size(), found.node().size()) >= MIN_BYTES
                && Math.max(wanted.node().links(), found.node().links()) <= 1
                && wanted.node().extendedAttributes().isEmpty()
                && FileData.bytes(data.segments(wanted)) >= wanted.node().size() / 16;
    }

    /** Notes which pieces of a file differ, if a patch {@link #isPossible}. */
    void offer(Entry wanted, Entry found, BitSet differing) {
        Cuts cuts = data.cuts(wanted);
        for (int piece = cuts.count() - 1;
                piece >= 0 && cuts.start(piece) >= found.node().size();
                piece--) {
            differing.set(piece, Pieces.zeroLength(wanted.node().content().get(piece)) == 0);
        }
        if (differing.cardinality() < cuts.count()) {
            offered.put(wanted.path(), differing);
            names.writeName(wanted.path());
        }
    }

    /** Ends the offers. A patch would leave the ACL or the attributes that a file has got. */
    void requirePlain() {
        if (!offered.isEmpty() && remote.countPlain(names) != offered.size()) {
            offered.clear();
        }
    }

    /** Plans a patch for a file that must be written; false if it must be written whole. */
    boolean take(Entry wanted, Entry found) {
        if (!offered.containsKey(wanted.path())) {
            return false;
        }
        taken.add(wanted.path());
        wantedFiles.add(wanted);
        foundFiles.add(found);
        long size = wanted.node().size();
        long patchBytes = patch(wanted).bytes();
        bytes += patchBytes;
        spared += size - patchBytes;
        neededBytes += Math.clamp(Math.max(size, found.node().size()) - found.allocatedBytes(), 0, patchBytes);
        return true;
    }

    boolean has(TreePath path) {
        return taken.contains(path);
    }

    /** How much is written. */
    long bytes() {
        return bytes;
    }

    /** How much of the files is not written. */
    long sparedBytes() {
        return spared;
    }

    /** How much more space the files can take. */
    long neededBytes() {
        return neededBytes;
    }

    /** Gives up all patches, and passes on each file with what is in its place. */
    void giveUp(BiConsumer<Entry, Entry> writeWhole) {
        wantedFiles
                .open()
                .join(foundFiles.open(), (file, found) -> writeWhole.accept(file, found.orElseThrow()), _ -> {});
        taken.clear();
        bytes = 0;
        spared = 0;
        neededBytes = 0;
    }

    void apply(ByteProgress progress) {
        if (!taken.isEmpty()) {
            try (BlobSequence blobs = data.openBlobs(patches().flatMap(Patch::blobs))) {
                remote.patch(out -> write(blobs, out, progress));
            }
        }
    }

    private void write(BlobSequence blobs, OutputStream out, ByteProgress progress) throws IOException {
        for (Iterator<Patch> patches = patches().iterator(); patches.hasNext(); ) {
            Patch patch = patches.next();
            NodeAttributes wanted = patch.file().node().attributes();
            Patch.line(
                    "file " + RemoteDirectory.escaped(patch.file().path()) + " "
                            + patch.cuts().size(),
                    out);
            patch.write(blobs, out, progress);
            Instant time = wanted.modified();
            BigDecimal seconds = BigDecimal.valueOf(time.getEpochSecond()).add(BigDecimal.valueOf(time.getNano(), 9));
            // With five digits, chmod takes the special bits as they are.
            Patch.line(
                    "set +%s:+%s %05o @%s"
                            .formatted(
                                    Integer.toUnsignedString(wanted.uid()),
                                    Integer.toUnsignedString(wanted.gid()),
                                    wanted.permissions() & 07777,
                                    seconds.toPlainString()),
                    out);
        }
        Patch.line("end", out);
    }

    private Stream<Patch> patches() {
        return FileData.written(wantedFiles.open()).map(this::patch);
    }

    private Patch patch(Entry file) {
        return new Patch(file, data.cuts(file), Objects.requireNonNull(offered.get(file.path())));
    }

    @Override
    public void close() {
        names.close();
        wantedFiles.close();
        foundFiles.close();
    }
}
