package dev.jangada.repository;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.chunk.Chunker;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.damage.DamageMessage;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.RepositoryConfig;
import dev.jangada.repository.format.Zstandard;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.versions.OldVersions;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The master key and config of a repository, decrypted with a passphrase.
 *
 * @param key the master key
 * @param keyFile the one that the passphrase belongs to; empty for a nested repository, which is opened without
 * @param configuration the config file
 */
record UnlockedRepository(EncryptionKey key, Optional<OpenedKey> keyFile, RepositoryConfig configuration) {

    UnlockedRepository(OpenedKey keyFile, RepositoryConfig configuration) {
        this(keyFile.content().master(), Optional.of(keyFile), configuration);
    }

    /** The repository in a subdirectory. Its ID is derived, so that clients that create it at the same time agree, and a lost config file loses no data. */
    UnlockedRepository nested(String directory, EncryptionKey master) {
        Id id = Id.of((configuration.id() + "/" + directory).getBytes(StandardCharsets.US_ASCII));
        return new UnlockedRepository(
                master,
                Optional.empty(),
                new RepositoryConfig(configuration.version(), id.toString(), configuration.polynomial()));
    }

    /** See {@link Repository#requireSame}. */
    void requireStoredIn(Backend backend) {
        try {
            if (!storedConfiguration(backend).id().equals(configuration.id())) {
                throw replaced(backend, null);
            }
        } catch (MissingFileException | MalformedException e) {
            throw replaced(backend, e);
        }
    }

    private RepositoryConfig storedConfiguration(Backend backend) throws MalformedException {
        try {
            return RepositoryConfig.decrypt(backend.load(Handle.CONFIG), key);
        } catch (MalformedException maybeOnlyInTransit) {
            return RepositoryConfig.decrypt(backend.load(Handle.CONFIG), key);
        }
    }

    private static Problem replaced(Backend backend, @Nullable Exception cause) {
        var old = new OldVersions(backend);
        return old.hideConfig()
                ? old.rescueNeeded(ExitCode.FAILED)
                : new Problem(cause, ExitCode.FAILED, RepositoryMessage.REPOSITORY_REPLACED, backend.location());
    }

    /** Decrypts the master key and the config with a passphrase. */
    static UnlockedRepository unlock(Backend backend, char[] passphrase) {
        try {
            return unlockLatest(backend, passphrase);
        } catch (Problem problem) {
            var old = new OldVersions(backend);
            boolean isHidden = problem.message() == RepositoryMessage.WRONG_PASSPHRASE
                    ? old.hideConfig()
                    : (problem.message() == RepositoryMessage.NOT_A_REPOSITORY
                                    || problem.exitCode() == ExitCode.CORRUPT)
                            && (old.hideRepository() || old.hideKeys());
            throw isHidden ? old.rescueNeeded(ExitCode.CORRUPT) : problem;
        }
    }

    private static UnlockedRepository unlockLatest(Backend backend, char[] passphrase) {
        byte[] encrypted;
        try {
            encrypted = backend.load(Handle.CONFIG);
        } catch (MissingFileException e) {
            throw new Problem(e, ExitCode.FAILED, RepositoryMessage.NOT_A_REPOSITORY, backend.location());
        } catch (Problem e) {
            if (!e.is(RepositoryMessage.CANNOT_READ)) {
                throw e;
            }
            throw new Problem(
                    e,
                    ExitCode.FAILED,
                    RepositoryMessage.CONFIG_UNREADABLE,
                    backend.location(),
                    e.localized().arguments().getLast());
        }
        // Everything behind the key is compressed, and deriving it keeps only one processor busy.
        Zstandard.prepare();
        return new KeySearch(backend, passphrase, KeySearch.DEFAULT_WORK)
                .findKey(key -> configuration(backend, encrypted, key));
    }

    private static RepositoryConfig configuration(Backend backend, byte[] encrypted, EncryptionKey key) {
        RepositoryConfig configuration;
        try {
            configuration = RepositoryConfig.decrypt(encrypted, key);
        } catch (MalformedException e) {
            throw badConfiguration(backend, e, e.damage());
        }
        if (configuration.version() == 1) {
            throw new Problem(ExitCode.FAILED, RepositoryMessage.VERSION_ONE, backend.location());
        }
        if (configuration.version() != RepositoryConfig.VERSION) {
            throw new Problem(
                    ExitCode.FAILED,
                    RepositoryMessage.UNKNOWN_VERSION,
                    backend.location(),
                    configuration.version(),
                    RepositoryConfig.VERSION);
        }
        try {
            new Chunker.Factory(configuration.polynomial());
        } catch (IllegalArgumentException e) {
            throw badConfiguration(backend, e, LocalizedMessage.of(DamageMessage.BAD_POLYNOMIAL));
        }
        return configuration;
    }

    private static Problem badConfiguration(Backend backend, @Nullable Throwable cause, LocalizedMessage why) {
        return new Problem(cause, ExitCode.CORRUPT, RepositoryMessage.BAD_CONFIG, backend.location(), why);
    }
}
