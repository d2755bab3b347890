package dev.jangada.repository.record;

import dev.jangada.concurrent.Workers;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.backend.rest.RestMessage;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.documents.BulkDeletion;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.documents.StatusFile;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.RecordFile;
import dev.jangada.repository.versions.OldVersions;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and writes the files of one record, in the storage and in a copy on this machine. Thread-safe. */
public final class RecordFiles {

    private static final int MAX_LISTINGS = 3;

    /** Ends the name of a local file that the storage has never had, so that its absence there is no loss. */
    private static final String PENDING = ".pending";

    private final EncryptedFiles storage;
    private final FileKind kind;
    private final Optional<Path> local;
    private final Map<Id, RecordFile> known = new ConcurrentHashMap<>();
    private final Set<Id> pending = new HashSet<>();
    private @Nullable RecordState state;
    private boolean keepsLocalCopy;
    private Runnable whenKept = () -> {};

    /**
     * Makes no request.
     *
     * @param storage the outer repository, without a cache
     * @param kind {@link FileKind#RECORD} or {@link FileKind#VOLUME_RECORD}
     * @param local the directory of this machine for the records of the repository; empty to remember nothing
     */
    public RecordFiles(EncryptedFiles storage, FileKind kind, Optional<Path> local) {
        this.storage = storage;
        this.kind = kind;
        this.local = local.map(directory -> directory.resolve(name()));
    }

    /** Where a machine keeps the records of a location. A clone at another one has the same ID, and goes its own way. */
    public static Path directoryOf(Path records, String location) {
        return records.resolve(Id.of(location.getBytes(StandardCharsets.UTF_8)).brief());
    }

    private String name() {
        return kind == FileKind.RECORD ? "record" : "volumerecord";
    }

    /** The directory that has the local copies of both records of the repository. */
    Optional<Path> localDirectory() {
        return local.map(Path::getParent);
    }

    synchronized void whenKept(Runnable listener) {
        whenKept = listener;
    }

    /** The record together with this machine's copy of it from another location, whose {@link #localDirectory} is given. */
    synchronized RecordState mergedWith(Path directory) {
        var other = new RecordFiles(storage, kind, Optional.of(directory));
        other.readLocal();
        last().files().forEach(file -> other.known.put(file.name(), file));
        return RecordState.of(other.known.values(), last().listed(), Set.of());
    }

    RecordFile.Builder newFile() {
        return new RecordFile.Builder(storage.key());
    }

    /** The record as it was last read, with what this process has written since. */
    synchronized RecordState last() {
        return state == null ? read() : state;
    }

    /** Reads the record, and keeps a copy on this machine from now on. Commands that only read backups leave no files. */
    synchronized RecordState readAndKeep() {
        if (!keepsLocalCopy) {
            keepsLocalCopy = true;
            state = null;
        }
        return read();
    }

    /** Reads the record again. That takes one listing, and a request for each file that is new to this machine. */
    synchronized RecordState read() {
        readLocal();
        for (int listings = 1; ; listings++) {
            Set<Id> listed = Set.copyOf(unlessRefused(() -> storage.list(kind), List.of()));
            Predicate<Id> isNeeded = RecordState.replacedBy(known.values())
                    .or(known::containsKey)
                    .negate();
            Workers.forEach(
                    listed.stream().filter(isNeeded).toList(), storage.backend().connections(), this::load);
            // A listed file is missing if another client has just replaced it.
            RecordState read = remember(listed);
            if (!read.isDamaged()) {
                return read;
            }
            if (listings == MAX_LISTINGS) {
                return remember(
                        Stream.concat(listed.stream(), read.missing().stream().filter(this::load))
                                .collect(Collectors.toSet()));
            }
        }
    }

    /** Returns whether the file could be read. */
    private boolean load(Id name) {
        try {
            Optional<byte[]> bytes =
                    unlessRefused(() -> Optional.of(storage.backend().load(handle(name))), Optional.empty());
            if (bytes.isPresent()) {
                known.put(name, RecordFile.parse(name, bytes.get(), storage.key()));
            }
            return bytes.isPresent();
        } catch (MalformedException | MissingFileException damaged) {
            return false;
        }
    }

    /** Makes the valid files the ones that this process and this machine know. */
    private RecordState remember(Set<Id> listed) {
        Set<Id> before = Set.copyOf(known.keySet());
        if (state != null
                && state.listed().equals(listed)
                && state.files().size() == before.size()
                && known.values().containsAll(state.files())) {
            return state;
        }
        pending.removeAll(listed);
        state = RecordState.of(known.values(), listed, pending);
        known.values().retainAll(new HashSet<>(state.files()));
        if (keepsLocalCopy && local.isPresent()) {
            writeLocal(local.get(), before);
            whenKept.run();
        }
        return state;
    }

    private void readLocal() {
        for (File file : local.map(directory ->
                        directory.toFile().listFiles((_, name) -> Handle.isName(name.replace(PENDING, ""))))
                .orElse(new File[0])) {
            Id name = Id.parse(file.getName().replace(PENDING, ""));
            try {
                if (!known.containsKey(name)) {
                    if (file.getName().endsWith(PENDING)) {
                        pending.add(name);
                    }
                    known.put(name, RecordFile.parse(name, Files.readAllBytes(file.toPath()), storage.key()));
                }
            } catch (IOException | MalformedException loadedFromTheStorage) {
                file.delete();
            }
        }
    }

