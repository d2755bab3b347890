package dev.jangada.repository.record;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.EncryptedDocument;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.RecordFile;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.format.SnapshotCopy;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.messages.RepositoryMessage;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Compares the snapshots of a repository with the record of those that must exist, and keeps that record up to date. See {@code
 * docs/design/record-of-snapshots.md}. Thread-safe.
 */
public final class RecordOfSnapshots {

    /** A machine without a state directory loads each file of the record in every command. */
    private static final int MAX_FILES = 32;

    private final Optional<RecordFiles> record;
    private final EncryptedFiles snapshots;
    private final Runnable beforeBeginning;
    private final Set<Id> missed = ConcurrentHashMap.newKeySet();
    private final Set<Id> unknown = ConcurrentHashMap.newKeySet();
    private final Map<Id, byte[]> unrecorded = new LinkedHashMap<>();
    private final Runnable flush = this::flush;

    /**
     * Makes no request.
     *
     * @param record empty for a repository that is only read, or is not in use yet
     * @param snapshots the files of the repository
     * @param beforeBeginning runs before the first checkpoint is saved; its failure is ignored
     */
    public RecordOfSnapshots(Optional<RecordFiles> record, EncryptedFiles snapshots, Runnable beforeBeginning) {
        this.beforeBeginning = beforeBeginning;
        this.record = record;
        this.snapshots = snapshots;
    }

    /** The snapshots that must exist, as the record was last read. Only the first call makes requests. */
    public Set<Id> recorded() {
        return record.map(files -> files.last().snapshots()).orElse(Set.of());
    }

    /** The copy of the record on this machine; empty if it has no directory for one. */
    public Optional<LocalRecord> local() {
        return record.flatMap(files -> files.localDirectory().map(directory -> new LocalRecord(files, directory)));
    }

    /** Notes that a reader has gone on without some snapshots, so that nothing is deleted on the basis of what it has seen. */
    public void missed(Collection<Id> ids) {
        if (!ids.isEmpty()) {
            Set<Id> before = recorded();
            Set<Id> now = record.map(files -> files.read().snapshots()).orElse(before);
            // The others were removed on purpose in the meantime.
            ids.stream().filter(id -> now.contains(id) || !before.contains(id)).forEach(missed::add);
        }
    }

    /**
     * Gives a reader the snapshots whose files are damaged. If the record lacks one, nothing is deleted on the basis of what that reader has seen.
     *
     * @param readable the snapshots whose files are intact
     */
    public Map<Id, Snapshot> standInFor(Set<Id> damaged, Collection<Snapshot> readable) {
        unknown.addAll(lacking(damaged));
        return notReplaced(damaged, readable);
    }

    /** Those of some snapshots that are not recorded, sorted. */
    public List<Id> lacking(Set<Id> ids) {
        return ids.stream().filter(id -> !recorded().contains(id)).sorted().toList();
    }

    /** The {@link #losses}, if a reader has come across one. Otherwise it makes no request. */
    public SnapshotLosses lossesIfMissed() {
        return missed.isEmpty() ? SnapshotLosses.NONE : losses();
    }

    /** Compares the record with the storage. If they agree, that takes a listing of each. */
    public SnapshotLosses losses() {
        return record.map(files -> compare(files).losses()).orElse(SnapshotLosses.NONE);
    }

    /**
     * Requires that all recorded snapshots exist and are listed. Whatever deletes data calls this before it decides.
     *
     * @return the IDs of all snapshots
     * @throws Problem with {@link ExitCode#CORRUPT} if there are {@link #losses}, and with another code if the listing is wrong
     */
    public Set<Id> requireComplete() {
        unknown.clear();
        missed.clear();
        if (record.isEmpty()) {
            return list();
        }
        Comparison found = compare(record.get());
        if (!found.losses().isEmpty()) {
            throw new Problem(ExitCode.CORRUPT, RepositoryMessage.SNAPSHOTS_NOT_ACCOUNTED_FOR, location());
        }
        if (!found.isListingComplete()) {
            throw new Problem(ExitCode.FAILED, RepositoryMessage.LISTING_INCOMPLETE, location());
        }
        return found.existing();
    }

