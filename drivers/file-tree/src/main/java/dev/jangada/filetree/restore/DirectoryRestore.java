package dev.jangada.filetree.restore;

import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.EntrySpool;
import dev.jangada.filetree.entry.SortedEntries;
import dev.jangada.filetree.entry.Spool;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.Listing;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.filetree.remote.User;
import dev.jangada.filetree.tar.PosixAcl;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import dev.jangada.repository.read.BlobSequence;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One restore into a directory of a host: compare, check the space, delete, write, and compare again. */
final class DirectoryRestore implements AutoCloseable {

    /** Some file systems round times to two seconds. */
    private static final Duration TIME_TOLERANCE = Duration.ofSeconds(2);

    static final TreePath LOST_AND_FOUND = TreePath.ROOT.child("lost+found");
    static final long MEGABYTE = 1_000_000;

    private final Selection selection;
    private final FileData data;
    private final Path scratch;
    private final RemoteDirectory remote;
    private final ByteProgress progress;
    private final DirectoryChanges changes;
    private final Predicate<TreePath> neverDeleted;
    private final UntouchedFiles untouched;
    private final Optional<WrittenTree> earlier;
    private final RightFiles right;
    private final PatchedFiles patched;
    private final LostOwners lostOwners = new LostOwners();
    private final UserAttributes attributes = new UserAttributes();
    private final Tally tally = new Tally();
    private final HardLinks links = new HardLinks();

    /** What the target must have afterwards; {@code SKIPPED} if it has it already. */
    private final EntrySpool wanted;
    /** The directories on the host that have an excluded path or another file system below them. */
    private final Set<TreePath> aboveUntouched = new HashSet<>();

    private @Nullable TreePath lastDeleted;
    private @Nullable TreePath lastMount;
    private long contentBytes;
    private long neededBytes;
    private long extraBytes;
    private long replacedBytes;
    private PathSample different = PathSample.NONE;

    DirectoryRestore(
            Selection selection,
            FileData data,
            RemoteDirectory remote,
            DirectoryChanges changes,
            Transfer transfer,
            Predicate<TreePath> neverDeleted,
            Optional<WrittenTree> earlier) {
        this.untouched = new UntouchedFiles(earlier);
        this.neverDeleted = neverDeleted;
        this.changes = changes;
        this.selection = selection;
        this.data = data;
        this.remote = remote;
        this.progress = new ByteProgress(transfer.progress());
        this.scratch = transfer.scratch();
        this.earlier = earlier;
        this.patched = new PatchedFiles(data, remote, changes instanceof ChangesAsRoot, scratch);
        this.right = new RightFiles(data, remote, patched, progress, scratch);
        this.wanted = new EntrySpool(transfer.scratch());
    }

    /** Plans without reading any content, as if every file differed. */
    boolean fitsIfAllIsWritten() {
        join(selection.entries(), this::plan, this::planExtra);
        return neededBytes <= availableBytes();
    }

    /** Counts bytes that the caller will write afterwards as needed too. */
    DirectoryRestore adding(long bytes) {
        neededBytes += bytes;
        return this;
    }

    /** Plans, and fails if the result does not fit. Returns whether it fits only with all holes of its sparse files. */
    boolean planWithinSpace() {
        try (var listed = new EntrySpool(scratch);
                var directories = new Spool(scratch)) {
            join(Entries.NONE, (_, _) -> {}, found -> {
                listed.add(found);
                if (found.isDirectory()
                        && selection.contains(found.path())
                        && !isUntouched(found)
                        && found.path().fitsSystemCalls()) {
                    directories.writeName(found.path());
                }
            });
            attributes.read(remote, directories, selection);
            if (listed.open().anyMatch(Entry::isFile)) {
                compare(listed.open());
            }
            selection.entries().join(listed.open(), this::plan, this::planExtra);
        }
        neededBytes += patched.neededBytes();
        if (neededBytes > availableBytes()) {
            // Written whole, a file gives back the space that it has now.
            giveUpPatches();
        }
        boolean findsAllHoles = neededBytes > availableBytes();
        if (findsAllHoles) {
            requireSpaceWithHoles(availableBytes());
        }
        return findsAllHoles;
    }

    /** Finds out what the files on the host have already: from an earlier restore, or else from their hashes. */
    private void compare(Entries listed) {
        var before = new UntouchedFiles(earlier);
        selection
                .entries()
                .join(listed, (entry, found) -> found.ifPresent(there -> compare(entry, there, before)), _ -> {});
        right.compare();
        patched.requirePlain();
    }

    private void compare(Entry entry, Entry found, UntouchedFiles before) {
        if (!before.isTrusted()) {
            right.consider(entry, found);
        } else if (!entry.isSameVersion(found) && !before.has(entry, found) && patched.isPossible(entry, found)) {
            before.written(found)
                    .ifPresentOrElse(
                            old -> patched.offer(entry, found, data.differing(entry, old)),
                            () -> right.consider(entry, found));
        }
    }

    private long availableBytes() {
        return remote.availableBytes() + extraBytes + replacedBytes;
    }

