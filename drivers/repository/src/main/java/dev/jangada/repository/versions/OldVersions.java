package dev.jangada.repository.versions;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileHistory;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.TransientException;
import dev.jangada.repository.backend.Versions;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Notices that a bucket still has what was deleted or overwritten, so that messages can name the rescue. It needs no passphrase. A storage
 * that cannot be asked has no old versions.
 *
 * @param backend the storage of the outer repository
 */
public record OldVersions(Backend backend) {

    /** Nearly always, one small page has a snapshot that exists. */
    private static final int SMALL_PAGE = 50;

    /** Whether the config file was deleted or overwritten. */
    public boolean hideConfig() {
        return ask(backend, versions -> {
            try {
                return versions.files(FileKind.CONFIG).anyMatch(FileHistory::hasHiddenContent);
            } catch (Problem mayNotList) {
                return versions.isDeleted(Handle.CONFIG);
            }
        });
    }

    /** Whether the config file or all snapshots were deleted or overwritten, which neither forget nor prune do. */
    public boolean hideRepository() {
        return hideConfig()
                || ask(backend, versions -> {
                    Iterator<FileHistory> files = versions.files(FileKind.SNAPSHOT, SMALL_PAGE)
                            .filter(file -> !file.contents().isEmpty())
                            .iterator();
                    boolean areHidden = files.hasNext();
                    while (areHidden && files.hasNext()) {
                        areHidden = files.next().hasHiddenContent();
                    }
                    return areHidden;
                });
    }

    /** Whether a key file was deleted or overwritten. */
    public boolean hideKeys() {
        return hideAny(FileKind.KEY);
    }

    /** Whether a file of a kind was deleted or overwritten. */
    public boolean hideAny(FileKind kind) {
        return ask(backend, versions -> versions.files(kind).anyMatch(FileHistory::hasHiddenContent));
    }

    /** The problem of a repository that is hidden. */
    public Problem rescueNeeded(ExitCode code) {
        return new Problem(code, VersionsMessage.RESCUE_NEEDED, backend.location());
    }

    /** Advice for a user who misses data; empty if no file has an earlier content. */
    public Optional<Problem> advice() {
        boolean exist = Stream.of(
                        backend, backend.nested(Handle.NESTED_DIRECTORY), backend.nested(Handle.OWN_KEY_DIRECTORY))
                .anyMatch(part -> ask(
                        part,
                        versions -> Stream.of(FileKind.KEY, FileKind.SNAPSHOT, FileKind.INDEX, FileKind.PACK)
                                .anyMatch(kind -> versions.files(kind).anyMatch(FileHistory::hasHiddenContent))));
        return exist
                ? Optional.of(new Problem(ExitCode.DONE, VersionsMessage.RESCUE_POSSIBLE, backend.location()))
                : Optional.empty();
    }

    private static boolean ask(Backend part, Predicate<Versions> question) {
        try {
            return part.versions().filter(question).isPresent();
        } catch (Problem | TransientException cannotBeAsked) {
            return false;
        }
    }
}