    /**
     * Requires that no reader has {@link #missed} a snapshot since {@link #requireComplete}.
     *
     * @param existed what that has returned
     * @throws Problem with {@link ExitCode#REFUSED} if one has, and with {@link ExitCode#CORRUPT} if its file is damaged and the record lacks it
     */
    public void requireNoneMissed(Set<Id> existed) {
        missed.stream().filter(existed::contains).findFirst().ifPresent(id -> {
            throw new Problem(ExitCode.REFUSED, RepositoryMessage.CHANGED_MEANWHILE, location(), id.brief());
        });
        unknown.stream().findFirst().ifPresent(id -> {
            throw new Problem(ExitCode.CORRUPT, RepositoryMessage.SNAPSHOT_UNKNOWN, location(), id.brief());
        });
    }

    /** @param existing the listed snapshots, and the recorded ones that can be found by name */
    private record Comparison(Set<Id> existing, boolean isListingComplete, SnapshotLosses losses) {}

    /** The record is read first, because a snapshot is saved before it is recorded, and deleted after its removal is. */
    private Comparison compare(RecordFiles files) {
        RecordState before = files.readAndKeep();
        Set<Id> existing = list();
        if (before.hasCheckpoint() && !before.isIncomplete() && existing.containsAll(before.snapshots())) {
            return new Comparison(existing, true, SnapshotLosses.NONE);
        }
        boolean isExpected = before.hasCheckpoint() || isExpected(files, existing);
        // Another client may have removed snapshots, or begun the record, in the meantime.
        RecordState after = isExpected ? files.read() : before;
        Set<Id> absent = before.snapshots().stream()
                .filter(id -> !existing.contains(id) && after.snapshots().contains(id))
                .collect(Collectors.toCollection(HashSet::new));
        Set<Id> unlisted = snapshots.existing(FileKind.SNAPSHOT, absent).keySet();
        existing.addAll(unlisted);
        absent.removeAll(unlisted);
        boolean isLost = after.isIncomplete() || (isExpected && !after.hasCheckpoint());
        return new Comparison(existing, unlisted.isEmpty(), losses(absent, existing, after, isLost));
    }

    /** Whether a repository without a record cannot be taken for one of an earlier release. */
    private boolean isExpected(RecordFiles files, Set<Id> listed) {
        return files.hasExisted()
                || (listed.isEmpty() && !snapshots.list(FileKind.INDEX).isEmpty() && list().isEmpty());
    }

    private SnapshotLosses losses(Set<Id> absent, Set<Id> existing, RecordState state, boolean isLost) {
        var readable = new ConcurrentHashMap<Id, Snapshot>();
        if (!absent.isEmpty()) {
            load(existing, (id, json) -> parse(json).ifPresent(snapshot -> readable.put(id, snapshot)));
        }
        return new AbsentSnapshots(readable, state).losses(notReplaced(absent, readable.values()), isLost);
    }

    /**
     * What the record has of some snapshots, without those that exist under a new ID, as after {@code restic tag}, a copy or a repair.
     *
     * @param readable the snapshots whose files are intact
     */
    public Map<Id, Snapshot> notReplaced(Set<Id> ids, Collection<Snapshot> readable) {
        record Content(Id tree, Instant time, String host) {
            Content(Snapshot snapshot) {
                this(snapshot.tree(), snapshot.time(), snapshot.host());
            }
        }
        Map<Id, Snapshot> found = snapshots(ids);
        if (!found.isEmpty()) {
            Set<Content> there = readable.stream().map(Content::new).collect(Collectors.toSet());
            found.values().removeIf(snapshot -> there.contains(new Content(snapshot)));
        }
        return found;
    }

    static Optional<Snapshot> parse(byte[] json) {
        try {
            return Optional.of(Snapshot.parse(json));
        } catch (MalformedException reportedByChecks) {
            return Optional.empty();
        }
    }

    /** What the record has of some snapshots, whose files may be gone or damaged. */
    public Map<Id, Snapshot> snapshots(Set<Id> ids) {
        var found = new TreeMap<Id, Snapshot>();
        record.filter(_ -> !ids.isEmpty())
                .ifPresent(files -> files.last()
                        .forEachDocument(
                                ids, (id, json) -> parse(json).ifPresent(snapshot -> found.put(id, snapshot))));
        return found;
    }