    RestoredTree run() {
        boolean findsAllHoles = planWithinSpace();
        applyPatches();
        progress.expect(contentBytes);
        RemoteDirectory.Extraction extraction = changes.apply(
                new ArchiveWriter(data, progress, findsAllHoles, patched::has),
                neededBytes > availableBytes() - replacedBytes);
        remote.flush();
        progress.complete();
        join(wanted.open(), (entry, found) -> verify(entry, found, extraction), found -> {
            if (isExtra(found)) {
                different = different.plus(found.path());
            }
        });
        if (!different.isEmpty()) {
            throw remote.script()
                    .problem(
                            ExitCode.FAILED,
                            TreeMessage.DIFFERS,
                            different.count(),
                            different.examples().getFirst());
        }
        lostOwners.requireAccess(remote);
        return tally.result();
    }

    /** Some files can be replaced but not changed, such as a program that runs, or a file in an object store. */
    private void applyPatches() {
        progress.expect(patched.bytes());
        try {
            patched.apply(progress);
            tally.spared(patched.sparedBytes());
        } catch (Problem problem) {
            if (problem.message() != TreeMessage.WRITE_FAILED && problem.message() != TreeMessage.DISK_FULL) {
                throw problem;
            }
            progress.complete();
            giveUpPatches();
        }
    }

    private void giveUpPatches() {
        neededBytes -= patched.neededBytes();
        patched.giveUp((file, found) -> planWhole(file, Optional.of(found), true));
    }

    private void join(Entries entries, BiConsumer<Entry, Optional<Entry>> each, Consumer<Entry> onlyOnHost) {
        try (Listing listing = remote.list();
                SortedEntries listed = new SortedEntries(notingUntouched(listing.unsorted()), scratch)) {
            entries.join(listed, each, onlyOnHost);
        }
    }

    private Entries notingUntouched(Entries listed) {
        return () -> {
            Entry entry = listed.next();
            if (entry != null && (isUntouched(entry) || neverDeleted.test(entry.path()))) {
                TreePath above = entry.path().parent();
                while (aboveUntouched.add(above)) {
                    above = above.parent();
                }
            }
            return entry;
        };
    }

    private boolean isUntouched(Entry found) {
        return found.state() == Entry.State.EXCLUDED
                || found.state() == Entry.State.OTHER_DEVICE
                || remote.mountsBelow().contains(found.path());
    }

    /** Whether an entry of the backup is left out because its path is excluded, or is a mount point. */
    private boolean isLeftAlone(Entry entry, Optional<Entry> found) {
        if (remote.excluded().covers(entry.path())) {
            return true;
        }
        boolean isMountPoint = found.filter(this::isUntouched).isPresent();
        if (isMountPoint) {
            lastMount = entry.path();
        }
        // The mount would hide what is written there.
        if (lastMount != null
                && (isMountPoint ? !entry.isDirectory() : entry.path().isBelow(lastMount))) {
            throw remote.script().problem(ExitCode.REFUSED, TreeMessage.MOUNT_BELOW, lastMount.toString());
        }
        return isMountPoint;
    }

    private void plan(Entry entry, Optional<Entry> listed) {
        TreePath path = entry.path();
        if (isLeftAlone(entry, listed)) {
            return;
        }
        if (entry.state() == Entry.State.SKIPPED
                || path.equals(LOST_AND_FOUND) && entry.isDirectory()
                || path.isBelow(LOST_AND_FOUND)) {
            tally.skipped(entry);
            listed.filter(_ -> isInDeleted(path)).ifPresent(this::planDeletion);
            return;
        }
        boolean hasOtherType =
                listed.isPresent() && listed.get().node().type() != entry.node().type();
        if (!selection.contains(path)) {
            if (hasOtherType) {
                throw remote.script().problem(ExitCode.REFUSED, TreeMessage.PARENT_NOT_A_DIRECTORY, path.toString());
            }
            wanted.add(listed.isPresent() ? entry.with(Entry.State.SKIPPED) : entry);
            listed.ifPresentOrElse(changes::keep, () -> changes.write(entry, listed));
            return;
        }
        Optional<Entry> found = listed;
        if (listed.isPresent() && isInTheWay(entry, listed.get(), hasOtherType)) {
            if (hasOtherType) {
                tally.deleted();
            }
            planDeletion(listed.get());
            found = Optional.empty();
        }
        // Directories are always written, because changes in them alter their times.
        boolean differs = entry.isDirectory()
                || found.filter(there ->
                                (untouched.isTrusted() && (entry.isSameVersion(there) || untouched.has(entry, there)))
                                        || right.has(entry, there))
                        .isEmpty();
        Optional<HardLinks.First> first = links.first(entry, differs);
        boolean isWritten = differs || first.filter(HardLinks.First::isWritten).isPresent();
        Entry planned = isWritten ? entry : entry.with(Entry.State.SKIPPED);
        wanted.add(planned);
        changes.write(planned, found);
        tally.restored(entry, isWritten);
        if (isWritten && entry.isFile() && !(found.isPresent() && patched.take(entry, found.get()))) {
            planWhole(entry, found, first.isEmpty());
        }
    }

