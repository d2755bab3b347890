package dev.jangada.repository;

import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.RepositoryConfig;
import java.util.List;
import java.util.Optional;

/** One of the two subdirectories that can hold the nested repository. Its key files are only for restic. */
sealed interface NestedStorage permits SharedKeyStorage, OwnKeyStorage {

    Backend backend();

    UnlockedRepository unlocked();

    /**
     * Creates the key files that are missing, as far as that is possible.
     *
     * @param known a key file of the outer repository whose passphrase is known
     */
    void addKeys(Optional<OpenedKey> known);

    /** Removes the key file with this ID, and those that stand for the outer repository's key file with this ID. */
    void removeKey(Id id);

    /** The key files of passphrases that restic or an older release has removed from the outer repository. */
    List<Id> staleKeys();

    /** What keeps restic from opening it with exactly the passphrases of the outer repository, apart from the config file. */
    List<Problem> keyProblems();

    /** The state of the config file. */
    default Config config() {
        try {
            var _ = RepositoryConfig.decrypt(
                    backend().load(Handle.CONFIG), unlocked().key());
            return Config.INTACT;
        } catch (MissingFileException e) {
            return Config.MISSING;
        } catch (MalformedException e) {
            return Config.UNREADABLE;
        } catch (Problem problem) {
            if (!DamageReason.isReadFailure(problem)) {
                throw problem;
            }
            return Config.UNREADABLE;
        }
    }

    /** Creates the config file unless there is one. */
    default void createConfig() {
        backend()
                .create(
                        Handle.CONFIG,
                        Payload.of(unlocked().configuration().encrypt(unlocked().key())));
    }

    /** Lists the files of a kind. */
    default List<Id> list(FileKind kind) {
        return new EncryptedFiles(backend(), unlocked().key()).list(kind);
    }

    /** The states of a config file. */
    enum Config {
        INTACT,
        MISSING,
        /** Damaged, or that of an unrelated repository. */
        UNREADABLE
    }
}
