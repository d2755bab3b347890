package dev.jangada.filetree.restore;

import dev.jangada.concurrent.Interruption;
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
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Writes missing entries into a private directory of their volume, checks them there, and then gives them their names. */
final class Staging implements AutoCloseable {

    /** Begins the names of these directories, so that the next put-back deletes what a killed one has left. */
    static final String PREFIX = ".jangada-put-back-";

    private final RemoteDirectory remote;
    private final FileData data;
    private final Path scratch;
    private final ByteProgress progress;
    private final Function<Entry, User> writers;
    private final Map<User, Batch> batches = new LinkedHashMap<>();
    private final Tally tally = new Tally();
    private final LostOwners lostOwners = new LostOwners();

    /** The last missing entry whose directory exists. */
    private @Nullable Entry top;

    private PathSample taken = PathSample.NONE;
    private long neededBytes;

    /** What one user writes. */
    private record Batch(TreePath directory, EntrySpool entries, EntrySpool tops) {

        Entries staged() {
            Entries all = entries.open();
            return () -> {
                Entry entry = all.next();
                return entry == null
                        ? null
                        : Entry.stored(
                                entry.path().isRoot()
                                        ? directory
                                        : new TreePath(directory.key()
                                                + '\0'
                                                + entry.path().key()),
                                entry.node());
            };
        }
    }

    Staging(RemoteDirectory remote, FileData data, Transfer transfer) {
        this.remote = remote;
        this.data = data;
        this.scratch = transfer.scratch();
        this.progress = new ByteProgress(transfer.progress());
        this.writers = writers(remote);
    }

    /** Who creates and deletes an entry: root, or its owner where the storage squashes root. */
    static Function<Entry, User> writers(RemoteDirectory remote) {
        return remote.squashedUid().isPresent() ? User::owning : _ -> User.ROOT;
    }

    /** Takes the next of the {@link MissingEntries}. */
    void add(Entry entry) {
        if (entry.state() != Entry.State.STORED) {
            taken = entry.state() == Entry.State.REPLACED ? taken.plus(entry.path()) : taken;
            return;
        }
        if (top == null || !entry.path().isBelow(top.path())) {
            top = entry;
            batches.computeIfAbsent(writers.apply(entry), this::newBatch).tops.add(entry);
        }
        Objects.requireNonNull(batches.get(writers.apply(top))).entries.add(entry);
        tally.restored(entry, true);
        neededBytes += FileData.bytes(data.segments(entry));
    }

    private Batch newBatch(User user) {
        var batch = new Batch(
                TreePath.ROOT.child(PREFIX + UUID.randomUUID()), new EntrySpool(scratch), new EntrySpool(scratch));
        Instant now = remote.checkedAt();
        batch.entries.add(Entry.stored(
                TreePath.ROOT,
                Node.directory(
                        PREFIX,
                        new NodeAttributes(0700, now, now, now, user.uid(), user.gid(), "", ""),
                        new Id(0, 0, 0, 0))));
        return batch;
    }

    RestoredTree write() {
        if (neededBytes > remote.availableBytes()) {
            throw remote.script()
                    .problem(
                            ExitCode.REFUSED,
                            TreeMessage.NOT_ENOUGH_SPACE,
                            Math.ceilDiv(neededBytes, DirectoryRestore.MEGABYTE),
                            remote.availableBytes() / DirectoryRestore.MEGABYTE);
        }
        progress.expect(tally.result().bytes());
        batches.forEach((user, batch) -> {
            RemoteDirectory own = remote.as(user);
            verify(
                    batch,
                    own.extract(out -> new ArchiveWriter(data, progress, false, _ -> false).write(batch::staged, out)));
            // Otherwise a power cut could leave names without their content.
            own.flush();
            try (var names = new Spool(scratch)) {
                batch.tops.open().forEach(entry -> names.writeName(entry.path()));
                Entries tops = batch.tops.open();
                own.place(batch.directory, names, isPlaced -> {
                    Entry entry = tops.next();
                    taken = isPlaced || entry == null ? taken : taken.plus(entry.path());
                });
                tops.forEach(unanswered -> taken = taken.plus(unanswered.path()));
            }
            own.flush();
        });
        progress.complete();
        if (!taken.isEmpty()) {
            throw remote.script()
                    .problem(
                            ExitCode.INCOMPLETE,
                            TreeMessage.PLACE_TAKEN,
                            taken.count(),
                            taken.examples().getFirst());
        }
        lostOwners.requireAccess(remote);
        return tally.result();
    }

    /** Here, because the application may change or consume a file as soon as it has its name. */
    private void verify(Batch batch, RemoteDirectory.Extraction extraction) {
        Entries wanted = batch.entries.open();
        try (Listing listing = remote.list(List.of(batch.directory));
                SortedEntries listed = listing.sorted()) {
            batch.staged()
                    .join(
                            listed,
                            (_, found) -> {
                                Entry entry = Objects.requireNonNull(wanted.next());
                                Node node = entry.node();
                                Entry written = found.filter(
                                                there -> there.node().type() == node.type()
                                                        && there.node().size() == node.size())
                                        .map(there -> Entry.stored(entry.path(), there.node()))
                                        .orElseThrow(() -> remote.script()
                                                .problem(
                                                        ExitCode.FAILED,
                                                        TreeMessage.DIFFERS,
                                                        1,
                                                        entry.path().toString()));
                                if (entry.path().isRoot()) {
                                    return;
                                }
                                if (!User.owning(entry).equals(User.owning(written))) {
                                    tally.otherOwner(entry);
                                    lostOwners.add(entry, written);
                                } else if (!DirectoryRestore.hasSameMetadata(node, written.node())
                                        || !DirectoryRestore.keptAttributes(node, extraction)) {
                                    tally.inexact(entry);
                                }
                            },
                            _ -> {});
        }
    }

    @Override
    public void close() {
        batches.values().forEach(batch -> List.of(batch.entries, batch.tops).forEach(EntrySpool::close));
        Interruption.postponedFor(
                () -> batches.keySet().forEach(user -> remote.as(user).sweep(PREFIX)));
    }
}