    /** Another process may have added files meanwhile, so only those are deleted that were found to be obsolete. */
    private void writeLocal(Path directory, Set<Id> judged) {
        try {
            for (RecordFile file : known.values()) {
                Path copy = directory.resolve(file.name() + (pending.contains(file.name()) ? PENDING : ""));
                if (!Files.exists(copy)) {
                    PrivateFiles.createDirectories(directory);
                    AtomicFile.replace(copy, file.bytes());
                }
            }
            for (Id name : judged) {
                if (!known.containsKey(name) || !pending.contains(name)) {
                    Files.deleteIfExists(directory.resolve(name + PENDING));
                }
                if (!known.containsKey(name)) {
                    Files.deleteIfExists(directory.resolve(name.toString()));
                }
            }
        } catch (IOException likeAMachineWithoutState) {
            return;
        }
    }

    /** Whether the storage shows in another way that it has had a record. */
    boolean hasExisted() {
        return isAnnounced() || new OldVersions(storage.backend()).hideAny(kind);
    }

    private boolean isAnnounced() {
        return unlessRefused(
                () -> StatusFile.load(storage.backend()::load, name() + ".json").isPresent(), false);
    }

    /** Stores the status document that outlasts the files, unless it exists. */
    void announce() {
        if (!isAnnounced()) {
            try {
                StatusFile.save(
                        storage.backend(), name() + ".json", "{\"formatVersion\":1}", StatusFile.keyOf(storage.key()));
            } catch (Problem savedWithTheNextCheckpoint) {
                return;
            }
        }
    }

    /**
     * Adds a file. If the storage has no record and refuses to hold one, only this machine has it.
     *
     * @throws Problem if it fails otherwise; then the file does not count
     */
    synchronized void add(RecordFile file) {
        keepsLocalCopy = true;
        var listed = new HashSet<>(last().listed());
        if (trySave(file, listed.isEmpty())) {
            listed.add(file.name());
            if (file.isCheckpoint()) {
                announce();
                deleteReplaced(file, listed);
            }
        } else {
            pending.add(file.name());
        }
        known.put(file.name(), file);
        var _ = remember(listed);
    }

    /** Adds a file that cannot be stored now. {@link #upload} stores it later. */
    synchronized void addLocally(RecordFile file) {
        keepsLocalCopy = true;
        Set<Id> listed = last().listed();
        pending.add(file.name());
        known.put(file.name(), file);
        var _ = remember(listed);
    }

    /**
     * Stores the valid files that the storage lacks. The record must never look more complete than it is, so the first file says that the
     * storage has lost some, and the checkpoints come last.
     */
    synchronized void upload() {
        if (!last().missing().isEmpty()) {
            // The storage may have refused the last read, and only the user can take back the mark of a loss.
            var _ = read();
        }
        if (!last().missing().isEmpty() && last().files().stream().noneMatch(RecordFile::isIncomplete)) {
            add(newFile().incomplete(last().generation()));
        }
        RecordState now = last();
        now.files().stream()
                .filter(file -> !now.listed().contains(file.name()))
                .sorted(Comparator.comparing((RecordFile file) -> !file.isIncomplete())
                        .thenComparing(RecordFile::isCheckpoint))
                .forEach(this::add);
    }

    /** Drops the files that only this machine has. */
    synchronized void dropLocal() {
        RecordState before = last();
        known.keySet().retainAll(before.listed());
        var _ = remember(before.listed());
        local.ifPresent(directory -> writeLocal(
                directory, before.files().stream().map(RecordFile::name).collect(Collectors.toSet())));
    }

    private void deleteReplaced(RecordFile checkpoint, Set<Id> listed) {
        List<Id> replaced = listed.stream()
                .filter(RecordState.replacedBy(List.of(checkpoint)))
                .toList();
        if (BulkDeletion.delete(storage.backend(), kind, replaced) == 0) {
            replaced.forEach(listed::remove);
        }
    }

    private Handle handle(Id name) {
        return Handle.of(kind, name.toString());
    }

    /** Returns false after a tolerated refusal: some permissions and servers allow only restic's directories, and backups must work there. */
    private boolean trySave(RecordFile file, boolean mayBeRefused) {
        try {
            storage.backend().save(handle(file.name()), Payload.of(file.bytes()));
            return true;
        } catch (Problem problem) {
            if (mayBeRefused
                    && (BackendErrors.isPermissionDenied(problem)
                            || problem.is(RestMessage.REST_NO_SUBDIRECTORIES, RestMessage.REST_REFUSED))) {
                return false;
            }
            throw problem;
        }
    }

    /** A record that cannot be read counts as lost, and must never keep anybody from reading backups. */
    private static <T> T unlessRefused(Supplier<T> read, T otherwise) {
        try {
            return read.get();
        } catch (Problem problem) {
            if (problem.isTransient()) {
                throw problem;
            }
            return otherwise;
        }
    }
}
