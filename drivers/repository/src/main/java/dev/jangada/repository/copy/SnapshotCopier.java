package dev.jangada.repository.copy;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.format.SnapshotCopy;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.read.BlobReader;
import dev.jangada.repository.read.Snapshots;
import dev.jangada.repository.record.RecordOfSnapshots;
import dev.jangada.repository.write.BlobWriter;
import dev.jangada.repository.write.WriteSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Copies snapshots to another repository one after the other: packs, then index, then snapshot. Snapshots that exist
 * there are skipped by restic's own rule, so that each program recognises the other's copies.
 */
public final class SnapshotCopier {

    private final EncryptedFiles from;
    private final RecordOfSnapshots fromRecord;
    private final EncryptedFiles to;
    private final RecordOfSnapshots toRecord;
    private final RepositoryLock lock;
    private final Supplier<MasterIndex> toIndex;
    private final WriteSettings settings;
    private final LongConsumer onRead;
    private final MasterIndex index;
    private BlobWriter writer;
    private BlobCopier blobs;
    private final Set<Id> damagedPacks = new HashSet<>();

    /** Present if the target has corrupt or missing packs, so that its snapshots may be incomplete. */
    private final Optional<BlobReader> damagedTarget;

    /** The target's snapshots by their original IDs. */
    private final Map<Id, List<Existing>> there = new HashMap<>();
    /** The root trees of the target's snapshots. */
    private final Set<Id> roots = new HashSet<>();

    /**
     * Creates a copier.
     *
     * @param from the source; nothing may be removed there during the copy
     * @param fromRecord supplies the snapshots whose files are damaged
     * @param to the target
     * @param lock a shared lock on the target, held until the copy has ended
     * @param toIndex reads the target's index under that lock
     * @param isTargetDamaged whether a check has found that the target has lost data, which may be missing from its index
     * @param settings how packs are written
     * @param onRead called from any thread with the size of each piece of a pack that was copied
     */
    public SnapshotCopier(
            EncryptedFiles from,
            RecordOfSnapshots fromRecord,
            EncryptedFiles to,
            RecordOfSnapshots toRecord,
            RepositoryLock lock,
            Supplier<MasterIndex> toIndex,
            boolean isTargetDamaged,
            WriteSettings settings,
            LongConsumer onRead) {
        this.onRead = onRead;
        this.from = from;
        this.fromRecord = fromRecord;
        this.to = to;
        this.toRecord = toRecord;
        this.lock = lock;
        this.toIndex = toIndex;
        this.settings = settings;
        this.index = toIndex.get();
        this.damagedTarget = index.distrusted().isEmpty() && !isTargetDamaged
                ? Optional.empty()
                : Optional.of(new BlobReader(to.backend(), to.key(), index));
        this.writer = new BlobWriter(to, index, settings);
        this.blobs = new BlobCopier(from, writer, to.key(), onRead);
    }

    /**
     * Copies snapshots.
     *
     * @param snapshots IDs of the snapshots
     * @param each called after each snapshot
     * @param damaged called instead for a snapshot whose data is damaged; unless it throws, the others are still copied
     * @throws Problem if a snapshot cannot be read for another reason, or written; those before it have been
     *     copied
     */
    public List<CopiedSnapshot> copy(
            Collection<Id> snapshots, Consumer<CopiedSnapshot> each, BiConsumer<Id, Problem> damaged) {
        boolean whole = false;
        try {
            readTargetSnapshots();
            var done = new ArrayList<CopiedSnapshot>();
            for (Chosen chosen : oldestFirst(snapshots, damaged)) {
                CopiedSnapshot copied;
                try {
                    copied = copy(chosen);
                } catch (Problem problem) {
                    if (problem.exitCode() != ExitCode.CORRUPT) {
                        throw problem;
                    }
                    damaged.accept(chosen.id(), problem);
                    startAfresh();
                    continue;
                }
                done.add(copied);
                each.accept(copied);
            }
            whole = true;
            return done;
        } finally {
            if (!whole) {
                // Index the stored packs, so that the next attempt reuses them.
                writer.abandon();
            }
        }
    }

    /** Returns the packs of the source that could not be read. */
    public Set<Id> damagedPacks() {
        damagedPacks.addAll(blobs.damagedPacks());
        return Set.copyOf(damagedPacks);
    }

    /** After a failure, blobs are reserved and trees are marked as seen that were never stored, and a later snapshot may need them. */
    private void startAfresh() {
        damagedPacks.addAll(blobs.damagedPacks());
        writer.abandon();
        writer = new BlobWriter(to, toIndex.get(), settings);
        blobs = new BlobCopier(from, writer, to.key(), onRead);
    }

