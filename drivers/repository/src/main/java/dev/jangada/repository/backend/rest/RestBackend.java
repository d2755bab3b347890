package dev.jangada.repository.backend.rest;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.CreateResult;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.messages.RepositoryMessage;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores a repository on a server that speaks restic's REST protocol, which may be append-only. The server decides whether a file is
 * durable, and whether others see it before it is complete. Does not retry; wrap it in a
 * {@link dev.jangada.repository.backend.RetryingBackend}.
 */
public final class RestBackend implements Backend {

    private static final int CONNECTIONS = 8;

    /** A valid file name that no file will ever have. */
    private static final String UNUSED_NAME = "0".repeat(64);

    private static final String PROBE = "probe.json";

    private final RestFiles files;
    private final StatusVersions status;

    /** The repository that contains this one. */
    private final @Nullable RestBackend outer;

    /** Each time costs a request, and never changes. */
    private final Map<FileKind, Map<String, Instant>> times = new ConcurrentHashMap<>();

    /** Whether the file {@code config} was seen here, so that its absence means that the repository has gone away. */
    private volatile boolean isOpened;

    /** Creates a backend, without contacting the server. */
    public RestBackend(RestLocation location) {
        this(new RemoteServer(location), location.path());
    }

    /**
     * Creates a backend for a directory of a server, which is closed with it.
     *
     * @param directory without slashes at its ends; empty for the server's root
     */
    public RestBackend(RestServer server, String directory) {
        this(new RestFiles(new RestClient(server), directory), null);
    }

    private RestBackend(RestFiles files, @Nullable RestBackend outer) {
        this.files = files;
        this.status = new StatusVersions(files);
        this.outer = outer;
    }

    @Override
    public String location() {
        return files.location();
    }

    @Override
    public int connections() {
        return CONNECTIONS;
    }

    /** restic's rest-server allows paths of two directories, and status documents and volumes need one of them. */
    @Override
    public void prepare() {
        try {
            if (outer == null) {
                status.save(PROBE, Payload.of(new byte[0]));
                status.remove(PROBE);
            }
            if (!files.createDirectories()) {
                throw noSubdirectories(null);
            }
        } catch (MissingFileException e) {
            throw noSubdirectories(e);
        }
    }

    private Problem noSubdirectories(@Nullable Exception cause) {
        return new Problem(
                cause,
                ExitCode.FAILED,
                RestMessage.REST_NO_SUBDIRECTORIES,
                outer == null ? location() : outer.location());
    }

    @Override
    public Optional<Problem> checkRecentFiles() {
        // A directory of the same name without files: the real one may have a long list.
        return files.below(FileKind.STATUS.directory()).list(FileKind.RECENT, (_, _) -> {})
                ? Optional.empty()
                : Optional.of(noRecentFiles(null));
    }

    private Problem noRecentFiles(@Nullable Exception cause) {
        return new Problem(cause, ExitCode.FAILED, RestMessage.REST_NO_RECENT_FILES, location());
    }

    @Override
    public void save(Handle handle, Payload payload) {
        if (handle.kind() == FileKind.CONFIG) {
            throw new IllegalArgumentException("the configuration is only created");
        }
        try {
            if (handle.kind() == FileKind.STATUS) {
                status.save(handle.name(), payload);
            } else {
                files.save(handle, payload);
            }
        } catch (MissingFileException e) {
            throw handle.kind() == FileKind.RECENT ? noRecentFiles(e) : noSubdirectories(e);
        }
    }

    /** The protocol has no conditional upload. */
    @Override
    public CreateResult create(Handle handle, Payload payload) {
        if (files.hasArrived(handle, payload) || files.exists(handle)) {
            return CreateResult.EXISTED;
        }
        try {
            if (files.add(handle, payload)) {
                seen(handle);
                return CreateResult.CREATED_NOT_ATOMICALLY;
            }
        } catch (MissingFileException e) {
            throw noSubdirectories(e);
        }
        if (!files.exists(handle)) {
            throw files.denial(handle);
        }
        return CreateResult.EXISTED;
    }

    private void seen(Handle handle) {
        if (handle.kind() == FileKind.CONFIG) {
            isOpened = true;
        }
    }

    @Override
    public byte[] load(Handle handle) {
        if (handle.kind() == FileKind.STATUS) {
            // The plain file is there if the repository was written as a directory or a bucket.
            return status.load(handle.name()).orElseGet(() -> files.load(handle, FileKind.MAX_STATUS_BYTES));
        }
        byte[] bytes = present(handle, () -> files.load(handle));
        seen(handle);
        return bytes;
    }

    @Override
    public byte[] load(Handle handle, long offset, int length) {
        return present(handle, () -> files.load(handle, offset, length));
    }

    @Override
    public long size(Handle handle) {
        return handle.kind() == FileKind.STATUS
                ? load(handle).length
                : present(handle, () -> files.stat(handle)).size();
    }

    private <T> T present(Handle handle, Supplier<T> read) {
        try {
            return read.get();
        } catch (MissingFileException e) {
            if (handle.kind() != FileKind.CONFIG) {
                requirePresent();
            }
            throw e;
        }
    }

    /** Fails if the repository has disappeared since it was opened, for example with the server's mount. It would look empty. */
    private void requirePresent() {
        if (outer != null) {
            outer.requirePresent();
        } else if (isOpened && !files.exists(Handle.CONFIG)) {
            throw new Problem(ExitCode.FAILED, RepositoryMessage.REPOSITORY_GONE, location());
        }
    }

    @Override
    public Instant now() {
        return files.now();
    }

    @Override
    public void list(FileKind kind, Listing listing) {
        if (kind == FileKind.CONFIG) {
            throw new IllegalArgumentException("there is only one configuration");
        }
        if (kind == FileKind.STATUS) {
            status.documents()
                    .forEach(name -> status.load(name).ifPresent(content -> listing.file(name, content.length)));
            return;
        }
        var isEmpty = new AtomicBoolean(true);
        files.list(kind, (name, size) -> {
            isEmpty.set(false);
            listing.file(name, size);
        });
        if (isEmpty.get()) {
            requirePresent();
        }
    }

    /** Listings have no times, so each file is asked for once. */
    @Override
    public Map<String, Instant> modificationTimes(FileKind kind) {
        var names = new HashSet<String>();
        list(kind, (name, _) -> names.add(name));
        Map<String, Instant> before = times.getOrDefault(kind, Map.of());
        var found = new ConcurrentHashMap<>(before);
        found.keySet().retainAll(names);
        names.removeAll(before.keySet());
        Workers.forEach(names, CONNECTIONS, name -> {
            try {
                found.put(name, files.stat(Handle.of(kind, name)).saved());
            } catch (MissingFileException removedMeanwhile) {
                return;
            }
        });
        times.put(kind, Map.copyOf(found));
        return found;
    }

    @Override
    public void remove(Handle handle) {
        if (handle.kind() == FileKind.STATUS) {
            status.remove(handle.name());
        }
        if (!files.remove(handle) && (handle.kind() != FileKind.STATUS || files.exists(handle))) {
            throw files.appendOnly();
        }
    }

    /** An append-only server refuses before it looks for the file. */
    @Override
    public Optional<Problem> checkDeletePermission(Set<FileKind> kinds) {
        return kinds.stream().allMatch(kind -> files.remove(Handle.of(kind, UNUSED_NAME)))
                ? Optional.empty()
                : Optional.of(files.appendOnly());
    }

    @Override
    public Backend nested(String directory) {
        return new RestBackend(files.below(directory), this);
    }

    @Override
    public void close() {
        if (outer == null) {
            files.client().close();
        }
    }
}
