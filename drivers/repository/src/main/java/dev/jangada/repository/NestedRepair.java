package dev.jangada.repository;

import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Replaces the damaged config and key files of a nested repository. They are derived from those of the outer one, so nothing is lost. */
record NestedRepair(NestedStorage storage) {

    /**
     * Returns the files that were damaged.
     *
     * @param known a key file of the outer repository whose passphrase is known
     */
    List<Handle> run(Optional<OpenedKey> known) {
        var damaged = new ArrayList<Handle>();
        Keys.ids(storage.backend()).stream().filter(this::isDamaged).forEach(id -> damaged.add(Keys.handle(id)));
        NestedStorage.Config config = storage.config();
        if (config != NestedStorage.Config.INTACT) {
            damaged.add(Handle.CONFIG);
        }
        if (damaged.isEmpty() || (config != NestedStorage.Config.INTACT && mayBeUnrelated())) {
            return List.of();
        }
        storage.backend().prepare();
        damaged.stream()
                .filter(file -> !file.equals(Handle.CONFIG) || config == NestedStorage.Config.UNREADABLE)
                .forEach(storage.backend()::remove);
        if (config != NestedStorage.Config.INTACT) {
            storage.createConfig();
        }
        storage.addKeys(known);
        return damaged;
    }

    private boolean isDamaged(Id key) {
        try {
            // Read twice, because the bytes may have been corrupted in transit.
            return Stream.generate(() -> storage.backend().load(Keys.handle(key)))
                    .limit(2)
                    .map(Id::of)
                    .noneMatch(key::equals);
        } catch (MissingFileException removedMeanwhile) {
            return false;
        } catch (Problem problem) {
            if (!BackendErrors.isPermissionDenied(problem) && !DamageReason.isReadFailure(problem)) {
                throw problem;
            }
            return DamageReason.isReadFailure(problem) && !DamageReason.isArchived(problem);
        }
    }

    /** The config file of an unrelated repository looks damaged too. */
    private boolean mayBeUnrelated() {
        List<Id> snapshots = storage.list(FileKind.SNAPSHOT);
        return !snapshots.isEmpty() && snapshots.stream().noneMatch(this::opens);
    }

    private boolean opens(Id snapshot) {
        try {
            var _ = new EncryptedFiles(storage.backend(), storage.unlocked().key()).read(FileKind.SNAPSHOT, snapshot);
            return true;
        } catch (MalformedException | MissingFileException noEvidence) {
            return false;
        }
    }
}
