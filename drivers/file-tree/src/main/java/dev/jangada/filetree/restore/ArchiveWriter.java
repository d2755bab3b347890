package dev.jangada.filetree.restore;

import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.tar.TarWriter;
import dev.jangada.repository.read.BlobSequence;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Writes stored entries as a tar archive. */
final class ArchiveWriter {

    /** A sparse file with no more data than this is read twice, to find its small holes too. */
    private static final long MAX_SCANNED_BYTES = 64 << 20;

    private final FileData data;
    private final ByteProgress progress;
    private final boolean findsAllHoles;
    private final Predicate<TreePath> isPatched;

    /**
     * Prepares an archive.
     *
     * @param findsAllHoles whether every file is read twice, so that it takes as little space as possible
     * @param isPatched the entries that are left out, such as files that are changed in place
     */
    ArchiveWriter(FileData data, ByteProgress progress, boolean findsAllHoles, Predicate<TreePath> isPatched) {
        this.isPatched = isPatched;
        this.data = data;
        this.progress = progress;
        this.findsAllHoles = findsAllHoles;
    }

    /**
     * Writes the entries.
     *
     * @param all those whose state is {@code SKIPPED} are left out, but can be the target of a hard link
     */
    void write(Supplier<Entries> all, OutputStream out) throws IOException {
        Supplier<Entries> entries = () -> withoutPatched(all.get());
        try (BlobSequence copied = data.open(FileData.written(entries.get()));
                BlobSequence scanned = data.open(FileData.written(entries.get()).filter(this::isScanned))) {
            write(entries.get(), copied, scanned, out);
        }
    }

    private void write(Entries entries, BlobSequence copied, BlobSequence scanned, OutputStream out)
            throws IOException {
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
                Entry file = entry;
                long[] segments = isScanned(file) ? data.exactSegments(file, scanned) : data.segments(file);
                tar.addFile(file, segments, content -> data.copy(file, copied, segments, content, progress));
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

    private Entries withoutPatched(Entries entries) {
        return () -> {
            Entry entry = entries.next();
            return entry != null && isPatched.test(entry.path()) ? entry.with(Entry.State.SKIPPED) : entry;
        };
    }

    private boolean isScanned(Entry file) {
        long bytes = FileData.bytes(data.segments(file));
        return findsAllHoles
                ? bytes > FileData.BLOCK_BYTES
                : bytes < file.node().size() && bytes <= MAX_SCANNED_BYTES;
    }
}
