package dev.jangada.filetree.capture;

import dev.jangada.concurrent.Background;
import dev.jangada.filetree.DatabaseParts;
import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.entry.ByteProgress;
import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.EntrySpool;
import dev.jangada.filetree.entry.SortedEntries;
import dev.jangada.filetree.entry.StoredEntries;
import dev.jangada.filetree.remote.Listing;
import dev.jangada.filetree.remote.Readers;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.filetree.remote.User;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.write.SnapshotWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;

/** One capture of a directory: list, read what has changed, and repeat until two listings agree. */
final class DirectoryCapture implements AutoCloseable {

    private static final int MAX_PASSES = 3;

    /** More is read again only if it is less than half of the last pass: a busy database does not come to rest. */
    private static final long MAX_CHEAP_REREAD_BYTES = 64 << 20;

    /** Linux takes file times from a clock that ticks at least every 10 ms. */
    private static final Duration CLOCK_TICK = Duration.ofMillis(20);

    private static final Duration COARSE_CLOCK_TICK = Duration.ofMillis(1020);

    private final RemoteDirectory remote;
    private final SnapshotWriter writer;
    private final Transfer transfer;
    private final ByteProgress progress;
    private final ContentWriter content;
    private final Rewrites rewrites;
    private final List<Runnable> cleanup = new ArrayList<>();

    DirectoryCapture(RemoteDirectory remote, SnapshotWriter writer, Transfer transfer) {
        this.remote = remote;
        this.writer = writer;
        this.transfer = transfer;
        this.progress = new ByteProgress(transfer.progress());
        this.content = new ContentWriter(writer, progress);
        this.rewrites = new Rewrites(remote, settledBefore());
    }

    CapturedTree run(String name, Optional<PreviousCapture> previous) {
        Fingerprint last =
                previous.map(found -> Fingerprint.parse(found.fingerprint())).orElse(Fingerprint.NONE);
        Optional<Node> reusable = previous.filter(_ -> !last.listing().isEmpty())
                .map(found -> found.tree().root());
        Listing listing;
        // Beside the listing, because both take about equally long.
        try (var isIntact = Background.start(
                () -> reusable.flatMap(Node::subtree).filter(writer::hasTree).isPresent())) {
            listing = list();
            if (last.listing().equals(listing.fingerprint())) {
                var listed = totals(settledBefore());
                Entries entries = listing.unsorted();
                last.size().ifPresentOrElse(listed::add, () -> entries.forEach(listed::add));
                if (listed.areAllFilesOlderThan(last.settledBefore()) && isIntact.await()) {
                    return result(listed, reusable.orElseThrow().withName(name), listing, PathSample.NONE);
                }
            }
        }
        return readChanges(
                name,
                listing,
                previous.map(found -> readablePart(found.tree())).orElse(Entries.NONE),
                last.settledBefore());
    }

    private CapturedTree readChanges(String name, Listing first, Entries previous, Instant settledBefore) {
        Listing listing = first;
        EntrySpool planned = spool();
        CapturePlan plan = plan(listing, previous, settledBefore, planned);
        if (!plan.hasPending() && plan.changed().isEmpty()) {
            return result(name, planned, listing, PathSample.NONE);
        }
        for (int pass = 1; ; pass++) {
            if (plan.hasFilesToCut()) {
                content.expect(planned);
            }
            awaitClockTick(plan);
            if (plan.hasFilesThatCanTear()) {
                rewrites.noteMapped(planned);
            }
            EntrySpool fetched = fetch(planned);
            Listing next = list();
            if (next.fingerprint().equals(listing.fingerprint())) {
                return result(name, fetched, next, PathSample.NONE);
            }
            listing.close();
            listing = next;
            long lastBytes = plan.pendingBytes();
            EntrySpool before = planned;
            planned = spool();
            plan = plan(listing, fetched.open(), Instant.MAX, planned);
            boolean isWorthRepeating =
                    remote.canReadByName() && plan.pendingBytes() <= Math.max(MAX_CHEAP_REREAD_BYTES, lastBytes / 2);
            if (plan.changed().isEmpty() || pass == MAX_PASSES || !isWorthRepeating) {
                rewrites.compareListings(before.open(), planned.open());
                return result(name, fetched, listing, plan.changed());
            }
            before.close();
            fetched.close();
        }
    }

    /** Reads some paths of a finished capture once more, and adds files to it. */
    CapturedTree reread(String name, PreviousCapture first, Amendment.Reread amendment) {
        EntrySpool all = spool();
        CapturePlan plan = plan(list(), new StoredEntries(first.tree(), _ -> true), Instant.MAX, all);
        EntrySpool planned = spool();
        amendment.merge(all.open(), new StoredEntries(first.tree(), _ -> true), writer, planned::add);
        EntrySpool sorted = spool();
        try (var entries = new SortedEntries(planned.open(), transfer.scratch())) {
            entries.forEach(sorted::add);
        }
        content.expect(sorted);
        awaitClockTick(plan);
        Totals totals = totals(first.settledBefore());
        Node root = save(name, fetch(sorted), list(), totals);
        return totals.result(root, "", remote.script().transferredBytes(), PathSample.NONE);
    }

