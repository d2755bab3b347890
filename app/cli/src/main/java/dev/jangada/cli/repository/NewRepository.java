package dev.jangada.cli.repository;

import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.access.GeneratedPassphrase;
import dev.jangada.operations.access.PassphraseSource;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.versions.VersionedBucket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * A repository that {@code repository init} or {@code config init} has created.
 *
 * @param isGuarded whether the storage guarantees that nobody created one there at the same time
 * @param passphraseFile the file with its passphrase, if it comes from one
 * @param isGenerated whether that file was generated
 */
public record NewRepository(
        String id, String location, boolean isGuarded, Optional<Path> passphraseFile, boolean isGenerated) {

    /**
     * Creates the repository.
     *
     * @param generate whether a missing passphrase file is generated
     * @throws Problem if it exists or cannot be created
     */
    public static NewRepository create(Jangada jangada, RepositoryOpener opener, boolean generate) throws IOException {
        RepositoryLocation location = opener.location();
        PassphraseSource source = opener.passphrase();
        Optional<Path> file =
                source instanceof PassphraseSource.FromFile named ? Optional.of(named.file()) : Optional.empty();
        boolean isGenerated = generate
                && generate(file.orElseThrow(
                        () -> new Problem(ExitCode.USAGE, RepositoryCommandMessage.GENERATE_NEEDS_FILE)));
        char[] passphrase = source instanceof PassphraseSource.FromPrompt
                        && jangada.terminal().canAsk()
                ? NewPassphrase.typedTwice(jangada.terminal(), location.toString())
                : source.read(jangada.globals().user(), location.toString()).chars();
        try {
            Repository.Initialized made = opener.init(passphrase);
            try (Repository repository = made.repository()) {
                repository
                        .objectLocks()
                        .period()
                        .ifPresent(period -> jangada.globals()
                                .user()
                                .notices()
                                .announce(VersionedBucket.consequence(location.toString(), period.protectFor())));
                return new NewRepository(
                        repository.configuration().id(), repository.location(), made.atomic(), file, isGenerated);
            }
        } catch (Problem problem) {
            // It opens nothing, and must not pass for the real one. After other failures, a key may have been stored.
            if (isGenerated && problem.exitCode() == ExitCode.REFUSED) {
                Files.delete(file.orElseThrow());
            }
            throw problem;
        } finally {
            Arrays.fill(passphrase, '\0');
        }
    }

    /** Whether {@link #create} has failed because there is a repository already. */
    public static boolean exists(Problem problem) {
        return problem.is(RepositoryMessage.ALREADY_A_REPOSITORY);
    }

    private static boolean generate(Path file) {
        try {
            return GeneratedPassphrase.createFile(file);
        } catch (IOException e) {
            throw new Problem(
                    e, ExitCode.FAILED, RepositoryCommandMessage.PASSPHRASE_UNWRITABLE, file, FileFailure.reason(e));
        }
    }

    /** Prints what the user must look after, above all the passphrase. */
    public void printAdvice(Terminal terminal) {
        if (!isGuarded) {
            terminal.note(RepositoryCommandMessage.INIT_UNGUARDED);
        }
        if (isGenerated) {
            terminal.note(RepositoryCommandMessage.INIT_KEEP_GENERATED, passphraseFile.orElseThrow());
        } else {
            terminal.hint(RepositoryCommandMessage.INIT_KEEP);
        }
    }
}
