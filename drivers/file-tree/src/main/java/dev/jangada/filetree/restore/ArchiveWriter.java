package dev.jangada.filetree.restore;

import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.tar.TarWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** Writes stored entries as a tar archive. */
final class ArchiveWriter {

    /** A sparse file with no more data than this is read twice, to find its small holes too. */
    private static final long MAX_SCANNED_BYTES = 64 << 20;

    private final FileData data;
    private final ByteProgress progress;
    private final boolean findsAllHoles;

    /**
     * Prepares an archive.
     *
     * @param findsAllHoles whether every file is read twice, so that it takes as little space as possible
     */
    ArchiveWriter(FileData data, ByteProgress progress, boolean findsAllHoles) {
        this.data = data;
        this.progress = progress;
        this.findsAllHoles = findsAllHoles;
    }

    /**
     * Writes the entries.
     *
     * @param entries those whose state is {@code SKIPPED} are left out, but can be the target of a hard link
     */
    void write(Entries entries, OutputStream out) throws IOException {
        var tar = new TarWriter(out);
        var links = new HardLinks();
        for (Entry entry = entries.next(); entry != null; entry = entries.next()) {
            Optional<HardLinks.First> first = links.first(entry, true);
            if (entry.state() == Entry.State.SKIPPED) {
                continue;
            }
            if (first.isPresent()) {
                tar.addHardLink(entry, first.get().path());
            } else if (entry.isFile()) {
                addFile(tar, entry);
            } else {
                tar.add(entry);
                // tar assumes that a new private directory has its final mode, although it can inherit the setgid bit,
                // as in a volume with fsGroup. It looks at one that exists.
                if (entry.isDirectory() && (entry.node().attributes().permissions() & ~0700) == 0) {
                    tar.add(entry);
                }
            }
        }
        tar.finish();
    }

    private void addFile(TarWriter tar, Entry file) throws IOException {
        long[] known = data.segments(file);
        long bytes = FileData.bytes(known);
        boolean isScanned = findsAllHoles
                ? bytes > FileData.BLOCK_BYTES
                : bytes < file.node().size() && bytes <= MAX_SCANNED_BYTES;
        long[] segments = isScanned ? data.exactSegments(file) : known;
        tar.addFile(file, segments, out -> data.copy(file, segments, out, progress));
    }
}