    private void readTargetSnapshots() {
        List<Id> listed = to.list(FileKind.SNAPSHOT);
        Map<Id, byte[]> recorded = recorded(toRecord, listed);
        Workers.forEach(listed, to.backend().connections(), id -> {
            try {
                note(id, recorded.containsKey(id) ? recorded.get(id) : to.read(FileKind.SNAPSHOT, id));
            } catch (MalformedException | MissingFileException copiedAgain) {
                // A check of the target reports damage. A stale listing names files that were removed.
                return;
            }
        });
    }

    /** What a record has of some snapshots, if they are too many to load each file. */
    private static Map<Id, byte[]> recorded(RecordOfSnapshots record, Collection<Id> ids) {
        var documents = new HashMap<Id, byte[]>();
        if (ids.size() > Snapshots.FEW_FILES) {
            record.forEachDocument(new HashSet<>(ids), documents::put);
        }
        return documents;
    }

    private synchronized void note(Id id, byte[] document) throws MalformedException {
        var existing = new Existing(id, document);
        Snapshot snapshot = Snapshot.parse(document);
        Id persistent = snapshot.original().orElse(id);
        there.computeIfAbsent(persistent, none -> new ArrayList<>()).add(existing);
        if (!persistent.equals(id)) {
            there.computeIfAbsent(id, none -> new ArrayList<>()).add(existing);
        }
        roots.add(snapshot.tree());
    }

    private List<Chosen> oldestFirst(Collection<Id> snapshots, BiConsumer<Id, Problem> damaged) {
        var chosen = new ArrayList<Chosen>();
        Map<Id, byte[]> recorded = recorded(fromRecord, snapshots);
        for (Id id : snapshots) {
            try {
                byte[] document = recorded.containsKey(id) ? recorded.get(id) : sourceDocument(id);
                chosen.add(new Chosen(id, document, Snapshot.parse(document)));
            } catch (MalformedException e) {
                damaged.accept(id, from.damaged(FileKind.SNAPSHOT, id, e));
            } catch (MissingFileException forgottenMeanwhile) {
                // There is nothing left to copy.
            }
        }
        chosen.sort(Comparator.comparing(each -> each.snapshot().time()));
        return chosen;
    }

    private byte[] sourceDocument(Id id) throws MalformedException {
        try {
            return from.read(FileKind.SNAPSHOT, id);
        } catch (MalformedException e) {
            return fromRecord.document(id).orElseThrow(() -> e);
        }
    }

    private CopiedSnapshot copy(Chosen chosen) {
        try {
            Optional<Id> before = findCopy(chosen);
            Id root = chosen.snapshot().tree();
            // Another program may have removed and pruned a snapshot since it was listed. What the target has archived
            // stays there, but a new snapshot must not rely on it.
            boolean isComplete = roots.contains(root)
                    && index.contains(Blob.tree(root))
                    && (before.isPresent() || !index.hasArchived())
                    && isIntactInTarget(root);
            if (before.isPresent() && isComplete) {
                return new CopiedSnapshot(chosen.id(), before.get(), true, 0, 0);
            }
            long blobsBefore = writer.newBlobs();
            long bytesBefore = writer.storedBytes();
            if (!isComplete) {
                blobs.copyTree(root);
            }
            writer.flush();
            lock.ensureHeld();
            Id id = before.isPresent() ? before.get() : saveCopy(chosen);
            return new CopiedSnapshot(
                    chosen.id(),
                    id,
                    before.isPresent(),
                    writer.newBlobs() - blobsBefore,
                    writer.storedBytes() - bytesBefore);
        } catch (MalformedException e) {
            throw from.damaged(FileKind.SNAPSHOT, chosen.id(), e);
        }
    }

    private Id saveCopy(Chosen chosen) throws MalformedException {
        byte[] document = SnapshotCopy.of(chosen.document(), chosen.id());
        Id id = to.save(FileKind.SNAPSHOT, document);
        note(id, document);
        return id;
    }

    private boolean isIntactInTarget(Id root) {
        try {
            return damagedTarget.map(reader -> reader.isIndexed(root)).orElse(true);
        } catch (Problem e) {
            var _ = DamageReason.ofOrThrow(e);
            return DamageReason.isArchived(e);
        }
    }

    private Optional<Id> findCopy(Chosen chosen) throws MalformedException {
        Id persistent = chosen.snapshot().original().orElse(chosen.id());
        for (Existing existing : there.getOrDefault(persistent, List.of())) {
            if (SnapshotCopy.isSame(existing.document(), chosen.document())) {
                return Optional.of(existing.id());
            }
        }
        return Optional.empty();
    }

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Existing(Id id, byte[] document) {}

    @SuppressWarnings("ArrayRecordComponent")
    private record Chosen(Id id, byte[] document, Snapshot snapshot) {}
}
