package dev.jangada.repository;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.NestedStorage.Config;
import dev.jangada.repository.SharedKeyStorage.State;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.documents.MoveNotice;
import dev.jangada.repository.messages.RepositoryMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds and creates the second repository inside a repository, which has its own index and locks. It is in a {@link SharedKeyStorage} until that has
 * the {@link MoveNotice}, and from then on in an {@link OwnKeyStorage}.
 *
 * @param isUsed tells whether the outer repository shows that there is a nested one
 */
record Nesting(SharedKeyStorage shared, OwnKeyStorage own, BooleanSupplier isUsed) {

    /** Makes no request. */
    Nesting(Backend outer, UnlockedRepository opened, BooleanSupplier isUsed) {
        this(SharedKeyStorage.in(outer, opened), OwnKeyStorage.in(outer, opened), isUsed);
    }

    /** Where the nested repository is; empty if it has not been created. */
    Optional<NestedStorage> active() {
        return active(visibleState());
    }

    private Optional<NestedStorage> active(State state) {
        return switch (state) {
            case IN_USE -> Optional.of(shared);
            case MOVED -> Optional.of(own);
            // Somebody may have deleted the directory with the notice, because it looked unused.
            case ABSENT, FOREIGN ->
                unlessDenied(own::listedConfig, Config.MISSING) == Config.INTACT ? Optional.of(own) : Optional.empty();
        };
    }

    /** The directories that can have key files: also what a migration has left, or has not finished. */
    List<NestedStorage> withKeyFiles() {
        State state = visibleState();
        return switch (state) {
            case MOVED -> List.of(shared, own);
            case IN_USE -> hasUnusedTwins() ? List.of(shared, own) : List.of(shared);
            case ABSENT, FOREIGN -> active(state).stream().toList();
        };
    }

    /** A migration saves the config file before the first key file. */
    private boolean hasUnusedTwins() {
        try {
            return !Keys.ids(own.backend()).isEmpty() && own.config() == Config.INTACT;
        } catch (Problem e) {
            if (BackendErrors.isPermissionDenied(e)) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Creates what is missing of the nested repository, and updates its key files.
     *
     * @param wantsOwnKey decides only if there is none yet
     */
    NestedStorage create(boolean wantsOwnKey, Optional<OpenedKey> known) {
        State state = shared.state();
        Optional<NestedStorage> active = active(state);
        if (state == State.FOREIGN && active.isEmpty()) {
            throw new Problem(
                    ExitCode.REFUSED,
                    RepositoryMessage.NESTED_FOREIGN,
                    shared.backend().location());
        }
        NestedStorage storage = active.orElse(wantsOwnKey ? own : shared);
        if (state == State.ABSENT) {
            shared.backend().prepare();
        }
        if (storage instanceof OwnKeyStorage) {
            if (active.isEmpty()) {
                own.prepare();
            }
            createOwn(known, active.isEmpty() || own.listedConfig() == Config.MISSING);
            if (state != State.FOREIGN) {
                leaveNotice(state);
            }
        } else {
            shared.addKeys(known);
            if (state == State.ABSENT || shared.config() == Config.MISSING) {
                shared.createConfig();
            }
        }
        removeStaleKeys(storage);
        return storage;
    }

    /** Makes the own key count. The caller has an exclusive lock in the shared storage, and has copied its snapshots. */
    void switchToOwnKey(Optional<OpenedKey> known) {
        createOwn(known, true);
        leaveNotice(State.IN_USE);
    }

    private void createOwn(Optional<OpenedKey> known, boolean needsConfig) {
        if (needsConfig) {
            own.backend().prepare();
            own.createConfig();
        }
        own.addKeys(known);
    }

    /** Without a config file, earlier releases would ignore the directory. */
    private void leaveNotice(State state) {
        MoveNotice notice = shared.notice();
        if (state != State.MOVED) {
            shared.createConfig();
            notice.save(shared.backend(), FileKind.SNAPSHOT);
        }
        if (!shared.list(FileKind.LOCK).contains(notice.id())) {
            notice.save(shared.backend(), FileKind.LOCK);
        }
    }

    private void removeStaleKeys(NestedStorage storage) {
        try {
            if (storage.staleKeys().isEmpty()) {
                return;
            }
            try (var _ = shared.outer().listingTwice()) {
                // Every repository has a key, so a listing without any proves nothing.
                if (!Keys.ids(shared.outer()).isEmpty()) {
                    storage.staleKeys().forEach(id -> storage.backend().remove(Keys.handle(id)));
                }
            }
        } catch (Problem e) {
            // Backups may run without the permission to delete; problems() reports the key.
            if (!BackendErrors.isPermissionDenied(e)) {
                throw e;
            }
        }
    }

    /** What keeps restic from opening the nested repository with exactly the passphrases of the outer one, and what a migration has left. */
    List<Problem> problems() {
        State state = visibleState();
        var problems = new ArrayList<Problem>();
        active(state).ifPresent(storage -> {
            if (storage.config() != Config.INTACT) {
                problems.add(badConfig(storage));
            }
            problems.addAll(storage.keyProblems());
        });
        if (state == State.MOVED) {
            shared.staleKeyProblems().forEach(problems::add);
            if (Stream.of(FileKind.SNAPSHOT, FileKind.PACK)
                    .anyMatch(kind -> !shared.data(kind).isEmpty())) {
                problems.add(new Problem(
                        ExitCode.DONE,
                        RepositoryMessage.NESTED_LEFT_BEHIND,
                        shared.backend().location()));
            }
        }
        return problems;
    }

    static Problem badConfig(NestedStorage storage) {
        return new Problem(
                ExitCode.CORRUPT,
                RepositoryMessage.NESTED_CONFIG,
                storage.backend().location());
    }

    private State visibleState() {
        return unlessDenied(shared::state, State.ABSENT);
    }

    /** Users without volume backups need no access to the subdirectories. For the others, a refusal must not hide their data. */
    private <T> T unlessDenied(Supplier<T> request, T absent) {
        try {
            return request.get();
        } catch (Problem e) {
            if (BackendErrors.isPermissionDenied(e) && !isUsed.getAsBoolean()) {
                return absent;
            }
            throw e;
        }
    }
}
