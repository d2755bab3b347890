package dev.jangada.filetree.capture;

import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.EntrySpool;
import dev.jangada.filetree.entry.Pieces;
import dev.jangada.filetree.entry.SortedEntries;
import dev.jangada.filetree.entry.StoredEntries;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.Listing;
import dev.jangada.filetree.remote.RemoteCommand;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.filetree.remote.Staged;
import dev.jangada.filetree.tar.TarReader;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.NodeType;
import dev.jangada.repository.write.SnapshotWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Stores a directory as it was during a pause. Each entry in the listing of that instant must be staged, or be unchanged since the capture
 * before the pause. The directories that it does not cover have the entries of that capture.
 */
final class StagedCapture {

    private final RemoteDirectory remote;
    private final SnapshotWriter writer;
    private final Path scratch;
    private final ContentWriter content;

    /** The directories above the current entry. */
    private final Deque<Parent> parents = new ArrayDeque<>();

    /** @param isListed whether the listing has all its entries */
    private record Parent(TreePath path, boolean isListed) {}

    StagedCapture(RemoteDirectory remote, SnapshotWriter writer, Transfer transfer) {
        this.remote = remote;
        this.writer = writer;
        this.scratch = transfer.scratch();
        this.content = new ContentWriter(writer, new ByteProgress(transfer.progress()));
    }

    CapturedTree run(String name, PreviousCapture first, Staged staged) {
        Instant settledBefore = first.settledBefore();
        var totals = new Totals(remote.mountsBelow(), settledBefore, content::isSqlite);
        var builder = new TreeBuilder(writer);
        try (Listing listing = remote.list(staged);
                var merged = new EntrySpool(scratch)) {
            try (SortedEntries archived = archived(staged, youngFiles(listing, first));
                    SortedEntries listed = listing.sorted()) {
                listed.join(
                        archived,
                        (entry, copy) -> merged.add(copy.filter(found -> isCopyOf(entry, found))
                                .map(entry::withContentOf)
                                .orElse(entry)),
                        _ -> {});
            }
            BiConsumer<Entry, Boolean> keep = (entry, isListed) -> {
                if (entry.isDirectory()) {
                    parents.push(new Parent(entry.path(), isListed));
                }
                totals.add(entry);
                builder.add(entry);
            };
            merged.open()
                    .join(
                            new StoredEntries(first.tree(), _ -> true),
                            (entry, old) -> keep.accept(
                                    complete(entry, old, settledBefore),
                                    !remote.isLocal() || !isSettled(entry, settledBefore)),
                            old -> parentOf(old)
                                    .filter(parent -> !parent.isListed())
                                    .ifPresent(_ -> keep.accept(old, false)));
            return totals.result(builder.finish(name), "", remote.script().transferredBytes(), PathSample.NONE);
        }
    }

    /** Empty if that directory is no longer in the tree. */
    private Optional<Parent> parentOf(Entry entry) {
        while (!parents.isEmpty() && !entry.path().isBelow(parents.element().path())) {
            parents.pop();
        }
        return Optional.ofNullable(parents.peek()).filter(parent -> entry.path().isChildOf(parent.path()));
    }

    private static boolean isSettled(Entry entry, Instant settledBefore) {
        return entry.node().attributes().changed().isBefore(settledBefore);
    }

    private static boolean isCopyOf(Entry listed, Entry copy) {
        return listed.isPending()
                && copy.node().type() == listed.node().type()
                && copy.node().size() == listed.node().size();
    }

    private Entry complete(Entry entry, Optional<Entry> old, Instant settledBefore) {
        boolean isComplete = !entry.isPending() && entry.state() != Entry.State.UNREADABLE;
        return (isComplete
                        ? Optional.of(entry)
                        : old.filter(found -> entry.isPending()
                                        && found.isSameVersion(entry)
                                        && isSettled(entry, settledBefore))
                                .map(entry::withContentOf))
                .filter(_ -> entry.path().isRoot() || parentOf(entry).isPresent())
                .orElseThrow(() -> remote.script()
                        .problem(
                                ExitCode.FAILED,
                                TreeMessage.NOT_STAGED,
                                entry.path().toString()));
    }

    /** The staged files that can have several pieces, each with its version from before the pause. */
    private Map<TreePath, Entry> youngFiles(Listing listing, PreviousCapture first) {
        Predicate<Entry> isWanted = entry -> entry.isPending()
                && entry.node().size() > Pieces.SMALL_FILE_BYTES
                && !isSettled(entry, first.settledBefore());
        var young = new HashMap<TreePath, Entry>();
        if (listing.unsorted().anyMatch(isWanted)) {
            try (SortedEntries listed = listing.sorted();
                    var all = new EntrySpool(scratch)) {
                listed.join(
                        new StoredEntries(first.tree(), _ -> true),
                        (entry, old) -> {
                            if (isWanted.test(entry)) {
                                young.put(entry.path(), old.map(entry::after).orElse(entry));
                            }
                            all.add(young.getOrDefault(entry.path(), old.orElse(entry)));
                        },
                        all::add);
                content.expect(all);
            }
        }
        return young;
    }

    /** Saves the content of the staged archive, whose members are in no order. */
    private SortedEntries archived(Staged staged, Map<TreePath, Entry> young) {
        try (RemoteCommand command = remote.read(staged);
                var members = new EntrySpool(scratch)) {
            var tar = new TarReader(command.output());
            try {
                for (TarReader.Member member = tar.next(); member != null; member = tar.next()) {
                    long size = member.type() == NodeType.FILE ? member.size() : 0;
                    var bare = new Node(
                            member.path().nodeName(),
                            member.type(),
                            NodeAttributes.of(0, Instant.EPOCH),
                            0,
                            0,
                            0,
                            "",
                            List.of(),
                            Optional.empty());
                    Entry entry = Entry.stored(member.path(), bare);
                    List<Id> blobs = content.member(tar, young.getOrDefault(member.path(), entry), size);
                    members.add(entry.withContent(size, blobs, member.extendedAttributes()));
                }
            } catch (IOException e) {
                throw command.readFailure();
            }
            command.finish();
            return new SortedEntries(members.open(), scratch);
        }
    }
}