    private EntrySpool fetch(EntrySpool planned) {
        EntrySpool fetched = spool();
        new Fetcher(remote, content, progress, transfer).fetch(planned, fetched::add);
        if (!remote.maySquashRoot() || !fetched.open().anyMatch(entry -> entry.state() == Entry.State.MISSING)) {
            return fetched;
        }
        try (fetched) {
            return fetchAsOwners(planned, fetched);
        }
    }

    /** Requests what has not arrived once more, with one archive for each owner. */
    private EntrySpool fetchAsOwners(EntrySpool planned, EntrySpool fetched) {
        var byReader = new LinkedHashMap<User, EntrySpool>();
        var readers = new Readers();
        planned.open()
                .join(
                        fetched.open(),
                        (entry, result) -> {
                            readers.visit(entry);
                            if (result.orElseThrow().state() == Entry.State.MISSING) {
                                byReader.computeIfAbsent(readers.of(entry), _ -> spool())
                                        .add(entry);
                            }
                        },
                        _ -> {});
        EntrySpool merged = spool();
        try (EntrySpool late = spool()) {
            byReader.forEach((reader, entries) -> {
                try (entries) {
                    new Fetcher(remote.as(reader), content, progress, transfer).fetch(entries, late::add);
                } catch (Problem problem) {
                    // The owner cannot even enter the directory, so these entries stay missing.
                    if (problem.message() != TreeMessage.NOT_PERMITTED) {
                        throw problem;
                    }
                }
            });
            try (var sorted = new SortedEntries(late.open(), transfer.scratch())) {
                fetched.open().join(sorted, (entry, again) -> merged.add(again.orElse(entry)), _ -> {});
            }
        }
        return merged;
    }

    /**
     * Two writes within one tick give a file the same change time. Reading only after that tick makes sure that a write after the read is
     * noticed, now and by the next backup, whatever the clocks of the node and its storage say.
     */
    private static void awaitClockTick(CapturePlan plan) {
        try {
            Thread.sleep(plan.hasCoarseTimes() ? COARSE_CLOCK_TICK : CLOCK_TICK);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted before reading files");
        }
    }

    private CapturedTree result(String name, EntrySpool entries, Listing last, PathSample changed) {
        rewrites.compareContent(entries, this::spool, this::fetch);
        var totals = totals(settledBefore());
        totals.setRewritten(rewrites.found());
        return result(totals, save(name, entries, last, totals), last, changed.withExamplesOf(rewrites.found()));
    }

    private Node save(String name, EntrySpool entries, Listing last, Totals totals) {
        var builder = new TreeBuilder(writer);
        var hasMissing = new AtomicBoolean();
        entries.open().forEach(entry -> {
            totals.add(entry);
            builder.add(entry);
            hasMissing.compareAndSet(false, entry.state() == Entry.State.MISSING);
        });
        if (hasMissing.get()) {
            // What did not arrive although it is still the same file was not just deleted or replaced.
            try (SortedEntries now = last.sorted()) {
                entries.open()
                        .join(
                                now,
                                (entry, listed) -> {
                                    if (entry.state() == Entry.State.MISSING
                                            && listed.filter(found -> found.node()
                                                                    .inode()
                                                            == entry.node().inode())
                                                    .isPresent()) {
                                        totals.addUnreadable(entry);
                                    }
                                },
                                _ -> {});
            }
        }
        return builder.finish(name);
    }

    private CapturedTree result(Totals totals, Node root, Listing last, PathSample changed) {
        if (!remote.excluded().isEmpty()) {
            totals.addExcluded(DatabaseParts.excluded(last::unsorted));
        }
        return totals.result(root, last.fingerprint(), remote.script().transferredBytes(), changed);
    }

    private Instant settledBefore() {
        return remote.checkedAt().minus(transfer.settleTime());
    }

    private Totals totals(Instant settledBefore) {
        return new Totals(remote.mountsBelow(), settledBefore, content::isSqlite);
    }

    /** Damage to the previous backup must not prevent a new one: from there on, everything is read again. */
    private static Entries readablePart(StoredTree tree) {
        var entries = new StoredEntries(tree, _ -> true);
        return () -> {
            try {
                return entries.next();
            } catch (Problem e) {
                if (e.exitCode() != ExitCode.CORRUPT) {
                    throw e;
                }
                return null;
            }
        };
    }

    private CapturePlan plan(Listing listing, Entries before, Instant settledBefore, EntrySpool planned) {
        return new CapturePlan(listing, before, settledBefore, id -> writer.hasBlob(Blob.data(id)), planned::add);
    }

    private Listing list() {
        Listing listing = remote.list();
        cleanup.add(listing::close);
        return listing;
    }

    private EntrySpool spool() {
        var spool = new EntrySpool(transfer.scratch());
        cleanup.add(spool::close);
        return spool;
    }

    @Override
    public void close() {
        cleanup.forEach(Runnable::run);
    }
}
