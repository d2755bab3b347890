package dev.jangada.repository;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.documents.MoveNotice;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.messages.RepositoryMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The directory {@code volumes}, with the master key of the outer repository and copies of its key files. */
record SharedKeyStorage(Backend outer, Backend backend, UnlockedRepository unlocked) implements NestedStorage {

    /** Makes no request. */
    static SharedKeyStorage in(Backend outer, UnlockedRepository opened) {
        return new SharedKeyStorage(
                outer, outer.nested(Handle.NESTED_DIRECTORY), opened.nested(Handle.NESTED_DIRECTORY, opened.key()));
    }

    /** Begins with listings: S3 can respond with 403 instead of 404 to a request for a missing file. */
    State state() {
        List<Id> keys = Keys.ids(backend);
        List<Id> snapshots = list(FileKind.SNAPSHOT);
        if (snapshots.contains(notice().id())) {
            return State.MOVED;
        }
        if (keys.isEmpty() && snapshots.isEmpty()) {
            return State.ABSENT;
        }
        // One listing that omits the notice must not send backups to the former directory. If the notice is among the
        // locks, the snapshots are listed again.
        if (list(FileKind.LOCK).contains(notice().id())
                && list(FileKind.SNAPSHOT).contains(notice().id())) {
            return State.MOVED;
        }
        return config() != Config.INTACT && Collections.disjoint(keys, Keys.ids(outer)) ? State.FOREIGN : State.IN_USE;
    }

    MoveNotice notice() {
        return new MoveNotice(unlocked.key());
    }

    /** Lists the files of a kind, except the {@link #notice}. */
    List<Id> data(FileKind kind) {
        Id notice = notice().id();
        return list(kind).stream().filter(id -> !id.equals(notice)).toList();
    }

    /** Those that are damaged or unreadable are skipped. */
    @Override
    public void addKeys(Optional<OpenedKey> known) {
        for (Id id : difference(outer, backend)) {
            Keys.intact(outer, id).ifPresent(bytes -> backend.save(Keys.handle(id), Payload.of(bytes)));
        }
    }

    @Override
    public void removeKey(Id id) {
        if (Keys.ids(backend).contains(id)) {
            backend.remove(Keys.handle(id));
        }
    }

    @Override
    public List<Id> staleKeys() {
        return difference(backend, outer);
    }

    @Override
    public List<Problem> keyProblems() {
        Stream<Problem> missing = difference(outer, backend).stream()
                .filter(id -> Keys.intact(outer, id).isPresent())
                .map(id -> new Problem(
                        ExitCode.DONE, RepositoryMessage.NESTED_KEY_MISSING, backend.location(), id.brief()));
        return Stream.concat(missing, staleKeyProblems()).toList();
    }

    Stream<Problem> staleKeyProblems() {
        return staleKeys().stream()
                .map(id ->
                        new Problem(ExitCode.DONE, RepositoryMessage.NESTED_KEY_STALE, backend.location(), id.brief()));
    }

    /** A new key is saved in the outer repository first, so in this order it is never taken for a stale one. */
    private static List<Id> difference(Backend with, Backend without) {
        var ids = new ArrayList<>(Keys.ids(with));
        ids.removeAll(Keys.ids(without));
        return ids;
    }

    enum State {
        ABSENT,
        /** An unrelated repository, which is never changed. */
        FOREIGN,
        IN_USE,
        /** It has the {@link MoveNotice}. */
        MOVED
    }
}
