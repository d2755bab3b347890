package dev.jangada.repository;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.crypto.KeyFile;
import dev.jangada.repository.crypto.MalformedKeyException;
import dev.jangada.repository.crypto.ScryptCost;
import dev.jangada.repository.damage.DamageMessage;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.RepositoryConfig;
import dev.jangada.repository.messages.RepositoryMessage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the key file that a passphrase decrypts.
 *
 * <p>A key file itself defines how much memory and time it takes to try it, and an attacker with append-only access can
 * add such files. So the oldest files are tried first, by the backend's clock, which an attacker cannot set back.
 * Expensive ones are tried last, and those that would take too much memory or time are skipped.
 */
final class KeySearch {

    /** About a minute. */
    static final long DEFAULT_WORK = 200 * ScryptCost.DEFAULT.work();

    /** Keys made by restic and Jangada cost less. */
    private static final long CHEAP = 4 * ScryptCost.DEFAULT.work();

    /** The heap that is suggested for a key, in multiples of its memory: it may take half of what Java makes available. */
    private static final int HEAP_PER_KEY = 4;

    private final Backend backend;
    private final char[] passphrase;
    private long workLeft;
    private @Nullable Problem unusable;

    /**
     * Creates a search for one passphrase.
     *
     * @param work the limit for all attempts together, in the unit of {@link ScryptCost#work}
     */
    KeySearch(Backend backend, char[] passphrase, long work) {
        this.backend = backend;
        this.passphrase = passphrase;
        this.workLeft = work;
    }

    /**
     * Finds the first key file that the passphrase decrypts and whose master key decrypts the config. An interrupted
     * initialization leaves a key file that does not.
     *
     * @param opening decrypts the config with a master key
     * @throws Problem if there is none; corruption is reported in preference to other reasons
     */
    UnlockedRepository findKey(Function<EncryptionKey, RepositoryConfig> opening) {
        return search(opening, false).getFirst();
    }

    /** Tries all key files, and returns the result of each one that opens. */
    List<UnlockedRepository> findAllKeys(Function<EncryptionKey, RepositoryConfig> opening) {
        return search(opening, true);
    }

    private List<UnlockedRepository> search(Function<EncryptionKey, RepositoryConfig> opening, boolean wantsAll) {
        var found = new ArrayList<UnlockedRepository>();
        List<Id> oldestFirst = backend.modificationTimes(FileKind.KEY).entrySet().stream()
                .sorted(Map.Entry.<String, Instant>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(file -> Id.parse(file.getKey()))
                .toList();
        if (oldestFirst.isEmpty()) {
            throw new Problem(ExitCode.CORRUPT, RepositoryMessage.NO_KEY_FILES, backend.location());
        }
        var costly = new ArrayList<Candidate>();
        for (Id id : oldestFirst) {
            Optional<Candidate> candidate = attempt(() -> load(id));
            if (candidate.isPresent() && candidate.get().file().work() > CHEAP) {
                costly.add(candidate.get());
            } else {
                candidate.flatMap(cheap -> attempt(() -> open(cheap, opening))).ifPresent(found::add);
                if (!wantsAll && !found.isEmpty()) {
                    return found;
                }
            }
        }
        costly.sort(Comparator.comparingLong(candidate -> candidate.file().work()));
        for (Candidate candidate : costly) {
            attempt(() -> open(candidate, opening)).ifPresent(found::add);
            if (!wantsAll && !found.isEmpty()) {
                return found;
            }
        }
        if (!found.isEmpty()) {
            return found;
        }
        throw unusable != null
                ? unusable
                : new Problem(ExitCode.FAILED, RepositoryMessage.WRONG_PASSPHRASE, backend.location());
    }

    /** Runs one attempt; if it fails, another key may still work. */
    private <T> Optional<T> attempt(java.util.function.Supplier<Optional<T>> work) {
        try {
            return work.get();
        } catch (Problem e) {
            unusable = unusable == null || e.exitCode() == ExitCode.CORRUPT ? e : unusable;
            return Optional.empty();
        }
    }

    /** Loads a key file, twice if it does not match its name: the first copy may have been damaged in transit. */
    private Optional<Candidate> load(Id id) {
        try {
            byte[] bytes = backend.load(Keys.handle(id));
            boolean whole = Id.of(bytes).equals(id);
            if (!whole) {
                bytes = backend.load(Keys.handle(id));
                whole = Id.of(bytes).equals(id);
            }
            return Optional.of(new Candidate(id, parse(id, bytes, whole), whole));
        } catch (MissingFileException removedMeanwhile) {
            return Optional.empty();
        } catch (Problem problem) {
            throw problem.is(RepositoryMessage.FILE_UNREADABLE)
                    ? damaged(id, problem, DamageReason.of(problem))
                    : problem;
        }
    }

    private KeyFile parse(Id id, byte[] bytes, boolean whole) {
        try {
            return KeyFile.parse(bytes);
        } catch (MalformedKeyException e) {
            throw damaged(id, e, whole ? e.damage() : LocalizedMessage.of(DamageMessage.OTHER_CONTENT));
        }
    }

    /**
     * Tries one key file. A corrupt one can still work if only its host or user name is damaged; if it does not, the
     * passphrase may still be the right one.
     */
    private Optional<UnlockedRepository> open(Candidate candidate, Function<EncryptionKey, RepositoryConfig> opening) {
        KeyFile file = candidate.file();
        if (!file.isAffordable() || file.work() > workLeft) {
            throw candidate.whole()
                    ? new Problem(
                            ExitCode.FAILED,
                            RepositoryMessage.KEY_TOO_COSTLY,
                            candidate.id().brief(),
                            backend.location(),
                            file.mebibytes())
                    : damaged(candidate.id(), null, LocalizedMessage.of(DamageMessage.OTHER_CONTENT));
        }
        if (!file.fitsHeap()) {
            throw new Problem(
                    ExitCode.FAILED,
                    RepositoryMessage.KEY_NEEDS_HEAP,
                    candidate.id().brief(),
                    backend.location(),
                    file.mebibytes(),
                    Long.toString(HEAP_PER_KEY * file.mebibytes()));
        }
        workLeft -= file.work();
        try {
            Optional<KeyFile.Opened> key = file.open(passphrase);
            if (key.isEmpty() && !candidate.whole()) {
                throw damaged(candidate.id(), null, LocalizedMessage.of(DamageMessage.OTHER_CONTENT));
            }
            return key.map(found ->
                    new UnlockedRepository(new OpenedKey(candidate.id(), found), opening.apply(found.master())));
        } catch (MalformedKeyException e) {
            throw damaged(
                    candidate.id(),
                    e,
                    candidate.whole() ? e.damage() : LocalizedMessage.of(DamageMessage.OTHER_CONTENT));
        }
    }

    private Problem damaged(Id id, @Nullable Throwable cause, LocalizedMessage why) {
        return new Problem(
                cause, ExitCode.CORRUPT, RepositoryMessage.BAD_KEY_FILE, id.brief(), backend.location(), why);
    }

    /**
     * A key file that was loaded and parsed.
     *
     * @param whole whether its content matches its name
     */
    private record Candidate(Id id, KeyFile file, boolean whole) {}
}