    private void planWhole(Entry file, Optional<Entry> found, boolean isFirstName) {
        found.ifPresent(there -> {
            changes.replace(there);
            replacedBytes += freedBytes(there);
        });
        if (isFirstName) {
            contentBytes += file.node().size();
            neededBytes += blocks(data.segments(file));
        }
    }

    /** Whether an entry on the host must be deleted before that of the backup can be written. */
    private boolean isInTheWay(Entry entry, Entry found, boolean hasOtherType) {
        if (mustStay(entry.path())) {
            if (hasOtherType) {
                throw remote.script()
                        .problem(
                                ExitCode.REFUSED,
                                TreeMessage.UNTOUCHED_IN_THE_WAY,
                                entry.path().toString());
            }
            return false;
        }
        return hasOtherType
                || isInDeleted(entry.path())
                || !changes.canSetOwner(entry, found)
                || (attributes.exceed(entry) && attributes.mayDelete(entry));
    }

    private boolean mustStay(TreePath directory) {
        return directory.isRoot() || aboveUntouched.contains(directory);
    }

    private boolean isInDeleted(TreePath path) {
        return lastDeleted != null && path.isBelow(lastDeleted);
    }

    private void planExtra(Entry found) {
        if (isExtra(found)) {
            tally.deleted();
            planDeletion(found);
        } else if (found.isDirectory()) {
            changes.keep(found);
        }
    }

    private void planDeletion(Entry found) {
        extraBytes += freedBytes(found);
        if (!isInDeleted(found.path())) {
            lastDeleted = found.path();
        }
        changes.delete(found);
    }

    /** A skipped directory is {@code lost+found}, which no backup has. */
    private boolean isExtra(Entry found) {
        return selection.contains(found.path())
                && !isUntouched(found)
                && !neverDeleted.test(found.path())
                && !aboveUntouched.contains(found.path())
                && !(found.isDirectory() && found.state() == Entry.State.SKIPPED);
    }

    private static long freedBytes(Entry found) {
        return found.allocatedBytes() / Math.max(1, found.node().links());
    }

    private static long blocks(long[] segments) {
        return Math.ceilDiv(FileData.bytes(segments), FileData.BLOCK_BYTES) * FileData.BLOCK_BYTES;
    }

    /** Reads the data to see whether it fits with all its holes, and stops as soon as that is decided. */
    private void requireSpaceWithHoles(long available) {
        long atMost = neededBytes;
        long atLeast = 0;
        try (BlobSequence blobs = data.open(FileData.written(wanted.open()))) {
            Iterator<Entry> files = FileData.written(wanted.open()).iterator();
            while (files.hasNext() && atMost > available && atLeast <= available) {
                Entry file = files.next();
                long exact = blocks(data.exactSegments(file, blobs));
                atLeast += exact;
                atMost -= blocks(data.segments(file)) - exact;
            }
        }
        if (atMost > available) {
            throw remote.script()
                    .problem(
                            ExitCode.REFUSED,
                            TreeMessage.NOT_ENOUGH_SPACE,
                            Math.ceilDiv(atMost, MEGABYTE),
                            available / MEGABYTE);
        }
    }

    private void verify(Entry entry, Optional<Entry> listed, RemoteDirectory.Extraction extraction) {
        Node node = entry.node();
        Optional<Node> found = listed.map(Entry::node)
                .filter(other -> other.type() == node.type()
                        && other.size() == node.size()
                        && (node.type() != NodeType.SYMLINK
                                || other.linkTarget().equals(node.linkTarget())));
        if (found.isEmpty()) {
            different = different.plus(entry.path());
        } else if (entry.state() != Entry.State.SKIPPED
                && !User.owning(entry).equals(User.owning(listed.orElseThrow()))) {
            tally.otherOwner(entry);
            lostOwners.add(entry, listed.orElseThrow());
        } else if (entry.state() != Entry.State.SKIPPED
                && (!(hasSameMetadata(node, found.get()) && keptAttributes(node, extraction))
                        || (attributes.exceed(entry) && (mustStay(entry.path()) || !attributes.mayDelete(entry))))) {
            tally.inexact(entry);
        }
    }

    static boolean hasSameMetadata(Node node, Node found) {
        return (node.attributes().permissions() == found.attributes().permissions() || node.type() == NodeType.SYMLINK)
                && hasSameTime(node, found);
    }

    static boolean hasSameTime(Node node, Node found) {
        return Duration.between(node.attributes().modified(), found.attributes().modified())
                        .abs()
                        .compareTo(TIME_TOLERANCE)
                <= 0;
    }

    static boolean keptAttributes(Node node, RemoteDirectory.Extraction extraction) {
        return node.extendedAttributes().stream()
                .filter(attribute -> !NfsAcl.repeatsMode(attribute))
                .noneMatch(attribute ->
                        PosixAcl.isAcl(attribute) ? extraction.refusedAcls() : extraction.refusedAttributes());
    }

    @Override
    public void close() {
        wanted.close();
        right.close();
        patched.close();
    }
}