    /** The JSON of a snapshot, if the record has it. */
    public Optional<byte[]> document(Id id) {
        var found = new HashMap<Id, byte[]>();
        record.ifPresent(files -> files.last().forEachDocument(Set.of(id), found::put));
        return Optional.ofNullable(found.get(id));
    }

    /** Passes on the JSON of those of some snapshots that the record has. */
    public void forEachDocument(Set<Id> ids, BiConsumer<Id, byte[]> consumer) {
        record.ifPresent(files -> files.last().forEachDocument(ids, consumer));
    }

    /** Saves recorded snapshots as a copy would: with new IDs, and the old ones as {@code original}. */
    public void copy(Set<Id> ids, EncryptedFiles target) {
        record.ifPresent(files -> files.last().forEachDocument(ids, (id, json) -> {
            try {
                var _ = target.save(FileKind.SNAPSHOT, SnapshotCopy.of(json, id));
            } catch (MalformedException e) {
                throw snapshots.damaged(FileKind.SNAPSHOT, id, e);
            }
        }));
    }

    /** Loads the JSON of those of some snapshots that can be read, on several threads. */
    private void load(Collection<Id> ids, BiConsumer<Id, byte[]> consumer) {
        Workers.forEach(ids, snapshots.backend().connections(), id -> {
            try {
                consumer.accept(id, snapshots.read(FileKind.SNAPSHOT, id));
            } catch (MalformedException | MissingFileException reportedByChecks) {
                return;
            }
        });
    }

    /**
     * Returns files that record the snapshots which are saved through them, when a lock is released.
     *
     * @param lock a lock that is held, so that nothing is removed before it is recorded
     */
    public EncryptedFiles recording(EncryptedFiles files, RepositoryLock lock) {
        if (record.isEmpty()) {
            return files;
        }
        begin(record.get());
        lock.beforeRelease(flush);
        return new EncryptedFiles(files.backend(), files.key(), (backend, handle, payload) -> {
            files.saver().save(backend, handle, payload);
            if (handle.kind() == FileKind.SNAPSHOT) {
                saved(Id.parse(handle.name()), payload.bytes());
            }
        });
    }

    private synchronized void saved(Id id, byte[] encrypted) {
        try {
            unrecorded.put(id, EncryptedDocument.decrypt(encrypted, snapshots.key()));
        } catch (MalformedException e) {
            throw new IllegalStateException("it was just encrypted", e);
        }
    }

    private synchronized void flush() {
        if (!unrecorded.isEmpty()) {
            RecordFiles files = record.orElseThrow();
            RecordFile.Builder update = files.newFile();
            unrecorded.forEach(update::add);
            unrecorded.clear();
            ifPossible(() -> files.add(update.update(files.last().generation(), List.of())));
        }
    }

    /** Begins the record of a repository that only earlier releases have written to. Never fails. */
    public void begin() {
        record.ifPresent(this::begin);
    }

    /** Begins the record if there is none, before new snapshots can make a loss look like a repository of an earlier release. */
    private synchronized void begin(RecordFiles files) {
        ifPossible(() -> {
            if (files.last().hasCheckpoint()) {
                files.upload();
                return;
            }
            Comparison found = compare(files);
            if (found.losses().isRecordLost()) {
                files.announce();
            } else if (!found.losses().isEmpty()) {
                files.upload();
            } else if (!files.last().hasCheckpoint()) {
                ifPossible(beforeBeginning);
                checkpoint(files, found.existing());
            }
        });
    }

    /** A snapshot that is not recorded yet is no loss, so a failure must not fail a backup, or the work that frees space. */
    private static void ifPossible(Runnable write) {
        try {
            write.run();
        } catch (Problem | CancellationException recordedByTheNextForgetOrPrune) {
            return;
        }
    }

