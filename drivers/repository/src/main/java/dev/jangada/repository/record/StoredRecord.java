package dev.jangada.repository.record;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.RecordFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;

/**
 * The files of a record as the storage has them. Other commands use the copies on this machine, so without this class damage would first
 * show on a new machine.
 *
 * @param storage the outer repository, without a cache
 */
public record StoredRecord(RecordFiles files, EncryptedFiles storage, FileKind kind) {

    /**
     * Reads files of the record from the storage.
     *
     * @param choice chooses among the valid files
     * @return the paths of the damaged ones, each with the reason
     */
    public Map<String, LocalizedMessage> damage(UnaryOperator<List<Id>> choice) {
        RecordState state = files.readAndKeep();
        List<Id> valid = state.listed().stream()
                .filter(RecordState.replacedBy(state.files()).negate())
                .toList();
        var damaged = new ConcurrentSkipListMap<String, LocalizedMessage>();
        Workers.forEach(choice.apply(valid), storage.backend().connections(), name -> {
            // A file may have been corrupted in transit.
            if (damageOf(name).isPresent()) {
                damageOf(name).ifPresent(why -> damaged.put(handle(name).path(), why));
            }
        });
        return damaged;
    }

    private Optional<LocalizedMessage> damageOf(Id name) {
        try {
            var _ = RecordFile.parse(name, storage.backend().load(handle(name)), storage.key());
            return Optional.empty();
        } catch (MissingFileException replacedOrReportedAsLost) {
            return Optional.empty();
        } catch (MalformedException e) {
            return Optional.of(e.damage());
        } catch (Problem e) {
            return BackendErrors.isPermissionDenied(e) ? Optional.empty() : Optional.of(DamageReason.ofOrThrow(e));
        }
    }

    private Handle handle(Id name) {
        return Handle.of(kind, name.toString());
    }

    /**
     * Replaces all files with a checkpoint that says the same, so vanished snapshots stay recorded. It only needs to add a file. Call it under a
     * lock.
     *
     * @return false if this machine does not know the whole record: a checkpoint would then accept a loss
     */
    public boolean rewrite() {
        RecordState state = files.readAndKeep();
        if (state.isIncomplete() || !state.hasCheckpoint()) {
            return false;
        }
        RecordFile.Builder all = files.newFile();
        state.forEachDocument(state.snapshots(), all::add);
        files.add(state.next(all));
        return true;
    }
}
