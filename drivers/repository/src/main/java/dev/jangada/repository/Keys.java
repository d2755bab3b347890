package dev.jangada.repository;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.crypto.KeyFile;
import dev.jangada.repository.crypto.MalformedKeyException;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.messages.RepositoryMessage;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The key files of a repository. All of them contain the same master key, so removing the key file of a leaked
 * passphrase does not lock out an attacker who has already used it. Every change is also made
 * in the {@link Repository#nested nested repository}.
 */
public final class Keys {

    private final Backend backend;
    private final Nesting nesting;
    private final EncryptionKey master;
    private final RepositoryOptions options;
    private volatile Optional<OpenedKey> current;

    Keys(Backend backend, Nesting nesting, UnlockedRepository unlocked, RepositoryOptions options) {
        this.nesting = nesting;
        this.backend = backend;
        this.master = unlocked.key();
        this.current = unlocked.keyFile();
        this.options = options;
    }

    /** The key file of the passphrase in use. */
    Optional<OpenedKey> current() {
        return current;
    }

    private boolean isCurrent(Id id) {
        return current.filter(key -> key.id().equals(id)).isPresent();
    }

    /** Lists all readable key files, the oldest first. */
    public List<KeyInfo> list() {
        return ids(backend).stream()
                .flatMap(id -> entry(id).stream())
                .sorted(Comparator.comparing(KeyInfo::created))
                .toList();
    }

    /** Lists the key files that are corrupt or that this user may not read. Others may be able to use them. */
    public List<Id> unreadable() {
        return ids(backend).stream().filter(id -> entry(id).isEmpty()).toList();
    }

    /** Reads a key file; empty if it is corrupt or this user may not read it, which a check reports. */
    private Optional<KeyInfo> entry(Id id) {
        try {
            KeyFile file = KeyFile.parse(backend.load(handle(id)));
            return Optional.of(new KeyInfo(id, file.host(), file.user(), file.created(), isCurrent(id)));
        } catch (MalformedKeyException | MissingFileException unreadable) {
            return Optional.empty();
        } catch (Problem e) {
            if (BackendErrors.isPermissionDenied(e) || DamageReason.isReadFailure(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Adds a key file for another passphrase.
     *
     * @param passphrase not changed; the caller clears it
     */
    public Id add(char[] passphrase) {
        return add(passphrase, OffsetDateTime.now(options.clock()));
    }

    /**
     * Adds a key file with a given time of creation. Keys that get the same time in several repositories are {@link KeyInfo#isCounterpartOf counterparts}.
     *
     * @param passphrase not changed; the caller clears it
     */
    public Id add(char[] passphrase, OffsetDateTime created) {
        return addEverywhere(passphrase, created).id();
    }

    private OpenedKey addEverywhere(char[] passphrase, OffsetDateTime created) {
        Optional<NestedStorage> nested = nesting.active();
        OpenedKey key = save(backend, master, passphrase, options, created);
        nested.ifPresent(storage -> storage.addKeys(Optional.of(key)));
        return key;
    }

    /**
     * Removes a key file.
     *
     * @param prefix the first digits of its ID
     * @throws Problem if no key file or several match, or if the repository was opened with it
     */
    public Id remove(String prefix) {
        List<NestedStorage> nested = nesting.withKeyFiles();
        List<Id> found = places(nested).stream()
                .flatMap(place -> ids(place).stream())
                .distinct()
                .filter(id -> !prefix.isEmpty() && id.toString().startsWith(prefix))
                .toList();
        if (found.size() != 1) {
            throw new Problem(ExitCode.USAGE, RepositoryMessage.KEY_NOT_FOUND, backend.location(), prefix);
        }
        Id id = found.getFirst();
        if (isCurrent(id)) {
            throw new Problem(ExitCode.REFUSED, RepositoryMessage.KEY_IN_USE, backend.location(), id.brief());
        }
        remove(id, nested);
        return id;
    }

    /** A change of the passphrase during which both passphrases open the repository. */
    public record Change(Id added, Optional<Id> replaced) {}

    /** The first half of a {@link Change}: adds the new key file, as {@link #add(char[], OffsetDateTime)}. */
    public Change beginChange(char[] passphrase, OffsetDateTime created) {
        Optional<Id> old = current.map(OpenedKey::id);
        OpenedKey fresh = addEverywhere(passphrase, created);
        current = Optional.of(fresh);
        return new Change(fresh.id(), old);
    }

    /** The second half of a {@link Change}: removes the old key file. */
    public void finish(Change change) {
        change.replaced().ifPresent(old -> remove(old, nesting.withKeyFiles()));
    }

    /**
     * Checks that this user may delete key files.
     *
     * @throws Problem if not
     */
    public void requireRemovable() {
        for (Backend place : places(nesting.withKeyFiles())) {
            place.checkDeletePermission(EnumSet.of(FileKind.KEY)).ifPresent(refusal -> {
                throw refusal;
            });
        }
    }

    /** The nested repositories come first, so that a key is listed until its last counterpart is removed. */
    private void remove(Id id, List<NestedStorage> nested) {
        nested.forEach(storage -> storage.removeKey(id));
        backend.remove(handle(id));
    }

    private List<Backend> places(List<NestedStorage> nested) {
        return Stream.concat(nested.stream().map(NestedStorage::backend), Stream.of(backend))
                .toList();
    }

    static OpenedKey save(Backend backend, EncryptionKey master, char[] passphrase, RepositoryOptions options) {
        return save(backend, master, passphrase, options, OffsetDateTime.now(options.clock()));
    }

    private static OpenedKey save(
            Backend backend,
            EncryptionKey master,
            char[] passphrase,
            RepositoryOptions options,
            OffsetDateTime created) {
        KeyFile.Opened key = KeyFile.create(
                master,
                passphrase,
                options.newKeyCost(),
                options.identity().host(),
                options.identity().user(),
                created);
        return new OpenedKey(save(backend, key.file()), key);
    }

    static Id save(Backend backend, KeyFile file) {
        byte[] bytes = file.bytes();
        Id id = Id.of(bytes);
        backend.save(handle(id), Payload.of(bytes));
        return id;
    }

    /** Loads a key file; empty if it does not match its name, is gone, or this user may not read it. */
    static Optional<byte[]> intact(Backend backend, Id id) {
        try {
            return Optional.of(backend.load(handle(id)))
                    .filter(bytes -> Id.of(bytes).equals(id));
        } catch (MissingFileException removedMeanwhile) {
            return Optional.empty();
        } catch (Problem e) {
            if (BackendErrors.isPermissionDenied(e) || DamageReason.isReadFailure(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    static List<Id> ids(Backend backend) {
        var ids = new ArrayList<Id>();
        backend.list(FileKind.KEY, (name, size) -> ids.add(Id.parse(name)));
        return ids;
    }

    static Handle handle(Id id) {
        return Handle.of(FileKind.KEY, id.toString());
    }
}
