package dev.jangada.filetree.capture;

import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.EntrySpool;
import dev.jangada.filetree.entry.Pieces;
import dev.jangada.filetree.entry.Spool;
import dev.jangada.filetree.remote.RemoteCommand;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.filetree.remote.RemoteFile;
import dev.jangada.filetree.tar.TarReader;
import dev.jangada.repository.format.NodeType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the pending entries of a plan from the host: large files one by one, all others in one archive. */
final class Fetcher {

    /** Further files with hard links are transferred once for each name. */
    private static final int MAX_TRACKED_INODES = 50_000;

    /** Hashing reads holes too, so tar is faster for a file that is this many times larger than its data. */
    private static final int MOSTLY_HOLES = 16;

    private final RemoteDirectory remote;
    private final ContentWriter content;
    private final ByteProgress progress;
    private final Path scratch;
    private final boolean crossesLink;
    /** The first name of each file with hard links; complete once it has been read. */
    private final Map<Entry.Inode, Entry> firstLinks = new HashMap<>();

    private boolean skipsHoles = true;
    private long bytes;

    Fetcher(RemoteDirectory remote, ContentWriter content, ByteProgress progress, Transfer transfer) {
        this.remote = remote;
        this.content = content;
        this.progress = progress;
        this.scratch = transfer.scratch();
        this.crossesLink = transfer.crossesLink();
    }

    /** Passes all entries of the plan on, each stored or missing instead of pending. Call it once. */
    void fetch(EntrySpool plan, Consumer<Entry> result) {
        try (var names = new Spool(scratch)) {
            plan.open().forEach(entry -> request(entry, names));
            progress.expect(bytes);
            try (var archive = new ArchiveCursor(
                    remote.canReadByName() ? remote.read(names::open, skipsHoles) : remote.readAll(skipsHoles),
                    content)) {
                plan.open().forEach(entry -> result.accept(entry.isPending() ? fetch(entry, archive) : entry));
                archive.finish();
            }
        }
        progress.complete();
    }

    private void request(Entry entry, Spool names) {
        if (!entry.isPending() || earlierLink(entry).isPresent()) {
            return;
        }
        if (firstLinks.size() < MAX_TRACKED_INODES) {
            entry.sharedInode().ifPresent(inode -> firstLinks.put(inode, entry));
        }
        bytes += entry.node().size();
        if (!isReadAlone(entry)) {
            names.writeName(entry.path());
            skipsHoles &= !hasNoBlocks(entry);
        }
    }

    /** Tar takes such a file for one hole without reading it, but some file systems report no blocks for files that have data. */
    private static boolean hasNoBlocks(Entry entry) {
        return entry.node().size() > 0 && entry.allocatedBytes() == 0;
    }

    private Optional<Entry> earlierLink(Entry entry) {
        return entry.sharedInode()
                .map(firstLinks::get)
                .filter(first -> first.path().compareTo(entry.path()) < 0);
    }

    private boolean isReadAlone(Entry entry) {
        return remote.canReadByName() && entry.node().size() > Pieces.LARGE_FILE_BYTES;
    }

    private Entry fetch(Entry entry, ArchiveCursor archive) {
        Optional<Entry> first = earlierLink(entry);
        if (first.isPresent()) {
            return first.get().state() == Entry.State.STORED
                    ? entry.withContentOf(first.get())
                    : entry.with(Entry.State.MISSING);
        }
        Entry fetched = isReadAlone(entry) ? large(entry) : archive.fetch(entry);
        entry.sharedInode().ifPresent(inode -> firstLinks.replace(inode, fetched));
        return fetched;
    }

    private Entry large(Entry entry) {
        if (!crossesLink) {
            return whole(entry);
        }
        RemoteFile file = remote.file(entry);
        Refinement refinement = content.plan(entry);
        boolean isWorthHashing = hasNoBlocks(entry)
                || entry.allocatedBytes() > file.size() / MOSTLY_HOLES
                        && (entry.state() != Entry.State.LISTED
                                || content.isPartlyStored(file, refinement.layout.cuts()));
        return (isWorthHashing ? unknownPieces(entry, file, refinement) : Optional.<Entry>empty())
                .orElseGet(() -> whole(entry));
    }

    /** Empty if the file is no longer as it was listed. */
    private Optional<Entry> unknownPieces(Entry entry, RemoteFile file, Refinement refinement) {
        try (RemoteCommand command = file.header()) {
            TarReader.Member header = new TarReader(command.output()).next();
            command.finish();
            return header == null || header.type() != NodeType.FILE
                    ? Optional.empty()
                    : Optional.of(entry.withContent(
                            file.size(), content.pieces(file, refinement, true), header.extendedAttributes()));
        } catch (IOException | ContentWriter.CutShort e) {
            return Optional.empty();
        }
    }

    private Entry whole(Entry entry) {
        try (var name = new Spool(scratch)) {
            name.writeName(entry.path());
            try (var archive = new ArchiveCursor(remote.read(name::open, !hasNoBlocks(entry)), content)) {
                Entry fetched = archive.fetch(entry);
                archive.finish();
                return fetched;
            }
        }
    }
}
