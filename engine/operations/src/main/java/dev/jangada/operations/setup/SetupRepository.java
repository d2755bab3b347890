package dev.jangada.operations.setup;

import dev.jangada.backup.format.Backup;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.GeneratedPassphrase;
import dev.jangada.operations.access.Passphrase;
import dev.jangada.operations.access.PassphraseSource;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.access.RepositoryOverrides;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.repository.CopyIdentity;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.RetryPolicy;
import dev.jangada.repository.backend.RetryingBackend;
import dev.jangada.repository.backend.Versions;
import dev.jangada.repository.messages.RepositoryMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The repository of a setup, or one of its copies, before anything is written.
 *
 * @param passphrase a passphrase that is not in a file yet; empty if it is, or if one will be generated
 * @param clusters the names of the clusters that have backups in it
 */
record SetupRepository(boolean exists, Optional<String> passphrase, List<String> clusters) {

    /**
     * Finds out whether the repository exists, and opens it if so.
     *
     * @param cluster has the settings that will be written
     * @param shell the user's real environment, which may have the passphrase
     * @throws Problem if it cannot be reached, or no known passphrase opens it
     */
    static SetupRepository examine(Cluster cluster, UserSetup shell) {
        RepositoryOpener opener = cluster.repository();
        RepositoryLocation location = opener.location();
        boolean exists = opener.exists();
        Optional<String> passphrase = Optional.empty();
        if (missingFile(opener).isPresent()) {
            PassphraseSource source = new RepositoryOpener(shell, RepositoryOverrides.NONE).passphrase();
            boolean isAsked = source instanceof PassphraseSource.FromPrompt;
            if (exists && isAsked && !shell.prompt().isAvailable()) {
                throw new Problem(ExitCode.REFUSED, SetupMessage.PASSPHRASE_NEEDED, location);
            }
            if (exists || !isAsked) {
                passphrase = Optional.of(
                        new String(source.read(shell, location.toString()).chars()));
            }
        }
        return exists ? opened(cluster, passphrase) : new SetupRepository(false, passphrase, List.of());
    }

    /**
     * The same for a copy. A new one gets a passphrase of its own.
     *
     * @param first the passphrase of the first repository, which is tried before the user is asked: that of a sheet opens both
     */
    static SetupRepository examineCopy(Cluster ofCopy, UserSetup shell, Supplier<Optional<String>> first) {
        RepositoryOpener opener = ofCopy.repository();
        if (!opener.exists()) {
            return new SetupRepository(false, Optional.empty(), List.of());
        }
        Optional<Path> file = missingFile(opener);
        if (file.isEmpty()) {
            return opened(ofCopy, Optional.empty());
        }
        Optional<String> shared = first.get();
        try {
            if (shared.isPresent()) {
                return opened(ofCopy, shared);
            }
        } catch (Problem problem) {
            if (!problem.is(RepositoryMessage.WRONG_PASSPHRASE)) {
                throw problem;
            }
        }
        if (!shell.prompt().isAvailable()) {
            throw new Problem(ExitCode.REFUSED, SetupMessage.COPY_PASSPHRASE_NEEDED, opener.location(), file.get());
        }
        return opened(
                ofCopy,
                Optional.of(new String(new PassphraseSource.FromPrompt()
                        .read(shell, opener.location().toString())
                        .chars())));
    }

    private static SetupRepository opened(Cluster cluster, Optional<String> passphrase) {
        RepositoryOpener opener = cluster.repository();
        try (Repository repository =
                passphrase.isPresent() ? opener.open(Passphrase.typed(passphrase.get())) : opener.openUncached()) {
            CopyIdentity.require(cluster, repository);
            return new SetupRepository(
                    true,
                    passphrase,
                    RepositoryCatalog.of(repository).backups(Optional.empty()).stream()
                            .map(Backup::cluster)
                            .distinct()
                            .sorted()
                            .toList());
        }
    }

    /** Whether a repository is in a bucket with object lock, and does not use it. */
    static boolean couldLock(RepositoryOpener opener) {
        if (opener.locksFiles() || !(opener.location() instanceof RepositoryLocation.Bucket bucket)) {
            return false;
        }
        try (Backend backend = new RetryingBackend(opener.connect(bucket), RetryPolicy.DEFAULT)) {
            return backend.versions().filter(Versions::canLock).isPresent();
        } catch (Problem cannotTell) {
            return false;
        }
    }

    /** Why a storage cannot hold recorded changes. Only REST servers differ in that, and they need no repository to tell. */
    static Optional<Problem> recorderObstacle(RepositoryOpener opener) {
        if (!(opener.location() instanceof RepositoryLocation.Rest server)) {
            return Optional.empty();
        }
        try (Backend backend = new RetryingBackend(opener.connect(server), RetryPolicy.DEFAULT)) {
            return backend.checkRecentFiles();
        }
    }

    private static Optional<Path> missingFile(RepositoryOpener opener) {
        return opener.settings().passwordFile().filter(Files::notExists);
    }

    /** Stores the passphrase, and then creates the repository, so that there is never one that nobody can open. */
    void create(RepositoryOpener opener, UserSetup user) throws IOException {
        Optional<Path> file = missingFile(opener);
        if (file.isPresent() && passphrase.isPresent()) {
            PrivateFiles.createDirectories(Objects.requireNonNull(file.get().getParent()));
            AtomicFile.create(file.get(), (passphrase.get() + "\n").getBytes(StandardCharsets.UTF_8));
        } else if (file.isPresent()) {
            var _ = GeneratedPassphrase.createFile(file.get());
        }
        if (!exists) {
            char[] secret =
                    opener.passphrase().read(user, opener.location().toString()).chars();
            try {
                opener.init(secret).repository().close();
            } finally {
                Arrays.fill(secret, '\0');
            }
        }
    }

    @Override
    public String toString() {
        return "SetupRepository" + clusters;
    }
}