    /**
     * Records that snapshots are removed on purpose, and then has them deleted.
     *
     * @throws Problem if that cannot be recorded; then nothing was deleted. On a full disk, only this machine knows of it until {@link #storePending}, or the next write
     */
    public void remove(Collection<Id> ids, Runnable deletion) {
        if (record.isEmpty() || ids.isEmpty()) {
            deletion.run();
            return;
        }
        RecordFiles files = record.get();
        var _ = files.read();
        begin(files);
        RecordFile update = files.newFile().update(files.last().generation(), ids);
        try {
            files.add(update);
        } catch (Problem problem) {
            if (!BackendErrors.isDiskFull(problem)) {
                throw problem;
            }
            files.addLocally(update);
        }
        deletion.run();
    }

    /** Stores what a full disk has refused, if it fits now. Call it under a lock, so that it does not take the only space for one. */
    public void storePending() {
        record.ifPresent(files -> ifPossible(files::upload));
    }

    /**
     * Records the snapshots of other programs, and keeps the record small. Call it under an exclusive lock. It does nothing while snapshots are
     * lost, and never fails.
     *
     * @param existing the IDs of all snapshots
     * @param isThorough whether even a few files are replaced with one
     */
    public void tidy(Set<Id> existing, boolean isThorough) {
        record.ifPresent(files -> ifPossible(() -> {
            var _ = files.read();
            begin(files);
            RecordState state = files.last();
            boolean isTidy = state.snapshots().equals(existing)
                    && Math.max(state.listed().size(), state.files().size()) <= (isThorough ? 1 : MAX_FILES);
            if (!isTidy) {
                Comparison found = compare(files);
                if (found.losses().isEmpty()) {
                    checkpoint(files, found.existing());
                }
            }
        }));
    }

    /**
     * Records that the snapshots which exist are all there should be. The next prune deletes the data of the others.
     *
     * @return what was accepted
     * @throws Problem if that cannot be recorded
     */
    public SnapshotLosses accept() {
        return record.map(files -> {
                    Comparison found = compare(files);
                    if (!found.isListingComplete()) {
                        throw new Problem(ExitCode.FAILED, RepositoryMessage.LISTING_INCOMPLETE, location());
                    }
                    if (!found.losses().isEmpty()) {
                        accept(files, found.existing());
                    }
                    return found.losses();
                })
                .orElse(SnapshotLosses.NONE);
    }

    /** A user who may only read can still accept what only this machine has missed. */
    private void accept(RecordFiles files, Set<Id> existing) {
        try {
            checkpoint(files, existing);
        } catch (Problem problem) {
            if (!BackendErrors.isPermissionDenied(problem)) {
                throw problem;
            }
            files.dropLocal();
            if (!losses().isEmpty()) {
                throw problem;
            }
        }
    }

    /** A file of the record, which a copy or a machine can remember. */
    public record Position(Id file, long generation) {}

    /** Where the storage has recorded a snapshot, if it has. */
    public Optional<Position> positionOf(Id snapshot) {
        return record.flatMap(files -> files.last().positionOf(snapshot));
    }

    /** Whether the storage was set back to before a position. */
    public boolean isBefore(Position earlier) {
        return record.filter(
                        files -> files.last().lacks(earlier) && files.read().lacks(earlier))
                .isPresent();
    }

    /** Records snapshots that the storage has had before it was set back, so that they count as vanished. */
    public void expect(Map<Id, Snapshot> lost) {
        record.ifPresent(files -> {
            RecordFile.Builder update = files.newFile().fromOutside();
            lost.forEach((id, snapshot) -> update.add(id, snapshot.bytes()));
            files.add(update.update(files.last().generation(), List.of()));
        });
    }

    private void checkpoint(RecordFiles files, Set<Id> existing) {
        RecordState state = files.last();
        RecordFile.Builder all = files.newFile();
        state.forEachDocument(existing, all::add);
        List<Id> others =
                existing.stream().filter(id -> !state.snapshots().contains(id)).toList();
        // A stale listing, with the help of a cache, would bring back what has just been removed.
        load(
                state.hasCheckpoint()
                        ? snapshots.existing(FileKind.SNAPSHOT, others).keySet()
                        : others,
                all::add);
        files.add(state.next(all));
    }

    private Set<Id> list() {
        return new HashSet<>(snapshots.list(FileKind.SNAPSHOT));
    }

    private String location() {
        return snapshots.backend().location();
    }
}
