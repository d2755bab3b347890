package dev.jangada.operations.repository;

import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.access.Surroundings;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.messages.RepositoryMessage;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The addresses of directories beside a first repository, by their names. An address can lead to another directory, fail, or answer wrongly. */
final class Addresses {
    private final StoredNights first;
    private final Path folder;
    private final Map<String, String> aliases = new HashMap<>();
    private final Map<String, Set<String>> frozen = new HashMap<>();
    private final Set<String> down = new HashSet<>();
    private final Set<String> readOnly = new HashSet<>();
    private final Set<String> appendOnly = new HashSet<>();
    private final AtomicInteger untilHidden = new AtomicInteger(-1);

    Addresses(StoredNights first) {
        this.first = first;
        this.folder = Path.of(first.repository().location()).resolveSibling("");
    }

    /** The cluster with further settings, whose repositories are reached through these addresses. */
    Cluster cluster(String settings) {
        return cluster(settings, "senha");
    }

    Cluster cluster(String settings, String passphrase) {
        UserSetup user = first.withSettings("repository: {url: repository, cache: none}\n" + settings)
                .user();
        return new Cluster(
                new UserSetup(
                        Map.of("HOME", folder.toString(), "JANGADA_PASSWORD", passphrase),
                        user.settings(),
                        user.notices(),
                        user.prompt(),
                        new Surroundings(user.surroundings().repository(), this::connect, Optional.empty())),
                "test",
                ClusterOverrides.NONE,
                FakeUser.HINTS);
    }

    void init(String name) {
        Repository.init(
                        storage(name),
                        "senha".toCharArray(),
                        first.cluster().user().surroundings().repository())
                .repository()
                .close();
    }

    void alias(String name, String directory) {
        aliases.put(name, directory);
    }

    void down(String name) {
        down.add(name);
    }

    void readOnly(String name) {
        readOnly.add(name);
    }

    /** Only locks can be deleted. */
    void appendOnly(String name) {
        appendOnly.add(name);
    }

    /** As a cache does, the address does not show the locks and snapshots that are written through another one from now on. */
    void freeze(String name) {
        Set<String> known = ConcurrentHashMap.newKeySet();
        storage(name).list(FileKind.SNAPSHOT, (file, _) -> known.add(file));
        frozen.put(name, known);
    }

    /** Lets one listing be empty, or one file be "not found", after some right answers. */
    void hideAnswer(int after) {
        untilHidden.set(after);
    }

    boolean hasHiddenAnswer() {
        return untilHidden.get() < 0;
    }

    void heal() {
        List.of(down, readOnly, appendOnly).forEach(Set::clear);
    }

    private Backend storage(String name) {
        return new LocalBackend(folder.resolve(aliases.getOrDefault(name, name)));
    }

    private Backend connect(RepositoryLocation location) {
        String name = folder.relativize(Path.of(location.toString())).toString();
        Backend storage = storage(name);
        return (Backend) Proxy.newProxyInstance(
                Backend.class.getClassLoader(), new Class<?>[] {Backend.class}, (_, method, arguments) -> {
                    String call = method.getName();
                    if (arguments != null && call.equals("checkDeletePermission") && appendOnly.contains(name)) {
                        return Optional.of(denied(name));
                    }
                    if (arguments != null && call.equals("list")) {
                        list(name, (FileKind) arguments[0], (Backend.Listing) arguments[1]);
                        return null;
                    }
                    if (arguments != null && arguments[0] instanceof Handle file) {
                        before(name, call, file);
                    }
                    try {
                        return method.invoke(storage, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private void list(String name, FileKind kind, Backend.Listing listing) {
        if (untilHidden.getAndDecrement() != 0) {
            storage(name).list(kind, (file, size) -> {
                if (shows(name, Handle.of(kind, file))) {
                    listing.file(file, size);
                }
            });
        }
    }

    private void before(String name, String call, Handle file) {
        if (call.equals("load") || call.equals("size")) {
            if (untilHidden.getAndDecrement() == 0 || down.contains(name) || !shows(name, file)) {
                throw new MissingFileException(file, null);
            }
        } else if (readOnly.contains(name)
                || (call.equals("remove") && file.kind() != FileKind.LOCK && appendOnly.contains(name))) {
            throw denied(name);
        } else if (frozen.containsKey(name)) {
            frozen.get(name).add(file.name());
        }
    }

    private boolean shows(String name, Handle file) {
        return !frozen.containsKey(name)
                || (file.kind() != FileKind.LOCK && file.kind() != FileKind.SNAPSHOT)
                || frozen.get(name).contains(file.name());
    }

    private static Problem denied(String name) {
        return new Problem(ExitCode.FAILED, RepositoryMessage.S3_DENIED, name, "s3:PutObject", name);
    }
}
